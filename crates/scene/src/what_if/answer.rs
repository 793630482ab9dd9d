//! Compares a run with its replay: the first step that differs, the reason, and both outcomes.

use super::outcome::{Outcome, result_of};
use super::question::Heading;
use super::steps::{describe_both, describe_change, skipped_steps};
use super::verdict::{Played, Verdict, compare};
use crate::panels::departures::is_within_model;
use crate::stage::card::card;
use crate::tables::grid::plain_grid;
use crate::{Grid, GridKind, GridWindow, View, clock_assumption, safety, slots_used, violation_cause};
use check::continuation::{Completed, Orders};
use check::{first_violation, judge, properties};
use protocol::{NodeId, NodeSet};
use sim::replay::{Changes, NewNodes, Replay};
use sim::{Event, History, World};
use text::{Terms, milliseconds, say};

const BALLOTS_SHOWN: usize = 4;

/// The answer to a question.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    pub original: Side,
    pub changed: Side,
    /// The original run's first step that goes differently.
    pub parting: Option<usize>,
    pub verdict: Verdict,
    /// The verdict as a sentence.
    pub conclusion: String,
    /// Who retries, and what the replay assumes about added or removed nodes.
    pub explanation: String,
    /// The first skipped steps, each with its reason.
    pub skipped: Vec<String>,
    pub skipped_count: usize,
}

/// One of the two runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Side {
    /// What happens in the step at which the runs part.
    pub step: String,
    /// Says which state is shown, usually the final one.
    pub moment: String,
    /// That state, as a table or else as a line for each node.
    pub grid: Option<Grid>,
    pub nodes: Vec<String>,
    pub outcome: Outcome,
    /// The outcome's facts, or its violation if the facts do not show it.
    pub headline: String,
    /// How and why a property is violated, which nodes are down, and what the run waits for.
    pub remarks: Vec<String>,
}

impl Side {
    /// Describes a run that ends with a violation.
    pub fn of_breaking_run(run: &History, terms: Terms) -> Self {
        let side = Side::new(run, terms, String::new(), run.world());
        let headline = side.outcome.violation.clone().unwrap_or_else(|| side.headline.clone());
        Side { moment: say("what-if-at-violation", &[]), headline, ..side }
    }

    /// Describes the state at the cursor, for a comparison with the `other` run's end.
    fn new(history: &History, terms: Terms, step: String, other: &World) -> Self {
        let columns = slots_used(history.world()).max(slots_used(other)).max(2);
        let view = View::of(history, terms);
        let is_log = GridKind::of(view.setup()) == Some(GridKind::Log);
        let grid = table(history, terms, columns);
        let nodes =
            view.setup().nodes().filter(|_| grid.is_none()).map(|node| node_line(&view, node)).collect();
        let outcome = Outcome::of(&view, other);
        let failing = safety(&view).properties.into_iter().find(|property| !property.holds);
        // A log grid marks the nodes that are down.
        let down = Some(view.world.down()).filter(|down| !down.is_empty() && !is_log);
        let down =
            down.map(|down| say("what-if-down", &[("nodes", view.notation().nodes(down.iter()).into())]));
        let remarks = [failing.map(|property| property.reason), violation_cause(&view), down]
            .into_iter()
            .flatten()
            .collect();
        let moment = match view.world.time() {
            Some(time) => say("what-if-at-time", &[("time", milliseconds(time.0).into())]),
            None => say("what-if-final", &[]),
        };
        let headline = outcome.facts.join(" · ");
        Side { step, moment, grid, nodes, outcome, headline, remarks }
    }

    /// Shows the first state with a violation instead, for a run whose later steps have covered it up.
    fn show_violation(&mut self, history: &History, terms: Terms, other: &World) {
        let Some(position) = first_violating_position(history) else { return };
        let mut earlier = history.clone();
        earlier.seek(position);
        let then = Side::new(&earlier, terms, self.step.clone(), other);
        *self = Side {
            moment: say("what-if-at-violation", &[]),
            headline: then.outcome.violation.clone().unwrap_or_default(),
            outcome: Outcome { violation: then.outcome.violation.clone(), ..self.outcome.clone() },
            ..then
        };
    }

