//! The proposals that a step made chosen, for every protocol that has quorums.

use crate::sim::{Choice, Step, World};

/// The number of slots beyond a message's own in which the message can release buffered votes.
const BUFFERED_MAX: u32 = 8;

/// Returns the choices that a step made, oldest first.
pub(crate) fn choices_of(before: &World, step: &Step, after: &World) -> Vec<Choice> {
    if after.setup().cluster().speaks_of_choices() {
        let chosen = &after.ledger().chosen;
        return chosen.iter().skip(chosen.len() - step.chosen).cloned().collect();
    }
    // The ladder's ledger records its choices only by slot.
    let packets = step.consumed.iter().chain(&step.sent).chain(&step.lost);
    let Some(first) = packets.filter_map(|packet| packet.message.slot()).min() else { return Vec::new() };
    let known = |slot| before.ledger().slots.page(slot).map_or(0, |page| page.chosen.len());
    (first..=first.saturating_add(BUFFERED_MAX))
        .flat_map(|slot| in_slot(after, slot).skip(known(slot)))
        .collect()
}

/// Returns the most recent choice or, if the ledger has no order, the one in the highest slot.
pub(crate) fn latest_choice(world: &World) -> Option<Choice> {
    let ledger = world.ledger();
    if world.setup().cluster().speaks_of_choices() {
        return ledger.chosen.iter().next_back().cloned();
    }
    let highest = world.setup().nodes().map(|node| world.node(node).last_slot()).max()?;
    (0..=highest).rev().find_map(|slot| in_slot(world, slot).last())
}

fn in_slot(world: &World, slot: u32) -> impl Iterator<Item = Choice> {
    world.ledger().slots.page(slot).into_iter().flat_map(move |page| {
        page.chosen.iter().filter_map(move |chosen| {
            let (proposal, quorum) = page.votes.iter().find(|(proposal, _)| proposal == chosen)?;
            Some(Choice {
                slot: Some(slot),
                proposal: proposal.clone(),
                quorum: *quorum,
                step: world.steps(),
            })
        })
    })
}
