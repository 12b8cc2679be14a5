//! A container lacks a request, so nothing is reserved for it.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::amounts::{Amount, List};
use crate::bounds::Resource;
use crate::view::{State, View};

#[derive(Serialize)]
struct MissingRequest(Amount);

impl Words for MissingRequest {
    fn reason(&self) -> String {
        self.0.to_string()
    }

    fn why(&self) -> String {
        let why = match self.0.resource {
            Resource::Cpu => {
                "nothing is reserved for it, so it gets almost no processor time on a busy node"
            }
            Resource::Memory => {
                "nothing is reserved for it, so it is evicted first if memory runs out"
            }
            Resource::EphemeralStorage => {
                "nothing is reserved for it, so it is evicted first if disks fill up"
            }
        };
        why.to_owned()
    }

    fn fix(&self) -> String {
        self.0
            .remedy
            .text("its", "set the request to what the container normally uses")
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.each(findings, |amounts| {
        let is_missing = view.state(amounts)? == State::NoRequest;
        Ok(is_missing.then(|| view.missing(amounts, List::Requests, true, MissingRequest)))
    })
}
