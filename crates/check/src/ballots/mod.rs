//! The ballot search, which uses the structure of Paxos to cover more ballots and acceptors than the exhaustive search.
//!
//! One transition is a whole ballot (`ballot.rs`), and nodes may restart between ballots. From every state, a fresh
//! ballot must decide with any quorum up (`progress.rs`). No message is late or duplicated; `late.rs` samples such runs.
//!
//! States are merged by a summary that may ignore something relevant (`summary.rs`), so the search can miss a bug. It
//! cannot invent one, because every finding is replayed on the simulator (`finding.rs`).
//!
//! The summary holds each node's *signature*: the part of its state that later ballots depend on. That is the
//! vote in a built-in protocol, and the reaction to a later ballot in a student's code. States whose nodes
//! would send the same messages form a *class*. Every class is visited, and its other states are sampled
//! (`frontier.rs`). The order of the acceptors is ignored, unless a proposer's choice turns out to depend on
//! it.

mod ballot;
mod finding;
mod frontier;
mod late;
mod progress;
mod run;
mod summary;

pub(crate) use finding::stall_after;
pub(crate) use late::with_late_replies;

use super::interface::driver::{BallotDriver, BallotRun, Signature, Start};
use super::{Counterexample, Goal, checks};
use ballot::Ballot;
use frontier::{Frontier, Level};
use progress::FreshBallot;
use protocol::{NodeId, Setup};
use run::{SearchRun, driver};
use serde::{Deserialize, Serialize};
use sim::{SeededRng, World, fingerprint_of};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;
use summary::{Summary, Symmetry};

/// A search of several clusters, one ballot at a time. The caller advances it in slices.
pub struct BallotSearch {
    clusters: VecDeque<Setup>,
    /// The goals; empty for all properties.
    goals: Vec<Goal>,
    checks_progress: bool,
    current: Option<ClusterSearch>,
    /// The proposal that each sequence of reports has led to. In Paxos there is only one.
    choices: BTreeMap<u64, u64>,
    symmetry: Symmetry,
    coverage: BallotCoverage,
}

/// What a ballot search has covered.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BallotCoverage {
    /// The number of states visited.
    pub states: u64,
    /// Whether some states were left out that send the same next messages as a visited one.
    pub is_sampled: bool,
    /// Whether the caller has stopped the search before its end.
    pub is_abandoned: bool,
}

struct ClusterSearch {
    root: World,
    goals: Vec<Goal>,
    starts: Vec<Start>,
    frontier: Frontier,
    /// The keys of the fresh ballots that have been played.
    fresh: BTreeSet<u64>,
    /// The signatures that a restart does not change, each with whether it is an acceptor's.
    stable: BTreeSet<(bool, Signature)>,
    /// The approximate number of simulator steps so far.
    steps: u64,
    rng: SeededRng,
}

impl BallotSearch {
    /// Returns the clusters that the search covers for these rules. There are none for a protocol without ballots.
    pub(crate) fn clusters(setup: &Setup) -> Vec<Setup> {
        checks(setup).ballots.map_or_default(BallotDriver::clusters)
    }

    /// The number of ballots that are covered on a cluster.
    pub fn depth(setup: &Setup) -> u32 {
        match setup.quorums().map_or(0, |quorums| quorums.voters.len()) {
            ..=3 => 5,
            4 | 5 => 4,
            _ => 3,
        }
    }

    /// Creates a search for these goals. Without goals, it checks every property, and that a fresh ballot decides.
    pub fn new(clusters: &[Setup], goals: &[Goal]) -> Self {
        BallotSearch {
            clusters: clusters.iter().filter(|setup| checks(setup).ballots.is_some()).cloned().collect(),
            goals: goals.to_vec(),
            checks_progress: goals.is_empty(),
            current: None,
            choices: BTreeMap::new(),
            symmetry: Symmetry::Merged,
            coverage: BallotCoverage::default(),
        }
    }

    /// Sets whether the search checks that a fresh ballot decides.
    pub(crate) fn check_progress(&mut self, is_checked: bool) {
        self.checks_progress = is_checked;
    }

    /// What the search has covered so far.
    pub(crate) fn coverage(&self) -> BallotCoverage {
        self.coverage
    }

    /// Whether every cluster has been searched.
    pub(crate) fn has_ended(&self) -> bool {
        self.current.is_none() && self.clusters.is_empty()
    }

    /// Visits one state. Returns the failing run that it leads to, if any.
    pub(crate) fn advance(&mut self) -> Option<Counterexample> {
        if self.current.is_none() {
            self.current = self
                .clusters
                .pop_front()
                .map(|cluster| ClusterSearch::new(cluster, &self.goals, self.symmetry));
        }
        let cluster = self.current.as_mut()?;
        let Some((run, summary)) = cluster.frontier.pop(cluster.steps + driver(cluster.root.setup()).work())
        else {
            self.coverage.is_sampled |= cluster.frontier.has_dropped_variants();
            self.current = None;
            return None;
        };
        self.coverage.states += 1;
        cluster.add_restarts(&run, &summary);
        let mut choices = Vec::new();
        let found = cluster.expand(&run, &summary, &mut choices);
        // A choice that depends on more than the reports depends on the acceptors' numbers, so their order matters.
        if choices
            .into_iter()
            .any(|(reports, choice)| *self.choices.entry(reports).or_insert(choice) != choice)
        {
            self.symmetry = Symmetry::Distinct;
        }
        found.or_else(|| self.checks_progress.then(|| cluster.find_stall(&run, &summary))?)
    }
}

