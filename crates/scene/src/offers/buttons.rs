//! The buttons of a node's card. Each kind of action has its own place, so that a step never puts *Take over* where
//! *Execute* was.

use super::{Offer, Verb, act_offer, card_offers, offer};
use crate::View;
use crate::protocols::depiction;
use protocol::{Act, Link, MessageKind, NodeId, Phase, Role, Setup, Timer, Value};
use sim::{Event, World, awaits_answer};

/// The two kinds of action, in the order of their buttons.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Turn {
    /// The node's usual way to start something, or its restart.
    Start,
    /// Whatever follows from that.
    FollowUp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CardButton {
    pub offer: Offer,
    pub turn: Turn,
    /// Whether this is the node's natural next move. Other buttons appear on hover, focus or tap.
    pub is_natural: bool,
}

pub(crate) fn card_buttons(view: &View<'_>, node: NodeId) -> Vec<CardButton> {
    if view.world.hides(node) {
        return Vec::new();
    }
    let usual = card_offers(view, node).into_iter().chain(retry_offer(view, node));
    let mut buttons: Vec<CardButton> = Vec::new();
    for offer in usual.chain(new_command(view, node)) {
        let turn = if is_follow_up(view.setup(), node, &offer.event) { Turn::FollowUp } else { Turn::Start };
        // The node's menu has any further action of the same kind.
        if buttons.iter().all(|button| button.turn != turn) {
            buttons.push(CardButton { is_natural: is_natural(view.world, node, &offer.event), offer, turn });
        }
    }
    buttons
}

fn is_natural(world: &World, node: NodeId, event: &Event) -> bool {
    // A node cannot tell whether the network is quiet, so any of its moves may be due.
    if world.observer().is_some() {
        return true;
    }
    let is_quiet = world.in_flight().is_empty();
    let is_reachable = |leader| !world.cuts().contains(&Link::new(leader, node));
    let has_leader = || world.leaders().iter().any(|leader| leader == node || is_reachable(leader));
    let is_candidate = |node| !world.is_down(node) && world.node(node).phase() == Phase::Preparing;
    let has_clients = world.setup().with_role(Role::Client).next().is_some();
    match event {
        // The clock fires timers.
        Event::Fire(..) if world.time().is_some() => false,
        Event::Act(_, Act::Prepare { .. }) => match world.node(node).phase() {
            Phase::Chosen => false,
            _ if world.setup().role(node) == Role::Proposer => true,
            phase => !has_leader() && (is_quiet || phase == Phase::Idle),
        },
        Event::Fire(_, Timer::Detector) => {
            !has_leader() && (is_quiet || !world.setup().nodes().any(is_candidate))
        }
        Event::Act(_, Act::Ask) => !awaits_answer(world, node),
        Event::Fire(_, Timer::Heartbeat) => is_quiet && (world.node(node).leads() || !has_leader()),
        // Ending a grant early is a fault, and a follower's grant matters only once its leader is gone.
        Event::Fire(_, timer) if timer.is_for_leases() => {
            is_quiet && world.keeps_lease_order(event) && (world.node(node).leads() || !has_leader())
        }
        Event::Fire(..) => is_quiet,
        Event::Request(..) => is_quiet || !has_clients,
        _ => true,
    }
}

fn is_follow_up(setup: &Setup, node: NodeId, event: &Event) -> bool {
    let role = setup.role(node);
    let has_phase_1 = || {
        setup.cluster().kinds().iter().any(|kind| matches!(kind, MessageKind::Prepare | MessageKind::Check))
    };
    match event {
        Event::Fire(_, timer) if role == Role::Leader => *timer != Timer::Detector,
        Event::Fire(..) => matches!(role, Role::Client | Role::Coordinator | Role::Proposer),
        Event::Restart(_) | Event::Act(_, Act::Prepare { .. } | Act::SendCheck) => false,
        Event::Act(_, Act::SendAccept) if !has_phase_1() => false,
        Event::Act(..) => matches!(role, Role::Server | Role::Leader | Role::Proposer),
        _ => true,
    }
}

/// Returns a proposer's prepare, if it abandons a ballot.
fn retry_offer(view: &View<'_>, node: NodeId) -> Option<Offer> {
    let has_ballot = view.world.node(node).phase() != Phase::Idle;
    if view.setup().role(node) != Role::Proposer || !has_ballot || view.is_secret {
        return None;
    }
    let prepare = view.world.offered_acts(node).find(|act| matches!(act, Act::Prepare { .. }))?;
    Some(act_offer(view, node, prepare))
}

/// Returns the action by which a waiting client sends another command, or Raft's leader is given one.
fn new_command(view: &View<'_>, node: NodeId) -> Option<Offer> {
    if view.is_secret || view.world.is_deposed(node) {
        return None;
    }
    if view.world.optional_acts(node).contains(&Act::Ask) {
        return Some(act_offer(view, node, Act::Ask));
    }
    direct_command(view, node)
}

/// Returns the action that gives a node a command without a client.
pub(super) fn direct_command(view: &View<'_>, node: NodeId) -> Option<Offer> {
    if !depiction(view.setup()).offers_direct_commands(view.world, node) {
        return None;
    }
    // Clients name their commands m1, m2 and so on.
    let mut names = ('a'..='z').map(String::from).chain((1..u32::MAX).map(|number| format!("z{number}")));
    let asked = &view.world.ledger().slots.asked;
    let name = names.find(|name| asked.iter().all(|command| command.as_str() != name))?;
    Some(offer(Verb::Act, "compare-request", Event::Request(node, Value::new(&name))))
}
