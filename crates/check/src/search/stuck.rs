//! Decides whether a state is stuck: work is outstanding, and no sequence of deliveries, local steps and timeouts
//! completes any of it.
//!
//! The continuation has no budget, and no faults, restarts or new requests. A few direct attempts usually complete some
//! work. All continuations are searched only if those fail. Two simplifications keep that search finite: identical
//! messages in flight count once unless the protocol counts them, and no higher ballot is prepared if none can succeed.
//!
//! One successful attempt shows that a state is not stuck, and a failed one decides nothing. The verdict
//! "stuck" needs the whole search, and so assumes that the two simplifications lose no way to complete work.
//! Ballots can still rise for ever behind a gap in a log that nobody fills, so the protocol's backlog
//! recognizes that state directly (`is_blocked`).

use super::code::{EncodedState, Frontier};
use super::interner::{Cause, Interner, Kind};
use super::outcome::Limit;
use super::visited::VisitedSet;
use crate::interface::backlog::has_laggard;
use crate::properties::standstill::reached_voters;
use crate::{Bounds, Goal, Spent, checks};
use protocol::{Act, MessageKind, saturating_u32};
use sim::{Event, SeededRng, World};

const ATTEMPTS: u32 = 30;
/// The further attempts, which may begin with a timeout although messages are in flight.
const HASTY_ATTEMPTS: u32 = 300;
const HASTY_STEPS_MAX: u32 = 3;
const ATTEMPT_STEPS: u32 = 120;

impl Goal {
    /// Whether this state satisfies the goal. Always false for a livelock, which spans several states, and for a state
    /// with too many continuations to decide whether it is stuck.
    pub fn is_reached(&self, world: &World) -> bool {
        if *self == Goal::Stuck { is_stuck(world) == Ok(true) } else { self.holds_in(world) }
    }
}

/// Returns whether this state is stuck, or the limit that stopped the search for a continuation.
pub(super) fn is_stuck(world: &World) -> Result<bool, Limit> {
    let (mut interner, code) = Interner::new(world, Bounds::default(), Spent::default(), Vec::new());
    StuckCheck::new().is_stuck(&mut interner, &code, 0)
}

pub(super) struct StuckCheck {
    /// The states from which some work is known to complete.
    live: VisitedSet<u64>,
    rng: SeededRng,
}

/// The continuations of one state.
struct Continuation<'a> {
    interner: &'a mut Interner,
    start: &'a EncodedState,
    /// The highest round that is worth preparing.
    round_max: u32,
    /// The highest round in which it is worth asking for confirmations or grants.
    read_round_max: u32,
    /// The most identical messages that are kept in flight.
    copies_max: usize,
}

/// How an attempt chooses its steps.
#[derive(Clone, Copy)]
struct Schedule {
    /// Whether it takes the first possible delivery instead of a random step.
    is_in_order: bool,
    /// The number of initial steps that may fire a timer or start a proposal although other steps are enabled.
    hasty_steps: u32,
}

impl Schedule {
    fn of_attempt(number: u32) -> Self {
        let hasty_steps = if number < ATTEMPTS { 0 } else { 1 + number % HASTY_STEPS_MAX };
        Schedule { is_in_order: number == 0, hasty_steps }
    }

    fn choose(self, causes: &[Cause], rng: &mut SeededRng) -> Option<Cause> {
        if self.is_in_order
            && let Some(&arrival) = causes.iter().find(|cause| cause.kind() == Kind::Arrival)
        {
            return Some(arrival);
        }
        rng.pick(causes).copied()
    }
}

impl StuckCheck {
    pub(super) fn new() -> Self {
        StuckCheck { live: VisitedSet::default(), rng: SeededRng::for_search(0) }
    }

    pub(super) fn bytes(&self) -> usize {
        self.live.bytes()
    }

