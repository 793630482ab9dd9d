//! The words and pictures of a node's view: what it has heard, what it knows, and the runs that it cannot tell apart.

mod conclusion;
mod picture;

pub use conclusion::{Possibilities, possibilities};
pub use picture::{BallotCell, RunPicture};

use super::View;
use super::panels::caveats::unsafe_rules;
use super::summary::names;
use protocol::{NodeId, NodeSet};
use sim::{Heard, History, Knowledge};
use text::say;

/// The most nodes that the status names.
const NAMED_MAX: u32 = 3;

/// Says who knows of the latest choice. Empty if nothing is chosen, or if that is not to be told.
pub fn who_knows(history: &History, view: &View<'_>) -> String {
    let ledger = view.world.ledger();
    let is_told = !view.is_secret && view.world.observer().is_none();
    // With two chosen values, or with a commit rule of its own, the status is about something else.
    let is_plain = view.setup().cluster().proposes_in_ballots() && ledger.slots.conflict().is_none();
    let latest = ledger.choices().iter().next_back().filter(|_| is_told && is_plain);
    let Some(choice) = latest.filter(|choice| choice.slot.is_some() || ledger.chosen_values().len() == 1)
    else {
        return String::new();
    };
    let knows = |node: &NodeId| {
        Knowledge::of(history, *node, choice.slot)
            .is_some_and(|known| *known.value() == choice.proposal.value)
    };
    let knowers: NodeSet = view.setup().nodes().filter(knows).collect();
    let key = if knowers.len() > NAMED_MAX { "knows-many" } else { "knows" };
    say(key, &[("count", knowers.len().into()), ("nodes", names(&view.notation(), knowers).into())])
}

/// Says what the node whose view this is knows to be chosen. Empty unless the protocol chooses one value.
pub fn own_knowledge(history: &History, view: &View<'_>) -> String {
    let setup = view.setup();
    let has_one_value = setup.quorums().is_some() && setup.first_slot().is_none();
    let Some(observer) = view.world.observer().filter(|_| has_one_value && !view.is_secret) else {
        return String::new();
    };
    let node = ("node", view.notation().node(observer.node).into());
    match Knowledge::of(history, observer.node, None) {
        Some(known) => {
            let key = if is_sound(view, &known) { "view-knows" } else { "view-believes" };
            say(key, &[node, ("value", known.value().as_str().into())])
        }
        None => say("view-knows-nothing", &[node]),
    }
}

/// With a rule off, a node can learn a value that is not chosen.
fn is_sound(view: &View<'_>, knowledge: &Knowledge) -> bool {
    matches!(knowledge, Knowledge::Counted(_)) || unsafe_rules(view.setup()).is_empty()
}

/// Returns the ways to write the last message from another node, longest first. Empty if none has arrived.
pub(super) fn last_heard(view: &View<'_>, node: NodeId) -> Vec<String> {
    let notation = view.notation();
    let heard = view.world.observer().and_then(|observer| observer.heard(node));
    heard.map_or_default(|Heard { last, .. }| {
        let bare = [notation.describe(last), notation.message(last), notation.kind(last.kind())];
        let labelled = bare.clone().map(|message| say("view-last-heard", &[("message", message.into())]));
        [labelled, bare].concat()
    })
}

/// Describes another node in a node's view.
pub(super) fn hearsay(view: &View<'_>, node: NodeId) -> String {
    last_heard(view, node).into_iter().next().unwrap_or_else(|| say("view-unknown", &[]))
}
