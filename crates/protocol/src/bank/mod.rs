//! A replicated bank account (Andrew Helwer's deck, slides 3 and 6).
//!
//! Every replica runs the same deterministic state machine from the same initial balance and refuses overdrafts.
//! Replicas that execute the same commands in the same order therefore have the same balance. A log, with slots
//! numbered from 0, defines that order.
//!
//! A fault-tolerant system would run one instance of Paxos per slot. This model only shows why a log is useful, so the
//! first replica acts as a sequencer and assigns slots alone. No slots are assigned while it is down, and a replica
//! never recovers an entry that it missed.
//!
//! With [`Order::Arrival`], replicas ignore slots and execute commands on arrival. This demonstrates the problem that
//! the deck's rule solves.

mod cluster;
mod command;
mod replica;
mod rule;

pub use command::Command;
pub use replica::Replica;
pub use rule::Rule;

use super::{Content, MessageKind, ProtocolMessage, Value};

/// The cluster configuration for the replicated account.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The number of replicas, 2 to 9. They are named R1, R2 and so on, and R1 is the sequencer.
    pub replicas: usize,
    /// The initial balance, in dollars.
    pub balance: u32,
    /// The order in which replicas execute commands.
    pub order: Order,
}

/// The order in which replicas execute commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Order {
    /// In slot order, waiting at any gap.
    Log,
    /// In arrival order. This breaks the deck's rule, and replicas diverge.
    Arrival,
}

/// The messages between replicas.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Asks the sequencer to assign a slot to a client's command.
    Forward(Value),
    /// Announces the command in a slot, counted from 0.
    Learn(u32, Value),
}

impl ProtocolMessage for Message {
    fn kind(&self) -> MessageKind {
        match self {
            Message::Forward(_) => MessageKind::Forward,
            Message::Learn(..) => MessageKind::Learn,
        }
    }

    fn content(&self) -> Content<'_> {
        match self {
            Message::Forward(command) => Content::Command(command),
            Message::Learn(index, command) => Content::Entry(*index, command),
        }
    }
}
