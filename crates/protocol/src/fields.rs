//! A protocol-independent view of a node's state as named fields.

use super::{Ballot, NodeId, NodeSet, NodeState, Phase, Proposal, Sequence, Value};

/// One named piece of a node's state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Field {
    /// The field's name.
    pub key: FieldKey,
    /// The field's current value.
    pub value: FieldValue,
    /// Whether the field is on stable storage and survives a crash.
    pub stable: bool,
}

/// The name of a field. A lesson displays it in its deck's terminology.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum FieldKey {
    /// The value that a proposer wants to have chosen.
    Wants,
    /// The last ballot that a proposer used.
    Number,
    /// The phase of a proposer's current proposal.
    Phase,
    /// The promises that a proposer holds.
    Promises,
    /// The accepted proposal with the highest ballot that a proposer's promises report.
    Reported,
    /// The value that a proposer asked acceptors to accept.
    Proposing,
    /// The acceptances that a proposer has received.
    Acceptances,
    /// The highest ballot that an acceptor promised.
    Promised,
    /// The last proposal that an acceptor accepted.
    Accepted,
    /// The acceptances that a learner has received.
    Votes,
    /// The value that a learner learned.
    Learned,
    /// The answers to a proposer's check.
    Answers,
    /// The value that a check found.
    Found,
    /// A node's state in two-phase or three-phase commit, or its role on the ladder.
    State,
    /// A log's last record, or its entries.
    Log,
    /// A participant's vote.
    Vote,
    /// The yes votes that a coordinator holds.
    YesVotes,
    /// The pre-commit acknowledgements that a coordinator holds.
    Acks,
    /// The nodes that answered an inquiry without knowing the decision.
    Undecided,
    /// Whether a process considers itself leader.
    Leads,
    /// The number of ticks since the last heartbeat from a higher process.
    Silence,
    /// An account's balance.
    Balance,
    /// The commands that a replica has executed, in order.
    Executed,
    /// A server's current round, or the name of its leader.
    Round,
    /// A server's state: the sequence of requests that it has executed.
    Sigma,
    /// The requests that a server has received but not executed.
    Pending,
    /// The requests that a server has accepted but not executed.
    Queue,
    /// The requests that a server has accepted, by slot.
    Slots,
    /// The learns that a server has received.
    Learns,
    /// The commits that a server has received.
    Commits,
    /// The requests that a new leader must resend.
    Resend,
    /// A client's pending request.
    WaitsFor,
    /// The server states that a client has received.
    Seen,
    /// The pvalues that an acceptor has accepted, by slot.
    Pvalues,
    /// The proposed commands, by slot.
    Proposals,
    /// The acceptors that a scout is waiting for.
    Scout,
    /// The acceptors that each slot's commander is waiting for.
    Commanders,
    /// The next slot that a replica proposes for.
    SlotIn,
    /// The next slot that a replica executes.
    SlotOut,
    /// The commands that a replica has yet to propose.
    Requests,
    /// The decided commands, by slot.
    Decisions,
    /// The contents of a key-value store.
    Store,
    /// The configuration in effect for the next slot.
    Configuration,
    /// The garbage collection boundary: all lower slots are executed and discarded.
    Collected,
    /// The results that a client has received, by command.
    Results,
}

impl FieldKey {
    /// Every field name.
    pub const ALL: [FieldKey; 45] = [
        FieldKey::Wants,
        FieldKey::Number,
        FieldKey::Phase,
        FieldKey::Promises,
        FieldKey::Reported,
        FieldKey::Proposing,
        FieldKey::Acceptances,
        FieldKey::Promised,
        FieldKey::Accepted,
        FieldKey::Votes,
        FieldKey::Learned,
        FieldKey::Answers,
        FieldKey::Found,
        FieldKey::State,
        FieldKey::Log,
        FieldKey::Vote,
        FieldKey::YesVotes,
        FieldKey::Acks,
        FieldKey::Undecided,
        FieldKey::Leads,
        FieldKey::Silence,
        FieldKey::Balance,
        FieldKey::Executed,
        FieldKey::Round,
        FieldKey::Sigma,
        FieldKey::Pending,
        FieldKey::Queue,
        FieldKey::Slots,
        FieldKey::Learns,
        FieldKey::Commits,
        FieldKey::Resend,
        FieldKey::WaitsFor,
        FieldKey::Seen,
        FieldKey::Pvalues,
        FieldKey::Proposals,
        FieldKey::Scout,
        FieldKey::Commanders,
        FieldKey::SlotIn,
        FieldKey::SlotOut,
        FieldKey::Requests,
        FieldKey::Decisions,
        FieldKey::Store,
        FieldKey::Configuration,
        FieldKey::Collected,
        FieldKey::Results,
    ];

    /// The field's key in the text catalogue.
    pub fn key(self) -> &'static str {
        self.into()
    }
}

/// The value of a field.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum FieldValue {
    /// A ballot, if any.
    Ballot(Option<Ballot>),
    /// A proposal, if any.
    Proposal(Option<Proposal>),
    /// A value, if any.
    Value(Option<Value>),
    /// Progress towards a quorum.
    Count(Count),
    /// A proposer's phase.
    Phase(Phase),
    /// Proposals, each with its vote count.
    Tally(Vec<(Proposal, Count)>),
    /// A node's protocol state.
    State(NodeState),
    /// The state in the last log record, if any.
    Record(Option<NodeState>),
    /// A count or a slot, depending on the field.
    Number(u32),
    /// A boolean.
    Flag(bool),
    /// Log entries in order, with `None` for each gap.
    Log(Vec<Option<Value>>),
    /// An amount of money, in dollars.
    Money(u32),
    /// A sequence of executed commands.
    Sequence(Sequence),
    /// Server states that a client received, each with its sender.
    Seen(Vec<(Sequence, NodeId)>),
    /// Values, in order.
    Values(Vec<Value>),
    /// Log entries, by slot.
    Slots(Vec<SlotEntry>),
    /// Learns, by slot and round.
    Learns(Vec<LearnEntry>),
    /// Pvalues: ballots, slots and commands, or only slots and commands.
    Pvalues(Vec<SlotEntry>),
    /// A set of nodes, or `None` if the field does not currently apply.
    Nodes(Option<NodeSet>),
    /// A possibly empty list of values.
    List(Vec<Value>),
    /// Keys with their values, or commands with their results.
    Pairs(Vec<(Value, Value)>),
}

/// The entry in one slot of a log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SlotEntry {
    /// The slot, counted from 1.
    pub slot: u32,
    /// The entry's round; [`Ballot::UNNUMBERED`] if the protocol has no rounds.
    pub round: Ballot,
    /// The command in the slot.
    pub value: Value,
}

/// The servers known to have accepted a slot's entry in one round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LearnEntry {
    /// The slot, counted from 1.
    pub slot: u32,
    /// The entry's round; [`Ballot::UNNUMBERED`] if the protocol has no rounds.
    pub round: Ballot,
    /// The servers that accepted the entry.
    pub by: NodeSet,
}

/// Answers counted towards a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Count {
    /// The number of answers so far.
    pub have: u32,
    /// The quorum size.
    pub need: u32,
    /// The number of nodes that can answer.
    pub of: u32,
}
