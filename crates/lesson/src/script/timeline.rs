//! The command `at`, which gives a move its own time, as an exam's timeline does.
//!
//! The clock runs until that time. But it must not deliver a message that the timeline wants to arrive later, so it holds
//! such a message back. A timeline is a series of `at` lines without a `wait` between them.
//!
//! A line may match many messages, such as heartbeats. It means the one that is on its way at its time, or else the latest.
//! That is known only afterwards, so the rest of the timeline is rehearsed until every line has found its message.

use super::clock::{self, ClockCommand};
use super::command::{Appointment, Command, Verb};
use super::line::Order;
use crate::{Item, Part};
use protocol::{Map, Message, NodeId};
use rpds::List;
use sim::{Cutoff, Event, MsgId, Packet, Time, Waiting, World};
use text::{Notation, say};

/// Tells each `at` line of a lesson which lines follow on its timeline.
pub(crate) fn connect(parts: &mut [Part]) {
    let items = parts.iter_mut().flat_map(|part| &mut part.items);
    let lines = items.flat_map(|item| if let Item::Run(lines) = item { &mut lines[..] } else { &mut [] });
    let commands = lines
        .flat_map(|line| if let Order::Do(commands) = &mut line.order { &mut commands[..] } else { &mut [] });
    let mut later = List::new();
    for command in commands.rev() {
        match command {
            Command::At(appointment) => {
                appointment.later = later.clone();
                later.push_front_mut((Some(appointment.time), appointment.command.clone()));
            }
            Command::Clock(ClockCommand::Wait(_) | ClockCommand::WaitUntil(_) | ClockCommand::Stop) => {
                later = List::new();
            }
            _ if later.is_empty() => {}
            untimed => later.push_front_mut((None, untimed.clone())),
        }
    }
}

/// Identifies a message across rehearsals, which number the messages differently.
#[derive(Clone, PartialEq)]
struct Identity {
    link: (NodeId, NodeId),
    message: Message,
    origin: Origin,
}

#[derive(Clone, Copy, PartialEq)]
enum Origin {
    /// The message was in flight before the rehearsal.
    InFlight(MsgId),
    SentAt(Time),
}

/// For each line, the messages that the clock holds back for it.
type Plan = Vec<Vec<Identity>>;

/// The rest of a timeline, being played under a plan.
struct Rehearsal<'a> {
    lines: &'a [(Option<Time>, &'a Command)],
    plan: &'a Plan,
    notation: &'a Notation<'a>,
    holds_every_match: bool,
    waiting: Waiting,
    sent_at: Map<MsgId, Time>,
    /// For each line, the matching messages that have been due so far.
    matches: Plan,
    held: Vec<Identity>,
}

impl Appointment {
    pub(super) fn events(&self, notation: &Notation<'_>, world: &World) -> Result<Vec<Event>, String> {
        let start = clock::waiting(world)?;
        if self.time < start.now() {
            return Err(say("wait-past", &[("time", start.now().to_string().into())]));
        }
        let later = self.later.iter().map(|(time, command)| (*time, command));
        let lines: Vec<_> = std::iter::once((Some(self.time), &self.command)).chain(later).collect();
        let mut plan: Plan = vec![Vec::new(); lines.len()];
        // Holding a message changes the messages that it causes, so each rehearsal may settle only one more line.
        let mut rehearsals_left = lines.len() + 1;
        loop {
            let mut rehearsal = Rehearsal {
                lines: &lines,
                plan: &plan,
                notation,
                holds_every_match: self.holds_every_match,
                waiting: start.clone(),
                sent_at: Map::default(),
                matches: vec![Vec::new(); lines.len()],
                held: Vec::new(),
            };
            let approach = rehearsal.approach(0);
            let first = approach.map_err(|cutoff| clock::explain(cutoff, &rehearsal.waiting));
            let first = first.and_then(|()| rehearsal.events_of_first_line());
            // If nothing that has been due matches a line, the later lines cannot affect this one.
            let is_settled = rehearsal.matches.iter().all(Vec::is_empty) && first.is_ok();
            if is_settled || rehearsals_left == 0 {
                return first;
            }
            let next = rehearsal.finish();
            if next == plan {
                return first;
            }
            plan = next;
            rehearsals_left -= 1;
        }
    }
}

