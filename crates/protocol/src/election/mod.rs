//! Leader election by heartbeats (Andrew Helwer's deck, slide 8).
//!
//! Processes are numbered from 1 to n, and each sends a heartbeat to all others every T seconds. A process considers
//! itself leader after 2T without a heartbeat from a higher-numbered process. T is modelled by [`Timer::Heartbeat`], so
//! the schedule controls the clocks and nothing synchronises them.
//!
//! The deck does not say when leadership ends. Here a leader steps down when it receives a heartbeat from a higher
//! process, or crashes. There is no leader for the first 2T.
//!
//! Two processes may lead at once, so any protocol built on the election must tolerate that. Single-decree Paxos does:
//! with [`Drives::Paxos`], the processes are Paxos servers and leaders propose.
//!
//! [`Timer::Heartbeat`]: super::Timer::Heartbeat

mod cluster;
mod process;
mod rule;

pub use process::Process;
pub use rule::{ElectionRule, Rule};

use super::{Content, MessageKind, ProtocolMessage, synod};

/// A cluster of processes that elect a leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The protocol that the leader runs.
    pub drives: Drives,
    /// The processes, 2 to 9, as servers of single-decree Paxos, from lowest to highest.
    pub paxos: synod::Config,
}

/// The protocol that the elected leader runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Drives {
    /// No protocol: only the election runs.
    Nothing,
    /// The leader is the proposer of single-decree Paxos.
    Paxos,
}

/// The number of ticks (2T) without a heartbeat from a higher process after which a process considers itself leader.
pub const SILENCE_MAX: u32 = 2;

/// The messages between processes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The sender is alive.
    Heartbeat,
    /// A message of single-decree Paxos.
    Paxos(synod::Message),
}

impl From<synod::Message> for Message {
    fn from(message: synod::Message) -> Self {
        Message::Paxos(message)
    }
}

impl ProtocolMessage for Message {
    fn kind(&self) -> MessageKind {
        match self {
            Message::Heartbeat => MessageKind::Heartbeat,
            Message::Paxos(message) => message.kind(),
        }
    }

    fn content(&self) -> Content<'_> {
        match self {
            Message::Heartbeat => Content::Nothing,
            Message::Paxos(message) => message.content(),
        }
    }
}
