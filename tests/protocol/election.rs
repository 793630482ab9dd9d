//! Leader election by heartbeats: each of its rules, simultaneous leaders, and the safety of Paxos despite them.

use crate::common::Run;
use paxoscope::check::{Property, judge, properties};
use paxoscope::protocol::synod::Adoption;
use paxoscope::protocol::{Act, NodeId, NodeSet, SettingError, Setup, Timer, Value};
use paxoscope::sim::{Event, NotEnabled, RandomSchedule, Schedule, World};
use std::rc::Rc;

const THREE: &str = "S1 wants foo; S2 wants bar; S3 wants baz";

fn election() -> Run {
    Run::with("election", &[("servers", "S1; S2; S3")])
}

fn paxos() -> Run {
    Run::with("election", &[("servers", THREE), ("drives", "paxos")])
}

fn leaders(run: &Run) -> String {
    let names: Vec<&str> = run.world.leaders().iter().map(|node| run.world.setup().name(node)).collect();
    names.join(" ")
}

/// Ticks every live node and delivers all heartbeats.
fn tick(run: &mut Run) {
    let up: Vec<NodeId> = run.world.setup().nodes().filter(|&node| !run.world.is_down(node)).collect();
    for node in up {
        run.apply(&Event::Fire(node, Timer::Heartbeat)).expect("the heartbeat timer is set");
    }
    if run.count("*>* heartbeat") > 0 {
        run.every("*>* heartbeat");
    }
}

#[test]
fn every_node_starts_with_heartbeats_and_a_timer() {
    let run = election();
    assert_eq!(run.count("*>* heartbeat"), 6);
    for name in ["S1", "S2", "S3"] {
        assert_eq!(run.count(&format!("{name}>{name}")), 0, "no node sends itself a heartbeat");
        run.is(name, "leads=no; silence=0/2");
    }
    let timers: Vec<_> = run.world.timers().iter().map(|pending| (pending.node, pending.timer)).collect();
    assert_eq!(timers, [0, 1, 2].map(|id| (NodeId(id), Timer::Heartbeat)));
    assert_eq!(leaders(&run), "");
}

#[test]
fn tick_sends_heartbeats_counts_silence_and_resets_the_timer() {
    let mut run = election();
    run.every("*>* heartbeat");
    assert_eq!(run.rules("tick S1"), "beat");
    assert_eq!(run.count("S1>S2 heartbeat") + run.count("S1>S3 heartbeat"), 2);
    run.is("S1", "leads=no; silence=1/2");
    assert_eq!(run.rules("tick S1"), "beat elect");
    run.is("S1", "leads=yes; silence=2/2");
    assert_eq!(run.rules("tick S1"), "beat-as-leader");
    run.is("S1", "leads=yes; silence=2/2");
}

#[test]
fn only_higher_processes_reset_the_silence_counter() {
    let mut run = election();
    run.every("*>* heartbeat").play(&["tick S1", "tick S2", "tick S3"]);
    assert_eq!(run.rules("S1>S2 heartbeat"), "hear-lower");
    run.is("S2", "leads=no; silence=1/2");
    assert_eq!(run.rules("S3>S2 heartbeat"), "hear-higher");
    run.is("S2", "leads=no; silence=0/2");
    assert_eq!(run.rules("S2>S3 heartbeat"), "hear-lower");
    run.is("S3", "leads=no; silence=1/2");
}

#[test]
fn leader_steps_down_only_for_a_higher_process() {
    let mut run = election();
    run.every("*>* heartbeat").play(&["tick S2", "tick S2", "tick S1", "tick S3"]);
    assert_eq!(leaders(&run), "S2");
    assert_eq!(run.rules("S1>S2 heartbeat"), "hear-lower");
    assert_eq!(leaders(&run), "S2");
    assert_eq!(run.rules("S3>S2 heartbeat"), "step-down");
    run.is("S2", "leads=no; silence=0/2");
}

