//! One value per ballot, and P2c: both hold under the full rules, and disabling a rule violates them.

use crate::common::pmmc::cluster;
use crate::common::rungs::with_requests;
use crate::common::search::synod_experiments;
use paxoscope::check::{Bounds, Experiment, Goal, Limit, Outcome, Property, Search, judge, properties};
use paxoscope::protocol::Setup;
use paxoscope::protocol::synod::Config;
use paxoscope::sim::{RandomSchedule, World};
use std::rc::Rc;

const BALLOT_PROPERTIES: [Property; 2] = [Property::OneValue, Property::SafeProposals];

fn start(experiment: &Experiment) -> World {
    let mut setup = experiment.setup().expect("a cluster");
    setup.cluster_mut().set("eager", "yes").expect("a setting");
    World::new(Rc::new(setup))
}

/// Returns the length of the shortest run that violates `property` in the named experiment.
fn shortest(key: &str, property: Property) -> Option<usize> {
    let experiment = Experiment::named(key).expect(key);
    let bounds = Bounds { memory: 2_000, ..experiment.bounds() };
    match Search::new(start(experiment), bounds, vec![Goal::Breaks(property)]).run().0 {
        Outcome::Found(_, events) => Some(events.len()),
        Outcome::Complete => None,
        Outcome::Stopped(limit) => panic!("{key}: {limit:?}"),
    }
}

#[test]
fn unsafe_experiments_violate_a_ballot_property() {
    let lengths = [
        ("without-promises", Property::SafeProposals, 12),
        ("accept-below-promise", Property::SafeProposals, 12),
        ("without-adopting", Property::SafeProposals, 12),
        ("minority-quorums", Property::SafeProposals, 7),
        ("quorums-apart", Property::SafeProposals, 11),
        ("shared-numbers", Property::OneValue, 10),
        ("forgotten-promise", Property::SafeProposals, 14),
        ("forgotten-acceptance", Property::SafeProposals, 14),
        ("without-waiting", Property::SafeProposals, 4),
    ];
    let found: Vec<_> =
        lengths.iter().map(|(key, property, _)| (*key, *property, shortest(key, *property))).collect();
    let expected: Vec<_> =
        lengths.into_iter().map(|(key, property, length)| (key, property, Some(length))).collect();
    assert_eq!(found, expected);
}

/// Counts the random runs that violate agreement, and those among them that violate neither ballot property.
fn unexplained(world: &World, seeds: u64) -> (u32, u32) {
    let (mut violations, mut unexplained) = (0, 0);
    for seed in 0..seeds {
        let schedule = RandomSchedule { patience: 12, ..RandomSchedule::stormy(seed) };
        let mut world = world.clone();
        for _ in 0..150 {
            let Some(event) = schedule.next(&world) else { break };
            world.apply(&event).expect("scheduled events are enabled");
        }
        if !judge(Property::Agreement, &world).holds() {
            violations += 1;
            unexplained +=
                u32::from(BALLOT_PROPERTIES.iter().all(|&property| judge(property, &world).holds()));
        }
    }
    (violations, unexplained)
}

/// The two properties imply agreement, whichever rule is disabled. `sim/ledger/issued.rs` has the proof.
#[test]
fn ballot_properties_imply_agreement() {
    let mut violations = 0;
    for experiment in synod_experiments() {
        let (count, unexplained) = unexplained(&start(experiment), 400);
        assert_eq!(unexplained, 0, "{}", experiment.key);
        violations += count;
    }
    assert!(violations > 1_000, "{violations}");
}

#[test]
fn ballot_properties_hold_in_random_runs() {
    let flexible = {
        let mut config = Config::apart(3, 4, 1);
        (config.promise_quorum, config.accept_quorum) = (Some(3), Some(2));
        World::new(Rc::new(Setup::Synod(config)))
    };
    let usual = |key: &str| World::new(Rc::new(Setup::usual(key).expect("a known protocol")));
    let log = cluster("clients=2 requests=4 office=at-once");
    for world in [flexible, usual("synod"), usual("attempt-4-continued"), log] {
        for seed in 0..150 {
            let schedule = RandomSchedule { patience: 12, ..RandomSchedule::stormy(seed) };
            let mut world = world.clone();
            for _ in 0..300 {
                let Some(event) = schedule.next(&world) else { break };
                world.apply(&event).expect("scheduled events are enabled");
            }
            for property in BALLOT_PROPERTIES {
                assert!(judge(property, &world).holds(), "{seed}: {property:?}");
            }
        }
    }
}

