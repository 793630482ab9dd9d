//! The guided tour: hints in the first lesson that point at the next control to use.
//!
//! The tour's position is derived from the run and the selection. It therefore advances with any input method, rewinds
//! when the user steps back, and cannot get stuck.

use crate::{FIRST_LESSON, LessonPage, Page};
use scene::{Target, Verb};
use sim::{Event, MsgId, Step};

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

impl Page {
    pub(crate) fn toured_lesson(&self) -> Option<&LessonPage> {
        self.shown_lesson().filter(|page| page.played.lesson.slug == FIRST_LESSON)
    }
}

impl LessonPage {
    /// The hint for the lesson's current state.
    pub(crate) fn tour_stop(&self) -> TourStop {
        let steps = steps(self);
        let has = |what: fn(&Event) -> bool| steps.iter().any(|step| what(&step.event));
        if steps.is_empty() {
            return TourStop::Begin;
        }
        let selected = matches!(self.session.selection, Some(Target::Message(_)));
        let next = self.session.next_event().and_then(|event| event.message());
        let message =
            next.or_else(|| self.session.history.world().in_flight().last().map(|packet| packet.id));
        match message {
            Some(id) if !has(|event| matches!(event, Event::Deliver(_))) => {
                if selected {
                    TourStop::Deliver
                } else {
                    TourStop::Message(id)
                }
            }
            Some(id) if !has(|event| matches!(event, Event::Drop(_))) => {
                if selected {
                    TourStop::Drop
                } else {
                    TourStop::Doomed(id)
                }
            }
            _ => TourStop::GoOn,
        }
    }

    /// Whether a message has been lost, another event has followed, and the requesting node has a reply.
    pub(crate) fn ends_tour(&self) -> bool {
        let steps = steps(self);
        let lost = steps.iter().position(|step| matches!(step.event, Event::Drop(_)));
        lost.is_some_and(|lost| lost + 1 < steps.len()) && has_reply(&steps)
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