/// Records the leaders after each tick. S5 crashes at t = 4 and restarts at t = 9.
#[test]
fn highest_live_process_leads_after_two_silent_ticks() {
    let mut run = Run::with("election", &[]);
    run.every("*>* heartbeat");
    let mut history = vec![leaders(&run)];
    for t in 1..=11 {
        match t {
            4 => drop(run.play(&["crash S5"])),
            // S5 sends a heartbeat on restart, and its timer first fires at t = 10.
            9 => {
                run.play(&["restart S5", "tick S1", "tick S2", "tick S3", "tick S4"]).every("*>* heartbeat");
                history.push(leaders(&run));
                continue;
            }
            _ => {}
        }
        tick(&mut run);
        history.push(leaders(&run));
    }
    assert_eq!(history, ["", "", "S5", "S5", "", "S4", "S4", "S4", "S4", "", "", "S5"]);
}

#[test]
fn crash_clears_leadership_and_stops_the_timer() {
    let mut run = election();
    run.every("*>* heartbeat").play(&["tick S3", "tick S3", "crash S3"]);
    assert_eq!(leaders(&run), "");
    let fire = Event::Fire(NodeId(2), Timer::Heartbeat);
    assert_eq!(run.world.check(&fire), Err(NotEnabled::NodeIsDown));
    assert_eq!(run.rules("restart S3"), "first-beat");
    run.is("S3", "leads=no; silence=0/2");
    assert_eq!(run.rules("tick S3"), "beat");
}

#[test]
fn partition_creates_two_leaders_until_it_heals() {
    let mut run = Run::with("election", &[]);
    run.every("*>* heartbeat");
    for _ in 1..=3 {
        tick(&mut run);
    }
    run.play(&["split S4,S5 S1,S2,S3"]);
    let verdict = |run: &Run| judge(Property::OneLeader, &run.world).holds();
    tick(&mut run);
    assert_eq!((leaders(&run).as_str(), verdict(&run)), ("S5", true));
    for _ in 5..=7 {
        tick(&mut run);
        assert_eq!((leaders(&run).as_str(), verdict(&run)), ("S3 S5", false));
    }
    run.play(&["heal"]);
    tick(&mut run);
    assert_eq!((leaders(&run).as_str(), verdict(&run)), ("S5", true));
}

#[test]
fn election_without_paxos_takes_no_requests() {
    let mut run = election();
    run.every("*>* heartbeat").play(&["tick S3", "tick S3"]);
    let request = Event::Request(NodeId(2), Value::new("foo"));
    assert_eq!(run.world.check(&request), Err(NotEnabled::TakesNoRequests));
    assert_eq!(run.world.acts(NodeId(2)), []);
    assert_eq!(run.count("*>* prepare"), 0);
    assert_eq!(run.world.setup().quorums(), None);
    assert_eq!(properties(run.world.setup()), [Property::OneLeader]);
}

#[test]
fn only_the_leader_starts_phase_1() {
    let mut run = paxos();
    for node in run.world.setup().nodes() {
        let prepare = Event::Act(node, Act::Prepare { round: 1 });
        assert_eq!(run.world.check(&prepare), Err(NotEnabled::ActNotAllowed));
    }
    run.every("*>* heartbeat");
    assert_eq!(run.rules("tick S3"), "beat");
    assert_eq!(run.rules("tick S3"), "beat elect prepare");
    assert_eq!(run.count("S3>* prepare"), 3, "the leader also sends itself a prepare");
    run.every("S3>* prepare").every("*>S3 promise").play(&["S3 accepts?"]);
    run.every("S3>* accept").every("*>S3 accepted");
    assert_eq!(run.chosen(), "baz");
    assert_eq!(run.rules("tick S3"), "beat-as-leader", "the leader knows that its value is chosen");
}

#[test]
fn idle_leader_serves_the_first_request_immediately() {
    let mut run = Run::with("election", &[("servers", "S1; S2; S3"), ("drives", "paxos")]);
    run.every("*>* heartbeat").play(&["tick S3"]);
    assert_eq!(run.rules("tick S3"), "beat elect");
    assert_eq!(run.rules("ask S1 foo"), "want", "a follower keeps the request for later");
    assert_eq!(run.rules("ask S3 baz"), "want prepare");
    assert_eq!(run.rules("ask S3 foo"), "want", "phase 1 is already running");
}

