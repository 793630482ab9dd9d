//! A run, the changes that the user has made to it, and the answer.

use crate::{Page, Route};
use lesson::share::{Run, write_link};
use scene::what_if::{Change, Changes, Past};
use sim::replay::Replay;
use sim::{Event, History};
use std::rc::Rc;
use text::Terms;

/// The run that a question is about.
#[derive(Debug)]
pub(super) struct Subject {
    pub run: History,
    pub terms: Terms,
    /// `None` if the run is too long for a link.
    pub route: Option<Route>,
    /// The question whose replay the user has carried on into this run.
    earlier: Option<Question>,
}

#[derive(Clone, Debug)]
pub(super) struct Question {
    pub subject: Rc<Subject>,
    pub past: Past,
}

impl Subject {
    pub(super) fn new(mut run: History, terms: Terms) -> Self {
        run.leave_line();
        let route = linked(&run, terms).map(Route::Run);
        Subject { run, terms, route, earlier: None }
    }

    pub(super) fn of(page: &Page) -> Option<Self> {
        let session = page.session()?;
        let mut subject = Subject::new(session.history.clone(), session.terms);
        if let Page::Lesson(lesson) = page
            && subject.run.cursor() == lesson.played.moment(lesson.stop)
            && lesson.played.is_in_catalogue()
        {
            subject.route = Some(page.route());
        }
        Some(subject)
    }

    /// Whether the run has a fault like this one. The user may have gone back behind it.
    fn shows(&self, change: &Change) -> bool {
        let mut events = self.run.events().map(Event::bare);
        match change {
            Change::Lose(_) => events.any(|event| matches!(event, Event::Drop(_))),
            Change::Crash(..) | Change::Reboot(..) | Change::Wipe(..) => {
                events.any(|event| matches!(event, Event::Crash(_)))
            }
            Change::Duplicate(..) => events.any(|event| matches!(event, Event::Duplicate(_))),
            Change::Isolate(..) => events.any(|event| matches!(event, Event::Cut(_))),
            Change::Move(..)
            | Change::MoveRound(..)
            | Change::Omit(_)
            | Change::SameBallot
            | Change::Timing(_)
            | Change::Settings(_) => true,
        }
    }
}

impl Question {
    pub(super) fn about(subject: Subject) -> Self {
        Question { past: Past::of(subject.run.clone(), subject.terms), subject: Rc::new(subject) }
    }

    pub(super) fn replay(&self) -> Option<&Replay> {
        self.past.replay()
    }

    /// Whether a history's cursor is on the replayed steps.
    pub(super) fn is_shown_by(&self, history: &History) -> bool {
        let position = history.position();
        self.replay().is_some_and(|replay| {
            position <= replay.history.position()
                && Rc::ptr_eq(history.world(), &replay.history.at(position).world)
        })
    }

    /// Returns the question to ask about the run on the stage. It is this one, until the user goes beyond the replay.
    pub(super) fn followed_by(&self, subject: Subject) -> Question {
        if self.is_shown_by(&subject.run) { self.clone() } else { self.continued_in(subject) }
    }

    /// Returns a new question about a run that already has this one's changes.
    pub(super) fn continued_in(&self, subject: Subject) -> Question {
        let has_same_start =
            |replay: &Replay| Rc::ptr_eq(&replay.history.at(0).world, &subject.run.at(0).world);
        let earlier = self.replay().is_some_and(has_same_start).then(|| self.clone());
        Question::about(Subject { earlier, ..subject })
    }

    /// Returns the question with other changes, or `None` if one does not apply.
    pub(super) fn under(&self, changes: Changes) -> Option<Question> {
        Some(Question { subject: Rc::clone(&self.subject), past: self.past.under(changes)? })
    }

    /// Adds a change, or says why that is impossible.
    pub(super) fn with(&self, change: &Change) -> Result<Question, String> {
        Ok(Question { subject: Rc::clone(&self.subject), past: self.past.with(change)? })
    }

    /// Whether one of the changes in force leaves the protocol's rules or failure model.
    pub(super) fn is_risky(&self) -> bool {
        self.past.has_new_departure() || self.subject.earlier.as_ref().is_some_and(Question::is_risky)
    }

    /// Whether one of the changes in force is to the cluster or its rules.
    pub(super) fn alters_cluster(&self) -> bool {
        self.past.changes.alter_cluster()
            || self.subject.earlier.as_ref().is_some_and(Question::alters_cluster)
    }

    /// All changes that are in force, oldest first, each with the question that made it.
    fn in_force(&self) -> Vec<(&Question, &Change)> {
        let mut all = self.subject.earlier.as_ref().map_or_default(Question::in_force);
        let is_reset = |old: &Change| {
            matches!(old, Change::Settings(_))
                && self.past.changes.iter().any(|new| new.replaces(old) && old.replaces(new))
        };
        all.retain(|(_, change)| self.subject.shows(change) && !is_reset(change));
        all.extend(self.past.changes.iter().map(|change| (self, change)));
        all
    }

    /// Whether the subject's run already includes some of the changes.
    pub(super) fn builds_on_earlier(&self) -> bool {
        self.subject.earlier.is_some()
    }

    pub(super) fn clauses(&self) -> Vec<String> {
        self.in_force().into_iter().map(|(question, change)| question.past.clause(change)).collect()
    }

    /// Removes the change that has this index among the clauses. The user's later moves depend on an earlier question's
    /// fault, so removing that returns to the earlier question.
    pub(super) fn without(&self, index: usize) -> Option<Question> {
        let (owner, change) = *self.in_force().get(index)?;
        if std::ptr::eq(owner, self) {
            return self.under(self.past.changes.without(change));
        }
        if let Some(reverted) = change.reverted(owner.subject.run.world().setup()) {
            return self.with(&reverted).ok();
        }
        let mut question = self;
        let mut changes = self.past.changes.clone();
        while !std::ptr::eq(question, owner) {
            let earlier = question.subject.earlier.as_ref()?;
            let kept = if std::ptr::eq(earlier, owner) {
                earlier.past.changes.without(change)
            } else {
                earlier.past.changes.clone()
            };
            let restate =
                |later| earlier.replay()?.restated(later, &question.subject.run, &earlier.subject.run);
            changes = changes.iter().filter_map(restate).fold(kept, |all, later| all.with(&later));
            question = earlier;
        }
        owner.under(changes)
    }
}

/// Returns a history's line, if it fits into a link.
pub(crate) fn linked(history: &History, terms: Terms) -> Option<Box<Run>> {
    Some(Box::new(Run::of_line(history, terms, None))).filter(|run| write_link(run).is_ok())
}
