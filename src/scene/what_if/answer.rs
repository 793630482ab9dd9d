//! Compares a run with its replay: the first step that differs, the reason, and both outcomes.

use super::options::{numbered, option_name, setting_name};
use super::outcome::{Outcome, run_to_end};
use crate::protocol::{NodeSet, Setup, saturating_u32};
use crate::scene::controls::rounds::round_name;
use crate::scene::stage::card::card;
use crate::scene::{
    Grid, GridKind, GridWindow, StepGroup, View, caption, event_words, grid, rule_name, safety, slots_used,
};
use crate::sim::replay::{Change, Fate, Replay, ReplayedStep, SIZE};
use crate::sim::{History, NotEnabled, Packet};
use crate::text::{Label as _, Terms, plural_role, say};

/// The length of two lines in half of a slide.
const STEP_CHARS_MAX: usize = 105;
const BALLOTS_SHOWN: usize = 4;
const SKIPPED_LISTED_MAX: usize = 100;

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
    /// The final state, as a table or else as a line for each node.
    pub grid: Option<Grid>,
    pub nodes: Vec<String>,
    pub outcome: Outcome,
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
        let length = Some(if is_log { columns } else { BALLOTS_SHOWN });
        let mut grid = grid(history, &view, GridWindow { length, is_tight: true, ..GridWindow::default() });
        grid.iter_mut().for_each(Grid::abbreviate);
        let describe = |node| {
            let card = card(&View { before: None, ..view }, node);
            let lines = card.lines.into_iter().filter(|line| line.dots.is_none());
            let words = lines
                .flat_map(|line| [line.label, line.text, line.value.map(|it| it.text).unwrap_or_default()]);
            let headline = if card.is_down { say("card-down", &[]) } else { card.headline };
            format!("{}: {headline} {}", card.name, words.collect::<Vec<_>>().join(" "))
        };
        let nodes = view.setup().nodes().filter(|_| grid.is_none()).map(describe).collect();
        let outcome = Outcome::of(&view);
        let (end, retrier) = if looks_ahead { run_to_end(view.world) } else { (view.world.clone(), None) };
        let eventual = Outcome::of(&View { world: &end, before: None, step: None, ..view });
        let new_violation = eventual.violation.iter().filter(|_| eventual.violation != outcome.violation);
        let facts: Vec<&str> = eventual.facts.iter().chain(new_violation).map(String::as_str).collect();
        let args = [
            ("outcome", facts.join(" · ").into()),
            ("node", view.notation().nodes(retrier.into_iter()).into()),
        ];
        let outlook = say(if retrier.is_some() { "what-if-outlook-retry" } else { "what-if-outlook" }, &args);
        let violated = safety(&view).properties.into_iter().find(|property| !property.holds);
        // A log grid marks the nodes that are down.
        let down = Some(view.world.down()).filter(|down| !down.is_empty() && !is_log);
        let down =
            down.map(|down| say("what-if-down", &[("nodes", view.notation().nodes(down.iter()).into())]));
        let remarks = violated.map(|property| property.reason).into_iter().chain(down).collect();
        Side { step, grid, nodes, outcome, remarks, outlook, eventual }
    }
}

