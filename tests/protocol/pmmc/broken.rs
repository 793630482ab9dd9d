//! What rules of Paxos Made Moderately Complex are for: without them, chance finds runs in which replicas or clients are
//! misled, and with them none, though nodes crash and messages come twice. `tests/check/pmmc_experiments.rs` has the shortest ones,
//! and what chance does not come upon: an equal command that was accepted with another ballot (`answers=command`).

use crate::common::fault_profile::Dice;
use crate::common::pmmc::{cluster, holds};
use paxoscope::check::Property;
use paxoscope::protocol::{NodeId, Role};
use paxoscope::sim::{Event, RandomSchedule, World};

/// What is at stake.
const AT_STAKE: [Property; 3] = [Property::SlotAgreement, Property::LogsAgree, Property::Linearizable];

/// Few slots, and leaders that run all the time.
const USUAL: &str = "clients=2 requests=4 office=at-once";

/// Some leader runs for office, if one may.
fn usurp(world: &World, dice: &mut Dice) -> Option<Event> {
    let leaders: Vec<NodeId> = world.setup().with_role(Role::Leader).collect();
    let node = leaders[usize::try_from(dice.below(leaders.len() as u64)).expect("few")];
    world.acts(node).first().map(|&act| Event::Act(node, act))
}

fn stormy(seed: u64) -> RandomSchedule {
    RandomSchedule {
        duplication: 250,
        crash: 40,
        restart: 400,
        crashed_max: 2,
        patience: 15,
        latency_max: 80,
        ..RandomSchedule::calm(seed)
    }
}

/// Which of the properties the run of this seed breaks at last, in the order of [`AT_STAKE`].
fn broken(start: &World, seed: u64) -> [bool; 3] {
    let (mut world, mut dice) = (start.clone(), Dice::new(seed));
    let schedule = stormy(seed);
    for _ in 0..300 {
        let event = if dice.below(1000) < 40 { usurp(&world, &mut dice) } else { None };
        let Some(event) = event.or_else(|| schedule.next(&world)) else { break };
        world.apply(&event).expect("a schedule chooses what is enabled");
    }
    AT_STAKE.map(|property| !holds(property, &world))
}

/// How many of so many seeds break each.
fn count(settings: &str, seeds: u64) -> [u32; 3] {
    let start = cluster(&format!("{USUAL} {settings}"));
    let mut counts = [0; 3];
    for seed in 0..seeds {
        for (count, is_broken) in counts.iter_mut().zip(broken(&start, seed)) {
            *count += u32::from(is_broken);
        }
    }
    counts
}

/// A variant that lacks a rule breaks what is said of slots or of logs, and the same cluster with the rule breaks nothing.
#[track_caller]
fn is_needed(variant: &str, rule: &str) {
    let without = count(variant, SEEDS);
    assert!(without[0] + without[1] > 0, "{variant}: {without:?} of {SEEDS}");
    assert_eq!(count(rule, SEEDS), [0; 3], "{rule}");
}

const SEEDS: u64 = 1_500;

#[test]
fn acceptors_must_refuse_lower_ballots() {
    is_needed("accept=any", "accept=at-least");
}

#[test]
fn leaders_must_wait_for_a_majority() {
    is_needed("quorum=one-less", "quorum=majority");
}

#[test]
fn commanders_must_mind_the_ballot_of_an_answer() {
    is_needed("answers=any", "answers=matching");
}

#[test]
fn acceptors_must_adopt_higher_ballots_only() {
    is_needed("ballots=every", "ballots=higher");
}

#[test]
fn quorums_of_the_two_phases_must_meet() {
    is_needed("promise-quorum=2 accept-quorum=1", "promise-quorum=3 accept-quorum=1");
}

#[test]
fn acceptors_must_keep_what_they_promised() {
    is_needed("accept=at-least keep-ballot-num=no", "accept=at-least");
}

#[test]
fn acceptors_must_keep_what_they_accepted() {
    is_needed("keep-accepted=no", "");
}

/// One leader is enough: it uses its first ballot again.
#[test]
fn leaders_must_never_use_a_ballot_twice() {
    is_needed("keep-leader-ballot=no leaders=1", "leaders=1");
}

/// Two clients take $80 each from an account with $100, at two replicas and through two leaders. In so many of these runs
/// both are told that $20 are left, or else what no single copy of the bank would say.
fn misled(variant: &str) -> usize {
    let bank =
        "clients=2 requests=1 leaders=2 replicas=2 office=at-once application=bank operations=Withdraw%$80";
    let start = cluster(&format!("{bank} {variant}"));
    let is_misled = |seed: &u64| {
        let mut world = start.clone();
        for _ in 0..150 {
            let Some(event) = stormy(*seed).next(&world) else { break };
            world.apply(&event).expect("a schedule chooses what is enabled");
        }
        !holds(Property::Linearizable, &world)
    };
    (0..SEEDS).filter(is_misled).count()
}

#[test]
fn without_these_rules_chance_misleads_clients_too() {
    for variant in ["accept=any", "quorum=one-less", "answers=any"] {
        assert!(misled(variant) > 0, "{variant}");
    }
    assert_eq!(misled(""), 0);
}
