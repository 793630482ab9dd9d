//! Finds the lines that would make an impossible line possible, or else the possible line that is nearest to it.

use super::command::{Command, Verb, split_receivers, unknown_receiver};
use super::local_step::About;
use super::pattern::{self, Pattern};
use super::record::script_line;
use protocol::{Act, MessageKind, NodeId, Timer};
use sim::{Event, Packet, World};
use std::collections::VecDeque;
use std::mem::discriminant;
use text::{Notation, in_english};

/// The limits of the search for missing lines: their number, and the inputs that it tries for each.
const MISSING_LINES_MAX: usize = 3;
const INPUTS_MAX: usize = 6;

/// Returns the fewest lines after which a node can take a step, if it only lacks some input.
pub(crate) fn missing_lines(
    notation: &Notation<'_>,
    world: &World,
    command: &Command,
) -> Option<Vec<String>> {
    let (node, request) = match command {
        Command::Multicast(command, _) => return missing_lines(notation, world, command),
        Command::Act(_, _, request) if unknown_receiver(notation, request.as_str()).is_some() => return None,
        // If the node could propose something else, the request is more probably misspelt than missing.
        Command::Act(node, About::Propose, request) if world.acts(*node).is_empty() => (*node, Some(request)),
        Command::Act(node, ..) | Command::Happen(Event::Act(node, _)) | Command::PrepareNext(node) => {
            (*node, None)
        }
        _ => return None,
    };
    let requests = request.into_iter().flat_map(|text| {
        split_receivers(notation, text.as_str())
            .map(|(request, _)| request)
            .into_iter()
            .chain([text.as_str()])
    });
    let is_possible = |world: &World| {
        command
            .events(notation, world)
            .is_ok_and(|events| events.iter().take(1).all(|it| world.check(it).is_ok()))
    };
    let is_input = |world: &World, event: &Event| match event {
        Event::Deliver(id) => world.packet(*id).is_some_and(|packet| packet.to == node),
        Event::Fire(_, timer) => timer.is_for_leases() && world.keeps_lease_order(event),
        _ => false,
    };
    let mut frontier = VecDeque::from([(world.clone(), Vec::new())]);
    while let Some((world, lines)) = frontier.pop_front().filter(|(_, lines)| lines.len() < MISSING_LINES_MAX)
    {
        let inputs = world.progress().into_iter().filter(|event| is_input(&world, event));
        let requests = requests.clone().map(|request| world.new_request(node, request));
        for event in [Event::Restart(node)].into_iter().chain(inputs.take(INPUTS_MAX)).chain(requests) {
            let Ok((next, _)) = world.step(&world.by_hand(event.clone())) else { continue };
            let Some(line) = script_line(notation, &world, &event) else { continue };
            let lines = [lines.clone(), vec![line]].concat();
            if is_possible(&next) {
                return Some(lines);
            }
            frontier.push_back((next, lines));
        }
    }
    None
}

/// Returns a line that is possible in this state, and has the most in common with a command that is not.
pub(crate) fn possible_line(notation: &Notation<'_>, world: &World, command: &Command) -> Option<String> {
    let search = Search { notation, world };
    let is_possible = |event: &Event| world.check(event).is_ok();
    let line = |event: Event| script_line(notation, world, &event);
    search.candidates(command).into_iter().filter(is_possible).find_map(line)
}

struct Search<'a> {
    notation: &'a Notation<'a>,
    world: &'a World,
}

