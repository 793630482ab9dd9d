//! The actions available on a message, node or link. Menus, the inspector and shortcuts share this list.

pub(super) mod buttons;
pub(super) mod timers;

use super::protocols::depiction;
use crate::View;
use crate::narration::operation_of;
use crate::typesetting::abbreviated;
use protocol::store::Operation;
use protocol::{Act, Link, NodeId, Role, Timer};
use sim::{Event, MsgId, World};
use text::say;
use timers::timer_label;

/// A selectable element of the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// A node.
    Node(NodeId),
    /// A message in flight.
    Message(MsgId),
    /// A link.
    Link(Link),
}

impl Target {
    pub fn node(self) -> Option<NodeId> {
        if let Target::Node(node) = self { Some(node) } else { None }
    }
}

/// The selected and highlighted targets, which all views share.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    /// The current selection.
    pub selected: Option<Target>,
    /// The hovered or focused target.
    pub lit: Option<Target>,
}

impl Marks {
    /// Whether `target` is selected.
    pub fn selects(&self, target: Target) -> bool {
        self.selected == Some(target)
    }

    /// Whether `target` is hovered or focused.
    pub fn lights(&self, target: Target) -> bool {
        self.lit == Some(target)
    }

    /// Returns only the marks that apply to `target`.
    #[must_use]
    pub fn of(&self, target: Target) -> Marks {
        let is_target = |mark: &Target| *mark == target;
        Marks { selected: self.selected.filter(is_target), lit: self.lit.filter(is_target) }
    }
}

/// An action that is currently available.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The kind of action, which determines its icon and shortcut.
    pub verb: Verb,
    /// The button's label.
    pub label: String,
    /// The event that the action applies.
    pub event: Event,
}

/// The kind of action that a user can apply to a target.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verb {
    /// Deliver a message.
    Deliver,
    /// Drop a message.
    Drop,
    /// Duplicate a message.
    Duplicate,
    /// Hold or release a message.
    Hold,
    /// Make a node take a local step.
    Act,
    /// Fire a node's timer.
    Fire,
    /// Crash or restart a node.
    Crash,
    /// Cut or heal a link.
    Cut,
    /// Wipe a crashed node's disk.
    Wipe,
}

impl Verb {
    /// The name of the action's icon.
    pub fn name(self) -> &'static str {
        match self {
            Verb::Deliver => "deliver",
            Verb::Drop => "drop",
            Verb::Duplicate => "duplicate",
            Verb::Hold => "hold",
            Verb::Act => "act",
            Verb::Fire => "fire",
            Verb::Crash => "crash",
            Verb::Cut => "cut",
            Verb::Wipe => "disk",
        }
    }

    /// The shortcut key that applies the action to the focused or selected target.
    pub fn key(self) -> Option<&'static str> {
        match self {
            Verb::Deliver => Some("D"),
            Verb::Drop => Some("X"),
            Verb::Duplicate => Some("U"),
            Verb::Hold => Some("H"),
            Verb::Fire => Some("T"),
            Verb::Crash => Some("C"),
            _ => None,
        }
    }
}

fn offer(verb: Verb, label: &str, event: Event) -> Offer {
    Offer { verb, label: say(label, &[]), event }
}

/// Returns the actions available on a target. Empty if the target no longer exists.
pub fn offers(view: &View<'_>, target: Target) -> Vec<Offer> {
    let mut offers = all_offers(view, target);
    // A retry does the same as preparing by hand, so it is listed once.
    let by_hand: Vec<String> =
        offers.iter().filter(|it| it.verb == Verb::Act).map(|it| it.label.clone()).collect();
    offers.retain(|offer| offer.verb != Verb::Fire || !by_hand.contains(&offer.label));
    offers
}

/// Returns the action that a verb's key takes on a target.
pub fn offer_for(view: &View<'_>, target: Target, verb: Verb) -> Option<Offer> {
    all_offers(view, target).into_iter().find(|offer| offer.verb == verb)
}

fn all_offers(view: &View<'_>, target: Target) -> Vec<Offer> {
    match target {
        Target::Message(id) => message_offers(view, id),
        Target::Node(node) => node_offers(view, node),
        Target::Link(link) => link_offers(view, link),
    }
}

