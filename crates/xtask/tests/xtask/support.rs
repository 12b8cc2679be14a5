//! The helpers that all tests of the chores share: temporary workspaces, and the command.
#![expect(clippy::unwrap_used, reason = "this is how a test fails")]

use std::collections::BTreeSet;
use std::fs;
use std::ops::Deref;
use std::path::Path;
use std::process::Command;

use serde_json::Value;
use tempfile::TempDir;

/// The exit code, standard output and standard error of a program.
pub(crate) type Told = (Option<i32>, String, String);

/// A temporary directory.
pub(crate) struct Folder(TempDir);

impl Deref for Folder {
    type Target = Path;

    fn deref(&self) -> &Path {
        self.0.path()
    }
}

impl Folder {
    pub(crate) fn new() -> Self {
        Self(TempDir::new().unwrap())
    }

    /// Returns a workspace with a policy, and with the crate `kit`.
    pub(crate) fn workspace(policy: &str, version: &str) -> Self {
        let folder = Self::new();
        let manifest =
            "[workspace]\nmembers = [\"policies/*\", \"crates/kit\"]\nresolver = \"3\"\n";
        folder.write("Cargo.toml", manifest);
        folder.package(&format!("policies/{policy}"), version);
        folder.package("crates/kit", version);
        folder
    }

    /// Writes a package that has the name of its directory.
    pub(crate) fn package(&self, path: &str, version: &str) {
        let (_, name) = path.split_once('/').unwrap();
        let manifest = format!(
            "[package]\nname = \"{name}\"\nversion = \"{version}\"\nedition = \"2024\"\ndescription = \"Members are odd.\"\n\
             license = \"Apache-2.0\"\nrepository = \"https://github.com/Owner/name\"\n"
        );
        self.write(&format!("{path}/Cargo.toml"), manifest);
        self.write(&format!("{path}/src/lib.rs"), "");
    }

    pub(crate) fn read(&self, file: &str) -> String {
        fs::read_to_string(self.join(file)).unwrap()
    }

    pub(crate) fn write(&self, file: &str, content: impl AsRef<[u8]>) {
        fs::create_dir_all(self.join(file).parent().unwrap()).unwrap();
        fs::write(self.join(file), content).unwrap();
    }

    /// Replaces a text that a file must have.
    pub(crate) fn replace(&self, file: &str, from: &str, to: &str) {
        has(&self.read(file), &[from]);
        self.write(file, self.read(file).replace(from, to));
    }

    /// Returns the names in one of its directories, sorted.
    pub(crate) fn names(&self, folder: &str) -> Vec<String> {
        names(&self.join(folder)).into_iter().collect()
    }

    pub(crate) fn xtask(&self, line: &str) -> Told {
        told(&mut command(self, line))
    }

    /// Runs `xtask`, which must succeed without a warning. Returns its output.
    #[track_caller]
    pub(crate) fn succeeds(&self, line: &str) -> String {
        let (code, said, errors) = self.xtask(line);
        assert_eq!((code, errors.as_str()), (Some(0), ""), "{said}");
        said
    }

    /// Runs `xtask`, which must print only an error with this reason. Returns the error.
    #[track_caller]
    pub(crate) fn fails(&self, line: &str, reason: &str) -> String {
        let (code, said, errors) = self.xtask(line);
        assert_eq!((code, said.as_str()), (Some(1), ""), "{line}: {errors}");
        assert!(errors.starts_with("error: "), "{errors}");
        has(&errors, &[reason]);
        errors
    }
}

/// Returns `xtask` with the words of a line, in this directory and with the `target` of this directory.
pub(crate) fn command(folder: &Path, line: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_xtask"));
    command
        .args(line.split(' '))
        .current_dir(folder)
        .env_remove("CARGO_TARGET_DIR")
        .env_remove("CARGO_BUILD_TARGET_DIR");
    command
}

pub(crate) fn told(command: &mut Command) -> Told {
    let output = command.output().unwrap();
    let [said, errors] = [output.stdout, output.stderr].map(|it| String::from_utf8(it).unwrap());
    (output.status.code(), said, errors)
}

/// Returns the output of a program that must succeed.
pub(crate) fn run(folder: &Path, program: &str, args: &[&str]) -> String {
    let (code, said, errors) = told(Command::new(program).args(args).current_dir(folder));
    assert_eq!(code, Some(0), "{program} {args:?}: {errors}");
    said
}

/// Asserts that a text has all these parts.
#[track_caller]
pub(crate) fn has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "no {part:?} in:\n{text}");
    }
}

/// Returns the objects in YAML that must have no error.
pub(crate) fn objects(text: &str) -> Vec<Value> {
    let documents = manifest::parse("", text.as_bytes()).checked("").unwrap();
    documents.into_iter().map(|it| it.value).collect()
}

fn names(folder: &Path) -> BTreeSet<String> {
    let names = fs::read_dir(folder)
        .unwrap()
        .map(|it| it.unwrap().file_name());
    names.map(|name| name.into_string().unwrap()).collect()
}

/// Returns the names of the directories in a directory of the repository.
pub(crate) fn folders(of: &str) -> BTreeSet<String> {
    let folder = corpus::root().join(of);
    let names = names(&folder).into_iter();
    names.filter(|name| folder.join(name).is_dir()).collect()
}