impl Search<'_> {
    /// Lists events from the nearest to the farthest.
    fn candidates(&self, command: &Command) -> Vec<Event> {
        match command {
            Command::Move(verb, pattern) => self.near_message(*verb, pattern),
            Command::MoveEvery(verb, kind) | Command::MoveAll(verb, Some((kind, _))) => {
                self.near_kind(*verb, *kind)
            }
            Command::Happen(Event::Fire(node, timer)) => self.near_timer(Some(*node), *timer),
            Command::FireEvery(timer) => self.near_timer(None, *timer),
            Command::Happen(Event::Act(node, act)) => self.near_act(*node, *act),
            Command::PrepareNext(node) => self.near_act(*node, Act::Prepare { round: 0 }),
            Command::Act(node, about, _) => self.near_act(*node, about.act()),
            Command::Happen(Event::Request(node, _)) => self.near_act(*node, Act::Ask),
            Command::Happen(Event::Crash(node)) => vec![Event::Restart(*node)],
            Command::Happen(Event::Restart(node)) => vec![Event::Crash(*node)],
            Command::Multicast(command, _) | Command::Sending(command, ..) => self.candidates(command),
            _ => Vec::new(),
        }
    }

    fn packets(&self) -> impl Iterator<Item = &Packet> {
        self.world.in_flight().iter().map(|packet| &**packet)
    }

    fn acts(&self, node: NodeId) -> impl Iterator<Item = Event> {
        self.world.acts(node).into_iter().map(move |act| Event::Act(node, act))
    }

    /// The node's own steps and the deliveries to it that would make it send a message of this kind.
    fn senders(&self, node: NodeId, kind: MessageKind) -> Vec<Event> {
        let deliveries =
            self.packets().filter(|packet| packet.to == node).map(|packet| Event::Deliver(packet.id));
        let sends = |event: &Event| {
            let step = self.world.step(event);
            step.is_ok_and(|(_, step)| step.sent.iter().any(|packet| packet.message.kind() == kind))
        };
        self.acts(node).chain(deliveries).filter(sends).collect()
    }

    /// A message on the same link comes first, in either direction. If the sender has yet to send it, the next best is the
    /// step that does.
    fn near_message(&self, verb: Verb, pattern: &Pattern) -> Vec<Event> {
        let ends = [pattern.from, pattern.to];
        let written = pattern.label(self.notation);
        let distance = |packet: &&Packet| {
            let strangers = [packet.from, packet.to].iter().filter(|node| !ends.contains(node)).count();
            let label = in_english(|| pattern::normalized_content(self.notation, &packet.message));
            let is_other_kind = packet.message.kind() != pattern.kind;
            (is_other_kind, strangers, packet.from != pattern.from, strsim::levenshtein(&label, &written))
        };
        let mut packets: Vec<&Packet> = self.packets().collect();
        packets.sort_by_cached_key(distance);
        let close = packets.partition_point(|packet| matches!(distance(packet), (false, 0, ..)));
        let mut events: Vec<Event> = packets.iter().map(|packet| verb.event(packet.id)).collect();
        events.splice(close..close, self.senders(pattern.from, pattern.kind));
        events.extend(self.acts(pattern.from).chain(self.acts(pattern.to)));
        events
    }

    fn near_kind(&self, verb: Verb, kind: MessageKind) -> Vec<Event> {
        let (alike, others): (Vec<_>, Vec<_>) =
            self.packets().partition(|packet| packet.message.kind() == kind);
        let moves = |packets: Vec<&Packet>| packets.into_iter().map(|packet| verb.event(packet.id)).collect();
        let senders =
            self.world.setup().nodes().flat_map(|node| self.senders(node, kind)).collect::<Vec<_>>();
        [moves(alike), senders, moves(others)].concat()
    }

    fn near_timer(&self, node: Option<NodeId>, timer: Timer) -> Vec<Event> {
        let mut timers: Vec<_> = self.world.timers().iter().collect();
        timers.sort_by_cached_key(|pending| (Some(pending.node) != node, pending.timer != timer));
        let fired = timers.into_iter().map(|pending| Event::Fire(pending.node, pending.timer));
        node.map(Event::Restart).into_iter().chain(fired).collect()
    }

    /// Failing a step of the same kind, the node may be waiting for a message.
    fn near_act(&self, node: NodeId, wanted: Act) -> Vec<Event> {
        let is_alike =
            |event: &Event| matches!(event, Event::Act(_, act) if discriminant(act) == discriminant(&wanted));
        let (alike, others): (Vec<Event>, Vec<Event>) = self.acts(node).partition(is_alike);
        let mut packets: Vec<&Packet> =
            self.packets().filter(|packet| [packet.from, packet.to].contains(&node)).collect();
        packets.sort_by_cached_key(|packet| packet.to != node);
        let deliveries = packets.into_iter().map(|packet| Event::Deliver(packet.id)).collect();
        let elsewhere =
            self.world.setup().nodes().flat_map(|other| self.acts(other)).filter(is_alike).collect();
        [vec![Event::Restart(node)], alike, deliveries, others, elsewhere].concat()
    }
}
