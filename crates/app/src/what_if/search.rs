//! The search for a run that the changes break. It runs in a worker while the answer is on the screen.

use super::question::Question;
use crate::checker::cluster::describe_cluster;
use check::breaking::{Breakage, Conclusion, Harm};
use lesson::share::{Run, write_packed};
use protocol::saturating_u32;
use scene::what_if::{Past, Side};
use std::rc::Rc;
use text::{Label as _, grouped, say};
use tools::WorkerRequest;
use tools::breaking::{BreakingPlan, parse_conclusion};

/// The search as the answer shows it.
#[derive(Clone, Debug, PartialEq)]
pub struct SearchView {
    pub is_running: bool,
    /// The result so far, with which the answer begins.
    pub lead: String,
    pub found: Option<FoundView>,
}

/// The run that the search has found.
#[derive(Clone, Debug, PartialEq)]
pub struct FoundView {
    pub past: Past,
    /// Says how the run relates to the replay.
    pub origin: String,
    pub side: Side,
}

#[derive(Clone, Debug, Default)]
pub struct Search {
    /// The changed run that the state is about.
    subject: Option<Past>,
    state: State,
    /// The id of the latest request.
    id: u32,
    /// The number of times that the worker has been replaced.
    pub generation: u32,
}

#[derive(Clone, Debug, Default)]
enum State {
    #[default]
    NotStarted,
    Running {
        request: Rc<str>,
        /// Whether the changes leave the protocol's rules or failure model.
        is_risky: bool,
    },
    Found(Past, Breakage),
    /// Nothing was found in this many random runs.
    AtLimit(u64),
    Failed(Rc<str>),
}

impl Search {
    /// The pending request for the worker, and its id.
    pub fn request(&self) -> Option<(u32, Rc<str>)> {
        let State::Running { request, .. } = &self.state else { return None };
        Some((self.id, Rc::clone(request)))
    }

    /// Forgets the search about another question. If this one's replay is safe only by luck, a search starts at once.
    pub(super) fn follow(&mut self, question: Option<&Question>) {
        let past = question.map(|question| &question.past);
        if past == self.subject.as_ref() {
            return;
        }
        // Only replacing the worker stops it, and frees the memory of a finished search.
        if !matches!(self.state, State::NotStarted) {
            self.generation += 1;
        }
        self.state = State::NotStarted;
        self.subject = past.cloned();
        if let Some(question) = question.filter(|question| question.is_risky() && question.past.is_lucky()) {
            self.start(question);
        }
    }

    pub(super) fn start(&mut self, question: &Question) {
        let Some(replay) = question.replay().filter(|_| self.request().is_none()) else { return };
        let plan = BreakingPlan {
            changed_at: replay.position_after_changes(&question.subject.run),
            tries_other_clusters: question.alters_cluster(),
        };
        let run = write_packed(&Run::of_line(&replay.history.until_cursor(), question.subject.terms, None));
        self.id += 1;
        let request = WorkerRequest::Break(plan, &run).write(self.id).into();
        self.state = State::Running { request, is_risky: question.is_risky() };
    }

    /// Takes the worker's final reply, or its error message.
    pub(super) fn finish(&mut self, id: u32, reply: Result<Rc<str>, Rc<str>>) {
        let is_awaited = self.request().is_some_and(|(awaited, _)| awaited == id);
        let Some(subject) = self.subject.as_ref().filter(|_| is_awaited) else { return };
        self.state = match reply.map(|reply| parse_conclusion(&reply)) {
            Ok(Some(Conclusion::Found(found))) => {
                State::Found(Past::of(found.run, subject.terms), found.breakage)
            }
            Ok(Some(Conclusion::AtLimit(runs))) => State::AtLimit(runs),
            Ok(None) => State::Failed(say("problem-tools-other", &[]).into()),
            Err(message) => State::Failed(message),
        };
    }

    /// The run that was found, and the number of steps that it shares with the replay.
    pub(super) fn found(&self) -> Option<(&Past, usize)> {
        let State::Found(past, breakage) = &self.state else { return None };
        Some((past, breakage.shared.unwrap_or(0)))
    }

    pub(super) fn view(&self) -> Option<SearchView> {
        let mut found = None;
        let lead = match &self.state {
            State::NotStarted => return None,
            State::Running { is_risky: true, .. } => say("what-if-searching-risky", &[]),
            State::Running { is_risky: false, .. } => say("what-if-searching", &[]),
            State::AtLimit(runs) => say("what-if-search-limit", &[("runs", grouped(*runs).into())]),
            State::Failed(message) => say("what-if-search-failed", &[("reason", message.as_ref().into())]),
            State::Found(past, Breakage { harm, shared }) => {
                let side = Side::of_breaking_run(past.run(), past.terms);
                found = Some(FoundView { past: past.clone(), origin: origin(past, *shared), side });
                match harm {
                    Harm::Unsafe => say("what-if-found-unsafe", &[]),
                    Harm::NoProgress => say("what-if-found-stall", &[]),
                    Harm::Invariant(invariant) => {
                        say("random-invariant", &[("invariant", invariant.label().into())])
                    }
                }
            }
        };
        Some(SearchView { is_running: self.request().is_some(), lead, found })
    }
}

/// Says where the run that was found leaves the replay.
fn origin(found: &Past, shared: Option<usize>) -> String {
    match shared {
        Some(0) => say("what-if-found-afresh", &[]),
        Some(steps) => say("what-if-found-after", &[("steps", saturating_u32(steps).into())]),
        None => say(
            "what-if-found-elsewhere",
            &[("cluster", describe_cluster(found.run().world().setup()).into())],
        ),
    }
}
