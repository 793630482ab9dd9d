//! Carries a failing run to a protocol with a new rule, and finds out whether that rule repairs it.

use super::run::Continuation;
use super::{Completed, Orders, RunOutcome};
use protocol::{Setup, Timer};
use sim::replay::{Fate, Replay, Replayer};
use sim::{Event, History, NotEnabled, Step};

/// The difference between two protocols, by the keys of the rules that their handlers report.
#[derive(Clone, Copy)]
pub struct RuleChange<'a> {
    pub faulty: &'a [&'a str],
    pub new: &'a [&'a str],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RetrialVerdict {
    /// With the same requests and faults, the new rule takes effect and the requests complete.
    Repaired,
    StillFails(RunOutcome),
    /// The request or fault at this position of the original cannot happen, so the replay is another run.
    StepImpossible(usize),
    /// The replay ends well, but the new rule had no part in that.
    RuleUnused,
}

#[derive(Clone, Debug)]
pub struct Retrial {
    pub verdict: RetrialVerdict,
    /// The replay, up to the state that shows its outcome.
    pub history: History,
    pub orders: Orders,
}

impl Retrial {
    pub fn new(run: &History, setup: Setup, change: RuleChange<'_>) -> Self {
        let continuation = Continuation::new(Replayer::with_new_phases(run, setup), Vec::new());
        let completed = Completed::play_in_worst_order(continuation);
        let (outcome, history) = completed.outcome();
        let replay = &completed.replay;
        let step_at = |position: usize| run.at(position).step.as_deref();
        let impossible =
            replay.skipped().find(|step| step_at(step.original).is_some_and(is_request_or_fault));
        let applies_new_rule = history.steps().any(|(_, step)| applies(step, change.new));
        let verdict = match (outcome, impossible) {
            // A wrong result is one, however the replay has got there.
            (RunOutcome::Unsafe(_), _) => RetrialVerdict::StillFails(outcome),
            (_, Some(step)) => RetrialVerdict::StepImpossible(step.original),
            (RunOutcome::Completes, None) if applies_new_rule || holds_back(replay, run, change.faulty) => {
                RetrialVerdict::Repaired
            }
            (RunOutcome::Completes, None) => RetrialVerdict::RuleUnused,
            (_, None) => RetrialVerdict::StillFails(outcome),
        };
        Retrial { verdict, history, orders: completed.orders }
    }
}

/// Whether a step applies one of these rules.
pub fn applies(step: &Step, keys: &[&str]) -> bool {
    step.rules.iter().any(|(_, rule)| keys.contains(&rule.key()))
}

/// A rule that makes a node wait takes effect by forbidding the faulty step.
fn holds_back(replay: &Replay, run: &History, faulty: &[&str]) -> bool {
    let mut forbidden =
        replay.steps.iter().filter(|step| step.fate == Fate::Refused(NotEnabled::ActNotAllowed));
    forbidden.any(|step| run.at(step.original).step.as_deref().is_some_and(|step| applies(step, faulty)))
}

/// Losses are not among these, because a replay loses a message whenever it sends it.
fn is_request_or_fault(step: &Step) -> bool {
    match step.event.bare() {
        Event::Act(_, act) => act.starts_proposal(),
        Event::Fire(_, timer) => *timer == Timer::Detector,
        event => event.message().is_none() && event.as_clock().is_none(),
    }
}
