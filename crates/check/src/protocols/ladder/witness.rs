//! Finds a run in which the ladder's servers end up with given logs.

use crate::ReachError;
use crate::logs::player::Player;
use crate::logs::search::{Leaders, PlannedBallot, ServerRules, find};
use crate::logs::{LogTarget, Witness};
use protocol::ladder::{Config, textbook};
use protocol::{Act, Cluster, MessageKind, NodeId, NodeSet, Setup, Timer, Value};
use sim::{Event, History};

/// Returns a run of textbook Multi-Paxos for a table, if a short search finds one.
pub(crate) fn for_table(target: &LogTarget) -> Option<Witness> {
    let mut config = Config::usual(textbook::KEY)?;
    (config.servers, config.begins_led) = (u8::try_from(target.promises.len()).ok()?, false);
    config.set_clients(0);
    witness(&config, target, &mut 20_000).ok()?
}

/// Returns a run that ends in the target, if the search finds one. It spends the budget.
pub fn witness(config: &Config, target: &LogTarget, budget: &mut u32) -> Result<Option<Witness>, ReachError> {
    let rules = ServerRules {
        fills_gaps: config.fills_gaps(),
        is_sequential: config.stops_and_waits,
        needs_quorum_to_skip: !config.recovers_own_backlog(),
    };
    let confirm =
        |plan: &[PlannedBallot]| Some(Witness { run: play(config, target, plan)?, plan: plan.to_vec() });
    Ok(find(target, Leaders::Servers(rules), budget, confirm)?.ok())
}

/// Returns the key of a setting that the search over logs does not support.
pub fn unsupported_setting(config: &Config) -> Option<&'static str> {
    let is_bug = |(key, value): &(&str, String)| {
        *key != "no-ops" && config.options(key).first().is_some_and(|usual| usual != value)
    };
    let settings = [
        ("new-servers", config.new_servers() > 0),
        ("reads", config.has_leases()),
        ("takeover", config.quorums().is_none()),
        ("leaders", !super::ballots::has_rising_ballots(config)),
        ("promises", !config.promise_carries),
        ("promise-quorum", config.quorums().is_some_and(|quorums| !quorums.meet())),
    ];
    let bug = config.rules().into_iter().find(is_bug).map(|(key, _)| key);
    bug.or(settings.into_iter().find_map(|(key, is_unsupported)| is_unsupported.then_some(key)))
}

/// Returns the run of a plan, if it ends in the target.
fn play(config: &Config, target: &LogTarget, plan: &[PlannedBallot]) -> Option<History> {
    let mut player = Player::new(Setup::Ladder(config.clone()))?;
    for (ballot, promisers) in player.ballots(target, plan) {
        let leader = config.round(ballot.number).proposer;
        for server in executors(config, &ballot).iter() {
            execute(&mut player, server, ballot.executed)?;
        }
        prepare(&mut player, leader, ballot.number)?;
        player.settle(MessageKind::Prepare, |packet| {
            ballot.quorum.contains(packet.to) || promisers.contains(packet.to)
        })?;
        player.settle(MessageKind::Promise, |packet| ballot.quorum.contains(packet.from))?;
        // A server can execute slots before a later ballot only if it learns that they are chosen.
        let later_ballots = plan.iter().filter(|other| other.number > ballot.number);
        let learners = later_ballots.flat_map(|later| executors(config, later).iter()).collect();
        play_phase_2(&mut player, config, &ballot, learners)?;
        player.drop_all()?;
    }
    player.finish(target, |number| config.round(number))
}

/// The servers that must have executed some slots before a ballot starts.
fn executors(config: &Config, ballot: &PlannedBallot) -> NodeSet {
    match ballot.executed {
        0 => NodeSet::default(),
        _ if config.recovers_own_backlog() => [config.round(ballot.number).proposer].into_iter().collect(),
        _ => ballot.quorum,
    }
}

/// Makes a server execute its log up to this length.
fn execute(player: &mut Player, server: NodeId, length: usize) -> Option<()> {
    while (player.world().node(server).server()?.done as usize) < length {
        player.act(&Event::Act(server, Act::Execute { place: 0 }))?;
    }
    Some(())
}

/// Plays a ballot's votes, and lets the learners find out what is chosen.
fn play_phase_2(
    player: &mut Player,
    config: &Config,
    ballot: &PlannedBallot,
    learners: NodeSet,
) -> Option<()> {
    let leader = config.round(ballot.number).proposer;
    let mut vote_counters = learners;
    if config.stops_and_waits || !learners.is_empty() {
        vote_counters.insert(leader);
    }
    for vote in ballot.slots.iter().flatten() {
        propose(player, leader, &vote.value)?;
        player.settle(MessageKind::Accept, |packet| vote.voters.contains(packet.to))?;
        player.settle(MessageKind::Accepted, |packet| vote_counters.contains(packet.to))?;
    }
    let has_other_learners = learners.iter().any(|learner| learner != leader);
    if has_other_learners && player.act(&Event::Fire(leader, Timer::Heartbeat)).is_some() {
        player.settle(MessageKind::Heartbeat, |packet| learners.contains(packet.to))?;
    }
    Some(())
}

/// Makes a server start one of its ballots, unless it already leads it.
fn prepare(player: &mut Player, leader: NodeId, round: u32) -> Option<()> {
    while player.world().node(leader).server()?.round.round < round {
        // On the deck's rungs, each timeout takes the server's next ballot.
        player.drop_all()?;
        player
            .act(&Event::Act(leader, Act::Prepare { round }))
            .or_else(|| player.act(&Event::Fire(leader, Timer::Detector)))?;
    }
    Some(())
}

fn propose(player: &mut Player, leader: NodeId, command: &Value) -> Option<()> {
    let step = |player: &Player| {
        let world = player.world();
        let proposes = |act: &Act| {
            matches!(act, Act::Propose { .. } | Act::Resend { .. })
                && world.node(leader).act_value(world.setup(), leader, *act).as_ref() == Some(command)
        };
        world.acts(leader).into_iter().find(proposes)
    };
    if step(player).is_none() {
        player.act(&Event::Request(leader, command.clone()))?;
    }
    player.act(&Event::Act(leader, step(player)?))
}
