//! The events that change a state. Clicks, lessons, links, schedulers and the checker all produce them, so each can
//! replay the others' runs.
//!
//! Steps that a lecture separates are separate events. For example, a proposer with a quorum of promises can crash, or
//! receive another promise, before it sends its accept requests. Eager mode takes such steps at once.

use super::{ClockEvent, Time};
use protocol::{Act, Link, NodeId, NodeSet, Timer, Value};

/// A message's id within its run, counted from 0 in send order. A duplicate gets a new id.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MsgId(pub u32);

/// A state transition. Only events change a [`World`](super::World).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event {
    /// The user or a client asks a node to propose a value.
    Request(NodeId, Value),
    /// A node takes a local step.
    Act(NodeId, Act),
    /// A message is delivered. It is lost if the receiver has crashed.
    Deliver(MsgId),
    /// A message is lost.
    Drop(MsgId),
    /// A message is duplicated, which puts a copy in flight.
    Duplicate(MsgId),
    /// A message is held. Schedulers skip it until it is released, but the user can still deliver or drop it.
    Hold(MsgId),
    /// A held message is released to the schedulers.
    Release(MsgId),
    /// A node's timer fires.
    Fire(NodeId, Timer),
    /// A node crashes and loses its volatile state. Its messages stay in flight.
    Crash(NodeId),
    /// A crashed node restarts from its stable storage.
    Restart(NodeId),
    /// A link is cut. Messages sent across it afterwards are lost.
    Cut(Link),
    /// A cut link is healed.
    Mend(Link),
    /// The nodes are split into groups. Links between groups are cut, and all others are healed. A client that is in no
    /// group keeps all its links.
    Partition(Vec<NodeSet>),
    /// All links are healed.
    Heal,
    /// A crashed node loses its stable storage. This is outside the fault model of Paxos, so no scheduler or search does it.
    Wipe(NodeId),
    /// Time is turned on or off, its settings change, or it passes.
    Clock(ClockEvent),
}

impl Event {
    /// Returns the node whose disk this event wipes.
    pub fn wiped_node(&self) -> Option<NodeId> {
        if let Event::Wipe(node) = self.bare() { Some(*node) } else { None }
    }

    pub fn as_clock(&self) -> Option<&ClockEvent> {
        if let Event::Clock(event) = self { Some(event) } else { None }
    }

    pub fn timestamp(&self) -> Option<Time> {
        if let Some(ClockEvent::At(time, _)) = self.as_clock() { Some(*time) } else { None }
    }

    /// Returns the event without its timestamp.
    pub fn bare(&self) -> &Event {
        if let Some(ClockEvent::At(_, event)) = self.as_clock() { event } else { self }
    }

    /// Returns the event with a timestamp.
    #[must_use]
    pub fn stamped(self, time: Time) -> Event {
        Event::Clock(ClockEvent::At(time, self.into()))
    }

    /// Returns the message that the event applies to, if any.
    pub fn message(&self) -> Option<MsgId> {
        match self.bare() {
            Event::Deliver(id)
            | Event::Drop(id)
            | Event::Duplicate(id)
            | Event::Hold(id)
            | Event::Release(id) => Some(*id),
            _ => None,
        }
    }

    /// Returns the same event for another message. An event without a message is returned unchanged.
    #[must_use]
    pub fn with_message(&self, id: MsgId) -> Event {
        match self {
            Event::Deliver(_) => Event::Deliver(id),
            Event::Drop(_) => Event::Drop(id),
            Event::Duplicate(_) => Event::Duplicate(id),
            Event::Hold(_) => Event::Hold(id),
            Event::Release(_) => Event::Release(id),
            other => other.clone(),
        }
    }

    /// Returns the node that the event applies to, or `None` for a message or link event.
    pub fn node(&self) -> Option<NodeId> {
        match self.bare() {
            Event::Request(node, _)
            | Event::Act(node, _)
            | Event::Fire(node, _)
            | Event::Crash(node)
            | Event::Restart(node)
            | Event::Wipe(node) => Some(*node),
            _ => None,
        }
    }
}

/// The reason why an event is not enabled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error, strum::IntoStaticStr, strum::VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub enum NotEnabled {
    /// The cluster has no such node.
    #[error("no such node")]
    NoSuchNode,
    /// No such message is in flight.
    #[error("no such message is in flight")]
    NoSuchMessage,
    /// The node is down.
    #[error("the node is down")]
    NodeIsDown,
    /// The node is up.
    #[error("the node is already up")]
    NodeIsUp,
    /// The node's state does not allow this step.
    #[error("the node's state does not allow this step")]
    ActNotAllowed,
    /// The node does not accept requests.
    #[error("the node takes no requests")]
    TakesNoRequests,
    /// The value is empty or too long.
    #[error("the value is empty or too long")]
    BadValue,
    /// The node expects a vote, but the value is not one.
    #[error("the value is not a vote")]
    NoVote,
    /// The timer is not set.
    #[error("the timer is not set")]
    TimerNotSet,
    /// The nodes have no link between them.
    #[error("these nodes have no link")]
    NoSuchLink,
    /// The link is already cut.
    #[error("the link is already cut")]
    LinkIsCut,
    /// The link is not cut.
    #[error("the link is not cut")]
    LinkIsWhole,
    /// No link is cut.
    #[error("no link is cut")]
    NothingIsCut,
    /// The message is already held.
    #[error("the message is already held")]
    IsHeld,
    /// The message is not held.
    #[error("the message is not held")]
    IsNotHeld,
    /// The groups are not a partition. There must be at least two, with each node in exactly one. Clients may be left out.
    #[error("each node must be in exactly one of at least two groups")]
    BadGroups,
}

impl NotEnabled {
    /// The reason's key in the text catalogue.
    pub fn key(self) -> &'static str {
        self.into()
    }
}
