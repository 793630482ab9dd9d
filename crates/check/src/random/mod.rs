//! Guided random search, for bugs that lie too deep for the exhaustive search.
//!
//! Each run is a short random walk from a saved state (`walk.rs`). A state is saved if its summary is new or was reached
//! in fewer steps (`summary.rs`, `corpus.rs`), so rare situations become starting points. A failing run is shrunk before
//! it is reported (`check/shrink.rs`). Some runs go on to check progress (`recovery.rs`). Further runs
//! are guided through a change of members (`reconfiguration.rs`), or go deep into clusters with other settings.
//! The same seed gives the same result on every platform.
//!
//! Walks also monitor internal invariants, which fail earlier than the properties. The search continues from
//! such a failure, because a violated property is a counterexample that a student can see.
//!
//! Every finding is a run of the simulator. The walks are only a sample, so finding nothing proves nothing.

mod corpus;
mod path;
mod reconfiguration;
mod recovery;
mod summary;
mod walk;

use super::ballots::stall_after;
use super::properties::invariants::Monitor;
use super::shrink::shrink;
use super::{Counterexample, Goal, Invariant, Violation, checks};
use corpus::Corpus;
use path::{Move, Path};
use protocol::Setup;
use recovery::{Recovery, shrink_stall};
use serde::{Deserialize, Serialize};
use sim::{Event, SeededRng, World};
use std::ops::Range;
use std::rc::Rc;
use summary::Summary;
pub(super) use walk::Scope;
use walk::Walk;

/// The maximum number of steps in a walk.
const WALK_STEPS: u32 = 30;
/// The walks on one cluster after which its corpus starts afresh. The states saved first can crowd out those that lead to a bug.
const RESTART_WALKS: u64 = 10_000;
/// Progress is checked after one walk in this many on each cluster.
const WALKS_PER_RECOVERY: u64 = 100;
/// The number of times that such a run recovers, with another walk in between.
const RECOVERIES: u32 = 3;
/// A run through a reconfiguration follows one walk in this many.
const WALKS_PER_RECONFIGURATION: u64 = 8;
/// A long run on a variant follows one walk in this many.
const WALKS_PER_LONG_RUN: u64 = 32;
/// The number of walks in a long run. A single decree has less to reach than a log.
const LONG_RUN_WALKS: u32 = 3;
const LONG_RUN_WALKS_WITH_LOG: u32 = 8;
/// Progress is checked after this many long runs in a thousand.
const LONG_RUN_RECOVERIES: u32 = 100;

/// A seeded random search of one or more clusters, which the caller can advance in slices.
pub struct RandomSearch {
    targets: Vec<Target>,
    /// The targets that get walks, and those that get runs through a reconfiguration, by index.
    walked: Vec<usize>,
    reconfigured: Vec<usize>,
    /// The targets that get long runs.
    variants: Range<usize>,
    seed: u64,
    rng: SeededRng,
    runs_max: u64,
    /// Chooses the faults of the progress checks, if there are any. They leave the other runs as they are.
    recovery_rng: Option<SeededRng>,
    scope: Scope,
    /// Whether a violated invariant is only a lead, and no finding by itself. That is so for a student's code.
    needs_property: bool,
    /// The run that found the latest violated invariant.
    last_lead: Option<u64>,
    progress: RandomProgress,
    /// A violated invariant from which the search is trying to reach a violated property.
    suspect: Option<Suspect>,
    /// The violated invariants that led to no violated property. The first is reported if the search finds nothing
    /// else.
    dead_ends: Vec<(usize, Path, Invariant)>,
    /// The target, final state and path of the last walk, if it did not fail.
    latest: Option<(usize, World, Path)>,
    found: Option<Counterexample>,
}

/// Statistics of a random search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RandomProgress {
    /// The number of walks.
    pub runs: u64,
    /// The number of steps in all walks.
    pub steps: u64,
}

/// One cluster under test.
struct Target {
    root: World,
    goals: Vec<Goal>,
    checks_invariants: bool,
    /// One corpus for the first open slot of a log and one for the next, or else a single one.
    corpora: Vec<Corpus>,
    /// The number of walks on this cluster.
    walks: u64,
}

