//! Writes a lesson that replays a recorded run. Every generated line is checked with the parser.

use super::clock::wait_line;
use super::command::Verb;
use super::expect::{self, Evidence};
use super::{pattern, syntax};
use crate::source::{Place, Span};
use check::{judge, properties};
use protocol::synod::{Config, Layout, Setting, SettingKind};
use protocol::{Act, FieldKey, Map, MessageKind, NodeId, Set, Setup, Value};
use sim::{Event, History, MsgId, Packet, World};
use std::fmt::Write as _;
use text::{Notation, Terms, Vocabulary, in_english, say};

/// The fields that hold a node's result. The others show how it got there.
const OUTCOME_FIELDS: [FieldKey; 5] =
    [FieldKey::Learned, FieldKey::State, FieldKey::Balance, FieldKey::Executed, FieldKey::Store];

/// Writes the current branch as a lesson file. A round of messages takes one line, and only outcomes become expectations.
/// Each named moment starts a part.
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
    let world = |position: usize| &history.at(position).world;
    let events: Vec<&Event> = line.iter().filter_map(|&id| history.moment(id).event()).collect();
    // The cursor may be at an earlier moment than the end of the branch.
    let mut script_lines = Vec::new();
    let mut at = 0;
    let end = events.len();
    let mut chosen = recorder.chosen(world(0));
    for part_end in (1..end).filter(|&at| heading(at).is_some()).chain([end]) {
        while at < part_end {
            let single = || Some((recorder.script_line(world(at), events[at])?, 1));
            let round = || recorder.round_line(world(at), &events[at..part_end]);
            let wait = wait_line(world(at), &events[at..part_end]);
            let (script_line, count) = wait.or_else(round).or_else(single).ok_or(at + 1)?;
            script_lines.push(script_line);
            at += count;
            // A log's chosen values are listed only at the end, because the list keeps growing.
            if setup.first_slot().is_none() && chosen != recorder.chosen(world(at)) {
                chosen = recorder.chosen(world(at));
                script_lines.extend(chosen.clone());
            }
        }
        if let Some(next) = heading(at).filter(|_| at < end) {
            write_part(&mut text, &part, &script_lines);
            (part, script_lines) = (next, Vec::new());
        }
    }
    script_lines
        .extend(recorder.chosen(world(end)).filter(|expectation| !script_lines.contains(expectation)));
    script_lines.extend(recorder.outcomes(world(0), world(end)));
    write_part(&mut text, &part, &script_lines);
    Ok(text)
}

/// Prefixes a move's line with its time, if the move advances the clock.
fn with_time(world: &World, event: &Event, line: String) -> String {
    match world.time_of(event) {
        Some(time) if Some(time) > world.time() && event.bare().as_clock().is_none() => {
            format!("at {time} ms {line}")
        }
        _ => line,
    }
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
    let lines =
        entries.into_iter().map(|(key, value)| format!("{key}: {}\n", crate::parsing::yaml::quoted(&value)));
    format!("---\n{}---\n", lines.collect::<String>())
}