impl Answer {
    /// While the class has a question open, the answer must not look ahead.
    pub(crate) fn new(run: &History, replay: &Replay, terms: Terms, looks_ahead: bool) -> Self {
        let parting = replay.first_difference(run);
        let before = parting.map(|step| numbered(step.original, &describe(run, step.original, terms)));
        let after = parting.map(|step| numbered(step.original, &describe_replayed(run, replay, step, terms)));
        let columns = slots_used(run.world()).max(slots_used(replay.history.world())).max(2);
        let mut original = Side::new(run, terms, before.unwrap_or_default(), columns, looks_ahead);
        let mut changed = Side::new(&replay.history, terms, after.unwrap_or_default(), columns, looks_ahead);
        if original.outcome == original.eventual && changed.outcome == changed.eventual {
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
        if original.outcome != changed.outcome
            && replay.history.world().setup().size() > run.world().setup().size()
        {
            conclusion.push(say("what-if-new-nodes", &[]));
        }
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

/// Describes the first steps that a replay skipped.
pub(crate) fn skipped_steps(run: &History, replay: &Replay, terms: Terms) -> Vec<String> {
    let describe = |&step: &ReplayedStep| {
        let event = &run.at(step.original).step.as_ref()?.event;
        let event = event_words(&run.at(step.original - 1).world, terms, event);
        Some(numbered(step.original, &format!("{event} ({})", obstacle(run, step.fate, terms))))
    };
    replay.skipped().take(SKIPPED_LISTED_MAX).filter_map(describe).collect()
}

fn describe(history: &History, position: usize, terms: Terms) -> String {
    let mut history = history.clone();
    history.seek(position);
    caption(&View::of(&history, terms), &StepGroup::last(&history), &|text| {
        text.chars().count() <= STEP_CHARS_MAX
    })
}

fn describe_replayed(run: &History, replay: &Replay, step: ReplayedStep, terms: Terms) -> String {
    if step.fate == Fate::Taken {
        let text = describe(&replay.history, step.position, terms);
        let chooses =
            |history: &History, position| history.at(position).step.as_ref().is_some_and(|it| it.chosen > 0);
        let lacks_quorum = chooses(run, step.original) && !chooses(&replay.history, step.position);
        let need = |history: &History| history.world().setup().quorums().map_or(0, |quorums| quorums.accept);
        if lacks_quorum && need(&replay.history) > need(run) {
            return format!("{text} {}", say("what-if-no-quorum", &[("need", need(&replay.history).into())]));
        }
        return text;
    }
    let key = if step.fate == Fate::Delayed { "what-if-delayed" } else { "what-if-skipped" };
    say(key, &[("reason", obstacle(run, step.fate, terms).into())])
}

/// Says why a step could not be taken in its turn.
fn obstacle(run: &History, fate: Fate, terms: Terms) -> String {
    match fate {
        Fate::NodeAbsent(node) => {
            say("what-if-absent", &[("node", View::of(run, terms).notation().node(node).into())])
        }
        Fate::NeverSent => say("what-if-never-sent", &[]),
        Fate::Refused(reason) => reason.label(),
        Fate::Taken | Fate::Delayed => NotEnabled::ActNotAllowed.label(),
    }
}

/// Words a change as a question.
pub(crate) fn question(run: &History, terms: Terms, change: &Change) -> String {
    let view = View::of(run, terms);
    let names = |nodes: NodeSet| view.notation().nodes(nodes.iter()).into();
    let fault = |key, node, after: usize| {
        let step = if after == run.position() { 0 } else { saturating_u32(after + 1) };
        say(key, &[("node", view.notation().node(node).into()), ("step", step.into())])
    };
    match change {
        Change::Lose(messages) => {
            let all =
                run.steps().filter_map(|(_, step)| step.consumed.as_ref()).chain(view.world.in_flight());
            let packets: Vec<&Packet> =
                all.filter(|packet| messages.contains(&packet.id)).map(|packet| &**packet).collect();
            let args = [
                ("message", round_name(&view, &packets).into()),
                ("from", names(packets.iter().map(|packet| packet.from).collect())),
                ("to", names(packets.iter().map(|packet| packet.to).collect())),
            ];
            say("what-if-lost", &args)
        }
        &Change::Crash(node, after) => fault("what-if-crashed", node, after),
        &Change::Reboot(node, after) => fault("what-if-rebooted", node, after),
        Change::Settings(settings) => {
            let clauses = settings.iter().map(|(key, value)| setting_clause(view.setup(), key, value));
            let joined = clauses.reduce(|a, b| say("groups-apart", &[("a", a.into()), ("b", b.into())]));
            say("what-if-question", &[("clause", joined.unwrap_or_default().into())])
        }
    }
}

fn setting_clause(setup: &Setup, key: &str, value: &str) -> String {
    if key == SIZE {
        let role = setup.replicated_role();
        let nodes = if value == "1" { role.label() } else { plural_role(role) };
        return say("what-if-sized", &[("count", value.into()), ("nodes", nodes.into())]);
    }
    let options = setup.cluster().options(key);
    let text_key = match rule_name(setup, key) {
        Some(_) if options.len() > 2 && options[0] != value => "what-if-replaced",
        Some(_) => "what-if-switched",
        None if key == "promise-quorum" => "what-if-promise-quorum",
        None if key == "accept-quorum" => "what-if-accept-quorum",
        None => "what-if-set",
    };
    say(
        text_key,
        &[("setting", setting_name(setup, key).into()), ("option", option_name(setup, key, value).into())],
    )
}
