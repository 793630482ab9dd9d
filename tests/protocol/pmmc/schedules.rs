//! Paxos Made Moderately Complex is safe with any combination of harmless settings and fault rates. Both are drawn for
//! each run, and runs are checked periodically as well as at the end.

use crate::common::fault_profile::Rng;
use crate::common::pmmc::{cluster, holds};
use crate::common::seeds;
use paxoscope::check::{Property, judge};
use paxoscope::protocol::{Node, NodeId, Role, pmmc};
use paxoscope::sim::{Event, RandomSchedule, World};

/// The properties that must hold in every run.
const SAFETY: [Property; 4] =
    [Property::SlotAgreement, Property::LogsAgree, Property::PromisesKept, Property::Linearizable];

/// Picks a random option.
fn pick<'a>(rng: &mut Rng, options: &[&'a str]) -> &'a str {
    let index = rng.below(options.len() as u64);
    options[usize::try_from(index).expect("the value fits")]
}

/// Returns random settings, followed by the `common` settings that all runs of a test share.
fn random_settings(common: &str, storage: &[&str], rng: &mut Rng) -> String {
    let drawn = [
        ("clients", ["1", "2", "2", "3"].as_slice()),
        ("replicas", &["2", "2", "3"]),
        ("leaders", &["1", "2", "2", "3"]),
        ("acceptors", &["3", "3", "3", "4", "5"]),
        ("window", &["1", "2", "5"]),
        ("accept", &["equal", "at-least"]),
        ("office", &["by-hand", "at-once", "ping"]),
        ("phase-1", &["once", "once", "every-slot"]),
        ("pvalues", &["all", "latest"]),
        ("first-slot", &["1", "0"]),
        ("requests", &["2", "4"]),
    ];
    let mut settings: Vec<String> = Vec::new();
    for (key, values) in drawn {
        settings.push(format!("{key}={}", pick(rng, values)));
    }
    settings.push(pick(rng, storage).to_owned());
    settings.push(common.to_owned());
    settings.join(" ")
}

/// Returns a schedule with random fault rates, from no loss to heavy loss.
fn random_schedule(seed: u64, rng: &mut Rng) -> RandomSchedule {
    let mut rate = |rates: &[&str]| pick(rng, rates).parse().expect("a number");
    RandomSchedule {
        loss: rate(&["0", "30", "150"]),
        duplication: rate(&["0", "60", "300"]),
        reordering: rate(&["1000", "1000", "200"]),
        crash: rate(&["0", "10", "40"]),
        restart: rate(&["60", "300"]),
        crashed_max: rate(&["1", "2", "4"]),
        cut: rate(&["0", "0", "30"]),
        mend: rate(&["60", "200"]),
        patience: rate(&["3", "15", "60"]),
        latency_max: rate(&["25", "120"]),
        ..RandomSchedule::calm(seed)
    }
}

/// Returns an event that makes a random leader start an election, if it can. Safety must not depend on backing off.
fn force_election(world: &World, rng: &mut Rng) -> Option<Event> {
    let leaders: Vec<NodeId> = world.setup().with_role(Role::Leader).collect();
    let node = leaders[usize::try_from(rng.below(leaders.len() as u64)).expect("the value fits")];
    world.acts(node).first().map(|&act| Event::Act(node, act))
}

/// Checks invariants that the properties do not cover: no replica executes a command twice, replicas at the same slot
/// have the same state, and no two replicas hold different decisions for a slot.
fn check_replicas(world: &World, context: &str) {
    let mut replicas: Vec<&pmmc::Replica> = Vec::new();
    for node in world.setup().with_role(Role::Replica) {
        let Node::Pmmc(pmmc::Node::Replica(replica)) = world.node(node) else { panic!("a replica") };
        let mut values = replica.executed.values();
        values.sort_unstable();
        let all = values.len();
        values.dedup();
        assert_eq!(values.len(), all, "{context}: {node:?} has executed a command twice");
        replicas.push(replica);
    }
    for (index, a) in replicas.iter().enumerate() {
        for b in &replicas[..index] {
            let is_same = a.slot_out != b.slot_out
                || (a.executed == b.executed
                    && a.store == b.store
                    && a.answers == b.answers
                    && a.configurations == b.configurations);
            assert!(is_same, "{context}: replicas differ after the same slots");
            let differs = |(slot, command): (u32, &pmmc::Command)| {
                b.decisions.get(slot).is_some_and(|other| other != command)
            };
            assert!(!a.decisions.iter().any(differs), "{context}: two decisions for a slot");
        }
    }
}