impl ClusterSearch {
    fn new(setup: Setup, goals: &[Goal], symmetry: Symmetry) -> Self {
        let goals = if goals.is_empty() {
            checks(&setup).claimed_goals()
        } else {
            goals.iter().filter(|goal| goal.fits(&setup)).cloned().collect()
        };
        let starts = driver(&setup).starts();
        let mut frontier = Frontier::new(BallotSearch::depth(&setup));
        let root = World::new(Rc::new(setup));
        frontier.push(Level::Current, SearchRun::new(&root), Summary::of(&root, symmetry));
        let (fresh, stable) = Default::default();
        ClusterSearch {
            root,
            goals,
            starts,
            frontier,
            fresh,
            stable,
            steps: 0,
            rng: SeededRng::for_search(0),
        }
    }

    /// Returns the state after a node's restart, unless that changes nothing.
    fn restarted(
        &mut self,
        run: &SearchRun,
        summary: &Summary,
        node: NodeId,
    ) -> Option<(SearchRun, Summary)> {
        let key = (summary.acceptors.contains(node), summary.signature(node));
        if self.stable.contains(&key) {
            return None;
        }
        let mut run = run.clone();
        run.restart(node);
        let after = Summary::of(&run.world, summary.symmetry);
        if after.signature(node) == key.1 {
            self.stable.insert(key);
            return None;
        }
        Some((run, after))
    }

    fn add_restarts(&mut self, run: &SearchRun, summary: &Summary) {
        let proposers: Vec<NodeId> = self.starts.iter().map(|start| start.proposer).collect();
        for node in summary.acceptors.iter().chain(proposers) {
            if let Some((run, summary)) = self.restarted(run, summary, node) {
                self.frontier.push(Level::Current, run, summary);
            }
        }
    }

    /// Returns the ways to start a ballot. Of several servers that are alike, only one proposes.
    fn distinct_starts(&self, summary: &Summary) -> Vec<Start> {
        let mut seen = BTreeSet::new();
        let key = |start: &Start| fingerprint_of(&(&start.value, summary.signature(start.proposer)));
        self.starts.iter().filter(|start| seen.insert(key(start))).cloned().collect()
    }

    /// Adds the states after one more ballot, unless one of them reaches a goal.
    fn expand(
        &mut self,
        run: &SearchRun,
        summary: &Summary,
        choices: &mut Vec<(u64, u64)>,
    ) -> Option<Counterexample> {
        if self.frontier.is_at_last_level() {
            return None;
        }
        // A merged state keeps one order of the acceptors. Varying it exposes code that depends on their numbers.
        let mut order: Vec<NodeId> = summary.acceptors.iter().collect();
        if run.world.steps() > 0 {
            self.rng.shuffle(&mut order);
        }
        for start in self.distinct_starts(summary) {
            let mut ballot = Ballot::explore(run.clone(), &start, summary, &order);
            choices.append(&mut ballot.choices);
            ballot.ends.sort_by_cached_key(|end| end.world.steps());
            for mut end in ballot.ends {
                self.steps += 4;
                if let Some(found) = self.violation(&end) {
                    return Some(found);
                }
                end.world.discard_messages();
                let after = Summary::of(&end.world, summary.symmetry);
                // If the proposer remembers this ballot, a restarted one stands for the class. Its calls are cached.
                if self.frontier.is_new_class(&after)
                    && let Some((restarted, summary)) = self.restarted(&end, &after, start.proposer)
                {
                    self.frontier.push(Level::Next, restarted, summary);
                }
                self.frontier.push(Level::Next, end, after);
            }
        }
        None
    }

    fn find_stall(&mut self, run: &SearchRun, summary: &Summary) -> Option<Counterexample> {
        for start in
            self.distinct_starts(summary).iter().filter(|start| !run.deciders.contains(start.proposer))
        {
            for ballot in FreshBallot::all(&run.world, summary, start, &mut self.fresh) {
                let Some(end) = ballot.play(run.clone()) else { continue };
                self.steps += u64::from(end.world.steps() - run.world.steps());
                let stall = || {
                    ballot.has_stalled(&end).then(|| finding::stall(&self.root, &run.events(), &ballot))?
                };
                if let Some(found) = self.violation(&end).or_else(stall) {
                    return Some(found);
                }
            }
        }
        None
    }

    fn violation(&self, run: &SearchRun) -> Option<Counterexample> {
        finding::violation(&self.root, run, self.goals.iter().find(|goal| goal.is_reached(&run.world))?)
    }
}