/// Returns the actions available on a message. Empty if it is not in flight.
fn message_offers(view: &View<'_>, id: MsgId) -> Vec<Offer> {
    let Some(packet) = view.world.packet(id) else {
        return Vec::new();
    };
    let hold = if packet.is_held {
        offer(Verb::Hold, "offer-release", Event::Release(id))
    } else {
        offer(Verb::Hold, "offer-hold", Event::Hold(id))
    };
    vec![
        offer(Verb::Deliver, "offer-deliver", Event::Deliver(id)),
        offer(Verb::Drop, "offer-drop", Event::Drop(id)),
        offer(Verb::Duplicate, "offer-duplicate", Event::Duplicate(id)),
        hold,
    ]
}

/// Returns a node's local steps and timers, followed by its crash, or its restart and the loss of its disk.
fn node_offers(view: &View<'_>, node: NodeId) -> Vec<Offer> {
    let world = view.world;
    if world.hides(node) {
        return Vec::new();
    }
    let acts = world.offered_acts(node).chain(world.optional_acts(node));
    let mut offers: Vec<Offer> = acts.map(|act| act_offer(view, node, act)).collect();
    offers.extend(reconfiguration(view, node));
    offers.extend(buttons::direct_command(view, node));
    let timers = world.timers().iter().filter(|pending| pending.node == node);
    offers.extend(timers.map(|pending| timer_offer(view, node, pending.timer)));
    offers.push(if world.is_down(node) {
        offer(Verb::Crash, "offer-restart", Event::Restart(node))
    } else {
        offer(Verb::Crash, "offer-crash", Event::Crash(node))
    });
    if world.is_down(node)
        && crate::fields::field_rows(&view.notation(), world, node).iter().any(|row| row.is_stable)
    {
        offers.push(offer(Verb::Wipe, "offer-wipe", Event::Wipe(node)));
    }
    offers
}

/// Returns the action for the button on a node's card: the node's preferred step, or else any enabled step.
pub fn next_action(view: &View<'_>, node: NodeId) -> Option<Offer> {
    if view.is_secret {
        return None;
    }
    if view.world.is_down(node) {
        return Some(offer(Verb::Crash, "offer-restart", Event::Restart(node)));
    }
    let preferred = view.world.node(node).next_action(view.setup(), node);
    let act = view
        .world
        .offered_acts(node)
        .min_by_key(|&act| (Some(act) != preferred, matches!(act, Act::Prepare { .. })))?;
    Some(act_offer(view, node, act))
}

/// Returns the actions for the buttons on a node's card: its [`next_action`], and a timer that does something else.
pub fn card_offers(view: &View<'_>, node: NodeId) -> Vec<Offer> {
    let timer = card_timer(view, node);
    // A failure detector that would start phase 1 stands for that step.
    let is_covered = |offer: &Offer| {
        timer == Some(Timer::Detector) && matches!(offer.event, Event::Act(_, Act::Prepare { .. }))
    };
    let action = next_action(view, node).filter(|offer| !is_covered(offer));
    let action = action.or_else(|| reconfiguration(view, node).filter(|_| !view.is_secret));
    action.into_iter().chain(timer.map(|timer| timer_offer(view, node, timer))).collect()
}

fn card_timer(view: &View<'_>, node: NodeId) -> Option<Timer> {
    let world = view.world;
    let is_useful = |timer: &Timer| match timer {
        // A proposer's retry only prepares again.
        Timer::Retry => !world.acts(node).iter().any(|act| matches!(act, Act::Prepare { .. })),
        Timer::Detector => !world.node(node).leads() && !awaits_promises(world, node),
        Timer::Timeout | Timer::Heartbeat | Timer::Retransmit | Timer::Lease | Timer::Renewal => true,
    };
    let timers = world
        .timers()
        .iter()
        .filter(|pending| pending.node == node && !view.is_secret)
        .map(|pending| pending.timer);
    timers.filter(is_useful).min_by_key(|&timer| {
        // A leader's lease timer always runs, and would hide its other timers.
        let is_own_lease = timer.is_for_leases() && world.node(node).leads();
        let is_heartbeat = timer == Timer::Heartbeat && world.node(node).server().is_some();
        (timer == Timer::Detector, is_own_lease && !is_lease_in_the_way(world, node), is_heartbeat)
    })
}

/// Whether a leader is cut off from a server or has a rival, so that the end of its lease is worth offering.
fn is_lease_in_the_way(world: &World, leader: NodeId) -> bool {
    let is_cut = world.cuts().iter().any(|link| link.low == leader || link.high == leader);
    is_cut || world.is_deposed(leader)
}

