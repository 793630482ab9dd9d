//! The runs that a node cannot tell apart.

use crate::common::local_histories::enumerate;
use crate::common::runs::scheduled_events;
use crate::common::{Run, seeds, two};
use paxoscope::check::possible::{Case, PossibleRuns, Question, possible_runs};
use paxoscope::check::{Property, judge};
use paxoscope::protocol::{Act, Bug, Node, NodeId, Phase, Setup, Timer};
use paxoscope::share::parse_cluster;
use paxoscope::sim::{Event, History, Knowledge, LocalHistory, RandomSchedule, Schedule, World};
use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;

const ALL_CASES: [Case; 3] = [Case::Chosen, Case::Open, Case::Failed];

pub(crate) fn replay(setup: &Rc<Setup>, events: &[Event]) -> History {
    let mut history = History::new(Rc::clone(setup));
    for event in events {
        history.act(event).expect("a recorded event");
    }
    history
}

fn local(run: &Run, name: &str) -> LocalHistory {
    LocalHistory::of(&replay(run.world.setup(), &run.events), run.node(name))
}

/// Searches, and checks each run on a fresh simulator.
fn search(local: &LocalHistory) -> PossibleRuns {
    let found = possible_runs(local);
    for (case, run) in &found.runs {
        let replayed = replay(&local.setup, &run.events().cloned().collect::<Vec<_>>());
        let inputs = LocalHistory::of(&replayed, local.node);
        assert!(inputs == *local || inputs == local.without_forgotten(), "{inputs:?}\n{local:?}");
        assert_eq!(
            Question::of(&local.view()).and_then(|question| question.case(replayed.world())),
            Some(*case)
        );
    }
    found
}

fn cases(local: &LocalHistory) -> Vec<Case> {
    search(local).runs.iter().map(|(case, _)| *case).collect()
}

/// A has one vote for foo, and B hears of it.
fn adoption() -> Run {
    let mut run = Run::new(two());
    run.phase1("A", 1, "top mid").play(&["A accepts?", "A>mid accept"]).phase1("B", 2, "mid bot");
    run
}

#[test]
fn proposer_with_one_report_cannot_tell_three_cases_apart() {
    let found = search(&local(&adoption(), "B"));
    assert_eq!(found.runs.iter().map(|(case, _)| *case).collect::<Vec<_>>(), ALL_CASES);
    let (broken, _) = found.broken.expect("bar is unsafe");
    assert_eq!(broken.world().ledger().chosen_values().len(), 2);
}

#[test]
fn rule_is_merely_cautious_once_every_acceptor_has_promised() {
    let mut run = adoption();
    run.play(&["B>top prepare", "top>B promise"]);
    assert_eq!(cases(&local(&run, "B")), [Case::Failed]);
    assert!(search(&local(&run, "B")).broken.is_none());
}

#[test]
fn acceptor_cannot_tell_whether_its_vote_won_and_a_learner_can() {
    let mut run = Run::new(two());
    run.phase1("A", 1, "top mid").phase2("A", "top mid").play(&["A tells", "A>l1 success"]);
    assert_eq!(cases(&local(&run, "top")), ALL_CASES);
    assert_eq!(cases(&local(&run, "l1")), [Case::Chosen]);
    run.play(&["crash l1", "restart l1"]);
    assert_eq!(cases(&local(&run, "l1")), [Case::Chosen, Case::Open], "it has forgotten the announcement");
}

#[test]
fn prepared_participant_cannot_tell_commit_from_abort() {
    let setup = Rc::new(Setup::usual("two-phase-commit").expect("a protocol"));
    let mut history = History::new(setup);
    // Everybody votes yes and asks the others, but the coordinator hears nothing.
    history.act(&Event::Act(NodeId(0), Act::Begin)).expect("the first step");
    let deliver_all = |history: &mut History| {
        while let Some(packet) =
            history.world().in_flight().iter().find(|packet| packet.to != NodeId(0)).cloned()
        {
            history.act(&Event::Deliver(packet.id)).expect("it is in flight");
        }
    };
    deliver_all(&mut history);
    history.act(&Event::Fire(NodeId(1), Timer::Timeout)).expect("it waits");
    deliver_all(&mut history);
    assert_eq!(cases(&LocalHistory::of(&history, NodeId(1))), ALL_CASES);
}

