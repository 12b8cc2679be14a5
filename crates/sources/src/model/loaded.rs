//! The result of reading one input.

use std::sync::Arc;

use crate::model::fault::{Annotation, Fault};
use crate::model::input::{Content, Input, Renderer};
use crate::model::note::{Note, NoteKind, Problem};
use crate::model::object::Object;
use crate::model::place::Place;
use crate::model::reason::Reason;

/// The result of reading one input.
#[derive(Default)]
pub struct Loaded {
    /// Its objects, with those that its releases deploy.
    pub objects: Vec<Arc<Object>>,
    /// The parts that cannot be read.
    pub problems: Vec<Problem>,
    /// The parts that are left out, each with the reason.
    pub notes: Vec<Note>,
    /// The faults of the objects in its text. A deployer may take these objects to another input.
    pub faults: Vec<Fault>,
    /// The annotations of Quorate in its text.
    pub annotations: Vec<Annotation>,
    /// The parts that only another program can turn into objects.
    pub unread: Vec<UnreadSource>,
    /// Whether it was skipped, because it holds no manifests or cannot be read.
    pub is_skipped: bool,
    /// Whether it is a chart whose objects belong to the releases that use it.
    pub is_used_by_releases: bool,
}

/// Something that may contain systems, but whose objects are unknown.
#[derive(Debug, Clone)]
pub struct UnreadSource {
    /// Its kind and its name: `chart charts/zk`.
    pub name: String,
    /// Its place.
    pub place: Place,
    /// The reason why it was not read, and how to check it.
    pub reason: Reason,
    /// The chart that it installs.
    pub chart: Option<String>,
}

impl Loaded {
    /// Returns an input that is not read. Reports show the reason on request.
    pub(crate) fn skipped(position: usize, input: &Input, message: &str) -> Self {
        Self::only_note(position, input, NoteKind::Skipped, message)
    }

    /// Returns an input of which only a note remains.
    pub(crate) fn only_note(position: usize, input: &Input, kind: NoteKind, message: &str) -> Self {
        let place = Place::whole(position, input.name.as_str());
        Self {
            notes: vec![Note::about_file(kind, place, message)],
            is_skipped: true,
            ..Self::default()
        }
    }

    /// Returns a kustomization, a chart or a template that cannot be rendered.
    pub(crate) fn not_rendered(position: usize, input: &Input, reason: &Reason) -> Self {
        let kind = match input.content {
            Content::Folder(Renderer::Kustomize, _) => "kustomization",
            Content::Folder(Renderer::Helm, _) => "chart",
            _ => "template",
        };
        let unread = UnreadSource {
            name: format!("{kind} {}", input.name),
            place: Place::whole(position, input.name.as_str()),
            reason: reason.clone(),
            chart: None,
        };

        let message = format!("skipped: {}", reason.text);
        Self {
            unread: vec![unread],
            ..Self::only_note(position, input, NoteKind::NotJudged, &message)
        }
    }

    /// Adds the objects of a part, such as a release, with their faults and notes.
    pub(crate) fn append(&mut self, mut part: Self) {
        self.objects.append(&mut part.objects);
        self.notes.append(&mut part.notes);
        self.faults.append(&mut part.faults);
        self.annotations.append(&mut part.annotations);
    }
}
