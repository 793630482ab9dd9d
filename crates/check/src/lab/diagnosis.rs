//! The mistakes that the lab can name, and the steps that it blames for them.

use protocol::{Act, Ballot, MessageKind, NodeId, Proposal, Value, script};
use sim::{Event, Packet, Step, World};

/// The first step that went wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnosis {
    /// The step, from 1. It is 0 if the code fails before the run begins.
    pub step: usize,
    /// The node that took the step.
    pub node: NodeId,
    /// What the node did.
    pub mistake: Mistake,
}

/// What a node did wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mistake {
    /// The code fails with an error.
    Error(script::ScriptError),
    /// An acceptor answers a prepare below its promise, and later breaks the promise.
    PromisesLower { ballot: Ballot, promised: Ballot },
    /// An acceptor sends a promise without changing its state, and later votes in a lower ballot.
    ForgetsPromise { promised: Ballot, ballot: Ballot },
    /// An acceptor votes without changing its state, and later misreports the vote.
    ForgetsVote(Proposal),
    /// An acceptor votes below its promise. `crash` is the step of a crash in between.
    BreaksPromise { ballot: Ballot, promised: Ballot, crash: Option<usize> },
    /// An acceptor votes below an earlier vote.
    AcceptsLower { ballot: Ballot, voted: Ballot, crash: Option<usize> },
    /// A promise reports something other than the acceptor's last vote.
    Misreports { ballot: Ballot, reported: Option<Proposal>, vote: Option<Proposal>, crash: Option<usize> },
    /// A reply names another ballot than its request.
    PromisesOther { ballot: Ballot, asked: Ballot },
    /// An acceptor votes for something that it was not asked to accept.
    AcceptsOther(Proposal),
    /// An acceptor answers an accept with an `accepted` for another value without changing its state, as if to refuse.
    FakesRefusal(Proposal),
    /// A proposer uses a ballot that it was not given.
    ForeignBallot(Ballot),
    /// A proposer counts a reply a second time.
    CountsTwice { kind: MessageKind, from: NodeId },
    /// A proposer counts a reply from an earlier ballot.
    CountsStale { kind: MessageKind, from: NodeId, stale: Ballot, ballot: Ballot },
    /// A proposer counts a refusal as a promise or a vote.
    CountsRefusal { from: NodeId },
    /// A proposer starts phase 2 without promises from a majority.
    AcceptsEarly { ballot: Ballot, have: u32 },
    /// A proposer sends a value although the highest reported vote has another.
    IgnoresVote { proposal: Proposal, vote: Proposal, from: NodeId },
    /// A proposer sends a value that no promise reported and that nobody proposed.
    InventsValue(Proposal),
    /// A proposer sends a second value in one ballot.
    SecondValue { proposal: Proposal, first: Value },
    /// A proposer decides without votes from a majority.
    DecidesEarly { value: Value, have: u32 },
    /// A node decides a value although another is chosen.
    DecidesOther { value: Value, chosen: Value },
    /// A proposer sends this kind of request to fewer than a majority of running acceptors.
    TooFewRequests { kind: MessageKind, have: u32 },
    /// An acceptor does not answer a request in the highest ballot.
    Silent { kind: MessageKind, ballot: Ballot },
    /// An acceptor refuses a request in the highest ballot.
    Refuses { kind: MessageKind, ballot: Ballot },
    /// A proposer has this kind of reply from every acceptor that will send one, a majority, and does not go on.
    Waits { kind: MessageKind, have: u32 },
    /// A node builds a message where one is missing, and does not send it.
    Unsent,
    /// The nodes are still sending messages when the check gives up.
    Endless,
    /// No step departs from Paxos in a known way. This is the run's last.
    Unknown,
}

/// A step at a node.
pub(super) struct Action<'a> {
    pub number: usize,
    pub node: NodeId,
    pub step: &'a Step,
    pub before: &'a World,
    pub after: &'a World,
}

impl<'a> Action<'a> {
    /// The message that the node received, if it has the effect of this kind.
    pub fn received(&self, kind: MessageKind) -> Option<&'a Packet> {
        self.step.consumed.as_deref().filter(|packet| effective_kind(packet, self.after) == kind)
    }

    /// The messages that the node sent, if they have the effect of this kind.
    pub fn sent(&self, kind: MessageKind) -> impl DoubleEndedIterator<Item = &'a Packet> + use<'a> {
        let packets = self.step.sent.iter().chain(&self.step.lost);
        let after = self.after;
        packets.map(|packet| &**packet).filter(move |packet| effective_kind(packet, after) == kind)
    }

    pub fn rules(&self) -> impl Iterator<Item = &'a script::Rule> + use<'a> {
        self.step.rules.iter().filter_map(|(_, rule)| rule.script())
    }

    pub fn changes_state(&self) -> bool {
        let [before, after] = [self.before, self.after].map(|world| world.node(self.node).script());
        before.zip(after).is_some_and(|(before, after)| !before.has_state_of(after))
    }

    pub fn is_ignored(&self) -> bool {
        self.rules().any(|rule| matches!(rule, script::Rule::Ignore {}))
    }

    /// Like [`Self::blame`], for a message that is missing.
    pub fn blame_silence(&self, mistake: Mistake) -> Diagnosis {
        self.blame(if self.rules().any(|rule| matches!(rule, script::Rule::Unsent {})) {
            Mistake::Unsent
        } else {
            mistake
        })
    }

    pub fn proposes(&self) -> Option<Ballot> {
        if let Event::Act(proposer, Act::Prepare { round }) = self.step.event {
            Some(Ballot { round, proposer })
        } else {
            None
        }
    }

    pub fn blame(&self, mistake: Mistake) -> Diagnosis {
        Diagnosis { step: self.number, node: self.node, mistake }
    }
}

/// Returns a message's kind. An `accepted` that the ledger does not count as a vote is a refusal.
fn effective_kind(packet: &Packet, world: &World) -> MessageKind {
    let is_vote = |Proposal { ballot, value }: &Proposal| {
        let vote = Proposal { ballot: world.setup().numbering().canonical(*ballot), value: value.clone() };
        world.ledger().acceptances.get(&vote).is_some_and(|voters| voters.contains(packet.from))
    };
    match packet.message.kind() {
        MessageKind::Accepted if !packet.message.proposal().is_some_and(is_vote) => MessageKind::Reject,
        kind => kind,
    }
}
