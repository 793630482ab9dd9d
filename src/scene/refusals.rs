//! Why a node refused or ignored a message, in a few characters.

use super::View;
use crate::protocol::{Fact, NodeId};
use crate::sim::{History, Step};
use crate::text::{Notation, say};
use std::cmp::Ordering;

/// A reason stays on a node until its next step, but for no more steps than this.
const STEPS_SHOWN: usize = 30;

/// The reason that a node gave for refusing the last message it received, such as "8 < 9".
pub fn last_refusal(history: &History, view: &View<'_>, node: NodeId) -> Option<String> {
    let recent = history.line()[..=history.position()].iter().rev().take(STEPS_SHOWN);
    let step =
        recent.filter_map(|&id| history.moment(id).step.as_ref()).find(|step| step.place() == Some(node))?;
    refusal(&view.notation(), step)
}

pub(super) fn refusal(notation: &Notation<'_>, step: &Step) -> Option<String> {
    step.rules.iter().find_map(|(_, rule)| {
        let word = match rule.key() {
            "ignore-prepare" | "reject-prepare" | "ignore-accept" | "reject-accept" | "ignore-old-leader"
            | "ignore-takeover" | "keep-ballot" | "refuse-pvalue" => {
                return comparison(notation, &rule.facts());
            }
            "stale-promise" | "stale-accepted" | "stale-rejection" | "stale-answer" | "idle-acceptance"
            | "ignore-learn" => "refusal-stale",
            "late-promise" | "late-answer" | "late-vote" | "late-ack" | "late-round-promise"
            | "late-pong" | "scout-gone" | "commander-gone" | "ignore-pre-commit" | "keep-decision"
            | "know-collected" => "refusal-late",
            "repeated-promise" | "repeated-accepted" | "know-entry" | "know-order" | "know-request" => {
                "refusal-duplicate"
            }
            "keep-first" | "refuse-order" | "slot-taken" => "refusal-taken",
            "discard-order" => "refusal-out-of-order",
            "refuse-unadopted" | "lower-p2b" => "refusal-not-adopted",
            _ => return None,
        };
        Some(say(word, &[]))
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