/// S3 takes over from S2, whose proposal for slot 1 is the only vote that it hears of.
#[test]
fn new_leader_cannot_tell_whether_a_reported_command_is_chosen() {
    let mut run = Run::of(parse_cluster("protocol=textbook-multi-paxos").expect("a cluster"));
    run.apply(&Event::Fire(NodeId(1), Timer::Detector)).expect("a follower");
    run.play(&["S2>S1 prepare", "S1>S2 promise"]);
    for event in [
        run.world.new_request(NodeId(1), "a"),
        Event::Act(NodeId(1), Act::Propose { place: 0 }),
        Event::Fire(NodeId(2), Timer::Detector),
    ] {
        run.apply(&event).expect("an enabled event");
    }
    run.play(&["S3>S2 prepare", "S2>S3 promise"]);
    let found = search(&local(&run, "S3"));
    assert_eq!(found.runs.iter().map(|(case, _)| *case).collect::<Vec<_>>(), ALL_CASES);
    let (broken, _) = found.broken.expect("a new command is unsafe");
    assert!(judge(Property::Agreement, broken.world()).is_violated());
}

/// S1 has proposed a command, and no accept has arrived.
pub(crate) fn log_with_one_proposal(protocol: &str) -> Run {
    let mut run = Run::of(parse_cluster(&format!("protocol={protocol}&clients=0")).expect("a cluster"));
    run.apply(&run.world.new_request(NodeId(0), "a")).expect("a request");
    run.apply(&Event::Act(NodeId(0), Act::Propose { place: 0 })).expect("the leader");
    run
}

/// S2 has voted for S1's command and takes over. The rule can be broken before and after S2 has followed it.
#[test]
fn new_leader_can_break_the_rule_in_a_slot_in_which_it_has_voted() {
    // On the rung, a follower among three would learn the command from its own vote and the leader's.
    for (protocol, promisers) in
        [("textbook-multi-paxos", &["S3"][..]), ("multi-paxos&servers=5", &["S3", "S4"])]
    {
        let mut run = log_with_one_proposal(protocol);
        run.play(&["S1>S2 accept"]).apply(&Event::Fire(NodeId(1), Timer::Detector)).expect("a follower");
        for server in promisers {
            run.play(&[&format!("S2>{server} prepare"), &format!("{server}>S2 promise")]);
        }
        let before = local(&run, "S2");
        run.apply(&Event::Act(NodeId(1), Act::Resend { place: 0 })).expect("a reported command");
        for local in [before, local(&run, "S2")] {
            let (broken, start) = search(&local).broken.expect("a new command is unsafe");
            assert!(judge(Property::SlotAgreement, broken.world()).is_violated(), "{protocol}");
            let bugs: Vec<_> =
                (start + 1..=broken.position()).flat_map(|at| &broken.report_at(at).bugs).collect();
            assert_eq!(bugs, [&Bug::IgnoresReport], "{protocol}");
        }
    }
}

/// S1 is deposed with its own proposal still open, returns, and proposes it again.
#[test]
fn returning_leader_keeps_its_question_after_it_has_replaced_its_own_vote() {
    let mut run = log_with_one_proposal("textbook-multi-paxos");
    run.apply(&Event::Act(NodeId(0), Act::Prepare { round: 4 })).expect("one of its ballots");
    run.play(&["S1>S3 prepare", "S3>S1 promise"]);
    run.apply(&Event::Act(NodeId(0), Act::Resend { place: 0 })).expect("its own vote");
    assert_eq!(cases(&local(&run, "S1")), ALL_CASES);
}

