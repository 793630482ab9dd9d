//! The search for what could be true. It runs in a worker while the view is on the screen.

use crate::Session;
use check::possible::{Case, PossibleRuns, Question};
use lesson::share::{Run, write_packed};
use protocol::NodeId;
use scene::{Possibilities, View, possibilities};
use sim::{History, World};
use std::rc::Rc;
use text::say;
use tools::WorkerRequest;
use tools::possible::parse_reply;

/// What stands beside a node's view.
#[derive(Clone, Debug, PartialEq)]
pub enum PossibleView {
    /// Why there are no runs to show.
    Note(String),
    Runs {
        runs: Possibilities,
        actual: Actual,
    },
}

/// The answer to *Which is true?*.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Actual {
    NotAsked,
    Is(Case),
    NoneOfThese,
}

impl PossibleView {
    pub(crate) fn conclusion(self) -> Option<String> {
        if let PossibleView::Runs { runs, .. } = self { Some(runs.conclusion) } else { None }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Search {
    state: State,
    /// The id of the latest request.
    id: u32,
    pub(super) is_revealed: bool,
}

#[derive(Clone, Debug, Default)]
enum State {
    #[default]
    NotStarted,
    Running(Rc<str>),
    Done(Rc<PossibleRuns>),
    Failed(Rc<str>),
}

impl Search {
    pub(super) fn forget(&mut self) {
        *self = Search { id: self.id, ..Search::default() };
    }

    pub(super) fn start(&mut self, session: &Session, node: NodeId) {
        if matches!(self.state, State::NotStarted) {
            let run = write_packed(&Run::of_line(&session.history, session.terms, None));
            self.id += 1;
            self.state = State::Running(WorkerRequest::PossibleRuns(node, &run).write(self.id).into());
        }
    }

    pub(super) fn finish(&mut self, id: u32, reply: Result<Rc<str>, Rc<str>>) {
        if id == self.id && matches!(self.state, State::Running(_)) {
            let runs = reply
                .and_then(|reply| parse_reply(&reply).ok_or_else(|| say("problem-tools-other", &[]).into()));
            self.state = runs.map_or_else(State::Failed, |runs| State::Done(Rc::new(runs)));
        }
    }

    pub(super) fn found(&self) -> Option<&PossibleRuns> {
        if let State::Done(found) = &self.state { Some(found) } else { None }
    }

    pub fn request(&self) -> Option<(u32, Rc<str>)> {
        if let State::Running(request) = &self.state { Some((self.id, Rc::clone(request))) } else { None }
    }

    pub(super) fn view(
        &self,
        seen: &History,
        view: &View<'_>,
        question: &Question,
        actual: &World,
    ) -> PossibleView {
        match &self.state {
            _ if view.is_secret => PossibleView::Note(say("possible-secret", &[])),
            State::NotStarted => PossibleView::Note(say("possible-playing", &[])),
            State::Running(_) => PossibleView::Note(say("possible-searching", &[])),
            State::Failed(reason) => PossibleView::Note(reason.to_string()),
            State::Done(found) => {
                let is_shown = |case: &Case| found.runs.iter().any(|(other, _)| other == case);
                let actual = match question.case(actual).filter(is_shown) {
                    _ if !self.is_revealed => Actual::NotAsked,
                    Some(case) => Actual::Is(case),
                    None => Actual::NoneOfThese,
                };
                PossibleView::Runs { runs: possibilities(seen, view, question, found), actual }
            }
        }
    }
}
