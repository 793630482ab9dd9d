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
use crate::protocol::{
    Ballot, FieldKey, FieldValue, NodeId, NodeSet, Numbering, Proposal, Sequence, Setup, Value,
};
use crate::sim::{BrokenPromise, Choice, Decision, Ledger, NumberBreach, SlotBreach, World};

/// A property that is shown live.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Property {
    /// Only a single value is chosen.
    Agreement,
    /// Only a value that has been proposed is accepted, and so chosen.
    Validity,
    /// A learner, or a replica, learns only a value that has been chosen.
    LearnedIsChosen,
    /// No acceptor accepts below what it promised (P1a).
    PromisesKept,
    /// No two values are proposed, or accepted, under one ballot.
    OneValue,
    /// Every proposal is safe at its ballot (P2c): no other value is or will be chosen in a lower one. See
    /// `sim/issued.rs`.
    SafeProposals,
    /// Helwer's first requirement: only one value can be chosen.
    Consistency,
    /// His second: once a value is chosen, no different one is.
    Immutability,
    /// His third: while a majority is up, a value can still be chosen.
    Durability,
    /// Atomic commitment: all who decide decide the same (AC1 and AC2 of Bernstein, Hadzilacos and Goodman, chapter 7).
    SameDecision,
    /// Atomic commitment: nobody commits unless all participants voted yes (AC3).
    UnanimousCommit,
    /// Atomic commitment: running nodes can decide without the crashed ones (Skeen).
    NonBlocking,
    /// At no moment does more than one node consider itself leader. Evaluated on the current state only.
    OneLeader,
    /// Of any two states that clients were told, one is a prefix of the other (Meling, slides 4 to 8).
    ClientsAgree,
    /// Of any two running servers' states, one is a prefix of the other. Evaluated on the current state only.
    ServersAgree,
    /// Replicas that have executed equally many commands have executed the same ones, and have the same state.
    SameState,
    /// If a value is chosen for a slot on a ballot, any value accepted for that slot on a higher ballot is the same
    /// (Krishnamurthy, slide "Acceptors").
    SlotAgreement,
    /// Of any two replicas that are up, one has executed a prefix of what the other has. Evaluated on the current state
    /// only.
    LogsAgree,
    /// Responses match a single copy of the application that executes each command at some point between its invocation
    /// and its response (Herlihy and Wing).
    Linearizable,
    /// A server executes only what has been chosen for its place in the log.
    ExecutedIsChosen,
}

/// The properties that a cluster must satisfy, under the names that its lecture deck uses.
pub fn properties(setup: &Setup) -> &'static [Property] {
    checks(setup).properties
}

impl Property {
    /// Every property, in the order in which they are shown.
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

    /// Whether runs of a cluster record what the property is about. Besides [`properties`], that covers the same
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
            Property::OneValue | Property::SafeProposals => has_ballots,
            Property::PromisesKept => has_ballots && checks(setup).records_promises,
            Property::SameState | Property::ServersAgree | Property::LogsAgree => has_log,
            Property::OneLeader => checks(setup).has_leader,
            Property::SameDecision
            | Property::UnanimousCommit
            | Property::NonBlocking
            | Property::ClientsAgree
            | Property::Linearizable => properties(setup).contains(&self),
        }
    }

    /// The property with this key.
    pub fn named(key: &str) -> Option<Property> {
        Property::ALL.into_iter().find(|property| property.key() == key)
    }

    /// The property's key in the text catalogue and in lessons.
    pub fn key(self) -> &'static str {
        match self {
            Property::Agreement => "agreement",
            Property::Validity => "validity",
            Property::LearnedIsChosen => "learned-is-chosen",
            Property::PromisesKept => "promises-kept",
            Property::OneValue => "one-value",
            Property::SafeProposals => "safe-proposals",
            Property::Consistency => "consistency",
            Property::Immutability => "immutability",
            Property::Durability => "durability",
            Property::SameDecision => "same-decision",
            Property::UnanimousCommit => "unanimous-commit",
            Property::NonBlocking => "non-blocking",
            Property::OneLeader => "one-leader",
            Property::SameState => "same-state",
            Property::ClientsAgree => "clients-agree",
            Property::ServersAgree => "servers-agree",
            Property::SlotAgreement => "slot-agreement",
            Property::LogsAgree => "logs-agree",
            Property::Linearizable => "linearizable",
            Property::ExecutedIsChosen => "executed-is-chosen",
        }
    }
}

/// Whether a property holds so far, with a witness if it is violated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It holds.
    Holds,
    /// Two proposals with different values were chosen.
    TwoChosen(Proposal, Proposal),
    /// A value was accepted that nobody proposed.
    NeverProposed(Value),
    /// A node learned a value that was not chosen at that moment.
    LearnedUnchosen(NodeId, Value),
    /// A node accepted below its promise: what it had promised, what it accepted.
    PromiseBroken(NodeId, Ballot, Ballot),
    /// Two values have one ballot.
    TwoValues(NumberBreach),
    /// A proposal is not safe at its ballot.
    Unsafe(NumberBreach),
    /// A value was chosen after another one.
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
    /// These nodes lead at once.
    SeveralLead(NodeSet),
    /// These two replicas differ in what they have executed, or in their state, after this many commands.
    Diverged(NodeId, NodeId, u32),
    /// Neither of these states, of these nodes or told to them, is a prefix of the other.
    NoPrefix((Sequence, NodeId), (Sequence, NodeId)),
    /// A value accepted for a slot differs from the one chosen in a lower ballot.
    SlotBroken(SlotBreach),
    /// No linearization explains the response to the call at this index.
    NoOrder(usize),
}

