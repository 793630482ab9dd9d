//! Names the steps of a run by what happens in them, for lists from which the user picks one.

use crate::{View, event_words};
use sim::History;
use text::{Terms, Vocabulary, say};

/// Returns `None` for the start.
pub(crate) fn step_name(run: &History, terms: Terms, position: usize) -> Option<String> {
    let step = run.at(position).step.as_ref()?;
    let event = event_words(&run.at(position - 1).world, terms, &step.event);
    // The replies of a round differ only in their senders.
    let Some(reply) = step.consumed.as_ref().filter(|packet| run.round_of(packet).is_reply) else {
        return Some(event);
    };
    let sender = View::of(run, terms).notation().node(reply.from);
    Some(say("what-if-reply", &[("event", event.into()), ("node", sender.into())]))
}

/// Names the start and every step of the current branch.
pub fn step_names(run: &History, terms: Terms) -> Vec<String> {
    let name = |position| match step_name(run, terms, position) {
        Some(name) if run.at(position).step.as_ref().is_some_and(|step| step.chosen > 0) => {
            format!("{name} · {}", run.world().setup().say("cell-chosen", &[]))
        }
        Some(name) => name,
        None => say("lecture-run-start", &[]),
    };
    (0..run.line().len()).map(name).collect()
}
