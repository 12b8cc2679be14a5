//! Reads the output of kustomize or Helm.

use std::sync::Arc;

use manifest::{Document, Location, Source};
use serde_json::Value;

use crate::model::inflated::InflatedChart;
use crate::model::input::Input;
use crate::model::loaded::Loaded;
use crate::model::note::{Note, NoteKind};
use crate::model::object::{Object, Origin, Written};
use crate::model::place::Place;
use crate::read::admit::{Drafts, admit};

/// A place in a file that a person edits.
pub(crate) struct Spot {
    pub(crate) location: Location,
    pub(crate) source: Arc<Source>,
}

impl Spot {
    pub(crate) fn new(source: &Arc<Source>, location: Location) -> Self {
        let source = Arc::clone(source);
        Self { location, source }
    }

    /// Returns it as a place of the input at this position.
    pub(crate) fn place(&self, input: usize) -> Place {
        // A packed dependency of a chart has no text here.
        let location = (!self.source.text().is_empty()).then_some(self.location);
        Place {
            location,
            ..Place::whole(input, self.source.name())
        }
    }
}

/// The files that a text was rendered from.
pub(crate) trait RenderedFrom: Send + Sync + 'static {
    /// The file that one object comes from, such as its template.
    type File: Send + Sync;

    /// Whether Helm has rendered the text.
    const IS_CHART: bool;

    /// Returns the file of an object, and removes what the program added to name it. `None` if the
    /// object is not installed, such as a pod of `helm test`.
    fn take_file(&mut self, object: &mut Value, document: &str) -> Option<Self::File>;

    /// Returns the place that a person edits to change a field of an object, if it is known.
    fn place(&self, object: &Object, file: &Self::File, pointer: &str) -> Option<Place>;

    /// See [`Object::layers`].
    fn layers(&self, _: &Object, _: &Self::File) -> Vec<Written> {
        Vec::new()
    }

    /// See [`Origin::inflated_by`].
    fn inflated_by(&self, _: &Self::File) -> Option<(&InflatedChart, &Document)> {
        None
    }

    /// Returns whether some objects could not be rendered.
    fn is_partial(&self) -> bool {
        false
    }

    /// Returns the ways in which the text differs from the one that is deployed.
    fn remarks(&self) -> Vec<String> {
        Vec::new()
    }
}

/// The origin of one rendered object.
struct RenderedOrigin<F: RenderedFrom> {
    files: Arc<F>,
    file: F::File,
}

impl<F: RenderedFrom> Origin for RenderedOrigin<F> {
    fn place(&self, object: &Object, pointer: &str) -> Place {
        let place = self.files.place(object, &self.file, pointer);
        place.unwrap_or_else(|| object.input_place())
    }

    fn layers(&self, object: &Object) -> Vec<Written> {
        self.files.layers(object, &self.file)
    }

    fn inflated_by(&self) -> Option<(&InflatedChart, &Document)> {
        self.files.inflated_by(&self.file)
    }

    fn is_partial(&self) -> bool {
        self.files.is_partial()
    }
}

/// Reads the text that was rendered from `files` for the input at `position` of all inputs.
pub(crate) fn load<F: RenderedFrom>(
    position: usize,
    input: &Input,
    text: &[u8],
    mut files: F,
) -> Loaded {
    let mut drafts = Drafts::of_output(F::IS_CHART);
    let mut objects = Vec::new();
    let mut no_object = None;
    let problems = manifest::parse_each(&input.name, text, |mut document| {
        let fields = document.place().clone();
        let Some(file) = files.take_file(&mut document.value, fields.text()) else {
            return;
        };
        match drafts.read(document) {
            Ok(draft) => objects.push((draft, file)),
            Err(document) => {
                let message = format!("not a Kubernetes object: {}", document.error);
                no_object.get_or_insert((fields.locate("").line, message));
            }
        }
    });

    let place = Place::whole(position, input.name.as_str());
    let first_problem = problems
        .into_iter()
        .next()
        .map(|problem| (problem.line, problem.message));
    let unread = first_problem.or(no_object).map(|(line, message)| {
        format!("not checked as a whole: line {line} of the result: {message}")
    });
    let remarks = files.remarks().into_iter().chain(unread);
    let mut loaded = Loaded {
        notes: remarks
            .map(|remark| Note::about_file(NoteKind::NotJudged, place.clone(), remark))
            .collect(),
        ..Loaded::default()
    };

    let files = Arc::new(files);
    for (draft, file) in objects {
        let files = Arc::clone(&files);
        let origin = Box::new(RenderedOrigin { files, file });
        admit(&mut loaded, position, &place.file, draft, Some(origin));
    }
    loaded
}
