//! The ways to go on with a duel: keep it up, back off, or let only one proposer retry (*Paxos Made Simple* §2.4).

use protocol::{Act, NodeId, Phase};
use sim::{Event, History, World};

/// The number of ballots in which a proposer tries to finish. If that fails, no quorum can be reached.
const BALLOTS_MAX: usize = 3;

/// What the proposers of a duel do next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DuelAnswer {
    /// They preempt each other for ever.
    KeepDuelling,
    /// The others wait until the highest ballot has finished, and then try again one by one.
    BackOff,
    /// The first proposer is distinguished, and no other starts a ballot.
    OneRetries,
}

impl DuelAnswer {
    /// Each answer, with the catalogue key of its button.
    pub const ALL: [(DuelAnswer, &str); 3] = [
        (DuelAnswer::KeepDuelling, "keep-duelling"),
        (DuelAnswer::BackOff, "duel-back-off"),
        (DuelAnswer::OneRetries, "duel-one-retries"),
    ];
}

/// Returns the proposers that are up and in the middle of a ballot.
pub(super) fn rivals(world: &World) -> Vec<NodeId> {
    let is_trying = |node| matches!(world.node(node).phase(), Phase::Preparing | Phase::Accepting);
    world.setup().proposers().filter(|&node| !world.is_down(node) && is_trying(node)).collect()
}

fn prepare(history: &mut History, node: NodeId) {
    let world = history.world();
    if let Some(act) = world.acts(node).into_iter().find(|act| matches!(act, Act::Prepare { .. })) {
        history.act(&world.with_unused_ballot(Event::Act(node, act))).expect("the step is enabled");
    }
}

/// Plays on without starting another ballot, so that the highest one succeeds.
fn finish_ballots(history: &mut History) {
    let continues = |event: &Event| {
        matches!(event, Event::Deliver(_) | Event::Act(_, Act::SendAccept | Act::SendSuccess))
    };
    while let Some(event) = history.world().progress().into_iter().find(continues) {
        history.act(&event).expect("the event is enabled");
    }
}

/// Lets one proposer try, undisturbed, until it knows the chosen value.
fn let_finish(history: &mut History, node: NodeId) {
    finish_ballots(history);
    for _ in 0..BALLOTS_MAX {
        if history.world().node(node).phase() != Phase::Chosen {
            prepare(history, node);
            finish_ballots(history);
        }
    }
}

/// Plays a duel to its end. Returns the catalogue key of the explanation, and the proposer that goes first.
pub(super) fn end_duel(history: &mut History, answer: DuelAnswer) -> (&'static str, NodeId) {
    let world = history.world();
    let mut rivals = rivals(world);
    let distinguished = rivals[0];
    rivals.sort_by_cached_key(|&node| std::cmp::Reverse(world.node(node).last_ballot(node)));
    if answer == DuelAnswer::BackOff {
        for &node in &rivals {
            let_finish(history, node);
        }
        return ("duel-backs-off", rivals[0]);
    }
    if distinguished != rivals[0] {
        prepare(history, distinguished);
    }
    let_finish(history, distinguished);
    ("duel-one-goes-on", distinguished)
}
