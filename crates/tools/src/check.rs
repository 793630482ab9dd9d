//! Runs a model-checking request in slices and reports its progress.

use super::message::{Check, Reply, write_reply};
use super::report::{Sample, SearchReport, SearchState};
use check::{
    Bounds, BoundsError, Counterexample, Finder, Goal, Outcome, Preset, RandomSearch, Spent, StandardCheck,
    Violation, properties,
};
use lesson::share::{LinkError, Run, RunError, parse_packed, write_packed};
use sim::{Event, History};
use std::rc::Rc;
use text::{Terms, say};

pub(super) struct SearchJob {
    id: u32,
    search: StandardCheck,
    /// The run up to where the exhaustive search starts.
    before: History,
    terms: Terms,
}

impl SearchJob {
    /// Starts a search, or returns an error message.
    pub(super) fn begin(id: u32, check: &Check<'_>) -> Result<Self, String> {
        let run = parse_packed(check.run).map_err(LinkError::words)?;
        let mut before = run.history().map_err(RunError::words)?;
        before.seek(check.at);
        // A counterexample continues from the cursor, so later steps are discarded.
        let before = before.until_cursor();
        let world = before.world();
        let bounds = Bounds::parse(check.bounds).map_err(|error| words(&error))?;
        let goals = goals(check.goals)
            .unwrap_or_else(|| properties(world.setup()).iter().copied().map(Goal::Breaks).collect());
        if let Some(goal) = goals.iter().find(|goal| !goal.fits(world.setup())) {
            return Err(say("problem-goal", &[("goal", goal.write().as_str().into())]));
        }
        if !Goal::can_be_combined(&goals) {
            return Err(say("problem-goal", &[("goal", check.goals.into())]));
        }
        let spent = if check.is_hint { Spent::by(before.events()) } else { Spent::default() };
        let search = Finder::after(spent, (**world).clone(), bounds, goals);
        Ok(SearchJob { id, search: StandardCheck::exhaustive_only(search), terms: run.terms, before })
    }

    /// Starts the standard check of a packed run's cluster.
    pub(super) fn begin_standard(id: u32, run: &str) -> Result<Self, String> {
        let run = parse_packed(run).map_err(LinkError::words)?;
        let preset = Preset::of(&run.setup);
        let (before, search) =
            preset.start().ok().zip(preset.check().ok()).expect("a preset's opening is enabled");
        Ok(SearchJob { id, search, before, terms: run.terms })
    }

    /// Expands about this many states. Returns whether there is more work to do.
    pub fn advance(&mut self, states: u32) -> bool {
        !self.search.advance(states)
    }

    /// Encodes a progress or final reply for the page. `ms` is the elapsed time in milliseconds.
    pub fn report(&mut self, ms: u32) -> String {
        let exhaustive = self.search.exhaustive();
        let mut is_inaccurate = false;
        let (state, run) = match (self.search.counterexample(), exhaustive.outcome()) {
            (Some(Counterexample { root, events, violation }), _) => {
                let goal = match violation {
                    Violation::Goal(goal) => goal.clone(),
                    Violation::Invariant(invariant) => Goal::Breaks(invariant.supports()),
                    Violation::Stall | Violation::NoProgress => Goal::Stuck,
                };
                (SearchState::Found(goal), self.packed(History::new(Rc::clone(root.setup())), events))
            }
            (None, Some(Outcome::Found(goal, events))) => {
                let root = self.before.world();
                is_inaccurate = RandomSearch::assumes_accurate_timeouts(root.setup())
                    && !RandomSearch::admits(root, events);
                (SearchState::Found(goal.clone()), self.packed(self.before.clone(), events))
            }
            (None, outcome) => (SearchState::of(outcome.filter(|_| self.search.has_ended())), String::new()),
        };
        let is_over = state != SearchState::Searching;
        let progress = exhaustive.progress();
        let coverage = exhaustive.coverage();
        let sample = self.sample();
        let report = SearchReport { state, progress, ms, coverage, sample, is_inaccurate }.write(&run);
        write_reply(if is_over { Reply::Done(self.id, &report) } else { Reply::Progress(self.id, &report) })
    }

    fn sample(&self) -> Option<Sample> {
        let runs = self.search.random().progress().runs;
        let found = self.search.counterexample();
        let invariant = match found.map(|found| &found.violation) {
            Some(Violation::Invariant(invariant)) => Some(*invariant),
            _ => None,
        };
        let is_exhausted = self.search.exhaustive().outcome() == Some(&Outcome::Complete);
        let ballot_states = self.search.ballot_coverage().states;
        (runs > 0 || ballot_states > 0 || found.is_some()).then_some(Sample {
            runs,
            ballot_states,
            is_by_ballot: found.is_some() && self.search.random().counterexample().is_none(),
            has_found: found.is_some(),
            invariant,
            is_exhausted,
        })
    }

    fn packed(&self, mut history: History, events: &[Event]) -> String {
        for event in events {
            history.act(event).expect("the search has taken this step");
        }
        write_packed(&Run::of_line(&history, self.terms, None))
    }
}

/// Parses goals separated by semicolons. Returns `None` if there are none or one is invalid.
fn goals(text: &str) -> Option<Vec<Goal>> {
    text.split(';').map(|goal| Goal::parse(goal.trim())).collect()
}

/// Returns the localized message for invalid bounds.
pub fn words(error: &BoundsError) -> String {
    match error {
        BoundsError::Unknown(key) => say("problem-bound-unknown", &[("key", key.as_str().into())]),
        BoundsError::Bad(key, text, most) => {
            let name = say(&format!("bound-{key}"), &[]);
            let args =
                [("name", name.as_str().into()), ("text", text.as_str().into()), ("most", (*most).into())];
            say("problem-bound", &args)
        }
    }
}
