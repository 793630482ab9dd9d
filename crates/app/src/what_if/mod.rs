//! *What if…*: a detour from a slide or a run, which Escape ends.
//!
//! The detour has two screens. One asks the question and compares the outcomes. The other is the ordinary sandbox, in
//! which the lecturer steps through the replay and carries on. Further changes add to the earlier ones.

mod question;
mod search;
mod view;

pub use search::{FoundView, SearchView};
pub use view::WhatIfView;

use super::feature::Claim;
use super::lecture::LectureAction;
use super::{
    CheckAction, Context, Effect, Jump, LayoutChange, Navigation, Page, Playback, PresentationAction,
    Problem, Request, Section, Session, Simulation, Transfer, ViewChange,
};
use crate::Route;
pub(super) use question::linked;
use question::{Question, Subject};
use scene::causes::Why;
use scene::what_if::{Change, Changes, Topic, not_applicable};
use search::Search;
use sim::History;
use std::rc::Rc;
use text::Terms;

/// A request about the detour.
#[derive(Clone, Debug, PartialEq)]
pub enum WhatIfAction {
    /// Asks about the run on the screen.
    Open,
    /// Asks about one of the runs of *Raft beside Multi-Paxos*.
    OpenCompared(ComparedProtocol),
    /// Lists a topic's changes.
    Show(Topic),
    /// Replays the run under one more change.
    Ask(Change),
    /// Asks about the run on the screen, under a change that was picked on its diagram.
    OpenWith(Change),
    /// Returns to the question before the last edit.
    Undo,
    /// Takes back the change with this index in [`WhatIfView::clauses`].
    Remove(usize),
    /// Shows the replay on the stage, at the first step that differs.
    StepThrough,
    /// Shows the replay on the stage, after the last of the original steps.
    CarryOn,
    /// Searches for a violation under the changes.
    Search,
    /// The worker's result for the search with this id, or its error message.
    Searched(u32, Result<Rc<str>, Rc<str>>),
    /// Switches between the replay and the run that the search found.
    SwitchRun,
    /// Shows the run that the search found on the stage, where it leaves the replay.
    Watch,
    /// Asks *Why?* about the run that is drawn, or ends that question.
    Explain(Option<Why>),
    /// Returns to where the detour began.
    Leave,
}

/// A side of the comparison, in the order of the page.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ComparedProtocol {
    Raft,
    MultiPaxos,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Phase {
    Options(Topic),
    Answer,
    /// The answer, with the replay in place of the run that the search found.
    Replay,
    Stage(Staged),
}

/// The run on the stage.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Staged {
    Replay,
    BreakingRun,
}

#[derive(Clone, Debug, Default)]
pub struct WhatIf {
    detour: Option<Detour>,
    pub search: Search,
}

#[derive(Clone, Debug)]
struct Detour {
    question: Question,
    phase: Phase,
    /// The question before each edit.
    edited: Vec<Question>,
    /// What the reader has asked about the run that is drawn.
    why: Option<Why>,
}

impl WhatIf {
    /// Whether the question's screen covers the run.
    pub(super) fn is_asking(&self) -> bool {
        self.detour.as_ref().is_some_and(|detour| !matches!(detour.phase, Phase::Stage(_)))
    }

