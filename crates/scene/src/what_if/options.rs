//! Lists the changes that a student may ask about.

use crate::controls::rounds::{messages_of_chip, round_name};
use crate::panels::caveats::NOT_RULES;
use crate::tables::step_names::step_name;
use crate::{View, rule_name};
use protocol::{NodeId, Setup};
use sim::replay::{Change, Changes, Retiming, SIZE};
use sim::{Event, History, Packet, RoundId};
use strum::VariantArray as _;
use text::{Terms, has, milliseconds, plural_role, say};

/// The number of recent steps that a fault can be placed in. For an earlier one, the user goes back first.
const STEPS_MAX: usize = 300;

/// A kind of question.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Topic {
    Lose,
    Crash,
    Reboot,
    Size,
    Rule,
}

/// Related changes, each with the text of its button. A button without a change is disabled.
#[derive(Clone, Debug, PartialEq)]
pub struct OptionRow {
    pub label: String,
    pub options: Vec<(String, Option<Change>)>,
}

impl Topic {
    pub const ALL: &[Topic] = Topic::VARIANTS;

    pub fn of(change: &Change) -> Topic {
        match change {
            Change::Lose(_) | Change::Move(..) | Change::MoveRound(..) | Change::Duplicate(..) => Topic::Lose,
            Change::Crash(..) | Change::Isolate(..) | Change::Omit(_) => Topic::Crash,
            Change::Reboot(..) | Change::Wipe(..) => Topic::Reboot,
            Change::Settings(settings)
                if settings.iter().all(|(key, _)| key == SIZE || key.ends_with("-quorum")) =>
            {
                Topic::Size
            }
            Change::Settings(_) | Change::SameBallot | Change::Timing(_) => Topic::Rule,
        }
    }

    /// Whether its changes are picked on the diagram, so that its list serves only screen readers.
    pub fn is_on_diagram(self) -> bool {
        matches!(self, Topic::Lose | Topic::Crash | Topic::Reboot)
    }

    pub fn label(self) -> String {
        say(&format!("what-if-topic-{}", <&str>::from(self)), &[])
    }

    /// Lists the topic's changes to a run. Each adds to the `current` ones.
    pub fn options(self, run: &History, terms: Terms, current: &Changes) -> Vec<OptionRow> {
        let setup = current.cluster(run).unwrap_or_else(|| Setup::clone(run.world().setup()));
        let mut rows = match self {
            Topic::Lose => losses(run, terms),
            Topic::Crash => crashes(run, &setup, terms, Change::Crash),
            Topic::Reboot => crashes(run, &setup, terms, Change::Reboot),
            Topic::Size => sizes(run, &setup, current),
            Topic::Rule => rules(run, &setup, current),
        };
        rows.retain(|row| row.options.iter().any(|(_, change)| change.is_some()));
        rows
    }
}

/// Names messages by their round, such as "promise 1 to A".
fn round_label(view: &View<'_>, round: RoundId, packets: &[&Packet]) -> String {
    let key = if round.is_reply { "round-to" } else { "round-from" };
    say(
        key,
        &[
            ("message", round_name(view, packets).into()),
            ("node", view.notation().node(round.sender()).into()),
        ],
    )
}

/// Returns a row for each round, newest first.
fn losses(run: &History, terms: Terms) -> Vec<OptionRow> {
    let view = View::of(run, terms);
    let deliveries = run
        .steps()
        .rev()
        .filter(|(_, step)| matches!(step.event, Event::Deliver(_)) && step.notice.is_none());
    let delivered = deliveries.filter_map(|(_, step)| step.consumed.as_ref());
    let pending = view.world.in_flight().iter().rev();
    let mut packets: Vec<&Packet> =
        delivered.take(STEPS_MAX).chain(pending.take(STEPS_MAX)).map(|packet| &**packet).collect();
    packets.sort_by_cached_key(|packet| (run.round_of(packet), packet.id));
    let row = |packets: &[&Packet]| {
        let chip = |node| {
            let messages = messages_of_chip(packets, node);
            (view.notation().node(node), (!messages.is_empty()).then_some(Change::Lose(messages)))
        };
        let all =
            (say("what-if-all", &[]), Some(Change::Lose(packets.iter().map(|packet| packet.id).collect())));
        let label = round_label(&view, run.round_of(packets[0]), packets);
        OptionRow {
            label: numbered(packets[0].sent_at as usize, &label),
            options: view.setup().nodes().map(chip).chain([all]).collect(),
        }
    };
    packets.chunk_by(|a, b| run.round_of(a) == run.round_of(b)).rev().map(row).collect()
}

pub(super) fn numbered(step: usize, text: &str) -> String {
    say("what-if-step", &[("step", step.to_string().into()), ("text", text.into())])
}

