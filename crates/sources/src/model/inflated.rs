//! A chart that a kustomization has rendered.

use std::path::PathBuf;

/// An entry of `helmCharts`, with the output of Helm.
pub(crate) struct InflatedChart {
    /// The file of the kustomization.
    pub(crate) kustomization: PathBuf,
    /// The position of the entry.
    pub(crate) index: usize,
    /// The folder of the chart, if it lies beside the kustomization.
    pub(crate) local: Option<PathBuf>,
    /// The namespace that Helm got.
    pub(crate) namespace: Option<String>,
    pub(crate) text: Vec<u8>,
}
