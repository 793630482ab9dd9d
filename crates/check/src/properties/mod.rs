//! The checked properties: consensus safety (*Paxos Made Simple* §2.1) and its supporting invariants, Helwer's
//! requirements, and those of atomic commitment.
//!
//! Most are evaluated on the simulator's ledger, which nodes cannot read. A value is *chosen* when a quorum has
//! accepted it in the same ballot. One value per ballot and P2c together imply agreement.

pub(crate) mod invariants;
pub(crate) mod quorums;
pub(crate) mod standstill;

use super::protocols::{self, checks};
use super::{Property, Verdict};
use protocol::script::ScriptError;
use protocol::{FieldKey, FieldValue, NodeId, NodeSet, Numbering, Sequence, Setup};
use sim::{BrokenPromise, Ledger, World, first_conflict};

/// Returns the properties that a cluster must satisfy, under the names that its lecture deck uses.
pub fn properties(setup: &Setup) -> &'static [Property] {
    checks(setup).properties
}

/// Returns the properties by which the page judges a run. The ladder's lower rungs promise only that clients and servers
/// agree, but a run with two values chosen for one slot is never called safe.
pub fn judged_properties(world: &World) -> impl Iterator<Item = Property> {
    let promised = properties(world.setup());
    let is_needed = world.ledger().slots.conflict().is_some() && !promised.contains(&Property::SlotAgreement);
    promised.iter().copied().chain(is_needed.then_some(Property::SlotAgreement))
}

/// Returns the first safety property that a run violates.
pub fn first_violation(world: &World) -> Option<Property> {
    judged_properties(world).find(|&property| property.is_safety() && judge(property, world).is_violated())
}

impl Property {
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
            Property::OneValue | Property::SafeProposals => {
                has_ballots && setup.cluster().proposes_in_ballots()
            }
            Property::PromisesKept => has_ballots && checks(setup).records_promises,
            Property::SameState | Property::ServersAgree | Property::LogsAgree => has_log,
            Property::OneLeader => checks(setup).has_leader,
            // The others belong to particular protocols.
            _ => properties(setup).contains(&self),
        }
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
        Property::CodeRuns => {
            first_error(world).map_or(Verdict::Holds, |(node, _)| Verdict::CodeFailed(node))
        }
        _ => protocols::judge(property, world),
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
    use protocol::{Ballot, Proposal, Value};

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