/// Plays one run per seed. Returns the numbers of decided slots, answered requests and runs with a decision.
fn play(common: &str, storage: &[&str], seeds: u64, steps: u32) -> (usize, usize, u64) {
    let (mut decided, mut answered, mut runs) = (0, 0, 0);
    // Derive the seeds from the settings, so that each test uses different ones.
    let first: u64 = common.bytes().map(u64::from).sum::<u64>() * 1_000_000;
    for seed in seeds::of(first..first + seeds) {
        let mut rng = Rng::new(seed);
        let settings = random_settings(common, storage, &mut rng);
        let schedule = random_schedule(seed, &mut rng);
        let election_rate = rng.below(60);
        let mut world = cluster(&settings);
        for step in 0..steps {
            let event = if rng.below(1000) < election_rate { force_election(&world, &mut rng) } else { None };
            let Some(event) = event.or_else(|| schedule.next(&world)) else { break };
            world.apply(&event).expect("scheduled events are enabled");
            if step % 50 == 49 {
                assert!(holds(Property::LogsAgree, &world), "{settings}, seed {seed}, step {step}");
                check_replicas(&world, &format!("{settings}, seed {seed}, step {step}"));
            }
        }
        for property in SAFETY {
            let verdict = judge(property, &world);
            assert!(verdict.holds(), "{settings}, seed {seed}: {verdict:?} with {schedule:?}");
        }
        check_replicas(&world, &format!("{settings}, seed {seed}"));
        let slots = world.ledger().slots.pages().filter(|page| !page.chosen.is_empty()).count();
        decided += slots;
        runs += u64::from(slots > 0);
        answered += world.ledger().calls.iter().filter(|call| call.answer.is_some()).count();
    }
    (decided, answered, runs)
}

/// Asserts that no run violates safety, and that enough runs make progress.
#[track_caller]
fn assert_safe(common: &str, storage: &[&str], seeds: u64, steps: u32) {
    let (decided, answered, runs) = play(common, storage, seeds, steps);
    let seeds = seeds::count(seeds);
    assert!(runs * 2 > seeds, "{common}: only {runs} of {seeds} runs decided a slot");
    assert!(decided as u64 > seeds && answered as u64 > seeds / 2, "{common}: {decided}, {answered}");
}

/// The combinations of optional stable storage settings.
const STORAGE: [&str; 5] = [
    "",
    "keep-decisions=no",
    "keep-requests=yes",
    "keep-leader-proposals=yes",
    "keep-decisions=no keep-requests=yes keep-leader-proposals=yes",
];

#[test]
fn random_settings_are_safe() {
    assert_safe("", &STORAGE, 12_000, 200);
}

/// Guards against counting a rejection as an acceptance, which announces a decision that was never made.
#[test]
fn competing_leaders_with_an_election_per_slot_are_safe() {
    assert_safe("office=at-once leaders=2 acceptors=3 phase-1=every-slot window=1", &STORAGE, 12_000, 200);
}

#[test]
fn random_settings_with_garbage_collection_are_safe() {
    assert_safe("collect=yes", &["", "keep-requests=yes", "keep-leader-proposals=yes"], 12_000, 220);
}

#[test]
fn random_settings_with_competing_leaders_are_safe() {
    assert_safe("office=at-once leaders=2 acceptors=3", &STORAGE, 12_000, 200);
}

#[test]
fn long_runs_are_safe() {
    assert_safe("requests=9", &STORAGE, 2_000, 1_000);
}

const RECONFIGURES: &str = "operations=Put%k%1;Reconfigure%2;Get%k;Append%k%2;Reconfigure%1;Get%k";

#[test]
fn random_settings_with_two_configurations_are_safe() {
    let common = format!("configurations=2 requests=4 {RECONFIGURES}");
    assert_safe(
        &common,
        &["", "keep-decisions=no", "keep-requests=yes", "keep-leader-proposals=yes"],
        10_000,
        300,
    );
}

#[test]
fn two_configurations_with_garbage_collection_are_safe() {
    let common = format!("configurations=2 collect=yes requests=4 {RECONFIGURES}");
    assert_safe(&common, &["", "keep-requests=yes"], 8_000, 300);
}

/// The last reconfiguration returns to the first configuration.
#[test]
fn random_settings_with_three_configurations_are_safe() {
    let common = "configurations=3 requests=5 leaders=2 acceptors=3 operations=Reconfigure%2;Put%k%1;Reconfigure%3;Append%k%x;Reconfigure%1";
    assert_safe(common, &["", "keep-decisions=no"], 4_000, 500);
}
