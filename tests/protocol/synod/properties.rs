//! Safety under every fault in thousands of random runs. With a rule disabled, the same runs must find a violation.

use crate::common::seeds;
use paxoscope::check::{Property, judge};
use paxoscope::protocol::synod::{
    Adoption, Config, Layout, Learning, Message as Synod, Node as SynodNode, ProposerConfig, Rejections,
};
use paxoscope::protocol::{Ballot, Message, Node, NodeId, NodeSet, Numbering, Proposal, Role, Setup, Value};
use paxoscope::sim::{Event, Latency, RandomSchedule, Schedule, World};
use proptest::prelude::*;
use proptest::test_runner::{TestError, TestRunner};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Generates clusters of every size, with every option that Paxos allows.
fn clusters() -> impl Strategy<Value = Config> {
    let sizes = (1..=5_usize, 1..=9_usize, 0..=3_usize);
    let options = (any::<bool>(), any::<bool>(), any::<bool>(), any::<bool>(), prop::option::of(0..9_u32));
    let values = prop::collection::vec((prop::option::weighted(0.9, 0..3_u8), 0..3_u32), 5);
    (sizes, options, values).prop_map(|((proposers, acceptors, learners), options, values)| {
        let (pairs, silent, direct, eager, promises) = options;
        let stride = u32::try_from(proposers).expect("the value fits");
        // Proposers draw from disjoint sequences of ballots, whatever their first ballots are.
        let proposer = |(index, (wants, lap)): (u32, &(Option<u8>, u32))| ProposerConfig {
            name: format!("P{index}"),
            wants: wants.map(|value| Value::new(&format!("v{value}"))),
            first: 1 + index + lap * stride,
        };
        let count = u32::try_from(acceptors).expect("the value fits");
        // Quorums may differ in size, as long as every promise quorum intersects every accept quorum.
        let promise_quorum = promises.map(|quorum| quorum % count + 1);
        Config {
            layout: Layout::Apart,
            proposers: (0..stride).zip(&values).map(proposer).collect(),
            acceptors: names("A", acceptors),
            learners: names("L", learners),
            numbering: if pairs { Numbering::Pairs } else { Numbering::Plain },
            rejections: if silent { Rejections::Silent } else { Rejections::Answered },
            learning: if direct { Learning::Direct } else { Learning::ViaProposer },
            adoption: Adoption::Highest,
            promise_quorum,
            accept_quorum: promise_quorum.map(|quorum| count + 1 - quorum),
            switches: paxoscope::protocol::synod::Switches::default(),
            eager,
        }
    })
}

fn names(prefix: &str, count: usize) -> Vec<String> {
    (1..=count).map(|index| format!("{prefix}{index}")).collect()
}

fn schedules() -> impl Strategy<Value = RandomSchedule> {
    let rates = (0..300_u32, 0..200_u32, 0..60_u32, 10..200_u32, 0..6_u32);
    let network = (0..4_usize, prop_oneof![Just(0), Just(1000), 0..1000_u32], 0..40_u32, 0..200_u32);
    let times = (0..5_u32, 1..40_u32, 1..60_u32);
    (any::<u64>(), rates, network, times).prop_map(|(seed, rates, network, times)| {
        let (loss, duplication, crash, restart, crashed_max) = rates;
        let (latency, reordering, cut, mend) = network;
        let (latency_min, latency_max, patience) = times;
        RandomSchedule {
            seed,
            latency: Latency::ALL[latency],
            latency_min,
            latency_max,
            reordering,
            loss,
            duplication,
            crash,
            restart,
            crashed_max,
            cut,
            mend,
            patience,
        }
    })
}

/// A random choice of an event: its category, and its index within that category.
type Pick = (u8, u16);

/// Maps a pick to an enabled event. Most picks make progress, but any enabled event is possible.
fn pick(world: &World, (kind, which): Pick) -> Option<Event> {
    let index = usize::from(which);
    let of = |events: Vec<Event>| (!events.is_empty()).then(|| events[index % events.len()].clone());
    match kind {
        0..=175 => of(world.progress()),
        176..=248 => of(world.enabled()),
        249..=252 => {
            let all: NodeSet = world.setup().nodes().collect();
            let half = NodeSet((u32::from(which) | 1) & all.0);
            let rest = NodeSet(all.0 & !half.0);
            Some(Event::Partition(vec![half, rest])).filter(|event| world.check(event).is_ok())
        }
        _ => {
            let proposers = world.setup().with_role(Role::Proposer).count();
            let node = NodeId(u8::try_from(index % proposers).expect("the value fits"));
            Some(Event::Request(node, Value::new(&format!("asked{}", index % 3))))
                .filter(|event| world.check(event).is_ok())
        }
    }
}

/// Checks the invariants that relate successive states of a run.
#[derive(Default)]
struct Monitor {
    promised: BTreeMap<NodeId, Ballot>,
    accepted: BTreeMap<NodeId, Ballot>,
    last: BTreeMap<NodeId, u32>,
    chosen: Option<Value>,
}