impl Verdict {
    /// Whether the property holds.
    pub fn holds(&self) -> bool {
        *self == Verdict::Holds
    }
}

/// Judges one property of the run that led to this state. The verdict means something only if the property
/// [applies](Property::applies_to) to the cluster.
pub fn judge(property: Property, world: &World) -> Verdict {
    let ledger = world.ledger();
    match property {
        Property::Agreement | Property::Consistency => agreement(ledger),
        Property::Immutability => immutability(ledger),
        Property::Durability => durability(world),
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
        Property::ServersAgree | Property::LogsAgree => servers_agree(world),
        Property::SlotAgreement => ledger.slots.breach.clone().map_or(Verdict::Holds, Verdict::SlotBroken),
        Property::Linearizable => linearizability::judge(world),
    }
}

/// Commands are only ever added, so it is enough to compare what two replicas have in common: each of them had executed
/// that many at some time.
fn same_state(world: &World) -> Verdict {
    let executed = |node: NodeId| world.node(node).executed().filter(|executed| !executed.is_empty());
    let nodes: Vec<(NodeId, &Sequence)> =
        world.setup().nodes().filter_map(|node| Some((node, executed(node)?))).collect();
    let balance = |node: NodeId| {
        let fields = world.fields(node);
        fields.into_iter().find(|field| field.key == FieldKey::Balance).map(|field| field.value)
    };
    for (index, &(a, of_a)) in nodes.iter().enumerate() {
        for &(b, of_b) in &nodes[index + 1..] {
            let differs = !of_a.fits(of_b);
            if differs || (of_a.len() == of_b.len() && balance(a) != balance(b)) {
                return Verdict::Diverged(a, b, first_difference(of_a, of_b));
            }
        }
    }
    Verdict::Holds
}

/// After how many commands two sequences differ; their length, if they don't.
fn first_difference(a: &Sequence, b: &Sequence) -> u32 {
    let length = a.len().min(b.len());
    (1..=length).find(|&length| a.first(length) != b.first(length)).unwrap_or(length)
}

/// Prefers a witness in which a single client saw both conflicting states.
fn clients_agree(world: &World) -> Verdict {
    let Some((first, second)) = &world.ledger().contradiction else { return Verdict::Holds };
    let told = world.setup().nodes().find_map(|node| {
        let fields = world.fields(node);
        let seen = fields.into_iter().find(|field| field.key == FieldKey::Seen)?;
        let FieldValue::Seen(seen) = seen.value else { return None };
        let seen: Vec<State> = seen.into_iter().map(|(state, _)| (state, node)).collect();
        let (a, b) = misfits(&seen)?;
        Some(Verdict::NoPrefix(a, b))
    });
    told.unwrap_or_else(|| {
        Verdict::NoPrefix((first.state.clone(), first.client), (second.state.clone(), second.client))
    })
}

fn servers_agree(world: &World) -> Verdict {
    let up = world.setup().nodes().filter(|&node| !world.is_down(node));
    let states: Vec<State> =
        up.filter_map(|node| Some((world.node(node).executed()?.clone(), node))).collect();
    misfits(&states).map_or(Verdict::Holds, |(a, b)| Verdict::NoPrefix(a, b))
}

type State = (Sequence, NodeId);

/// The first two states of which neither is a prefix of the other.
fn misfits(states: &[State]) -> Option<(State, State)> {
    let pairs = states.iter().enumerate().flat_map(|(index, a)| states[..index].iter().map(move |b| (b, a)));
    let mut misfits = pairs.filter(|(a, b)| !a.0.fits(&b.0));
    misfits.next().map(|(a, b)| (a.clone(), b.clone()))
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

/// Acceptors that may accept again can always be asked again; those that keep their first value can be stuck.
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

fn learned_is_chosen(ledger: &Ledger) -> Verdict {
    let of_one = ledger.learned.iter().find(|learning| !learning.was_chosen);
    let of_one = of_one.map(|learning| (learning.node, learning.value.clone()));
    let premature = of_one.or_else(|| ledger.slots.premature.clone());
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
    fn a_value_that_nobody_proposed_must_not_be_accepted() {
        let [foo, bar] = ["foo", "bar"].map(Value::new);
        let ballot = Ballot { round: 1, proposer: NodeId(0) };
        let mut ledger = Ledger { proposed: vec![foo.clone()], ..Ledger::default() };
        ledger.acceptances.insert(Proposal { ballot, value: foo }, NodeSet::default());
        assert_eq!(validity(&ledger), Verdict::Holds);
        ledger.acceptances.insert(Proposal { ballot, value: bar.clone() }, NodeSet::default());
        assert_eq!(validity(&ledger), Verdict::NeverProposed(bar));
    }
}
