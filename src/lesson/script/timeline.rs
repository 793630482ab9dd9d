//! The command `at`, which gives a move its own time, as an exam's timeline does.
//!
//! The clock runs until that time. But it must not deliver a message that the timeline wants to arrive later, so it holds
//! such a message back. A timeline is a series of `at` lines without a `wait` between them.

use super::clock::{self, ClockCommand};
use super::command::{Appointment, Command, Verb};
use super::line::Order;
use crate::lesson::{Item, Part};
use crate::sim::{Cutoff, Event, MsgId, Waiting, World};
use crate::text::{Notation, say};
use rpds::List;

/// Tells each `at` line of a lesson which deliveries follow on its timeline.
pub(in crate::lesson) fn connect(parts: &mut [Part]) {
    let items = parts.iter_mut().flat_map(|part| &mut part.items);
    let lines = items.flat_map(|item| if let Item::Run(lines) = item { &mut lines[..] } else { &mut [] });
    let commands = lines
        .flat_map(|line| if let Order::Do(commands) = &mut line.order { &mut commands[..] } else { &mut [] });
    let mut arrivals = List::new();
    for command in commands.rev() {
        match command {
            Command::At(appointment) => {
                appointment.later_arrivals = arrivals.clone();
                if appointment.is_arrival() {
                    arrivals.push_front_mut(appointment.command.clone());
                }
            }
            Command::Clock(ClockCommand::Wait(_) | ClockCommand::WaitUntil(_) | ClockCommand::Stop) => {
                arrivals = List::new();
            }
            _ => {}
        }
    }
}

impl Appointment {
    /// Whether the line says when certain messages arrive or are lost.
    fn is_arrival(&self) -> bool {
        matches!(
            self.command,
            Command::Move(Verb::Deliver | Verb::Drop, _) | Command::MoveEvery(Verb::Deliver, _)
        )
    }

    pub(super) fn events(&self, notation: &Notation<'_>, world: &World) -> Result<Vec<Event>, String> {
        let of_later_lines = || self.events_holding(&self.later_arrivals, notation, world);
        if !self.is_arrival() {
            return of_later_lines();
        }
        let arrivals = self.later_arrivals.push_front(self.command.clone());
        // If many messages match, as heartbeats do, the line means the one that is on its way at that time.
        self.events_holding(&arrivals, notation, world).or_else(|error| of_later_lines().or(Err(error)))
    }

    fn events_holding(
        &self,
        arrivals: &List<Command>,
        notation: &Notation<'_>,
        world: &World,
    ) -> Result<Vec<Event>, String> {
        let mut waiting = clock::waiting(world)?;
        if self.time < waiting.now() {
            return Err(say("wait-past", &[("time", waiting.now().to_string().into())]));
        }
        self.approach(arrivals, notation, &mut waiting).map_err(|cutoff| clock::explain(cutoff, &waiting))?;
        if let Some(text) = self.command.unmatched_retry(&waiting.world) {
            return Err(say("lesson-retries-nothing", &[("text", text.into())]));
        }
        let moves = self.moves(notation, &waiting.world)?;
        waiting.events.extend(waiting.world.all_at(self.time, moves));
        Ok(waiting.events)
    }

    /// Runs the clock until it is the command's turn.
    fn approach(
        &self,
        arrivals: &List<Command>,
        notation: &Notation<'_>,
        waiting: &mut Waiting,
    ) -> Result<(), Cutoff> {
        while let Ok((time, due)) = waiting.due_by(self.time) {
            let world = &waiting.world;
            // A crash comes first among simultaneous events, and any other move takes its own place among them.
            let comes_first = |own: &Event| {
                matches!(own, Event::Crash(_))
                    || own == due.bare()
                    || own.message().is_some() && own.message() == due.message()
            };
            if time == self.time
                && self.moves(notation, world).is_ok_and(|moves| moves.iter().any(comes_first))
            {
                return Ok(());
            }
            let early =
                due.message().filter(|&id| arrivals.iter().any(|line| selects(line, notation, world, id)));
            waiting.apply(early.map_or(due, Event::Hold))?;
        }
        // A change of the settings cannot have a timestamp.
        if matches!(self.command, Command::Clock(_)) { waiting.run_to(self.time) } else { Ok(()) }
    }

    fn moves(&self, notation: &Notation<'_>, world: &World) -> Result<Vec<Event>, String> {
        // Here `every` includes held messages, because the timeline has held them for this line.
        if let Command::MoveEvery(Verb::Deliver, kind) = self.command {
            let selected = world.in_flight().iter().filter(|packet| packet.message.kind() == kind);
            let deliveries: Vec<Event> = selected.map(|packet| Event::Deliver(packet.id)).collect();
            if !deliveries.is_empty() {
                return Ok(deliveries);
            }
        }
        self.command.bare_events(notation, world)
    }
}

fn selects(command: &Command, notation: &Notation<'_>, world: &World, id: MsgId) -> bool {
    match command {
        Command::Move(_, pattern) => {
            pattern.find_for_move(notation, world).iter().any(|packet| packet.id == id)
        }
        Command::MoveEvery(_, kind) => world.packet(id).is_some_and(|packet| packet.message.kind() == *kind),
        _ => false,
    }
}
