//! The checked properties: consensus safety (*Paxos Made Simple* §2.1) and its supporting invariants, Helwer's
//! requirements, and those of atomic commitment.
//!
//! Most are evaluated on the simulator's ledger, which nodes cannot read. A value is *chosen* when a quorum has
//! accepted it in the same ballot. One value per ballot and P2c together imply agreement.

pub(crate) mod invariants;
pub(crate) mod quorums;
pub(crate) mod standstill;

use super::protocols::pmmc::linearizability;
use super::protocols::{checks, commit};
use crate::protocol::script::ScriptError;
use crate::protocol::{
    Ballot, FieldKey, FieldValue, NodeId, NodeSet, Numbering, Proposal, Sequence, Setup, Value,
};
use crate::sim::{BrokenPromise, Choice, Decision, Ledger, NumberBreach, SlotBreach, World, first_conflict};

/// A property that is checked live on the current run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr, strum::VariantArray)]
#[cfg_attr(test, derive(strum::VariantNames))]
#[strum(serialize_all = "kebab-case")]
#[cfg_attr(feature = "full", non_exhaustive)]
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
    #[cfg(feature = "full")]
    CodeRuns,
    /// No server has executed a request twice. Evaluated on the current state only.
    #[cfg(feature = "full")]
    ExecutedOnce,
    /// Raft: at most one leader is elected in a term.
    #[cfg(feature = "full")]
    ElectionSafety,
    /// Raft: a leader never overwrites or deletes entries in its log. Evaluated on the current leaders only.
    #[cfg(feature = "full")]
    LeaderAppendOnly,
    /// Raft: two logs that have an entry with the same index and term are identical up to it. Evaluated on the current
    /// state only.
    #[cfg(feature = "full")]
    LogMatching,
    /// Raft: an entry that is committed in a term is in the logs of the leaders of all higher terms.
    #[cfg(feature = "full")]
    LeaderCompleteness,
    /// Raft: no two servers apply different entries at the same index.
    #[cfg(feature = "full")]
    StateMachineSafety,
}

