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

use super::canonical::{self, contention};
use super::moves::moves;
use super::outcome::{Limit, Outcome, SearchProgress};
use super::visited::VisitedSet;
use crate::{Bounds, Goal};
use protocol::saturating_u32;
use protocol::{Act, NodeId, Role};
use sim::{Event, World};
use std::collections::{BTreeMap, VecDeque};

/// Approximate bytes per map entry and per unexpanded state.
const BYTES_PER_ENTRY: usize = 24;
const BYTES_PER_STATE: usize = 1_000;

/// Memory always granted to cycle detection, so that it can run even after exploration has exhausted the limit.
const CYCLE_BYTES_MIN: u64 = 16 << 20;

/// A search for a livelock.
pub(super) struct LoopSearch {
    root: World,
    bounds: Bounds,
    /// The index of each state in which nothing is chosen, by canonical fingerprint.
    indices: BTreeMap<u64, u32>,
    states: Vec<State>,
    /// The outgoing edges, grouped by state.
    edges: Vec<Edge>,
    frontier: VecDeque<World>,
    /// The number of states expanded, and the number tried as the start of a cycle.
    expanded: usize,
    started: usize,
    /// The peak memory use of cycle detection, in bytes.
    cycle_bytes: usize,
    /// The length up to which no cycle was missed for lack of memory.
    complete_up_to: usize,
    best: Option<Found>,
    /// The limit that stopped the search early, if any.
    cut: Option<Limit>,
    generated: u64,
}

/// A discovered state.
struct State {
    fingerprint: u64,
    parent: u32,
    depth: u32,
    /// The enabled local actions, as a bit set.
    open: u32,
    /// Whether a cycle may start here.
    is_start: bool,
    /// The index of its first outgoing edge.
    first: u32,
}

/// An edge: the target state and the action's bit, or no bit for a delivery.
#[derive(Clone, Copy)]
struct Edge {
    to: u32,
    taken: u32,
}

/// A cycle, listed from the start's successor back to the start.
struct Found {
    start: u32,
    cycle: Vec<u32>,
}

/// The last step of a path from the start of a possible cycle.
#[derive(Clone, Copy)]
struct Step {
    state: u32,
    /// The local actions that were enabled anywhere on the path, as a bit set.
    open: u32,
    /// The local actions that the path has taken.
    taken: u32,
    length: usize,
    /// The index of the previous step.
    before: usize,
}

impl Step {
    /// Paths with the same key have the same fair extensions, so only the first and shortest one is kept.
    fn key(self) -> u128 {
        u128::from(self.state) << 64 | u128::from(self.open) << 32 | u128::from(self.taken)
    }

    /// Whether the path has taken every action that was enabled on it.
    fn is_fair(self) -> bool {
        self.open & !self.taken == 0
    }

    /// Returns the states of the path, without its start.
    fn path(self, steps: &[Step]) -> Vec<u32> {
        let mut states = Vec::new();
        let mut step = self;
        while step.length > 0 {
            states.push(step.state);
            step = steps[step.before];
        }
        states.reverse();
        states
    }
}

impl LoopSearch {
    pub(super) fn new(root: World, bounds: Bounds) -> Self {
        let mut search = LoopSearch {
            bounds,
            indices: BTreeMap::new(),
            states: Vec::new(),
            edges: Vec::new(),
            frontier: VecDeque::new(),
            expanded: 0,
            started: 0,
            cycle_bytes: 0,
            complete_up_to: usize::MAX,
            best: None,
            cut: None,
            generated: 1,
            root,
        };
        if contention(search.root.setup()).is_some_and(|contention| !contention.is_over(&search.root)) {
            search.intern(search.root.clone(), 0, 0);
        }
        search
    }

    /// Expands, or seeks cycles from, up to this many states. Returns the outcome if the search has ended.
    pub(super) fn advance(&mut self, states_max: u32) -> Option<Outcome> {
        for _ in 0..states_max {
            if let Some(world) = self.frontier.pop_front() {
                self.expand(&world);
                if self.progress().bytes > self.bytes_max() {
                    self.stop_expanding();
                }
            } else if self.started < self.expanded {
                self.search_from(self.started);
                self.started += 1;
            } else {
                return Some(self.outcome());
            }
        }
        None
    }

