//! What can never happen in textbook Multi-Paxos.

use super::Proofs;
use crate::Expectation;
use crate::script::expect::claim::facts::{expected_terms, expects_to_lead};
use protocol::ladder::Config;
use protocol::{MessageKind, NodeId, NodeSet};
use sim::World;

impl Proofs for Config {
    fn safety_rules_out(&self, world: &World, facts: &[Expectation]) -> bool {
        expected_terms(facts)
            .any(|(node, ballot)| expects_to_lead(facts, node) && !may_lead_ballot(world, node, ballot))
    }
}

/// Whether a server of textbook Multi-Paxos leads in a ballot, or may yet get the promises for it.
fn may_lead_ballot(world: &World, node: NodeId, ballot: u32) -> bool {
    let Some((server, quorums)) = world.node(node).server().zip(world.setup().quorums()) else { return true };
    if server.round.round > ballot || server.round.round == ballot && world.node(node).leads() {
        return server.round.round == ballot;
    }
    let is_free = |id: &NodeId| world.node(*id).promised().is_none_or(|promised| promised.round <= ballot);
    let free = world.setup().nodes().filter(|id| world.node(*id).server().is_some()).filter(is_free);
    let promises = world
        .in_flight()
        .iter()
        .filter(|packet| packet.to == node && packet.message.kind() == MessageKind::Promise);
    let supporters: NodeSet =
        free.chain(promises.map(|packet| packet.from)).chain(server.promises.iter()).collect();
    supporters.len() >= quorums.promise
}