impl Monitor {
    fn observe(&mut self, world: &World) -> Result<(), String> {
        for property in Property::ALL {
            let verdict = judge(property, world);
            if !verdict.holds() {
                return Err(format!("{property:?}: {verdict:?}"));
            }
        }
        for id in world.setup().nodes() {
            let Node::Synod(node) = world.node(id) else { panic!("single-decree Paxos") };
            match node {
                SynodNode::Proposer(proposer) => {
                    let before = self.last.insert(id, proposer.last.unwrap_or(0));
                    ensure(
                        proposer.last >= before.filter(|&last| last > 0),
                        "a proposer's last ballot decreased",
                    )?;
                }
                SynodNode::Acceptor(acceptor) => {
                    let accepted = acceptor.accepted.as_ref().map(|proposal| proposal.ballot);
                    ensure_monotonic(world, &mut self.promised, id, acceptor.promised)?;
                    ensure_monotonic(world, &mut self.accepted, id, accepted)?;
                    let order = accepted.zip(acceptor.promised);
                    let fits = order.is_none_or(|(a, p)| world.setup().numbering().compare(a, p).is_le());
                    ensure(fits, "accepted above the promise")?;
                }
                SynodNode::Learner(_) => {}
                SynodNode::Server(_) => unreachable!("roles are apart"),
            }
        }
        self.check_chosen_value(world)
    }

    /// Checks the ledger's chosen value against one computed independently from the acceptors' current state.
    fn check_chosen_value(&mut self, world: &World) -> Result<(), String> {
        let ledger = world.ledger();
        if let Some(proposal) = chosen_now(world) {
            ensure(ledger.chosen_values().contains(&&proposal.value), "the ledger missed a choice")?;
            self.chosen.get_or_insert_with(|| proposal.value.clone());
        }
        ensure(
            self.chosen.is_none() || self.chosen.as_ref() == ledger.chosen_value(),
            "the chosen value changed",
        )?;
        // P2b: every proposal issued above a chosen ballot has the chosen value.
        let Some(first) = ledger.chosen.get(0) else {
            return Ok(());
        };
        let is_above = |b: Ballot| world.setup().numbering().compare(b, first.proposal.ballot).is_gt();
        for packet in world.in_flight() {
            if let Message::Synod(Synod::Accept(proposal)) = &packet.message {
                let agrees = proposal.value == first.proposal.value;
                ensure(agrees || !is_above(proposal.ballot), "P2b is violated")?;
            }
        }
        Ok(())
    }
}

fn ensure(condition: bool, failure: &str) -> Result<(), String> {
    if condition { Ok(()) } else { Err(failure.to_owned()) }
}

fn ensure_monotonic(
    world: &World,
    before: &mut BTreeMap<NodeId, Ballot>,
    id: NodeId,
    now: Option<Ballot>,
) -> Result<(), String> {
    match (before.get(&id), now) {
        (Some(&old), Some(new)) => {
            let order = world.setup().numbering().compare(new, old);
            ensure(order.is_ge(), "an acceptor's ballot decreased")?;
        }
        (Some(_), None) => return Err("an acceptor lost its ballot".to_owned()),
        (None, _) => {}
    }
    if let Some(new) = now {
        before.insert(id, new);
    }
    Ok(())
}

fn chosen_now(world: &World) -> Option<Proposal> {
    let setup = world.setup();
    let mut holders: BTreeMap<Proposal, NodeSet> = BTreeMap::new();
    for id in setup.with_role(Role::Acceptor) {
        if let Node::Synod(SynodNode::Acceptor(acceptor)) = world.node(id)
            && let Some(accepted) = &acceptor.accepted
        {
            let ballot = setup.numbering().canonical(accepted.ballot);
            let value = accepted.value.clone();
            holders.entry(Proposal { ballot, value }).or_default().insert(id);
        }
    }
    let mut chosen = holders.into_iter().filter(|(_, nodes)| setup.chooses(*nodes));
    chosen.next().map(|(proposal, _)| proposal)
}

/// Runs until the schedule ends or `steps` steps have been played. Returns the first violation as an error.
fn drive(
    config: &Config,
    steps: usize,
    next: impl FnMut(&World, usize) -> Option<Event>,
) -> Result<(), String> {
    let mut monitor = Monitor::default();
    drive_observed(config, steps, next, |world| monitor.observe(world))
}

/// Like [`drive`], but checks only `observe` after each event.
fn drive_observed(
    config: &Config,
    steps: usize,
    mut next: impl FnMut(&World, usize) -> Option<Event>,
    mut observe: impl FnMut(&World) -> Result<(), String>,
) -> Result<(), String> {
    let mut world = World::new(Rc::new(Setup::Synod(config.clone())));
    for at in 0..steps {
        let Some(event) = next(&world, at) else { break };
        let step = world
            .apply(&event)
            .map_err(|error| format!("{event:?} was scheduled but rejected: {error:?}"))?;
        // Every step of a node names a rule, even if it ignores a message. Network events and crashes have a notice
        // instead.
        ensure(!step.rules.is_empty() || step.notice.is_some(), "a step has neither a rule nor a notice")?;
        observe(&world)?;
    }
    Ok(())
}

