//! Plays a plan in which the acceptors of Paxos Made Moderately Complex end up with given logs.
//!
//! A leader proposes whatever it last heard of, and a replica fills slots in order. Both are therefore restarted when
//! their earlier proposals are in the way.

use crate::logs::LogTarget;
use crate::logs::player::Player;
use crate::logs::search::PlannedBallot;
use protocol::pmmc::{self, Config, Guard};
use protocol::store::Application;
use protocol::synod::Adoption;
use protocol::{Act, Ballot, MessageKind, Node, NodeId, NodeSet, Setup, Value};
use sim::{Event, History, Packet};

const REPLICA: NodeId = NodeId(0);

/// Returns the run for a table, with one leader whose rounds are the table's ballots.
pub(crate) fn for_table(target: &LogTarget, plan: &[PlannedBallot]) -> History {
    let mut config = Config::usual("pmmc").expect("the protocol exists");
    (config.replicas, config.leaders, config.clients) = (1, 1, 0);
    config.acceptors = u8::try_from(target.promises.len()).expect("at most 9 acceptors");
    (config.application, config.keeps_latest, config.guard) = (Application::Nothing, true, Guard::AtLeast);
    config.window = u32::try_from(LogTarget::SLOTS_MAX).expect("a small number");
    // The palette follows the settings.
    protocol::Cluster::set(&mut config, "clients", "0").expect("the setting is valid");
    let ballot = |round| Ballot { round, proposer: NodeId(1) };
    witness(&config, target, plan, ballot).expect("the simulator confirms every plan")
}

/// Returns the key of a setting that the search over logs or its runs do not support.
pub fn unsupported_setting(config: &Config) -> Option<&'static str> {
    let settings = [
        ("accept", config.guard == Guard::Any),
        ("ballots", config.adopts_every),
        ("adoption", config.adoption != Adoption::Highest),
        ("waits", !config.waits),
        ("answers", config.answers != pmmc::Answers::Matching),
        ("office", config.office != pmmc::ElectionPolicy::ByHand),
        ("phase-1", config.elects_per_slot),
        ("configurations", config.configurations > 1),
        ("collect", config.collects),
        ("keep-ballot-num", !config.keeps.ballot_num),
        ("keep-accepted", !config.keeps.accepted),
        ("keep-leader-ballot", !config.keeps.leader_ballot),
    ];
    settings.into_iter().find_map(|(key, is_unsupported)| is_unsupported.then_some(key))
}

/// Returns the run of a plan, if it ends in the target. `ballot` maps the plan's ballot numbers to the cluster's ballots.
pub fn witness(
    config: &Config,
    target: &LogTarget,
    plan: &[PlannedBallot],
    ballot: impl Fn(u32) -> Ballot,
) -> Option<History> {
    let mut player = Player::new(Setup::Pmmc(config.clone()))?;
    let mut has_fillers = false;
    for (planned, promisers) in player.ballots(target, plan) {
        has_fillers |= play_ballot(&mut player, config, ballot(planned.number), &planned, promisers)?;
        player.drop_all()?;
    }
    if has_fillers {
        restart(&mut player, REPLICA)?;
    }
    player.finish(target, ballot)
}

/// Plays both phases of a ballot. Returns whether the replica needed placeholders.
fn play_ballot(
    player: &mut Player,
    config: &Config,
    ballot: Ballot,
    planned: &PlannedBallot,
    promisers: NodeSet,
) -> Option<bool> {
    let leader = ballot.proposer;
    prepare(player, ballot)?;
    let votes =
        || (config.first_slot..).zip(&planned.slots).filter_map(|(slot, vote)| Some((slot, vote.as_ref()?)));

    // A command that the leader holds before phase 1 ends takes the place of a no-op.
    let window_end = replica(player)?.slot_out + config.window;
    let new_commands = votes().filter(|(_, vote)| !vote.is_adopted);
    let (in_window, beyond_window): (Vec<_>, _) = new_commands.partition(|&(slot, _)| slot < window_end);
    let mut has_fillers = false;
    for (slot, vote) in in_window {
        has_fillers |= submit(player, leader, slot, &vote.value)?;
    }

    let quorum = player.nodes(planned.quorum);
    let voting_nodes = player.nodes(votes().flat_map(|(_, vote)| vote.voters.iter()).collect());
    let must_promise =
        |node| quorum.contains(node) || voting_nodes.contains(node) || promisers.contains(node);
    player.settle(MessageKind::Prepare, |packet| must_promise(packet.to))?;
    player.settle(MessageKind::Promise, |packet| quorum.contains(packet.from))?;

    let first_acceptor = config.acceptor_ids(0).next()?;
    let is_for_voter = |packet: &Packet| {
        let index = NodeId(packet.to.0 - first_acceptor.0);
        votes().any(|(slot, vote)| packet.message.slot() == Some(slot) && vote.voters.contains(index))
    };
    player.settle(MessageKind::Accept, is_for_voter)?;
    for (slot, vote) in beyond_window {
        // The window moves on only when the replica learns of decisions.
        player.settle(MessageKind::Accepted, |_| true)?;
        player.settle(MessageKind::Success, |packet| packet.to == REPLICA)?;
        has_fillers |= submit(player, leader, slot, &vote.value)?;
        player.settle(MessageKind::Accept, is_for_voter)?;
    }
    Some(has_fillers)
}

fn restart(player: &mut Player, node: NodeId) -> Option<()> {
    player.act(&Event::Crash(node))?;
    player.act(&Event::Restart(node))
}

/// Makes a leader start a ballot without any proposals. Each restart takes it to its next round.
fn prepare(player: &mut Player, Ballot { round, proposer }: Ballot) -> Option<()> {
    loop {
        let next = |player: &Player| player.world().acts(proposer).first().copied();
        if next(player).is_none() {
            player.drop_all()?;
            restart(player, proposer)?;
        }
        let act @ Act::Prepare { round: started } =
            next(player).filter(|&act| act <= Act::Prepare { round })?
        else {
            return None;
        };
        player.act(&Event::Act(proposer, act))?;
        if started == round {
            return Some(());
        }
    }
}

fn replica(player: &Player) -> Option<&pmmc::Replica> {
    if let Node::Pmmc(pmmc::Node::Replica(replica)) = player.world().node(REPLICA) {
        Some(replica)
    } else {
        None
    }
}

/// Makes the replica propose a command for a slot to a leader. Returns whether it needed placeholders for earlier slots.
fn submit(player: &mut Player, leader: NodeId, slot: u32, command: &Value) -> Option<bool> {
    let next_slot = |player: &Player| replica(player).map(|replica| replica.slot_in.max(replica.slot_out));
    if next_slot(player)? > slot || player.world().node(REPLICA).would_repeat(player.world().setup(), command)
    {
        restart(player, REPLICA)?;
    }
    let first = next_slot(player)?;
    for at in first..=slot {
        let value = if at == slot { command.clone() } else { Value::new(&format!("c{at}")) };
        player.act(&Event::Request(REPLICA, value))?;
        if next_slot(player)? == at {
            player.act(&Event::Act(REPLICA, Act::Propose { place: 0 }))?;
        }
    }
    player
        .settle(MessageKind::Propose, |packet| packet.to == leader && packet.message.slot() == Some(slot))?;
    Some(first < slot)
}
