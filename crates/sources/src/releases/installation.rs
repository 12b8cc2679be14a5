//! A release that was rendered, and can be rendered again with other values.

use std::path::Path;
use std::sync::Arc;

use serde_json::Value;

use crate::helm::contents::ChartContents;
use crate::helm::template;
use crate::kustomize::build::RenderOptions;
use crate::model::object::Object;
use crate::model::paths::absolute;
use crate::model::place::Place;
use crate::releases::inflated::{self, Unchanged};
use crate::releases::origin::{contents, own_values};
use crate::releases::release::Release;
use crate::releases::repository::Chart;
use crate::releases::values::{ForHelm, Holder, Values};

/// A chart with the values of its owner, and the objects that it yields.
pub struct Installation {
    /// The object that declares it, such as a `HelmRelease`. `None` for a chart that is an input by itself, or in a kustomization.
    pub deployer: Option<Arc<Object>>,
    /// Its objects, as they are applied.
    pub objects: Vec<Arc<Object>>,
    pub(super) input: usize,
    pub(super) release: Release,
    /// Present if it is an entry of `helmCharts`.
    pub(super) unchanged: Option<Unchanged>,
}

/// Values of a release from one place.
#[derive(Clone)]
pub struct Layer {
    /// The values.
    pub values: Value,
    /// The place that holds them.
    pub holder: Holder,
}

impl Installation {
    pub(super) fn new(input: usize, release: Release, objects: Vec<Arc<Object>>) -> Self {
        Self {
            deployer: None,
            objects,
            input,
            release,
            unchanged: None,
        }
    }

    /// Returns the charts in `helmCharts` that have rendered some of these objects.
    pub(crate) fn of_kustomizations(objects: &[Arc<Object>]) -> impl Iterator<Item = Self> {
        let releases = inflated::releases(objects).into_iter();
        releases.map(|(release, objects)| Self {
            unchanged: Some(Unchanged::default()),
            ..Self::new(release.place.input, release, objects)
        })
    }

    /// Returns whether it is an entry of `helmCharts` in a kustomization.
    pub fn is_in_kustomization(&self) -> bool {
        self.unchanged.is_some()
    }

    /// Returns whether it is a chart that is an input by itself.
    pub fn is_chart_itself(&self) -> bool {
        self.deployer.is_none() && !self.is_in_kustomization()
    }

    /// Returns the place of its declaration.
    pub fn place(&self) -> &Place {
        &self.release.place
    }

    /// Returns the place of the values that Helm reads last.
    pub fn values_place(&self) -> Option<Place> {
        self.release.values.last().map(|values| values.place(""))
    }

    /// Returns the name of its chart; for a chart of the repository, the folder.
    pub fn chart(&self) -> &str {
        match &self.release.chart {
            Chart::Folder(_, shown) | Chart::Vendored(_, shown) => shown,
            Chart::Named(chart) => &chart.name,
        }
    }

    /// Returns the values that its deployer gives to Helm. Later ones replace earlier ones.
    pub fn layers(&self) -> Vec<Layer> {
        self.release.values.iter().map(layer).collect()
    }

    /// Returns whether Helm gets a file of values for it. `file` is the name in reports.
    pub fn reads(&self, file: &str) -> bool {
        let real =
            |name: &str| std::fs::canonicalize(name).unwrap_or_else(|_| absolute(Path::new(name)));
        let mut holders = self.release.values.iter().map(|values| &values.holder);
        holders.any(|holder| match holder {
            Holder::File(name) => real(name) == real(file),
            Holder::Text(object, _) => *object.file == *file,
            _ => false,
        })
    }

    /// Returns the `values.yaml` of its chart, if the chart is a folder of the repository.
    pub fn own_values(&self) -> Option<Layer> {
        own_values(&self.release).as_ref().map(layer)
    }

    /// Reads the files of its chart.
    pub fn contents(&self, options: &RenderOptions) -> ChartContents {
        contents(&self.release.chart, &options.charts)
    }

    /// Returns the path in the chart of the template that has made one of its objects.
    pub fn template_of<'a>(&'a self, object: &'a Object) -> Option<&'a str> {
        template::template_path(self.in_chart(object).fields.text())
    }

    /// Returns the name that the chart gives to one of its objects. A kustomization may add a prefix or a suffix.
    pub fn name_in_chart<'a>(&'a self, object: &'a Object) -> Option<&'a str> {
        self.in_chart(object).identity.name.as_deref()
    }

    fn in_chart<'a>(&'a self, object: &'a Object) -> &'a Object {
        let unchanged = self.unchanged.as_ref();
        let source = unchanged.and_then(|all| all.source(&self.release, object));
        source.unwrap_or(object)
    }

    /// Returns its release with more values, which replace all others.
    pub(super) fn with(&self, more: &Value) -> Release {
        let mut release = self.release.clone();
        // Helm prefers an argument to every file.
        release.values.retain(|values| {
            !matches!(values.for_helm, ForHelm::Argument(_)) || !replaces(more, &values.value)
        });

        let place = release.place.clone();
        let values = Values::new(more.clone(), Holder::Chart, move |_| place.clone());
        release.values.push(values);
        release
    }
}

fn layer(values: &Values) -> Layer {
    Layer {
        values: values.value.clone(),
        holder: values.holder.clone(),
    }
}

/// Returns whether `new` has a value in place of one in `old`.
fn replaces(new: &Value, old: &Value) -> bool {
    match (new, old) {
        (Value::Object(new), Value::Object(old)) => old
            .iter()
            .any(|(key, old)| new.get(key).is_some_and(|new| replaces(new, old))),
        _ => true,
    }
}
