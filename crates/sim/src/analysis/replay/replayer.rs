//! Takes the steps of a run again, one by one.

use super::broadcasts::{Batch, batch_of, completing_steps};
use super::conditions::Conditions;
use super::counterparts::Counterparts;
use super::draw_source::DrawSource;
use super::new_phases::new_kinds;
use super::{Arrival, Change, Changes, Fate, NewNodes, Replay, ReplayedStep};
use crate::{
    BorrowedDraws, ClockEvent, Event, History, NotEnabled, Packet, Step, Time, Timing, World, awaits_answer,
    translate_event,
};
use protocol::{Act, Map, MessageKind, NodeSet, Set, Setup};
use std::rc::Rc;

/// The maximum number of local steps that wait to become possible. Any number of requests may wait.
const WAITING_MAX: usize = 16;
/// The same for a replay in which a message is late, where deliveries wait too.
const HELD_UP_MAX: usize = 256;

/// A replay that has had all steps of the original, and can be continued.
#[derive(Clone)]
pub struct Replayer<'a> {
    pub(super) run: &'a History,
    pub(super) changes: Changes,
    pub(super) replay: Replay,
    pub(super) counterparts: Counterparts,
    /// The replay's batch for each of the original's.
    pub(super) batches: Map<Batch, Batch>,
    pub(super) conditions: Conditions<'a>,
    /// Whether all steps of the original have had their turn.
    pub(super) is_continuing: bool,
    /// Whether no change has had an effect yet.
    pub(super) is_verbatim: bool,
    /// The kinds of message that arrive at once, because the original's protocol lacks them.
    pub(super) new_kinds: Vec<MessageKind>,
    /// One for each time that the clock has been turned on.
    sources: Vec<DrawSource<'a>>,
    /// The local steps and requests that were not possible in their turn, with their positions.
    waiting: Vec<(usize, &'a Step)>,
    /// The position at which the continuation begins.
    end: usize,
}

impl<'a> Replayer<'a> {
    /// Replays a run up to its cursor. Returns `None` if a change does not apply to it.
    pub fn under(run: &'a History, changes: &Changes, share: NewNodes) -> Option<Self> {
        let mut start = Replayer::new(run, History::new(changes.cluster(run)?.into()));
        start.replay.arrivals = changes.arrivals(run);
        start.is_verbatim = !changes.alter_cluster();
        start.changes = changes.clone();
        Some(start.play(share))
    }

    pub(super) fn on(run: &'a History, setup: Setup) -> Self {
        let is_verbatim = setup == **run.world().setup();
        Replayer { is_verbatim, ..Replayer::new(run, History::new(setup.into())) }
            .play(NewNodes::GetWhatAllGot)
    }

    /// Replays a run on another protocol, and plays the phases that only that one has.
    pub fn with_new_phases(run: &'a History, setup: Setup) -> Self {
        let new_kinds = new_kinds(run.world().setup(), &setup);
        Replayer { new_kinds, ..Replayer::new(run, History::new(setup.into())) }.play(NewNodes::GetWhatAllGot)
    }

    /// Continues the run itself.
    pub fn unchanged(run: &'a History) -> Self {
        let mut history = run.clone();
        history.leave_line();
        Replayer::new(run, history)
    }

    fn new(run: &'a History, history: History) -> Self {
        let mut counterparts = Counterparts::new(run.world().setup(), history.world().setup());
        counterparts.pair(run.at(0).world.in_flight(), history.at(0).world.in_flight());
        Replayer {
            run,
            changes: Changes::default(),
            end: history.position(),
            replay: Replay {
                history,
                steps: Vec::new(),
                arrivals: Vec::new(),
                faults: Vec::new(),
                originals: Map::default(),
            },
            counterparts,
            batches: Map::default(),
            conditions: Conditions::default(),
            is_continuing: false,
            is_verbatim: false,
            new_kinds: Vec::new(),
            sources: Vec::new(),
            waiting: Vec::new(),
        }
    }

