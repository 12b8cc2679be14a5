//! Problems and notes: the parts of a report that are no findings.

use manifest::Location;
use policy::ObjectRef;

use crate::model::place::Place;

/// Something that cannot be read or judged.
#[derive(Debug, Clone)]
pub struct Problem {
    /// The place; absent if no input is the cause.
    pub place: Option<Place>,
    /// A sentence without a full stop.
    pub message: String,
}

impl Problem {
    pub(crate) fn at(place: Place, message: impl Into<String>) -> Self {
        let (place, message) = (Some(place), message.into());
        Self { place, message }
    }

    /// Returns an error in the YAML or JSON of a file.
    pub(crate) fn in_syntax(file: &Place, error: manifest::Problem) -> Self {
        let (line, column) = (error.line, error.column);
        Self::at(file.clone().at(Location { line, column }), error.message)
    }
}

/// The subject of a note.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoteKind {
    /// A file that was skipped.
    Skipped,
    /// Something that Quorate cannot judge. Reports always show it, with the way to check it.
    NotJudged,
    /// An object that is defined more than once.
    Duplicate,
    /// The reason for a policy's judgement.
    Judgement,
}

/// An explanation that is no finding. Reports show it on request, except for [`NoteKind::NotJudged`].
#[derive(Debug, Clone)]
pub struct Note {
    /// The subject.
    pub kind: NoteKind,
    /// The place.
    pub place: Place,
    /// The object; absent if the note is about a file.
    pub object: Option<ObjectRef>,
    /// A sentence without a full stop.
    pub message: String,
}

impl Note {
    /// Returns a note about a file, or about a place in it that is no object.
    pub fn about_file(kind: NoteKind, place: Place, message: impl Into<String>) -> Self {
        Self {
            kind,
            place,
            object: None,
            message: message.into(),
        }
    }
}
