//! Protocol-independent views of messages and rules.

use super::{
    Ballot, Fact, Message, MessageKind, NodeId, NodeState, Outcome, Proposal, Rule, Sequence, Value,
};

/// The interface that every protocol's message type implements.
pub trait ProtocolMessage {
    /// The kind of the message.
    fn kind(&self) -> MessageKind;
    /// The payload.
    fn content(&self) -> Content<'_>;
    /// The log slot that the message concerns, if its content omits it.
    fn implied_slot(&self) -> Option<u32> {
        None
    }
    /// The leader's commit index, if the message carries it.
    fn commit_index(&self) -> Option<u32> {
        None
    }
    /// The slots whose chosen commands the message asks for, if it lists them.
    fn wanted_slots(&self) -> &[u32] {
        &[]
    }
    /// The round in which a leader has its ballot confirmed, if the message belongs to one.
    fn read_round(&self) -> Option<u32> {
        None
    }
    /// The fields to show a reader, most important first, if [`Content`] cannot express them.
    fn details(&self) -> Vec<Detail> {
        Vec::new()
    }
}

/// A part of a message. The text catalogue words it under `detail-<key>`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Detail {
    pub key: &'static str,
    pub facts: Vec<(&'static str, Fact)>,
}

/// The payload of a message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Content<'a> {
    /// No payload.
    Nothing,
    /// A ballot.
    Number(Ballot),
    /// A proposal.
    Proposal(&'a Proposal),
    /// A promise for a ballot, and the proposal that it reports.
    Report(Ballot, Option<&'a Proposal>),
    /// The rejected ballot and the promised ballot.
    Refusal(Ballot, Ballot),
    /// The accepted value, if any.
    Found(Option<&'a Value>),
    /// A vote; `true` means yes.
    Answer(bool),
    /// A node's state.
    State(NodeState),
    /// A log entry: the slot and its command.
    Entry(u32, &'a Value),
    /// A command for a log, or for a server.
    Command(&'a Value),
    /// An ordered request: the ballot, the request and an optional slot.
    Order(Ballot, &'a Value, Option<u32>),
    /// A promised ballot, with the slot, ballot and value of each reported proposal.
    Reports(Ballot, Vec<(u32, Ballot, &'a Value)>),
    /// The state of a server.
    Sequence(&'a Sequence, NodeId),
    /// The sender's current ballot, in a reply about a slot.
    Answered(Ballot, u32),
    /// A command and its result.
    Result(&'a Value, &'a Value),
    /// A slot of a log.
    Slot(u32),
}

impl Message {
    /// The kind of the message.
    pub fn kind(&self) -> MessageKind {
        self.inner().kind()
    }

    /// Raft's heartbeat is an `AppendEntries` without entries.
    pub fn is_heartbeat(&self) -> bool {
        matches!(
            (self.kind(), self.content()),
            (MessageKind::Heartbeat, _) | (MessageKind::Accept, Content::Number(_))
        )
    }

    /// The payload.
    pub fn content(&self) -> Content<'_> {
        self.inner().content()
    }

    /// The ballot that the message refers to, if any.
    pub fn ballot(&self) -> Option<Ballot> {
        match self.content() {
            Content::Number(ballot)
            | Content::Report(ballot, _)
            | Content::Reports(ballot, _)
            | Content::Refusal(ballot, _)
            | Content::Answered(ballot, _) => Some(ballot),
            Content::Order(ballot, ..) if ballot != Ballot::UNNUMBERED => Some(ballot),
            Content::Proposal(proposal) if proposal.ballot != Ballot::UNNUMBERED => Some(proposal.ballot),
            _ => None,
        }
    }

    /// The proposal that the message carries, if any.
    pub fn proposal(&self) -> Option<&Proposal> {
        match self.content() {
            Content::Proposal(proposal) => Some(proposal),
            Content::Report(_, reported) => reported,
            _ => None,
        }
    }

    /// Every proposal that the message names, each with its slot if the protocol has a log.
    pub fn proposals(&self) -> Vec<(Option<u32>, Proposal)> {
        let proposal = |ballot, value: &Value| Proposal { ballot, value: value.clone() };
        match self.content() {
            Content::Reports(_, votes) => {
                votes.into_iter().map(|(slot, ballot, value)| (Some(slot), proposal(ballot, value))).collect()
            }
            Content::Order(ballot, value, _) => {
                Vec::from_iter(self.slot().map(|slot| (Some(slot), proposal(ballot, value))))
            }
            _ => Vec::from_iter(self.proposal().map(|proposal| (None, proposal.clone()))),
        }
    }

    /// The slot that the message refers to, if any.
    pub fn index(&self) -> Option<u32> {
        match self.content() {
            Content::Entry(index, _) => Some(index),
            Content::Order(_, _, index) => index,
            Content::Answered(_, slot) | Content::Slot(slot) => Some(slot),
            _ => None,
        }
    }

    /// The log slot that the message concerns, even if the deck's notation omits it.
    pub fn slot(&self) -> Option<u32> {
        self.index().or_else(|| self.inner().implied_slot())
    }

    pub fn commit_index(&self) -> Option<u32> {
        self.inner().commit_index()
    }

    pub fn read_round(&self) -> Option<u32> {
        self.inner().read_round()
    }

    /// The slots for which a promise reports a vote.
    pub fn reported_slots(&self) -> impl Iterator<Item = u32> {
        let reports = if let Content::Reports(_, reports) = self.content() { reports } else { Vec::new() };
        reports.into_iter().map(|(slot, ..)| slot)
    }

    pub fn details(&self) -> Vec<Detail> {
        self.inner().details()
    }

    pub fn wanted_slots(&self) -> &[u32] {
        self.inner().wanted_slots()
    }

    /// The request that the message refers to, if any.
    pub fn request(&self) -> Option<&Value> {
        match self.content() {
            Content::Order(_, value, _)
            | Content::Command(value)
            | Content::Entry(_, value)
            | Content::Result(value, _) => Some(value),
            Content::Sequence(state, _) => state.latest_first().next(),
            _ => None,
        }
    }

    /// The decision that the message announces, if any.
    pub fn outcome(&self) -> Option<Outcome> {
        match (self.kind(), self.content()) {
            (MessageKind::Commit, _) => Some(Outcome::Commit),
            (MessageKind::Abort, _) => Some(Outcome::Abort),
            (_, Content::State(state)) => state.outcome(),
            _ => None,
        }
    }

    /// The promised ballot that a rejection reports.
    pub fn promised(&self) -> Option<Ballot> {
        match self.content() {
            Content::Refusal(_, promised) => Some(promised),
            _ => None,
        }
    }
}

impl Rule {
    /// The rule's key in the text catalogue.
    pub fn key(&self) -> &'static str {
        self.inner().key()
    }

    /// The rule as the record of a student's code, if it is one.
    pub fn script(&self) -> Option<&super::script::Rule> {
        if let Rule::Script(rule) = self {
            return Some(rule);
        }
        None
    }

    /// The arguments for the rule's explanation.
    pub fn facts(&self) -> Vec<(&'static str, Fact)> {
        self.inner().facts()
    }
}
