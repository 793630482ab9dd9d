//! Where Raft and Multi-Paxos part after the same script. The topics follow Howard and Mortier, *Paxos vs Raft* (2020).

use super::comparison::{names, server_name, servers};
use check::reached_voters;
use protocol::raft::Rule;
use protocol::{NodeId, NodeSet, Proposal, Value};
use sim::World;
use sim::side_by_side::{Move, Side};
use text::{Arg, say};

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Topic {
    WhoLeads,
    Learning,
    OldEntry,
    Gaps,
    Outcome,
}

impl Topic {
    pub fn title(self) -> String {
        say(&format!("compare-topic-{}", <&str>::from(self)), &[])
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    pub topic: Topic,
    /// What happened in Raft, and in Multi-Paxos.
    pub sentences: [String; 2],
}

impl Difference {
    /// The catalogue has Raft's sentence under the key, and the other in its attribute `paxos`.
    fn new(topic: Topic, key: &str, args: &[(&str, Arg)]) -> Self {
        Difference { topic, sentences: [say(key, args), say(&format!("{key}.paxos"), args)] }
    }
}

/// Returns the differences that the last move has caused or that still hold.
pub(super) fn differences(sides: &[Side; 2], moves: &[Move]) -> Vec<Difference> {
    let [raft, paxos] = sides.each_ref().map(Side::world);
    let before = sides.each_ref().map(|side| side.before(moves.len().saturating_sub(1)));
    let of_move = match moves.last() {
        Some(&Move::Lead(server)) if !raft.is_down(server) => {
            match [0, 1].map(|side| Takeover::of(&sides[side], before[side], server)) {
                [Takeover::Wins, Takeover::Wins] => learning(before[1], &sides[1], server),
                takeovers => Some(who_leads(takeovers, server)),
            }
        }
        Some(&Move::Request(server)) => request(before, server),
        _ => None,
    };
    let old_entry = old_entry(raft, paxos);
    let gap = gap(paxos);
    let is_explained = old_entry.is_some() || gap.is_some();
    let outcome = outcome(raft, paxos).or_else(|| lag(raft, paxos).filter(|_| !is_explained));
    let leaders = of_move.or_else(|| other_leader(raft, paxos));
    let logs = outcome.or_else(|| other_entry(raft, paxos).filter(|_| !is_explained));
    [leaders, old_entry, gap, logs].into_iter().flatten().collect()
}

/// Returns the command that is committed or chosen in a slot.
fn settled(world: &World, slot: u32) -> Option<&Proposal> {
    world.ledger().slots.page(slot)?.chosen.first()
}

pub(super) fn is_settled(world: &World, slot: u32, command: &Value) -> bool {
    settled(world, slot).is_some_and(|proposal| proposal.value == *command)
}

fn slots(world: &World) -> impl Iterator<Item = u32> + use<> {
    1..=servers().map(|id| world.node(id).last_slot()).max().unwrap_or(0)
}

fn held(world: &World, server: NodeId, slot: u32) -> Option<Value> {
    world.node(server).log_entry(world.setup(), server, slot).map(|entry| entry.command)
}

/// What became of a server's attempt to take over.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Takeover {
    Wins,
    /// It already considered itself the leader.
    NotNeeded {
        has_majority: bool,
    },
    NoMajority,
    /// These servers have more up-to-date logs.
    Refused(NodeSet),
}

impl Takeover {
    fn of(side: &Side, before: &World, server: NodeId) -> Self {
        let world = side.world();
        let has_majority = world.setup().chooses(reached_voters(world, server));
        let is_about_log =
            |rule| matches!(Rule::of(rule), Some(Rule::OlderLog { .. } | Rule::ShorterLog { .. }));
        let rules = side.last_steps().flat_map(|step| &step.rules);
        match world.node(server).leads() {
            true if round(world, server) == round(before, server) => Takeover::NotNeeded { has_majority },
            true => Takeover::Wins,
            false if !has_majority => Takeover::NoMajority,
            false => Takeover::Refused(
                rules.filter(|(_, rule)| is_about_log(rule)).map(|(node, _)| *node).collect(),
            ),
        }
    }

