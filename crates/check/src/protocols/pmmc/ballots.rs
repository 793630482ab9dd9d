//! Runs whole ballots of Paxos Made Moderately Complex on the first slot, for the ballot search.

use crate::interface::driver::{BallotDriver, BallotRun, Start};
use protocol::pmmc::{Config, Node};
use protocol::{Act, Cluster, MessageKind, NodeId, Setup, Timer};
use sim::{Event, World};

impl BallotDriver for Config {
    fn clusters(&self) -> Vec<Setup> {
        let cluster = |acceptors| {
            let mut config = self.clone();
            (config.replicas, config.leaders, config.acceptors) = (2, 2, acceptors);
            (config.clients, config.configurations) = (0, 1);
            config
        };
        // Quorum sizes are chosen for a particular number of acceptors.
        let has_fixed_quorums = self.promise_quorum.or(self.accept_quorum).is_some();
        let sizes = if has_fixed_quorums { self.acceptors..=self.acceptors } else { 3..=5 };
        sizes.map(cluster).filter(|config| config.validate().is_ok()).map(Setup::Pmmc).collect()
    }

    fn starts(&self) -> Vec<Start> {
        Start::of_two(self.leader_ids(0))
    }

    fn begin(&self, run: &mut dyn BallotRun, start: &Start) -> Option<()> {
        let leader = start.proposer;
        let highest = self.leader_ids(0).filter_map(|node| run.world().node(node).last_ballot(node)).max();
        // Each restart takes the leader's next round, until it is the highest.
        for _ in 0..=highest.map_or(0, |ballot| ballot.round + 1) {
            if run.world().node(leader).last_ballot(leader).is_some() {
                run.discard_messages();
                run.restart(leader);
            }
            hand_over_command(self, run, start)?;
            take_act(run, leader, |act| matches!(act, Act::Prepare { .. }));
            if run.world().node(leader).last_ballot(leader) > highest {
                // A leader that runs for office at once has sent its first prepares before the search began.
                if self.acceptor_ids(0).all(|node| run.waiting(MessageKind::Prepare, node).is_none()) {
                    run.apply(Event::Fire(leader, Timer::Retransmit))?;
                }
                return Some(());
            }
        }
        None
    }

    fn has_decided(&self, world: &World, node: NodeId) -> bool {
        let protocol::Node::Pmmc(Node::Leader(leader)) = world.node(node) else { return false };
        leader.proposals.get(self.first_slot).is_some_and(|proposal| proposal.is_decided)
    }
}

/// Makes a replica propose the leader's command to it. Each leader has its own replica, if there are enough.
fn hand_over_command(
    config: &Config,
    run: &mut dyn BallotRun,
    Start { proposer, value }: &Start,
) -> Option<()> {
    let (replica, _) =
        config.replica_ids().zip(config.leader_ids(0)).take_while(|pair| pair.1 <= *proposer).last()?;
    if run.apply(Event::Fire(replica, Timer::Retransmit)).is_none() {
        run.apply(Event::Request(replica, value.clone()))?;
        take_act(run, replica, |act| matches!(act, Act::Propose { .. }));
    }
    run.apply(Event::Deliver(run.waiting(MessageKind::Propose, *proposer)?.id))?;
    // With an election for each slot, the proposal would make the other leader start a ballot of its own.
    for rival in config.leader_ids(0).filter(|leader| config.elects_per_slot && leader != proposer) {
        while let Some(packet) = run.waiting(MessageKind::Propose, rival) {
            run.apply(Event::Drop(packet.id))?;
        }
    }
    Some(())
}

/// Takes a node's local step of some kind, unless the node has taken it by itself.
fn take_act(run: &mut dyn BallotRun, node: NodeId, is_wanted: fn(&Act) -> bool) {
    if let Some(act) = run.world().acts(node).into_iter().find(is_wanted) {
        run.apply(Event::Act(node, act));
    }
}
