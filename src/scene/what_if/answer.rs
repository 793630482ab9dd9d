//! Compares a run with its replay: the first step that differs, the reason, and both outcomes.

use super::outcome::{Outcome, run_to_end};
use super::steps::{describe_both, describe_last_fault, skipped_steps};
use crate::check::{judge, properties};
use crate::protocol::{NodeId, NodeSet};
use crate::scene::stage::card::card;
use crate::scene::tables::grid::plain_grid;
use crate::scene::{Grid, GridKind, GridWindow, View, safety, slots_used};
use crate::sim::replay::Replay;
use crate::sim::{Event, History};
use crate::text::{Terms, say};

const BALLOTS_SHOWN: usize = 4;

/// The answer to a question.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    pub original: Side,
    pub changed: Side,
    /// The original run's first step that goes differently.
    pub parting: Option<usize>,
    pub is_same: bool,
    pub conclusion: String,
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
    /// How a property is violated, and which nodes are down.
    pub remarks: Vec<String>,
    /// Says where the run leads without further faults. Empty if neither run leads anywhere new.
    pub outlook: String,
    eventual: Outcome,
}

impl Side {
    fn new(history: &History, terms: Terms, step: String, columns: usize, looks_ahead: bool) -> Self {
        let view = View::of(history, terms);
        let is_log = GridKind::of(view.setup()) == Some(GridKind::Log);
        let grid = table(history, terms, columns);
        let nodes =
            view.setup().nodes().filter(|_| grid.is_none()).map(|node| node_line(&view, node)).collect();
        let outcome = Outcome::of(&view);
        let (end, retrier) = if looks_ahead { run_to_end(view.world) } else { (view.world.clone(), None) };
        let eventual = Outcome::of(&View { world: &end, before: None, step: None, ..view });
        let new_violation = eventual.violation.iter().filter(|_| eventual.violation != outcome.violation);
        let facts: Vec<&str> = eventual.facts.iter().chain(new_violation).map(String::as_str).collect();
        let args = [
            ("outcome", facts.join(" · ").into()),
            ("node", view.notation().nodes(retrier.into_iter()).into()),
        ];
        let outlook = view
            .setup()
            .say(if retrier.is_some() { "what-if-outlook-retry" } else { "what-if-outlook" }, &args);
        let violated = safety(&view).properties.into_iter().find(|property| !property.holds);
        // A log grid marks the nodes that are down.
        let down = Some(view.world.down()).filter(|down| !down.is_empty() && !is_log);
        let down =
            down.map(|down| say("what-if-down", &[("nodes", view.notation().nodes(down.iter()).into())]));
        let remarks = violated.map(|property| property.reason).into_iter().chain(down).collect();
        let moment = say("what-if-final", &[]);
        let headline = outcome.facts.join(" · ");
        Side { step, moment, grid, nodes, outcome, headline, remarks, outlook, eventual }
    }

    /// Shows the first state with a violation, for a run whose later steps have covered it up.
    fn show_violation(&mut self, history: &History, terms: Terms, columns: usize) {
        let Some(violation) = self.outcome.violation.clone() else { return };
        self.headline = violation;
        let is_violated = |&position: &usize| {
            let world = &history.at(position).world;
            properties(world.setup()).iter().any(|&property| judge(property, world).is_violated())
        };
        if let Some(position) = (0..history.position()).find(is_violated).filter(|_| self.grid.is_some()) {
            let mut earlier = history.clone();
            earlier.seek(position);
            self.grid = table(&earlier, terms, columns);
            self.moment = say("what-if-at-violation", &[]);
        }
    }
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
        let value = line.value.map(|value| value.text).unwrap_or_default();
        parts.push(format!("{} {} {value}", line.label, line.text).trim().to_owned());
    }
    parts.retain(|part| !part.is_empty());
    format!("{}: {}", card.name, parts.join(" · "))
}

impl Answer {
    /// While the class has a question open, the answer must not look ahead.
    pub(crate) fn new(run: &History, replay: &Replay, terms: Terms, looks_ahead: bool) -> Self {
        let parting = replay.first_difference(run);
        let [before, after] = match parting {
            Some(step) => describe_both(run, replay, step, terms),
            None => [String::new(), describe_last_fault(replay, terms).unwrap_or_default()],
        };
        let columns = slots_used(run.world()).max(slots_used(replay.history.world())).max(2);
        let mut original = Side::new(run, terms, before, columns, looks_ahead);
        let mut changed = Side::new(&replay.history, terms, after, columns, looks_ahead);
        if original.outcome.violation.is_none() && original.outcome.facts == changed.outcome.facts {
            changed.show_violation(&replay.history, terms, columns);
        }
        let has_news = |side: &Side| {
            side.outcome.facts != side.eventual.facts
                || side.outcome.violation.is_none() && side.eventual.violation.is_some()
        };
        if !has_news(&original) && !has_news(&changed) {
            original.outlook.clear();
            changed.outlook.clear();
        }
        let ends_alike = original.eventual == changed.eventual;
        let verdict = match (original.outcome == changed.outcome, ends_alike) {
            (true, true) => "what-if-same",
            (false, true) => "what-if-same-later",
            (true, false) => "what-if-differs-later",
            (false, false) => "what-if-differs",
        };
        let place = match parting {
            Some(step) => say("what-if-parts", &[("step", step.original.to_string().into())]),
            None => say("what-if-never-parts", &[]),
        };
        let mut conclusion = vec![place, say(verdict, &[])];
        conclusion.extend(membership_note(run, replay, terms, original.outcome != changed.outcome));
        Answer {
            original,
            changed,
            parting: parting.map(|step| step.original),
            is_same: ends_alike,
            conclusion: conclusion.join(" "),
            skipped: skipped_steps(run, replay, terms),
            skipped_count: replay.skipped().count(),
        }
    }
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
    let is_split = run.events().any(|event| matches!(event, Event::Partition(_)));
    let key = if is_split { "what-if-new-nodes-split" } else { "what-if-new-nodes" };
    (changed.size() > original.size() && (is_split || has_other_outcome)).then(|| say(key, &[]))
}