impl Target {
    fn new(root: World, goals: &[Goal]) -> Self {
        let setup = root.setup();
        let checks_invariants = goals.is_empty();
        let goals = if checks_invariants {
            checks(setup).claimed_goals()
        } else {
            goals.iter().filter(|goal| goal.fits(setup)).cloned().collect()
        };
        let open = setup.first_slot().map(|first| first + root.served());
        let slots = [Some(open), open.map(|slot| Some(slot + 1))].into_iter().flatten();
        let corpora = slots.map(|slot| Corpus::new(root.clone(), Path::default(), slot)).collect();
        let checks_invariants = checks_invariants || setup.script().is_some();
        Target { root, goals, checks_invariants, corpora, walks: 0 }
    }
}

struct Suspect {
    target: usize,
    path: Path,
    invariant: Invariant,
    /// The saved states after the invariant violation.
    successors: Corpus,
    runs_left: u32,
}

/// The final state and path of a walk.
struct Ending {
    world: World,
    path: Path,
    violation: Option<Violation>,
}

impl RandomSearch {
    /// The default seed.
    pub const SEED: u64 = 1;
    /// The default number of runs.
    pub const RUNS: u64 = 400_000;
    /// The number of runs spent on extending an invariant violation to a property violation, and the number of
    /// attempts.
    const FOLLOW_UP_RUNS: u32 = 4_000;
    const FOLLOW_UPS_MAX: usize = 5;
    /// The number of runs spent on a lead. Safe code may break an invariant all the time, so as many other runs follow.
    const LEAD_RUNS: u32 = 300;

    /// Creates a search that divides its runs among these states. Without goals, it checks every property and
    /// invariant.
    pub fn new(roots: Vec<World>, goals: &[Goal], seed: u64, runs: u64) -> Self {
        let targets: Vec<Target> = roots.into_iter().map(|root| Target::new(root, goals)).collect();
        let needs_property = targets.iter().any(|target| target.root.setup().script().is_some());
        let found = targets.iter().find_map(|Target { root, goals, .. }| {
            let goal = goals.iter().find(|goal| goal.is_reached(root))?;
            Some(Counterexample {
                root: root.clone(),
                events: Vec::new(),
                violation: Violation::Goal(goal.clone()),
            })
        });
        let can_reconfigure =
            |&index: &usize| checks(targets[index].root.setup()).workload.reconfiguration().is_some();
        let reconfigured: Vec<usize> = (0..targets.len()).filter(can_reconfigure).collect();
        // Few walks get as far as the new members, so one such cluster is enough for them.
        let walked =
            (0..targets.len()).filter(|index| !can_reconfigure(index) || *index == reconfigured[0]).collect();
        RandomSearch {
            walked,
            reconfigured,
            variants: 0..0,
            runs_max: if targets.is_empty() { 0 } else { runs },
            targets,
            seed,
            rng: SeededRng::for_search(seed),
            progress: RandomProgress::default(),
            recovery_rng: None,
            scope: Scope::default(),
            needs_property,
            last_lead: None,
            suspect: None,
            dead_ends: Vec::new(),
            latest: None,
            found,
        }
    }

    /// Also checks progress, in the protocols that promise it. This has no effect on a search with goals.
    #[must_use]
    pub fn with_progress_checks(self) -> Self {
        RandomSearch { recovery_rng: Some(SeededRng::for_search(!self.seed)), ..self }
    }

    /// Adds clusters that get fewer but longer runs. The other runs stay as they are.
    #[must_use]
    pub fn with_variants(mut self, clusters: &[Setup], goals: &[Goal]) -> Self {
        let first = self.targets.len();
        self.targets.extend(Self::roots(clusters).into_iter().map(|root| Target::new(root, goals)));
        RandomSearch { variants: first..self.targets.len(), ..self }
    }

    #[must_use]
    pub(crate) fn with_scope(self, scope: Scope) -> Self {
        RandomSearch { scope, ..self }
    }

