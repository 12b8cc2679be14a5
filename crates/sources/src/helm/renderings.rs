//! Runs Helm once for equal releases, such as a base that several clusters deploy.

use std::collections::HashMap;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::{fs, io};

use crate::helm::template::{HelmOptions, run_helm};

/// Everything that the output of Helm depends on.
#[derive(PartialEq, Eq, Hash)]
pub(crate) struct Rendering {
    pub(crate) chart: PathBuf,
    pub(crate) release: String,
    pub(crate) namespace: String,
    pub(crate) values: Vec<HelmValues>,
    pub(crate) options: HelmOptions,
}

/// Values as Helm gets them.
#[derive(PartialEq, Eq, Hash)]
pub(crate) enum HelmValues {
    /// The text of a file.
    File(Vec<u8>),
    /// An argument such as `--set=replicas=3`.
    Argument(String),
}

/// The output of Helm, or its error.
type Output = Result<Arc<[u8]>, String>;

/// The renderings that have begun.
#[derive(Default)]
pub(crate) struct Renderings(Mutex<HashMap<Arc<Rendering>, Arc<OnceLock<Output>>>>);

impl Renderings {
    /// Returns the output of a rendering. `source` is its chart with all dependencies.
    pub(crate) fn output(&self, rendering: Rendering, source: &Path) -> Output {
        let rendering = Arc::new(rendering);
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let output = Arc::clone(all.entry(Arc::clone(&rendering)).or_default());
        drop(all);

        output.get_or_init(|| rendering.run(source)).clone()
    }
}

impl Rendering {
    fn run(&self, source: &Path) -> Output {
        let unwritable = |error: io::Error| format!("its values cannot be written: {error}");
        let scratch = tempfile::tempdir().map_err(unwritable)?;

        let mut arguments: Vec<OsString> = vec![format!("--namespace={}", self.namespace).into()];
        for (number, values) in self.values.iter().enumerate() {
            match values {
                HelmValues::File(text) => {
                    let file = scratch.path().join(format!("{number}.yaml"));
                    fs::write(&file, text).map_err(unwritable)?;
                    arguments.extend(["--values".into(), file.into()]);
                }
                HelmValues::Argument(argument) => arguments.push(argument.into()),
            }
        }
        run_helm(source, &self.release, &self.options, &arguments).map(Arc::from)
    }
}
