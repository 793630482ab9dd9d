//! Short labels explaining why a node rejected or ignored a message.

use crate::protocol::{Fact, NodeId};
use crate::scene::View;
use crate::scene::protocols::depiction;
use crate::sim::{History, Step};
use crate::text::{Notation, say};
use std::cmp::Ordering;

/// The maximum number of steps for which a reason stays on a node. The node's next step also clears it.
const STEPS_SHOWN: usize = 30;

pub(crate) enum Refusal {
    Outranked,
    Stale,
    Late,
    Duplicate,
    Taken,
    OutOfOrder,
    NotAdopted,
}

/// Returns the reason why a node refused the last message it received, such as "8 < 9".
pub fn last_refusal(history: &History, view: &View<'_>, node: NodeId) -> Option<String> {
    let recent = history.line()[..=history.position()].iter().rev().take(STEPS_SHOWN);
    let step =
        recent.filter_map(|&id| history.moment(id).step.as_ref()).find(|step| step.place() == Some(node))?;
    refusal(&view.notation(), step)
}

pub(crate) fn refusal(notation: &Notation<'_>, step: &Step) -> Option<String> {
    step.rules.iter().find_map(|(_, rule)| {
        let key = match depiction(notation.setup).refusal(rule)? {
            Refusal::Outranked => return comparison(notation, &rule.facts()),
            Refusal::Stale => "refusal-stale",
            Refusal::Late => "refusal-late",
            Refusal::Duplicate => "refusal-duplicate",
            Refusal::Taken => "refusal-taken",
            Refusal::OutOfOrder => "refusal-out-of-order",
            Refusal::NotAdopted => "refusal-not-adopted",
        };
        Some(say(key, &[]))
    })
}

/// Compares a message's ballot with the node's own.
fn comparison(notation: &Notation<'_>, facts: &[(&str, Fact)]) -> Option<String> {
    let [(_, Fact::Ballot(theirs)), (_, Fact::Ballot(own))] = facts else { return None };
    let sign = match notation.setup.numbering().compare(*theirs, *own) {
        Ordering::Less => '<',
        Ordering::Equal => '=',
        Ordering::Greater => '≠',
    };
    Some(format!("{} {sign} {}", notation.ballot(*theirs), notation.ballot(*own)))
}
