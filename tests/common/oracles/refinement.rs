//! Checks runs against the TLA+ specification, whose allowed steps are reimplemented here over sets.

use paxoscope::check::{Breach, SpecMessage, SpecState, Taken, Vote, explain};
use paxoscope::protocol::synod::Config;
use paxoscope::protocol::{Act, Setup};
use paxoscope::sim::{Event, RandomSchedule, Schedule, World};
use std::collections::{BTreeSet, VecDeque};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

/// Whether any action of the specification allows the step.
fn is_allowed(config: &Config, before: &SpecState, after: &SpecState) -> bool {
    let old: BTreeSet<&SpecMessage> = before.msgs.iter().collect();
    let new: BTreeSet<&SpecMessage> = after.msgs.iter().collect();
    let unchanged = (&before.max_bal, &before.max_vote) == (&after.max_bal, &after.max_vote);
    if !old.is_subset(&new) {
        return false;
    }
    let added: Vec<_> = new.difference(&old).collect();
    match added[..] {
        [] | [SpecMessage::OneA(_)] => unchanged,
        [SpecMessage::OneB(a, bal, vote)] => {
            let mut expected = before.clone();
            expected.max_bal[a.index()] = Some(*bal);
            old.contains(&SpecMessage::OneA(*bal))
                && Some(*bal) > before.max_bal[a.index()]
                && *vote == before.max_vote[a.index()]
                && (expected.max_bal, expected.max_vote) == (after.max_bal.clone(), after.max_vote.clone())
        }
        [SpecMessage::TwoA(bal, val)] => {
            let is_first = !old.iter().any(|m| matches!(m, SpecMessage::TwoA(b, _) if b == bal));
            let promises: Vec<&Option<Vote>> = old
                .iter()
                .filter_map(|m| match m {
                    SpecMessage::OneB(_, b, vote) if b == bal => Some(vote),
                    _ => None,
                })
                .collect();
            // Enumerate the subsets of promises as bit masks.
            let is_shown = (0..1_usize << promises.len()).any(|set| {
                let chosen = promises.iter().enumerate().filter(|(at, _)| set >> at & 1 == 1);
                let votes: Vec<&Option<Vote>> = chosen.map(|(_, vote)| *vote).collect();
                let highest = votes.iter().filter_map(|vote| vote.as_ref()).max_by_key(|vote| vote.0);
                votes.len() == config.promise_quorum() as usize && highest.is_none_or(|vote| vote.1 == *val)
            });
            unchanged && is_first && is_shown
        }
        [SpecMessage::TwoB(a, bal, val)] => {
            let mut expected = before.clone();
            expected.max_bal[a.index()] = Some(*bal);
            expected.max_vote[a.index()] = Some((*bal, val.clone()));
            old.contains(&SpecMessage::TwoA(*bal, val.clone()))
                && Some(*bal) >= before.max_bal[a.index()]
                && (expected.max_bal, expected.max_vote) == (after.max_bal.clone(), after.max_vote.clone())
        }
        _ => false,
    }
}

/// The number of occurrences of each action, in the specification's order, with stuttering last.
pub type ActionCounts = [usize; 5];

pub fn record(action: &Taken, seen: &mut ActionCounts) {
    let kind = match action {
        Taken::Phase1a(_) => 0,
        Taken::Phase1b(..) => 1,
        Taken::Phase2a { .. } => 2,
        Taken::Phase2b(..) => 3,
        Taken::Stutter => 4,
    };
    seen[kind] += 1;
}

/// Plays a random run and maps each step to an action, stopping at the first step that has none.
pub fn play(config: &Config, seed: u64, counts: &mut ActionCounts) -> Result<(), Breach> {
    let mut world = World::new(Rc::new(Setup::Synod(config.clone())));
    let mut state = SpecState::start(&world).expect("single-decree Paxos");
    let schedule = Schedule::Random(RandomSchedule::stormy(seed));
    for _ in 0..100 {
        let Some(event) = schedule.next(&world) else { break };
        let step = world.apply(&event).expect("the event is enabled");
        let next = state.after(&world, &step);
        let taken = explain(config, &state, &next);
        assert_eq!(taken.is_ok(), is_allowed(config, &state, &next), "seed {seed}, {event:?}: {taken:?}");
        record(&taken?, counts);
        state = next;
    }
    Ok(())
}

/// A state of the exhaustive search, with the corresponding specification state and the remaining losses, duplicates
/// and crashes.
struct Reached {
    world: World,
    state: SpecState,
    faults: [u8; 3],
}

/// Returns every possible move, allowing each proposer one proposal.
fn moves(reached: &Reached) -> Vec<(Event, [u8; 3])> {
    let Reached { world, faults, .. } = reached;
    let proposers = u32::try_from(world.setup().proposers().count()).expect("the value fits");
    let is_in_bounds = |event: &Event| match event {
        Event::Act(_, Act::Prepare { round }) => *round <= proposers,
        Event::Fire(..) => false,
        _ => true,
    };
    let mut moves: Vec<_> =
        world.progress().into_iter().filter(is_in_bounds).map(|event| (event, *faults)).collect();
    let mut fail = |kind: usize, events: &mut dyn Iterator<Item = Event>| {
        let mut after = *faults;
        if let Some(left) = after[kind].checked_sub(1) {
            after[kind] = left;
            moves.extend(events.map(|event| (event, after)));
        }
    };
    let packets = || world.in_flight().iter().map(|packet| packet.id);
    fail(0, &mut packets().map(Event::Drop));
    fail(1, &mut packets().map(Event::Duplicate));
    fail(2, &mut world.setup().nodes().filter(|&node| !world.is_down(node)).map(Event::Crash));
    moves.extend(world.down().iter().map(|node| (Event::Restart(node), *faults)));
    moves
}

/// Hashes everything that affects the specification state or the possible continuations.
fn key(reached: &Reached) -> u64 {
    fn hash(value: &impl Hash) -> u64 {
        let mut hasher = DefaultHasher::new();
        value.hash(&mut hasher);
        hasher.finish()
    }
    let world = &reached.world;
    let messages = world.in_flight().iter().map(|packet| hash(&(packet.from, packet.to, &packet.message)));
    let nodes: Vec<_> = world.setup().nodes().map(|node| world.node(node)).collect();
    hash(&(nodes, messages.fold(0, u64::wrapping_add), world.down(), &reached.state, reached.faults))
}

/// Searches exhaustively and checks every transition against the specification. Returns the numbers of states, of
/// transitions and of each action.
pub fn search(config: &Config, faults: [u8; 3]) -> (usize, usize, ActionCounts) {
    let world = World::new(Rc::new(Setup::Synod(config.clone())));
    let state = SpecState::start(&world).expect("single-decree Paxos");
    let (mut known, mut seen, mut transitions) = (BTreeSet::new(), ActionCounts::default(), 0);
    let mut queue = VecDeque::from([Reached { world, state, faults }]);
    while let Some(reached) = queue.pop_front() {
        for (event, faults) in moves(&reached) {
            let (world, step) = reached.world.step(&event).expect("the event is enabled");
            let state = reached.state.after(&world, &step);
            let taken = explain(config, &reached.state, &state);
            assert!(is_allowed(config, &reached.state, &state), "{event:?}: {taken:?}");
            record(&taken.expect("the step is allowed"), &mut seen);
            transitions += 1;
            let next = Reached { world, state, faults };
            if known.insert(key(&next)) {
                queue.push_back(next);
            }
        }
    }
    (known.len(), transitions, seen)
}
