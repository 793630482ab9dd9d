//! The search for a livelock: a fair cycle in which nothing more is chosen.
//!
//! A cycle is fair if every message sent is delivered and every local action that is enabled infinitely often is taken
//! infinitely often. There are no faults. Proposers are patient: before retrying, they wait for all messages of their
//! ballot and take any enabled follow-up action. Otherwise a single proposer could livelock alone. States are compared
//! up to ballot renaming (`canonical.rs`), so a cycle can repeat forever.
//!
//! The search first builds the graph of states in which nothing more is chosen. It then looks for cycles that deliver
//! all their messages, usually those that start and end with an empty network. It returns the shortest, breaking ties
//! by the earliest start. It does not apply if nodes do not compete, or compete only through timers.

use super::bounds::{Bounds, moves};
use super::canonical::{self, contention};
use super::engine::{Limit, Outcome, Progress};
use super::goal::Goal;
use super::visited::VisitedSet;
use crate::protocol::{Act, NodeId, Role};
use crate::sim::{Event, World};
use std::collections::{BTreeMap, VecDeque};

/// Approximate bytes per map entry and per unexpanded state.
const OF_MAP: usize = 24;
const OF_WORLD: usize = 1_000;

/// Memory always granted to cycle detection, so that it can run even after exploration has exhausted the limit.
const OF_LOOPS: u64 = 16 << 20;

/// A search for a livelock.
pub(super) struct LoopSearch {
    root: World,
    bounds: Bounds,
    /// The states in which nothing is chosen, by their fingerprints up to renumbering.
    places: BTreeMap<u64, u32>,
    states: Vec<State>,
    /// The outgoing edges, grouped by state.
    ways: Vec<Way>,
    frontier: VecDeque<World>,
    /// The number of states expanded, and the number tried as the start of a cycle.
    expanded: usize,
    started: usize,
    /// The most bytes that looking for a loop has taken so far.
    tables: usize,
    /// No loop of at most this many moves was missed for want of memory.
    sure: usize,
    best: Option<Found>,
    /// The bound that kept it from looking at everything.
    cut: Option<Limit>,
    generated: u64,
}

/// A state that was found.
struct State {
    fingerprint: u64,
    parent: u32,
    depth: u32,
    /// The enabled local actions, as a bit set.
    open: u32,
    /// Whether a loop may begin here.
    is_start: bool,
    /// The index of its first outgoing edge.
    first: u32,
}

/// An edge: the target state and the action's bit, or no bit for a delivery.
#[derive(Clone, Copy)]
struct Way {
    to: u32,
    taken: u32,
}

/// A cycle, listed from the start's successor back to the start.
struct Found {
    start: u32,
    around: Vec<u32>,
}

impl LoopSearch {
    pub(super) fn new(root: World, bounds: Bounds) -> Self {
        let mut search = LoopSearch {
            bounds,
            places: BTreeMap::new(),
            states: Vec::new(),
            ways: Vec::new(),
            frontier: VecDeque::new(),
            expanded: 0,
            started: 0,
            tables: 0,
            sure: usize::MAX,
            best: None,
            cut: None,
            generated: 1,
            root,
        };
        if contention(search.root.setup()).is_some_and(|contention| !contention.is_over(&search.root)) {
            search.place(search.root.clone(), 0, 0);
        }
        search
    }

    /// Expands, or seeks cycles from, up to this many states. Returns the outcome if the search has ended.
    pub(super) fn advance(&mut self, worlds: u32) -> Option<Outcome> {
        for _ in 0..worlds {
            if let Some(world) = self.frontier.pop_front() {
                self.expand(&world);
                if self.progress().bytes > self.most_bytes() {
                    self.stop_expanding();
                }
            } else if self.started < self.expanded {
                self.look_from(self.started);
                self.started += 1;
            } else {
                return Some(self.outcome());
            }
        }
        None
    }

    pub(super) fn progress(&self) -> Progress {
        let depth = self.states.get(self.expanded.saturating_sub(1)).map_or(0, |state| state.depth);
        let lists = self.states.capacity() * size_of::<State>() + self.ways.capacity() * size_of::<Way>();
        let bytes = lists + self.places.len() * OF_MAP + self.frontier.len() * OF_WORLD + self.tables;
        Progress {
            states: self.states.len() as u64,
            generated: self.generated,
            depth,
            // A shorter cycle that may have been missed counts as unexplored.
            frontier: (self.states.len() - self.expanded + usize::from(self.most() > self.sure)) as u64,
            bytes: bytes as u64,
        }
    }

    /// How many moves a loop may have to be shorter than the best so far.
    fn most(&self) -> usize {
        self.best.as_ref().map_or(usize::MAX, |best| best.around.len() - 1)
    }

    fn most_bytes(&self) -> u64 {
        u64::from(self.bounds.memory) << 20
    }