    pub(super) fn progress(&self) -> SearchProgress {
        let depth = self.states.get(self.expanded.saturating_sub(1)).map_or(0, |state| state.depth);
        let lists = self.states.capacity() * size_of::<State>() + self.edges.capacity() * size_of::<Edge>();
        let bytes = lists
            + self.indices.len() * BYTES_PER_ENTRY
            + self.frontier.len() * BYTES_PER_STATE
            + self.cycle_bytes;
        SearchProgress {
            states: self.states.len() as u64,
            generated: self.generated,
            depth,
            // A shorter cycle that may have been missed counts as unexplored.
            frontier: (self.states.len() - self.expanded
                + usize::from(self.max_length() > self.complete_up_to)) as u64,
            bytes: bytes as u64,
        }
    }

    /// The maximum length of a cycle that is shorter than the best so far.
    fn max_length(&self) -> usize {
        self.best.as_ref().map_or(usize::MAX, |best| best.cycle.len() - 1)
    }

    fn bytes_max(&self) -> u64 {
        u64::from(self.bounds.memory) << 20
    }

    /// Returns the index of a state, adding the state if it is new.
    fn intern(&mut self, world: World, parent: u32, depth: u32) -> Option<u32> {
        let fingerprint = canonical::fingerprint(&world)?;
        if let Some(&index) = self.indices.get(&fingerprint) {
            return Some(index);
        }
        let index = u32::try_from(self.states.len()).ok()?;
        let contention = contention(world.setup())?;
        let moves = fair_moves(&world, &self.bounds);
        let open = moves.iter().fold(0, |open, event| open | bit(event));
        let open = contention.must_retry(&world).iter().fold(open, |open, node| open | retry_bit(node));
        let is_start = contention.can_start_cycle(&world, &moves);
        self.indices.insert(fingerprint, index);
        self.states.push(State { fingerprint, parent, depth, open, is_start, first: 0 });
        self.frontier.push_back(world);
        Some(index)
    }

