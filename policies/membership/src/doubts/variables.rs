//! Doubts about references to variables: nothing replaces one, or it gives each member another value where all need the same.

use policy::{Fact, Statement};
use workload::launch::Given;

use super::Subject;
use super::identity::references;
use super::ports::PROBES;

/// The endings of the names of settings that all members must share.
const SHARED: [&str; 13] = [
    "access.key",
    "cluster.id",
    "cluster.name",
    "cluster.token",
    "cookie",
    "datacenter",
    "repl.set",
    "repl.set.name",
    "replica.set.key",
    "replica.set.name",
    "root.password",
    "root.user",
    "secret.key",
];

pub(super) fn doubts(subject: &Subject<'_, '_>) -> Vec<Statement> {
    let all = subject.settings().filter_map(|given| {
        let statement = differs(subject, given)
            .or_else(|| unexpanded(subject, given))
            .or_else(|| undeclared(subject, given))
            .or_else(|| unset_in_script(subject, given))
            .or_else(|| repeated(subject, given))
            .or_else(|| capital_switch(given))
            .or_else(|| other_name(subject, given))
            .or_else(|| set_twice(subject, given))?;
        Some(statement.at_place(&given.place))
    });
    all.chain(declared_later(subject)).collect()
}

fn differs(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    if subject.members < 2 || !SHARED.iter().any(|ending| given.words.ends_with(ending)) {
        return None;
    }

    let variables = subject.launch.container().env().ok()?;
    let varying = variables.iter().filter(|variable| {
        let field = variable
            .node
            .text_at("valueFrom.fieldRef.fieldPath")
            .unwrap_or_default();
        let is_shared = field.is_empty() || field == "metadata.namespace" || field.contains('[');
        !is_shared
            || subject
                .launch
                .of_pod(&format!("$({})", variable.name))
                .is_some()
    });
    let mut names = varying
        .map(|variable| variable.name)
        .chain(["HOSTNAME", "hostname", "RANDOM"]);
    let is_used = |name: &str| {
        let references = [
            format!("$({name})"),
            format!("${{{name}}}"),
            format!("${name}"),
        ];
        references.iter().any(|it| given.value.contains(it))
    };

    names.any(is_used).then(|| {
        let reason = format!("{} differs between the pods", given.name);
        Statement::unknown(Fact::OneCluster, reason, "give all members the same value")
    })
}

/// Returns the doubt if a variable sets the same as a flag. Some servers refuse that, and others ignore one of them.
fn set_twice(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    subject.system.reviewed().filter(|_| given.is_variable)?;
    let (_, name) = given.words.split_once('.')?;
    let flag = subject
        .given
        .iter()
        .find(|it| it.name.starts_with("--") && it.words == name && it.value != given.value)?;
    let reason = format!(
        "{} and {} set the same to different values",
        given.name, flag.name
    );
    Some(Statement::unknown(
        Fact::Running,
        reason,
        "remove one of them",
    ))
}

/// Returns the doubt if the value of a key is a variable that the container does not have.
fn undeclared(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    let name = given.value.strip_prefix('$')?.trim_matches(['{', '}']);
    let is_variable =
        name.chars().all(|it| it.is_ascii_uppercase() || it == '_') && name != "HOSTNAME";
    let is_known = subject.launch.has_variable(|it| it == name)
        || subject.given.iter().any(|it| it.name == name)
        || subject
            .launch
            .container()
            .node
            .value_at("envFrom")
            .is_some();
    let is_key = given.place.file.is_some()
        && subject.launch.starts_at_once()
        && !subject.may_be_edited(given);

    (is_key && is_variable && !is_known).then(|| {
        let reason = format!(
            "{} refers to {name}, which the container does not have",
            given.name
        );
        Statement::unknown(Fact::Running, reason, format!("declare {name} in env"))
    })
}

/// Returns the doubt if a script gives a flag a variable that nothing sets.
fn unset_in_script(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    let launch = subject.launch;
    let has_default = given.value.contains(":-");
    let has_more = launch.container().node.value_at("envFrom").is_some();
    // A password can have a dollar sign.
    if !given.name.starts_with('-') || has_default || has_more || given.has_word(&["*pass*"]) {
        return None;
    }

    let name = references(&given.value).into_iter().find(|name| {
        let is_variable = name.contains('_') && *name == name.to_uppercase();
        // The kubelet adds variables for each Service.
        is_variable
            && !name.contains("_SERVICE_")
            && !launch.has_variable(|it| it == *name)
            && !launch.is_assigned(name)
    })?;
    let reason = format!("{} refers to {name}, which nothing sets", given.name);
    let settle = format!("declare {name} in env");
    Some(Statement::unknown(Fact::Running, reason, settle))
}

/// Returns the doubt if a file has a key twice that names one thing, or a directive before the one that declares its subject.
fn repeated(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    let is_single =
        given.words == "storage.path" || given.words.ends_with(|it: char| it.is_ascii_digit());
    let declared = given
        .value
        .strip_prefix("monitor,")
        .and_then(|it| it.split(',').next());
    if given.place.file.is_none() || !is_single && declared.is_none() {
        return None;
    }

    let before = subject
        .given
        .iter()
        .take_while(|it| !std::ptr::eq(*it, given));
    let mut same = before.filter(|it| it.name == given.name && it.place.file == given.place.file);
    let problem = match declared {
        Some(name) => same
            .any(|it| it.value.split(',').nth(1) == Some(name))
            .then_some("has a setting for a name before the line that declares it"),
        None => same
            .any(|it| it.value != given.value)
            .then_some("is set twice"),
    }?;
    let reason = format!("{} {problem}", given.name);
    Some(Statement::unknown(
        Fact::Running,
        reason,
        "correct the file",
    ))
}