    /// Whether [progress checks](Self::with_progress_checks) apply to a cluster.
    pub fn checks_progress(setup: &Setup) -> bool {
        checks(setup).workload.promises_progress(&World::new(Rc::new(setup.clone())), setup.nodes().collect())
    }

    /// Returns this cluster and larger ones with the same rules, which expose rare bugs.
    pub fn clusters(setup: &Setup) -> Vec<Setup> {
        Self::with_larger(setup, setup)
    }

    /// Returns `first`, followed by larger clusters with the rules of `rules`.
    pub(super) fn with_larger(first: &Setup, rules: &Setup) -> Vec<Setup> {
        let larger = checks(rules).workload.larger_clusters().into_iter().filter(|other| other != first);
        std::iter::once(first.clone()).chain(larger).collect()
    }

    /// Returns the initial states of these clusters.
    pub fn roots(clusters: &[Setup]) -> Vec<World> {
        clusters.iter().map(|setup| World::new(Rc::new(setup.clone()))).collect()
    }

    /// Whether the protocol is correct only if every silent node has crashed. If so, the search respects that
    /// assumption.
    pub fn assumes_accurate_timeouts(setup: &Setup) -> bool {
        checks(setup).workload.assumes_accurate_timeouts()
    }

    /// Whether these events satisfy the protocol's assumptions.
    pub fn admits(root: &World, events: &[Event]) -> bool {
        let workload = checks(root.setup()).workload;
        let mut world = root.clone();
        events.iter().all(|event| workload.admits(&world, event) && world.apply(event).is_ok())
    }

    /// Whether the search can look for this goal. Goals about progress need bounds on faults.
    pub fn supports(goal: &Goal) -> bool {
        !matches!(goal, Goal::Stuck | Goal::Livelock(_))
    }

    /// Performs up to this many runs. Returns whether the search has ended.
    pub fn advance(&mut self, runs: u32) -> bool {
        for _ in 0..runs {
            if self.has_ended() {
                break;
            }
            match self.suspect.take() {
                Some(suspect) => self.follow_up(suspect),
                None => self.explore(),
            }
            self.progress.runs += 1;
            if self.found.is_none() && self.progress.runs.is_multiple_of(WALKS_PER_RECONFIGURATION) {
                self.reconfigure();
            }
            if self.found.is_none()
                && self.suspect.is_none()
                && self.progress.runs.is_multiple_of(WALKS_PER_LONG_RUN)
            {
                self.run_variant();
            }
            if self.found.is_none()
                && !self.needs_property
                && (self.has_ended() || self.dead_ends.len() == Self::FOLLOW_UPS_MAX)
                && let Some((target, path, invariant)) = self.dead_ends.first().cloned()
            {
                self.report(target, &path, Violation::Invariant(invariant));
            }
        }
        self.has_ended()
    }

    /// Runs the search to completion.
    pub fn run(mut self) -> (Option<Counterexample>, RandomProgress) {
        while !self.advance(u32::MAX) {}
        (self.found, self.progress)
    }

    /// The failing run, once one has been found.
    pub fn counterexample(&self) -> Option<&Counterexample> {
        self.found.as_ref()
    }

    /// The statistics so far.
    pub fn progress(&self) -> RandomProgress {
        self.progress
    }

    /// Whether the search has found a counterexample or used all its runs.
    pub fn has_ended(&self) -> bool {
        self.found.is_some() || (self.suspect.is_none() && self.progress.runs >= self.runs_max)
    }

    /// Tries a fresh ballot after the last run, and returns a failing run if it stalls.
    pub(crate) fn find_stall(&mut self, rng: &mut SeededRng) -> Option<Counterexample> {
        let (target, end, path) = self.latest.take()?;
        let root = &self.targets[target].root;
        stall_after(root, &end, || path.events(root), rng)
    }