    /// Takes a request that means something else during the detour. Escape closes an overlay on the stage first.
    pub(super) fn claim(&mut self, request: &Request, has_overlay: bool, context: Context<'_>) -> Claim {
        let is_asking = self.is_asking();
        let Some(detour) = &mut self.detour else { return Claim::NONE };
        let action = match request {
            Request::View(ViewChange::Close) | Request::Layout(LayoutChange::ToggleWhy(_))
                if detour.why.is_some() =>
            {
                WhatIfAction::Explain(None)
            }
            Request::Layout(LayoutChange::ToggleWhy(target)) if is_asking => {
                let found = self.search.found().filter(|_| detour.phase == Phase::Answer);
                let drawn = found.map_or(&detour.question.past, |(found, _)| found);
                WhatIfAction::Explain(Why::about(drawn.shown(), *target))
            }
            // In full screen, the browser takes Escape for itself and only reports that full screen has ended.
            Request::Presentation(PresentationAction::Leave) if context.presentation.is_on => {
                WhatIfAction::Leave
            }
            Request::Navigation(Navigation::Return) => WhatIfAction::Leave,
            Request::View(ViewChange::Close) if is_asking || !has_overlay => WhatIfAction::Leave,
            Request::Playback(Playback::Undo) if is_asking => WhatIfAction::Undo,
            Request::Jump(Jump::Back) if is_asking => WhatIfAction::Leave,
            Request::Playback(Playback::Step) if matches!(detour.phase, Phase::Options(_)) => {
                WhatIfAction::Leave
            }
            Request::Playback(Playback::Step)
                if detour.phase == Phase::Answer && self.search.found().is_some() =>
            {
                WhatIfAction::Watch
            }
            Request::Playback(Playback::Step) if is_asking => WhatIfAction::StepThrough,
            Request::Playback(Playback::Tick) if is_asking => return Claim::DONE,
            // These lead to another page.
            Request::Navigation(Navigation::Go(_) | Navigation::Arrive(_))
            | Request::Lecture(LectureAction::Go(_))
            | Request::Check(CheckAction::TakeUp(_) | CheckAction::Try(_) | CheckAction::Refute)
            | Request::Transfer(Transfer::Import(_) | Transfer::ImportFile { .. }) => {
                return Claim::Pass(self.update(WhatIfAction::Leave, context));
            }
            // The run is about to stop being the answer to its question.
            Request::Simulation(
                Simulation::Rebuild(_) | Simulation::Reconfigure(_) | Simulation::Climb { .. },
            ) => {
                if let Some(subject) = Subject::of(context.page) {
                    detour.question = Question::about(subject);
                }
                return Claim::NONE;
            }
            _ => return Claim::NONE,
        };
        Claim::Take(self.update(action, context))
    }

    pub(super) fn update(&mut self, action: WhatIfAction, context: Context<'_>) -> Vec<Effect> {
        let mut effects = Vec::new();
        let is_asking = self.is_asking();
        // Every other action may draw another run.
        if let Some(detour) = &mut self.detour {
            detour.why = None;
        }
        match (action, &mut self.detour) {
            (WhatIfAction::Open, _) if !is_asking => {
                let subject = Subject::of(context.page).or_else(|| compared(ComparedProtocol::Raft, context));
                effects.extend(self.begin(subject, context));
            }
            (WhatIfAction::OpenCompared(protocol), _) => {
                effects.extend(self.begin(compared(protocol, context), context));
            }
            (WhatIfAction::OpenWith(change), _) => effects.extend(self.open_with(&change, context)),
            (_, None) => {}
            (WhatIfAction::Undo, Some(detour)) => {
                if let Some(question) = detour.edited.pop() {
                    detour.show(question);
                }
            }
            (WhatIfAction::Open | WhatIfAction::Leave, _) => {
                self.detour = None;
                effects.push(Effect::Uncover);
            }
            (WhatIfAction::Explain(why), Some(detour)) => detour.why = why,
            (WhatIfAction::Show(topic), Some(detour)) => detour.phase = Phase::Options(topic),
            (WhatIfAction::Ask(change), Some(detour)) => {
                effects.push(detour.ask(detour.question.with(&change)));
            }
            (WhatIfAction::Remove(index), Some(detour)) => {
                let clause = detour.question.clauses().into_iter().nth(index);
                let edited = clause
                    .map(|clause| detour.question.without(index).ok_or_else(|| not_applicable(&clause)));
                effects.extend(edited.map(|edited| detour.ask(edited)));
            }
            (WhatIfAction::StepThrough, Some(detour)) => effects.extend(detour.stage_replay(true)),
            (WhatIfAction::CarryOn, Some(detour)) => effects.extend(detour.stage_replay(false)),
            (WhatIfAction::Search, Some(detour)) => self.search.start(&detour.question),
            (WhatIfAction::Searched(id, reply), _) => self.search.finish(id, reply),
            (WhatIfAction::SwitchRun, Some(detour)) => {
                detour.phase = if detour.phase == Phase::Answer { Phase::Replay } else { Phase::Answer };
            }
            (WhatIfAction::Watch, Some(detour)) => {
                effects.extend(
                    self.search.found().map(|(found, shared)| {
                        detour.stage(Staged::BreakingRun, found.run().clone(), shared)
                    }),
                );
            }
        }
        effects
    }

