//! A breadth-first search that finds the shortest run to a goal, or proves that there is none.

use foldhash::quality::FixedState;
use paxoscope::protocol::{Node, ladder};
use paxoscope::sim::{Event, RandomSchedule, World};
use std::collections::{BTreeMap, VecDeque};
use std::hash::{BuildHasher, Hash, Hasher};
use std::rc::Rc;

/// A transition that the search may take.
pub struct Move<B> {
    pub event: Event,
    /// Whether the event counts towards the length of a run.
    pub counts: bool,
    /// The remaining budget after the event, such as the number of crashes.
    pub left: B,
}

impl<B> Move<B> {
    /// Creates a move that counts as a step.
    pub fn step(event: Event, left: B) -> Self {
        Move { event, counts: true, left }
    }

    /// Creates a move that does not count as a step.
    pub fn free(event: Event, left: B) -> Self {
        Move { event, counts: false, left }
    }
}

/// The result of a search.
#[derive(Debug)]
pub struct Found {
    /// The length and events of a shortest run to the goal, or `None` if the goal is unreachable.
    pub run: Option<(usize, Vec<Event>)>,
    /// The number of distinct states visited. If the goal is unreachable, this is the size of the state space.
    pub states: usize,
}

/// A visited state and the path to it.
struct Reached<B> {
    world: World,
    budget: B,
    key: u128,
    cost: usize,
    path: Option<Rc<Path>>,
}

/// A linked list of events, from last to first.
struct Path {
    event: Event,
    before: Option<Rc<Path>>,
}

/// The maximum number of states that a test may visit.
const STATES_MAX: usize = 1_500_000;

/// The length of the shortest known run to each state, by fingerprint.
struct Costs(BTreeMap<u128, usize>);

impl Costs {
    fn of(&self, key: u128) -> usize {
        self.0[&key]
    }

    /// Records a run to a state, and returns whether it is shorter than all earlier ones.
    fn lower(&mut self, key: u128, cost: usize) -> bool {
        let known = self.0.entry(key).or_insert(usize::MAX);
        let is_shorter = cost < *known;
        *known = cost.min(*known);
        assert!(self.0.len() <= STATES_MAX, "too many states");
        is_shorter
    }
}

/// Searches for a state that satisfies `goal`. `moves` lists the transitions from a state, given the remaining budget.
///
/// States that no goal can distinguish, now or later, are merged. See [`fingerprint`].
///
/// # Panics
///
/// Panics if a move is not enabled, or if there are more than [`STATES_MAX`] states.
pub fn search<B: Clone + Hash>(
    start: World,
    budget: B,
    moves: impl Fn(&World, &B) -> Vec<Move<B>>,
    goal: impl Fn(&World) -> bool,
) -> Found {
    let key = fingerprint(&start, &budget);
    let mut costs = Costs(BTreeMap::from([(key, 0)]));
    let mut queue = VecDeque::from([Reached { world: start, budget, key, cost: 0, path: None }]);
    while let Some(Reached { world, budget, key, cost, path }) = queue.pop_front() {
        if costs.of(key) < cost {
            continue;
        }
        if goal(&world) {
            return Found { run: Some((cost, events_of(path.as_ref()))), states: costs.0.len() };
        }
        for Move { event, counts, left } in moves(&world, &budget) {
            let (next, _) = world.step(&event).unwrap_or_else(|error| panic!("{event:?}: {error:?}"));
            let (key, cost) = (fingerprint(&next, &left), cost + usize::from(counts));
            if !costs.lower(key, cost) {
                continue;
            }
            let path = Some(Rc::new(Path { event, before: path.clone() }));
            let reached = Reached { world: next, budget: left, key, cost, path };
            if counts {
                queue.push_back(reached);
            } else {
                queue.push_front(reached);
            }
        }
    }
    Found { run: None, states: costs.0.len() }
}

