//! The folder of packed charts: `NAME-VERSION.tgz` files, filled by `quorate fetch` or by hand.

use std::collections::HashMap;
use std::fmt;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use flate2::read::GzDecoder;
use serde_json::Value;
use tar::Archive;
use workload::quote::Quote;

use crate::helm::version::{is_exact, order, satisfies};
use crate::model::json::text_of;
use crate::model::paths::entries;

/// The most bytes that are read from a packed chart.
pub(crate) const SIZE: u64 = 64 << 20;

/// The file with the schema of a chart's values.
const SCHEMA: &str = "values.schema.json";

/// A chart in a repository.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ChartName {
    /// The address of the repository; empty if the input does not say it.
    pub repository: String,
    /// Its name.
    pub name: String,
    /// Its version, a range such as `1.2.x`, or a digest in a registry; empty for the newest one.
    pub version: String,
}

impl fmt::Display for ChartName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name)?;
        if !self.version.is_empty() {
            write!(f, " {}", self.version)?;
        }
        if !self.repository.is_empty() {
            write!(f, " of {}", Quote::addresses(&self.repository))?;
        }
        Ok(())
    }
}

impl ChartName {
    pub(crate) fn new(repository: &str, name: &str, version: &str) -> Self {
        Self {
            repository: repository.to_owned(),
            name: name.to_owned(),
            version: version.to_owned(),
        }
    }

    /// Returns the chart at an address in a registry, such as `oci://example.com/charts/zk`.
    pub(crate) fn in_registry(address: &str, version: &str) -> Self {
        let address = address.trim_end_matches('/');
        let (repository, name) = address.rsplit_once('/').unwrap_or(("", address));
        Self::new(repository, name, version)
    }

    /// Returns the chart with this name in a chart repository. In a registry, the name can begin with a path.
    pub(crate) fn in_repository(address: &str, name: &str, version: &str) -> Self {
        let address = address.trim_end_matches('/');
        if address.starts_with("oci://") {
            return Self::in_registry(&format!("{address}/{name}"), version);
        }
        Self::new(address, name, version)
    }

    /// Returns the end of its address in a registry, `@sha256:…`, if it has a digest.
    pub(crate) fn reference(&self) -> Option<String> {
        let at = self.version.find("sha256:")?;
        Some(format!("@{}", &self.version[at..]))
    }

    /// Returns the name of the folder for the charts of its repository.
    /// The name of a file does not show a digest, so each has a folder of its own.
    pub(crate) fn folder(&self) -> String {
        let address = self.repository.split_once("://");
        let address = address.map_or(self.repository.as_str(), |(_, address)| address);
        let address = address.trim_matches('/').to_owned() + &self.reference().unwrap_or_default();

        let is_plain = |letter: char| letter.is_ascii_alphanumeric() || letter == '.';
        let folder = address.replace(|letter| !is_plain(letter), "-");
        folder.trim_matches('.').to_owned()
    }
}

/// A packed chart.
#[derive(Debug, Clone)]
pub(crate) struct Packed {
    pub(crate) file: PathBuf,
    pub(crate) version: String,
    /// Whether the version is the wanted one.
    pub(crate) is_wanted: bool,
    /// Whether only its name says that it is the wanted chart: it may be that of another repository.
    is_assumed: bool,
}

impl Packed {
    /// Returns how it may differ from the wanted chart, for a note.
    pub(crate) fn doubt(&self, wanted: &ChartName) -> Option<String> {
        let judged = format!(
            "checked with version {} of the chart {}",
            self.version, wanted.name
        );
        if !self.is_wanted {
            return Some(format!("{judged} instead of {}", wanted.version));
        }
        self.is_assumed.then(|| {
            format!(
                "{judged}, which may not be that of {}",
                Quote::addresses(&wanted.repository)
            )
        })
    }
}

/// A folder of packed charts.
#[derive(Debug, Clone)]
pub struct Charts(pub PathBuf);

impl Default for Charts {
    /// Returns the folder in the user's cache.
    fn default() -> Self {
        let variable = |name: &str| {
            std::env::var_os(name)
                .filter(|value| !value.is_empty())
                .map(PathBuf::from)
        };
        let cache = variable("XDG_CACHE_HOME").filter(|path| path.is_absolute());
        let cache = cache
            .or_else(|| variable("LOCALAPPDATA"))
            .or_else(|| Some(variable("HOME")?.join(".cache")));
        Self(cache.unwrap_or_default().join("quorate").join("charts"))
    }
}

impl Charts {
    /// Returns whether the folder has a chart without any doubt.
    pub(crate) fn has(&self, wanted: &ChartName) -> bool {
        self.find(wanted)
            .is_some_and(|packed| packed.doubt(wanted).is_none())
    }