    /// Keeps the search in step with the question.
    pub(super) fn follow(&mut self) {
        self.search.follow(self.detour.as_ref().map(|detour| &detour.question));
    }

    /// Ends the detour without returning to where it began.
    pub(super) fn abandon(&mut self) {
        self.detour = None;
    }

    fn begin(&mut self, subject: Option<Subject>, context: Context<'_>) -> Option<Effect> {
        let subject = subject.filter(|_| context.can_ask_what_if())?;
        let question = match &self.detour {
            Some(detour) => detour.question.followed_by(subject),
            None => Question::about(subject),
        };
        let topic = if question.subject.run.position() == 0 { Topic::Size } else { Topic::Lose };
        self.detour = Some(Detour::new(question, topic));
        Some(Effect::Cover)
    }

    fn open_with(&mut self, change: &Change, context: Context<'_>) -> Vec<Effect> {
        let Some(subject) = Subject::of(context.page).filter(|_| context.can_ask_what_if()) else {
            return Vec::new();
        };
        let question = match &self.detour {
            Some(detour) => detour.question.continued_in(subject),
            None => Question::about(subject),
        };
        let edited = match question.with(change) {
            Ok(edited) => edited,
            Err(refusal) => return vec![Effect::Fail(Problem::Warning(refusal))],
        };
        let detour = self.detour.insert(Detour::new(question, Topic::Lose));
        vec![Effect::Cover, detour.ask(Ok(edited))]
    }

    /// Opens the link to an answer about a page's run.
    pub(super) fn open_answer(&mut self, changes: Changes, page: &Page, context: Context<'_>) -> Vec<Effect> {
        let cover = self.begin(Subject::of(page), context);
        let not_applicable = not_applicable(&changes.to_string());
        let answer = self
            .detour
            .as_mut()
            .map(|detour| detour.ask(detour.question.under(changes).ok_or(not_applicable)));
        cover.into_iter().chain(answer).collect()
    }

    /// The address of the answer on the screen.
    pub(super) fn route(&self) -> Option<Route> {
        let Question { subject, past } = &self.detour.as_ref().filter(|_| self.is_asking())?.question;
        let changes = &past.changes;
        let route = subject.route.clone().filter(|_| !changes.is_empty())?;
        Some(Route::WhatIf(changes.clone(), Box::new(route)))
    }
}

impl Detour {
    fn new(question: Question, topic: Topic) -> Self {
        Detour { question, phase: Phase::Options(topic), edited: Vec::new(), why: None }
    }

    /// Shows the answer to an edited question, or the reason why the edit is impossible.
    fn ask(&mut self, edited: Result<Question, String>) -> Effect {
        let mut question = match edited {
            Ok(question) => question,
            Err(refusal) => return Effect::Fail(Problem::Warning(refusal)),
        };
        let refusals = std::mem::take(&mut question.past.refusals);
        self.edited.push(self.question.clone());
        self.show(question);
        if refusals.is_empty() {
            Effect::DismissError
        } else {
            Effect::Fail(Problem::Warning(refusals.join(" ")))
        }
    }

    fn show(&mut self, question: Question) {
        let last_topic = self.question.past.changes.iter().last().map_or(Topic::Lose, Topic::of);
        self.phase =
            if question.past.changes.is_empty() { Phase::Options(last_topic) } else { Phase::Answer };
        self.question = question;
    }

    fn stage_replay(&mut self, is_at_difference: bool) -> Option<Effect> {
        let replay = self.question.replay()?;
        let difference = replay.first_difference(&self.question.subject.run).filter(|_| is_at_difference);
        let position = difference.map_or(replay.history.position(), |step| step.position);
        Some(self.stage(Staged::Replay, replay.history.clone(), position))
    }

    fn stage(&mut self, staged: Staged, mut run: History, position: usize) -> Effect {
        run.seek(position);
        self.phase = Phase::Stage(staged);
        Effect::ShowReplay(Box::new(Session::with_history(run, self.question.subject.terms)))
    }
}

fn compared(protocol: ComparedProtocol, context: Context<'_>) -> Option<Subject> {
    let Section::Compare(script) = context.page.section()? else { return None };
    Some(Subject::new(script.run_of(protocol), Terms::Standard))
}