proptest! {
    #![proptest_config(seeds::proptest(10_000))]

    #[test]
    fn random_schedules_are_safe(config in clusters(), schedule in schedules()) {
        let run = drive(&config, 250, |world, _| schedule.next(world));
        prop_assert!(run.is_ok(), "{}", run.unwrap_err());
    }

    #[test]
    fn arbitrary_events_are_safe(
        config in clusters(),
        picks in prop::collection::vec(any::<Pick>(), 50..200),
    ) {
        prop_assert_eq!(config.validate(), Ok(Vec::new()));
        let run = drive(&config, picks.len(), |world, at| pick(world, picks[at]));
        prop_assert!(run.is_ok(), "{}", run.unwrap_err());
    }
}

proptest! {
    #![proptest_config(seeds::proptest(500))]

    #[test]
    fn synchronous_and_round_robin_schedules_are_safe(config in clusters(), is_synchronous in any::<bool>()) {
        let schedule = if is_synchronous { Schedule::Synchronous } else { Schedule::RoundRobin };
        let run = drive(&config, 150, |world, _| schedule.next(world));
        prop_assert!(run.is_ok(), "{}", run.unwrap_err());
    }
}

/// Builds a cluster of two proposers that want different values.
fn duellists(acceptors: usize) -> Config {
    let names = names("A", acceptors);
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    crate::common::cluster(&[("P", "foo"), ("Q", "bar")], &names, &[])
}

/// Returns the first seed below `seeds` whose run violates agreement.
fn first_disagreement(config: &Config, seeds: u64) -> Option<u64> {
    let agrees = |world: &World| ensure(judge(Property::Agreement, world).holds(), DISAGREEMENT);
    (0..seeds).find(|&seed| {
        let schedule = RandomSchedule::stormy(seed);
        let run = drive_observed(config, 300, |world, _| schedule.next(world), agrees);
        assert!(run.as_ref().err().is_none_or(|error| error == DISAGREEMENT), "{run:?}");
        run.is_err()
    })
}

const DISAGREEMENT: &str = "two values are chosen";

/// The clusters and schedules that find no violation in Paxos do find one without adoption.
#[test]
fn random_schedules_detect_a_disabled_rule() {
    let clusters = clusters().prop_map(|config| Config { adoption: Adoption::Own, ..config });
    let mut runner = TestRunner::new(ProptestConfig { max_shrink_iters: 0, ..seeds::proptest(10_000) });
    let result = runner.run(&(clusters, schedules()), |(config, schedule)| {
        drive(&config, 250, |world, _| schedule.next(world)).map_err(TestCaseError::fail)
    });
    assert!(matches!(result, Err(TestError::Fail(..))), "{result:?}");
}

#[test]
fn agreement_fails_without_adoption() {
    let config = Config { adoption: Adoption::Own, ..duellists(3) };
    assert!(first_disagreement(&config, 200).is_some());
    assert_eq!(first_disagreement(&duellists(3), 200), None);
}

#[test]
fn agreement_fails_with_disjoint_quorums() {
    let quorums = |promise, accept| Config {
        promise_quorum: Some(promise),
        accept_quorum: Some(accept),
        ..duellists(4)
    };
    for (promise, accept) in [(1, 1), (2, 2), (1, 3), (3, 1)] {
        let found = first_disagreement(&quorums(promise, accept), 1000);
        assert!(found.is_some(), "{promise} promises, {accept} acceptances");
    }
    for (promise, accept) in [(1, 4), (2, 3), (3, 2), (4, 1)] {
        let found = first_disagreement(&quorums(promise, accept), 200);
        assert_eq!(found, None, "{promise} promises, {accept} acceptances");
    }
}

/// Both proposers use the same plain ballots, and one promise is enough for phase 2. Both can then lead with the same
/// ballot, and every acceptor accepts both proposals.
#[test]
fn agreement_fails_with_shared_ballots_and_disjoint_promise_quorums() {
    let mut config = Config {
        numbering: Numbering::Plain,
        promise_quorum: Some(1),
        accept_quorum: Some(3),
        ..duellists(3)
    };
    assert_eq!(first_disagreement(&config, 200), None, "distinct ballots are safe");
    config.proposers[1].first = config.proposers[0].first;
    assert!(first_disagreement(&config, 1000).is_some());
}

/// Shared plain ballots alone are harmless. An acceptor promises each ballot once, so if promise quorums intersect,
/// only one proposer leads with it.
#[test]
fn shared_ballots_are_safe_with_majority_quorums() {
    let mut config = Config { numbering: Numbering::Plain, ..duellists(3) };
    config.proposers[1].first = config.proposers[0].first;
    for seed in 0..300 {
        let schedule = RandomSchedule::stormy(seed);
        let run = drive(&config, 300, |world, _| schedule.next(world));
        assert!(run.is_ok(), "seed {seed}: {}", run.unwrap_err());
    }
}