    /// The index of a state, which is added if new.
    fn place(&mut self, world: World, parent: u32, depth: u32) -> Option<u32> {
        let fingerprint = canonical::fingerprint(&world)?;
        if let Some(&place) = self.places.get(&fingerprint) {
            return Some(place);
        }
        let place = u32::try_from(self.states.len()).ok()?;
        let contention = contention(world.setup())?;
        let moves = fair_moves(&world, &self.bounds);
        let open = moves.iter().fold(0, |open, event| open | bit(event));
        let open = contention.open(&world).iter().fold(open, |open, node| open | bit_of_try(node));
        let is_start = contention.begins(&world, &moves);
        self.places.insert(fingerprint, place);
        self.states.push(State { fingerprint, parent, depth, open, is_start, first: 0 });
        self.frontier.push_back(world);
        Some(place)
    }

    fn expand(&mut self, world: &World) {
        let place = self.expanded;
        self.expanded += 1;
        self.states[place].first = u32::try_from(self.ways.len()).unwrap_or(u32::MAX);
        let depth = self.states[place].depth;
        for event in fair_moves(world, &self.bounds) {
            if depth == self.bounds.depth {
                self.cut = Some(Limit::Depth);
                return;
            }
            let Ok((after, step)) = world.step(&event) else { continue };
            self.generated += 1;
            if choices(&after) > choices(&self.root) {
                continue;
            }
            let parent = u32::try_from(place).unwrap_or(u32::MAX);
            // What is sent across a cut link does not arrive, so that no fair loop has such a step.
            if let Some(to) = self.place(after, parent, depth + 1).filter(|_| step.lost.is_empty()) {
                self.ways.push(Way { to, taken: bit(&event) | bit_of_answer(world, &event) });
            }
        }
    }

    /// Stops exploring when memory runs out. The expanded states may still contain a cycle.
    fn stop_expanding(&mut self) {
        self.cut = Some(Limit::Memory);
        self.frontier = VecDeque::new();
        let end = u32::try_from(self.ways.len()).unwrap_or(u32::MAX);
        self.states[self.expanded..].iter_mut().for_each(|state| state.first = end);
    }

    fn ways_of(&self, state: u32) -> &[Way] {
        let at = |state: usize| self.states.get(state).map_or(self.ways.len(), |next| next.first as usize);
        &self.ways[at(state as usize)..at(state as usize + 1)]
    }

    /// Looks for a fair loop from a state, shorter than the best so far.
    fn look_from(&mut self, start: usize) {
        if !self.states[start].is_start {
            return;
        }
        let start = u32::try_from(start).unwrap_or(u32::MAX);
        let others = self.progress().bytes - self.tables as u64;
        let room = self.most_bytes().saturating_sub(others).max(OF_LOOPS);
        if let Some(around) = self.fair_loop(start, self.most(), room) {
            self.best = Some(Found { start, around });
        }
    }

    /// The shortest fair cycle from `start` with at most `most` moves. If it needs more than `room` bytes, records that
    /// longer cycles may have been missed.
    fn fair_loop(&mut self, start: u32, most: usize, room: u64) -> Option<Vec<u32>> {
        struct Step {
            state: u32,
            open: u32,
            taken: u32,
            length: usize,
            before: usize,
        }
        let open = self.states[start as usize].open;
        let mut steps = vec![Step { state: start, open, taken: 0, length: 0, before: 0 }];
        let mut seen = VisitedSet::<u128>::default();
        let mut next = 0;
        while let Some(&Step { state, open, taken, length, .. }) = steps.get(next) {
            if length == most {
                return None;
            }
            let bytes = steps.capacity() * size_of::<Step>() + seen.bytes();
            self.tables = self.tables.max(bytes);
            if bytes as u64 > room {
                self.cut = Some(Limit::Memory);
                self.sure = self.sure.min(length);
                return None;
            }
            for way in self.ways_of(state) {
                let (open, taken) = (open | self.states[way.to as usize].open, taken | way.taken);
                let key = u128::from(way.to) << 64 | u128::from(open) << 32 | u128::from(taken);
                if !seen.insert(key) {
                    continue;
                }
                steps.push(Step { state: way.to, open, taken, length: length + 1, before: next });
                if way.to == start && open & !taken == 0 {
                    let mut around = Vec::new();
                    let mut at = steps.len() - 1;
                    while at != 0 {
                        around.push(steps[at].state);
                        at = steps[at].before;
                    }
                    around.reverse();
                    // A cycle that never changes state is a standstill, not a livelock.
                    if around.iter().any(|state| *state != start) {
                        return Some(around);
                    }
                }
            }
            next += 1;
        }
        None
    }

    fn outcome(&self) -> Outcome {
        let Some(found) = &self.best else { return self.cut.map_or(Outcome::Complete, Outcome::Stopped) };
        let (begin, events) = self.events(found).expect("what was found can be gone around");
        Outcome::Found(Goal::Livelock(Some(begin)), events)
    }

