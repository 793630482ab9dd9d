//! Short labels explaining why a node rejected or ignored a message.

use crate::protocol::{Fact, NodeId};
use crate::scene::protocols::depiction;
use crate::sim::Step;
use crate::text::{Notation, say};
use std::cmp::Ordering;

/// The reason why a rule does not act on a message.
pub(crate) enum Refusal {
    Outranked,
    Stale,
    Late,
    Duplicate,
    Taken,
    OutOfOrder,
    NotAdopted,
    /// A student's code did nothing, for a reason that only the student knows.
    Unexplained,
    /// The catalogue words the reason under `refusal-<rule>`, with the rule's arguments.
    Explained,
}

/// Whether ignoring a message denies its sender anything.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Severity {
    /// The message was surplus, such as a reply beyond the quorum or a duplicate.
    Harmless,
    /// The node refused a request.
    Refused,
}

/// The tag on a node that has just ignored or refused a message.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RefusalTag {
    /// The reason, such as "8 < 9".
    pub text: String,
    /// Only a refusal is shown in colour.
    pub severity: Severity,
}

/// Returns a node's tag after these steps. A surplus message gets one only if the node did nothing else.
pub(crate) fn refusal_at(notation: &Notation<'_>, steps: &[&Step], node: NodeId) -> Option<RefusalTag> {
    let own = steps.iter().rev().filter(|step| step.place() == Some(node));
    let tags: Vec<Option<RefusalTag>> = own.map(|step| refusal(notation, step)).collect();
    let refused = tags.iter().flatten().find(|tag| tag.severity == Severity::Refused);
    refused.or_else(|| tags.first()?.as_ref().filter(|_| tags.iter().all(Option::is_some))).cloned()
}

pub(crate) fn refusal(notation: &Notation<'_>, step: &Step) -> Option<RefusalTag> {
    step.rules.iter().find_map(|(_, rule)| {
        let (key, severity) = match depiction(notation.setup).refusal(rule)? {
            Refusal::Outranked => return comparison(notation, &rule.facts()),
            Refusal::Stale => ("refusal-stale", Severity::Harmless),
            Refusal::Late => ("refusal-late", Severity::Harmless),
            Refusal::Duplicate => ("refusal-duplicate", Severity::Harmless),
            Refusal::Taken => ("refusal-taken", Severity::Refused),
            Refusal::OutOfOrder => ("refusal-out-of-order", Severity::Refused),
            Refusal::NotAdopted => ("refusal-not-adopted", Severity::Refused),
            Refusal::Unexplained => ("refusal-ignored", Severity::Harmless),
            Refusal::Explained => {
                let text = notation.with_facts(&format!("refusal-{}", rule.key()), &rule.facts());
                return Some(RefusalTag { text, severity: Severity::Refused });
            }
        };
        Some(RefusalTag { text: say(key, &[]), severity })
    })
}

/// Compares a message's ballot with the node's own. A repeat of the very ballot that the node has promised is harmless.
fn comparison(notation: &Notation<'_>, facts: &[(&str, Fact)]) -> Option<RefusalTag> {
    let mut ballots = facts
        .iter()
        .filter_map(|(_, fact)| if let Fact::Ballot(ballot) = fact { Some(*ballot) } else { None });
    let (theirs, own) = ballots.next().zip(ballots.next())?;
    let sign = match notation.setup.numbering().compare(theirs, own) {
        Ordering::Less => '<',
        Ordering::Equal => '=',
        Ordering::Greater => '≠',
    };
    Some(RefusalTag {
        text: format!("{} {sign} {}", notation.ballot(theirs), notation.ballot(own)),
        severity: if theirs == own { Severity::Harmless } else { Severity::Refused },
    })
}