/// Returns the complete front matter of single-decree Paxos with separate roles.
fn synod_entries(config: &Config) -> Vec<(&'static str, String)> {
    let proposer = |proposer: &protocol::synod::ProposerConfig| match &proposer.wants {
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

/// Returns the line that makes this event happen now.
pub(super) fn script_line(notation: &Notation<'_>, world: &World, event: &Event) -> Option<String> {
    let timed =
        world.time().map_or_else(|| vec![event.clone()], |now| world.all_at(now, vec![event.clone()]));
    Recorder { notation: *notation }.script_line(world, timed.first()?)
}

struct Recorder<'a> {
    notation: Notation<'a>,
}

impl Recorder<'_> {
    /// Returns the script line that causes exactly this event in this state.
    fn script_line(&self, world: &World, event: &Event) -> Option<String> {
        let name = |node: NodeId| self.notation.setup.name(node);
        let line = match event.bare() {
            request @ Event::Request(node, value) if *request != world.new_request(*node, value.as_str()) => {
                let is_retry = world.retried_request(*node, value.as_str()).as_ref() == Some(request);
                format!("{} {} {value}", name(*node), if is_retry { "retries" } else { "submits" })
            }
            Event::Request(node, value) => format!("{} wants {value}", name(*node)),
            // Scripts cannot name round 0, so the line asks for the node's next ballot.
            Event::Act(node, Act::Prepare { round: 0 }) => format!("{} prepares", name(*node)),
            Event::Act(node, act) => format!("{} {}", name(*node), self.action_text(world, *node, *act)?),
            Event::Fire(node, timer) => {
                format!("fire {} {}", self.notation.setup.identifier("timer", timer.key()), name(*node))
            }
            Event::Crash(node) => format!("crash {}", name(*node)),
            Event::Restart(node) => format!("restart {}", name(*node)),
            Event::Wipe(node) => format!("wipe {}", name(*node)),
            Event::Clock(event) => super::clock::script_line(world, event)?,
            Event::Cut(link) => format!("cut {} - {}", name(link.low), name(link.high)),
            Event::Mend(link) => format!("mend {} - {}", name(link.low), name(link.high)),
            Event::Heal => "heal".to_owned(),
            Event::Partition(groups) => {
                let group = |group: &protocol::NodeSet| group.iter().map(name).collect::<Vec<_>>().join(" ");
                format!("partition {}", groups.iter().map(group).collect::<Vec<_>>().join(" | "))
            }
            Event::Deliver(id) => return self.message_line(world, Verb::Deliver, *id, event),
            Event::Drop(id) => return self.message_line(world, Verb::Drop, *id, event),
            Event::Duplicate(id) => return self.message_line(world, Verb::Duplicate, *id, event),
            Event::Hold(id) => return self.message_line(world, Verb::Hold, *id, event),
            Event::Release(id) => return self.message_line(world, Verb::Release, *id, event),
        };
        Some(with_time(world, event, line)).filter(|line| self.resolves_to(world, line, &[event]))
    }

    fn action_text(&self, world: &World, node: NodeId, act: Act) -> Option<String> {
        let about = |verb: &str| {
            let value = super::local_step::request_name(world, node, act)?;
            Some(format!("{verb} {value}"))
        };
        let sends = |kind: MessageKind| Some(format!("sends {}", in_english(|| self.notation.kind(kind))));
        match act {
            Act::Prepare { round } => Some(format!("prepares {round}")),
            Act::Ask => Some("asks".to_owned()),
            Act::AskAt { server } => Some(format!("asks to {}", self.notation.setup.name(server))),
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
        let name = |node| self.notation.setup.name(node);
        let mut patterns = self.patterns(packet, &format!("{} -> {}", name(packet.from), name(packet.to)));
        // Messages that match the same patterns are distinguished by an ordinal.
        for description in patterns.clone() {
            let nth = |nth: usize| format!("{} {description}", pattern::format_ordinal(nth));
            patterns.extend((1..=world.in_flight().len()).map(nth));
        }
        patterns
            .into_iter()
            .map(|description| with_time(world, event, format!("{} {description}", verb.key())))
            .find(|line| self.resolves_to(world, line, &[event]))
    }

    /// Returns one line for the first of these events, if they deliver or drop a round of messages, and their number.
    fn round_line(&self, world: &World, events: &[&Event]) -> Option<(String, usize)> {
        let id = events[0].message()?;
        let verb =
            [Verb::Deliver, Verb::Drop].into_iter().find(|verb| verb.event(id) == *events[0].bare())?;
        let first = world.packet(id)?;
        let kind = first.message.kind();
        let packet_in_round = |event: &&Event| {
            let packet = world.packet(event.message()?)?;
            let is_alike = verb.event(packet.id) == *event.bare() && packet.message.kind() == kind;
            is_alike.then_some(packet)
        };
        let round: Vec<_> = events.iter().map_while(packet_in_round).collect();

        // A list names either the receivers of one sender or the senders to one receiver.
        let broadcast = round.iter().take_while(|packet| packet.from == first.from);
        let receivers: Vec<NodeId> = broadcast.map(|packet| packet.to).collect();
        let replies = round.iter().take_while(|packet| packet.to == first.to);
        let senders: Vec<NodeId> = replies.map(|packet| packet.from).collect();
        let longest_list = receivers.len().max(senders.len());

        // A list is easier to split, so `every` is used only if it covers more.
        if round.len() > longest_list {
            let line = format!("{} every {}", verb.key(), in_english(|| self.notation.kind(kind)));
            if self.resolves_to(world, &line, &events[..round.len()]) {
                return Some((line, round.len()));
            }
        }
        let node_count = self.notation.setup.nodes().count();
        for count in (2..=longest_list.min(node_count)).rev() {
            let route = if count <= receivers.len() {
                self.route(&[first.from], &receivers[..count])
            } else {
                self.route(&senders[..count], &[first.to])
            };
            for pattern in self.patterns(first, &route) {
                let line = format!("{} {pattern}", verb.key());
                if self.resolves_to(world, &line, &events[..count]) {
                    return Some((line, count));
                }
            }
        }
        None
    }

    /// Writes a route such as `A -> X, Y`.
    fn route(&self, senders: &[NodeId], receivers: &[NodeId]) -> String {
        let names = |nodes: &[NodeId]| {
            nodes.iter().map(|&node| self.notation.setup.name(node)).collect::<Vec<_>>().join(", ")
        };
        format!("{} -> {}", names(senders), names(receivers))
    }

    /// Returns the patterns that match a message and end with `route`, shortest first.
    fn patterns(&self, packet: &Packet, route: &str) -> Vec<String> {
        let message = &packet.message;
        let copy = if packet.copy_of.is_some() { "copy " } else { "" };
        let kind = in_english(|| self.notation.kind(message.kind()));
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

    /// Whether a script line resolves to exactly these events.
    fn resolves_to(&self, world: &World, line: &str, events: &[&Event]) -> bool {
        let span = Span { text: line, place: Place::default() }.without_comment();
        let Ok(commands) = syntax::commands(&self.notation, span) else { return false };
        let mut world = world.clone();
        let mut expected = events.iter();
        for command in commands {
            let Ok(resolved) = command.events(&self.notation, &world) else { return false };
            if !resolved.iter().all(|event| expected.next() == Some(&event) && world.apply(event).is_ok()) {
                return false;
            }
        }
        expected.next().is_none()
    }

    /// Returns the expectation about the chosen values, if the protocol has any.
    fn chosen(&self, world: &World) -> Option<String> {
        let chosen: Set<&Value> = world.ledger().all_chosen().map(|proposal| &proposal.value).collect();
        let chosen: Vec<String> = chosen.iter().map(ToString::to_string).collect();
        let line = format!(
            "expect chosen = {}",
            if chosen.is_empty() { "none".to_owned() } else { chosen.join(", ") }
        );
        self.holds(world, &line).then_some(line)
    }

    /// Returns the closing expectations: each node's result, and the violated properties.
    fn outcomes(&self, start: &World, end: &World) -> Vec<String> {
        let mut lines = Vec::new();
        for node in self.notation.setup.nodes().filter(|&node| !end.is_down(node)) {
            let initial = start.fields(node);
            for field in end
                .fields(node)
                .iter()
                .filter(|candidate| OUTCOME_FIELDS.contains(&candidate.key) && !initial.contains(candidate))
            {
                // The same format as on a node's card: `learned = foo`.
                lines.push(format!(
                    "expect {}: {}",
                    self.notation.setup.name(node),
                    in_english(|| self.notation.field(field))
                ));
            }
        }
        let violated = properties(end.setup()).iter().filter(|property| judge(**property, end).is_violated());
        lines.extend(violated.map(|property| format!("expect {} broken", property.key())));
        lines.retain(|line| self.holds(end, line));
        lines
    }

    /// Whether an expectation parses and holds.
    fn holds(&self, world: &World, line: &str) -> bool {
        let text = line.trim_start_matches("expect ");
        let evidence = Evidence { world, steps: &[], notation: self.notation };
        let read = expect::parse(&self.notation, Span { text, place: Place::default() }.without_comment());
        read.is_ok_and(|expectation| expectation.check(&evidence).is_ok())
    }
}
