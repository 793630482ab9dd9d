//! Finds a run in which the ladder's servers end up with given logs.

use crate::check::ReachError;
use crate::check::logs::player::Player;
use crate::check::logs::search::{Leaders, PlannedBallot, ServerRules, find};
use crate::check::logs::{LogTarget, Witness};
use crate::protocol::ladder::{Config, textbook};
use crate::protocol::{Act, Cluster, MessageKind, NodeId, NodeSet, Setup, Timer, Value};
use crate::sim::{Event, History};

/// Returns a run of textbook Multi-Paxos for a table, if a short search finds one.
pub(crate) fn for_table(target: &LogTarget) -> Option<Witness> {
    let mut config = Config::usual(textbook::KEY)?;
    (config.servers, config.begins_led) = (u8::try_from(target.promises.len()).ok()?, false);
    config.set_clients(0);
    witness(&config, target, &mut 20_000).ok()?
}

/// Returns a run that ends in the target, if the search finds one. It spends the budget.
pub(crate) fn witness(
    config: &Config,
    target: &LogTarget,
    budget: &mut u32,
) -> Result<Option<Witness>, ReachError> {
    let rules = ServerRules {
        fills_gaps: config.fills_gaps(),
        is_sequential: config.stops_and_waits,
        needs_quorum_to_skip: !config.is_textbook(),
    };
    let confirm =
        |plan: &[PlannedBallot]| Some(Witness { run: play(config, target, plan)?, plan: plan.to_vec() });
    Ok(find(target, Leaders::Servers(rules), budget, confirm)?.ok())
}

/// Returns the key of a setting that the search over logs does not support.
pub(crate) fn unsupported_setting(config: &Config) -> Option<&'static str> {
    let is_bug = |(key, value): &(&str, String)| {
        *key != "no-ops" && config.options(key).first().is_some_and(|usual| usual != value)
    };
    let settings = [
        ("new-servers", config.new_servers() > 0),
        ("takeover", config.quorums().is_none()),
        ("leaders", !config.has_rising_ballots()),
        ("promises", !config.promise_carries),
        ("promise-quorum", config.quorums().is_some_and(|quorums| !quorums.meet())),
    ];
    let bug = config.rules().into_iter().find(is_bug).map(|(key, _)| key);
    bug.or(settings.into_iter().find_map(|(key, is_unsupported)| is_unsupported.then_some(key)))
}

fn play(config: &Config, target: &LogTarget, plan: &[PlannedBallot]) -> Option<History> {
    let mut player = Player::new(Setup::Ladder(config.clone()))?;
    // The servers that must have executed some slots before a ballot starts.
    let executors = |ballot: &PlannedBallot| match ballot.executed {
        0 => NodeSet::default(),
        _ if config.is_textbook() => [config.round(ballot.number).proposer].into_iter().collect(),
        _ => ballot.quorum,
    };
    for (ballot, promisers) in player.ballots(target, plan) {
        let leader = config.round(ballot.number).proposer;
        for server in executors(&ballot).iter() {
            while (player.world().node(server).server()?.done as usize) < ballot.executed {
                player.act(&Event::Act(server, Act::Execute { place: 0 }))?;
            }
        }
        prepare(&mut player, leader, ballot.number)?;
        player
            .settle(MessageKind::Prepare, |it| ballot.quorum.contains(it.to) || promisers.contains(it.to))?;
        player.settle(MessageKind::Promise, |it| ballot.quorum.contains(it.from))?;
        let later = plan.iter().filter(|it| it.number > ballot.number);
        let learners: NodeSet = later.flat_map(|it| executors(it).iter()).collect();
        let counts_votes = config.stops_and_waits || !learners.is_empty();
        for vote in ballot.slots.iter().flatten() {
            propose(&mut player, leader, &vote.value)?;
            player.settle(MessageKind::Accept, |it| vote.voters.contains(it.to))?;
            player.settle(MessageKind::Accepted, |it| {
                learners.contains(it.to) || counts_votes && it.to == leader
            })?;
        }
        if learners.iter().any(|it| it != leader)
            && player.act(&Event::Fire(leader, Timer::Heartbeat)).is_some()
        {
            player.settle(MessageKind::Heartbeat, |it| learners.contains(it.to))?;
        }
        player.drop_all()?;
    }
    player.finish(target, |number| config.round(number))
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
