//! Actions that the TLA+ specification enables but no simulator event currently performs, with the reasons.
//!
//! The specification has no network and no proposers: sent messages stay available forever, and any safe value may be
//! proposed. In a run, messages can be lost and proposers are constrained by their own state.

use super::refinement::{Natural, SpecMessage, SpecState, Taken, natural, shown_safe};
use protocol::synod::Config;
use protocol::{Node, NodeId, Phase, Setup, Value};
use sim::World;

/// The reason why no event performs an action that the specification enables.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Idle {
    /// The acting node is down.
    Down(NodeId),
    /// The message to this acceptor was lost.
    Lost,
    /// The ballot's proposer has not yet received enough promises.
    Unheard(NodeId),
    /// The ballot's proposer has abandoned it.
    GivenUp,
    /// The ballot's proposer has a different value to propose.
    OtherValue(NodeId),
}

/// Returns the enabled actions that no event performs, each with its reason. The infinitely many unstarted ballots are
/// omitted.
pub fn idle_actions(world: &World, state: &SpecState, taken: &[Taken]) -> Vec<(Taken, Idle)> {
    let Setup::Synod(config) = &**world.setup() else { return Vec::new() };
    let is_taken = |action: &Taken| taken.iter().any(|other| is_same(action, other));
    let mut actions = answers(config, state);
    actions.extend(proposals(world, config, state));
    actions.retain(|action| !is_taken(action));
    actions.into_iter().filter_map(|action| Some((action.clone(), reason(world, config, &action)?))).collect()
}

/// Whether two actions have the same effect, ignoring the quorum that enables them.
fn is_same(a: &Taken, b: &Taken) -> bool {
    match (a, b) {
        (Taken::Phase2a { ballot, value, .. }, Taken::Phase2a { ballot: other, value: other_value, .. }) => {
            (ballot, value) == (other, other_value)
        }
        _ => a == b,
    }
}

/// Returns the acceptor actions that answer a sent message and change the state.
fn answers(config: &Config, state: &SpecState) -> Vec<Taken> {
    let acceptors = || (0..).map(NodeId).take(config.acceptors.len());
    let promised = |acceptor: NodeId| state.max_bal[acceptor.index()];
    let mut actions = Vec::new();
    for message in state.msgs.iter() {
        match message {
            SpecMessage::OneA(ballot) => {
                let eligible = acceptors().filter(|&acceptor| promised(acceptor) < Some(*ballot));
                actions.extend(eligible.map(|acceptor| Taken::Phase1b(acceptor, *ballot)));
            }
            SpecMessage::TwoA(ballot, value) => {
                let vote = Some((*ballot, value.clone()));
                let eligible = acceptors().filter(|&acceptor| {
                    promised(acceptor) <= Some(*ballot) && state.max_vote[acceptor.index()] != vote
                });
                actions.extend(eligible.map(|acceptor| Taken::Phase2b(acceptor, *ballot, value.clone())));
            }
            _ => {}
        }
    }
    actions
}

/// Returns the phase 2a actions for started ballots and known values.
fn proposals(world: &World, config: &Config, state: &SpecState) -> Vec<Taken> {
    let has_proposed = |ballot: Natural| {
        state.msgs.iter().any(|m| matches!(m, SpecMessage::TwoA(other, _) if *other == ballot))
    };
    let begun = state.msgs.iter().filter_map(|message| match message {
        SpecMessage::OneA(ballot) if !has_proposed(*ballot) => Some(*ballot),
        _ => None,
    });
    let mut values: Vec<&Value> =
        config.proposers.iter().filter_map(|proposer| proposer.wants.as_ref()).collect();
    values.extend(world.ledger().proposed.iter().filter(|value| !values.contains(value)).collect::<Vec<_>>());
    let actions_in = |ballot: Natural| {
        values.iter().filter_map(move |&value| {
            let (quorum, highest) = shown_safe(config, state, ballot, value)?;
            Some(Taken::Phase2a { ballot, value: value.clone(), quorum, highest })
        })
    };
    begun.flat_map(actions_in).collect()
}

/// Returns the reason why no event performs an action.
fn reason(world: &World, config: &Config, action: &Taken) -> Option<Idle> {
    match action {
        Taken::Stutter | Taken::Phase1a(_) => None,
        Taken::Phase1b(acceptor, _) | Taken::Phase2b(acceptor, ..) => {
            let id = config.acceptor_ids().nth(acceptor.index())?;
            Some(if world.is_down(id) { Idle::Down(id) } else { Idle::Lost })
        }
        Taken::Phase2a { ballot, .. } => {
            let is_owner = |id: &NodeId| {
                let last = world.node(*id).last_ballot(*id);
                last.is_some_and(|last| natural(config, last) == *ballot)
            };
            let Some(id) = config.proposer_ids().find(is_owner) else { return Some(Idle::GivenUp) };
            let Node::Synod(node) = world.node(id) else { return None };
            let promises = node.proposer()?.promises.intersection(world.setup().quorums()?.voters);
            Some(match world.node(id).phase() {
                _ if world.is_down(id) => Idle::Down(id),
                Phase::Preparing if config.may_lead(promises) => Idle::OtherValue(id),
                Phase::Preparing => Idle::Unheard(id),
                _ => Idle::GivenUp,
            })
        }
    }
}
