//! Types that describe any protocol to the other layers: message kinds, actions, timers and facts.

use super::{Ballot, NodeId, NodeState, Proposal, Sequence, Value};

/// The kind of a message. The interface uses only kinds, never a protocol's own message type.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    strum::IntoStaticStr,
    strum::VariantArray,
    serde::Serialize,
    serde::Deserialize,
)]
#[strum(serialize_all = "kebab-case")]
pub enum MessageKind {
    /// Phase 1a: asks for a promise.
    Prepare,
    /// Phase 1b: grants a promise. Marshall's deck calls it "ready".
    Promise,
    /// Phase 2a: asks an acceptor to accept a proposal.
    Accept,
    /// Phase 2b: confirms that a proposal was accepted.
    Accepted,
    /// Announces the chosen value to a learner.
    Success,
    /// Rejects a prepare or an accept whose ballot is too low.
    Reject,
    /// Asks whether a value has been accepted (Helwer, attempt #3).
    Check,
    /// Answers a check.
    Found,
    /// Requests a vote in three-phase commit. Two-phase commit uses `Prepare`.
    CanCommit,
    /// A participant's yes or no vote.
    Vote,
    /// Announces that all participants voted yes (three-phase commit).
    PreCommit,
    /// Acknowledges a pre-commit, or answers a ping.
    Ack,
    /// Announces a decision to commit.
    Commit,
    /// Announces a decision to abort.
    Abort,
    /// Asks for the state of a node that may know the decision.
    Inquire,
    /// Answers an inquiry with the sender's state.
    State,
    /// Signals that the sender is alive.
    Heartbeat,
    /// Forwards a client's command to the sequencer.
    Forward,
    /// Announces a log entry, or a replica's execution progress.
    Learn,
    /// A client's request.
    Request,
    /// A server's reply to a client.
    Reply,
    /// A replica proposes a command for a slot of the log.
    Propose,
    /// Announces which slots can be garbage-collected.
    Collect,
}

impl MessageKind {
    /// Every kind, in the order of the phases.
    pub const ALL: &[MessageKind] = <Self as strum::VariantArray>::VARIANTS;

    /// The kind's key in the text catalogue, in styles and in lessons.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// Whether the message is a reply, and so concerns its receiver's request.
    pub fn is_answer(self) -> bool {
        matches!(
            self,
            MessageKind::Promise
                | MessageKind::Accepted
                | MessageKind::Reject
                | MessageKind::Found
                | MessageKind::Vote
                | MessageKind::Ack
                | MessageKind::State
        )
    }
}

/// A local action, which a node may take whenever its state allows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Act {
    /// A proposer starts phase 1 with this ballot.
    Prepare {
        /// The round, higher than any that the proposer has used.
        round: u32,
    },
    /// A proposer with a quorum of promises starts phase 2.
    SendAccept,
    /// A proposer announces its chosen proposal to the learners.
    SendSuccess,
    /// A proposer asks whether a value has been accepted.
    SendCheck,
    /// A coordinator asks all participants to vote.
    Begin,
    /// A coordinator announces its decision to commit.
    SendCommit,
    /// A coordinator announces its decision to abort.
    SendAbort,
    /// A client sends its next request.
    Ask,
    /// A client that normally picks one server sends its next request to this one. No scheduler or search does that.
    AskAt {
        /// The receiver.
        server: NodeId,
    },
    /// A leader orders a pending request.
    Propose {
        /// The index among the requests that may be ordered.
        place: u32,
    },
    /// A new leader resends a reported request.
    Resend {
        /// The index among the requests to resend.
        place: u32,
    },
    /// A server executes a request.
    Execute {
        /// The index among the requests that may be executed.
        place: u32,
    },
    /// A server sends a pending reply.
    Reply {
        /// The index among the pending replies.
        place: u32,
    },
}

impl Act {
    /// Whether the action starts a proposal, a transaction or a client request.
    pub fn starts_proposal(self) -> bool {
        matches!(self, Act::Prepare { .. } | Act::SendCheck | Act::Begin) || self.is_ask()
    }

    /// Whether a client sends its next request in this step.
    pub fn is_ask(self) -> bool {
        matches!(self, Act::Ask | Act::AskAt { .. })
    }

    /// The server that the user has picked for a request.
    pub(crate) fn addressee(self) -> Option<NodeId> {
        if let Act::AskAt { server } = self { Some(server) } else { None }
    }
}

/// A timer that a node may have running.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, strum::IntoStaticStr, strum::VariantNames,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Timer {
    /// A proposer times out and prepares a higher ballot.
    Retry,
    /// A node times out waiting for a message, which may be lost or merely slow.
    Timeout,
    /// The heartbeat interval T elapses, and the process sends a heartbeat.
    Heartbeat,
    /// A node times out waiting for a reply, and retransmits.
    Retransmit,
    /// A failure detector suspects a node. The suspicion may be wrong.
    Detector,
    /// A server's grant ends.
    Lease,
    /// Half of a leader's lease has passed, and it asks for new grants.
    Renewal,
}

impl Timer {
    /// Every timer.
    pub const ALL: [Timer; 7] = [
        Timer::Retry,
        Timer::Timeout,
        Timer::Heartbeat,
        Timer::Retransmit,
        Timer::Detector,
        Timer::Lease,
        Timer::Renewal,
    ];

    /// Whether the timer counts a lease or a grant.
    pub fn is_for_leases(self) -> bool {
        matches!(self, Timer::Lease | Timer::Renewal)
    }

    /// The timer that stands for this one in links, files and traces.
    #[must_use]
    pub fn stored(self) -> Timer {
        if self == Timer::Lease { Timer::Timeout } else { self }
    }

    /// The timer with this key.
    pub fn named(key: &str) -> Option<Timer> {
        Timer::ALL.into_iter().find(|timer| timer.key() == key)
    }

    /// The timer's key in the text catalogue and in lessons.
    pub fn key(self) -> &'static str {
        self.into()
    }
}

/// A server's commitment to promise no rival of the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Grant {
    /// A leader's grant to itself lasts as long as its lease.
    To(NodeId),
    /// The server has crashed, and may have granted a lease to anyone just before.
    Forgotten,
}

/// The phase of a proposer's current proposal.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    strum::IntoStaticStr,
    strum::VariantNames,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Phase {
    /// No proposal is in progress.
    #[default]
    Idle,
    /// Phase 1: the proposer collects promises, or answers to its check.
    Preparing,
    /// Phase 2: the proposer collects acceptances.
    Accepting,
    /// The proposer has learned that its proposal is chosen.
    Chosen,
}

impl Phase {
    /// The phase's key in the text catalogue.
    pub fn key(self) -> &'static str {
        self.into()
    }
}

/// An argument of a rule's explanation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Fact {
    /// A ballot.
    Ballot(Ballot),
    /// A proposal.
    Proposal(Proposal),
    /// A value.
    Value(Value),
    /// A number, such as a count of answers or a slot.
    Count(u32),
    /// A node.
    Node(NodeId),
    /// A node's protocol state.
    State(NodeState),
    /// A sequence of executed requests, and the server that executed them.
    Told((Sequence, NodeId)),
}