    /// Guides one run through a reconfiguration, if a cluster has one. Its random numbers leave the walks as they are.
    fn reconfigure(&mut self) {
        if self.reconfigured.is_empty() {
            return;
        }
        let rng = &mut SeededRng::for_search(self.seed.rotate_left(32) ^ self.progress.runs);
        let index = *rng.pick(&self.reconfigured).expect("there is such a target");
        let Target { root, goals, checks_invariants, .. } = &self.targets[index];
        let checks_progress = *checks_invariants && self.recovery_rng.is_some();
        let (path, violation) = reconfiguration::guided_run(root, goals, checks_progress, rng);
        self.progress.steps += path.len() as u64;
        if let Some(violation) = violation {
            self.report(index, &path, violation);
        }
    }

    /// Plays one long run on a variant. What sets those apart, such as garbage collection, begins only after several slots.
    fn run_variant(&mut self) {
        if self.variants.is_empty() {
            return;
        }
        let rng = &mut SeededRng::for_search(self.seed.rotate_left(16) ^ !self.progress.runs);
        let index = rng.within(self.variants.start..=self.variants.end - 1);
        let Target { root, goals, checks_invariants, .. } = &self.targets[index];
        let steps = &mut self.progress.steps;
        let mut ending = Ending { world: root.clone(), path: Path::default(), violation: None };
        let walks =
            if root.setup().first_slot().is_some() { LONG_RUN_WALKS_WITH_LOG } else { LONG_RUN_WALKS };
        for _ in 0..walks {
            let Ending { world, path, violation: None } = ending else { break };
            ending =
                walk(&mut Corpus::new(world, path, None), goals, *checks_invariants, self.scope, rng, steps);
        }
        let checks_progress =
            *checks_invariants && self.recovery_rng.is_some() && Self::checks_progress(root.setup());
        if checks_progress && rng.occurs(LONG_RUN_RECOVERIES) {
            ending = recover_repeatedly(ending, goals, rng, steps);
        }
        if ending.violation.is_some() {
            self.conclude(index, ending, None);
        }
    }

    fn explore(&mut self) {
        let turn = usize::try_from(self.progress.runs % self.walked.len() as u64)
            .expect("the turn is below the number of targets");
        let index = self.walked[turn];
        let Target { root, goals, checks_invariants, corpora, walks } = &mut self.targets[index];
        *walks += 1;
        if walks.is_multiple_of(RESTART_WALKS) {
            for corpus in corpora.iter_mut() {
                *corpus = Corpus::new(root.clone(), Path::default(), corpus.slot);
            }
        }
        // Most bugs show in the first slot, so the next one gets a quarter of the runs.
        let focus = usize::from(self.rng.up_to(3) == 0).min(corpora.len() - 1);
        let corpus = &mut corpora[focus];
        let is_resting =
            self.last_lead.is_some_and(|run| self.progress.runs < run + 2 * u64::from(Self::LEAD_RUNS));
        let is_monitored = *checks_invariants && !is_resting;
        let mut ending =
            walk(corpus, goals, is_monitored, self.scope, &mut self.rng, &mut self.progress.steps);
        if let Some(rng) = &mut self.recovery_rng
            && *checks_invariants
            && walks.is_multiple_of(WALKS_PER_RECOVERY)
            && Self::checks_progress(root.setup())
        {
            ending = recover_repeatedly(ending, goals, rng, &mut self.progress.steps);
        }
        let slot = corpus.slot;
        self.conclude(index, ending, slot);
    }

    /// Reports a run's violation, or follows it up if it concerns only an invariant.
    fn conclude(&mut self, index: usize, ending: Ending, slot: Option<u32>) {
        match ending {
            Ending { world, path, violation: Some(Violation::Invariant(invariant)) } => {
                let successors = Corpus::new(world, path.clone(), slot);
                let runs_left = if self.needs_property { Self::LEAD_RUNS } else { Self::FOLLOW_UP_RUNS };
                self.last_lead = Some(self.progress.runs);
                self.suspect = Some(Suspect { target: index, path, invariant, successors, runs_left });
            }
            Ending { path, violation: Some(violation), .. } => self.report(index, &path, violation),
            Ending { world, path, violation: None } => self.latest = Some((index, world, path)),
        }
    }