    /// Returns whether a state is stuck. `bytes_used` is the memory that the caller holds besides the interner.
    pub(super) fn is_stuck(
        &mut self,
        interner: &mut Interner,
        code: &EncodedState,
        bytes_used: usize,
    ) -> Result<bool, Limit> {
        if self.live.contains(key(interner, code)) {
            return Ok(false);
        }
        let world = interner.world(code);
        if !checks(world.setup()).backlog.is_outstanding(&world) {
            return Ok(false);
        }
        if checks(world.setup()).backlog.is_blocked(&world) {
            return Ok(true);
        }
        let copies_max = if checks(world.setup()).backlog.counts_copies() { world.setup().size() } else { 1 };
        let mut continuation =
            Continuation { interner, start: code, round_max: u32::MAX, read_round_max: u32::MAX, copies_max };
        if (0..ATTEMPTS + HASTY_ATTEMPTS)
            .any(|number| self.attempt(&mut continuation, Schedule::of_attempt(number)))
        {
            return Ok(false);
        }
        continuation.round_max = round_max(&world);
        if continuation.round_max < u32::MAX {
            continuation.read_round_max = read_round_max(&world);
        }
        Ok(!continuation.search(bytes_used)?)
    }

    /// Follows one continuation, and returns whether it completes some work.
    fn attempt(&mut self, continuation: &mut Continuation<'_>, schedule: Schedule) -> bool {
        let mut code = continuation.start.clone();
        let mut next = EncodedState::default();
        let mut visited = Vec::new();
        let mut causes = Vec::new();
        for step in 0..ATTEMPT_STEPS {
            visited.push(key(continuation.interner, &code));
            continuation.causes(&code, &mut causes);
            if step >= schedule.hasty_steps {
                continuation.postpone_initiatives(&mut causes);
            }
            let Some(cause) = schedule.choose(&causes, &mut self.rng) else { return false };
            if !continuation.take(&code, cause, &mut next) {
                continue;
            }
            if continuation.has_completed(&next) || self.live.contains(key(continuation.interner, &next)) {
                // Every state on the way can follow the rest of this attempt.
                for state in visited {
                    self.live.insert(state);
                }
                return true;
            }
            std::mem::swap(&mut code, &mut next);
        }
        false
    }
}

