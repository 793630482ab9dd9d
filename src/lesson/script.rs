//! The commands of a `run` block, and the events that they stand for.

use super::source::Place;
use super::{Expectation, Pattern, pattern};
use crate::protocol::{Act, MessageKind, NodeId, NodeSet, Timer, Value};
use crate::sim::{Event, MsgId, Packet, World};
use crate::text::{Notation, say};
use std::rc::Rc;

/// A line of a `run` block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// Where it stands.
    pub place: Place,
    /// What it says.
    pub order: Order,
}

/// What a line says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Order {
    /// Lets things happen, one after the other: as many as the line lists nodes.
    Do(Vec<Command>),
    /// Says what must be seen now.
    Expect(Expectation),
    /// Says that the question that was asked last is decided now.
    Answer,
}

/// What makes something happen: exactly one event, or, of every message or timer of a kind, one after the other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// This event.
    Happen(Event),
    /// A proposer prepares with its next number, whichever that is by now.
    PrepareNext(NodeId),
    /// A node takes a step of its own that is about this request.
    Act(NodeId, About, Value),
    /// The network does something to the message that the pattern finds.
    Move(Verb, Pattern),
    /// It does so to every message of this kind that is in flight and not held, oldest first.
    MoveEvery(Verb, MessageKind),
    /// Every timer of this kind that is set fires, by the order of the nodes.
    FireEvery(Timer),
    /// A broadcast that goes only to these nodes. The other copies are dropped at once.
    Multicast(Box<Command>, NodeSet),
    /// The events that lead to the state of the `given` lines.
    Given(Vec<Event>),
}

/// A step that is about one of several requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About {
    /// It is ordered.
    Propose,
    /// It is sent again by a new leader.
    Resend,
    /// It is executed.
    Execute,
    /// It is replied to.
    Reply,
}

impl Order {
    /// Whether the reader steps through this line.
    pub(super) fn is_step(&self) -> bool {
        matches!(self, Order::Do(commands) if !matches!(commands[..], [Command::Given(_)]))
    }
}

impl About {
    const VERBS: [&'static str; 4] = ["proposes", "resends", "executes", "replies"];

    pub(super) fn named(verb: &str) -> Option<Self> {
        let about = [About::Propose, About::Resend, About::Execute, About::Reply];
        About::VERBS.iter().position(|other| *other == verb).map(|place| about[place])
    }

    /// The message for a node that can take no step of this kind.
    fn unmet(self) -> &'static str {
        match self {
            About::Propose => "unmet-propose",
            About::Resend => "unmet-resend",
            About::Execute => "unmet-execute",
            About::Reply => "unmet-reply",
        }
    }

    fn fits(self, act: Act) -> bool {
        matches!(
            (self, act),
            (About::Propose, Act::Propose { .. })
                | (About::Resend, Act::Resend { .. })
                | (About::Execute, Act::Execute { .. })
                | (About::Reply, Act::Reply { .. })
        )
    }
}