    /// Continues from a violated invariant. A violated property is a better counterexample, because the safety panel
    /// shows it.
    fn follow_up(&mut self, mut suspect: Suspect) {
        let goals = &self.targets[suspect.target].goals;
        let corpus = &mut suspect.successors;
        match walk(corpus, goals, false, self.scope, &mut self.rng, &mut self.progress.steps) {
            Ending { path, violation: Some(violation), .. } => self.report(suspect.target, &path, violation),
            _ if suspect.runs_left == 0 => {
                self.dead_ends.push((suspect.target, suspect.path, suspect.invariant));
            }
            _ => self.suspect = Some(Suspect { runs_left: suspect.runs_left - 1, ..suspect }),
        }
    }

    fn report(&mut self, target: usize, path: &Path, violation: Violation) {
        let root = self.targets[target].root.clone();
        let events = path.events(&root);
        let events = if violation == Violation::NoProgress {
            shrink_stall(&root, &events)
        } else {
            shrink(&root, &events, &violation)
        };
        self.found = Some(Counterexample { root, events, violation });
    }
}

/// Lets a run recover from its faults several times. Each recovery extends the log, so the later ones reach states that no
/// short walk does, such as a server that returns after a reconfiguration.
fn recover_repeatedly(mut ending: Ending, goals: &[Goal], rng: &mut SeededRng, steps: &mut u64) -> Ending {
    for _ in 0..RECOVERIES {
        let Ending { world, path, violation: None } = ending else { return ending };
        let mut recovery = Recovery::new(world, path);
        recovery.inject_last_faults(rng);
        let faults = recovery.path.share();
        let has_stalled = recovery.stalls();
        let Recovery { world, path, .. } = recovery;
        *steps += (path.len() - faults.len()) as u64;
        ending = match goals.iter().find(|goal| goal.is_reached(&world)) {
            Some(goal) => Ending { world, path, violation: Some(Violation::Goal(goal.clone())) },
            None if has_stalled => Ending { world, path: faults, violation: Some(Violation::NoProgress) },
            None => walk(&mut Corpus::new(world, path, None), goals, true, Scope::default(), rng, steps),
        };
    }
    ending
}

/// Runs one walk from a saved state, saving new states along the way.
fn walk(
    corpus: &mut Corpus,
    goals: &[Goal],
    checks_invariants: bool,
    scope: Scope,
    rng: &mut SeededRng,
    steps: &mut u64,
) -> Ending {
    let (mut world, mut path) = corpus.pick(rng);
    let setup = Rc::clone(world.setup());
    let workload = checks(&setup).workload;
    let mut summary = Summary::of(&world, corpus.slot, workload);
    let mut walk = Walk::new(&world, workload, scope, rng);
    let mut monitor = checks_invariants.then(|| Monitor::new(&world));
    let reached = |world: &World, is_due: &dyn Fn(&Goal) -> bool| {
        goals.iter().find(|goal| is_due(goal) && goal.is_reached(world)).cloned().map(Violation::Goal)
    };
    let mut violation = None;
    for _ in 0..WALK_STEPS {
        let (step, taken) = match walk.next(&world, &path, rng) {
            Some(Move::Event(event, _)) => {
                let step = world.apply(&event).expect("a walk takes enabled events");
                let taken = Move::Event(event, step.consumed.clone());
                (step, taken)
            }
            Some(Move::Redelivery(packet)) => (world.redeliver(&packet), Move::Redelivery(packet)),
            None => break,
        };
        *steps += 1;
        path.push(taken);
        walk.update(&world, &step);
        let has_changed = summary.update(&world, &step);
        violation = reached(&world, &|goal| !goal.is_ledger_only() && (has_changed || !goal.is_safety()))
            .or_else(|| monitor.as_mut()?.check(&world, &step).map(Violation::Invariant));
        if violation.is_some() {
            break;
        }
        if has_changed {
            corpus.offer(&summary.nodes(&world), &world, &mut path);
        }
    }
    // The ledger is cumulative, so its properties need to be checked only at the end of the walk.
    let violation = reached(&world, &|_| true).or(violation);
    Ending { world, path, violation }
}
