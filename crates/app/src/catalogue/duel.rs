//! The duel on the home page. The visitor is the network, and the proposers act by themselves.

use crate::sandbox::guided_duel::course_duel;
use protocol::{Act, MessageKind, NodeId, Phase};
use sim::{Event, History, World};

/// Returns a run in which P1's accepts race the promises for P2's higher ballot.
pub fn start() -> History {
    let mut history = History::new(course_duel(0).into());
    let [first, rival, a1] = [0, 1, 2].map(NodeId);
    let deliver_all = |history: &mut History, kind| {
        while let Some(packet) = history.world().in_flight().iter().find(|it| it.message.kind() == kind) {
            // The rival's prepare misses one acceptor, which can therefore still vote in ballot 1.
            let is_lost = (packet.from, packet.to) == (rival, a1);
            let event = if is_lost { Event::Drop(packet.id) } else { Event::Deliver(packet.id) };
            history.act(&event).expect("the message is in flight");
        }
    };
    take_turn(&mut history, first);
    deliver_all(&mut history, MessageKind::Prepare);
    deliver_all(&mut history, MessageKind::Promise);
    take_turn(&mut history, rival);
    deliver_all(&mut history, MessageKind::Prepare);
    take_turn(&mut history, first);
    history
}

/// Plays the visitor's move, and then the proposers' reactions.
pub fn play(history: &History, events: &[Event]) -> History {
    let mut history = history.clone();
    for event in events {
        // The stage lags behind the run, so it may still show a message that has gone.
        history.act(event).ok();
    }
    for proposer in history.world().setup().proposers().collect::<Vec<_>>() {
        take_turn(&mut history, proposer);
    }
    history
}

fn take_turn(history: &mut History, proposer: NodeId) {
    if let Some(event) = next_move(history.world(), proposer) {
        history.act(&event).expect("the step is enabled");
    }
}

/// A proposer proposes as soon as it may. It starts a higher ballot once nothing of its last one is in flight.
fn next_move(world: &World, proposer: NodeId) -> Option<Event> {
    let node = world.node(proposer);
    let acts = world.acts(proposer);
    if node.phase() == Phase::Preparing && acts.contains(&Act::SendAccept) {
        return Some(Event::Act(proposer, Act::SendAccept));
    }
    let is_waiting = world.in_flight().iter().any(|packet| [packet.from, packet.to].contains(&proposer));
    let prepare = acts.into_iter().find(|act| matches!(act, Act::Prepare { .. }))?;
    (!is_waiting && node.phase() != Phase::Chosen)
        .then(|| world.with_unused_ballot(Event::Act(proposer, prepare)))
}
