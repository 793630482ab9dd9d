//! The five properties in Figure 3 of the Raft paper. Three are about a whole run, and `sim/ledger/raft.rs` records
//! their violations.

use super::{server, servers};
use crate::{Property, Verdict};
use protocol::raft::{Index, Log, Server};
use protocol::{Fact, Node, NodeId};
use sim::{World, fingerprint_of};

pub(crate) const ALL: [Property; 6] = [
    Property::ElectionSafety,
    Property::LeaderAppendOnly,
    Property::LogMatching,
    Property::LeaderCompleteness,
    Property::StateMachineSafety,
    Property::ExecutedOnce,
];

type Witness = Vec<(&'static str, Fact)>;

pub(crate) fn judge(property: Property, world: &World) -> Verdict {
    let history = &world.ledger().slots.terms;
    let witness = match property {
        Property::ElectionSafety => history.two_leaders.clone(),
        Property::LeaderAppendOnly => {
            servers(world).find_map(|(id, server)| rewritten_entry(world, id, server))
        }
        Property::LogMatching => {
            servers(world).find_map(|b| servers(world).take_while(|a| a.0 < b.0).find_map(|a| mismatch(a, b)))
        }
        Property::LeaderCompleteness => history.lost_entry.clone(),
        Property::StateMachineSafety => history.two_applied.clone(),
        _ => unreachable!("{property:?} is not a property of Raft"),
    };
    witness.map_or(Verdict::Holds, Verdict::Violated)
}

/// Returns a fingerprint of the node state that the properties read.
pub(crate) fn view(node: &Node) -> u64 {
    fingerprint_of(&server(node).map(|state| (&state.log, state.is_leader().then_some(state.current_term))))
}

fn first_difference(a: &Log, b: &Log) -> Option<Index> {
    (1..=a.last().index).find(|&index| a.get(index) != b.get(index))
}

fn rewritten_entry(world: &World, id: NodeId, server: &Server) -> Option<Witness> {
    let written =
        world.ledger().slots.terms.leader_log(server.current_term, id).filter(|_| server.is_leader())?;
    let index = first_difference(written, &server.log)?;
    Some(vec![("node", Fact::Node(id)), ("index", Fact::Count(index))])
}

fn mismatch((a, first): (NodeId, &Server), (b, second): (NodeId, &Server)) -> Option<Witness> {
    let differs = first_difference(&first.log, &second.log)?;
    let mut later = (differs..=first.log.last().index).map(|index| first.log.id(index));
    let shared = later.find(|&id| second.log.contains(id))?;
    Some(vec![
        ("a", Fact::Node(a)),
        ("b", Fact::Node(b)),
        ("index", Fact::Count(shared.index)),
        ("term", Fact::Count(shared.term)),
        ("differs", Fact::Count(differs)),
    ])
}
