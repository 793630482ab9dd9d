//! The duel on the home page. It runs on the simulator, one ballot per click.

use crate::protocol::synod::Config;
use crate::protocol::{Act, Numbering, Setup};
use crate::sim::{Event, History, Schedule};

/// Returns a history in which the first ballot's prepare requests are in flight.
pub(crate) fn start() -> History {
    let config = Config { numbering: Numbering::Plain, ..Config::apart(2, 3, 0) };
    preempt(History::new(Setup::Synod(config).into()))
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

/// Plays on without starting another ballot, so that the highest one succeeds.
pub(crate) fn back_off(mut history: History) -> History {
    let continues = |event: &Event| matches!(event, Event::Deliver(_) | Event::Act(_, Act::SendAccept));
    while let Some(event) = history.world().progress().into_iter().find(continues) {
        history.act(&event).expect("the event is enabled");
    }
    history
}