    fn played<'a>(&'a self, run: &Completed, history: &'a History, terms: Terms) -> Played<'a> {
        Played {
            history,
            replayed: run.replay.history.position(),
            ending: run.ending,
            outcome: &self.outcome,
            terms,
        }
    }
}

/// Returns the first position with a violation, even if a later step has undone that.
pub(super) fn first_violating_position(history: &History) -> Option<usize> {
    let is_violated = |position: &usize| first_violation(&history.at(*position).world).is_some();
    let can_pass = properties(history.world().setup())
        .iter()
        .any(|property| property.is_safety() && !property.is_permanent());
    // Judging every state is slow, and a run within the model has no violation that passes.
    if can_pass && !is_within_model(history) {
        return (0..=history.position()).find(is_violated);
    }
    let positions: Vec<usize> = (0..=history.position()).collect();
    let end = Some(history.position()).filter(is_violated)?;
    Some(positions.partition_point(|position| !is_violated(position)).min(end))
}

/// Whether every safety property is known to hold. One may be too costly to check.
fn is_known_safe(world: &World) -> bool {
    properties(world.setup()).iter().all(|&property| !property.is_safety() || judge(property, world).holds())
}

fn table(history: &History, terms: Terms, columns: usize) -> Option<Grid> {
    let view = View::of(history, terms);
    let is_log = GridKind::of(view.setup()) == Some(GridKind::Log);
    let length = Some(if is_log { columns } else { BALLOTS_SHOWN });
    let mut grid =
        plain_grid(history, &view, GridWindow { length, is_tight: true, ..GridWindow::default() })?;
    grid.abbreviate();
    Some(grid)
}

/// Writes a node's card on one line.
fn node_line(view: &View<'_>, node: NodeId) -> String {
    let card = card(&View { before: None, ..*view }, node);
    let mut parts = vec![if card.is_down { say("card-down", &[]) } else { card.headline }];
    for line in card.lines.into_iter().filter(|line| line.dots.is_none()) {
        let value = line.value.map_or_default(|value| value.text);
        parts.push(format!("{} {} {value}", line.label, line.text).trim().to_owned());
    }
    parts.retain(|part| !part.is_empty());
    format!("{}: {}", card.name, parts.join(" · "))
}

impl Answer {
    pub(super) fn new(without: &Completed, with: &Completed, heading: &Heading<'_>) -> Self {
        let &Heading { run, replay, changes, terms, .. } = heading;
        let parting = replay.first_difference(run);
        let [before, after] = match parting {
            Some(step) => describe_both(run, replay, step, terms),
            None => [String::new(), describe_change(run, replay, changes, terms).unwrap_or_default()],
        };
        let [original_end, changed_end] = [without, with].map(Completed::whole);
        let side = |end: &History, step, other: &World| {
            let mut side = Side::new(end, terms, step, other);
            if side.outcome.violation.is_none() {
                side.show_violation(end, terms, other);
            }
            side
        };
        let mut original = side(&original_end, before, changed_end.world());
        let mut changed = side(&changed_end, after, original_end.world());
        let is_new_violation = original.outcome.violation.is_none() && changed.outcome.violation.is_some();
        if is_new_violation && original.outcome.result == changed.outcome.result {
            changed.show_violation(&changed_end, terms, original_end.world());
        }
        let both =
            [original.played(without, &original_end, terms), changed.played(with, &changed_end, terms)];
        let (verdict, conclusion, mut explanation) = compare(&both[0], &both[1]);
        let has_other_outcome = matches!(verdict, Verdict::Different | Verdict::SameAfterRetry);
        let has_other_winner =
            verdict == Verdict::Different && original.outcome.result != changed.outcome.result;
        if has_other_winner
            && original.outcome.violation.is_none()
            && is_known_safe(changed_end.world())
            && is_within_model(&changed_end)
        {
            explanation.insert(0, say("what-if-still-safe", &[]));
        }
        explanation.extend(orders_note(with.orders));
        explanation.extend(heading.idle_losses());
        if verdict == Verdict::Same {
            explanation.extend(heading.absorbed_changes());
        }
        let excuse =
            has_other_winner.then(|| missed_messages_note(without, replay, changes, terms)).flatten();
        explanation.extend(excuse.or_else(|| membership_note(run, replay, terms, has_other_outcome)));
        explanation.extend(tolerance_note(original_end.world(), changed_end.world()));
        let assumption = clock_assumption(changed_end.world().setup());
        if !assumption.is_empty() && changed_end.world().time().is_none() {
            explanation.push(assumption);
        }
        let [original_status, changed_status] = both.map(|played| played.status());
        original.remarks.extend(original_status);
        changed.remarks.extend(changed_status.filter(|status| *status != conclusion));
        Answer {
            original,
            changed,
            parting: parting.map(|step| step.original),
            verdict,
            conclusion,
            explanation: explanation.join(" "),
            skipped: skipped_steps(run, replay, terms),
            skipped_count: replay.skipped().count(),
        }
    }
}

