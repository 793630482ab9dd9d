//! Runs whole ballots of a student's code for the ballot search.

use crate::interface::driver::{BallotDriver, BallotRun, Signature, Start};
use protocol::script::Config;
use protocol::{Act, Cluster, Context, NodeId, Role, Setup};
use sim::{Event, World};

/// The first ballot is 8 or 9. The ballots then cross from 9 to 10, where the keys of a map sort differently from numbers.
const FIRST_ROUND: u32 = 8;
/// A round above all those of the search.
const LATER_ROUND: u32 = 25;
/// The interpreter's work that takes about as long as a step of the simulator.
const WORK_PER_STEP: u64 = 8;

impl BallotDriver for Config {
    fn clusters(&self) -> Vec<Setup> {
        [3, 4, 5].map(|acceptors| Setup::Script(self.resized(2, acceptors))).into()
    }

    fn starts(&self) -> Vec<Start> {
        Start::of_two((0..2).map(NodeId).filter(|&node| self.role(node) == Role::Proposer))
    }

    fn begin(&self, run: &mut dyn BallotRun, &Start { proposer, .. }: &Start) -> Option<()> {
        let used = run.world().setup().nodes().filter_map(|node| run.world().node(node).last_ballot(node));
        let round =
            self.round_from(proposer, used.map(|ballot| ballot.round + 1).max().unwrap_or(FIRST_ROUND));
        run.apply(Event::Act(proposer, Act::Prepare { round })).map(drop)
    }

    fn has_decided(&self, world: &World, node: NodeId) -> bool {
        world.node(node).script().is_some_and(|process| process.decided().is_some())
    }

    /// The host cannot tell which fields matter, so it tries how the node would begin a later ballot.
    fn signature(&self, world: &World, node: NodeId) -> Signature {
        let context = Context { config: self, me: node };
        let trial = world.node(node).script().map(|process| process.try_ballot(context, LATER_ROUND));
        let (effects, states) = trial.unwrap_or_default();
        Signature { visible: effects, hidden: states }
    }

    fn work(&self) -> u64 {
        self.program().work() / WORK_PER_STEP
    }
}
