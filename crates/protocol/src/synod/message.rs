//! The messages of single-decree Paxos (*Paxos Made Simple* §2.2, §2.3).

use crate::{Ballot, Content, MessageKind, Proposal, ProtocolMessage};

/// A message of single-decree Paxos.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Phase 1a: asks an acceptor to promise to accept no lower ballot, and to report its accepted proposal.
    Prepare(Ballot),
    /// Phase 1b: the promise, with the highest-numbered proposal that the sender accepted, if any.
    Promise(Ballot, Option<Proposal>),
    /// Phase 2a: asks an acceptor to accept this proposal.
    Accept(Proposal),
    /// Phase 2b: the sender has accepted this proposal.
    Accepted(Proposal),
    /// Tells a learner that this proposal is chosen.
    Success(Proposal),
    /// Rejects the first ballot because the sender has promised the second.
    Reject(Ballot, Ballot),
}

impl ProtocolMessage for Message {
    fn kind(&self) -> MessageKind {
        match self {
            Message::Prepare(_) => MessageKind::Prepare,
            Message::Promise(..) => MessageKind::Promise,
            Message::Accept(_) => MessageKind::Accept,
            Message::Accepted(_) => MessageKind::Accepted,
            Message::Success(_) => MessageKind::Success,
            Message::Reject(..) => MessageKind::Reject,
        }
    }

    fn content(&self) -> Content<'_> {
        match self {
            Message::Prepare(ballot) => Content::Number(*ballot),
            Message::Promise(ballot, accepted) => Content::Report(*ballot, accepted.as_ref()),
            Message::Accept(proposal) | Message::Accepted(proposal) | Message::Success(proposal) => {
                Content::Proposal(proposal)
            }
            Message::Reject(ballot, promised) => Content::Refusal(*ballot, *promised),
        }
    }
}
