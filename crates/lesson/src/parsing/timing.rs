//! The timing in a lesson's front matter.

use super::front::TimingEntry;
use crate::script::clock::invalid;
use crate::script::command::Command;
use crate::script::line::{Line, Order};
use crate::source::Span;
use crate::{Item, LessonError, Part};
use protocol::Setup;
use sim::{ClockEvent, Event, Timing};
use std::rc::Rc;

/// Makes a lesson begin with the timing of its front matter. Time starts in the `given` state, if there is one.
pub(super) fn start_clock(
    parts: &mut [Part],
    setup: &Setup,
    entries: &[TimingEntry],
) -> Result<(), LessonError> {
    crate::script::timeline::connect(parts);
    let Some(first) = entries.first() else { return Ok(()) };
    let mut timing = Timing::plain(setup);
    for TimingEntry { key, value, place } in entries {
        timing
            .set(setup, *key, value)
            .map_err(|error| invalid(Span { text: value, place: *place }, &error))?;
    }
    let turn_on = Event::Clock(ClockEvent::Set(Rc::new(timing)));
    let scripts = parts.iter_mut().flat_map(|part| &mut part.items);
    let lines = scripts.flat_map(|item| if let Item::Run(lines) = item { &mut lines[..] } else { &mut [] });
    let mut commands =
        lines.filter_map(
            |line| if let Order::Do(commands) = &mut line.order { commands.first_mut() } else { None },
        );
    if let Some(Command::Given(events)) = commands.next() {
        events.push(turn_on);
    } else {
        let line = Line { place: first.place, order: Order::Do(vec![Command::Given(vec![turn_on])]) };
        parts[0].items.insert(0, Item::Run(vec![line]));
    }
    Ok(())
}
