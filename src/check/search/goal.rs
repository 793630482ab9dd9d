//! What a search looks for.

use super::canonical::contention;
use crate::check::{Property, judge, lack};
use crate::protocol::{Act, Field, FieldKey, FieldValue, NodeId, NodeSet, Numbering, Role, Setup, Value};
use crate::sim::{Event, World};

/// What a search looks for. It ends at the first world in which one of its goals is reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Goal {
    /// A property is broken.
    Breaks(Property),
    /// This value is chosen; without one, any.
    Chosen(Option<Value>),
    /// A client waits, or where there are none, nothing is chosen or decided; and nothing moves any more unless something
    /// fails, restarts or is mended, or somebody asks again. Who can only propose in vain does not move.
    Stuck,
    /// A fair loop in which nothing is ever chosen. Once it is found, with the number of steps after which it begins; from
    /// there on the run goes once around it.
    Livelock(Option<u32>),
}

impl Goal {
    /// Reads a property's key, `chosen`, `chosen VALUE`, `stuck`, `livelock`, or `livelock STEPS`.
    pub fn parse(text: &str) -> Option<Goal> {
        match text.split_once(' ') {
            Some(("chosen", value)) => Some(Goal::Chosen(Some(Value::new(value)))),
            Some(("livelock", begin)) => begin.parse().ok().map(|begin| Goal::Livelock(Some(begin))),
            Some(_) => None,
            None if text == "chosen" => Some(Goal::Chosen(None)),
            None if text == "stuck" => Some(Goal::Stuck),
            None if text == "livelock" => Some(Goal::Livelock(None)),
            None => Property::named(text).map(Goal::Breaks),
        }
    }

    /// Writes what [`Goal::parse`] reads.
    pub fn write(&self) -> String {
        match self {
            Goal::Breaks(property) => property.key().to_owned(),
            Goal::Chosen(None) => "chosen".to_owned(),
            Goal::Chosen(Some(value)) => format!("chosen {value}"),
            Goal::Stuck => "stuck".to_owned(),
            Goal::Livelock(None) => "livelock".to_owned(),
            Goal::Livelock(Some(begin)) => format!("livelock {begin}"),
        }
    }

    /// Whether the goal applies to a cluster. A search for one that does not would pass without checking anything.
    pub fn fits(&self, setup: &Setup) -> bool {
        match self {
            Goal::Breaks(property) => property.applies_to(setup),
            Goal::Chosen(_) => setup.quorums().is_some(),
            Goal::Stuck => true,
            Goal::Livelock(_) => contention(setup).is_some(),
        }
    }

    /// Whether it asks for nothing but what has happened: then equal ledgers answer alike, whatever the nodes are like.
    pub(super) fn is_of_ledger(&self) -> bool {
        match self {
            Goal::Chosen(_) => true,
            Goal::Breaks(property) => matches!(
                property,
                Property::Agreement
                    | Property::Consistency
                    | Property::Immutability
                    | Property::Validity
                    | Property::LearnedIsChosen
                    | Property::ExecutedIsChosen
                    | Property::PromisesKept
                    | Property::OneValue
                    | Property::SafeProposals
                    | Property::SameDecision
                    | Property::ClientsAgree
                    | Property::SlotAgreement
                    | Property::Linearizable
            ),
            Goal::Stuck | Goal::Livelock(_) => false,
        }
    }

    /// Whether it is reached in a world; a livelock never is, since it takes more than one.
    pub fn is_reached(&self, world: &World) -> bool {
        match self {
            Goal::Breaks(property) => !judge(*property, world).holds(),
            Goal::Chosen(None) => world.ledger().all_chosen().next().is_some(),
            Goal::Chosen(Some(value)) => world.ledger().all_chosen().any(|proposal| proposal.value == *value),
            Goal::Stuck => is_stuck(world),
            Goal::Livelock(_) => false,
        }
    }
}

fn is_stuck(world: &World) -> bool {
    if !is_open(world) {
        return false;
    }
    let has_numbers = world.setup().numbering() != Numbering::Unnumbered;
    let is_in_vain = is_in_vain(world, has_numbers);
    let is_moving = |event: &Event| match event {
        Event::Deliver(id) => world.packet(*id).is_some_and(|packet| !world.is_down(packet.to)),
        Event::Fire(..) => false,
        // Without numbers there is nothing that could be gone on with.
        Event::Act(_, act) => !is_in_vain || has_numbers && !matches!(act, Act::Prepare { .. }),
        _ => true,
    };
    !judge(Property::Durability, world).holds() || !world.progress().iter().any(is_moving)
}

/// Whether nobody who begins anew can get a value chosen, until a node restarts or a link works.
fn is_in_vain(world: &World, has_numbers: bool) -> bool {
    let Some(quorums) = world.setup().quorums() else { return false };
    // Without numbers, what a node has accepted that is down now counts for whoever sends the same value again.
    let is_enough = |accepted: &NodeSet| {
        let counts = |&node: &NodeId| accepted.contains(node) || !world.is_down(node);
        quorums.voters.iter().filter(counts).collect::<NodeSet>().len() >= quorums.accept
    };
    lack(world).is_some() && (has_numbers || !world.ledger().acceptances.values().any(is_enough))
}

/// Whether somebody still waits for something.
fn is_open(world: &World) -> bool {
    let ledger = world.ledger();
    let waits = |node: NodeId| {
        let is_open = |field: &Field| matches!(&field.value, FieldValue::Value(Some(_)));
        world.fields(node).iter().any(|field| field.key == FieldKey::WaitsFor && is_open(field))
    };
    let mut clients = world.setup().with_role(Role::Client).peekable();
    if clients.peek().is_some() {
        return clients.any(waits);
    }
    ledger.chosen.is_empty() && ledger.decisions.is_empty() && world.served() == 0
}
