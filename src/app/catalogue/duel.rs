//! The duel on the home page. It runs on the simulator, one ballot per click.

use crate::app::playback::duel::finish_ballots;
use crate::app::sandbox::guided_duel::course_duel;
use crate::protocol::Act;
use crate::sim::{Event, History, Schedule};

/// Returns a history in which the first ballot's prepare requests are in flight.
pub(crate) fn start() -> History {
    preempt(History::new(course_duel(0).into()))
}

/// Plays until the next proposer has sent a higher prepare.
pub(crate) fn preempt(mut history: History) -> History {
    while let Some(event) = Schedule::Duel.next(history.world()) {
        if history.act(&event).is_err() || matches!(event, Event::Act(_, Act::Prepare { .. })) {
            break;
        }
    }
    history
}

/// Lets the highest ballot succeed.
pub(crate) fn back_off(mut history: History) -> History {
    finish_ballots(&mut history);
    history
}
