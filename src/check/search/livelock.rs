//! Livelock: a loop in which everything goes on and nothing is ever chosen.
//!
//! What is looked for is a loop that is fair: every message that is sent arrives, and every step of a node's own that is
//! possible again and again is taken again and again. Nothing fails. Proposers are patient: who has sent something waits
//! until all that belongs to its number has arrived, and takes the step that is open to it before it tries again. (Else one
//! proposer alone could keep itself busy.) Worlds are the same up to renumbering (`canonical.rs`), so a loop can be gone around
//! for ever.
//!
//! First all worlds are found in which nothing is chosen. Then loops are looked for in which all that is sent arrives, usually
//! those that begin and end with no message on its way: the shortest of them, and of those one that begins earliest.

use super::bounds::{Bounds, moves};
use super::canonical::{self, contention};
use super::engine::{Limit, Outcome, Progress};
use super::goal::Goal;
use super::visited::VisitedSet;
use crate::protocol::{Act, NodeId, Role};
use crate::sim::{Event, World};
use std::collections::{BTreeMap, VecDeque};

/// About what a fingerprint takes in a map, and a world that is yet to be looked beyond.
const OF_MAP: usize = 24;
const OF_WORLD: usize = 1_000;

/// What looking for loops may take in any case: when the memory was used up by finding worlds, those that were found are
/// looked through all the same.
const OF_LOOPS: u64 = 16 << 20;

/// A search for a livelock.
pub(super) struct LoopSearch {
    root: World,
    bounds: Bounds,
    /// The worlds in which nothing is chosen, by their fingerprints up to renumbering.
    places: BTreeMap<u64, u32>,
    states: Vec<State>,
    /// Where the moves of each state lead to, state after state.
    ways: Vec<Way>,
    frontier: VecDeque<World>,
    /// How many states have been looked beyond, and then from how many loops have been looked for.
    expanded: usize,
    started: usize,
    /// The most bytes that looking for a loop has taken so far.
    tables: usize,
    /// No loop of at most so many moves was missed for want of memory.
    sure: usize,
    best: Option<Found>,
    /// The bound that kept it from looking at everything.
    cut: Option<Limit>,
    generated: u64,
}

/// A world that was found.
struct State {
    fingerprint: u64,
    parent: u32,
    depth: u32,
    /// Its steps that are possible, a bit for each.
    open: u32,
    /// Whether a loop may begin here.
    is_start: bool,
    /// Where its ways begin among all.
    first: u32,
}

/// A move: where it leads to, and the bit of the step that it takes; none if it is an arrival.
#[derive(Clone, Copy)]
struct Way {
    to: u32,
    taken: u32,
}

/// A loop: the states that it goes through, from the one after its begin to its begin.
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

    /// Looks beyond so many worlds, or for loops from so many; how it ended, if it has.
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
            // What is missing for a shorter loop is still to be looked beyond.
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

    /// The place of a world, which may be a new one.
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

    /// The memory is used up. There may be a loop among the worlds that have been looked beyond.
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

    /// The shortest fair loop from a state, of at most so many moves. If that takes more bytes than there is room for, longer
    /// ones are missed, and noted to be.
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
                    // Where nothing changes, everything stands still.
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

    /// How many events lead to a loop, and the events, once around it.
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
            // Worlds that were taken for one have the same moves but for their numbers.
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

/// What can happen where nothing fails and proposers are patient. If something can happen that goes with everything else
/// in any order, it happens at once: every loop can be put into such an order, and is as long then.
fn fair_moves(world: &World, bounds: &Bounds) -> Vec<Event> {
    let Some(contention) = contention(world.setup()) else { return Vec::new() };
    // Nobody is restarted here: what is on its way to a node that is down is lost, whenever it arrives.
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
        // Where there are clients, they ask. Who is asked again for what it knows does nothing.
        (None, Event::Request(node, _)) => {
            !world.setup().cluster().roles().contains(&Role::Client)
                && world.step(event).is_ok_and(|(after, _)| after.node(*node) != world.node(*node))
        }
        _ => true,
    });
    all
}

/// Stands for all steps that are taken once for all, so that no loop has them: one in which such a step stays open is not
/// fair.
const ONCE: u32 = 1 << 31;

/// The bit of a step of a node's own; none for an arrival, nor for a detector that speaks, which it need not.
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

/// The same of one that tries again as soon as an answer arrives.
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
        // From other worlds there is room again. What they lead to need not be the shortest loop.
        let outcome = search.advance(u32::MAX);
        assert!(matches!(outcome, Some(Outcome::Found(..))) && search.progress().frontier > 0, "{outcome:?}");
    }
}