/// Covers every schedule of two proposers with one proposal each. Both properties must also be checked by default.
#[test]
fn ballot_properties_hold_in_every_schedule() {
    let paxos =
        Experiment { settings: &[], ..*Experiment::named("promise-again").expect("a known experiment") };
    let world = start(&paxos);
    assert!(BALLOT_PROPERTIES.iter().all(|property| properties(world.setup()).contains(property)));
    let (outcome, progress) =
        Search::new(world, Bounds::default(), BALLOT_PROPERTIES.map(Goal::Breaks).to_vec()).run();
    assert_eq!((outcome, progress.states), (Outcome::Complete, 158_458));
}

/// The first rungs that need a majority of promises have empty promises, so a new leader may order anything: S1 orders
/// m1, S2 accepts it and then promises S3, and S3 orders m2. On higher rungs, promises report accepted values and both
/// properties must hold. `tests/protocol/ladder/safety.rs` tests those rungs with random runs.
#[test]
fn empty_promises_violate_safe_proposals_in_6_steps() {
    for (rung, settings) in [("leader-names", ""), ("round-numbers", ""), ("multi-paxos", "promises=empty")] {
        let start = with_requests(rung, settings);
        let bounds = Bounds::parse("timers=1 memory=2000").expect("bounds");
        let (outcome, _) = Search::new(start, bounds, BALLOT_PROPERTIES.map(Goal::Breaks).to_vec()).run();
        let Outcome::Found(goal, events) = outcome else { panic!("{rung}: {outcome:?}") };
        assert_eq!((goal, events.len()), (Goal::Breaks(Property::SafeProposals), 6), "{rung}: {events:?}");
    }
    let is_checked = |rung: &str, settings: &str| {
        let start = with_requests(rung, settings);
        BALLOT_PROPERTIES.map(|property| properties(start.setup()).contains(&property))
    };
    assert_eq!(is_checked("round-numbers", ""), [false; 2]);
    for (rung, settings) in [("leader-change", ""), ("paxos", "clients=0"), ("multi-paxos", "promises=empty")]
    {
        assert_eq!(is_checked(rung, settings), [true; 2], "{rung}");
    }
}

/// With three servers, the leader and one follower are a majority. With five they are not, so a follower that executes
/// m1 on accepting it is too early. Waiting for learns prevents this.
#[test]
fn five_servers_execute_an_unchosen_request_in_3_steps() {
    let goal = || vec![Goal::Breaks(Property::ExecutedIsChosen)];
    let (outcome, _) = Search::new(with_requests("five-servers", ""), Bounds::default(), goal()).run();
    let Outcome::Found(_, events) = outcome else { panic!("{outcome:?}") };
    assert_eq!(events.len(), 3, "{events:?}");
    let bounds = Bounds::parse("depth=9").expect("bounds");
    let (outcome, _) = Search::new(with_requests("all-to-all-learn", ""), bounds, goal()).run();
    assert_eq!(outcome, Outcome::Stopped(Limit::Depth));
}

/// The page does not show chosen values on the ladder, but the search can use them as a goal.
#[test]
fn ladder_chooses_when_the_first_follower_accepts() {
    let start = with_requests("multi-paxos", "");
    let (outcome, _) = Search::new(start.clone(), Bounds::default(), vec![Goal::Chosen(None)]).run();
    let Outcome::Found(_, events) = outcome else { panic!("{outcome:?}") };
    assert_eq!(events.len(), 2, "{events:?}");
    let mut world = start;
    for event in &events {
        world.apply(event).expect("the event is enabled");
    }
    assert!(world.ledger().all_chosen().next().is_some() && world.ledger().chosen.is_empty());
}
