//! Proves that no continuation of a run makes some expectations hold. Where no argument applies, it claims nothing.

use super::facts::is_named;
use super::protocols::proofs;
use super::{Claim, Condition, Evidence, Expectation, FieldCondition, theorems};
use check::local_states::LocalStates;
use protocol::{NodeId, Value};
use sim::{Event, Restrictions, World};

/// Whether the facts can never hold together, unless a disk is lost or an old command is requested again.
pub(super) fn is_impossible(world: &World, facts: &[Expectation]) -> bool {
    facts.iter().any(|fact| fact.is_out_of_reach(world))
        || disagree_on_a_slot(facts)
        || theorems::contradict(world, facts)
        || proofs(world.setup()).is_some_and(|proofs| proofs.state_rules_out(world, facts))
}

fn disagree_on_a_slot(facts: &[Expectation]) -> bool {
    let claims = || {
        facts.iter().filter_map(|fact| match &fact.condition {
            Condition::Claim(Claim::ChosenIn(slot, names)) => Some((slot, names)),
            _ => None,
        })
    };
    claims().any(|(slot, names)| claims().any(|(other_slot, others)| slot == other_slot && names != others))
}

/// Whether no moves that the restrictions allow can make the facts hold together.
pub(crate) fn is_impossible_under(
    restrictions: &Restrictions,
    start: &Evidence<'_>,
    facts: &[Expectation],
) -> bool {
    let world = start.world;
    let outside_moves = |node| [Event::Wipe(node), Event::Request(node, Value::new(""))];
    world.setup().nodes().flat_map(outside_moves).all(|event| restrictions.forbid(&event))
        && (is_impossible(world, facts)
            || proofs(world.setup()).is_some_and(|proofs| proofs.needs_new_command(world, facts))
            || LocalStates::reachable(world, restrictions)
                .is_some_and(|states| facts.iter().any(|fact| !may_hold(&states, start, fact))))
}

fn may_hold(states: &LocalStates, start: &Evidence<'_>, fact: &Expectation) -> bool {
    let may_have = |node: NodeId, fields: &[FieldCondition]| {
        states.of(node).any(|state| {
            let world = start.world.with_node(node, state.clone());
            Evidence { world: &world, ..*start }.fields(node, fields).is_none()
        })
    };
    match &fact.condition {
        Condition::Fields(node, fields) => may_have(*node, fields),
        Condition::Leaders(leaders) => leaders.iter().all(|node| states.of(node).any(protocol::Node::leads)),
        Condition::Rule(key, node) => states.may_apply(*node, key),
        Condition::Claim(Claim::ChosenIn(slot, names)) => {
            names.iter().all(|name| states.may_choose(start.world, *slot, |value| is_named(value, name)))
        }
        _ => true,
    }
}