#[test]
fn deposed_leader_stops_and_retries_when_reelected() {
    let mut run = paxos();
    run.every("*>* heartbeat").play(&["tick S2", "tick S2"]);
    run.every("S2>* prepare").every("*>S2 promise").play(&["tick S3", "S3>S2 heartbeat"]);
    assert_eq!(leaders(&run), "");
    let s2 = NodeId(1);
    assert_eq!(run.world.check(&Event::Act(s2, Act::SendAccept)), Err(NotEnabled::ActNotAllowed));
    assert_eq!(run.world.check(&Event::Fire(s2, Timer::Retry)), Err(NotEnabled::TimerNotSet));
    assert_eq!(run.world.acts(s2), []);
    run.play(&["tick S2"]);
    assert_eq!(run.rules("tick S2"), "beat elect prepare-again");
    run.is("S2", "number=(2,S₂); phase=preparing; promises=0/3");
}

#[test]
fn leader_does_not_prepare_again_after_a_value_is_chosen() {
    let mut run = paxos();
    run.every("*>* heartbeat").play(&["tick S2", "tick S2"]);
    run.every("S2>* prepare").every("*>S2 promise").play(&["S2 accepts?"]);
    run.every("S2>* accept").every("*>S2 accepted").play(&["tick S3", "S3>S2 heartbeat", "tick S2"]);
    assert_eq!(run.rules("tick S2"), "beat elect");
    run.play(&["crash S2", "restart S2", "tick S2"]);
    assert_eq!(run.rules("tick S2"), "beat elect prepare-again", "the crash erased the outcome");
}

#[test]
fn settings_round_trip() {
    for drives in ["nothing", "paxos"] {
        let setup = Run::with("election", &[("servers", THREE), ("drives", drives)]).world.setup().clone();
        let mut other = Setup::usual("election").expect("a known protocol");
        for (key, value) in setup.cluster().settings() {
            other.cluster_mut().set(key, &value).expect("a valid setting");
        }
        assert_eq!(*setup, other);
    }
    let mut setup = Setup::usual("election").expect("a known protocol");
    assert_eq!(setup.cluster_mut().set("drives", "raft"), Err(SettingError::Bad));
    assert_eq!(setup.cluster_mut().set("timeout", "2"), Err(SettingError::Unknown));
    setup.cluster_mut().set("servers", "S1").expect("a valid setting");
    assert!(setup.cluster().validate().is_err(), "an election needs two processes");
}

/// Without faults, each schedule elects the highest process permanently, and few messages are in flight at once.
#[test]
fn schedules_elect_the_highest_process_and_run_forever() {
    for schedule in [Schedule::InOrder, Schedule::Synchronous, Schedule::RoundRobin] {
        let mut run = Run::with("election", &[("drives", "paxos")]);
        for _ in 0..2_000 {
            let event = schedule.next(&run.world).expect("clocks never stop");
            let is_tick = matches!(event, Event::Fire(_, Timer::Heartbeat));
            assert!(!is_tick || run.world.in_flight().is_empty(), "{schedule:?}: ticks come last");
            run.apply(&event).expect("scheduled events are enabled");
            assert!(run.world.leaders().0 & !(1 << 4) == 0, "{schedule:?}: only S5 leads");
            assert!(run.world.in_flight().len() <= 30, "{schedule:?}");
            assert!(run.world.enabled().len() <= 160, "{schedule:?}");
        }
        assert_eq!((leaders(&run).as_str(), run.chosen().as_str()), ("S5", "Deposit $50"), "{schedule:?}");
    }
}

/// The totals over a set of random runs.
#[derive(Debug, Default)]
struct Tally {
    runs: u32,
    chose: u32,
    two_leaders: u32,
    inconsistent: u32,
}

/// Plays one short run per seed and tallies the results. Checks consistency whenever a value is chosen.
fn random_runs(setup: &Setup, seeds: std::ops::Range<u64>, steps: u32, rates: &RandomSchedule) -> Tally {
    let setup = Rc::new(setup.clone());
    let start = World::new(Rc::clone(&setup));
    let mut tally = Tally::default();
    for seed in seeds {
        let schedule = RandomSchedule { seed, ..rates.clone() };
        let (mut world, mut two_leaders) = (start.clone(), false);
        for _ in 0..steps {
            let Some(event) = schedule.next(&world) else { break };
            let step = world.apply(&event).expect("scheduled events are enabled");
            two_leaders |= world.leaders().len() > 1;
            if step.chosen > 0 && !judge(Property::Consistency, &world).holds() {
                tally.inconsistent += 1;
                break;
            }
        }
        tally.runs += 1;
        tally.chose += u32::from(world.ledger().chosen_value().is_some());
        tally.two_leaders += u32::from(two_leaders);
    }
    tally
}