    pub fn world(&self) -> &World {
        self.replay.history.world()
    }

    pub fn history(&self) -> &History {
        &self.replay.history
    }

    pub fn position(&self) -> usize {
        self.replay.history.position()
    }

    /// Continues with an event, if it is enabled, and then with the user's steps that have waited for it.
    pub fn act(&mut self, event: &Event) {
        if self.push(event).is_ok() {
            self.take_waiting();
        }
        if self.is_continuing {
            self.deliver_arrivals();
        }
    }

    pub fn finish(mut self) -> Replay {
        if self.sources.iter().any(|source| !source.draws.0.is_empty()) {
            self.replay.history = self.with_stated_draws();
        }
        let mut replay = Replay { originals: self.counterparts.into_originals(), ..self.replay };
        replay.mark_unsent(self.run);
        replay.history.seek(self.end);
        replay
    }

    /// Returns the history with the borrowed draws in the events that turn time on, so that its events alone repeat it.
    fn with_stated_draws(&self) -> History {
        let mut history = History::new(Rc::clone(self.world().setup()));
        for (position, event) in (1..).zip(self.replay.history.events()) {
            let source = self.sources.iter().find(|source| source.start == position);
            let stated = source.and_then(|source| with_draws(event, source.draws.clone()));
            history.act(stated.as_ref().unwrap_or(event)).expect("the replay has taken this step");
        }
        history
    }

    fn play(mut self, share: NewNodes) -> Self {
        let run = self.run;
        self.conditions = Conditions::new(run, &self.changes);
        let has_new_nodes = self.world().setup().nodes().any(|node| self.counterparts.is_new(node));
        let completing = if has_new_nodes { completing_steps(run, share) } else { Set::default() };
        let omits = self.changes.iter().any(|change| matches!(change, Change::Omit(_)));
        for (original, step) in run.steps() {
            self.inject_faults(original - 1);
            self.deliver_arrivals();
            self.begin_new_phase(step);
            let is_timed = self.world().time().is_some();
            let result = if let Some(fate) = self.overruled(original, step) {
                self.is_verbatim = false;
                Err(fate)
            } else if is_timed {
                self.take_timed(original, step)
            } else {
                self.take(original, step, Time::ZERO)
            };
            let fate = result.err().unwrap_or(Fate::Taken);
            self.replay.steps.push(ReplayedStep { original, position: self.position(), fate });
            if omits && !is_timed && fate == Fate::Taken {
                self.deliver_spared(step);
            }
            if let Some(packet) =
                step.consumed.as_deref().filter(|_| !is_timed && completing.contains(&original))
            {
                self.extend_to_new_nodes(packet);
            }
            self.keep_isolated(step);
            self.update_waiting(original, step, fate);
            self.finish_new_phases();
        }
        if let Some(time) = run.world().time() {
            self.catch_up(run.world(), time);
            self.pause_until(time);
        }
        self.time_out_new_nodes();
        self.inject_faults(run.position());
        self.deliver_arrivals();
        self.drop_lost_messages();
        self.is_continuing = true;
        self.intercept();
        self.end = self.position();
        self
    }

    pub(super) fn push(&mut self, event: &Event) -> Result<(), NotEnabled> {
        let substitute = self.substitute(event);
        let (mut world, step, report) = self.world().step_reporting(substitute.as_ref().unwrap_or(event))?;
        self.is_verbatim &= substitute.is_none();
        if let Some(source) = self.sources.last_mut() {
            source.take_draws(&mut world, &mut self.counterparts);
        }
        self.replay.history.push(world, step, report);
        self.note_named_steps();
        Ok(())
    }

    /// Applies an event that the original run does not have, if it is possible. Returns the messages that it sends.
    pub(super) fn apply(&mut self, event: &Event) -> Vec<Rc<Packet>> {
        let is_taken = self.push(event).is_ok();
        self.replay
            .history
            .current()
            .step
            .iter()
            .filter(|_| is_taken)
            .flat_map(|step| step.sent.clone())
            .collect()
    }

