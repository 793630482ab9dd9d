//! Short labels explaining why a node rejected or ignored a message.

use crate::protocols::depiction;
use protocol::{Ballot, Fact, NodeId, Setup};
use sim::Step;
use std::cmp::Ordering;
use text::{Notation, say};

/// The reason why a rule does not act on a message.
pub enum Refusal {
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
    Explained(Ground),
}

impl Refusal {
    /// Whether the sender is denied something. Other messages are merely surplus.
    pub fn denies(&self) -> bool {
        !matches!(self, Refusal::Stale | Refusal::Late | Refusal::Duplicate | Refusal::Unexplained)
    }
}

/// The earlier step of its own because of which a node refuses a message.
#[derive(Clone, Copy)]
pub enum Ground {
    /// It has promised this ballot.
    Ballot(Ballot),
    /// It has entered this term.
    Term(u32),
    /// Its latest promise went to another node.
    Promise,
    /// It holds another vote in the message's slot.
    Vote,
    /// The end of its log does not fit.
    Log,
    /// Its lease timer is running.
    Grant,
    Other,
}

/// Returns `None` unless a step refuses a message.
pub fn ground(setup: &Setup, step: &Step) -> Option<Ground> {
    step.rules.iter().find_map(|(_, rule)| match depiction(setup).refusal(rule).filter(Refusal::denies)? {
        Refusal::Outranked => {
            let (theirs, own) = compared_ballots(&rule.facts())?;
            // An acceptor of PMMC also refuses a higher ballot that it has not adopted.
            let is_lower = setup.numbering().compare(theirs, own).is_lt();
            (theirs != own).then_some(if is_lower { Ground::Ballot(own) } else { Ground::Promise })
        }
        Refusal::Taken => Some(Ground::Vote),
        Refusal::Explained(ground) => Some(ground),
        _ => Some(Ground::Other),
    })
}

/// Whether ignoring a message denies its sender anything.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Severity {
    /// The message was surplus, such as a reply beyond the quorum or a duplicate.
    Harmless,
    /// The node refused a request.
    Refused,
}

/// The tag on a node that has just ignored or refused a message.
#[derive(Clone, Debug, PartialEq, Eq)]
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

pub fn refusal(notation: &Notation<'_>, step: &Step) -> Option<RefusalTag> {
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
            Refusal::Explained(_) => {
                let text = notation.with_facts(&format!("refusal-{}", rule.key()), &rule.facts());
                return Some(RefusalTag { text, severity: Severity::Refused });
            }
        };
        Some(RefusalTag { text: say(key, &[]), severity })
    })
}

/// Compares a message's ballot with the node's own. A repeat of the very ballot that the node has promised is harmless.
fn comparison(notation: &Notation<'_>, facts: &[(&str, Fact)]) -> Option<RefusalTag> {
    let (theirs, own) = compared_ballots(facts)?;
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

/// A message's ballot, and the node's own.
fn compared_ballots(facts: &[(&str, Fact)]) -> Option<(Ballot, Ballot)> {
    let mut ballots = facts
        .iter()
        .filter_map(|(_, fact)| if let Fact::Ballot(ballot) = fact { Some(*ballot) } else { None });
    ballots.next().zip(ballots.next())
}