/// S2's vote in ballot 1 has completed a quorum of three. It has replaced that vote, and then crashed.
#[test]
fn forgotten_vote_may_have_chosen_a_command() {
    let mut run = log_with_one_proposal("textbook-multi-paxos&servers=4");
    let lead = |run: &mut Run, round| {
        run.apply(&Event::Act(NodeId(1), Act::Prepare { round })).expect("one of its ballots");
        run.play(&["S2>S3 prepare", "S3>S2 promise", "S2>S4 prepare", "S4>S2 promise"]);
        run.apply(&Event::Act(NodeId(1), Act::Resend { place: 0 })).expect("a reported command");
    };
    run.play(&["S1>S2 accept", "S1>S3 accept"]);
    lead(&mut run, 2);
    run.play(&["crash S2", "restart S2"]);
    lead(&mut run, 6);
    let found = search(&local(&run, "S2"));
    assert_eq!(found.runs.iter().map(|(case, _)| *case).collect::<Vec<_>>(), [Case::Chosen, Case::Failed]);
    assert!(found.broken.is_some());
}

/// S1 has voted for its own proposal, so among three servers one more vote chooses it.
#[test]
fn server_keeps_knowing_what_it_has_counted() {
    let mut run = log_with_one_proposal("textbook-multi-paxos");
    let knowers = |run: &Run| {
        let history = replay(run.world.setup(), &run.events);
        [0, 1, 2].map(|server| Knowledge::of(&history, NodeId(server), Some(1)).is_some())
    };
    assert_eq!(knowers(run.play(&["S1>S2 accept"])), [false, true, false]);
    run.play(&["crash S2", "restart S2"])
        .apply(&Event::Fire(NodeId(2), Timer::Detector))
        .expect("a follower");
    assert_eq!(knowers(run.play(&["S3>S2 prepare", "S2>S3 promise"])), [false, true, true]);
    run.apply(&Event::Act(NodeId(1), Act::Prepare { round: 5 })).expect("one of its ballots");
    run.play(&["S2>S3 prepare", "S3>S2 promise"]);
    run.apply(&Event::Act(NodeId(1), Act::Resend { place: 0 })).expect("its own vote");
    assert_eq!(knowers(&run), [false, true, true]);
}

/// In these runs, the observer misses a slot, is asked for one, or hears each commit index in turn.
#[test]
fn search_explains_gaps_inquiries_and_commit_indices() {
    for (servers, seed) in [(3, 82), (3, 99), (3, 111), (3, 369), (5, 87), (5, 122), (5, 277)] {
        let query = format!("protocol=textbook-multi-paxos&servers={servers}");
        let (asked, missed) = misses(&query, seed..seed + 1, |seed| 10 + seed % 150);
        assert!(asked > 0 && missed == 0, "{servers} servers, seed {seed}");
    }
}

fn one_ballot_each(world: &World, event: &Event) -> bool {
    match event {
        Event::Act(node, Act::Prepare { .. }) => world.node(*node).phase() == Phase::Idle,
        Event::Fire(..) => false,
        _ => true,
    }
}

/// S2 may take over once from S1, which has one request to propose.
fn one_takeover(world: &World, event: &Event) -> bool {
    match event {
        Event::Fire(node, Timer::Detector) => {
            *node == NodeId(1) && world.node(*node).promised().is_some_and(|ballot| ballot.round == 1)
        }
        Event::Fire(..) | Event::Act(_, Act::Prepare { .. } | Act::Reply { .. } | Act::Execute { .. }) => {
            false
        }
        Event::Act(node, _) => *node != NodeId(1),
        _ => true,
    }
}

/// The coordinator may give up, and the first participant may ask the others once.
fn one_timeout_each(world: &World, event: &Event) -> bool {
    let has_asked = |node| matches!(world.node(node), Node::Commit(site) if site.site().undecided.is_some());
    !matches!(event, Event::Fire(node, _) if node.0 > 1 || has_asked(*node))
}