impl Continuation<'_> {
    /// Searches breadth first. Returns whether some continuation completes work.
    fn search(&mut self, bytes_used: usize) -> Result<bool, Limit> {
        let mut seen = VisitedSet::<u64>::default();
        let mut frontier = Frontier::default();
        let mut code = self.start.clone();
        let mut next = EncodedState::default();
        let mut causes = Vec::new();
        seen.insert(code.fingerprint);
        frontier.push(0, &code);
        while frontier.pop(&mut code).is_some() {
            self.causes(&code, &mut causes);
            for &cause in &causes {
                if self.take(&code, cause, &mut next) && seen.insert(next.fingerprint) {
                    if self.has_completed(&next) {
                        return Ok(true);
                    }
                    frontier.push(0, &next);
                }
            }
            let bytes = bytes_used + self.interner.bytes() + seen.bytes() + frontier.bytes();
            if bytes as u64 > u64::from(self.interner.bounds.memory) << 20 {
                return Err(Limit::Memory);
            }
        }
        Ok(false)
    }

    /// Fills `causes` with the enabled deliveries, local steps and timeouts.
    fn causes(&self, code: &EncodedState, causes: &mut Vec<Cause>) {
        self.interner.causes(code, causes);
        causes.retain(|&cause| match self.event(cause) {
            Some(Event::Act(_, act)) => *act != Act::Ask,
            Some(event) => matches!(event, Event::Fire(..)),
            None => cause.kind() == Kind::Arrival,
        });
    }

    /// Removes the initiatives unless nothing else is enabled, because they may preempt the ballot under way.
    fn postpone_initiatives(&self, causes: &mut Vec<Cause>) {
        if causes.iter().any(|&cause| !self.is_initiative(cause)) {
            causes.retain(|&cause| !self.is_initiative(cause));
        }
    }

    /// Whether a step fires a timer or starts a proposal.
    fn is_initiative(&self, cause: Cause) -> bool {
        self.event(cause).is_some_and(|event| !matches!(event, Event::Act(_, act) if !act.starts_proposal()))
    }

    fn event(&self, cause: Cause) -> Option<&Event> {
        (cause.kind() == Kind::Event).then(|| &self.interner.events[cause.index()].event)
    }

    /// Encodes a successor into `next`, unless the step prepares a ballot that cannot succeed.
    fn take(&mut self, code: &EncodedState, cause: Cause, next: &mut EncodedState) -> bool {
        let Some(after) = self.interner.after(code, cause, code.spent) else { return false };
        let Interner { reactions, messages, states, .. } = &*self.interner;
        let sends = after.reaction.map_or(&[][..], |reaction| &reactions[reaction as usize].sends);
        let is_futile = |&id: &u32| {
            let message = &messages[id as usize].packet.message;
            let is_too_high = message.ballot().is_some_and(|ballot| ballot.round > self.round_max);
            message.kind() == MessageKind::Prepare && is_too_high
                || message.read_round().is_some_and(|round| round > self.read_round_max)
        };
        if self.round_max < u32::MAX && sends.iter().any(is_futile) {
            return false;
        }
        self.interner.next(code, cause, &after, next);
        // No node restarts, so a message to a crashed node is effectively lost.
        let mut index = 0;
        while let Some(&id) = next.messages.get(index) {
            let message = &messages[id as usize];
            if states[next.nodes[message.packet.to.index()] as usize].is_down
                || next.messages[..index].iter().filter(|&&other| other == id).count() >= self.copies_max
            {
                next.fingerprint = next.fingerprint.wrapping_sub(message.fingerprint);
                next.messages.remove(index);
            } else {
                index += 1;
            }
        }
        true
    }

    fn has_completed(&self, code: &EncodedState) -> bool {
        let Interner { setup, states, ledgers, .. } = &*self.interner;
        let backlog = checks(setup).backlog;
        let completed = |state: u32| backlog.completed(&states[state as usize].node);
        let settled = |code: &EncodedState| ledgers[code.ledger as usize].settled;
        let mut nodes = code.nodes.iter().zip(&self.start.nodes);
        nodes.any(|(&now, &before)| now != before && completed(now) > completed(before))
            || (setup.first_slot().is_none() && settled(code) > settled(self.start))
    }
}

/// Returns a state's fingerprint without the budget spent, which no continuation depends on.
fn key(interner: &Interner, code: &EncodedState) -> u64 {
    code.fingerprint.wrapping_sub(interner.spent[code.spent as usize].fingerprint)
}

/// Returns the highest round worth preparing. A new ballot cannot succeed if no quorum is reachable, and is useless if
/// no node is left to execute its command.
fn round_max(world: &World) -> u32 {
    let nodes = || world.setup().nodes();
    let mut executors = nodes().filter(|&id| world.node(id).executed().is_some()).peekable();
    let has_no_executor = executors.peek().is_some() && executors.all(|id| world.is_down(id));
    if checks(world.setup()).needed_quorum.lack_for_new_ballot(world).is_none() && !has_no_executor {
        return u32::MAX;
    }
    // A leader that can get nothing chosen can still spread what it knows, so each node gets one more ballot.
    let promise_quorum = world.setup().quorums().map_or(u32::MAX, |quorums| quorums.promise);
    let can_be_elected = |id| !world.is_down(id) && reached_voters(world, id).len() >= promise_quorum;
    let can_spread = has_laggard(world) && world.setup().proposers().any(can_be_elected);
    let further = if can_spread { saturating_u32(world.setup().size()) } else { 0 };
    further
        + nodes()
            .filter_map(|id| world.node(id).last_ballot(id).or(world.node(id).promised()))
            .map(|ballot| ballot.round)
            .max()
            .unwrap_or(0)
}

/// Returns the highest round worth asking in, if no new ballot can succeed. The same servers answer every round, so one
/// more shows what they can do. Two more let a lease end once more, so that a leader can make way.
fn read_round_max(world: &World) -> u32 {
    const FURTHER_ROUNDS: u32 = 3;
    world.setup().nodes().map(|id| world.node(id).read_round()).max().unwrap_or(0) + FURTHER_ROUNDS
}
