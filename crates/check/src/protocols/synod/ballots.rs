//! Runs whole ballots of single-decree Paxos for the ballot search.

use crate::interface::driver::{BallotDriver, BallotRun, Start};
use crate::interface::workload::Workload;
use protocol::synod::{Config, Layout};
use protocol::{Act, NodeId, Phase, Setup};
use sim::{Event, World};

impl BallotDriver for Config {
    fn clusters(&self) -> Vec<Setup> {
        self.larger_clusters()
    }

    fn starts(&self) -> Vec<Start> {
        match self.layout {
            Layout::Apart => Start::of_two(self.proposer_ids()),
            Layout::Together => Start::of_each(self.proposer_ids()),
        }
    }

    fn begin(&self, run: &mut dyn BallotRun, Start { proposer, value }: &Start) -> Option<()> {
        let rounds = self.proposer_ids().filter_map(|node| run.world().node(node).last_ballot(node));
        let promises = run.world().ledger().promised.values().copied();
        let round =
            self.next_round(*proposer, rounds.chain(promises).map(|ballot| ballot.round).max().unwrap_or(0))?;
        run.apply(Event::Request(*proposer, value.clone()))?;
        run.apply(Event::Act(*proposer, Act::Prepare { round })).map(drop)
    }

    fn next_act(&self, world: &World, start: &Start) -> Option<Act> {
        world.check(&Event::Act(start.proposer, Act::SendAccept)).ok().map(|()| Act::SendAccept)
    }

    fn has_decided(&self, world: &World, node: NodeId) -> bool {
        world.node(node).phase() == Phase::Chosen
    }
}
