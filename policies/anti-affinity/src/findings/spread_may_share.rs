//! The numbers of the topology spread constraint let members share a node.

use policy::{Findings, Level, RuleError};

use crate::cause::Cause;
use crate::domain;
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for flaw in view.flaws()? {
        if let Cause::LooseConstraint {
            most,
            topology_key,
            has_min_domains,
            max_skew,
        } = &flaw.cause
        {
            let (share, domain) = (view.loss(*most).share(), domain::name(topology_key));
            let condition = if *has_min_domains {
                String::new()
            } else {
                let domains = domain.split(' ').next().unwrap_or_default();
                format!(
                    " if fewer than {} {domains}s are available",
                    view.placement.set.replicas
                )
            };
            let finding = view.shared_node(
                flaw,
                format!("the spread constraint lets {share} share a {domain}{condition}"),
            );
            // With a skew of 1, members only share a domain if there are fewer domains than members. Most clusters have enough.
            findings.push(if *max_skew == 1 {
                finding.level(Level::Warning)
            } else {
                finding
            });
        }
    }
    Ok(())
}
