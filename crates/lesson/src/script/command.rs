//! The commands of a `run` block, and their translation into events.

use super::local_step::{self, About};
use super::pattern::{self, Pattern};
use super::synonyms;
use crate::source::Span;
use protocol::saturating_u32;
use protocol::{Act, MessageKind, NodeId, NodeSet, Timer, Value};
use sim::{Event, MsgId, Packet, World};
use text::{Notation, say};

/// The most deliveries of `deliver all until quiet`.
const QUIET_MAX: u32 = 5_000;

/// A script command. It resolves to one event or to a sequence, such as one event for each message of a kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Applies this event.
    Happen(Event),
    /// Makes a proposer prepare with its next ballot.
    PrepareNext(NodeId),
    /// Makes a node take a local step for this request.
    Act(NodeId, About, Value),
    /// Applies a network action to the message that matches the pattern.
    Move(Verb, Pattern),
    /// Applies a network action to every message of this kind in flight, oldest first. A release affects only held
    /// messages, and other actions skip them.
    MoveEvery(Verb, MessageKind),
    /// Delivers the oldest message that is not held, until there is none.
    DeliverUntilQuiet,
    /// Fires every pending timer of this kind, in node order.
    FireEvery(Timer),
    /// A broadcast that goes only to these nodes. The other copies are dropped at once.
    Multicast(Box<Command>, NodeSet),
    /// The events that lead to the state in which the lesson opens: that of its `given` lines, with its timing set.
    Given(Vec<Event>),
    /// Restarts a node, after crashing it if it is running.
    Reboot(NodeId),
    /// Wipes a node's disk. A running node crashes first and restarts afterwards.
    Wipe(NodeId),
    /// Repeats the latest request with this text. A request in [`Command::Happen`] is a new one.
    Retry(NodeId, Value),
    /// Gives a node a request without a sequence number, so that only its text identifies it.
    Submit(NodeId, Value),
    /// Like [`Command::MoveEvery`], for the messages of a kind with these arguments, or else for all messages.
    MoveAll(Verb, Option<(MessageKind, Value)>),
    /// A node's step, which must send a message of this kind with these arguments.
    Sending(Box<Command>, MessageKind, Value),
    /// Has no events, and starts a group of steps that a presentation takes with one press.
    Together,
    /// Lets time pass, or changes the timing.
    Clock(super::clock::ClockCommand),
    /// Runs the clock to a time, and then another command.
    At(Box<Appointment>),
    /// A command with the meaning that it had in the first release with a clock.
    UnderFirstClock(Box<Command>),
}

/// A command with its time. See `timeline.rs`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Appointment {
    pub(super) time: sim::Time,
    pub(super) command: Command,
    /// The timeline's later lines, each with its time if it has one.
    pub(super) later: rpds::List<(Option<sim::Time>, Command)>,
    /// Whether each line holds back all the messages that it matches, as in an earlier release. See `earlier.rs`.
    pub(super) holds_every_match: bool,
}

/// A network action on a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    /// Delivers the message.
    Deliver,
    /// Drops the message.
    Drop,
    /// Duplicates the message.
    Duplicate,
    /// Holds the message back.
    Hold,
    /// Releases a held message.
    Release,
}

impl Verb {
    const KEYS: [(&'static str, Verb); 5] = [
        ("deliver", Verb::Deliver),
        ("drop", Verb::Drop),
        ("duplicate", Verb::Duplicate),
        ("hold", Verb::Hold),
        ("release", Verb::Release),
    ];

    pub(crate) fn named(name: &str) -> Option<Self> {
        Verb::KEYS.into_iter().find(|(key, _)| *key == name).map(|(_, verb)| verb)
    }

    /// The verb's keyword in scripts.
    pub(crate) fn key(self) -> &'static str {
        Verb::KEYS.into_iter().find(|(_, verb)| *verb == self).map_or("", |(key, _)| key)
    }

    /// Returns the events for some of the messages in flight. A release affects only held ones, and other verbs skip those.
    fn events(self, world: &World, is_selected: impl Fn(&Packet) -> bool) -> Vec<Event> {
        let eligible = world.in_flight().iter().filter(|packet| packet.is_held == (self == Verb::Release));
        eligible.filter(|packet| is_selected(packet)).map(|packet| self.event(packet.id)).collect()
    }

    pub(super) fn event(self, id: MsgId) -> Event {
        match self {
            Verb::Deliver => Event::Deliver(id),
            Verb::Drop => Event::Drop(id),
            Verb::Duplicate => Event::Duplicate(id),
            Verb::Hold => Event::Hold(id),
            Verb::Release => Event::Release(id),
        }
    }
}

impl Command {
    /// Resolves the command to its events in this state, or explains why there are none.
    pub(crate) fn events(&self, notation: &Notation<'_>, world: &World) -> Result<Vec<Event>, String> {
        let events = self.bare_events(notation, world)?;
        Ok(match (self, world.time()) {
            (Command::Clock(_) | Command::At(_) | Command::UnderFirstClock(_), _) | (_, None) => events,
            (_, Some(now)) => world.all_at(now, events),
        })
    }

