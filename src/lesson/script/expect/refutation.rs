//! Proves that no continuation of a run makes some expectations hold. Where no argument applies, it claims nothing.

use super::{Claim, Evidence, Expectation, FieldWish, Wish, theorems};
use crate::check::local_states::LocalStates;
use crate::check::raft_outlook::{Outlook, commit_ceiling_among};
use crate::check::raft_reach::TermTable;
use crate::lesson::script::names::{means_none, normalized};
use crate::protocol::raft::EntryId;
use crate::protocol::{FieldKey, NodeId, Role, Value, saturating_u32};
use crate::sim::{Event, Restrictions, World};

/// Returns what the facts expect of a field, with each node.
pub(super) fn expected(facts: &[Expectation], key: FieldKey) -> Vec<(NodeId, &str)> {
    let mut texts = Vec::new();
    for fact in facts {
        if let Wish::Fields(node, fields) = &fact.wish {
            texts.extend(
                fields.iter().filter(|field| field.key == key).map(|field| (*node, field.text.as_str())),
            );
        }
    }
    texts
}

/// Returns the terms or ballots that the facts expect servers to be in.
pub(super) fn expected_terms(facts: &[Expectation]) -> impl Iterator<Item = (NodeId, u32)> {
    expected(facts, FieldKey::Round).into_iter().filter_map(|(node, text)| Some((node, text.parse().ok()?)))
}

pub(in crate::lesson) fn expects_to_lead(facts: &[Expectation], node: NodeId) -> bool {
    [FieldKey::Phase, FieldKey::State]
        .into_iter()
        .flat_map(|key| expected(facts, key))
        .any(|(other, text)| other == node && text.eq_ignore_ascii_case("leader"))
        || facts.iter().any(|fact| matches!(fact.wish, Wish::Leaders(leaders) if leaders.contains(node)))
}

fn is_named(value: &Value, name: &str) -> bool {
    normalized(value.as_str()) == name.trim_matches('"')
}

/// Whether the facts can never hold together, unless a disk is lost or an old command is requested again.
pub(super) fn is_impossible(world: &World, facts: &[Expectation]) -> bool {
    facts.iter().any(|fact| fact.is_out_of_reach(world))
        || disagree_on_a_slot(facts)
        || theorems::contradict(world, facts)
        || Outlook::of(world).is_some_and(|outlook| {
            needs_lost_election(world, &outlook, facts)
                || facts.iter().any(|fact| needs_lost_entry(world, &outlook, fact))
        })
}

fn disagree_on_a_slot(facts: &[Expectation]) -> bool {
    let claims = || {
        facts.iter().filter_map(|fact| match &fact.wish {
            Wish::Claim(Claim::ChosenIn(slot, names)) => Some((slot, names)),
            _ => None,
        })
    };
    claims().any(|(slot, names)| claims().any(|(other_slot, others)| slot == other_slot && names != others))
}

fn needs_lost_election(world: &World, outlook: &Outlook<'_>, facts: &[Expectation]) -> bool {
    let reigns = || expected_terms(facts).filter(|&(node, _)| expects_to_lead(facts, node));
    let is_shared =
        |node, term| !world.has_lost_disk() && reigns().any(|other| other.0 != node && other.1 == term);
    let is_past = |(node, term)| world.node(node).promised().is_some_and(|current| current.round > term);
    let has_losing_log = |(node, text): (NodeId, &str)| {
        let last = |terms: Vec<u32>| EntryId {
            term: terms.last().copied().unwrap_or(0),
            index: saturating_u32(terms.len()),
        };
        expects_to_lead(facts, node)
            && TermTable::parse_log(text).is_ok_and(|terms| outlook.are_leaders_ahead_of(last(terms)))
    };
    expected(facts, FieldKey::Log).into_iter().any(has_losing_log)
        || expected_terms(facts).any(is_past)
        || reigns().any(|(node, term)| is_shared(node, term) || !outlook.may_lead(node, term))
}

fn needs_lost_entry(world: &World, outlook: &Outlook<'_>, fact: &Expectation) -> bool {
    let Wish::Claim(Claim::ChosenIn(index, names)) = &fact.wish else { return false };
    let slots = &world.ledger().slots;
    let is_open = slots.page(*index).is_none_or(|page| page.chosen.is_empty());
    is_open
        && names.iter().any(|name| {
            slots.asked.iter().any(|command| is_named(command, name))
                && outlook.is_lost(*index, |entry| is_named(&entry.command, name))
        })
}

/// Whether no moves that the restrictions allow can make the facts hold together.
pub(in crate::lesson) fn is_impossible_under(
    restrictions: &Restrictions,
    start: &Evidence<'_>,
    facts: &[Expectation],
) -> bool {
    let world = start.world;
    let outside_moves = |node| [Event::Wipe(node), Event::Request(node, Value::new(""))];
    world.setup().nodes().flat_map(outside_moves).all(|event| restrictions.forbid(&event))
        && (is_impossible(world, facts)
            || needs_new_command(world, facts)
            || LocalStates::reachable(world, restrictions)
                .is_some_and(|states| facts.iter().any(|fact| !may_hold(&states, start, fact))))
}

/// Whether a Raft server is expected to commit more than it can without another command.
fn needs_new_command(world: &World, facts: &[Expectation]) -> bool {
    let indexes = expected(facts, FieldKey::Commits).into_iter().filter_map(|(_, text)| text.parse().ok());
    let lists =
        expected(facts, FieldKey::Sigma).into_iter().filter(|(_, text)| !means_none(text) && *text != "[]");
    let needed = indexes.chain(lists.map(|(_, text)| saturating_u32(text.split(',').count()))).max();
    let has_clients = world.setup().with_role(Role::Client).next().is_some();
    !has_clients && needed > Some(commit_ceiling_among(world, world.setup().nodes().collect()))
}

fn may_hold(states: &LocalStates, start: &Evidence<'_>, fact: &Expectation) -> bool {
    let may_have = |node: NodeId, fields: &[FieldWish]| {
        states.of(node).any(|state| {
            let world = start.world.with_node(node, state.clone());
            Evidence { world: &world, ..*start }.fields(node, fields).is_none()
        })
    };
    match &fact.wish {
        Wish::Fields(node, fields) => may_have(*node, fields),
        Wish::Leaders(leaders) => {
            leaders.iter().all(|node| states.of(node).any(crate::protocol::Node::leads))
        }
        Wish::Rule(key, node) => states.may_apply(*node, key),
        Wish::Claim(Claim::ChosenIn(slot, names)) => {
            names.iter().all(|name| states.may_choose(start.world, *slot, |value| is_named(value, name)))
        }
        _ => true,
    }
}
