//! *Break the rule*: in a run in which its own value is unsafe, a proposer sends it anyway.

use super::answer::{has_proposed, proposals};
use super::{Question, has_quorum, own_value};
use protocol::{Act, Ballot, Message, MessageKind, NodeId, NodeSet, Proposal, Set, Setup, Timer, Value};
use sim::{Event, History, World, transpose};
use std::rc::Rc;

/// The number of steps after which the second value must be chosen.
const STEPS_MAX: usize = 200;

/// Returns the run continued until two values are chosen, and the position from which to show it.
pub(super) fn propose_own_value(
    run: &History,
    proposer: NodeId,
    question: &Question,
) -> Option<(History, usize)> {
    let Question::Below { ballot, slot } = *question else { return None };
    let world = run.world();
    if !has_quorum(world, proposer) || question.is_safe(world, own_value(world.node(proposer))) {
        return None;
    }
    let prepared = match slot {
        Some(_) => with_waiting_request(run, ballot, slot)?,
        None => with_adopted_wishes(run, ballot)?,
    };
    let mut setup = Setup::clone(world.setup());
    setup.cluster_mut().set("adoption", "own").ok()?;
    let mut broken = transpose(&prepared, &setup.into()).history;
    let has_own_proposal = |world: &World| has_proposed(world, slot, ballot);
    // A log shows only each server's latest vote, so the rival's votes must be seen as they are cast.
    let has_begun = |world: &World| match slot {
        Some(_) => !proposals(world, slot).is_empty(),
        None => has_own_proposal(world),
    };
    let first = broken.steps().map(|(at, _)| at).find(|&at| has_begun(&broken.at(at).world));
    let start = first.map_or(broken.position(), |at| at - 1);
    for _ in 0..STEPS_MAX {
        let chosen =
            proposals(broken.world(), slot).into_iter().filter(|(_, voters)| world.setup().chooses(*voters));
        if chosen.map(|(proposal, _)| proposal.value).collect::<Set<Value>>().len() > 1 {
            return Some((broken, start));
        }
        let event = next_event(broken.world(), proposer, slot, has_own_proposal(broken.world()))?;
        broken.act(&event).ok()?;
    }
    None
}

/// Gives the leader a request of its own, if it has none when it is about to propose for the slot.
fn with_waiting_request(run: &History, ballot: Ballot, slot: Option<u32>) -> Option<History> {
    let mut history = History::new(Rc::clone(run.world().setup()));
    let request = run.world().new_request(ballot.proposer, run.world().unused_command().as_str());
    let lacks_request = |world: &World| {
        !has_proposed(world, slot, ballot) && own_value(world.node(ballot.proposer)).is_none()
    };
    for (at, step) in run.steps() {
        if has_proposed(&run.at(at).world, slot, ballot) && lacks_request(history.world()) {
            history.act(&request).ok()?;
        }
        history.act(&step.event).ok()?;
    }
    if lacks_request(history.world()) {
        history.act(&request).ok()?;
    }
    Some(history)
}

/// The rule is off for all ballots. The others stay the same if each proposer wants the value that it has adopted.
fn with_adopted_wishes(run: &History, breaking: Ballot) -> Option<History> {
    let mut history = History::new(Rc::clone(run.world().setup()));
    for (_, step) in run.steps() {
        let accept = step.sent.iter().find(|packet| packet.message.kind() == MessageKind::Accept);
        let proposal =
            accept.and_then(|packet| packet.message.proposal()).filter(|own| own.ballot != breaking);
        let change = proposal.and_then(|own| {
            let wanted = own_value(history.world().node(own.ballot.proposer)).cloned();
            (wanted.as_ref() != Some(&own.value)).then_some((own, wanted))
        });
        let wish = |value: &Value| Some(Event::Request(step.place()?, value.clone()));
        let before = change.as_ref().and_then(|(own, _)| wish(&own.value));
        let after = change.and_then(|(_, wanted)| wish(&wanted?));
        for event in before.iter().chain([&step.event]).chain(&after) {
            history.act(event).ok()?;
        }
    }
    Some(history)
}

/// The proposer sends its value, and the accepts arrive lowest ballot first. If it is refused, it tries again.
fn next_event(world: &World, proposer: NodeId, slot: Option<u32>, has_proposed: bool) -> Option<Event> {
    let is_proposal = |act: &Act| matches!(act, Act::SendAccept | Act::Propose { .. } | Act::Resend { .. });
    if let Some(act) =
        world.acts(proposer).into_iter().find(is_proposal).filter(|_| !has_proposed || slot.is_none())
    {
        return Some(Event::Act(proposer, act));
    }
    if !has_proposed {
        return None;
    }
    let is_heeded = |to, message: &Message| {
        let promise = world.node(to).promised().zip(message.ballot());
        promise.is_none_or(|(promised, ballot)| world.setup().numbering().compare(promised, ballot).is_le())
    };
    let packets = || world.in_flight().iter().filter(|packet| !world.is_down(packet.to));
    let accepts = packets().filter(|packet| {
        let is_new = packet.message.proposals().iter().any(|(at, proposal)| {
            let has_quorum = |(other, voters): &(Proposal, NodeSet)| {
                proposal.value == other.value && world.setup().chooses(*voters)
            };
            *at == slot && !proposals(world, slot).iter().any(has_quorum)
        });
        packet.message.kind() == MessageKind::Accept && is_new && is_heeded(packet.to, &packet.message)
    });
    let lowest = accepts.min_by(|a, b| {
        let ballots = a.message.ballot().zip(b.message.ballot());
        ballots.map_or(std::cmp::Ordering::Equal, |(a, b)| world.setup().numbering().compare(a, b))
    });
    let own_ballot = world.node(proposer).last_ballot(proposer).filter(|_| slot.is_none());
    let phase_1 = packets().find(|packet| {
        let is_phase_1 = matches!(packet.message.kind(), MessageKind::Prepare | MessageKind::Promise);
        is_phase_1 && own_ballot.is_some() && packet.message.ballot() == own_ballot
    });
    let retry = own_ballot.map(|_| Event::Fire(proposer, Timer::Retry));
    lowest.or(phase_1).map(|packet| Event::Deliver(packet.id)).or(retry)
}
