//! A run, the changes that the user has made to it, and the answer.

use super::linked;
use crate::app::Page;
use crate::check::continuation::Completed;
use crate::scene::what_if::{Answer, Change, Changes, clause};
use crate::share::Route;
use crate::sim::replay::Replay;
use crate::sim::{Event, History};
use crate::text::Terms;
use std::cell::OnceCell;
use std::rc::Rc;

/// The run that a question is about.
#[derive(Debug)]
pub(super) struct Subject {
    pub run: History,
    pub terms: Terms,
    /// `None` if the run is too long for a link.
    pub route: Option<Route>,
    /// The question whose replay the user has carried on into this run.
    earlier: Option<Question>,
    completed: OnceCell<Completed>,
}

#[derive(Clone, Debug)]
pub(super) struct Question {
    pub subject: Rc<Subject>,
    pub changes: Changes,
    /// `None` while there is no change.
    changed: Option<Rc<Completed>>,
}

impl Subject {
    pub(super) fn new(mut run: History, terms: Terms) -> Self {
        run.leave_line();
        let route = linked(&run, terms).map(Route::Run);
        Subject { run, terms, route, earlier: None, completed: OnceCell::new() }
    }

    pub(super) fn of(page: &Page) -> Option<Self> {
        let session = page.session()?;
        let mut subject = Subject::new(session.history.clone(), session.terms);
        if let Page::Lesson(lesson) = page
            && subject.run.cursor() == lesson.course.moment(lesson.stop)
            && lesson.course.is_in_catalogue()
        {
            subject.route = Some(page.route());
        }
        Some(subject)
    }

    fn completed(&self) -> &Completed {
        self.completed.get_or_init(|| Completed::of(&self.run))
    }

    /// Whether the run has a fault like this one. The user may have gone back behind it.
    fn shows(&self, change: &Change) -> bool {
        let mut events = self.run.events().map(Event::bare);
        match change {
            Change::Lose(_) => events.any(|event| matches!(event, Event::Drop(_))),
            Change::Crash(..) | Change::Reboot(..) => events.any(|event| matches!(event, Event::Crash(_))),
            Change::Settings(_) => true,
        }
    }
}

impl Question {
    pub(super) fn about(subject: Subject) -> Self {
        Question { subject: Rc::new(subject), changes: Changes::default(), changed: None }
    }

    pub(super) fn replay(&self) -> Option<&Replay> {
        self.changed.as_ref().map(|changed| &changed.replay)
    }

    pub(super) fn answer(&self) -> Option<Answer> {
        let changed = self.changed.as_ref()?;
        Some(Answer::new(self.subject.completed(), changed, self.subject.terms))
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
        if self.is_shown_by(&subject.run) {
            return self.clone();
        }
        let has_same_start =
            |replay: &Replay| Rc::ptr_eq(&replay.history.at(0).world, &subject.run.at(0).world);
        let earlier = self.replay().is_some_and(has_same_start).then(|| self.clone());
        Question::about(Subject { earlier, ..subject })
    }

    /// Returns the question with other changes, or `None` if one does not apply.
    pub(super) fn under(&self, changes: Changes) -> Option<Question> {
        let replayed =
            if changes.is_empty() { None } else { Some(Rc::new(self.subject.completed().under(&changes)?)) };
        Some(Question { subject: Rc::clone(&self.subject), changes, changed: replayed })
    }

    /// Adds a change. Choosing the run's own setting again takes back the change to it.
    pub(super) fn with(&self, change: &Change) -> Option<Question> {
        let without = self.changes.without(change);
        let with = self.changes.with(change);
        let run = &self.subject.run;
        let takes_back = matches!(change, Change::Settings(_))
            && without != self.changes
            && with.cluster(run) == without.cluster(run);
        self.under(if takes_back { without } else { with })
    }

    /// All changes that are in force, oldest first, each with the question that made it.
    fn in_force(&self) -> Vec<(&Question, &Change)> {
        let mut all = self.subject.earlier.as_ref().map(Question::in_force).unwrap_or_default();
        let is_reset = |old: &Change| {
            matches!(old, Change::Settings(_))
                && self.changes.iter().any(|new| new.replaces(old) && old.replaces(new))
        };
        all.retain(|(_, change)| self.subject.shows(change) && !is_reset(change));
        all.extend(self.changes.iter().map(|change| (self, change)));
        all
    }

    /// Whether the subject's run already includes some of the changes.
    pub(super) fn builds_on_earlier(&self) -> bool {
        self.subject.earlier.is_some()
    }

    pub(super) fn clauses(&self) -> Vec<String> {
        let word = |(question, change): (&Question, &Change)| {
            clause(&question.subject.run, question.subject.terms, change)
        };
        self.in_force().into_iter().map(word).collect()
    }

    /// Removes the change that has this index among the clauses. The user's later moves depend on an earlier question's
    /// fault, so removing that returns to the earlier question.
    pub(super) fn without(&self, index: usize) -> Option<Question> {
        let (owner, change) = *self.in_force().get(index)?;
        if std::ptr::eq(owner, self) {
            return self.under(self.changes.without(change));
        }
        if let Some(reverted) = change.reverted(owner.subject.run.world().setup()) {
            return self.with(&reverted);
        }
        let mut question = self;
        let mut changes = self.changes.clone();
        while !std::ptr::eq(question, owner) {
            let earlier = question.subject.earlier.as_ref()?;
            let kept = if std::ptr::eq(earlier, owner) {
                earlier.changes.without(change)
            } else {
                earlier.changes.clone()
            };
            let restate =
                |later| earlier.replay()?.restated(later, &question.subject.run, &earlier.subject.run);
            changes = changes.iter().filter_map(restate).fold(kept, |all, later| all.with(&later));
            question = earlier;
        }
        owner.under(changes)
    }
}
