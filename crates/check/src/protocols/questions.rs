//! What a node would like to know in each protocol, for "What could be true".

use crate::definitions::question::Question;
use protocol::commit::Phases;
use protocol::ladder::Takeover;
use protocol::synod::Proposer;
use protocol::{Ballot, Node, NodeId, NodeState, Phase, Setup, Value};
use sim::{History, Knowledge, Observer, World};

/// Returns the question of the node whose view this is, if its protocol and state have one.
pub(crate) fn question(view: &History) -> Option<Question> {
    let world = view.world();
    let observer = world.observer().filter(|observer| !world.is_down(observer.node))?;
    match (&**world.setup(), world.node(observer.node)) {
        (Setup::Synod(_), _) if Knowledge::of(view, observer.node, None).is_some() => Some(Question::Any),
        (Setup::Synod(_), Node::Synod(node)) => {
            let own = node.proposer().and_then(|proposer| of_proposer(proposer, observer.node));
            Some(own.unwrap_or_else(|| of_listener(world, observer)))
        }
        (Setup::Ladder(config), _) if config.promise_carries && config.new_servers() == 0 => {
            of_new_leader(view, observer.node)
        }
        (Setup::Ladder(config), _) if config.takeover == Takeover::Lead => of_rival(world, observer.node),
        (Setup::Commit(config), Node::Commit(node)) if config.phases == Phases::Two => {
            (node.site().state == NodeState::Ready).then_some(Question::Outcome)
        }
        _ => None,
    }
}

/// The lower ballots matter until the first vote arrives, because they explain an adopted value.
fn of_proposer(proposer: &Proposer, me: NodeId) -> Option<Question> {
    let ballot = Ballot { round: proposer.last.filter(|_| proposer.phase != Phase::Idle)?, proposer: me };
    Some(match &proposer.proposal {
        Some(own) if proposer.reported.is_none() || !proposer.acceptances.is_empty() => {
            Question::Vote(own.clone())
        }
        _ => Question::Below { ballot, slot: None },
    })
}

/// An acceptor asks about its own vote, and a learner about the highest that it has heard of.
fn of_listener(world: &World, observer: &Observer) -> Question {
    let numbering = world.setup().numbering();
    let heard = world.setup().nodes().filter_map(|node| world.known_vote(node, None));
    let highest = || heard.max_by(|a, b| numbering.compare(a.ballot, b.ballot));
    world.known_vote(observer.node, None).or_else(highest).map_or(Question::Any, Question::Vote)
}

/// A server that has run phase 1 asks about the first open slot with a vote in a lower ballot. Without one, it asks
/// about the slot that it will use first.
fn of_new_leader(view: &History, me: NodeId) -> Option<Question> {
    let world = view.world();
    let setup = world.setup();
    let node = world.node(me);
    let server = node.server().filter(|server| !server.promises.is_empty())?;
    let ballot = server.round;
    let is_open = |slot: &u32| !node.knows_decision(setup, me, *slot);
    let heard = setup.nodes().filter_map(|other| world.observer()?.heard(other));
    let own_in = |slot| view.remembered_votes(me, Some(slot)).map(move |vote| (slot, vote.ballot));
    let own = (1..=node.last_slot()).filter(is_open).flat_map(own_in);
    let votes =
        heard.flat_map(|heard| heard.votes.iter()).filter_map(|(slot, vote)| Some(((*slot)?, vote.ballot)));
    let reported =
        votes.chain(own).filter(|(_, other)| *other < ballot).map(|(slot, _)| slot).filter(is_open).min();
    let has_proposed = node.accepted_in(node.last_slot()).is_some_and(|vote| vote.ballot == ballot);
    let slot = reported.or_else(|| (1..=u32::MAX).find(is_open).filter(|_| !has_proposed))?;
    Some(Question::Below { ballot, slot: Some(slot) })
}

fn of_rival(world: &World, me: NodeId) -> Option<Question> {
    let setup = world.setup();
    let node = world.node(me);
    let slot = node.last_executed_slot() + 1;
    let own = node.accepted_in(slot)?.value;
    let is_contested =
        setup.nodes().filter_map(|other| world.known_vote(other, Some(slot))).any(|vote| vote.value != own);
    is_contested.then_some(Question::Tie { slot, own })
}

/// Whether a proposer or new leader has finished phase 1.
pub fn has_quorum(world: &World, id: NodeId) -> bool {
    match (&**world.setup(), world.node(id)) {
        (Setup::Synod(config), Node::Synod(node)) => {
            node.proposer().is_some_and(|own| config.may_lead(own.promises))
        }
        (_, node) => node.leads(),
    }
}

/// The value that a node would propose if it were free to. A leader may have no request yet.
pub fn own_value(node: &Node) -> Option<&Value> {
    if let Node::Synod(node) = node {
        return node.proposer()?.wants.as_ref();
    }
    let server = node.server()?;
    let is_placed = |value: &Value| {
        server.resend.values().any(|request| request.value == *value)
            || server.accepted.iter().any(|(_, vote)| vote.request.value == *value)
    };
    server.pending.iter().map(|request| &request.value).find(|value| !is_placed(value))
}

/// A proposer's or server's first round above this one.
pub(crate) fn next_round(setup: &Setup, proposer: NodeId, round: u32) -> Option<u32> {
    match setup {
        Setup::Synod(config) => config.next_round(proposer, round),
        Setup::Ladder(config) => {
            let next = config.next_round(proposer, config.round(round)).map(|next| next.round);
            next.filter(|&next| next > round)
        }
        _ => None,
    }
}
