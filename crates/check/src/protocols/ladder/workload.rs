//! The ladder's clusters, commands and invariants for the random search.

use crate::Invariant;
use crate::interface::workload::{Reconfiguration, VALUES, Workload, variants_of};
use protocol::ladder::textbook::{RECONFIGURE, ReadState};
use protocol::ladder::{Config, Executes, NO_OP, Rung, Takeover};
use protocol::{Cluster, Context, MessageKind, NodeId, NodeSet, Quorums, Sequence, Setup, Value};
use sim::{Event, Packet, Step, World, fingerprint_of};
use std::rc::Rc;

/// The number of servers, if the rung or its quorums are designed for one. The rung `five-servers` shows what goes wrong with more.
pub(super) fn fixed_size(config: &Config) -> Option<u8> {
    if !super::textbook::can_resize(config)
        || config.quorums().is_some_and(|quorums| quorums != Quorums::majority(quorums.voters))
    {
        return Some(config.servers);
    }
    let trusts_accepts = config.rung < Rung::FiveServers
        && config.executes == Executes::OnAccept
        && config.takeover != Takeover::Never;
    (trusts_accepts || config.rung == Rung::SingleServer).then(|| Config::of_rung(config.rung).servers)
}

/// Sums up how close a leader is to a stale read, so that the search returns to such states.
fn exposure(config: &Config, world: &World, me: NodeId, state: &ReadState) -> u64 {
    let Some(server) = world.node(me).server().filter(|_| world.node(me).leads()) else {
        return state.grant.is_some().into();
    };
    let mut answered = world.ledger().calls.iter().filter(|call| call.answer.is_some());
    let misses_write =
        answered.any(|call| !config.is_read(&call.command) && !server.executed.contains(&call.command));
    let is_reply = |packet: &Rc<Packet>| (packet.to, packet.message.kind()) == (me, MessageKind::Ack);
    let has_support = state.holds_lease(Context { config, me }) || world.in_flight().iter().any(is_reply);
    fingerprint_of(&(has_support, world.is_deposed(me), misses_write))
}

impl Workload for Config {
    fn larger_clusters(&self) -> Vec<Setup> {
        if self.is_textbook() {
            return super::textbook::larger_clusters(self);
        }
        let cluster = |(servers, clients): (u8, u8)| {
            let mut config = self.clone();
            (config.servers, config.requests) = (servers, if clients > 0 { 2 } else { self.requests });
            config.set_clients(clients);
            Setup::Ladder(config)
        };
        if let Some(servers) = fixed_size(self) {
            return [(servers, 0), (servers, 2)].map(cluster).into();
        }
        [(4, 0), (5, 0), (5, 2)].map(cluster).into()
    }

    fn variants(&self) -> Vec<Setup> {
        let changes: &[&str] = if self.is_textbook() {
            &[
                "begins=nobody",
                "reads=confirmed&clients=2&operations=Put k new; Get k",
                "reads=lease&clients=2&operations=Put k new; Get k",
            ]
        } else {
            &["begins=nobody&one-at-a-time=no"]
        };
        variants_of(self.larger_clusters().first(), changes)
    }

    fn commands(&self, world: &World) -> Vec<&'static str> {
        /// More concurrent calls make the linearizability check slow.
        const CALLS_MAX: usize = 6;
        let mut commands = match self.has_operations() {
            false => VALUES.to_vec(),
            true if world.ledger().calls.len() < CALLS_MAX && self.has_leader_reads() => {
                vec!["Get k", "Append k x"]
            }
            true if world.ledger().calls.len() < CALLS_MAX => vec!["Get k", "Append k x", NO_OP],
            true => Vec::new(),
        };
        if self.new_servers() > 0 {
            commands.extend([RECONFIGURE; 2]);
        }
        commands
    }

    fn reconfiguration(&self) -> Option<Reconfiguration> {
        let leaving: NodeSet = self.server_ids().filter(|&id| !self.second_members().contains(id)).collect();
        (!leaving.is_empty()).then(|| Reconfiguration { command: Value::new(RECONFIGURE), leaving })
    }

    /// The deck's rungs promise nothing, because a server cannot ask for a slot that it has missed.
    ///
    /// The old members may leave once a running server has executed their last slot.
    fn promises_progress(&self, world: &World, running: NodeSet) -> bool {
        let quorum = self.promise_quorum().max(self.accept_quorum());
        let has_quorum = |members: NodeSet| members.intersection(running).len() >= quorum;
        let has_moved_on = |me: NodeId| {
            world
                .node(me)
                .server()
                .is_some_and(|server| server.members(Context { config: self, me }) != self.first_members())
        };
        self.has_commit_index()
            && !world.has_lost_disk()
            && has_quorum(self.second_members())
            && (has_quorum(self.first_members()) || running.iter().any(has_moved_on))
    }

    fn admits(&self, world: &World, event: &Event) -> bool {
        world.keeps_lease_order(event)
    }

    fn catches_up_when_idle(&self) -> bool {
        true
    }

    /// Only a server whose ballot is its name can prepare a ballot in which it has already proposed.
    fn detail(&self, world: &World, node: NodeId) -> u64 {
        if let Some(state) = world.node(node).read_state() {
            return exposure(self, world, node, state);
        }
        let Some(server) = world.node(node).server().filter(|server| server.is_candidate()) else { return 0 };
        // The server's own log cannot tell: a command that it learns replaces its vote.
        let mut issued = world.ledger().slots.pages().flat_map(|page| &page.issued);
        if !issued.any(|proposal| proposal.ballot == server.round) {
            return 0;
        }
        let is_promised =
            |packet: &&Rc<Packet>| (packet.to, packet.message.kind()) == (node, MessageKind::Promise);
        let arriving: NodeSet =
            world.in_flight().iter().filter(is_promised).map(|packet| packet.from).collect();
        server.promises.union(arriving).len().min(self.promise_quorum()).into()
    }

    /// Checks that the log still holds the commands that the server has executed.
    fn broken_invariant(&self, world: &World, step: &Step) -> Option<Invariant> {
        let server = world.node(step.place()?).server().filter(|_| self.keeps_slots())?;
        let logged = (1..=server.done).filter_map(|slot| Some(&server.accepted.get(slot)?.request.value));
        let executed = Sequence::values(&server.executed);
        let mut distinct = Vec::with_capacity(executed.len());
        for command in logged {
            if !distinct.contains(&command) && !self.is_filler(command) {
                distinct.push(command);
            }
        }
        (distinct != executed).then_some(Invariant::ExecutedIsFinal)
    }
}
