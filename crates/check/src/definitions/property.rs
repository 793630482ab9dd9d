//! The properties, and the verdicts on them.

use protocol::{Ballot, NodeId, NodeSet, Proposal, Sequence, Value};
use sim::{Choice, Decision, NumberBreach, SlotBreach};

/// A property that is checked live on the current run.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    strum::IntoStaticStr,
    strum::VariantArray,
    strum::VariantNames,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Property {
    /// Only a single value is chosen.
    Agreement,
    /// Only a value that has been proposed is accepted or chosen.
    Validity,
    /// A learner, or a replica, learns only a value that has been chosen.
    LearnedIsChosen,
    /// No acceptor accepts a ballot lower than its promise (P1a).
    PromisesKept,
    /// No two values are proposed or accepted in the same ballot.
    OneValue,
    /// Every proposal is safe at its ballot (P2c): no other value is or will be chosen in a lower one. See
    /// `sim/ledger/issued.rs`.
    SafeProposals,
    /// Helwer's first requirement: only one value can be chosen.
    Consistency,
    /// Helwer's second requirement: once a value is chosen, no different value is chosen.
    Immutability,
    /// Helwer's third requirement: while a majority is up, a value can still be chosen. Evaluated on the current state only.
    Durability,
    /// Atomic commitment: all nodes that decide reach the same decision (AC1 and AC2 of Bernstein, Hadzilacos and
    /// Goodman, chapter 7).
    SameDecision,
    /// Atomic commitment: no node commits unless all participants voted yes (AC3).
    UnanimousCommit,
    /// Atomic commitment: running nodes can decide without the crashed ones (Skeen). Evaluated on the current state only.
    NonBlocking,
    /// At most one node considers itself leader. Evaluated on the current state only.
    OneLeader,
    /// Of any two states returned to clients, one is a prefix of the other (Meling, slides 4 to 8).
    ClientsAgree,
    /// Of any two running servers' states, one has always been a prefix of the other.
    ServersAgree,
    /// Replicas that have executed the same number of commands have executed the same commands and have the same state.
    SameState,
    /// If a value is chosen for a slot on a ballot, any value accepted for that slot on a higher ballot is the same
    /// (Krishnamurthy, slide "Acceptors").
    SlotAgreement,
    /// Of any two running replicas' executed logs, one has always been a prefix of the other.
    LogsAgree,
    /// Responses match a single copy of the application that executes each command at some point between its invocation
    /// and its response (Herlihy and Wing).
    Linearizable,
    /// A server executes only the command chosen for each slot.
    ExecutedIsChosen,
    /// No node has stopped with an error in a student's code. Evaluated on the current state only.
    CodeRuns,
    /// No server has executed a request twice. Evaluated on the current state only.
    ExecutedOnce,
    /// Raft: at most one leader is elected in a term.
    ElectionSafety,
    /// Raft: a leader never overwrites or deletes entries in its log. Evaluated on the current leaders only.
    LeaderAppendOnly,
    /// Raft: two logs that have an entry with the same index and term are identical up to it. Evaluated on the current
    /// state only.
    LogMatching,
    /// Raft: an entry that is committed in a term is in the logs of the leaders of all higher terms.
    LeaderCompleteness,
    /// Raft: no two servers apply different entries at the same index.
    StateMachineSafety,
}

impl Property {
    /// The properties of the built-in protocols, in display order.
    pub const ALL: [Property; 20] = [
        Property::Agreement,
        Property::Validity,
        Property::LearnedIsChosen,
        Property::PromisesKept,
        Property::OneValue,
        Property::SafeProposals,
        Property::Consistency,
        Property::Immutability,
        Property::Durability,
        Property::SameDecision,
        Property::UnanimousCommit,
        Property::NonBlocking,
        Property::OneLeader,
        Property::SameState,
        Property::ClientsAgree,
        Property::ServersAgree,
        Property::SlotAgreement,
        Property::LogsAgree,
        Property::Linearizable,
        Property::ExecutedIsChosen,
    ];

    /// Whether a violation lasts for the rest of the run. The other properties describe only the current state.
    pub fn is_permanent(self) -> bool {
        if matches!(
            self,
            Property::CodeRuns | Property::ExecutedOnce | Property::LeaderAppendOnly | Property::LogMatching
        ) {
            return false;
        }
        self.is_safety()
    }

    /// Whether a violation is a wrong result. The other properties concern progress.
    pub fn is_safety(self) -> bool {
        !matches!(self, Property::Durability | Property::NonBlocking | Property::OneLeader)
    }

    /// Returns every property.
    pub fn all() -> impl Iterator<Item = Property> {
        <Self as strum::VariantArray>::VARIANTS.iter().copied()
    }

    /// Returns the property with this key.
    pub fn named(key: &str) -> Option<Property> {
        Property::all().find(|property| property.key() == key)
    }

    /// The property's key in the text catalogue and in lessons.
    pub fn key(self) -> &'static str {
        self.into()
    }
}

/// Whether a property holds so far, with a witness if it is violated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The property holds.
    Holds,
    /// Two proposals with different values were chosen.
    TwoChosen(Proposal, Proposal),
    /// A value was accepted without having been proposed.
    NeverProposed(Value),
    /// A node learned a value that was not chosen at that moment.
    LearnedUnchosen(NodeId, Value),
    /// A node accepted a ballot lower than its promise. Holds the node, the promised ballot and the accepted ballot.
    PromiseBroken(NodeId, Ballot, Ballot),
    /// Two values were proposed in the same ballot.
    TwoValues(NumberBreach),
    /// A proposal is not safe at its ballot.
    Unsafe(NumberBreach),
    /// A second, different value was chosen.
    Replaced(Choice, Choice),
    /// These running acceptors form a quorum, but no value can still get the required number of votes.
    Stuck(NodeSet, u32),
    /// Two nodes decided differently.
    Split(Decision, Decision),
    /// A node committed, and this participant had not voted yes.
    CommitWithoutYes(Decision, NodeId),
    /// The first nodes are blocked waiting for the second, which are down. If the second set is empty, all nodes are up
    /// and still none can decide.
    WaitForDown(NodeSet, NodeSet),
    /// The first nodes are blocked waiting for the second, some of which are up but unreachable.
    WaitForCutOff(NodeSet, NodeSet),
    /// These nodes are leaders at the same time.
    SeveralLead(NodeSet),
    /// These two replicas differ in their executed commands or their state after this many commands.
    Diverged(NodeId, NodeId, u32),
    /// Neither of these states is a prefix of the other. Each is paired with the server that holds it or the client
    /// that received it.
    NoPrefix((Sequence, NodeId), (Sequence, NodeId)),
    /// A value accepted for a slot differs from the one chosen in a lower ballot.
    SlotBroken(SlotBreach),
    /// No linearization explains the response to the call at this index.
    NoOrder(usize),
    /// This node has stopped with an error in a student's code.
    CodeFailed(NodeId),
    /// The run is too large to decide. The property neither holds nor is violated.
    Unchecked,
    /// This server has executed this request twice.
    ExecutedTwice(NodeId, Value),
    /// The property is violated. These are the arguments of its description in the text catalogue, `broken-<key>`.
    Violated(Vec<(&'static str, protocol::Fact)>),
}

impl Verdict {
    /// Whether the property holds.
    pub fn holds(&self) -> bool {
        *self == Verdict::Holds
    }

    /// Whether the property is known to be violated.
    pub fn is_violated(&self) -> bool {
        if *self == Verdict::Unchecked {
            return false;
        }
        !self.holds()
    }
}