impl Rehearsal<'_> {
    /// Returns the events so far, followed by the first line's own.
    fn events_of_first_line(&self) -> Result<Vec<Event>, String> {
        let (_, command) = self.lines[0];
        if let Some(text) = command.unmatched_retry(&self.waiting.world) {
            return Err(say("lesson-retries-nothing", &[("text", text.into())]));
        }
        Ok([self.waiting.events.clone(), self.events(0)?].concat())
    }

    /// Resolves a line in the present state.
    fn events(&self, line: usize) -> Result<Vec<Event>, String> {
        let world = &self.waiting.world;
        match self.lines[line] {
            (Some(time), _) => Ok(world.all_at(time, self.moves(line)?)),
            (None, command) => command.events(self.notation, world),
        }
    }

    /// Returns a line's events without timestamps.
    fn moves(&self, line: usize) -> Result<Vec<Event>, String> {
        let world = &self.waiting.world;
        let (_, command) = self.lines[line];
        let selected =
            || world.in_flight().iter().filter(|packet| selects(command, self.notation, world, packet.id));
        match command {
            // Here `every` includes held messages, because the timeline has held them for this line.
            Command::MoveEvery(..) if selected().next().is_some() => {
                Ok(selected().map(|packet| Event::Deliver(packet.id)).collect())
            }
            Command::Move(verb, _)
                if let Some(own) = self.own_among(selected().map(|packet| &**packet).collect(), line) =>
            {
                Ok(vec![verb.event(own)])
            }
            _ => command.bare_events(self.notation, world),
        }
    }

    /// Of several matches, a line means the oldest held one, unless the later lines need all of those.
    fn own_among(&self, matches: Vec<&Packet>, line: usize) -> Option<MsgId> {
        let (held, moving): (Vec<&Packet>, Vec<&Packet>) =
            matches.into_iter().partition(|packet| packet.is_held);
        let oldest = held.first()?.id;
        let claims_it = |(time, later): &&(Option<Time>, &Command)| {
            time.is_some() && selects(later, self.notation, &self.waiting.world, oldest)
        };
        let claims = self.lines[line + 1..].iter().filter(claims_it).count();
        match moving[..] {
            _ if held.len() > claims => Some(oldest),
            [only] => Some(only.id),
            _ => None,
        }
    }

    /// Runs the clock until it is a line's turn.
    fn approach(&mut self, line: usize) -> Result<(), Cutoff> {
        let (Some(end), command) = self.lines[line] else { return Ok(()) };
        while let Ok((time, due)) = self.waiting.due_by(end) {
            // A crash comes first among simultaneous events, and any other move takes its own place among them.
            let comes_first = |own: &Event| {
                matches!(own, Event::Crash(_))
                    || own == due.bare()
                    || own.message().is_some() && own.message() == due.message()
            };
            let own = || self.moves(line);
            if time == end && own().is_ok_and(|moves| moves.iter().any(comes_first)) {
                return Ok(());
            }
            let early = due.message().filter(|&id| self.is_awaited(id, line));
            self.apply(early.map_or(due, Event::Hold))?;
        }
        // A change of the settings cannot have a timestamp.
        if matches!(command, Command::Clock(_)) && end >= self.waiting.now() {
            self.waiting.run_to(end)
        } else {
            Ok(())
        }
    }

    /// Notes which of the remaining lines match a message that is due. Returns whether the plan holds it for one of them.
    fn is_awaited(&mut self, id: MsgId, first_line: usize) -> bool {
        let world = &self.waiting.world;
        let Some(identity) = world.packet(id).map(|packet| self.identify(packet)) else { return false };
        let mut is_awaited = false;
        for (line, &(time, command)) in self.lines.iter().enumerate().skip(first_line) {
            if time.is_some() && selects(command, self.notation, world, id) {
                is_awaited |=
                    self.plan[line].contains(&identity) || self.owns_every_match(command, &identity);
                self.matches[line].push(identity.clone());
            }
        }
        self.held.extend(is_awaited.then_some(identity));
        is_awaited
    }

    /// No line means all heartbeats, because holding those would silently start an election.
    fn owns_every_match(&self, command: &Command, identity: &Identity) -> bool {
        (self.holds_every_match || matches!(command, Command::MoveEvery(..)))
            && !identity.message.is_heartbeat()
    }

    fn identify(&self, packet: &Packet) -> Identity {
        let origin =
            self.sent_at.get(&packet.id).map_or(Origin::InFlight(packet.id), |&time| Origin::SentAt(time));
        Identity { link: (packet.from, packet.to), message: packet.message.clone(), origin }
    }

    fn apply(&mut self, event: Event) -> Result<(), Cutoff> {
        let step = self.waiting.apply(event)?;
        let now = self.waiting.now();
        for packet in &step.sent {
            self.sent_at.insert(packet.id, now);
        }
        Ok(())
    }

    /// Plays the lines, of which the first has been approached. Returns the plan for the next rehearsal.
    fn finish(mut self) -> Plan {
        let mut next: Plan = vec![Vec::new(); self.lines.len()];
        for (line, own) in next.iter_mut().enumerate() {
            if line > 0 && self.approach(line).is_err() {
                break;
            }
            *own = self.own_messages(line);
            if self.play(line).is_err() {
                break;
            }
        }
        next
    }

    /// Returns the messages to hold for a line. On a link that has no match in flight, that is the latest one. Otherwise the
    /// plan stands, because holding a message may be what causes a later match, such as its retransmission.
    fn own_messages(&self, line: usize) -> Vec<Identity> {
        let world = &self.waiting.world;
        let (_, command) = self.lines[line];
        let in_flight =
            world.in_flight().iter().filter(|packet| selects(command, self.notation, world, packet.id));
        let served: Vec<_> = in_flight.map(|packet| (packet.from, packet.to)).collect();
        let kept = self.plan[line].iter().filter(|own| served.contains(&own.link) && self.held.contains(own));
        let missing = self.matches[line].iter().filter(|due| !served.contains(&due.link));
        let latest: Map<_, _> = missing.map(|due| (due.link, due)).collect();
        kept.chain(latest.into_values()).cloned().collect()
    }

    /// Plays a line if that is possible. It may become so once other messages are held.
    fn play(&mut self, line: usize) -> Result<(), Cutoff> {
        for event in self.events(line).unwrap_or_default() {
            if self.waiting.world.check(&event).is_err() {
                break;
            }
            // A message that one line has taken is no match for another.
            if let Some(packet) = event.message().and_then(|id| self.waiting.world.packet(id)) {
                let taken = self.identify(packet);
                self.matches.iter_mut().for_each(|matches| matches.retain(|due| *due != taken));
            }
            self.apply(event)?;
        }
        Ok(())
    }
}

/// Whether a line says when this message arrives or is lost.
fn selects(command: &Command, notation: &Notation<'_>, world: &World, id: MsgId) -> bool {
    match command {
        Command::Move(Verb::Deliver | Verb::Drop, pattern) => {
            pattern.find_in(notation, world).iter().any(|packet| packet.id == id)
        }
        Command::MoveEvery(Verb::Deliver, kind) => {
            world.packet(id).is_some_and(|packet| packet.message.kind() == *kind)
        }
        _ => false,
    }
}