/// Compares the search with all runs, for each local history. Returns the number of histories with several cases.
fn compare(query: &str, node: &str, allows: fn(&World, &Event) -> bool) -> usize {
    let setup = Rc::new(parse_cluster(query).expect(query));
    let node = setup.node_named(node).expect(node);
    let sightings = enumerate(&setup, node, allows);
    for sighting in seeds::cases(&sightings) {
        let Some(question) = &sighting.question else { continue };
        let found: BTreeSet<Case> = cases(&sighting.local).into_iter().collect();
        // The search may use more ballots than the enumeration does.
        assert!(
            found.is_superset(&sighting.cases),
            "{query}: {found:?}, not {:?}: {:?}",
            sighting.cases,
            sighting.local.events
        );
        if Knowledge::of(&sighting.local.view(), node, question.slot()).is_some() {
            assert_eq!(found, BTreeSet::from([Case::Chosen]), "{query}: {:?}", sighting.local.events);
        }
    }
    sightings.iter().filter(|sighting| sighting.cases.len() > 1).count()
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn search_finds_every_case_that_enumeration_does() {
    let paxos = "proposers=x:1,y:2&names=numbered&numbers=plain";
    for (settings, node) in [
        ("learners=0", "P2"),
        ("learners=0", "P1"),
        ("learners=0", "A1"),
        ("learners=0&eager=yes&rejections=answered", "P1"),
        ("learners=0&eager=yes&adoption=own", "P2"),
        ("learners=1&eager=yes&learning=direct&acceptors=2", "L"),
    ] {
        assert!(compare(&format!("{paxos}&{settings}"), node, one_ballot_each) > 0, "{settings}, {node}");
    }
    assert!(compare("protocol=textbook-multi-paxos&servers=4&clients=1&requests=1", "S2", one_takeover) > 0);
    let participant = Setup::usual("two-phase-commit").expect("a protocol").name(NodeId(1)).to_owned();
    assert!(compare("protocol=two-phase-commit", &participant, one_timeout_each) > 0);
}

/// Counts the searches in stormy runs, and those that miss the case of the actual run, which is one that could be true.
fn misses(query: &str, seeds: Range<u64>, length: fn(u64) -> u64) -> (usize, usize) {
    let setup = Rc::new(parse_cluster(query).expect(query));
    let (mut asked, mut missed) = (0, 0);
    for seed in seeds {
        let length = usize::try_from(length(seed)).expect("a small number");
        let events = scheduled_events(&setup, &Schedule::Random(RandomSchedule::stormy(seed)), length);
        let history = replay(&setup, &events);
        for local in setup.nodes().map(|node| LocalHistory::of(&history, node)) {
            let Some(actual) =
                Question::of(&local.view()).and_then(|question| question.case(history.world()))
            else {
                continue;
            };
            asked += 1;
            missed += usize::from(!cases(&local).contains(&actual));
        }
    }
    (asked, missed)
}

#[test]
fn search_finds_the_case_of_almost_every_random_run_in_ci() {
    for (query, percent_missed_max) in [
        ("protocol=synod", 0),
        ("acceptors=5&numbers=plain&rejections=answered&learning=direct", 0),
        ("acceptors=5&proposers=x:1,y:2,z:3&eager=yes", 0),
        ("adoption=own", 0),
        ("promises=none", 0),
        ("protocol=two-phase-commit", 0),
        ("protocol=textbook-multi-paxos", 4),
        ("protocol=textbook-multi-paxos&servers=5", 4),
        ("protocol=textbook-multi-paxos&adoption=own", 4),
        ("protocol=multi-paxos", 4),
    ] {
        let (asked, missed) = misses(query, 0..60, |seed| 4 + seed * seed / 25);
        assert!(
            asked > 0 && missed * 100 <= asked * percent_missed_max,
            "{query}: missed {missed} of {asked}"
        );
    }
}