/// Returns the doubt if a variable with dots has a switch with a capital letter. In a file, YAML would read it.
fn capital_switch(given: &Given<'_>) -> Option<Statement> {
    let is_capital = ["True", "TRUE", "False", "FALSE"].contains(&given.value.as_str());
    (is_capital && given.is_variable && given.name.contains('.')).then(|| {
        let reason = format!(
            "{} has a capital letter, which the server may refuse",
            given.name
        );
        Statement::unknown(Fact::Running, reason, "write true or false")
    })
}

/// Returns the doubt if a directive such as `KEY monitor NAME …` declares a name, and another one with that key uses a different name.
fn other_name(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    let (declared, _) = given.value.strip_prefix("monitor,")?.split_once(',')?;
    let others = subject
        .given
        .iter()
        .filter(|it| it.name == given.name)
        .take(32);
    let used = others.filter_map(|it| match it.value.split(',').collect::<Vec<_>>()[..] {
        [_, name, _] => Some(name),
        _ => None,
    });
    // A start script or a probe asks for the primary by that name.
    let scripts = subject.servers.iter().flat_map(|it| it.steps());
    let asked = scripts.filter_map(|step| {
        let mut words = step.words.into_iter();
        words.find(|word| word.ends_with("-addr-by-name"))?;
        words.next().filter(|name| !name.contains('$'))
    });
    let probes = PROBES.map(|field| {
        subject
            .launch
            .container()
            .node
            .get(field)?
            .strings_at("exec.command")
    });
    let probes = probes.into_iter().flatten().filter_map(|words| {
        let command = words.join(" ");
        let name = command.split_once("ckquorum ")?.1.split(' ').next()?;
        (!name.contains('$')).then(|| name.to_owned())
    });
    let asked: Vec<String> = asked.chain(probes).collect();
    let used = used.chain(asked.iter().map(String::as_str));
    let is_declared = |name: &str| {
        subject
            .given
            .iter()
            .any(|it| it.value.starts_with(&format!("monitor,{name},")))
    };

    let used = used.into_iter().find(|name| !is_declared(name))?;
    let reason = format!(
        "{} declares {declared}, but the configuration also uses {used}",
        given.name
    );
    Some(Statement::unknown(
        Fact::Running,
        reason,
        "use the same name in all lines",
    ))
}

/// Returns the doubt if a flag or a variable has `$NAME` in the form of a shell, but no shell reads it.
fn unexpanded(subject: &Subject<'_, '_>, given: &Given<'_>) -> Option<Statement> {
    subject.system.reviewed()?;
    let is_read_by_shell = !given.is_variable && !subject.launch.starts_at_once();
    let is_in_script = given
        .place
        .field
        .string()
        .ok()?
        .is_some_and(|it| it.contains(&format!("{}=", given.name)));
    if given.place.file.is_some() || is_read_by_shell || given.is_variable && is_in_script {
        return None;
    }
    // A script can expand the value of a variable by `eval` or `envsubst`.
    if given.is_variable && !subject.launch.starts_at_once() {
        return None;
    }

    let names = subject.launch.declared_variables().map(|(name, _)| name);
    let name = names.chain(["HOSTNAME"]).take(200).find(|name| {
        let references = [format!("${{{name}"), format!("${name}")];
        references.iter().any(|it| given.value.contains(it))
    })?;
    let reason = format!(
        "{} refers to {name} as a shell does, but no shell reads it",
        given.name
    );
    Some(Statement::unknown(
        Fact::Running,
        reason,
        format!("write $({name})"),
    ))
}

/// Returns the doubt if a variable or an argument has `$(NAME)`, and no earlier variable has that name. The kubelet then leaves the text.
fn declared_later(subject: &Subject<'_, '_>) -> Option<Statement> {
    let container = subject.launch.container().node;
    if container.value_at("envFrom").is_some() {
        return None;
    }

    let mut known = std::collections::BTreeSet::new();
    let mut fields = Vec::new();
    let unknown = |text: &str, known: &std::collections::BTreeSet<&str>| {
        let mut names = text
            .split("$(")
            .skip(1)
            .filter_map(|rest| Some(rest.split_once(')')?.0));
        let is_variable = |name: &str| name.chars().all(|it| it.is_ascii_uppercase() || it == '_');
        // The kubelet adds variables for each Service.
        let name =
            names.find(|it| is_variable(it) && !known.contains(it) && !it.contains("_SERVICE_"));
        name.filter(|_| !text.contains("$$(")).map(str::to_owned)
    };
    for variable in container.items_at("env").ok()? {
        let name = variable.text_at("name").ok()?;
        if subject.settings().any(|given| given.name == name) {
            fields.extend(unknown(variable.text_at("value").ok()?, &known).zip(Some(variable)));
        }
        known.insert(name);
    }
    for word in [
        container.items_at("command").ok()?,
        container.items_at("args").ok()?,
    ]
    .concat()
    {
        let text = word.string().ok()??;
        fields.extend(
            unknown(text, &known)
                .filter(|_| text.starts_with('-'))
                .zip(Some(word)),
        );
    }

    let (name, field) = fields.first()?;
    let reason = format!("a setting has $({name}), but no variable before it has this name");
    let settle = format!("declare {name} at the beginning of env");
    Some(Statement::unknown(Fact::Running, reason, settle).at(field.path()))
}