    /// Returns the fate of a step that a change replaces.
    fn overruled(&self, original: usize, step: &Step) -> Option<Fate> {
        let consumed = step.consumed.as_ref().map(|packet| packet.id);
        let moves_it = |arrival: &Arrival| !arrival.is_copy && consumed == Some(arrival.original);
        let is_moved = self.replay.arrivals.iter().any(moves_it);
        is_moved.then_some(Fate::Moved).or(self.changes.has(&Change::Omit(original)).then_some(Fate::Omitted))
    }

    fn inject_faults(&mut self, position: usize) {
        let original = &self.run.at(position).world;
        let time = original.time().unwrap_or_default();
        for change in self.changes.clone().iter() {
            let Some((node, after)) = change.victim() else { continue };
            let Some(node) = self.counterparts.node(node).filter(|_| after == position) else { continue };
            self.catch_up(original, time);
            self.is_verbatim = false;
            if matches!(change, Change::Isolate(..)) {
                self.conditions.isolated.insert(node);
            } else if self.world().is_down(node) {
                continue;
            }
            self.replay.faults.push((change.clone(), self.position()));
            let time = time.max(self.world().time().unwrap_or_default());
            let faults = match change {
                Change::Crash(..) => vec![Event::Crash(node)],
                Change::Reboot(..) => vec![Event::Crash(node), Event::Restart(node)],
                Change::Wipe(..) => vec![Event::Crash(node), Event::Wipe(node), Event::Restart(node)],
                _ => self.isolation(node),
            };
            for fault in faults {
                self.apply(&self.world().at(time, fault));
            }
        }
    }

    /// Takes a step of the original run, or returns why it is skipped. The time matters only if the clock is on.
    pub(super) fn take(&mut self, original: usize, step: &Step, time: Time) -> Result<(), Fate> {
        let event = self.redirected(step).unwrap_or_else(|| self.translate(original, step))?;
        let mut event = self.changes.retimed(event);
        self.is_verbatim &= event == step.event;
        let is_timed = self.world().time().is_some();
        if let Some(start) = with_draws(&event, BorrowedDraws::default()).filter(|_| !is_timed) {
            self.world().check(&start).map_err(Fate::Refused)?;
            self.sources.extend(DrawSource::new(self.run, original, self.position() + 1));
            event = start;
        }
        self.push(&self.world().at(time, event)).map_err(Fate::Refused)?;
        let history = &self.replay.history;
        let taken = history.current().step.as_deref().expect("a step was just taken");
        self.counterparts.pair(&step.sent, &taken.sent);
        if let Some((packet, other)) = step.consumed.as_deref().zip(taken.consumed.as_deref()) {
            self.batches.insert(batch_of(self.run, packet), batch_of(history, other));
        }
        Ok(())
    }