    fn expand(&mut self, world: &World) {
        let index = self.expanded;
        self.expanded += 1;
        self.states[index].first = saturating_u32(self.edges.len());
        let depth = self.states[index].depth;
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
            let parent = saturating_u32(index);
            // A message sent across a cut link never arrives, so no fair cycle contains such a step.
            if let Some(to) = self.intern(after, parent, depth + 1).filter(|_| step.lost.is_empty()) {
                self.edges.push(Edge { to, taken: bit(&event) | reply_bit(world, &event) });
            }
        }
    }

    /// Stops exploring when memory runs out. The expanded states may still contain a cycle.
    fn stop_expanding(&mut self) {
        self.cut = Some(Limit::Memory);
        self.frontier = VecDeque::new();
        let end = saturating_u32(self.edges.len());
        self.states[self.expanded..].iter_mut().for_each(|state| state.first = end);
    }

    fn edges_of(&self, state: u32) -> &[Edge] {
        let at = |state: usize| self.states.get(state).map_or(self.edges.len(), |next| next.first as usize);
        &self.edges[at(state as usize)..at(state as usize + 1)]
    }

    /// Searches for a fair cycle from a state that is shorter than the best so far.
    fn search_from(&mut self, start: usize) {
        if !self.states[start].is_start {
            return;
        }
        let start = saturating_u32(start);
        let others = self.progress().bytes - self.cycle_bytes as u64;
        let bytes_left = self.bytes_max().saturating_sub(others).max(CYCLE_BYTES_MIN);
        if let Some(cycle) = self.fair_cycle(start, self.max_length(), bytes_left) {
            self.best = Some(Found { start, cycle });
        }
    }

    /// Returns the shortest fair cycle from `start` with at most `max_length` moves. If that needs more than
    /// `bytes_left` bytes, records that longer cycles may have been missed.
    fn fair_cycle(&mut self, start: u32, max_length: usize, bytes_left: u64) -> Option<Vec<u32>> {
        let open = self.states[start as usize].open;
        let mut steps = vec![Step { state: start, open, taken: 0, length: 0, before: 0 }];
        let mut seen = VisitedSet::<u128>::default();
        let mut next = 0;
        while let Some(&Step { state, open, taken, length, .. }) = steps.get(next) {
            if length == max_length {
                return None;
            }
            let bytes = steps.capacity() * size_of::<Step>() + seen.bytes();
            self.cycle_bytes = self.cycle_bytes.max(bytes);
            if bytes as u64 > bytes_left {
                self.cut = Some(Limit::Memory);
                self.complete_up_to = self.complete_up_to.min(length);
                return None;
            }
            for edge in self.edges_of(state) {
                let step = Step {
                    state: edge.to,
                    open: open | self.states[edge.to as usize].open,
                    taken: taken | edge.taken,
                    length: length + 1,
                    before: next,
                };
                if !seen.insert(step.key()) {
                    continue;
                }
                steps.push(step);
                if step.state == start && step.is_fair() {
                    let cycle = step.path(&steps);
                    // A cycle that never changes state is a standstill, not a livelock.
                    if cycle.iter().any(|state| *state != start) {
                        return Some(cycle);
                    }
                }
            }
            next += 1;
        }
        None
    }

    fn outcome(&self) -> Outcome {
        let Some(found) = &self.best else { return self.cut.map_or(Outcome::Complete, Outcome::Stopped) };
        let (begin, events) = self.events(found).expect("the cycle can be replayed");
        Outcome::Found(Goal::Livelock(Some(begin)), events)
    }

    /// Returns the length of the prefix, and the events up to the end of the cycle's first iteration.
    fn events(&self, found: &Found) -> Option<(u32, Vec<Event>)> {
        let mut path = Vec::new();
        let mut at = found.start;
        while at != 0 {
            path.push(at);
            at = self.states[at as usize].parent;
        }
        path.reverse();
        let begin = u32::try_from(path.len()).ok()?;
        path.extend(&found.cycle);
        let mut world = self.root.clone();
        let mut events = Vec::new();
        for index in path {
            let fingerprint = self.states[index as usize].fingerprint;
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

/// Returns the number of choices made: at most one, or one per slot of a log.
fn choices(world: &World) -> usize {
    let ledger = world.ledger();
    let slots = ledger.slots.pages().filter(|page| !page.chosen.is_empty()).count();
    slots.max(ledger.chosen.len().min(1))
}

/// Returns the moves with no faults and patient proposers. An event that commutes with all others is taken immediately,
/// since any cycle can be reordered that way at equal length.
fn fair_moves(world: &World, bounds: &Bounds) -> Vec<Event> {
    let Some(contention) = contention(world.setup()) else { return Vec::new() };
    // Nodes never restart here, so a message to a crashed node is lost whenever it is delivered.
    if let Some(lost) = world.in_flight().iter().find(|packet| world.is_down(packet.to)) {
        return vec![Event::Deliver(lost.id)];
    }
    if let Some(free) = contention.independent_event(world) {
        return vec![free];
    }
    let no_faults = Bounds { crashes: 0, restarts: 0, drops: 0, duplicates: 0, partitions: 0, ..*bounds };
    let mut all = moves(world, &no_faults);
    all.retain(|event| match (contention.preparing_node(world, event), event) {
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

/// Returns the bit for a local action. Deliveries have none, nor do failure detectors, which need never fire.
fn bit(event: &Event) -> u32 {
    match event {
        Event::Request(..)
        | Event::Act(
            _,
            Act::Ask | Act::Propose { .. } | Act::Execute { .. } | Act::Reply { .. } | Act::SendCommit,
        ) => ONCE,
        Event::Act(node, Act::Prepare { .. } | Act::SendCheck) => retry_bit(*node),
        Event::Act(node, _) => 2 << (node.0 * 2 % 32),
        _ => 0,
    }
}

/// Returns the bit for a node's retry.
fn retry_bit(node: NodeId) -> u32 {
    1 << (node.0 * 2 % 32)
}

/// Returns the retry bit for a node that retries as soon as this reply arrives.
fn reply_bit(world: &World, event: &Event) -> u32 {
    let preparing_node =
        contention(world.setup()).and_then(|contention| contention.preparing_node(world, event));
    preparing_node.filter(|_| matches!(event, Event::Deliver(_))).map_or(0, retry_bit)
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::Setup;
    use protocol::synod::Config;
    use std::rc::Rc;

    #[test]
    fn cycle_detection_counts_its_memory_and_reports_missed_cycles() {
        let root = World::new(Rc::new(Setup::Synod(Config::apart(2, 1, 0))));
        let mut search = LoopSearch::new(root, Bounds { depth: 1_000, ..Bounds::default() });
        while !search.frontier.is_empty() {
            assert_eq!(search.advance(1), None);
        }
        let before = search.progress();
        assert_eq!((before.frontier, search.cut), (0, None));
        assert_eq!(search.fair_cycle(0, usize::MAX, 0), None);
        let after = search.progress();
        assert!(after.bytes > before.bytes && after.frontier > 0, "{after:?}");
        assert_eq!(search.outcome(), Outcome::Stopped(Limit::Memory));
        // Other start states fit in memory, but their cycles need not be the shortest.
        let outcome = search.advance(u32::MAX);
        assert!(matches!(outcome, Some(Outcome::Found(..))) && search.progress().frontier > 0, "{outcome:?}");
    }
}