    /// Returns the wanted version of a chart, or else the newest one.
    pub(crate) fn find(&self, wanted: &ChartName) -> Option<Packed> {
        let own = Some(wanted.folder()).filter(|folder| !folder.is_empty());
        let own = own.and_then(|folder| best(&self.0.join(folder), wanted));
        let own = own.map(|packed| Packed {
            is_wanted: packed.is_wanted || wanted.reference().is_some(),
            ..packed
        });
        if own.as_ref().is_some_and(|packed| packed.is_wanted) {
            return own;
        }

        // Charts of two repositories often share a name and a range, but seldom a version.
        let by_hand = best(&self.0, wanted).filter(|packed| own.is_none() || packed.is_wanted);
        let by_hand = by_hand.map(|packed| Packed {
            is_assumed: wanted.repository.contains("://") && !is_exact(&wanted.version),
            ..packed
        });
        // The input does not always say which repository a chart is from.
        let anywhere = || {
            let folders = entries(&self.0).into_iter();
            let found = folders.filter_map(|folder| best(&folder, wanted));
            found.max_by_key(|packed| (packed.is_wanted, order(&packed.version)))
        };
        match by_hand.or(own) {
            None if !wanted.repository.contains("://") => anywhere(),
            found => found,
        }
    }
}

/// Returns the wanted version of a chart in one folder, or else the newest one.
fn best(folder: &Path, wanted: &ChartName) -> Option<Packed> {
    let range = wanted.version.split('@').next().unwrap_or_default();
    let charts = entries(folder).into_iter().filter_map(|file| {
        let stem = file.file_name()?.to_str()?.strip_suffix(".tgz")?;
        let version = stem
            .strip_prefix(&wanted.name)?
            .strip_prefix('-')?
            .to_owned();
        let is_version = version
            .trim_start_matches('v')
            .starts_with(|first: char| first.is_ascii_digit());
        is_version.then(|| Packed {
            is_wanted: satisfies(&version, range),
            is_assumed: false,
            file,
            version,
        })
    });
    charts.max_by_key(|packed| (packed.is_wanted, order(&packed.version)))
}

/// Writes the files of a packed chart into a folder. Returns the folder of the chart in it.
pub(crate) fn extract(file: &Path, folder: &Path) -> io::Result<PathBuf> {
    Archive::new(GzDecoder::new(File::open(file)?).take(SIZE)).unpack(folder)?;
    let chart = fs::read_dir(folder)?.next();
    Ok(chart.ok_or(io::ErrorKind::NotFound)??.path())
}

/// Calls `visit` with each file in the first `size` bytes of a packed chart, and with its path in the chart.
pub(crate) fn each_file(packed: impl Read, size: u64, mut visit: impl FnMut(&str, &mut dyn Read)) {
    let mut archive = Archive::new(GzDecoder::new(packed).take(size));
    let entries = archive.entries().into_iter().flatten();
    // Helm reports a broken archive.
    for mut entry in entries.map_while(Result::ok) {
        let path = String::from_utf8_lossy(&entry.path_bytes()).into_owned();
        // The first directory is the name of the chart.
        if let Some((_, path)) = path.split_once(['/', '\\']) {
            visit(path, &mut entry);
        }
    }
}

/// Returns the text files of a packed chart, by their path in it.
pub(crate) fn unpack(file: &Path) -> HashMap<String, String> {
    const ENDINGS: [&str; 4] = [".yaml", ".yml", ".tpl", SCHEMA];
    let mut files = HashMap::new();
    if let Ok(file) = File::open(file) {
        each_file(file, SIZE, |path, content| {
            if ENDINGS.iter().any(|ending| path.ends_with(ending)) {
                files.extend(io::read_to_string(content).map(|text| (path.to_owned(), text)));
            }
        });
    }
    files
}

/// Returns whether the schema among the files of a packed chart is only the address of another one. Helm could not load it.
pub(crate) fn has_remote_schema(files: &HashMap<String, String>) -> bool {
    // A schema with its own content can have megabytes.
    let short = files.get(SCHEMA).filter(|text| text.len() < 4096);
    let schema = short.and_then(|text| serde_json::from_str::<Value>(text).ok());
    schema.is_some_and(|schema| text_of(&schema, "$ref").starts_with("http"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::Directory;

    #[test]
    fn a_schema_can_be_only_an_address() {
        let is_remote =
            |text: &str| has_remote_schema(&HashMap::from([(SCHEMA.to_owned(), text.to_owned())]));
        assert!(is_remote(
            r#"{ "$ref": "https://example.com/schema.json" }"#
        ));
        assert!(!is_remote(r##"{ "$ref": "#/$defs/values" }"##));
        assert!(!is_remote("{"));
    }

    #[test]
    fn the_wanted_version_comes_before_the_newest() {
        let (old, new, own) = (
            "zk-1.9.0.tgz",
            "zk-1.10.0.tgz",
            "charts.example.com-a/zk-1.9.0.tgz",
        );
        let folder = Directory::new(&[old, new, own, "zk-tools-3.0.0.tgz"].map(|file| (file, "")));
        for (repository, version, file, is_wanted) in [
            ("", "1.9.0", old, true),
            ("", "", new, true),
            ("", "2.0.0", new, false),
            ("https://charts.example.com/a/", "1.9.x", own, true),
            ("https://charts.example.com/a/", "1.10.0", new, true),
        ] {
            let wanted = ChartName::new(repository, "zk", version);
            let found = Charts(folder.root.clone()).find(&wanted).unwrap();
            assert_eq!(found.file, folder.root.join(file), "{wanted}");
            assert_eq!(found.is_wanted, is_wanted, "{wanted}");
        }
    }
}