/// Whether a server is a candidate whose prepares or promises are still on their way.
fn awaits_promises(world: &World, node: NodeId) -> bool {
    let candidate = world.node(node).server().filter(|server| server.is_candidate());
    let mut arriving = world.in_flight().iter().filter(|packet| !world.is_down(packet.to));
    candidate.is_some_and(|server| arriving.any(|packet| packet.message.ballot() == Some(server.round)))
}

/// Returns the request for the reconfiguration, if this server leads and has not had it.
fn reconfiguration(view: &View<'_>, node: NodeId) -> Option<Offer> {
    let command = depiction(view.setup()).reconfiguration(view, node)?;
    Some(offer(Verb::Act, "offer-reconfigure", Event::Request(node, command)))
}

fn timer_offer(view: &View<'_>, node: NodeId, timer: Timer) -> Offer {
    Offer { verb: Verb::Fire, label: timer_label(view, node, timer), event: Event::Fire(node, timer) }
}

/// Returns the value that a node would propose now. It is hidden while a question is open.
fn proposed_value(view: &View<'_>, node: NodeId) -> Option<String> {
    let (_, step) = view.world.step(&Event::Act(node, Act::SendAccept)).ok().filter(|_| !view.is_secret)?;
    let proposal = step.sent.iter().chain(&step.lost).find_map(|packet| packet.message.proposal())?;
    Some(abbreviated(proposal.value.as_str()))
}

fn act_offer(view: &View<'_>, node: NodeId, act: Act) -> Offer {
    let notation = view.notation();
    let command = view.world.node(node).act_value(view.setup(), node, act);
    let label = match act {
        Act::Ask
            if let Some(command) = &command
                && let Operation::Get(key) = operation_of(view.setup(), command) =>
        {
            say("offer-read", &[("key", key.into()), ("value", command.as_str().into())])
        }
        Act::Ask
        | Act::AskAt { .. }
        | Act::Propose { .. }
        | Act::Resend { .. }
        | Act::Execute { .. }
        | Act::Reply { .. } => {
            let value = command.as_ref().map_or_default(ToString::to_string);
            view.terms.say(&format!("offer-{}", act_key(act)), &[("value", value.into())])
        }
        Act::Prepare { round } => {
            let n = notation.ballot(protocol::Ballot { round, proposer: node });
            view.terms.say("offer-prepare", &[("n", n.into())])
        }
        Act::SendAccept => match proposed_value(view, node) {
            Some(value) => say("offer-propose-value", &[("value", value.into())]),
            None => view.terms.say("offer-send-accept", &[]),
        },
        Act::SendSuccess if view.setup().role(node) == Role::Server => say("offer-announce", &[]),
        Act::SendSuccess => say("offer-send-success", &[]),
        Act::SendCheck => say("offer-send-check", &[]),
        Act::Begin => say("offer-begin", &[]),
        Act::SendCommit => say("offer-send-commit", &[]),
        Act::SendAbort => say("offer-send-abort", &[]),
    };
    Offer { verb: Verb::Act, label, event: Event::Act(node, act) }
}

/// Returns the catalogue key suffix for a step that concerns one of several requests.
pub(crate) fn act_key(act: Act) -> &'static str {
    match act {
        Act::Propose { .. } => "propose",
        Act::Resend { .. } => "resend",
        Act::Execute { .. } => "execute",
        Act::Reply { .. } => "reply",
        _ => "ask",
    }
}

/// Returns the local steps that nodes can take, in the order of [`sim::World::progress`].
pub fn step_offers(view: &View<'_>) -> Vec<Offer> {
    let acts =
        view.world.setup().nodes().flat_map(|node| view.world.offered_acts(node).map(move |a| (node, a)));
    let describe = |event: &Event| crate::event_words(view.world, view.terms, event);
    acts.map(|(node, act)| Event::Act(node, act))
        .map(|event| Offer { verb: Verb::Act, label: describe(&event), event })
        .collect()
}

/// Returns the action that cuts or heals a link.
fn link_offers(view: &View<'_>, link: Link) -> Vec<Offer> {
    if view.world.cuts().contains(&link) {
        vec![offer(Verb::Cut, "offer-mend", Event::Mend(link))]
    } else {
        vec![offer(Verb::Cut, "offer-cut", Event::Cut(link))]
    }
}
