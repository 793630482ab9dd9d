//! Verifies the final test's answer key. Each check reads only what the student sees, and replays it on the simulator.
//!
//! The log problems are generated on PMMC and replayed here on the course's Multi-Paxos.

use crate::common::cases::setup;
use crate::common::lessons::played;
use crate::common::seeds;
use app::{ExamProblem, exam};
use paxoscope::check::{Property, judge};
use paxoscope::protocol::synod::{self, Config};
use paxoscope::protocol::{
    Act, Ballot, Input, Message, MessageKind, Node, NodeId, Proposal, Role, Setup, Value,
};
use paxoscope::scene::reach_view;
use paxoscope::sim::{Event, World};
use std::collections::BTreeSet;

/// Returns the right answer to a problem.
type Solver = fn(&ExamProblem) -> String;

const SOLVERS: [Solver; 13] = [
    crashes_tolerated,
    acceptor,
    proposer,
    learner,
    restart,
    outbid,
    possible_values,
    reachable,
    execution,
    new_leader,
    reconfiguration,
    read,
    reachable,
];

#[test]
fn simulator_gives_every_answer_in_the_key() {
    for seed in seeds::of(0..400) {
        let test = exam(u32::try_from(seed).unwrap());
        assert_eq!(test.len(), SOLVERS.len());
        for (problem, solve) in test.iter().zip(SOLVERS) {
            assert_eq!(solve(problem), problem.answers[problem.correct], "seed {seed}: {problem:?}");
        }
    }
}

const TEXTBOOK: &str = "protocol: textbook-multi-paxos";

