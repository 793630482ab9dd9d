//! Plays a plan on the simulator and checks that it ends in the target.

use super::search::{PlannedBallot, Target};
use super::table::VoteTable;
use protocol::synod::{Config, ProposerConfig};
use protocol::{Act, Ballot, MessageKind, Node, NodeId, Numbering, Proposal, Set, Setup, Value};
use sim::{Event, History};

/// Returns the run for a table. Its cluster has a proposer for each value, and one more with a new value for continuing
/// the run.
pub(super) fn run_for_table(table: &VoteTable, target: &Target, plan: &[PlannedBallot]) -> History {
    let used: Set<&Value> = table.votes().iter().flatten().map(|vote| &vote.value).collect();
    let names = ["z", "w", "v", "u", "t", "s", "r", "q", "p", "o"].map(Value::new);
    let fresh = names.iter().find(|value| !used.contains(value));
    let values: Vec<_> = used.iter().copied().take(Config::PROPOSERS_MAX - 1).chain(fresh).collect();
    let mut config =
        Config { numbering: Numbering::Plain, ..Config::apart(values.len(), table.votes().len(), 0) };
    let highest = plan.last().map_or(0, |last| last.vote.ballot);
    let count = config.stride();
    config.proposers = (1..)
        .zip(&values)
        .map(|(number, &value)| ProposerConfig {
            name: format!("P{number}"),
            wants: Some(value.clone()),
            first: highest + 1 + number % count,
        })
        .collect();
    let ballot = |round| {
        let is_owner = |id: &NodeId| {
            plan.iter()
                .any(|planned| planned.vote.ballot == round && planned.vote.value == *values[id.index()])
        };
        Ballot { round, proposer: config.proposer_ids().find(is_owner).unwrap_or(NodeId(0)) }
    };
    witness(&config, target, plan, ballot).expect("the simulator confirms every plan")
}

/// Returns the run of a plan, in which all other messages are lost. `ballot` maps the plan's ballot numbers to the
/// cluster's ballots. Afterwards, each proposer has its configured value again. Returns `None` unless the run ends in
/// the target.
pub fn witness(
    config: &Config,
    target: &Target,
    plan: &[PlannedBallot],
    ballot: impl Fn(u32) -> Ballot,
) -> Option<History> {
    let mut player = Player {
        history: History::new(Setup::Synod(config.clone()).into()),
        acceptors: config.acceptor_ids().collect(),
    };
    let promised = target.promises.iter().flatten().copied().filter(|&number| number > 0);
    let numbers: Set<u32> = plan.iter().map(|planned| planned.vote.ballot).chain(promised).collect();
    for &number in numbers.iter() {
        let promisers: Vec<_> =
            (0..target.votes.len()).filter(|&acceptor| target.promises[acceptor] == Some(number)).collect();
        player.play(ballot(number), plan.iter().find(|planned| planned.vote.ballot == number), &promisers)?;
    }
    for (id, proposer) in config.proposer_ids().zip(&config.proposers) {
        if let Some(value) = &proposer.wants {
            player.want(id, value)?;
        }
    }
    let is_reached = player.acceptors.iter().enumerate().all(|(index, &id)| {
        let node = player.history.world().node(id);
        let vote = target.votes[index]
            .as_ref()
            .map(|last| Proposal { ballot: ballot(last.ballot), value: last.value.clone() });
        node.accepted() == vote.as_ref()
            && target.promises[index]
                .is_none_or(|number| node.promised() == (number > 0).then(|| ballot(number)))
    });
    is_reached.then_some(player.history)
}

struct Player {
    history: History,
    acceptors: Vec<NodeId>,
}

impl Player {
    /// Plays one ballot. The acceptors in `promisers` promise, but the proposer does not count their promises.
    fn play(
        &mut self,
        Ballot { round, proposer }: Ballot,
        planned: Option<&PlannedBallot>,
        promisers: &[usize],
    ) -> Option<()> {
        let (quorum, voters) = planned.map_or_default(|planned| (&planned.quorum[..], &planned.voters[..]));
        // A proposer needs some value to prepare, even if it never sends it.
        let value = planned
            .map(|planned| &planned.vote.value)
            .or(self.wanted(proposer))
            .map_or(Value::new("?"), Value::clone);
        self.want(proposer, &value)?;
        self.act(&Event::Act(proposer, Act::Prepare { round }))?;
        self.settle(MessageKind::Prepare, &[quorum, promisers].concat())?;
        self.settle(MessageKind::Promise, quorum)?;
        if planned.is_some() && !self.history.world().setup().is_eager() {
            self.act(&Event::Act(proposer, Act::SendAccept))?;
        }
        self.settle(MessageKind::Accept, voters)?;
        self.settle(MessageKind::Accepted, &[])
    }

    fn wanted(&self, proposer: NodeId) -> Option<&Value> {
        let Node::Synod(node) = self.history.world().node(proposer) else { return None };
        node.proposer()?.wants.as_ref()
    }

    fn want(&mut self, proposer: NodeId, value: &Value) -> Option<()> {
        if self.wanted(proposer) == Some(value) {
            Some(())
        } else {
            self.act(&Event::Request(proposer, value.clone()))
        }
    }

    /// Delivers the messages of a kind to or from these acceptors, and drops the others.
    fn settle(&mut self, kind: MessageKind, acceptors: &[usize]) -> Option<()> {
        let world = self.history.world().clone();
        for packet in world.in_flight().iter().filter(|packet| packet.message.kind() == kind) {
            let acceptor = if kind.is_answer() { packet.from } else { packet.to };
            let arrives = acceptors.iter().any(|&index| self.acceptors[index] == acceptor);
            self.act(&if arrives { Event::Deliver(packet.id) } else { Event::Drop(packet.id) })?;
        }
        Some(())
    }

    fn act(&mut self, event: &Event) -> Option<()> {
        self.history.act(event).ok().map(drop)
    }
}
