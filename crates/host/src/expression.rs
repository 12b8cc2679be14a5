//! The expressions of policy groups, such as `signed() && (trusted() || !latest())`.

use serde::Deserialize;

/// An expression over the members of a group. `!` binds the closest, then `&&`, then `||`.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(try_from = "String")]
pub(crate) enum Expression {
    /// Whether this member accepts the request.
    Member(String),
    Not(Box<Self>),
    And(Box<Self>, Box<Self>),
    Or(Box<Self>, Box<Self>),
}

/// The longest expression in bytes. It also bounds the nesting, because reading and evaluating are recursive.
const MAX_LENGTH: usize = 2000;

impl TryFrom<String> for Expression {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        if text.len() > MAX_LENGTH {
            return Err(format!(
                "the expression has {} bytes, and at most {MAX_LENGTH} are allowed",
                text.len()
            ));
        }
        let mut rest = text.as_str();
        let expression = either(&mut rest)?;
        if rest.trim().is_empty() {
            Ok(expression)
        } else {
            Err(unexpected(rest))
        }
    }
}

impl Expression {
    /// Returns the value. `ask` returns that of a member, and is only called for members that can change the result.
    pub(crate) fn evaluate<E>(
        &self,
        ask: &mut impl FnMut(&str) -> Result<bool, E>,
    ) -> Result<bool, E> {
        Ok(match self {
            Self::Member(name) => ask(name)?,
            Self::Not(inner) => !inner.evaluate(ask)?,
            Self::And(left, right) => left.evaluate(ask)? && right.evaluate(ask)?,
            Self::Or(left, right) => left.evaluate(ask)? || right.evaluate(ask)?,
        })
    }

    /// Returns the members that the expression names.
    pub(crate) fn members(&self) -> Box<dyn Iterator<Item = &str> + '_> {
        match self {
            Self::Member(name) => Box::new(std::iter::once(name.as_str())),
            Self::Not(inner) => inner.members(),
            Self::And(left, right) | Self::Or(left, right) => {
                Box::new(left.members().chain(right.members()))
            }
        }
    }
}

/// Takes `symbol` from the beginning of the text, if it is there.
fn take(rest: &mut &str, symbol: &str) -> bool {
    let after = rest.trim_start().strip_prefix(symbol);
    *rest = after.unwrap_or(rest);
    after.is_some()
}

fn either(rest: &mut &str) -> Result<Expression, String> {
    let mut expression = both(rest)?;
    while take(rest, "||") {
        expression = Expression::Or(Box::new(expression), Box::new(both(rest)?));
    }
    Ok(expression)
}

fn both(rest: &mut &str) -> Result<Expression, String> {
    let mut expression = one(rest)?;
    while take(rest, "&&") {
        expression = Expression::And(Box::new(expression), Box::new(one(rest)?));
    }
    Ok(expression)
}

fn one(rest: &mut &str) -> Result<Expression, String> {
    if take(rest, "!") {
        return Ok(Expression::Not(Box::new(one(rest)?)));
    }
    if take(rest, "(") {
        let inner = either(rest)?;
        return if take(rest, ")") {
            Ok(inner)
        } else {
            Err(unexpected(rest))
        };
    }
    let text = rest.trim_start();
    let end = text
        .find(|c: char| !c.is_alphanumeric() && c != '_')
        .unwrap_or(text.len());
    let (name, mut after) = text.split_at(end);
    if name.is_empty() || !take(&mut after, "(") || !take(&mut after, ")") {
        return Err(unexpected(text));
    }
    *rest = after;
    Ok(Expression::Member(name.to_owned()))
}

fn unexpected(rest: &str) -> String {
    format!(
        "the expression must be like `a() && (b() || !c())`, but has `{}`",
        rest.trim()
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_needed_members_are_asked() {
        for (text, value, asked) in [
            ("yes() || no()", true, "yes"),
            ("no() && yes()", false, "no"),
            ("no() || yes() && !no()", true, "no yes no"),
            ("(no() || yes()) && !(yes())", false, "no yes yes"),
        ] {
            let mut order = Vec::new();
            let expression = Expression::try_from(text.to_owned()).unwrap();
            let found = expression.evaluate(&mut |name| {
                order.push(name.to_owned());
                Ok::<bool, ()>(name == "yes")
            });
            assert_eq!((found, &*order.join(" ")), (Ok(value), asked), "{text}");
        }
        let deepest = format!("{}yes()", "!".repeat(MAX_LENGTH - 5));
        let expression = Expression::try_from(deepest.clone()).unwrap();
        assert_eq!(expression.members().count(), 1);
        assert_eq!(expression.evaluate(&mut |_| Ok::<_, ()>(true)), Ok(false));
        let error = Expression::try_from(format!("!{deepest}")).unwrap_err();
        assert!(error.contains("2001 bytes"));
        for text in ["", "a", "a() &&", "a() b()", "(a()", "a(1)"] {
            assert!(Expression::try_from(text.to_owned()).is_err(), "{text}");
        }
    }
}
