//! Generates linear and branching runs for serialization tests.

use paxoscope::protocol::Setup;
use paxoscope::protocol::synod::Config;
use paxoscope::share::{Run, default_cluster};
use paxoscope::sim::{Event, History, MomentId, RandomSchedule, Schedule};
use paxoscope::text::Terms;
use std::rc::Rc;

/// Returns at most `events` events of a schedule in the given cluster.
pub fn scheduled_events(setup: &Rc<Setup>, schedule: &Schedule, events: usize) -> Vec<Event> {
    let mut history = History::new(Rc::clone(setup));
    while history.position() < events
        && let Some(event) = schedule.next(history.world())
    {
        history.act(&event).expect("scheduled events are enabled");
    }
    history.events().cloned().collect()
}

/// Like [`scheduled_events`], for the sandbox's default cluster.
pub fn line(schedule: &Schedule, events: usize) -> Vec<Event> {
    scheduled_events(&Rc::new(default_cluster()), schedule, events)
}

/// Builds a run without branches, with the cursor at its end.
pub fn linear_run(config: Config, terms: Terms, events: &[Event]) -> Run {
    config.validate().expect("a valid cluster");
    let events = (0..).map(MomentId).zip(events.iter().cloned()).collect();
    let setup = Rc::new(Setup::Synod(config));
    Run::new(setup, terms, events)
}

/// Builds a branching history from a random run with faults that occasionally returns to an earlier moment. The seed
/// also determines the cursor's position on the final line.
pub fn tree(setup: &Rc<Setup>, seed: u64, events: usize) -> History {
    let mut history = History::new(Rc::clone(setup));
    let mut turn = seed;
    while history.len() <= events {
        let schedule = Schedule::Random(RandomSchedule::stormy(turn / 16));
        let next = schedule.next(history.world());
        turn += 1;
        match next {
            Some(event) if turn % 23 != 22 => {
                history.act(&event).expect("scheduled events are enabled");
            }
            // Derive the moment from the turn, so that consecutive branches differ.
            _ => {
                let ids = u64::try_from(history.len()).expect("the value fits");
                history.travel(MomentId(u32::try_from(turn * 7919 % ids).expect("the value fits")));
                let enabled = history.world().enabled();
                let event = &enabled[usize::try_from(turn).expect("the value fits") % enabled.len()];
                history.act(event).expect("the event is enabled");
            }
        }
    }
    let line = u64::try_from(history.line().len()).expect("the value fits");
    history.seek(usize::try_from(seed % line).expect("the value fits"));
    history
}