    /// The length of the prefix, and the events up to the end of the cycle's first iteration.
    fn events(&self, found: &Found) -> Option<(u32, Vec<Event>)> {
        let mut way = Vec::new();
        let mut at = found.start;
        while at != 0 {
            way.push(at);
            at = self.states[at as usize].parent;
        }
        way.reverse();
        let begin = u32::try_from(way.len()).ok()?;
        way.extend(&found.around);
        let mut world = self.root.clone();
        let mut events = Vec::new();
        for place in way {
            let fingerprint = self.states[place as usize].fingerprint;
            // Merged states have the same moves up to renaming.
            let (event, after) = fair_moves(&world, &self.bounds).into_iter().find_map(|event| {
                let (after, _) = world.step(&event).ok()?;
                (canonical::fingerprint(&after) == Some(fingerprint)).then_some((event, after))
            })?;
            events.push(event);
            world = after;
        }
        Some((begin, events))
    }
}

/// How many choices have been made: one, or one for each slot of a log.
fn choices(world: &World) -> usize {
    let ledger = world.ledger();
    let slots = ledger.slots.pages().filter(|page| !page.chosen.is_empty()).count();
    slots.max(ledger.chosen.len().min(1))
}

/// The moves with no faults and patient proposers. An event that commutes with all others is taken immediately, since
/// any cycle can be reordered that way at equal length.
fn fair_moves(world: &World, bounds: &Bounds) -> Vec<Event> {
    let Some(contention) = contention(world.setup()) else { return Vec::new() };
    // Nobody is restarted here: what is in flight to a node that is down is lost, whenever it arrives.
    if let Some(lost) = world.in_flight().iter().find(|packet| world.is_down(packet.to)) {
        return vec![Event::Deliver(lost.id)];
    }
    if let Some(free) = contention.free(world) {
        return vec![free];
    }
    let calm = Bounds { crashes: 0, restarts: 0, drops: 0, duplicates: 0, partitions: 0, ..*bounds };
    let mut all = moves(world, &calm);
    all.retain(|event| match (contention.bidder(world, event), event) {
        (Some(node), _) => !contention.is_busy(world, node),
        (None, Event::Fire(..)) => false,
        // Clients issue the requests if there are any. Repeating a known request has no effect.
        (None, Event::Request(node, _)) => {
            !world.setup().cluster().roles().contains(&Role::Client)
                && world.step(event).is_ok_and(|(after, _)| after.node(*node) != world.node(*node))
        }
        _ => true,
    });
    all
}

/// The bit for one-time actions. No cycle contains one, so a cycle that leaves one enabled is unfair.
const ONCE: u32 = 1 << 31;

/// The bit for a local action. Deliveries have none, nor do failure detectors, which need never fire.
fn bit(event: &Event) -> u32 {
    match event {
        Event::Request(..)
        | Event::Act(
            _,
            Act::Ask | Act::Propose { .. } | Act::Execute { .. } | Act::Reply { .. } | Act::SendCommit,
        ) => ONCE,
        Event::Act(node, Act::Prepare { .. } | Act::SendCheck) => bit_of_try(*node),
        Event::Act(node, _) => 2 << (node.0 * 2 % 32),
        _ => 0,
    }
}

/// The bit of a node that tries again.
fn bit_of_try(node: NodeId) -> u32 {
    1 << (node.0 * 2 % 32)
}

/// The retry bit for a node that retries as soon as this reply arrives.
fn bit_of_answer(world: &World, event: &Event) -> u32 {
    let bidder = contention(world.setup()).and_then(|contention| contention.bidder(world, event));
    bidder.filter(|_| matches!(event, Event::Deliver(_))).map_or(0, bit_of_try)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::Setup;
    use crate::protocol::synod::Config;
    use std::rc::Rc;

    #[test]
    fn looking_for_loops_counts_as_memory_and_says_what_it_missed() {
        let root = World::new(Rc::new(Setup::Synod(Config::apart(2, 1, 0))));
        let mut search = LoopSearch::new(root, Bounds { depth: 1_000, ..Bounds::default() });
        while !search.frontier.is_empty() {
            assert_eq!(search.advance(1), None);
        }
        let before = search.progress();
        assert_eq!((before.frontier, search.cut), (0, None));
        assert_eq!(search.fair_loop(0, usize::MAX, 0), None);
        let after = search.progress();
        assert!(after.bytes > before.bytes && after.frontier > 0, "{after:?}");
        assert_eq!(search.outcome(), Outcome::Stopped(Limit::Memory));
        // Other start states fit in memory, but their cycles need not be the shortest.
        let outcome = search.advance(u32::MAX);
        assert!(matches!(outcome, Some(Outcome::Found(..))) && search.progress().frontier > 0, "{outcome:?}");
    }
}
