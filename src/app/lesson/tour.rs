//! The guided tour: hints in the first lesson that point at the next control to use.
//!
//! The tour's position is derived from the run and the selection. It therefore advances with any input method, rewinds
//! when the user steps back, and cannot get stuck.

use crate::app::{AppState, DialogKind, FIRST_LESSON, LessonPage, Page};
use crate::scene::{Target, Verb};
use crate::share::Route;
use crate::sim::{Event, MsgId, Step};

/// What a hint of the tour is at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TourStop {
    /// The step button: the first proposer asks.
    Begin,
    /// A message that is to arrive.
    Message(MsgId),
    /// The button that delivers the selected message.
    Deliver,
    /// A message that is to be lost.
    Doomed(MsgId),
    /// The button that loses the selected message.
    Drop,
    /// The step button again: so it goes on.
    GoOn,
}

impl TourStop {
    /// Its key in the catalogue, behind `tour-`.
    pub fn key(self) -> &'static str {
        match self {
            TourStop::Begin => "begin",
            TourStop::Message(_) => "message",
            TourStop::Deliver => "deliver",
            TourStop::Doomed(_) => "doomed",
            TourStop::Drop => "drop",
            TourStop::GoOn => "go-on",
        }
    }

    /// The message that it is at, if it is at one.
    pub fn message(self) -> Option<MsgId> {
        match self {
            TourStop::Message(id) | TourStop::Doomed(id) => Some(id),
            _ => None,
        }
    }

    /// The button of the menu that it is at, if it is at one.
    pub fn verb(self) -> Option<Verb> {
        match self {
            TourStop::Deliver => Some(Verb::Deliver),
            TourStop::Drop => Some(Verb::Drop),
            _ => None,
        }
    }
}

impl AppState {
    /// What the tour hints at now; nothing if nobody is on it.
    pub fn tour(&self) -> Option<TourStop> {
        let page = self.first_lesson().filter(|_| self.is_touring && !self.hall.is_seen())?;
        let steps = steps(page);
        let has = |what: fn(&Event) -> bool| steps.iter().any(|step| what(&step.event));
        if steps.is_empty() {
            return Some(TourStop::Begin);
        }
        let selected = matches!(page.session.selection, Some(Target::Message(_)));
        let next = page.session.next_event().and_then(|event| event.message());
        let message =
            next.or_else(|| page.session.history.world().in_flight().last().map(|packet| packet.id));
        match message {
            Some(id) if !has(|event| matches!(event, Event::Deliver(_))) => {
                Some(if selected { TourStop::Deliver } else { TourStop::Message(id) })
            }
            Some(id) if !has(|event| matches!(event, Event::Drop(_))) => {
                Some(if selected { TourStop::Drop } else { TourStop::Doomed(id) })
            }
            _ => Some(TourStop::GoOn),
        }
    }

    fn first_lesson(&self) -> Option<&LessonPage> {
        match &self.page {
            Page::Lesson(page) if page.course.lesson.slug == FIRST_LESSON => Some(page),
            _ => None,
        }
    }

    /// Starts the tour from its beginning, wherever somebody is; or ends it for good.
    pub(crate) fn lead(&mut self, is_wanted: bool) {
        self.progress.has_toured = !is_wanted;
        self.is_touring = false;
        if is_wanted {
            self.sheet = self.sheet.filter(|sheet| *sheet != DialogKind::Help);
            self.go(&Route::Lesson { slug: FIRST_LESSON.to_owned(), stop: 0 });
        }
    }

    /// Updates the tour after an action. It starts with the first lesson unless already taken. It ends once a message
    /// has been lost, another event has followed, and the requesting node has a reply.
    pub(crate) fn follow_tour(&mut self) {
        if self.progress.has_toured {
            return;
        }
        let Some(page) = self.first_lesson() else { return };
        let steps = steps(page);
        let lost = steps.iter().position(|step| matches!(step.event, Event::Drop(_)));
        if steps.is_empty() {
            self.is_touring = true;
        } else if self.is_touring && lost.is_some_and(|lost| lost + 1 < steps.len()) && has_answer(&steps) {
            self.lead(false);
        }
    }
}

/// Whether the requesting node has received a message. No other node initiates in this lesson, so it is a reply.
fn has_answer(steps: &[&Step]) -> bool {
    let asker =
        steps.iter().find_map(|step| if let Event::Act(node, _) = step.event { Some(node) } else { None });
    let has_come = |step: &&Step| matches!(step.event, Event::Deliver(_));
    steps
        .iter()
        .filter(|step| has_come(step))
        .any(|step| step.consumed.as_ref().map(|packet| packet.to) == asker)
}

/// What has happened on the line, up to the moment that is looked at.
fn steps(page: &LessonPage) -> Vec<&Step> {
    let history = &page.session.history;
    let moments = &history.line()[..=history.position()];
    moments.iter().filter_map(|&id| history.moment(id).step.as_deref()).collect()
}