/// What the network does to a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    /// It arrives.
    Deliver,
    /// It is lost.
    Drop,
    /// The message is duplicated.
    Duplicate,
    /// It is held back.
    Hold,
    /// It is held back no longer.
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

    pub(super) fn named(name: &str) -> Option<Self> {
        Verb::KEYS.into_iter().find(|(key, _)| *key == name).map(|(_, verb)| verb)
    }

    /// The verb as lessons write it.
    pub(super) fn key(self) -> &'static str {
        Verb::KEYS.into_iter().find(|(_, verb)| *verb == self).map_or("", |(key, _)| key)
    }

    fn event(self, id: MsgId) -> Event {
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
    /// The events that the command means in this world, at least one, or why it means none.
    pub(super) fn events(&self, notation: &Notation<'_>, world: &World) -> Result<Vec<Event>, String> {
        let events: Vec<Event> = match self {
            Command::MoveEvery(verb, kind) => {
                let is_meant = |packet: &&Rc<Packet>| {
                    packet.message.kind() == *kind && packet.is_held == (*verb == Verb::Release)
                };
                world.in_flight().iter().filter(is_meant).map(|packet| verb.event(packet.id)).collect()
            }
            Command::FireEvery(timer) => {
                let mut nodes: Vec<NodeId> =
                    world.timers().iter().filter(|t| t.timer == *timer).map(|t| t.node).collect();
                nodes.sort_unstable();
                nodes.into_iter().map(|node| Event::Fire(node, *timer)).collect()
            }
            Command::Given(events) if world.steps() == 0 => return Ok(events.clone()),
            Command::Given(_) => return Err(say("lesson-given-late", &[])),
            Command::Multicast(command, to) => {
                return multicast(notation, world, command.event(notation, world)?, *to);
            }
            _ => return self.event(notation, world).map(|event| vec![event]),
        };
        match (self, events.is_empty()) {
            (_, false) => Ok(events),
            (Command::FireEvery(_), true) => Err(say("lesson-no-timer-set", &[])),
            (Command::MoveEvery(verb, kind), true)
                if world.in_flight().iter().any(|it| it.message.kind() == *kind) =>
            {
                Err(say(if *verb == Verb::Release { "refused-is-not-held" } else { "unmet-held" }, &[]))
            }
            (_, true) => Err(say("lesson-no-such-message", &[("list", in_flight(notation, world).into())])),
        }
    }

    /// The event of a command that means exactly one.
    fn event(&self, notation: &Notation<'_>, world: &World) -> Result<Event, String> {
        match self {
            Command::Happen(event) => Ok(event.clone()),
            Command::MoveEvery(..) | Command::FireEvery(_) | Command::Multicast(..) | Command::Given(_) => {
                unreachable!("they mean several")
            }
            Command::PrepareNext(node) => {
                let acts = world.acts(*node);
                let next = acts.into_iter().find(|act| matches!(act, Act::Prepare { .. }));
                // Where there is no next number the world refuses whatever is asked, and says why.
                Ok(Event::Act(*node, next.unwrap_or(Act::Prepare { round: 1 })))
            }
            Command::Act(node, about, value) => {
                let value_of = |act| world.node(*node).act_value(world.setup(), *node, act);
                let acts: Vec<Act> = world.acts(*node).into_iter().filter(|act| about.fits(*act)).collect();
                match acts.iter().find(|act| value_of(**act).as_ref() == Some(value)) {
                    Some(act) => Ok(Event::Act(*node, *act)),
                    None if world.is_down(*node) => Err(say("refused-node-is-down", &[])),
                    None if acts.is_empty() => {
                        Err(say(about.unmet(), &[("node", notation.setup.name(*node).into())]))
                    }
                    None => {
                        let values: Vec<String> =
                            acts.into_iter().filter_map(value_of).map(|it| it.to_string()).collect();
                        Err(say(
                            "lesson-no-such-step",
                            &[
                                ("node", notation.setup.name(*node).into()),
                                ("values", values.join(", ").into()),
                            ],
                        ))
                    }
                }
            }
            Command::Move(verb, pattern) => match pattern.find_in(notation, world)[..] {
                [packet] => Ok(verb.event(packet.id)),
                ref found => {
                    let count = u32::try_from(found.len()).unwrap_or(u32::MAX);
                    let list = in_flight(notation, world);
                    Err(say("lesson-not-one-message", &[("count", count.into()), ("list", list.into())]))
                }
            },
        }
    }
}

/// The messages in flight, as an author would point at them.
pub(super) fn in_flight(notation: &Notation<'_>, world: &World) -> String {
    const SHOWN_MAX: usize = 12;
    let shown = world.in_flight().iter().take(SHOWN_MAX);
    let list: Vec<String> = shown.map(|packet| pattern::describe(notation, world, packet)).collect();
    let list = list.join("; ");
    match world.in_flight().len().saturating_sub(SHOWN_MAX) {
        _ if list.is_empty() => say("lesson-nothing-in-flight", &[]),
        0 => list,
        more => {
            let more = u32::try_from(more).unwrap_or(u32::MAX);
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
    // If the event is not enabled, the caller finds out why.
    let Ok((_, step)) = world.step(&event) else { return Ok(vec![event]) };
    if let Some(stray) =
        to.iter().find(|&node| step.sent.iter().chain(&step.lost).all(|packet| packet.to != node))
    {
        return Err(say("lesson-not-a-receiver", &[("node", notation.setup.name(stray).into())]));
    }
    let unsent =
        step.sent.iter().filter(|packet| !to.contains(packet.to)).map(|packet| Event::Drop(packet.id));
    Ok([event].into_iter().chain(unsent).collect())
}
