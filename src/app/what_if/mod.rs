//! *What if…*: a detour from a slide or a run, which Escape ends.
//!
//! The detour has two screens. One asks the question and compares the outcomes. The other is the ordinary sandbox, in
//! which the lecturer steps through the replay and carries on. Further changes add to the earlier ones.

mod origin;
mod question;
mod view;

pub use view::WhatIfView;

use super::lecture::LectureAction;
use super::{
    Alert, AppState, CheckAction, Jump, Location, Navigation, Page, Playback, PresentationAction, Request,
    Sandbox, Session, Simulation, Transfer, ViewChange,
};
use crate::check::Bounds;
use crate::scene::what_if::{Change, Changes, Topic};
use crate::share::{Route, Run, write_link};
use crate::sim::History;
use crate::text::{Terms, say};
use origin::Origin;
use question::{Question, Subject};
use std::rc::Rc;

/// A request about the detour.
#[doc(hidden)]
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
    /// Takes back the change with this index in [`WhatIfView::clauses`].
    Remove(usize),
    /// Shows the replay on the stage, at the first step that differs.
    StepThrough,
    /// Shows the replay on the stage, after the last of the original steps.
    CarryOn,
    /// Has the checker search for a violation under the change.
    Search,
    /// Shows the run that the checker found.
    Watch,
    /// Returns to where the detour began.
    Leave,
}

/// A side of the comparison, in the order of the page.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ComparedProtocol {
    Raft,
    MultiPaxos,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Screen {
    Options(Topic),
    Answer,
    /// The answer, with the checker's progress or verdict.
    Search,
    Stage,
}

#[derive(Clone, Debug)]
pub(super) struct WhatIf {
    origin: Rc<Origin>,
    question: Question,
    screen: Screen,
}

/// Returns a history's line, if it fits into a link.
pub(super) fn linked(history: &History, terms: Terms) -> Option<Box<Run>> {
    Some(Box::new(Run::of_line(history, terms, None))).filter(|run| write_link(run).is_ok())
}

impl AppState {
    fn what_if(&self) -> Option<&WhatIf> {
        self.extension().what_if.as_ref()
    }

    pub(crate) fn is_in_what_if(&self) -> bool {
        self.what_if().is_some()
    }

    /// Whether the question's screen covers the run.
    pub(crate) fn is_asking_what_if(&self) -> bool {
        self.what_if().is_some_and(|what_if| what_if.screen != Screen::Stage)
    }

    /// The lab and the editor replay the run themselves after every edit.
    pub(crate) fn can_ask_what_if(&self) -> bool {
        self.shows_cluster() && self.lab_stage().is_none() && !self.is_writing() || self.is_comparing()
    }

    /// Handles a request that means something else during the detour. Returns whether it was consumed.
    pub(super) fn divert_to_what_if(&mut self, request: &Request) -> bool {
        let Some(screen) =
            self.what_if().map(|what_if| what_if.screen).filter(|_| !self.presentation().is_blank)
        else {
            return false;
        };
        let is_asking = screen != Screen::Stage;
        let action = match request {
            // The way back must not count as a move to another slide.
            Request::WhatIf(action) => action.clone(),
            // In full screen, the browser takes Escape for itself and only reports that full screen has ended.
            Request::Presentation(PresentationAction::Leave) if self.presentation().is_on => {
                WhatIfAction::Leave
            }
            Request::Navigation(Navigation::Return) => WhatIfAction::Leave,
            Request::View(ViewChange::Close) if is_asking || !self.has_overlay() => WhatIfAction::Leave,
            Request::Jump(Jump::Back) if is_asking => WhatIfAction::Leave,
            Request::Playback(Playback::Step) if matches!(screen, Screen::Options(_)) => WhatIfAction::Leave,
            Request::Playback(Playback::Step) if is_asking => WhatIfAction::StepThrough,
            // A run that the checker finds waits until it is watched.
            Request::Playback(Playback::Tick) if is_asking => return true,
            Request::Navigation(Navigation::Go(_) | Navigation::Arrive(_))
            | Request::Lecture(LectureAction::Go(_))
            | Request::Transfer(Transfer::Import(_) | Transfer::ImportFile { .. }) => {
                self.act_in_what_if(WhatIfAction::Leave);
                return false;
            }
            // The run is about to stop being the answer to its question.
            Request::Simulation(
                Simulation::Rebuild(_) | Simulation::Reconfigure(_) | Simulation::Climb { .. },
            ) => {
                if let Some((subject, what_if)) =
                    Subject::of(&self.page).zip(self.extension_mut().what_if.as_mut())
                {
                    what_if.question = Question::about(subject);
                }
                return false;
            }
            _ => return false,
        };
        self.act_in_what_if(action);
        true
    }

    /// Ends the detour where it is, if the user has recorded it as a lesson. Its origin becomes a recent page.
    pub(super) fn follow_what_if(&mut self) {
        let is_elsewhere = !self.is_asking_what_if() && !matches!(self.page, Page::Sandbox(_));
        if let Some(what_if) = self.extension_mut().what_if.take_if(|_| is_elsewhere) {
            self.kept.put(what_if.origin.page.clone());
        }
    }

    /// Whether Escape has something smaller to close first.
    fn has_overlay(&self) -> bool {
        let has_menu = self.marks().selected.is_some() && !self.layout().is_menu_closed;
        has_menu
            || self.dialog().is_some()
            || self.lectures().dialog.is_some()
            || self.layout().shows_rules
            || self.guess.is_some()
    }