    /// Returns the text of a retry that repeats no request. It runs nonetheless, so that stored lessons still open.
    pub(crate) fn unmatched_retry(&self, world: &World) -> Option<&str> {
        match self {
            Command::Retry(node, value) => {
                Some(value.as_str()).filter(|text| world.retried_request(*node, text).is_none())
            }
            _ => None,
        }
    }

    /// Like [`Command::events`], but a move by hand has no timestamp yet.
    pub(super) fn bare_events(&self, notation: &Notation<'_>, world: &World) -> Result<Vec<Event>, String> {
        let events: Vec<Event> = match self {
            Command::MoveEvery(verb, kind) => verb.events(world, |packet| packet.message.kind() == *kind),
            Command::MoveAll(verb, written) => verb.events(world, |packet| {
                written.as_ref().is_none_or(|(kind, text)| is_described(notation, packet, *kind, text))
            }),
            Command::DeliverUntilQuiet => return deliveries_until_quiet(world),
            Command::Act(node, about, text) => return addressed_step(notation, world, *node, *about, text),
            Command::FireEvery(timer) => {
                let mut nodes: Vec<NodeId> =
                    world.timers().iter().filter(|t| t.timer == *timer).map(|t| t.node).collect();
                nodes.sort_unstable();
                nodes.into_iter().map(|node| Event::Fire(node, *timer)).collect()
            }
            Command::Together => return Ok(Vec::new()),
            Command::Clock(command) => return command.events(notation, world),
            Command::At(appointment) => return appointment.events(notation, world),
            Command::UnderFirstClock(command) => return command.events_under_first_clock(notation, world),
            Command::Given(events) if world.steps() == 0 => return Ok(events.clone()),
            Command::Given(_) => return Err(say("lesson-given-late", &[])),
            Command::Multicast(command, to) => {
                return multicast(notation, world, command.event(notation, world)?, *to);
            }
            Command::Reboot(node) if !world.is_down(*node) => {
                vec![Event::Crash(*node), Event::Restart(*node)]
            }
            Command::Wipe(node) if !world.is_down(*node) => {
                vec![Event::Crash(*node), Event::Wipe(*node), Event::Restart(*node)]
            }
            _ => return self.event(notation, world).map(|event| vec![event]),
        };
        match (self, events.is_empty()) {
            (_, false) => Ok(events),
            (Command::FireEvery(_), true) => Err(say("lesson-no-timer-set", &[])),
            (Command::MoveEvery(verb, kind), true)
                if world.in_flight().iter().any(|packet| packet.message.kind() == *kind) =>
            {
                Err(say(if *verb == Verb::Release { "refused-is-not-held" } else { "unmet-held" }, &[]))
            }
            (_, true) => Err(say("lesson-no-such-message", &[("list", in_flight(notation, world).into())])),
        }
    }

    /// Whether the command's drops only take copies out of broadcasts.
    pub(crate) fn names_receivers(&self) -> bool {
        matches!(self, Command::Multicast(..) | Command::Act(..))
    }

    /// Resolves a command that has exactly one event.
    fn event(&self, notation: &Notation<'_>, world: &World) -> Result<Event, String> {
        match self {
            Command::Happen(Event::Request(node, value)) => Ok(world.new_request(*node, value.as_str())),
            Command::Retry(node, value) if let Some(retry) = world.retried_request(*node, value.as_str()) => {
                Ok(retry)
            }
            Command::Retry(node, _) if world.retries_only_by_timer() => Ok(Event::Fire(*node, Timer::Retry)),
            Command::Retry(node, value) | Command::Submit(node, value) => {
                Ok(world.submission(*node, value.clone()))
            }
            Command::Happen(event) => Ok(event.clone()),
            Command::Reboot(node) => Ok(Event::Restart(*node)),
            Command::Wipe(node) => Ok(Event::Wipe(*node)),
            Command::Sending(command, kind, text) => {
                sending_only(notation, world, command.event(notation, world)?, *kind, text)
            }
            Command::Together
            | Command::Clock(_)
            | Command::At(_)
            | Command::UnderFirstClock(_)
            | Command::MoveAll(..) => {
                unreachable!("these commands resolve to a list")
            }
            Command::MoveEvery(..)
            | Command::DeliverUntilQuiet
            | Command::FireEvery(_)
            | Command::Act(..)
            | Command::Multicast(..)
            | Command::Given(_) => {
                unreachable!("these commands resolve to several events")
            }
            Command::PrepareNext(node) => {
                let mut acts = world.acts(*node).into_iter().chain(world.optional_acts(*node));
                let next = acts.find(|act| matches!(act, Act::Prepare { .. }));
                // Without a next ballot, the simulator rejects any prepare and gives the reason.
                Ok(Event::Act(*node, next.unwrap_or(Act::Prepare { round: 1 })))
            }
            Command::Move(verb, pattern) => match pattern.find_in(notation, world)[..] {
                [packet] => Ok(verb.event(packet.id)),
                ref found => {
                    let count = saturating_u32(found.len());
                    let list = in_flight(notation, world);
                    Err(say("lesson-not-one-message", &[("count", count.into()), ("list", list.into())]))
                }
            },
        }
    }
}

