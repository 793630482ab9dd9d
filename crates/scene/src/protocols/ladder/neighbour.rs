//! The outcome of replaying a schedule on an adjacent rung, including the events that had to be skipped.

use crate::event_words;
use protocol::Setup;
use protocol::saturating_u32;
use sim::History;
use sim::transpose;
use std::rc::Rc;
use text::Label as _;
use text::{Terms, say};

/// A schedule replayed on the rung above or below.
#[derive(Clone, Debug, PartialEq)]
pub struct Neighbour {
    /// The names of the current rung and the adjacent rung.
    pub titles: [String; 2],
    /// Descriptions of the steps that were not enabled on the adjacent rung.
    pub refused: Vec<String>,
    /// The number of skipped steps omitted from `refused`.
    pub hidden: u32,
}

/// The longest schedule to replay. Longer runs are impractical to compare by eye.
pub const SCHEDULE_MAX: u32 = 400;

/// The maximum number of skipped steps to list.
const REFUSED_MAX: usize = 12;

/// Returns the cluster for the rung above or below, with the same number of clients and requests.
pub fn neighbour_setup(setup: &Setup, is_above: bool) -> Option<Rc<Setup>> {
    let Setup::Ladder(config) = setup else { return None };
    let own = config.deck_rung()?;
    let rung = if is_above { own.above() } else { own.below() };
    rung.map(|rung| Rc::new(Setup::Ladder(config.on_rung(rung))))
}

/// Replays the schedule up to a history's cursor on the rung above or below. Returns `None` if there is no such rung or
/// the schedule is too long.
pub fn neighbour(history: &History, terms: Terms, is_above: bool) -> Option<Neighbour> {
    let current = history.world().setup();
    let adjacent =
        neighbour_setup(current, is_above).filter(|_| history.position() <= SCHEDULE_MAX as usize)?;
    let other = transpose(history, &adjacent);
    let title = |setup: &Setup| setup.label();
    let describe = |place: &usize| {
        let before = history.line()[place - 1];
        let after = history.line()[*place];
        let step = history.moment(after).step.as_ref();
        let event = step.map(|step| event_words(&history.moment(before).world, terms, &step.event));
        say(
            "ladder-refused",
            &[("step", place.to_string().into()), ("event", event.unwrap_or_default().into())],
        )
    };
    Some(Neighbour {
        titles: [title(current), title(&adjacent)],
        refused: other.refused.iter().take(REFUSED_MAX).map(describe).collect(),
        hidden: saturating_u32(other.refused.len().saturating_sub(REFUSED_MAX)),
    })
}
