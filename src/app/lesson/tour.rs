//! The guided tour: hints in the first lesson that point at the next control to use.
//!
//! The tour's position is derived from the run and the selection. It therefore advances with any input method, rewinds
//! when the user steps back, and cannot get stuck.

use crate::app::{AppState, DialogKind, FIRST_LESSON, LessonPage, Page};
use crate::scene::{Target, Verb};
use crate::share::Route;
use crate::sim::{Event, MsgId, Step};

/// The control that a tour hint points at.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[cfg_attr(test, derive(strum::VariantNames))]
#[strum(serialize_all = "kebab-case")]
pub enum TourStop {
    /// The step button, which makes the first proposer send its request.
    Begin,
    /// A message for the user to deliver.
    Message(MsgId),
    /// The button that delivers the selected message.
    Deliver,
    /// A message for the user to drop.
    Doomed(MsgId),
    /// The button that drops the selected message.
    Drop,
    /// The step button again, to continue the lesson.
    GoOn,
}

impl TourStop {
    /// The catalogue key, without the `tour-` prefix.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// The message that the hint points at, if any.
    pub fn message(self) -> Option<MsgId> {
        match self {
            TourStop::Message(id) | TourStop::Doomed(id) => Some(id),
            _ => None,
        }
    }

    /// The verb of the menu button that the hint points at, if any.
    pub fn verb(self) -> Option<Verb> {
        match self {
            TourStop::Deliver => Some(Verb::Deliver),
            TourStop::Drop => Some(Verb::Drop),
            _ => None,
        }
    }
}

impl AppState {
    /// The current tour hint, or `None` if the tour is not active.
    pub fn tour(&self) -> Option<TourStop> {
        let page = self.first_lesson().filter(|_| self.is_touring && !self.presentation().is_seen())?;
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

    /// Restarts the tour from any page, or ends it permanently.
    pub(crate) fn set_tour(&mut self, is_wanted: bool) {
        self.progress.has_toured = !is_wanted;
        self.is_touring = false;
        self.extension_mut().layout.is_duel_guided = false;
        if is_wanted {
            self.set_dialog(self.dialog().filter(|dialog| *dialog != DialogKind::Help));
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
        } else if self.is_touring && lost.is_some_and(|lost| lost + 1 < steps.len()) && has_reply(&steps) {
            self.set_tour(false);
        }
    }
}

/// Whether the requesting node has received a message. No other node initiates in this lesson, so it is a reply.
fn has_reply(steps: &[&Step]) -> bool {
    let requester =
        steps.iter().find_map(|step| if let Event::Act(node, _) = step.event { Some(node) } else { None });
    let is_delivery = |step: &&Step| matches!(step.event, Event::Deliver(_));
    steps
        .iter()
        .filter(|step| is_delivery(step))
        .any(|step| step.consumed.as_ref().map(|packet| packet.to) == requester)
}

/// Returns the steps of the current branch up to the cursor.
fn steps(page: &LessonPage) -> Vec<&Step> {
    let history = &page.session.history;
    let moments = &history.line()[..=history.position()];
    moments.iter().filter_map(|&id| history.moment(id).step.as_deref()).collect()
}
