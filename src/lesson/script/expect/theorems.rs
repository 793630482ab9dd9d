//! Refutations that rest on the safety proofs of Raft and textbook Multi-Paxos, and so need their correct rules.

use super::refutation::{expected, expected_terms, expects_to_lead};
use super::{Claim, Expectation, Wish};
use crate::check::raft_outlook::Outlook;
use crate::check::raft_reach::TermTable;
use crate::lesson::script::names::normalized;
use crate::protocol::{FieldKey, MessageKind, NodeId, NodeSet, Setup};
use crate::sim::World;

/// Whether a safety theorem rules out that the facts ever hold together.
pub(super) fn contradict(world: &World, facts: &[Expectation]) -> bool {
    if !follows_correct_rules(world) {
        return false;
    }
    let names_two_commands =
        |fact: &Expectation| matches!(&fact.wish, Wish::Claim(Claim::ChosenIn(_, names)) if names.len() > 1);
    let of_protocol = match Outlook::of(world) {
        Some(outlook) => needs_late_commit(&outlook, facts) || needs_overwritten_commit(&outlook, facts),
        None => expected_terms(facts)
            .any(|(node, ballot)| expects_to_lead(facts, node) && !may_lead_ballot(world, node, ballot)),
    };
    of_protocol
        || facts.iter().any(names_two_commands)
        || expected(facts, FieldKey::Sigma).into_iter().any(|(_, list)| departs_from_log(world, list))
}

fn follows_correct_rules(world: &World) -> bool {
    let setup = world.setup();
    let cluster = setup.cluster();
    let is_usual = |(key, value): (&str, String)| cluster.options(key).first() == Some(&value.as_str());
    (matches!(**setup, Setup::Raft(_)) || setup.textbook().is_some())
        && cluster.rules().into_iter().all(is_usual)
        && setup.quorums().is_some_and(|quorums| quorums.meet())
        && !world.has_lost_disk()
}

/// Whether a list such as `[a, c]` differs from the chosen commands, which every server executes in slot order.
fn departs_from_log(world: &World, list: &str) -> bool {
    let list = normalized(list);
    let Some(names) = list.strip_prefix('[').and_then(|it| it.strip_suffix(']')).filter(|it| !it.is_empty())
    else {
        return false;
    };
    let mut earlier = Vec::new();
    for (slot, name) in (1..).zip(names.split(',')) {
        let Some(chosen) = world.ledger().slots.page(slot).and_then(|page| page.chosen.first()) else {
            return false;
        };
        let command = normalized(chosen.value.as_str());
        // From here on, a position in the list need not be a slot.
        let may_shift = world.setup().cluster().is_filler(&chosen.value) || earlier.contains(&command);
        if may_shift || command.contains([',', '…']) || name.contains('…') {
            return false;
        }
        if command != name {
            return true;
        }
        earlier.push(command);
    }
    false
}

/// Whether a server of textbook Multi-Paxos leads in a ballot, or may yet get the promises for it.
fn may_lead_ballot(world: &World, node: NodeId, ballot: u32) -> bool {
    let Some((server, quorums)) = world.node(node).server().zip(world.setup().quorums()) else { return true };
    if server.round.round > ballot || server.round.round == ballot && world.node(node).leads() {
        return server.round.round == ballot;
    }
    let is_free = |id: &NodeId| world.node(*id).promised().is_none_or(|promised| promised.round <= ballot);
    let free = world.setup().nodes().filter(|id| world.node(*id).server().is_some()).filter(is_free);
    let promises =
        world.in_flight().iter().filter(|it| it.to == node && it.message.kind() == MessageKind::Promise);
    let supporters: NodeSet = free.chain(promises.map(|it| it.from)).chain(server.promises.iter()).collect();
    supporters.len() >= quorums.promise
}

/// Whether a Raft server is expected to have committed an index by the end of a term, although it cannot.
fn needs_late_commit(outlook: &Outlook<'_>, facts: &[Expectation]) -> bool {
    expected(facts, FieldKey::Commits).into_iter().any(|(node, text)| {
        let mut terms = expected_terms(facts).filter(|&(other, _)| other == node);
        text.parse().is_ok_and(|index| terms.any(|(_, term)| !outlook.may_commit_by(index, term)))
    })
}

/// Whether a Raft server is expected to have a log without an entry that it must keep.
fn needs_overwritten_commit(outlook: &Outlook<'_>, facts: &[Expectation]) -> bool {
    expected(facts, FieldKey::Log).into_iter().any(|(node, text)| {
        // `12` may be two terms or one.
        let is_ambiguous = text.len() == 2 && text.parse::<u32>().is_ok();
        !is_ambiguous
            && TermTable::parse_log(text).is_ok_and(|terms| !terms.starts_with(&outlook.final_terms(node)))
    })
}