    pub(super) fn act_in_what_if(&mut self, action: WhatIfAction) {
        if self.what_if().is_some_and(|what_if| what_if.screen == Screen::Search)
            && action != WhatIfAction::Watch
        {
            self.check(&CheckAction::Cancel);
        }
        match action {
            WhatIfAction::Open => self.open_what_if(),
            WhatIfAction::OpenCompared(protocol) => self.begin_what_if(self.compared_subject(protocol)),
            WhatIfAction::Show(topic) => self.show_what_if(Screen::Options(topic)),
            WhatIfAction::Ask(change) => {
                self.ask_what_if(&change.to_string(), |question| question.with(&change));
            }
            WhatIfAction::Remove(index) => {
                let clause =
                    self.what_if().and_then(|what_if| what_if.question.clauses().into_iter().nth(index));
                if let Some(clause) = clause {
                    self.ask_what_if(&clause, |question| question.without(index));
                }
            }
            WhatIfAction::StepThrough => self.stage_replay(true),
            WhatIfAction::CarryOn => self.stage_replay(false),
            WhatIfAction::Search => self.search_under_change(),
            WhatIfAction::Watch => {
                self.check(&CheckAction::Play);
                self.show_what_if(Screen::Stage);
            }
            WhatIfAction::Leave => {
                if let Some(what_if) = self.extension_mut().what_if.take() {
                    self.return_to(&what_if.origin);
                }
            }
        }
        self.after_change(false, false);
    }

    fn show_what_if(&mut self, screen: Screen) {
        if let Some(what_if) = &mut self.extension_mut().what_if {
            what_if.screen = screen;
        }
    }

    fn open_what_if(&mut self) {
        if self.is_asking_what_if() {
            return self.act_in_what_if(WhatIfAction::Leave);
        }
        let subject = Subject::of(&self.page);
        self.begin_what_if(subject.or_else(|| self.compared_subject(ComparedProtocol::Raft)));
    }

    fn compared_subject(&self, protocol: ComparedProtocol) -> Option<Subject> {
        Some(Subject::new(self.compared_run(protocol)?, Terms::Standard))
    }

    fn begin_what_if(&mut self, subject: Option<Subject>) {
        let Some(subject) = subject.filter(|_| self.can_ask_what_if()) else { return };
        self.pause();
        let origin =
            self.what_if().map_or_else(|| Rc::new(Origin::of(self)), |what_if| Rc::clone(&what_if.origin));
        let question = match self.what_if() {
            Some(what_if) => what_if.question.followed_by(subject),
            None => Question::about(subject),
        };
        let topic = if question.subject.run.position() == 0 { Topic::Size } else { Topic::Lose };
        self.extension_mut().what_if = Some(WhatIf { origin, question, screen: Screen::Options(topic) });
    }

    /// Edits the question, and shows its answer. `change` names the edit if it is refused.
    fn ask_what_if(&mut self, change: &str, edit: impl FnOnce(&Question) -> Option<Question>) {
        let Some(what_if) = &mut self.extension_mut().what_if else { return };
        let Some(question) = edit(&what_if.question) else {
            let change = crate::share::shortened(change);
            return self.alert(Alert::Warning(say("what-if-not-applicable", &[("change", change.into())])));
        };
        let last_topic = what_if.question.changes.iter().last().map_or(Topic::Lose, Topic::of);
        what_if.screen =
            if question.changes.is_empty() { Screen::Options(last_topic) } else { Screen::Answer };
        what_if.question = question;
        self.problem = None;
    }

    /// Opens the link to an answer.
    pub(super) fn open_answer(&mut self, changes: Changes, route: &Route) {
        self.go(route);
        // The open page may have gone on from the link's run.
        let Ok(page) = self.open(route) else { return };
        self.begin_what_if(Subject::of(&page));
        self.ask_what_if(&changes.to_string(), |question| question.under(changes));
    }

    /// The address of the answer on the screen.
    pub(super) fn what_if_location(&self) -> Option<Location> {
        let what_if = self.what_if().filter(|open| open.screen != Screen::Stage)?;
        let Question { subject, changes, .. } = &what_if.question;
        let route = subject.route.clone().filter(|_| !changes.is_empty())?;
        Some(Location::WhatIf(changes.clone(), route))
    }

    fn stage_replay(&mut self, is_at_difference: bool) {
        let Some(WhatIf { origin, question, .. }) = self.what_if().cloned() else { return };
        let Some(replay) = question.replay() else { return };
        let subject = &question.subject;
        let mut history = replay.history.clone();
        if let Some(step) = replay.first_difference(&subject.run).filter(|_| is_at_difference) {
            history.seek(step.position);
        }
        let link = linked(&history, subject.terms);
        let lesson = origin.page.lesson().cloned().map(Rc::new).filter(|_| link.is_some());
        self.save_open_run();
        self.page = Page::Sandbox(Sandbox {
            link,
            ..Sandbox::new(Session::with_history(history, subject.terms), lesson)
        });
        self.guess = None;
        self.checker.challenge = None;
        self.checker.is_open = false;
        self.show_what_if(Screen::Stage);
    }

    fn search_under_change(&mut self) {
        let Some(what_if) = self.what_if().filter(|what_if| !what_if.question.changes.is_empty()) else {
            return;
        };
        let changes_cluster = what_if.question.changes.settings().next().is_some();
        self.stage_replay(true);
        if changes_cluster {
            self.run_preset();
        } else {
            // A fault matters only from the step that it changes.
            self.fit_checker();
            self.checker.bounds =
                self.view().map_or_else(Bounds::default, |view| Bounds::default().exercising(view.setup()));
            self.checker.goal.clear();
            self.check(&CheckAction::Begin { is_from_now: true });
        }
        self.show_what_if(Screen::Search);
    }
}
