//! The work that the ladder's servers and clients wait for, and the gap that can block it for good.

use crate::interface::backlog::{Backlog, running};
use protocol::ladder::{self, Config, Server};
use protocol::{Cluster, Context, Message, MessageKind, Node, NodeId, Sequence, Value};
use sim::World;

/// The servers that are up and have not retired.
pub(super) fn active_servers<'a>(
    config: &Config,
    world: &'a World,
) -> impl Iterator<Item = (NodeId, &'a Server)> {
    let running = config.server_ids().filter(|&id| !world.is_down(id));
    let servers = running.filter_map(|id| Some((id, world.node(id).server()?)));
    servers.filter(|&(me, server)| !server.has_retired(Context { config, me }))
}

fn awaited(node: &Node) -> Option<&Value> {
    if let Node::Ladder(ladder::Node::Client(client)) = node { client.waits_for.as_ref() } else { None }
}

impl Backlog for Config {
    fn is_outstanding(&self, world: &World) -> bool {
        let executed = || world.setup().nodes().filter_map(|id| world.node(id).executed());
        // A single instance serves one request, and no other is expected to be executed.
        let is_full = self.is_single_decree && world.served() > 0;
        let has_work = |(me, server): (NodeId, &Server)| {
            // A server outside the configuration cannot propose its requests.
            let may_lead = || server.members(Context { config: self, me }).contains(me);
            server.executed.len() < world.served() || !is_full && !server.pending.is_empty() && may_lead()
        };
        let is_due = |request| !is_full || executed().any(|all| all.contains(request));
        active_servers(self, world).any(has_work) || running(world).filter_map(awaited).any(is_due)
    }

    fn completed(&self, node: &Node) -> u32 {
        match node {
            Node::Ladder(ladder::Node::Client(client)) => client.waits_for.is_none().into(),
            // A no-op can complete a configuration, and so make progress possible.
            Node::Ladder(ladder::Node::Server(server)) if self.new_servers() > 0 => server.done,
            _ => node.executed().map_or(0, Sequence::len),
        }
    }

    /// Without no-ops, only a new request can fill a slot that has no vote. If every known request is chosen in a later
    /// slot, each leader with a higher ballot adopts it there, and has nothing to propose for the gap.
    fn is_blocked(&self, world: &World) -> bool {
        let finds_choices = self.adopts_reports() && self.quorums().is_some_and(|quorums| quorums.meet());
        if self.fills_gaps() || !finds_choices || self.new_servers() > 0 || world.has_lost_disk() {
            return false;
        }
        let next_slots = active_servers(self, world).map(|(_, server)| server.done + 1);
        let Some(slot) = next_slots.min() else { return false };
        let gap = Gap { config: self, world, slot };
        gap.has_no_known_value() && gap.holds_back_all_requests()
    }
}

/// The messages on their way to nodes that are up.
fn arriving(world: &World) -> impl Iterator<Item = &Message> {
    world.in_flight().iter().filter(|packet| !world.is_down(packet.to)).map(|packet| &packet.message)
}

/// The first slot that some active server has not executed.
struct Gap<'a> {
    config: &'a Config,
    world: &'a World,
    slot: u32,
}

impl Gap<'_> {
    fn servers(&self) -> impl Iterator<Item = (NodeId, &Server)> {
        active_servers(self.config, self.world)
    }

    /// Whether nothing is chosen for the gap, and no server or message can supply a value for it.
    fn has_no_known_value(&self) -> bool {
        let gap = self.slot;
        let knows_nothing = |server: &Server| {
            server.accepted.get(gap).is_none()
                && server.reports.get(gap).is_none()
                && server.resend.get(&gap).is_none()
                && server.owed.is_empty()
        };
        let mentions_gap = |message: &Message| {
            message.slot() == Some(gap) || message.reported_slots().any(|slot| slot == gap)
        };
        self.servers().all(|(_, server)| knows_nothing(server))
            && self.world.ledger().slots.page(gap).is_none_or(|page| page.chosen.is_empty())
            && !arriving(self.world).any(mentions_gap)
    }

    /// Whether no request at a server, in the network or at a client can be proposed for the gap.
    fn holds_back_all_requests(&self) -> bool {
        let pending = self.servers().flat_map(|(_, server)| {
            let requests = server.pending.iter().map(|request| &request.value);
            requests.filter(move |request| !self.is_placed_later(server, request))
        });
        let sent = arriving(self.world)
            .filter(|message| message.kind() == MessageKind::Request)
            .filter_map(Message::request);
        let at_clients = running(self.world).filter_map(awaited);
        pending.chain(sent).chain(at_clients).all(|request| self.holds_back(request))
    }

    /// Whether a request waits to be executed in a later slot, where it is chosen and every leader adopts it.
    fn holds_back(&self, request: &Value) -> bool {
        let later_slots = self.world.ledger().slots.pages().skip(self.slot as usize + 1);
        let is_adopted = later_slots.flat_map(|page| &page.chosen).any(|choice| {
            // Phase 1 of a lower ballot need not find the chosen value.
            let may_miss_choice = |(id, server): (NodeId, &Server)| {
                server.round < choice.ballot && (server.is_candidate() || self.world.node(id).leads())
            };
            choice.value == *request && !self.servers().any(may_miss_choice)
        });
        is_adopted && self.servers().all(|(_, server)| !server.executed.contains(request))
    }

    /// A server does not propose a request that it has voted for. If no other value was proposed for that
    /// slot, nothing can replace the vote.
    fn is_placed_later(&self, server: &Server, request: &Value) -> bool {
        let is_uncontested = |slot| {
            let page = self.world.ledger().slots.page(slot);
            page.is_some_and(|page| page.issued.iter().all(|proposal| proposal.value == *request))
        };
        server
            .accepted
            .iter()
            .any(|(slot, vote)| slot > self.slot && vote.request.value == *request && is_uncontested(slot))
    }
}
