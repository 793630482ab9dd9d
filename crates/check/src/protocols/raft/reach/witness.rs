//! Plays a plan on the simulator. Partitions keep each leader from the servers that it must not reach.

use super::search::Reign;
use crate::logs::player::Player;
use crate::protocols::raft::server;
use protocol::raft::{Config, Term};
use protocol::store::command_name;
use protocol::{MessageKind, NodeId, NodeSet, Setup, Timer, Value};
use sim::{Event, History, World};

/// Returns the run, or `None` if a repair must stop within one of the cluster's batches.
pub fn witness(config: &Config, plan: &[Reign]) -> Option<History> {
    let mut player = Player::new(Setup::Raft(config.clone()))?;
    let mut commands = (0..).map(|number| Value::new(&command_name(number).as_str().to_lowercase()));
    for reign in plan {
        elect(&mut player, config, reign)?;
        while terms(player.world(), reign.leader).len() < reign.logs[reign.leader.index()].len() {
            isolate(&mut player, config, reign, NodeSet::default())?;
            player.act(&Event::Request(reign.leader, commands.next()?))?;
            settle(&mut player, reign)?;
        }
        config.server_ids().all(|id| terms(player.world(), id) == reign.logs[id.index()]).then_some(())?;
    }
    if !player.world().cuts().is_empty() {
        player.act(&Event::Heal)?;
    }
    Some(player.history)
}

/// Makes a server the plan's last leader if it ends with that leader's log. The two then only trade names.
pub fn prefer_as_last_leader(plan: &mut [Reign], server: NodeId) {
    let Some(last) = plan.last() else { return };
    let twin = last.leader;
    if last.logs[twin.index()] != last.logs[server.index()] {
        return;
    }
    let renamed = |id| match id {
        _ if id == twin => server,
        _ if id == server => twin,
        _ => id,
    };
    for reign in plan {
        reign.leader = renamed(reign.leader);
        reign.voters = reign.voters.iter().map(renamed).collect();
        reign.followers = reign.followers.iter().map(renamed).collect();
        reign.logs.swap(twin.index(), server.index());
    }
}

/// Continues a run so that exactly these servers lead, without changing a log. One that is not in office is elected in a
/// new term, and so is a sole leader whose term has passed. The error is a server that cannot win that election.
pub fn leave_in_office(run: History, config: &Config, leaders: NodeSet) -> Result<History, NodeId> {
    let mut player = Player::new(Setup::Raft(config.clone())).expect("Raft has quorums");
    player.history = run;
    let term = |world: &World, id| server(world.node(id)).map_or(0, |server| server.current_term);
    for leader in leaders.iter() {
        let world = player.world();
        let last_term = config.server_ids().map(|id| term(world, id)).max().unwrap_or(0);
        let is_stale = leaders.len() == 1 && term(world, leader) < last_term;
        if !world.node(leader).leads() || is_stale {
            let reign = Reign {
                term: last_term + 1,
                leader,
                voters: config.server_ids().filter(|&id| id == leader || !leaders.contains(id)).collect(),
                followers: NodeSet::default(),
                logs: config.server_ids().map(|id| terms(world, id)).collect(),
            };
            elect(&mut player, config, &reign)
                .filter(|()| player.world().node(leader).leads())
                .ok_or(leader)?;
            player.act(&Event::Heal);
        }
    }
    let mut former: Vec<NodeId> =
        player.world().leaders().iter().filter(|&id| !leaders.contains(id)).collect();
    former.sort_by_cached_key(|&id| term(player.world(), id));
    for id in former {
        player.act(&Event::Crash(id));
        player.act(&Event::Restart(id));
    }
    Ok(player.history)
}

fn terms(world: &World, id: NodeId) -> Vec<Term> {
    server(world.node(id))
        .into_iter()
        .flat_map(|server| server.log.entries_from(1))
        .map(|entry| entry.term)
        .collect()
}

fn elect(player: &mut Player, config: &Config, reign: &Reign) -> Option<()> {
    let leader = reign.leader;
    isolate(player, config, reign, reign.voters)?;
    while server(player.world().node(leader))?.current_term < reign.term {
        player.drop_all()?;
        // A leader has no election timer.
        if player.world().node(leader).leads() {
            player.act(&Event::Crash(leader))?;
            player.act(&Event::Restart(leader))?;
        }
        player.act(&Event::Fire(leader, Timer::Detector))?;
    }
    settle(player, reign)
}

/// Cuts the leader off from all but these servers and the followers that still need entries.
fn isolate(player: &mut Player, config: &Config, reign: &Reign, others: NodeSet) -> Option<()> {
    let world = player.world();
    let is_needed = |&id: &NodeId| {
        id == reign.leader || others.contains(id) || terms(world, id) != reign.logs[id.index()]
    };
    let (near, far): (Vec<_>, Vec<_>) = config.server_ids().partition(is_needed);
    let groups = [near, far].map(NodeSet::from_iter);
    let event = if groups[1].is_empty() { Event::Heal } else { Event::Partition(groups.into()) };
    let is_change = world.step(&event).is_ok_and(|(after, _)| after.cuts() != world.cuts());
    if is_change { player.act(&event) } else { Some(()) }
}

/// Delivers the messages that the plan needs, and drops the others.
fn settle(player: &mut Player, reign: &Reign) -> Option<()> {
    while let Some(packet) = player.world().in_flight().first().cloned() {
        let world = player.world();
        let goal = &reign.logs[packet.to.index()];
        let arrives = match packet.message.kind() {
            MessageKind::Prepare => reign.voters.contains(packet.to),
            MessageKind::Accept => {
                let (delivered, _) = world.step(&Event::Deliver(packet.id)).ok()?;
                let before = terms(world, packet.to);
                let after = terms(&delivered, packet.to);
                // A call that changes nothing is needed too: its rejection makes the leader back up.
                before != *goal && (after == before || goal.starts_with(&after))
            }
            _ => true,
        };
        player.act(&if arrives { Event::Deliver(packet.id) } else { Event::Drop(packet.id) })?;
    }
    Some(())
}