/// A schedule with crashes, loss, duplicates, cut links, and timers that are often too fast for the network.
fn faulty_schedule() -> RandomSchedule {
    RandomSchedule {
        loss: 60,
        duplication: 40,
        crash: 10,
        restart: 150,
        crashed_max: 1,
        cut: 20,
        mend: 60,
        latency_max: 12,
        patience: 6,
        ..RandomSchedule::calm(0)
    }
}

fn paxos_setup(servers: &str, adoption: Adoption) -> Setup {
    let run = Run::with("election", &[("servers", servers), ("drives", "paxos")]);
    let mut setup = Setup::clone(run.world.setup());
    if let Setup::Election(config) = &mut setup {
        config.paxos.adoption = adoption;
    }
    setup
}

fn assert_safe(tally: &Tally) {
    assert_eq!(tally.inconsistent, 0, "{tally:?}");
    assert!(tally.chose > tally.runs / 20, "{tally:?}");
    assert!(tally.two_leaders > tally.runs / 20, "{tally:?}");
}

/// This test and the next three play 100,000 random runs in total.
#[test]
fn paxos_tolerates_two_leaders_of_three_in_random_runs() {
    assert_safe(&random_runs(&paxos_setup(THREE, Adoption::Highest), 0..32_000, 45, &faulty_schedule()));
}

#[test]
fn paxos_tolerates_two_leaders_of_three_in_more_random_runs() {
    assert_safe(&random_runs(&paxos_setup(THREE, Adoption::Highest), 32_000..64_000, 45, &faulty_schedule()));
}

#[test]
fn paxos_tolerates_two_leaders_of_three_with_fast_timers() {
    let fast = RandomSchedule { patience: 2, latency_max: 25, ..faulty_schedule() };
    let tally = random_runs(&paxos_setup(THREE, Adoption::Highest), 64_000..96_000, 45, &fast);
    assert_eq!((tally.runs, tally.inconsistent), (32_000, 0), "{tally:?}");
    assert!(tally.chose > 300 && tally.two_leaders > 10_000, "{tally:?}");
}

#[test]
fn paxos_tolerates_two_leaders_of_four_in_random_runs() {
    let four = paxos_setup("S1 wants a; S2 wants b; S3 wants c; S4 wants d", Adoption::Highest);
    assert_safe(&random_runs(&four, 96_000..100_000, 140, &faulty_schedule()));
}

/// The same random runs detect a real bug: leaders that do not adopt accepted values.
#[test]
fn random_runs_detect_leaders_that_skip_adoption() {
    let tally = random_runs(&paxos_setup(THREE, Adoption::Own), 0..2_000, 90, &faulty_schedule());
    assert!(tally.inconsistent > 0, "{tally:?}");
}

#[test]
fn fast_timers_cause_two_leaders_without_faults() {
    let setup = Setup::usual("election").expect("a known protocol");
    let hasty = RandomSchedule { patience: 5, ..RandomSchedule::calm(0) };
    assert!(random_runs(&setup, 0..200, 200, &hasty).two_leaders > 0, "clocks outrun messages");
    // If the period T is long compared with message delays, one leader is elected and remains.
    let slow = RandomSchedule { patience: 200, ..RandomSchedule::calm(0) };
    assert_eq!(random_runs(&setup, 0..50, 1_500, &slow).two_leaders, 0);
}

#[test]
fn fault_free_random_runs_elect_the_highest_process() {
    for seed in 0..20 {
        let mut run = Run::with("election", &[("drives", "paxos")]);
        for _ in 0..1_500 {
            let event = RandomSchedule { patience: 200, ..RandomSchedule::calm(seed) }.next(&run.world);
            run.apply(&event.expect("clocks never stop")).expect("scheduled events are enabled");
        }
        assert_eq!((leaders(&run).as_str(), run.chosen().as_str()), ("S5", "Deposit $50"), "{seed}");
        assert_eq!(run.world.leaders(), NodeSet(1 << 4));
    }
}
