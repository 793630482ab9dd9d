//! Describes the steps that a replay changes or skips.

use super::options::numbered;
use crate::{StepGroup, View, caption, event_words};
use protocol::{NodeId, Rule};
use sim::replay::{Change, Changes, Fate, Replay, ReplayedStep};
use sim::{Event, History, MsgId, NotEnabled};
use text::{Label as _, Terms, milliseconds, say};

/// The length of two lines in half of a slide.
const STEP_CHARS_MAX: usize = 105;
const SKIPPED_LISTED_MAX: usize = 100;

/// Describes what the changes add to a replay in which no step of the original goes differently.
pub(super) fn describe_change(
    run: &History,
    replay: &Replay,
    changes: &Changes,
    terms: Terms,
) -> Option<String> {
    let fault = |change: &Change| {
        // A node crashes before it loses its disk.
        let steps = if matches!(change, Change::Wipe(..)) { 2 } else { 1 };
        Some(replay.fault_position(change)? + steps).filter(|&position| position <= replay.history.position())
    };
    let is_lost = |id: &MsgId| replay.originals.get(id).is_some_and(|&original| changes.loses(original));
    let loss =
        || replay.history.steps().find(|(_, step)| matches!(&step.event, Event::Drop(id) if is_lost(id)));
    let arrival = replay.arrivals.iter().find_map(|arrival| arrival.position);
    // Each link is a step of its own, and the first one does not tell the whole change.
    if arrival.is_none()
        && let Some(&Change::Isolate(node, _)) = changes.iter().rev().find(|change| fault(change).is_some())
    {
        let name = View::of(run, terms).notation().node(node);
        return Some(say("what-if-cut-off", &[("node", name.into())]));
    }
    let position = arrival.or_else(|| changes.iter().rev().find_map(fault)).or_else(|| Some(loss()?.0))?;
    Some(describe(&replay.history, position, None, terms))
}

/// Describes a step as it happened, and as it goes in the replay.
pub(super) fn describe_both(run: &History, replay: &Replay, step: ReplayedStep, terms: Terms) -> [String; 2] {
    let before = describe(run, step.original, first_other_rule(run, replay, step), terms);
    let after = describe_replayed(run, replay, step, terms);
    // The same rule may send another message.
    let sent = |history: &History, position| {
        let packet = history.at(position).step.as_ref()?.sent.first().filter(|_| before == after)?;
        let message = View::of(history, terms).notation().describe(&packet.message);
        Some(format!(" {}", say("what-if-sends", &[("message", message.into())])))
    };
    let sides = [(&before, sent(run, step.original)), (&after, sent(&replay.history, step.position))];
    sides.map(|(text, sent)| text.clone() + &sent.unwrap_or_default())
}

/// Describes the first steps that a replay skipped.
pub fn skipped_steps(run: &History, replay: &Replay, terms: Terms) -> Vec<String> {
    let describe = |&step: &ReplayedStep| {
        let event = &run.at(step.original).step.as_ref()?.event;
        let event = event_words(&run.at(step.original - 1).world, terms, event);
        Some(numbered(step.original, &format!("{event} ({})", obstacle(run, replay, step, terms))))
    };
    replay.skipped().take(SKIPPED_LISTED_MAX).filter_map(describe).collect()
}

fn rules_at(history: &History, position: usize) -> &[(NodeId, Rule)] {
    history.at(position).step.as_ref().map_or(&[], |step| &step.rules)
}

/// Returns the index of the first rule in which a step differs from its replay.
fn first_other_rule(run: &History, replay: &Replay, step: ReplayedStep) -> Option<usize> {
    let both = [rules_at(run, step.original), rules_at(&replay.history, step.position)];
    let differs = |&index: &usize| {
        let [original, replayed] = both.map(|rules| rules.get(index).map(|(_, rule)| rule.key()));
        original != replayed
    };
    (0..=both[0].len()).find(differs).filter(|_| step.fate == Fate::Taken)
}

/// Describes a step, or only one of its rules.
fn describe(history: &History, position: usize, rule: Option<usize>, terms: Terms) -> String {
    if let Some((node, rule)) = rule.and_then(|index| rules_at(history, position).get(index)) {
        return format!("{}.", View::of(history, terms).notation().rule(*node, rule));
    }
    let mut history = history.clone();
    history.seek(position);
    caption(&View::of(&history, terms), &StepGroup::last(&history), crate::SENTENCES_MAX, &|text| {
        text.chars().count() <= STEP_CHARS_MAX
    })
}

fn describe_replayed(run: &History, replay: &Replay, step: ReplayedStep, terms: Terms) -> String {
    if step.fate == Fate::Taken {
        let text = describe(&replay.history, step.position, first_other_rule(run, replay, step), terms);
        let chooses = |history: &History, position| {
            history.at(position).step.as_ref().is_some_and(|step| step.chosen > 0)
        };
        let lacks_quorum = chooses(run, step.original) && !chooses(&replay.history, step.position);
        let need = |history: &History| history.world().setup().quorums().map_or(0, |quorums| quorums.accept);
        if lacks_quorum && need(&replay.history) > need(run) {
            return format!("{text} {}", say("what-if-no-quorum", &[("need", need(&replay.history).into())]));
        }
        return text;
    }
    if matches!(step.fate, Fate::NotDue | Fate::Omitted) {
        return format!("{}.", obstacle(run, replay, step, terms));
    }
    let key = if step.fate == Fate::Delayed { "what-if-delayed" } else { "what-if-skipped" };
    say(key, &[("reason", obstacle(run, replay, step, terms).into())])
}

/// Says why a step could not be taken in its turn.
fn obstacle(run: &History, replay: &Replay, step: ReplayedStep, terms: Terms) -> String {
    let about = |key, node| say(key, &[("node", View::of(run, terms).notation().node(node).into())]);
    let actor = run.at(step.original).step.as_ref().and_then(|taken| taken.event.node());
    let replayed = &replay.history.at(step.position).world;
    let is_down = |node| {
        replayed.setup().node_named(run.world().setup().name(node)).is_some_and(|same| replayed.is_down(same))
    };
    match step.fate {
        Fate::NotDue if let Some(node) = actor.filter(|&node| is_down(node)) => {
            about("what-if-node-down", node)
        }
        Fate::NotDue => {
            let time = run.at(step.original).world.time().unwrap_or_default();
            say("what-if-not-due", &[("time", milliseconds(time.0).into())])
        }
        Fate::ClientBusy => say("what-if-client-busy", &[]),
        Fate::NodeAbsent(node) => about("what-if-absent", node),
        Fate::Refused(NotEnabled::NodeIsDown) if let Some(node) = actor => about("what-if-node-down", node),
        Fate::Omitted => say("what-if-omitted", &[]),
        Fate::NeverSent | Fate::Moved => say("what-if-never-sent", &[]),
        Fate::Refused(reason) => reason.label(),
        Fate::Taken | Fate::Delayed => NotEnabled::ActNotAllowed.label(),
    }
}
