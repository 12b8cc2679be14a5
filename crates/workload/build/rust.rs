//! Writes values as constant expressions of Rust.

/// A value that can stand in a static.
pub(crate) trait ToRust {
    /// Returns its expression.
    fn rust(&self) -> String;
}

/// An expression that is written already.
pub(crate) struct Code(pub(crate) String);

impl ToRust for Code {
    fn rust(&self) -> String {
        self.0.clone()
    }
}

macro_rules! as_debug {
    ($($type:ty),*) => {$(
        impl ToRust for $type {
            fn rust(&self) -> String {
                format!("{self:?}")
            }
        }
    )*};
}
as_debug!(String, str, bool, u16, u32, i64, usize);

impl<T: ToRust + ?Sized> ToRust for &T {
    fn rust(&self) -> String {
        T::rust(self)
    }
}

impl<T: ToRust> ToRust for Option<T> {
    fn rust(&self) -> String {
        let some = self.as_ref().map(|value| format!("Some({})", value.rust()));
        some.unwrap_or_else(|| "None".to_owned())
    }
}

impl<T: ToRust> ToRust for Vec<T> {
    fn rust(&self) -> String {
        list(self).0
    }
}

impl<A: ToRust, B: ToRust> ToRust for (A, B) {
    fn rust(&self) -> String {
        variant("", &[&self.0, &self.1])
    }
}

/// Returns a slice with these items.
pub(crate) fn list<T: ToRust>(items: impl IntoIterator<Item = T>) -> Code {
    let items: Vec<String> = items.into_iter().map(|item| item.rust()).collect();
    Code(format!("&[{}]", items.join(", ")))
}

/// Returns a variant of an enum with these fields.
pub(crate) fn variant(name: &str, fields: &[&dyn ToRust]) -> String {
    let fields: Vec<String> = fields.iter().map(ToRust::rust).collect();
    format!("{name}({})", fields.join(", "))
}

/// Returns the [`Code`] of a struct. A field without a value gets that of the same name in `$entry`.
macro_rules! literal {
    (@value $entry:ident $field:ident) => { $entry.$field.rust() };
    (@value $entry:ident $field:ident $value:expr) => { $value.rust() };
    ($entry:ident => $name:ident { $($field:ident $(: $value:expr)?),* $(,)? }) => {{
        let fields = [$(
            format!("{}: {}", stringify!($field), literal!(@value $entry $field $($value)?))
        ),*];
        Code(format!("{} {{ {} }}", stringify!($name), fields.join(", ")))
    }};
}
pub(crate) use literal;