fn numbers(text: &str) -> Vec<u32> {
    text.split(|c: char| !c.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    text.split_once(start).and_then(|(_, rest)| rest.split_once(end)).expect(text).0
}

fn subscripts(text: &str) -> Vec<u32> {
    text.chars().filter(|c| ('₀'..='₉').contains(c)).map(|c| u32::from(c) - u32::from('₀')).collect()
}

fn ballot(round: u32) -> Ballot {
    Ballot { round, proposer: NodeId(0) }
}

/// Reads the first vote of the form `(3, x)`.
fn vote(text: &str) -> Option<Proposal> {
    let (round, value) = text.split_once('(')?.1.split_once(')')?.0.split_once(',')?;
    Some(Proposal { ballot: ballot(round.parse().unwrap()), value: Value::new(value.trim()) })
}

/// The nodes of single-decree Paxos with one proposer, which a test gives any message.
struct Cluster {
    setup: Setup,
    nodes: Vec<Node>,
}

impl Cluster {
    fn new(wanted: &str, acceptors: u32) -> Self {
        let setup =
            setup(&format!("synod&proposers={wanted}:1&acceptors={acceptors}&learners=1&numbers=plain"));
        Cluster { nodes: setup.start(), setup }
    }

    /// The node with this role and number, from 1.
    fn id(&self, role: Role, number: u32) -> NodeId {
        self.setup.with_role(role).nth(number as usize - 1).unwrap()
    }

    /// Returns the first message that the node sends.
    fn input(&mut self, node: NodeId, input: Input<'_>) -> Option<Message> {
        let effects = self.nodes[node.index()].handle(&self.setup, node, input, &mut Vec::new());
        effects.sends.into_iter().next().map(|(_, message)| message)
    }

    fn send(&mut self, from: NodeId, to: NodeId, message: synod::Message) -> Option<Message> {
        self.input(to, Input::Message(from, &message.into()))
    }

    fn ask_acceptor(&mut self, message: synod::Message) -> Option<Message> {
        self.send(NodeId(0), self.id(Role::Acceptor, 1), message)
    }

    /// Returns the value that the proposer sends after these promises, or `None` if it must wait.
    fn propose(&mut self, promises: impl Iterator<Item = (u32, Option<Proposal>)>) -> Option<String> {
        let (proposer, round) = (NodeId(0), 1_000);
        self.input(proposer, Input::Act(Act::Prepare { round }));
        for (number, vote) in promises {
            self.send(
                self.id(Role::Acceptor, number),
                proposer,
                synod::Message::Promise(ballot(round), vote),
            );
        }
        self.nodes[0].allows(&self.setup, proposer, Act::SendAccept).then(|| {
            self.input(proposer, Input::Act(Act::SendAccept)).unwrap().proposal().unwrap().value.to_string()
        })
    }
}

fn describe_reply(reply: Option<&Message>) -> String {
    match reply.map(|reply| (reply.kind(), reply.proposal())) {
        Some((MessageKind::Promise, Some(vote))) => {
            format!("Promise this ballot, and report ({}, {})", vote.ballot.round, vote.value)
        }
        Some((MessageKind::Promise, None)) => "Promise this ballot, and report no vote".into(),
        Some((MessageKind::Accepted, _)) => "Vote for it".into(),
        _ => "Refuse".into(),
    }
}

fn crashes_tolerated(problem: &ExamProblem) -> String {
    let count = numbers(&problem.question)[0];
    // Two more acceptors tolerate one more crash, which covers the clusters that are too large to simulate.
    let pairs = count.saturating_sub(u32::try_from(Config::ACCEPTORS_MAX).unwrap()).div_ceil(2);
    let count = count - 2 * pairs;
    let proceeds = |crashed: &u32| {
        Cluster::new("x", count).propose((1..=count - crashed).map(|it| (it, None))).is_some()
    };
    ((0..count).rfind(proceeds).unwrap() + pairs).to_string()
}

fn acceptor(ExamProblem { question, .. }: &ExamProblem) -> String {
    let mut cluster = Cluster::new("x", 3);
    if let Some(vote) = vote(between(question, "vote: ", ". Now")) {
        cluster.ask_acceptor(synod::Message::Accept(vote));
    }
    for promised in numbers(between(question, "ballot: ", ". Last")) {
        cluster.ask_acceptor(synod::Message::Prepare(ballot(promised)));
    }
    let message = between(question, "“", "”");
    let ballot = ballot(numbers(message)[0]);
    let message = match message.split(' ').collect::<Vec<_>>()[..] {
        ["prepare", _] => synod::Message::Prepare(ballot),
        ["accept", _, value] => synod::Message::Accept(Proposal { ballot, value: Value::new(value) }),
        _ => panic!("{question}"),
    };
    describe_reply(cluster.ask_acceptor(message).as_ref())
}

fn proposer(ExamProblem { question, .. }: &ExamProblem) -> String {
    let reports = between(question, "so far: ", ". What").split("; ");
    Cluster::new(between(question, "want ", "."), numbers(question)[0])
        .propose(reports.map(|report| (subscripts(report)[0], vote(report))))
        .map_or("Wait for more promises".into(), |value| format!("Propose {value}"))
}

fn learner(ExamProblem { question, .. }: &ExamProblem) -> String {
    let mut cluster = Cluster::new("x", numbers(question)[0]);
    let learner = cluster.id(Role::Learner, 1);
    for votes in between(question, "acceptors: ", ". Is").split("; ") {
        for number in subscripts(votes) {
            let accepted = synod::Message::Accepted(vote(votes).unwrap());
            cluster.send(cluster.id(Role::Acceptor, number), learner, accepted);
        }
    }
    let Node::Synod(synod::Node::Learner(learner)) = &cluster.nodes[learner.index()] else {
        panic!("a learner")
    };
    let is_learned = learner.learned.iter().any(|it| it.as_str() == between(question, ". Is ", " chosen"));
    if is_learned { "Yes, announce it" } else { "Not yet" }.into()
}

fn restart(ExamProblem { question, .. }: &ExamProblem) -> String {
    let [voted, promised, asked] = numbers(question)[..] else { panic!("{question}") };
    let mut cluster = Cluster::new("x", 3);
    cluster.ask_acceptor(synod::Message::Accept(Proposal { ballot: ballot(voted), value: Value::new("x") }));
    cluster.ask_acceptor(synod::Message::Prepare(ballot(promised)));
    for input in [Input::Crash, Input::Start] {
        cluster.input(cluster.id(Role::Acceptor, 1), input);
    }
    describe_reply(cluster.ask_acceptor(synod::Message::Prepare(ballot(asked))).as_ref())
}

fn outbid(ExamProblem { question, .. }: &ExamProblem) -> String {
    let (own, [seen, rival]) = (subscripts(question)[0], numbers(question).try_into().unwrap());
    let witness = (1..=5).find(|server| ![own, rival].contains(server)).unwrap();
    let gets_promise = |round: &u32| {
        let history = played(
            "protocol: attempt-4-continued\nservers: S1 wants a; S2 wants b; S3 wants c; S4 wants d; S5 wants e\nnotation: round.server",
            &format!(
                "S{rival} prepares {seen}; deliver prepare S{rival} -> S{witness}; \
                 S{own} prepares {round}; deliver prepare S{own} -> S{witness}"
            ),
        );
        let step = history.current().step.as_ref().unwrap();
        step.sent.iter().any(|packet| packet.message.kind() == MessageKind::Promise)
    };
    format!("{}.{own}", (1..=seen + 1).find(gets_promise).unwrap())
}

fn possible_values(problem: &ExamProblem) -> String {
    let votes = problem.table.as_ref().unwrap().votes();
    let count = u32::try_from(votes.len()).unwrap();
    let promise = |number: u32| {
        let vote = votes[number as usize - 1].clone();
        (number, vote.map(|vote| Proposal { ballot: ballot(vote.ballot), value: vote.value }))
    };
    let sent = |members: u32| {
        let promises = (1..=count).filter(|number| members >> (number - 1) & 1 == 1).map(promise);
        Cluster::new(between(&problem.question, "wants ", " "), count).propose(promises)
    };
    (0..1 << count).filter_map(sent).collect::<BTreeSet<_>>().into_iter().collect::<Vec<_>>().join(", ")
}

/// Replays the run that is offered as proof. `check::reach` and `check::logs` test that none is missed.
fn reachable(problem: &ExamProblem) -> String {
    let logs = problem.logs.as_ref().map(ToString::to_string);
    let table = logs.clone().unwrap_or_else(|| problem.table.as_ref().unwrap().to_string());
    let Some(run) = reach_view(&table).unwrap().run else { return "Unreachable".into() };
    let mut world = World::new(run.world().setup().clone());
    for moment in run.line() {
        let events = run.moment(*moment).step.iter().map(|step| step.event.clone());
        events.collect::<Vec<Event>>().iter().for_each(|event| drop(world.apply(event).unwrap()));
    }
    let slots = u32::try_from(table.split(" / ").next().unwrap().split(' ').count()).unwrap();
    let cell =
        |vote: Option<Proposal>| vote.map_or("-".into(), |it| format!("{}:{}", it.ballot.round, it.value));
    let row = |id| {
        let node = world.node(id);
        let cells = (1..=slots).map(|slot| cell(node.accepted_in(slot)));
        if logs.is_some() { cells.collect::<Vec<_>>().join(" ") } else { cell(node.accepted().cloned()) }
    };
    let rows: Vec<String> = world.setup().quorums().unwrap().voters.iter().map(row).collect();
    assert_eq!(rows.join(if logs.is_some() { " / " } else { " " }), table);
    "Reachable".into()
}

/// Takes a server's enabled steps of one kind until none is left.
fn exhaust(world: &mut World, node: NodeId, is_wanted: fn(&Act) -> bool) {
    while let Some(act) = world.acts(node).into_iter().find(is_wanted) {
        world.apply(&Event::Act(node, act)).unwrap();
    }
}

fn execution(ExamProblem { question, .. }: &ExamProblem) -> String {
    let known = numbers(question);
    let proposals = (1..=9).map(|slot| format!("S1 wants c{slot}; S1 proposes c{slot}"));
    let votes = known.iter().map(|slot| format!("deliver accept c{slot} S1 -> S2; deliver every accepted"));
    let script = proposals.chain(votes).collect::<Vec<_>>().join("; ");
    let mut world = World::clone(played(&format!("{TEXTBOOK}\nclients: 0"), &script).world());
    exhaust(&mut world, NodeId(0), |act| matches!(act, Act::Execute { .. }));
    let executed = world.node(NodeId(0)).executed().unwrap().len();
    (1..=executed).map(|slot| slot.to_string()).collect::<Vec<_>>().join(", ")
}

fn new_leader(ExamProblem { question, .. }: &ExamProblem) -> String {
    let proposals = ["A", "B", "C", "D"].map(|name| format!("S1 wants {name}; S1 proposes {name}"));
    let votes = [("A₁", "S2"), ("A₂", "S3")].into_iter().flat_map(|(reporter, server)| {
        let report = between(question, &format!("{reporter} reports "), ".").split(", ");
        report.map(move |vote| format!("deliver accept {} S1 -> {server}", vote.split_once(" → ").unwrap().1))
    });
    let takeover = "S2 prepares; deliver prepare S2 -> S3; deliver promise S3 -> S2".to_owned();
    let script = proposals.into_iter().chain(votes).chain([takeover]).collect::<Vec<_>>().join("; ");
    let mut world = World::clone(played(&format!("{TEXTBOOK}\nclients: 0"), &script).world());
    exhaust(&mut world, NodeId(1), |act| matches!(act, Act::Resend { .. }));
    let proposed = (1..=9).filter_map(|slot| Some((slot, world.node(NodeId(1)).accepted_in(slot)?)));
    let proposed = proposed.filter(|(_, vote)| vote.ballot.proposer == NodeId(1));
    proposed.map(|(slot, vote)| format!("{slot} → {}", vote.value)).collect::<Vec<_>>().join(", ")
}

/// The old leader fills the old configuration's slots, and can propose for no other.
fn reconfiguration(ExamProblem { question, .. }: &ExamProblem) -> String {
    let [window, _, slot] = numbers(question)[..] else { panic!("{question}") };
    let commands = (1..slot).map(|number| format!("c{number}")).chain(["reconfig".into()]);
    let choose = |command| {
        format!(
            "S1 wants {command}; S1 proposes {command}; deliver every accept; deliver every accepted; S1 executes {command}"
        )
    };
    let settings = format!("{TEXTBOOK}\nclients: 0\nservers: 5\nnew-servers: 2\nwindow: {window}");
    let mut world =
        World::clone(played(&settings, &commands.map(choose).collect::<Vec<_>>().join("; ")).world());
    exhaust(&mut world, NodeId(0), |act| matches!(act, Act::Propose { .. }));
    (1..=20).find(|&slot| world.node(NodeId(0)).accepted_in(slot).is_none()).unwrap().to_string()
}

/// Plays the four events in the order of their times, with reads from a server's own state. S3 never hears of the write
/// and returns the old value; S1 returns the new one once it has executed the write.
fn read(ExamProblem { question, .. }: &ExamProblem) -> String {
    let times = numbers(question);
    let is_linearizable = |server: &str| {
        let write = "C1 asks; deliver request C1 -> S1; S1 proposes A; deliver accept S1 -> S2; \
                     deliver every accepted; S1 executes A; S1 replies A";
        let answer = format!("deliver request C2 -> {server}; deliver reply {server} -> C2");
        let ask = "C2 asks; drop request C2 -> S1; fire retry C2";
        let mut events: Vec<_> = times.iter().zip([write, "deliver reply S1 -> C1", ask, &answer]).collect();
        events.sort_unstable();
        let script: Vec<&str> = events.into_iter().map(|(_, lines)| lines).collect();
        let settings = format!("{TEXTBOOK}\noperations: Put k new; Get k\nreads: local");
        judge(Property::Linearizable, played(&settings, &script.join("; ")).world()).holds()
    };
    // No server can return a value that nobody has sent yet.
    let is_sent = times[0] < times[3];
    match (is_linearizable("S3"), is_sent && is_linearizable("S1")) {
        (true, true) => "Old or new",
        (true, false) => "Only old",
        (false, _) => "Only new",
    }
    .into()
}
