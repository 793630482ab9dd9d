//! Writes a lesson that replays a recorded run. Every generated line is checked with the parser.

use super::command::Verb;
use super::expect::{self, Evidence};
use super::{pattern, syntax};
use crate::check::{Property, Verdict, judge, properties};
use crate::lesson::source::{Place, Span};
use crate::protocol::synod::{Config, Layout, Setting, SettingKind};
use crate::protocol::{Act, Map, MessageKind, NodeId, Setup, Value};
use crate::sim::{Event, History, MsgId, Packet, World};
use crate::text::{Notation, Terms, in_english, say};
use std::fmt::Write as _;

/// Writes the current branch as a lesson file, with the changes to each node's fields as expectations. Each named
/// moment starts a part.
///
/// The error is the number of a step that a script cannot express, because no pattern distinguishes its message from
/// the others in flight.
pub fn record(title: &str, history: &History, terms: Terms) -> Result<String, usize> {
    let setup = history.world().setup();
    let recorder = Recorder { notation: Notation { setup, terms } };
    let mut text = front_matter(&sanitize_title(title), setup, terms);
    let names: Map<usize, &str> = history.names().map(|(moment, name)| (moment.index(), name)).collect();
    let line = history.line();
    let heading = |at: usize| names.get(&line[at].index()).map(|name| sanitize_title(name));
    let mut part = heading(0).unwrap_or_else(|| say("record-part", &[]));
    let mut script_lines = Vec::new();
    for at in 1..line.len() {
        let (before, moment) = (&history.moment(line[at - 1]).world, history.moment(line[at]));
        let Some(step) = moment.step.as_deref() else { continue };
        script_lines.push(recorder.script_line(before, &step.event).ok_or(at)?);
        script_lines.extend(recorder.expectations(before, &moment.world, &step.event));
        if let Some(next) = heading(at).filter(|_| at + 1 < line.len()) {
            write_part(&mut text, &part, &script_lines);
            (part, script_lines) = (next, Vec::new());
        }
    }
    // The cursor may be at an earlier moment than the end of the branch.
    let end = line.last().map_or(history.world(), |&end| &history.moment(end).world);
    script_lines.extend(recorder.final_expectations(end));
    write_part(&mut text, &part, &script_lines);
    Ok(text)
}

fn write_part(text: &mut String, title: &str, script_lines: &[String]) {
    // Writing to a string cannot fail.
    let _ = write!(text, "\n## {title}\n\n{}\n", say("record-prose", &[]));
    if !script_lines.is_empty() {
        let _ = write!(text, "\n```run\n{}\n```\n", script_lines.join("\n"));
    }
}

/// Sanitizes a title by removing the characters that are special in Markdown or in front matter.
fn sanitize_title(title: &str) -> String {
    let plain = |c: char| if c.is_control() || "\\`*_[]<>&#{}".contains(c) { ' ' } else { c };
    let sanitized = title.chars().map(plain).collect::<String>();
    let sanitized = sanitized.split_whitespace().collect::<Vec<_>>().join(" ");
    if sanitized.is_empty() { say("record-title", &[]) } else { sanitized }
}

fn front_matter(title: &str, setup: &Setup, terms: Terms) -> String {
    let mut entries = vec![("title", title.to_owned()), ("summary", say("record-summary", &[]))];
    match setup {
        Setup::Synod(config) if config.layout == Layout::Apart => entries.extend(synod_entries(config)),
        _ => {
            entries.push(("protocol", setup.key().to_owned()));
            entries.extend(setup.telling_settings());
        }
    }
    if terms != Terms::Standard {
        entries.push(("terms", terms.key().to_owned()));
    }
    let lines = entries
        .into_iter()
        .map(|(key, value)| format!("{key}: {}\n", crate::lesson::parsing::yaml::quoted(&value)));
    format!("---\n{}---\n", lines.collect::<String>())
}

