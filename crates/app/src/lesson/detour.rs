//! Recognizes the lesson's own moves when the user makes them in another order.
//!
//! Such moves form a branch of the history, with other message ids. The lesson follows along on that branch, and the next
//! step returns to the scripted run.

use crate::LessonPage;
use protocol::{Message, NodeId, Set};
use sim::{Event, History, MomentId, MsgId, World};

/// The maximum length of a branch that is compared with the script.
const MOVES_MAX: usize = 200;

/// The relation of the cursor's branch to the script.
pub(super) struct Detour {
    /// The number of scripted events that have happened, without a gap.
    pub done: usize,
    pub progress: DetourProgress,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum DetourProgress {
    /// The state equals the scripted one after `done` events.
    Level,
    /// Some later scripted moves have been made, but not the next one.
    Ahead,
    /// A move is not in the script, or its order made a difference.
    Astray,
}

impl LessonPage {
    /// Compares the moves since the cursor left the scripted run with the script. Returns `None` on that run.
    pub(super) fn detour(&self) -> Option<Detour> {
        if self.is_on_path() {
            return None;
        }
        let history = &self.session.history;
        let line = &history.line()[..=history.position()];
        let fork = line.partition_point(|&moment| self.played.is_on_path(moment));
        let mut done = fork - 1;
        let mut ahead = Set::default();
        for (count, &moment) in line[fork..].iter().enumerate() {
            let own = Move::leading_to(history, moment);
            let is_match = |&event: &usize| !ahead.contains(&event) && self.scripted_move(event) == own;
            let found = (done..self.horizon(done)).find(is_match).filter(|_| count < MOVES_MAX);
            let Some(event) = found else { return Some(Detour { done, progress: DetourProgress::Astray }) };
            ahead.insert(event);
            let mut next = done;
            while ahead.remove(&next) {
                next += 1;
            }
            let scripted = &self.played.history.moment(moment_after(next)).world;
            if ahead.is_empty() && !is_equivalent(&history.moment(moment).world, scripted) {
                return Some(Detour { done, progress: DetourProgress::Astray });
            }
            done = next;
        }
        let progress = if ahead.is_empty() { DetourProgress::Level } else { DetourProgress::Ahead };
        Some(Detour { done, progress })
    }

    /// Whether the lesson's text applies: the user has made only scripted moves, in any order, or is working on a task.
    pub fn follows_script(&self) -> bool {
        self.detour().is_none_or(|detour| {
            detour.progress != DetourProgress::Astray || self.task().is_some_and(|task| self.stop < task.end)
        })
    }

    /// Moves the cursor to the scripted run, if the state there is equivalent.
    pub(crate) fn rejoin(&mut self) {
        if let Some(Detour { done, progress: DetourProgress::Level }) = self.detour() {
            self.session.history.travel(moment_after(done));
            self.session.selection = None;
        }
    }

    /// Returns the scripted move that the user has skipped, as an event in the current state.
    pub(super) fn skipped_move(&self) -> Option<Event> {
        let detour = self.detour().filter(|detour| detour.progress == DetourProgress::Ahead)?;
        let scripted = self.scripted_move(detour.done)?;
        let world = self.session.history.world();
        let same = |event: &Event| Move::of(event, world).as_ref() == Some(&scripted);
        let translations = world.in_flight().iter().map(|packet| scripted.event.with_message(packet.id));
        let mut candidates = translations.chain([scripted.event.clone()]);
        candidates.find(|event| same(event) && world.check(event).is_ok()).map(|event| world.by_hand(event))
    }

    fn scripted_move(&self, event: usize) -> Option<Move<'_>> {
        Move::leading_to(&self.played.history, moment_after(event + 1))
    }

    /// Returns the number of events up to the next new text. Moves may be reordered only within that stretch.
    fn horizon(&self, done: usize) -> usize {
        let stops = &self.played.run.stops;
        let parts = &self.played.lesson.parts;
        let mut pairs = stops.windows(2).filter(|pair| pair[1].events > done);
        let has_news = |pair: &&[lesson::Stop]| {
            let [before, stop] = [pair[0], pair[1]];
            before.part != stop.part
                || parts[stop.part].items[before.items..stop.items].iter().any(|item| item.lines().is_empty())
        };
        pairs.find(has_news).map_or(self.played.run.events.len(), |pair| pair[1].events)
    }
}

fn moment_after(events: usize) -> MomentId {
    MomentId(u32::try_from(events).expect("fewer than four billion events"))
}

/// An event that identifies its message by content.
#[derive(PartialEq)]
struct Move<'a> {
    /// The event, with message id 0.
    event: Event,
    message: Option<(NodeId, NodeId, &'a Message)>,
}

impl<'a> Move<'a> {
    fn of(event: &Event, before: &'a World) -> Option<Self> {
        let message = match event.message() {
            Some(id) => Some(before.packet(id).map(|packet| (packet.from, packet.to, &packet.message))?),
            None => None,
        };
        Some(Move { event: event.with_message(MsgId(0)), message })
    }

    /// Returns the move that leads to a moment.
    fn leading_to(history: &'a History, moment: MomentId) -> Option<Self> {
        let moment = history.moment(moment);
        Move::of(&moment.step.as_ref()?.event, &history.moment(moment.parent?).world)
    }
}

/// Whether two states differ only in message ids and in the order of past events.
fn is_equivalent(a: &World, b: &World) -> bool {
    fn messages(world: &World) -> Vec<(NodeId, NodeId, &Message)> {
        let mut messages: Vec<_> =
            world.in_flight().iter().map(|packet| (packet.from, packet.to, &packet.message)).collect();
        messages.sort_unstable();
        messages
    }
    let is_same_node = |node| a.fields(node) == b.fields(node) && a.timers_of(node) == b.timers_of(node);
    (a.down(), a.cuts(), a.time()) == (b.down(), b.cuts(), b.time())
        && messages(a) == messages(b)
        && a.setup().nodes().all(is_same_node)
}