    fn key(self) -> &'static str {
        match self {
            Takeover::Wins => "compare-wins",
            Takeover::NotNeeded { has_majority: true } => "compare-still-leads",
            Takeover::NotNeeded { has_majority: false } => "compare-leads-minority",
            Takeover::NoMajority => "compare-no-majority",
            Takeover::Refused(_) => "compare-refused",
        }
    }
}

/// A server's term or ballot.
fn round(world: &World, server: NodeId) -> u32 {
    world.node(server).promised().map_or(0, |ballot| ballot.round)
}

/// Each side's sentence follows from its own state.
fn who_leads([raft, paxos]: [Takeover; 2], server: NodeId) -> Difference {
    let refusers = if let Takeover::Refused(servers) = raft { servers } else { NodeSet::default() };
    let args = [
        ("node", server_name(server).into()),
        ("nodes", names(refusers.iter()).into()),
        ("count", refusers.len().into()),
    ];
    let sentences = [say(raft.key(), &args), say(&format!("{}.paxos", paxos.key()), &args)];
    Difference { topic: Topic::WhoLeads, sentences }
}

/// Finds a server that considers itself the leader on one side only.
fn other_leader(raft: &World, paxos: &World) -> Option<Difference> {
    let server = servers().find(|&id| raft.node(id).leads() != paxos.node(id).leads())?;
    let is_ignored = reached_voters(paxos, server).iter().any(|id| round(paxos, id) > round(paxos, server));
    let has_stepped_down =
        raft.ledger().led.keys().any(|won| won.proposer == server && won.round < round(raft, server));
    let key = match paxos.node(server).leads() {
        true if is_ignored && has_stepped_down => "compare-unaware",
        true => "compare-only-paxos",
        false => "compare-only-raft",
    };
    Some(Difference::new(
        Topic::WhoLeads,
        key,
        &[("node", server_name(server).into()), ("term", round(raft, server).into())],
    ))
}

/// Finds a place at which a server's two logs hold different commands.
fn other_entry(raft: &World, paxos: &World) -> Option<Difference> {
    let mut places = slots(raft).chain(slots(paxos)).flat_map(|slot| servers().map(move |id| (id, slot)));
    let (server, slot) = places.find(|&(id, slot)| held(raft, id, slot) != held(paxos, id, slot))?;
    let sentences = [(raft, ""), (paxos, ".paxos")].map(|(world, attribute)| {
        let command = held(world, server, slot);
        let key = if command.is_some() { "compare-holds" } else { "compare-holds-nothing" };
        let value = command.as_ref().map_or("", Value::as_str);
        say(
            &format!("{key}{attribute}"),
            &[("node", server_name(server).into()), ("slot", slot.into()), ("value", value.into())],
        )
    });
    Some(Difference { topic: Topic::Outcome, sentences })
}

fn request(before: [&World; 2], server: NodeId) -> Option<Difference> {
    let key = match before.map(|world| world.node(server).leads()) {
        [false, true] => "compare-request-paxos",
        [true, false] => "compare-request-raft",
        _ => return None,
    };
    Some(Difference::new(Topic::WhoLeads, key, &[("node", server_name(server).into())]))
}

fn learning(paxos_before: &World, side: &Side, server: NodeId) -> Option<Difference> {
    let paxos = side.world();
    let received = || side.last_steps().filter_map(|step| step.consumed.as_deref());
    let is_new = |&(slot, ref command): &(u32, Value)| {
        held(paxos_before, server, slot).as_ref() != Some(command)
            && received().any(|packet| {
                packet.message.reported_slots().any(|reported| reported == slot)
                    && held(paxos_before, packet.from, slot).as_ref() == Some(command)
            })
    };
    let (slot, command) =
        slots(paxos).filter_map(|slot| Some((slot, held(paxos, server, slot)?))).find(is_new)?;
    let args =
        [("node", server_name(server).into()), ("slot", slot.into()), ("value", command.as_str().into())];
    Some(Difference::new(Topic::Learning, "compare-learned", &args))
}