fn deliveries_until_quiet(world: &World) -> Result<Vec<Event>, String> {
    let mut world = world.clone();
    let mut events = Vec::new();
    while let Some(packet) = world.in_flight().iter().find(|packet| !packet.is_held) {
        if events.len() == QUIET_MAX as usize {
            return Err(say("lesson-never-quiet", &[("count", QUIET_MAX.into())]));
        }
        let delivery = Event::Deliver(packet.id);
        world.apply(&world.by_hand(delivery.clone())).expect("a message in flight can be delivered");
        events.push(delivery);
    }
    Ok(events)
}

/// Resolves a line such as `S1 proposes x to S2`. The whole text comes first, because a request may be `Pay to C1`.
fn addressed_step(
    notation: &Notation<'_>,
    world: &World,
    node: NodeId,
    about: About,
    text: &Value,
) -> Result<Vec<Event>, String> {
    let step = |request| local_step::find(notation, world, node, about, request);
    let whole = step(text.as_str());
    match split_receivers(notation, text.as_str()).filter(|_| whole.is_err()) {
        Some((request, to)) => multicast(notation, world, step(request)?, to),
        None => Ok(vec![whole.map_err(|why| unknown_receiver(notation, text.as_str()).unwrap_or(why))?]),
    }
}

/// Returns the error for a text such as `x to S9` or `x to all`, which seems to end in a receiver.
pub(super) fn unknown_receiver(notation: &Notation<'_>, text: &str) -> Option<String> {
    let (_, to) = synonyms::arrow(Span::within(text, 0..text.len()))?;
    let seems_node =
        to.is("all") || to.text.starts_with(char::is_alphabetic) && to.text.ends_with(char::is_numeric);
    pattern::nodes(notation, to).err().filter(|_| seems_node).map(|error| error.message)
}

/// Splits `x to S2` into a request and its receivers.
pub(super) fn split_receivers<'a>(notation: &Notation<'_>, text: &'a str) -> Option<(&'a str, NodeSet)> {
    let (request, to) = synonyms::arrow(Span::within(text, 0..text.len()))?;
    Some((request.text, pattern::nodes(notation, to).ok()?.into_iter().collect()))
}

/// Returns the event, unless it would send a message of this kind with other arguments.
fn sending_only(
    notation: &Notation<'_>,
    world: &World,
    event: Event,
    kind: MessageKind,
    text: &Value,
) -> Result<Event, String> {
    // If the event is not enabled, the caller gets the reason when it applies the event.
    let Ok((_, step)) = world.step(&event) else { return Ok(event) };
    match step.sent.iter().chain(&step.lost).find(|packet| packet.message.kind() == kind) {
        Some(packet) if !is_described(notation, packet, kind, text) => {
            let message = text::in_english(|| notation.message(&packet.message));
            Err(say("lesson-sends-another", &[("message", message.into())]))
        }
        _ => Ok(event),
    }
}

fn is_described(notation: &Notation<'_>, packet: &Packet, kind: MessageKind, text: &Value) -> bool {
    let arguments = super::arguments::Arguments::parse(notation, kind, text.as_str());
    packet.message.kind() == kind && text::in_english(|| arguments.describe(notation, packet))
}

/// Lists the messages in flight in script syntax.
pub(crate) fn in_flight(notation: &Notation<'_>, world: &World) -> String {
    const SHOWN_MAX: usize = 12;
    let shown = world.in_flight().iter().take(SHOWN_MAX);
    let list: Vec<String> = shown.map(|packet| pattern::describe(notation, world, packet)).collect();
    let list = list.join("; ");
    match world.in_flight().len().saturating_sub(SHOWN_MAX) {
        _ if list.is_empty() => say("lesson-nothing-in-flight", &[]),
        0 => list,
        more => {
            let more = saturating_u32(more);
            say("lesson-more-in-flight", &[("list", list.into()), ("count", more.into())])
        }
    }
}

fn multicast(
    notation: &Notation<'_>,
    world: &World,
    event: Event,
    to: NodeSet,
) -> Result<Vec<Event>, String> {
    // If the event is not enabled, the caller gets the reason when it applies the event.
    let Ok((_, step)) = world.step(&event) else { return Ok(vec![event]) };
    let is_stray = |&node: &NodeId| step.sent.iter().chain(&step.lost).all(|packet| packet.to != node);
    if let Some(stray) = to.iter().find(is_stray) {
        // A client that sends to one server only can be told which.
        if let Event::Act(client, Act::Ask) = event
            && let redirected = Event::Act(client, Act::AskAt { server: stray })
            && world.check(&redirected).is_ok()
        {
            let error = || say("lesson-one-receiver", &[("node", notation.setup.name(client).into())]);
            return if to.len() == 1 { Ok(vec![redirected]) } else { Err(error()) };
        }
        return Err(say("lesson-not-a-receiver", &[("node", notation.setup.name(stray).into())]));
    }
    let unsent =
        step.sent.iter().filter(|packet| !to.contains(packet.to)).map(|packet| Event::Drop(packet.id));
    Ok([event].into_iter().chain(unsent).collect())
}
