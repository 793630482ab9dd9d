//! Runs whole rounds of Multi-Paxos on the first slot, for the ballot search.

use crate::interface::driver::{BallotDriver, BallotRun, Start};
use protocol::ladder::{Config, Leaders, Takeover};
use protocol::{Act, NodeId, Setup, Timer};
use sim::{Event, World};

/// Whether any server can take over with a higher round, and then lead.
pub(super) fn has_rising_ballots(config: &Config) -> bool {
    config.has_leader
        && config.keeps_slots()
        && config.takeover == Takeover::Prepare
        && config.leaders == Leaders::Rounds
        && config.new_servers() == 0
}

impl BallotDriver for Config {
    fn clusters(&self) -> Vec<Setup> {
        let cluster = |servers| {
            let mut config = self.clone();
            config.servers = servers;
            config.set_clients(0);
            Setup::Ladder(config)
        };
        super::workload::fixed_size(self).map_or(3..=5, |servers| servers..=servers).map(cluster).collect()
    }

    fn starts(&self) -> Vec<Start> {
        Start::of_each(self.server_ids())
    }

    fn begin(&self, run: &mut dyn BallotRun, Start { proposer, value }: &Start) -> Option<()> {
        let highest = self.server_ids().filter_map(|node| run.world().node(node).promised()).max();
        end_leases(run);
        run.apply(Event::Request(*proposer, value.clone()))?;
        // Each timeout takes the server's next round, until it is the highest.
        for _ in 0..=highest.map_or(0, |ballot| ballot.round) {
            run.discard_messages();
            // A leader of textbook Multi-Paxos has no failure detector.
            let prepare = run.world().optional_acts(*proposer).first().map(|&act| Event::Act(*proposer, act));
            run.apply(prepare.unwrap_or(Event::Fire(*proposer, Timer::Detector)))?;
            if run.world().node(*proposer).promised() > highest {
                return Some(());
            }
        }
        None
    }

    fn next_act(&self, world: &World, Start { proposer, value }: &Start) -> Option<Act> {
        let server = world.node(*proposer);
        world.acts(*proposer).into_iter().find(|&act| match act {
            Act::Resend { .. } | Act::Execute { .. } => true,
            Act::Propose { .. } => {
                server.accepted_in(1).is_none()
                    && server.act_value(world.setup(), *proposer, act).as_ref() == Some(value)
            }
            _ => false,
        })
    }

    fn has_decided(&self, world: &World, node: NodeId) -> bool {
        world.node(node).server().is_some_and(|server| server.done > 0)
    }
}

/// Lets every lease and grant end, so that a new ballot can begin. A leader would renew its lease, so it restarts first.
fn end_leases(run: &mut dyn BallotRun) {
    if !run.world().setup().cluster().has_leases() {
        return;
    }
    for leader in run.world().leaders().iter() {
        run.restart(leader);
    }
    for server in run.world().lease_order().to_vec() {
        if let Some(&pending) = run.world().lease_timer(server) {
            run.apply(Event::Fire(server, pending.timer));
        }
    }
}