    pub(super) fn translate(&mut self, original: usize, step: &Step) -> Result<Event, Fate> {
        let before = &self.run.at(original - 1).world;
        let world = self.replay.history.world();
        let packet = step.event.message().and_then(|id| before.packet(id));
        let nodes = match (&step.event, packet) {
            (_, Some(packet)) => vec![packet.from, packet.to],
            (Event::Cut(link) | Event::Mend(link), _) => vec![link.low, link.high],
            (event, None) => event.node().into_iter().collect(),
        };
        if let Some(&absent) = nodes.iter().find(|&&node| self.counterparts.node(node).is_none()) {
            return Err(Fate::NodeAbsent(absent));
        }
        if let Some(packet) = packet {
            let id = self.counterparts.find(packet, world).ok_or(Fate::NeverSent)?;
            return Ok(step.event.with_message(id));
        }
        // A client would forget the request that it is waiting for.
        if is_request(step)
            && !awaits_answer(before, nodes[0])
            && self.counterparts.node(nodes[0]).is_some_and(|client| awaits_answer(world, client))
        {
            return Err(Fate::ClientBusy);
        }
        let same = translate_event(&step.event, before, world, |_| None);
        let Event::Act(node, act) = step.event else {
            return same.ok_or(Fate::Refused(NotEnabled::NoSuchNode));
        };
        let node = self.counterparts.node(node).ok_or(Fate::NodeAbsent(node))?;
        // A node that took its usual next ballot does so again, whatever its number is now. Likewise it executes
        // whichever command is next.
        let is_usual = !matches!(act, Act::Prepare { .. })
            || self.changes.has(&Change::SameBallot)
            || before.offered_acts(nodes[0]).any(|offered| offered == act);
        let mut offered = world.offered_acts(node).chain(world.optional_acts(node));
        let alike = offered.find(|other| {
            std::mem::discriminant(other) == std::mem::discriminant(&act)
                || matches!((act, other), (Act::SendCheck, Act::Prepare { .. }))
        });
        let alike = alike.map(|act| Event::Act(node, act));
        let same = same.filter(|event| world.check(event).is_ok());
        let event = match act {
            Act::Prepare { .. } if is_usual => alike.or(same),
            Act::Propose { .. } | Act::Reply { .. } => same,
            _ => same.or(alike),
        };
        event.ok_or(Fate::Refused(if world.is_down(node) {
            NotEnabled::NodeIsDown
        } else {
            NotEnabled::ActNotAllowed
        }))
    }

    /// Lets a step wait if it was not possible, and takes the waiting steps that now are.
    fn update_waiting(&mut self, original: usize, step: &'a Step, fate: Fate) {
        // A node that starts afresh gives up what it was about to do.
        if let Event::Act(node, Act::Prepare { .. }) | Event::Crash(node) = step.event {
            self.waiting.retain(|(_, step)| step.event.node() != Some(node) || is_request(step));
        }
        self.take_waiting();
        let waits = match fate {
            Fate::ClientBusy => true,
            // Whatever followed from a message that is now late follows it still.
            Fate::NeverSent | Fate::Refused(NotEnabled::ActNotAllowed) if self.awaits_late_message() => {
                self.waiting.len() < HELD_UP_MAX
            }
            Fate::Refused(NotEnabled::ActNotAllowed) => self.waiting.len() < WAITING_MAX,
            // Without time, the continuation takes the request to whichever server leads.
            Fate::Refused(NotEnabled::TakesNoRequests) => self.world().time().is_some(),
            _ => false,
        };
        if waits {
            self.waiting.push((original, step));
        }
    }

    fn awaits_late_message(&self) -> bool {
        self.replay.arrivals.iter().any(|arrival| !arrival.is_copy && arrival.position.is_none())
    }

    pub(super) fn take_waiting(&mut self) {
        self.intercept();
        let now = self.world().time().unwrap_or_default();
        // A node's requests keep their order.
        let mut busy = NodeSet::default();
        for (original, step) in std::mem::take(&mut self.waiting) {
            let requester = step.event.node().filter(|_| is_request(step));
            if requester.is_none_or(|node| !busy.contains(node)) && self.take(original, step, now).is_ok() {
                self.replay.steps[original - 1].fate = Fate::Delayed;
                self.intercept();
            } else {
                busy = busy.union(requester.into_iter().collect());
                self.waiting.push((original, step));
            }
        }
    }
}

fn is_request(step: &Step) -> bool {
    matches!(step.event, Event::Request(..) | Event::Act(_, Act::Ask | Act::AskAt { .. }))
}

/// Returns an event that sets the timing, with other draws. Returns `None` for any other event.
fn with_draws(event: &Event, draws: BorrowedDraws) -> Option<Event> {
    let ClockEvent::Set(timing) = event.as_clock()? else { return None };
    Some(Event::Clock(ClockEvent::Set(Rc::new(Timing { draws, ..Timing::clone(timing) }))))
}