/// Returns the properties that a cluster must satisfy, under the names that its lecture deck uses.
pub fn properties(setup: &Setup) -> &'static [Property] {
    checks(setup).properties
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

    /// Whether runs of a cluster record the data that the property needs. This covers [`properties`], and the same
    /// properties under other decks' names.
    pub fn applies_to(self, setup: &Setup) -> bool {
        let has_log = setup.first_slot().is_some();
        let votes = setup.quorums().is_some();
        let has_ballots = votes && setup.numbering() != Numbering::Unnumbered;
        match self {
            Property::Agreement | Property::Consistency | Property::Immutability | Property::Durability => {
                votes && !has_log
            }
            Property::Validity | Property::LearnedIsChosen => votes,
            Property::ExecutedIsChosen | Property::SlotAgreement => votes && has_log,
            // A protocol with its own terms does not propose values in ballots.
            Property::OneValue | Property::SafeProposals => {
                has_ballots && setup.cluster().vocabulary().is_none()
            }
            Property::PromisesKept => has_ballots && checks(setup).records_promises,
            Property::SameState | Property::ServersAgree | Property::LogsAgree => has_log,
            Property::OneLeader => checks(setup).has_leader,
            Property::SameDecision
            | Property::UnanimousCommit
            | Property::NonBlocking
            | Property::ClientsAgree
            | Property::Linearizable => properties(setup).contains(&self),
            #[cfg(feature = "full")]
            Property::CodeRuns => setup.script().is_some(),
            #[cfg(feature = "full")]
            Property::ExecutedOnce
            | Property::ElectionSafety
            | Property::LeaderAppendOnly
            | Property::LogMatching
            | Property::LeaderCompleteness
            | Property::StateMachineSafety => properties(setup).contains(&self),
        }
    }

    /// Whether a violation lasts for the rest of the run. The other properties describe only the current state.
    pub(crate) fn is_permanent(self) -> bool {
        #[cfg(feature = "full")]
        if matches!(
            self,
            Property::CodeRuns | Property::ExecutedOnce | Property::LeaderAppendOnly | Property::LogMatching
        ) {
            return false;
        }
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
#[cfg_attr(feature = "full", non_exhaustive)]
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
    #[cfg(feature = "full")]
    CodeFailed(NodeId),
    /// The run is too large to decide. The property neither holds nor is violated.
    #[cfg(feature = "full")]
    Unchecked,
    /// This server has executed this request twice.
    #[cfg(feature = "full")]
    ExecutedTwice(NodeId, Value),
    /// The property is violated. These are the arguments of its description in the text catalogue, `broken-<key>`.
    #[cfg(feature = "full")]
    #[doc(hidden)]
    Violated(Vec<(&'static str, crate::protocol::Fact)>),
}

impl Verdict {
    /// Whether the property holds.
    pub fn holds(&self) -> bool {
        *self == Verdict::Holds
    }

    /// Whether the property is known to be violated.
    #[doc(hidden)]
    pub fn is_violated(&self) -> bool {
        #[cfg(feature = "full")]
        if *self == Verdict::Unchecked {
            return false;
        }
        !self.holds()
    }
}

/// Evaluates one property of the run that led to this state. The verdict is meaningful only if the property
/// [applies](Property::applies_to) to the cluster.
pub fn judge(property: Property, world: &World) -> Verdict {
    let ledger = world.ledger();
    match property {
        Property::Agreement | Property::Consistency => agreement(ledger),
        Property::Immutability => immutability(ledger),
        Property::Durability => durability(world),
        Property::Validity if world.setup().script().is_some() => chosen_is_proposed(ledger),
        Property::Validity => validity(ledger),
        Property::LearnedIsChosen | Property::ExecutedIsChosen => learned_is_chosen(ledger),
        Property::PromisesKept => promises_kept(ledger),
        Property::OneValue => ledger.issued.twins.clone().map_or(Verdict::Holds, Verdict::TwoValues),
        Property::SafeProposals => ledger.issued.reckless.clone().map_or(Verdict::Holds, Verdict::Unsafe),
        Property::SameDecision => commit::properties::same_decision(ledger),
        Property::UnanimousCommit => commit::properties::unanimous_commit(world),
        Property::NonBlocking => commit::properties::non_blocking(world),
        Property::OneLeader => {
            let leaders = world.leaders();
            if leaders.len() < 2 { Verdict::Holds } else { Verdict::SeveralLead(leaders) }
        }
        Property::SameState => same_state(world),
        Property::ClientsAgree => clients_agree(world),
        Property::ServersAgree | Property::LogsAgree => {
            world.running_conflict().map_or(Verdict::Holds, |[a, b]| Verdict::NoPrefix(a, b))
        }
        Property::SlotAgreement => ledger.slots.breach.clone().map_or(Verdict::Holds, Verdict::SlotBroken),
        Property::Linearizable => linearizability::judge(world),
        #[cfg(feature = "full")]
        Property::CodeRuns => {
            first_error(world).map_or(Verdict::Holds, |(node, _)| Verdict::CodeFailed(node))
        }
        #[cfg(feature = "full")]
        Property::ExecutedOnce => super::protocols::ladder::textbook::executed_once(world),
        #[cfg(feature = "full")]
        Property::ElectionSafety
        | Property::LeaderAppendOnly
        | Property::LogMatching
        | Property::LeaderCompleteness
        | Property::StateMachineSafety => super::protocols::raft::properties::judge(property, world),
    }
}

/// Checks that replicas agree on their common prefix. Commands are only appended, so each replica passed through that
/// prefix at some point.
fn same_state(world: &World) -> Verdict {
    if let Some([(first, a), (second, b)]) = world.any_conflict() {
        return Verdict::Diverged(a, b, first_difference(&first, &second));
    }
    let count = |node: NodeId| world.node(node).executed().map(Sequence::len).filter(|&count| count > 0);
    let nodes: Vec<(NodeId, u32)> =
        world.setup().nodes().filter_map(|node| Some((node, count(node)?))).collect();
    let balance = |node: NodeId| {
        let fields = world.fields(node);
        fields.into_iter().find(|field| field.key == FieldKey::Balance).map(|field| field.value)
    };
    for (index, &(a, count)) in nodes.iter().enumerate() {
        let differs = |&&(b, other): &&(NodeId, u32)| count == other && balance(a) != balance(b);
        if let Some(&(b, _)) = nodes[index + 1..].iter().find(differs) {
            return Verdict::Diverged(a, b, count);
        }
    }
    Verdict::Holds
}

/// Returns the length of the shortest prefix on which two sequences differ, or the shorter sequence's length if there
/// is none.
fn first_difference(a: &Sequence, b: &Sequence) -> u32 {
    let length = a.len().min(b.len());
    (1..=length).find(|&length| a.first(length) != b.first(length)).unwrap_or(length)
}

/// Returns the first node that has stopped with an error, and the error.
pub fn first_error(world: &World) -> Option<(NodeId, &ScriptError)> {
    world.setup().nodes().find_map(|node| Some((node, world.node(node).script()?.error()?)))
}

/// Checks the states returned to clients. Prefers a witness in which a single client saw both conflicting states.
fn clients_agree(world: &World) -> Verdict {
    let Some((first, second)) = &world.ledger().contradiction else { return Verdict::Holds };
    let single_client = world.setup().nodes().find_map(|node| {
        let fields = world.fields(node);
        let seen = fields.into_iter().find(|field| field.key == FieldKey::Seen)?;
        let FieldValue::Seen(seen) = seen.value else { return None };
        let seen: Vec<_> = seen.into_iter().map(|(state, _)| (state, node)).collect();
        let [a, b] = first_conflict(&seen)?;
        Some(Verdict::NoPrefix(a, b))
    });
    single_client.unwrap_or_else(|| {
        Verdict::NoPrefix((first.state.clone(), first.client), (second.state.clone(), second.client))
    })
}

fn agreement(ledger: &Ledger) -> Verdict {
    let Some(first) = ledger.chosen.get(0) else {
        return Verdict::Holds;
    };
    let other = ledger.chosen.iter().find(|choice| choice.proposal.value != first.proposal.value);
    other.map_or(Verdict::Holds, |other| Verdict::TwoChosen(first.proposal.clone(), other.proposal.clone()))
}

fn immutability(ledger: &Ledger) -> Verdict {
    let Some(first) = ledger.chosen.get(0) else {
        return Verdict::Holds;
    };
    let other = ledger.chosen.iter().find(|choice| choice.proposal.value != first.proposal.value);
    other.map_or(Verdict::Holds, |other| Verdict::Replaced(first.clone(), other.clone()))
}

/// Checks that a value can still be chosen. This can fail only if acceptors keep their first value, since other
/// acceptors can always vote again.
fn durability(world: &World) -> Verdict {
    let setup = world.setup();
    let (Some(quorums), true) = (setup.quorums(), setup.cluster().votes_once()) else {
        return Verdict::Holds;
    };
    let up: NodeSet = quorums.voters.iter().filter(|&node| !world.is_down(node)).collect();
    if up.len() < quorums.accept || !world.ledger().chosen.is_empty() {
        return Verdict::Holds;
    }
    let is_free = |node: &NodeId| world.node(*node).accepted().is_none();
    let free = u32::try_from(up.iter().filter(is_free).count()).unwrap_or(0);
    let votes = world.ledger().acceptances.values().map(|nodes| nodes.len()).max().unwrap_or(0);
    if votes + free >= quorums.accept { Verdict::Holds } else { Verdict::Stuck(up, quorums.accept) }
}

fn validity(ledger: &Ledger) -> Verdict {
    let mut values = ledger.acceptances.keys().map(|proposal| &proposal.value);
    let stray = values.find(|&value| !ledger.proposed.contains(value)).or(ledger.slots.stray.as_ref());
    stray.map_or(Verdict::Holds, |value| Verdict::NeverProposed(value.clone()))
}

/// A student's code is judged by its outcome, so an unproposed value counts only once it is chosen.
fn chosen_is_proposed(ledger: &Ledger) -> Verdict {
    let stray = ledger.chosen.iter().find(|choice| !ledger.proposed.contains(&choice.proposal.value));
    stray.map_or(Verdict::Holds, |choice| Verdict::NeverProposed(choice.proposal.value.clone()))
}

fn learned_is_chosen(ledger: &Ledger) -> Verdict {
    let single_decree = ledger.learned.iter().find(|learning| !learning.was_chosen);
    let single_decree = single_decree.map(|learning| (learning.node, learning.value.clone()));
    let premature = single_decree.or_else(|| ledger.slots.premature.clone());
    premature.map_or(Verdict::Holds, |(node, value)| Verdict::LearnedUnchosen(node, value))
}

fn promises_kept(ledger: &Ledger) -> Verdict {
    let broken = |b: &BrokenPromise| Verdict::PromiseBroken(b.node, b.promised, b.accepted);
    ledger.broken_promises.first().map_or(Verdict::Holds, broken)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// No switch causes this violation, so the ledger is built by hand.
    #[test]
    fn validity_rejects_unproposed_value() {
        let [foo, bar] = ["foo", "bar"].map(Value::new);
        let ballot = Ballot { round: 1, proposer: NodeId(0) };
        let mut ledger = Ledger { proposed: vec![foo.clone()], ..Ledger::default() };
        ledger.acceptances.insert(Proposal { ballot, value: foo }, NodeSet::default());
        assert_eq!(validity(&ledger), Verdict::Holds);
        ledger.acceptances.insert(Proposal { ballot, value: bar.clone() }, NodeSet::default());
        assert_eq!(validity(&ledger), Verdict::NeverProposed(bar));
    }
}