/// Like [`search`], without a budget. `moves` pairs each event with whether it counts as a step.
pub fn shortest(
    start: World,
    moves: impl Fn(&World) -> Vec<(Event, bool)>,
    goal: impl Fn(&World) -> bool,
) -> Found {
    let moves = |world: &World, (): &()| {
        moves(world).into_iter().map(|(event, counts)| Move { event, counts, left: () }).collect()
    };
    search(start, (), moves, goal)
}

fn events_of(path: Option<&Rc<Path>>) -> Vec<Event> {
    let mut last = path;
    let mut events = Vec::new();
    while let Some(path) = last {
        events.push(path.event.clone());
        last = path.before.as_ref();
    }
    events.reverse();
    events
}

/// A `Hasher` that collects its input, so that the bytes can be hashed twice.
struct ByteSink(Vec<u8>);

impl Hasher for ByteSink {
    fn write(&mut self, bytes: &[u8]) {
        self.0.extend_from_slice(bytes);
    }

    fn finish(&self) -> u64 {
        unreachable!("only the collected bytes are hashed")
    }
}

/// Hashes the nodes, messages (ignoring IDs and order), timers, crashed nodes, cut links and the parts of the ledger
/// that properties read. The hash has 128 bits, so a million states need little memory and collide with a probability
/// below 10⁻²⁶.
fn fingerprint<B: Hash>(world: &World, budget: &B) -> u128 {
    let mut sink = ByteSink(Vec::with_capacity(2_000));
    budget.hash(&mut sink);
    finish_fingerprint(sink, world)
}

/// This part is not generic, so it is compiled here, with optimization, and not in the calling test.
fn finish_fingerprint(mut sink: ByteSink, world: &World) -> u128 {
    for id in world.setup().nodes() {
        match world.node(id) {
            // The replies that a client has received do not affect its behaviour, and the ledger records their effect.
            Node::Ladder(ladder::Node::Client(client)) => {
                (client.sent, &client.waits_for).hash(&mut sink);
            }
            other => other.hash(&mut sink),
        }
    }
    let mut in_flight: Vec<_> = world
        .in_flight()
        .iter()
        .map(|packet| (packet.from, packet.to, &packet.message, packet.copy_of.is_some(), packet.is_held))
        .collect();
    in_flight.sort();
    let mut timers: Vec<_> = world.timers().iter().map(|pending| (pending.node, pending.timer)).collect();
    timers.sort();
    (in_flight, timers, world.down(), world.cuts()).hash(&mut sink);
    let ledger = world.ledger();
    let chosen: Vec<_> = ledger.chosen.iter().map(|choice| &choice.proposal).collect();
    let learned: Vec<_> =
        ledger.learned.iter().map(|learning| (learning.node, &learning.value, learning.was_chosen)).collect();
    let seen = ledger.seen.as_ref().map(|sight| &sight.state);
    (&ledger.acceptances, chosen, learned, seen, ledger.contradiction.is_some()).hash(&mut sink);
    let half = |seed| u128::from(FixedState::with_seed(seed).hash_one(&sink.0));
    half(0) << 64 | half(1)
}

/// Returns the first seed whose run, of at most `steps` steps, ends in a state that satisfies `is_found`.
pub fn first_seed(
    start: &World,
    seeds: std::ops::Range<u64>,
    steps: usize,
    schedule: impl Fn(u64) -> RandomSchedule,
    is_found: impl Fn(&World) -> bool,
) -> Option<u64> {
    seeds.into_iter().find(|&seed| {
        let schedule = schedule(seed);
        let mut world = start.clone();
        for _ in 0..steps {
            let Some(event) = schedule.next(&world) else { break };
            world.apply(&event).expect("scheduled events are enabled");
        }
        is_found(&world)
    })
}

/// Returns the experiments of single-decree Paxos.
pub fn synod_experiments() -> impl Iterator<Item = &'static paxoscope::check::Experiment> {
    paxoscope::check::Experiment::all().filter(|experiment| experiment.construction == "synod")
}