/// Says how many crashes another quorum or number of voters tolerates, which the outcome of one run seldom shows.
fn tolerance_note(original: &World, changed: &World) -> Option<String> {
    let size = |world: &World| {
        let quorums = world.setup().quorums()?;
        Some((quorums.promise.max(quorums.accept), quorums.voters.len()))
    };
    let tolerated = |(need, voters): (u32, u32)| voters.saturating_sub(need);
    let (before, now @ (need, voters)) = size(original).zip(size(changed))?;
    let change = if tolerated(before) == tolerated(now) { "same" } else { "other" };
    let args = [
        ("need", need.into()),
        ("of", voters.into()),
        ("count", tolerated(now).into()),
        ("change", change.into()),
    ];
    (before != now).then(|| say("what-if-tolerance", &args))
}

fn orders_note(orders: Orders) -> Option<String> {
    match orders {
        Orders::Violating => Some(say("what-if-violating-order", &[])),
        Orders::NotAllTried => Some(say("what-if-not-all-orders", &[])),
        Orders::NotSearched | Orders::AllSafe => None,
    }
}

/// Says that the size is not the cause, if the original result returns once the new nodes miss nothing.
fn missed_messages_note(
    without: &Completed,
    replay: &Replay,
    changes: &Changes,
    terms: Terms,
) -> Option<String> {
    let view = View::of(&replay.history, terms);
    let original = without.whole();
    let is_new = |node: &NodeId| original.world().setup().node_named(view.setup().name(*node)).is_none();
    view.setup().nodes().find(is_new)?;
    let result = result_of(without.under_assumption(changes, NewNodes::MissNothing)?.whole().world());
    let args = [
        ("nodes", view.notation().nodes(view.setup().nodes().filter(is_new)).into()),
        ("result", result.join(", ").into()),
    ];
    (!result.is_empty() && result == result_of(original.world()))
        .then(|| say("what-if-new-nodes-missed", &args))
}

/// Says how the replay treats added or removed nodes, since the outcome depends on it.
fn membership_note(run: &History, replay: &Replay, terms: Terms, has_other_outcome: bool) -> Option<String> {
    let original = run.world().setup();
    let changed = replay.history.world().setup();
    let removed: NodeSet =
        original.nodes().filter(|&node| changed.node_named(original.name(node)).is_none()).collect();
    if !removed.is_empty() {
        let nodes = View::of(run, terms).notation().nodes(removed.iter());
        return Some(say("what-if-removed-nodes", &[("nodes", nodes.into())]));
    }
    let is_split = run.steps().any(|(_, step)| matches!(step.event, Event::Partition(_)));
    // The clock treats a new node like any other.
    if let Some(timing) = run.world().timing().filter(|_| !is_split) {
        let has_exceptions = !timing.delays.exceptions.is_empty() || !timing.timeouts.exceptions.is_empty();
        return (changed.size() > original.size() && has_exceptions)
            .then(|| say("what-if-new-nodes-timed", &[]));
    }
    let key = if is_split { "what-if-new-nodes-split" } else { "what-if-new-nodes" };
    (changed.size() > original.size() && (is_split || has_other_outcome)).then(|| say(key, &[]))
}
