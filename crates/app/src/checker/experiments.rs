//! Opens the clusters of experiments.

use crate::{CheckAction, Checker, Effect, Session};
use check::{Bounds, Experiment, Goal};
use protocol::Setup;
use protocol::synod::Config;
use sim::History;

impl Checker {
    /// The experiment that the sandbox was opened for, as long as its cluster is unchanged.
    pub fn experiment_in(&self, session: &Session) -> Option<&'static Experiment> {
        let setup = session.history.world().setup();
        self.experiment.filter(|experiment| experiment.setup().is_ok_and(|preset| preset == **setup))
    }

    /// Sets up a cluster with a rule switched off, and the search that finds the consequence.
    pub(super) fn try_experiment(&mut self, key: &str) -> Option<Effect> {
        let experiment = Experiment::named(key)?;
        let effect = self.start_over(experiment.start().ok()?);
        self.experiment = Some(experiment);
        self.bounds = experiment.bounds();
        self.goal = experiment.goal().map_or_default(|goal| goal.write());
        Some(effect)
    }

    /// Searches a cluster of two proposers and one acceptor for a loop in which no value is ever chosen.
    pub(super) fn refute(&mut self) -> Vec<Effect> {
        let start = self.start_over(History::new(Setup::Synod(Config::apart(2, 1, 0)).into()));
        self.bounds = Bounds { depth: 1_000, ..Bounds::default() };
        self.goal = Goal::Livelock(None).write();
        vec![start, Effect::request(CheckAction::Begin { is_from_now: false })]
    }

    /// Goes to the end of the experiment's prepared opening. Returns whether there is one.
    pub(super) fn return_to_opening(&self, session: &mut Session) -> bool {
        let opening = self
            .experiment_in(session)
            .filter(|experiment| experiment.has_opening())
            .and_then(|experiment| experiment.start().ok());
        let Some(opening) = opening else { return false };
        let history = &mut session.history;
        let end = opening.events().try_fold(history.line()[0], |at, event| history.reach(at, event));
        end.map(|end| history.travel(end)).is_ok()
    }
}
