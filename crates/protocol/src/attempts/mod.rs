//! Three failed attempts at consensus without ballots (Andrew Helwer's deck, slides 10 to 12). Each is runnable, and
//! the lessons show how it fails.
//!
//! Every server is both proposer and acceptor, and sends messages to itself as to any other server. The attempts differ
//! in how an acceptor treats a second value and in whether a proposer reads first:
//!
//! 1. Acceptors keep the first value they receive.
//! 2. Acceptors accept every value they receive.
//! 3. Like 2, but a proposer first asks a majority whether anything has been accepted.
//!
//! Attempt 4 adds ballots, which leads to single-decree Paxos: [`super::synod`] with combined roles.

mod cluster;
mod rule;
mod server;

pub use rule::Rule;
pub use server::Server;

use super::{Content, Member, MessageKind, Proposal, ProtocolMessage, Value};

/// The cluster configuration for an attempt.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The attempt that the servers run.
    pub attempt: Attempt,
    /// The servers, 2 to 9.
    pub servers: Vec<Member>,
}

/// One of the three failed attempts at consensus.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Attempt {
    /// One round; acceptors keep the first value (#1).
    First,
    /// One round; acceptors accept every value (#2).
    Every,
    /// Two rounds; proposers first check for accepted values (#3).
    Check,
}

/// The messages between servers. Proposals have no ballots.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Asks whether the acceptor has accepted a value.
    Check,
    /// The reply to a check, with the accepted value if there is one.
    Found(Option<Value>),
    /// Asks the acceptor to accept a proposal.
    Accept(Proposal),
    /// Confirms that the proposal was accepted.
    Accepted(Proposal),
}

impl ProtocolMessage for Message {
    fn kind(&self) -> MessageKind {
        match self {
            Message::Check => MessageKind::Check,
            Message::Found(_) => MessageKind::Found,
            Message::Accept(_) => MessageKind::Accept,
            Message::Accepted(_) => MessageKind::Accepted,
        }
    }

    fn content(&self) -> Content<'_> {
        match self {
            Message::Check => Content::Nothing,
            Message::Found(value) => Content::Found(value.as_ref()),
            Message::Accept(proposal) | Message::Accepted(proposal) => Content::Proposal(proposal),
        }
    }
}