/// Finds an entry that Raft's leader keeps uncommitted from an earlier term, and that Multi-Paxos has proposed again.
fn old_entry(raft: &World, paxos: &World) -> Option<Difference> {
    let term = |id| round(raft, id);
    let leader = raft.leaders().iter().max_by_key(|&id| term(id))?;
    slots(raft).find_map(|slot| {
        let entry =
            raft.node(leader).accepted_in(slot).filter(|accepted| accepted.ballot.round < term(leader))?;
        let chosen = settled(paxos, slot)
            .filter(|proposal| proposal.value == entry.value && settled(raft, slot).is_none())?;
        let has_it = |&id: &NodeId| raft.node(id).accepted_in(slot).as_ref() == Some(&entry);
        let last = |id| {
            let index = raft.node(id).last_slot();
            (raft.node(id).accepted_in(index).map(|entry| entry.ballot.round), index)
        };
        let can_win =
            |&id: &NodeId| raft.setup().chooses(servers().filter(|&other| last(other) <= last(id)).collect());
        let rivals: NodeSet = servers().filter(|id| !has_it(id) && can_win(id)).collect();
        let args = [
            ("value", entry.value.as_str().into()),
            ("term", entry.ballot.round.into()),
            ("ballot", chosen.ballot.round.into()),
            ("copies", servers().filter(has_it).collect::<NodeSet>().len().into()),
            ("count", rivals.len().into()),
            ("nodes", names(rivals.iter()).into()),
        ];
        Some(Difference::new(Topic::OldEntry, "compare-old-entry", &args))
    })
}

fn gap(paxos: &World) -> Option<Difference> {
    let is_filler = |slot: &u32| {
        settled(paxos, *slot).is_some_and(|proposal| paxos.setup().cluster().is_filler(&proposal.value))
    };
    let open = slots(paxos).find_map(|slot| {
        let lacking: NodeSet = servers()
            .filter(|&id| slot < paxos.node(id).last_slot() && held(paxos, id, slot).is_none())
            .collect();
        (!lacking.is_empty()).then_some(("compare-gap", slot, lacking))
    });
    let (key, slot, nodes) =
        open.or_else(|| Some(("compare-no-op", slots(paxos).find(is_filler)?, NodeSet::default())))?;
    Some(Difference::new(Topic::Gaps, key, &[("slot", slot.into()), ("nodes", names(nodes.iter()).into())]))
}

fn outcome(raft: &World, paxos: &World) -> Option<Difference> {
    slots(raft).find_map(|slot| {
        let committed = &settled(raft, slot)?.value;
        let chosen = &settled(paxos, slot)?.value;
        let args = [
            ("slot", slot.into()),
            ("committed", committed.as_str().into()),
            ("chosen", chosen.as_str().into()),
        ];
        (committed != chosen).then(|| Difference::new(Topic::Outcome, "compare-outcome", &args))
    })
}

/// Finds a slot that only one side has decided.
fn lag(raft: &World, paxos: &World) -> Option<Difference> {
    slots(raft).chain(slots(paxos)).find_map(|slot| {
        let (key, name, proposal) = match (settled(raft, slot), settled(paxos, slot)) {
            (Some(proposal), None) => ("compare-outcome-raft", "committed", proposal),
            (None, Some(proposal)) => ("compare-outcome-paxos", "chosen", proposal),
            _ => return None,
        };
        let args = [("slot", slot.into()), (name, proposal.value.as_str().into())];
        Some(Difference::new(Topic::Outcome, key, &args))
    })
}