/// Returns the complete front matter of single-decree Paxos with separate roles.
fn synod_entries(config: &Config) -> Vec<(&'static str, String)> {
    let proposer = |proposer: &crate::protocol::synod::ProposerConfig| match &proposer.wants {
        Some(value) => format!("{} wants {value} from {}", proposer.name, proposer.first),
        None => format!("{} from {}", proposer.name, proposer.first),
    };
    let proposers: Vec<String> = config.proposers.iter().map(proposer).collect();
    let learners = if config.learners.is_empty() { "none".to_owned() } else { config.learners.join(" ") };
    let mut entries = vec![
        ("proposers", proposers.join("; ")),
        ("acceptors", config.acceptors.join(" ")),
        ("learners", learners),
    ];
    entries.extend(Setting::of_kind(SettingKind::Basic).map(|setting| config.entry(setting)));
    if config.promise_quorum.is_some() || config.accept_quorum.is_some() {
        entries.push(("quorums", format!("{} {}", config.promise_quorum(), config.accept_quorum())));
    }
    entries.extend(config.changed_switches().chain([Setting::Adoption]).map(|setting| config.entry(setting)));
    entries
}

struct Recorder<'a> {
    notation: Notation<'a>,
}

impl Recorder<'_> {
    /// Returns the script line that causes exactly this event in this state.
    fn script_line(&self, world: &World, event: &Event) -> Option<String> {
        let name = |node: NodeId| self.notation.setup.name(node);
        let line = match event {
            Event::Request(node, value) => format!("{} wants {value}", name(*node)),
            // Scripts cannot name round 0, so the line asks for the node's next ballot.
            Event::Act(node, Act::Prepare { round: 0 }) => format!("{} prepares", name(*node)),
            Event::Act(node, act) => format!("{} {}", name(*node), self.action_text(world, *node, *act)?),
            Event::Fire(node, timer) => format!("fire {} {}", timer.key(), name(*node)),
            Event::Crash(node) => format!("crash {}", name(*node)),
            Event::Restart(node) => format!("restart {}", name(*node)),
            #[cfg(feature = "full")]
            Event::Wipe(node) => format!("wipe {}", name(*node)),
            Event::Cut(link) => format!("cut {} - {}", name(link.low), name(link.high)),
            Event::Mend(link) => format!("mend {} - {}", name(link.low), name(link.high)),
            Event::Heal => "heal".to_owned(),
            Event::Partition(groups) => {
                let group =
                    |group: &crate::protocol::NodeSet| group.iter().map(name).collect::<Vec<_>>().join(" ");
                format!("partition {}", groups.iter().map(group).collect::<Vec<_>>().join(" | "))
            }
            Event::Deliver(id) => return self.message_line(world, Verb::Deliver, *id, event),
            Event::Drop(id) => return self.message_line(world, Verb::Drop, *id, event),
            Event::Duplicate(id) => return self.message_line(world, Verb::Duplicate, *id, event),
            Event::Hold(id) => return self.message_line(world, Verb::Hold, *id, event),
            Event::Release(id) => return self.message_line(world, Verb::Release, *id, event),
        };
        self.resolves_to(world, &line, event).then_some(line)
    }

    fn action_text(&self, world: &World, node: NodeId, act: Act) -> Option<String> {
        let about = |verb: &str| {
            let value = world.node(node).act_value(world.setup(), node, act)?;
            Some(format!("{verb} {value}"))
        };
        let sends =
            |kind: MessageKind| Some(format!("sends {}", in_english(|| self.notation.terms.kind(kind))));
        match act {
            Act::Prepare { round } => Some(format!("prepares {round}")),
            Act::Ask => Some("asks".to_owned()),
            Act::SendAccept => sends(MessageKind::Accept),
            Act::SendSuccess => sends(MessageKind::Success),
            Act::SendCheck => sends(MessageKind::Check),
            Act::SendCommit => sends(MessageKind::Commit),
            Act::SendAbort => sends(MessageKind::Abort),
            Act::Begin => sends(MessageKind::CanCommit),
            Act::Propose { .. } => about("proposes"),
            Act::Resend { .. } => about("resends"),
            Act::Execute { .. } => about("executes"),
            Act::Reply { .. } => about("replies"),
        }
    }

    /// Returns the shortest script line that applies `verb` to this message and no other.
    fn message_line(&self, world: &World, verb: Verb, id: MsgId, event: &Event) -> Option<String> {
        let packet = world.packet(id)?;
        let mut patterns = self.patterns(packet);
        // Messages that match the same patterns are distinguished by an ordinal.
        for description in patterns.clone() {
            let nth = |nth: usize| format!("{} {description}", pattern::format_ordinal(nth));
            patterns.extend((1..=world.in_flight().len()).map(nth));
        }
        patterns
            .into_iter()
            .map(|description| format!("{} {description}", verb.key()))
            .find(|line| self.resolves_to(world, line, event))
    }

    /// Returns the patterns that match a message, shortest first.
    fn patterns(&self, packet: &Packet) -> Vec<String> {
        let (message, setup) = (&packet.message, self.notation.setup);
        let copy = if packet.copy_of.is_some() { "copy " } else { "" };
        let kind = in_english(|| self.notation.terms.kind(message.kind()));
        let route = format!("{} -> {}", setup.name(packet.from), setup.name(packet.to));
        let slot = message.index().map(|index| match message.kind() {
            MessageKind::Learn => format!("{index} "),
            _ => format!("slot {index} "),
        });
        let ballot_text = message.ballot().map(|ballot| format!("{} ", self.notation.ballot(ballot)));
        let request = message.request().map(|request| format!("{request} "));
        let mut patterns = Vec::new();
        for included in 0..8_u8 {
            let part = |bit: u8, part: &Option<String>| {
                if included & (1 << bit) == 0 { Some(String::new()) } else { part.clone() }
            };
            let parts = [part(2, &slot), part(0, &ballot_text), part(1, &request)];
            if let [Some(slot), Some(ballot_text), Some(request)] = parts {
                patterns.push(format!("{copy}{kind} {slot}{ballot_text}{request}{route}"));
            }
        }
        patterns
    }

    /// Whether a script line resolves to exactly this event.
    fn resolves_to(&self, world: &World, line: &str, event: &Event) -> bool {
        let span = Span { text: line, place: Place::default() };
        let commands = syntax::commands(&self.notation, span);
        let Ok([command]) = commands.as_deref() else { return false };
        command.events(&self.notation, world).is_ok_and(|events| events == [event.clone()])
    }

    /// Returns an expectation for each field that the step changed, keeping only those that hold.
    fn expectations(&self, before: &World, after: &World, event: &Event) -> Vec<String> {
        let mut lines = Vec::new();
        for node in self.notation.setup.nodes().filter(|&node| !after.is_down(node)) {
            let (old, new) = (before.fields(node), after.fields(node));
            let changed = old.iter().zip(&new).filter(|(old, new)| old.value != new.value);
            for (_, field) in changed {
                let name = self.notation.setup.name(node);
                // The same format as on a node's card: `promised = (8,A)`.
                let text = in_english(|| self.notation.field(field));
                lines.push(format!("expect {name}: {text}"));
            }
        }
        if let Event::Crash(node) = event {
            lines.push(format!("expect {}: down", self.notation.setup.name(*node)));
        }
        lines.retain(|line| self.holds(after, line));
        lines
    }

    /// Returns the closing expectations: the chosen values and the violated properties.
    fn final_expectations(&self, world: &World) -> Vec<String> {
        let mut chosen: Vec<&Value> = world.ledger().all_chosen().map(|proposal| &proposal.value).collect();
        chosen.sort();
        chosen.dedup();
        let chosen: Vec<String> = chosen.iter().map(ToString::to_string).collect();
        let chosen = if chosen.is_empty() { "none".to_owned() } else { chosen.join(", ") };
        let mut lines = vec![format!("expect chosen = {chosen}")];
        let is_violated = |property: &&Property| judge(**property, world) != Verdict::Holds;
        let violated = properties(world.setup()).iter().filter(is_violated);
        lines.extend(violated.map(|property| format!("expect {} broken", property.key())));
        lines.retain(|line| self.holds(world, line));
        lines
    }

    /// Whether an expectation parses and holds.
    fn holds(&self, world: &World, line: &str) -> bool {
        let text = line.trim_start_matches("expect ");
        let evidence = Evidence { world, steps: &[], notation: self.notation };
        let read = expect::parse(&self.notation, Span { text, place: Place::default() });
        read.is_ok_and(|expectation| expectation.check(&evidence).is_ok())
    }
}