/// Returns a row for each moment, newest first.
fn crashes(
    run: &History,
    cluster: &Setup,
    terms: Terms,
    change: fn(NodeId, usize) -> Change,
) -> Vec<OptionRow> {
    let view = View::of(run, terms);
    let row = |after: usize, label: String| {
        let world = &run.at(after).world;
        let is_up = |node| !world.is_down(node) && cluster.node_named(view.setup().name(node)).is_some();
        let label = match world.time() {
            Some(time) => format!("{} · {label}", milliseconds(time.0)),
            None => label,
        };
        let chip = |node| (view.notation().node(node), is_up(node).then(|| change(node, after)));
        OptionRow { label, options: view.setup().nodes().map(chip).collect() }
    };
    let earlier = run.steps().rev().take(STEPS_MAX).map(|(position, _)| {
        let event = step_name(run, terms, position).unwrap_or_default();
        row(
            position - 1,
            say("what-if-before", &[("step", position.to_string().into()), ("text", event.into())]),
        )
    });
    [row(run.position(), say("what-if-now", &[]))].into_iter().chain(earlier).collect()
}

fn sizes(run: &History, setup: &Setup, current: &Changes) -> Vec<OptionRow> {
    let role = setup.replicated_role();
    let size = setup.with_role(role).count();
    let row = |key: &str, name: String, now: usize, most: usize| {
        let option = |number: usize| {
            let change = Change::Settings(vec![(key.to_owned(), number.to_string())]);
            let is_new =
                number != now && current.with(&change).cluster(run).is_some_and(|changed| changed != *setup);
            (number.to_string(), is_new.then_some(change))
        };
        let label = say("what-if-instead", &[("name", name.into()), ("now", now.to_string().into())]);
        OptionRow { label, options: (1..=most).map(option).collect() }
    };
    let mut rows = vec![row(SIZE, plural_role(role), size, 9)];
    if let Some(quorums) = setup.quorums() {
        for (key, now) in [("promise-quorum", quorums.promise), ("accept-quorum", quorums.accept)] {
            rows.push(row(key, say(&format!("cluster-{key}"), &[]), now as usize, size));
        }
    }
    rows
}

fn rules(run: &History, setup: &Setup, current: &Changes) -> Vec<OptionRow> {
    let row = |(key, now): (&str, String)| {
        let option = |option: &&str| {
            let change = Change::Settings(vec![(key.to_owned(), (*option).to_owned())]);
            current.with(&change).cluster(run).map(|_| (option_button(setup, key, option), Some(change)))
        };
        let options = setup.cluster().options(key).iter().filter(|option| **option != now);
        OptionRow { label: setting_name(setup, key), options: options.filter_map(option).collect() }
    };
    let is_rule = |key: &str| !NOT_RULES.contains(&key) || ["gaps", "termination"].contains(&key);
    let settings = setup.all_settings().into_iter();
    let rules = settings.filter(|(key, _)| is_rule(key) && !setup.cluster().options(key).is_empty()).map(row);
    let offer = |key: &str, change: Change| {
        let applies = !current.has(&change) && current.with(&change).cluster(run).is_some();
        applies.then(|| (say(key, &[]), Some(change)))
    };
    let retimings = Retiming::VARIANTS.iter().filter_map(|&retiming| {
        offer(&format!("what-if-{}-option", <&str>::from(retiming)), Change::Timing(retiming))
    });
    let timing = OptionRow { label: say("what-if-timing", &[]), options: retimings.collect() };
    let same_ballot = offer("what-if-same-ballot-option", Change::SameBallot);
    let ballots =
        OptionRow { label: say("what-if-unique-ballots", &[]), options: same_ballot.into_iter().collect() };
    [timing].into_iter().chain(rules).chain([ballots]).collect()
}

pub(super) fn setting_name(setup: &Setup, key: &str) -> String {
    rule_name(setup, key).unwrap_or_else(|| say(&format!("cluster-{key}"), &[]))
}

fn option_key(setup: &Setup, key: &str, option: &str) -> String {
    let options = setup.cluster().options(key);
    match rule_name(setup, key) {
        Some(_) if options.first() == Some(&option) => "what-if-on".to_owned(),
        Some(_) if options.len() == 2 => "what-if-off".to_owned(),
        Some(_) => format!("option-switch-{key}-{option}"),
        None => format!("option-{key}-{option}"),
    }
}

pub(super) fn option_name(setup: &Setup, key: &str, option: &str) -> String {
    let text_key = option_key(setup, key, option);
    if has(&text_key) { say(&text_key, &[]) } else { option.to_owned() }
}

/// A bare "off" beside a rule would read as its present state, so the button has a verb.
fn option_button(setup: &Setup, key: &str, option: &str) -> String {
    match option_key(setup, key, option).as_str() {
        "what-if-on" => say("what-if-on-button", &[]),
        "what-if-off" => say("what-if-off-button", &[]),
        _ => option_name(setup, key, option),
    }
}
