//! Where Raft and Multi-Paxos part after the same script. The topics follow Howard and Mortier, *Paxos vs Raft* (2020).

use super::comparison::{names, server_name, servers};
use crate::protocol::raft::Rule;
use crate::protocol::{NodeId, NodeSet, Proposal, Value};
use crate::sim::World;
use crate::sim::side_by_side::{Move, Side};
use crate::text::{Arg, say};

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Topic {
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
pub(crate) struct Difference {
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
        Some(&Move::Lead(server)) => {
            who_leads(sides, server).or_else(|| learning(before[1], raft, paxos, server))
        }
        Some(&Move::Request(server)) => request(before, server),
        _ => None,
    };
    let (old_entry, gap) = (old_entry(raft, paxos), gap(paxos));
    let is_explained = old_entry.is_some() || gap.is_some();
    let outcome = outcome(raft, paxos).or_else(|| lag(raft, paxos).filter(|_| !is_explained));
    [of_move, old_entry, gap, outcome].into_iter().flatten().collect()
}

/// Returns the command that is committed or chosen in a slot.
fn settled(world: &World, slot: u32) -> Option<&Proposal> {
    world.ledger().slots.page(slot)?.chosen.first()
}

pub(super) fn is_settled(world: &World, slot: u32, command: &Value) -> bool {
    settled(world, slot).is_some_and(|it| it.value == *command)
}

fn slots(world: &World) -> impl Iterator<Item = u32> + use<> {
    1..=servers().map(|id| world.node(id).last_slot()).max().unwrap_or(0)
}

fn held(world: &World, server: NodeId, slot: u32) -> Option<Value> {
    world.node(server).log_entry(world.setup(), server, slot).map(|entry| entry.command)
}

fn who_leads(sides: &[Side; 2], server: NodeId) -> Option<Difference> {
    let (raft, paxos) = (&sides[0], sides[1].world());
    let is_about_log =
        |rule| matches!(<&Rule>::try_from(rule), Ok(Rule::OlderLog { .. } | Rule::ShorterLog { .. }));
    let rules = raft.last_steps().flat_map(|step| &step.rules);
    let refusers: NodeSet = rules.filter(|(_, rule)| is_about_log(rule)).map(|(node, _)| *node).collect();
    let args = [
        ("node", server_name(server).into()),
        ("nodes", names(refusers.iter()).into()),
        ("count", refusers.len().into()),
    ];
    match [raft.world(), paxos].map(|world| world.node(server).leads()) {
        [false, true] if !refusers.is_empty() => {
            Some(Difference::new(Topic::WhoLeads, "compare-refused", &args))
        }
        [false, true] => Some(Difference::new(Topic::WhoLeads, "compare-only-paxos", &args)),
        [true, false] => Some(Difference::new(Topic::WhoLeads, "compare-only-raft", &args)),
        [false, false] if !paxos.is_down(server) => {
            Some(Difference::new(Topic::WhoLeads, "compare-no-majority", &args))
        }
        [true, true] if sides.iter().all(|side| side.last_steps().next().is_none()) => {
            Some(Difference::new(Topic::WhoLeads, "compare-still-leads", &args))
        }
        _ => None,
    }
}

fn request(before: [&World; 2], server: NodeId) -> Option<Difference> {
    let key = match before.map(|world| world.node(server).leads()) {
        [false, true] => "compare-request-paxos",
        [true, false] => "compare-request-raft",
        _ => return None,
    };
    Some(Difference::new(Topic::WhoLeads, key, &[("node", server_name(server).into())]))
}

fn learning(paxos_before: &World, raft: &World, paxos: &World, server: NodeId) -> Option<Difference> {
    let is_new = |&(slot, ref command): &(u32, Value)| {
        held(paxos_before, server, slot).as_ref() != Some(command)
            && servers().any(|id| held(paxos_before, id, slot).as_ref() == Some(command))
    };
    let (slot, command) =
        slots(paxos).filter_map(|slot| Some((slot, held(paxos, server, slot)?))).find(is_new)?;
    let args =
        [("node", server_name(server).into()), ("slot", slot.into()), ("value", command.as_str().into())];
    raft.node(server).leads().then(|| Difference::new(Topic::Learning, "compare-learned", &args))
}

/// Finds an entry that Raft's leader keeps uncommitted from an earlier term, and that Multi-Paxos has proposed again.
fn old_entry(raft: &World, paxos: &World) -> Option<Difference> {
    let term = |id| raft.node(id).promised().map_or(0, |it| it.round);
    let leader = raft.leaders().iter().max_by_key(|&id| term(id))?;
    slots(raft).find_map(|slot| {
        let entry = raft.node(leader).accepted_in(slot).filter(|it| it.ballot.round < term(leader))?;
        let chosen =
            settled(paxos, slot).filter(|it| it.value == entry.value && settled(raft, slot).is_none())?;
        let has_it = |&id: &NodeId| raft.node(id).accepted_in(slot).as_ref() == Some(&entry);
        let last = |id| {
            let index = raft.node(id).last_slot();
            (raft.node(id).accepted_in(index).map(|it| it.ballot.round), index)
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
    let is_filler =
        |slot: &u32| settled(paxos, *slot).is_some_and(|it| paxos.setup().cluster().is_filler(&it.value));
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
        let (committed, chosen) = (&settled(raft, slot)?.value, &settled(paxos, slot)?.value);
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
            (Some(it), None) => ("compare-outcome-raft", "committed", it),
            (None, Some(it)) => ("compare-outcome-paxos", "chosen", it),
            _ => return None,
        };
        let args = [("slot", slot.into()), (name, proposal.value.as_str().into())];
        Some(Difference::new(Topic::Outcome, key, &args))
    })
}
