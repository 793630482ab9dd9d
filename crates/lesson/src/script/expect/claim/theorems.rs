//! Refutations that rest on the safety proofs of Raft and textbook Multi-Paxos, and so need their correct rules.

use super::facts::expected;
use super::protocols::proofs;
use super::{Claim, Condition, Expectation};
use crate::script::names::normalized;
use protocol::FieldKey;
use sim::World;

/// Whether a safety theorem rules out that the facts ever hold together.
pub(super) fn contradict(world: &World, facts: &[Expectation]) -> bool {
    let Some(proofs) = proofs(world.setup()).filter(|_| follows_correct_rules(world)) else { return false };
    let names_two_commands = |fact: &Expectation| matches!(&fact.condition, Condition::Claim(Claim::ChosenIn(_, names)) if names.len() > 1);
    proofs.safety_rules_out(world, facts)
        || facts.iter().any(names_two_commands)
        || expected(facts, FieldKey::Sigma).into_iter().any(|(_, list)| departs_from_log(world, list))
}

fn follows_correct_rules(world: &World) -> bool {
    let setup = world.setup();
    let cluster = setup.cluster();
    let is_usual = |(key, value): (&str, String)| cluster.options(key).first() == Some(&value.as_str());
    cluster.rules().into_iter().all(is_usual)
        && setup.quorums().is_some_and(|quorums| quorums.meet())
        && !world.has_lost_disk()
}

/// Whether a list such as `[a, c]` differs from the chosen commands, which every server executes in slot order.
fn departs_from_log(world: &World, list: &str) -> bool {
    let list = normalized(list);
    let Some(names) =
        list.strip_prefix('[').and_then(|inner| inner.strip_suffix(']')).filter(|inner| !inner.is_empty())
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
