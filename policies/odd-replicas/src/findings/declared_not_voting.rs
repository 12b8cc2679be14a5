//! The StatefulSet says that its members do not vote, but the catalogue knows that they do.

use policy::quorum::QUORUM;
use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;

use crate::view::{Judged, View};

#[derive(Serialize)]
struct DeclaredNotVoting {
    system: &'static str,
}

impl Words for DeclaredNotVoting {
    fn reason(&self) -> String {
        format!(
            "the members of {} vote, but this annotation says that they do not",
            self.system
        )
    }

    fn fix(&self) -> String {
        "remove the annotation, unless these pods are no voting members".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if let Judged::DeclaredOtherwise { system } = view.judged {
        let declaration = view
            .review
            .object
            .dig("metadata.annotations")?
            .entry(QUORUM)?;
        let words = DeclaredNotVoting { system };
        findings.push(Finding::warning_about(&declaration, words));
    }
    Ok(())
}
