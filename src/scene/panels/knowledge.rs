//! The "What does it know?" panel: a node's local knowledge.
//!
//! A node knows its own actions and the last message it received from each other node. It knows that a value is chosen
//! only if a message reported the choice or it can count a quorum of acceptances. A crash erases everything but stable
//! storage.
//!
//! This is less than its causal past (`sim::Causality`), which includes every event that could have influenced it.

use crate::protocol::{Ballot, Content, Map, Message, MessageKind, NodeId, NodeSet, Setup};
use crate::scene::View;
use crate::sim::{Choice, Event, History, Packet, Step};
use crate::text::Terms;

/// The kinds of messages that are replies, and therefore prove that the request arrived.
const REPLIES: [MessageKind; 9] = [
    MessageKind::Promise,
    MessageKind::Accepted,
    MessageKind::Reject,
    MessageKind::Found,
    MessageKind::Vote,
    MessageKind::Ack,
    MessageKind::State,
    MessageKind::Learn,
    MessageKind::Reply,
];

/// The local knowledge of one node at a moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Knowledge {
    /// The node whose knowledge this is.
    pub knower: NodeId,
    /// The last message received from each node since this node last crashed.
    last_received: Vec<Option<String>>,
    /// Whether the node knows about each step so far. No node knows about network events, such as a loss or a cut.
    steps: Vec<bool>,
    /// The steps that chose a proposal, limited to the choices that the node has learned of or can infer from a quorum.
    choices: Vec<usize>,
    /// Whether the node knows about every choice.
    pub knows_chosen: bool,
}

impl Knowledge {
    /// Computes a node's knowledge at a history's cursor. Messages are formatted with `terms`.
    pub fn of(history: &History, knower: NodeId, terms: Terms) -> Self {
        let world = history.world();
        let setup = world.setup();
        let notation = View::of(history, terms).notation();
        let line = &history.line()[..=history.position()];
        let run: Vec<&Step> = line.iter().filter_map(|&id| history.moment(id).step.as_deref()).collect();
        let mut sent_at = Map::default();
        let mut known = Knowledge {
            knower,
            last_received: vec![None; setup.size()],
            steps: vec![true],
            choices: Vec::new(),
            knows_chosen: true,
        };
        let mut received: Vec<&Packet> = Vec::new();
        for (index, step) in run.iter().enumerate() {
            if step.event == Event::Crash(knower) {
                known.forget();
                received.clear();
            }
            for packet in &step.sent {
                // A duplicate refers to the step that sent the original. Messages in the initial state have no such
                // step.
                let cause = packet.copy_of.map_or(Some(index), |original| sent_at.get(&original).copied());
                cause.map(|cause| sent_at.insert(packet.id, cause));
            }
            let is_own = step.place() == Some(knower);
            known.steps.push(is_own);
            let Some(packet) = step.consumed.as_ref().filter(|_| is_own) else { continue };
            known.last_received[packet.from.index()] = Some(notation.describe(&packet.message));
            received.push(packet);
            let cause = sent_at.get(&packet.id).copied();
            if let Some(cause) = cause.filter(|&cause| reveals_cause(packet, run[cause])) {
                known.steps[cause + 1] = true;
            }
        }
        for choice in world.ledger().chosen.iter() {
            let has_accepted = world.ledger().acceptors_of(setup, choice).contains(knower);
            let has_learned =
                choice.slot.is_some_and(|slot| world.node(knower).knows_decision(setup, knower, slot));
            if has_learned || proves_choice(setup, &received, choice, has_accepted.then_some(knower)) {
                known.choices.push(choice.step as usize);
            }
        }
        known.knows_chosen = known.choices.len() == world.ledger().chosen.len();
        known
    }

    /// Clears the knowledge after a crash. Stable storage holds only the node's own state.
    fn forget(&mut self) {
        self.last_received.fill(None);
        self.steps.fill(false);
    }

    /// Returns the last message received from `node`.
    pub fn heard(&self, node: NodeId) -> Option<&str> {
        self.last_received[node.index()].as_deref()
    }

    /// Whether the node knows about this step. Always false for future steps.
    pub fn knows_step(&self, step: usize) -> bool {
        self.steps.get(step) == Some(&true)
    }

    /// Whether the node knows about the step at the cursor.
    pub fn knows_now(&self) -> bool {
        self.steps.last() == Some(&true)
    }

    /// Whether the node knows that this step chose a value.
    pub fn knows_choice(&self, step: usize) -> bool {
        self.choices.contains(&step)
    }
}

/// Whether a message reveals the step that sent it. It does if that step was spontaneous or if the message is a reply.
/// Otherwise the receiver cannot know what triggered it.
fn reveals_cause(packet: &Packet, cause: &Step) -> bool {
    cause.consumed.is_none() || REPLIES.contains(&packet.message.kind())
}

/// Whether the received messages prove a choice: one reports it, or they show a quorum of acceptances, which may
/// include the node's own.
fn proves_choice(setup: &Setup, received: &[&Packet], choice: &Choice, own: Option<NodeId>) -> bool {
    let accepted = received.iter().filter(|packet| reports_acceptance(setup, &packet.message, choice));
    let accepted: NodeSet = accepted.map(|packet| packet.from).chain(own).collect();
    setup.chooses(accepted) || received.iter().any(|packet| reports_choice(&packet.message, choice))
}

/// Whether a message reports that its sender accepted the chosen proposal.
fn reports_acceptance(setup: &Setup, message: &Message, choice: &Choice) -> bool {
    let numbering = setup.numbering();
    let is_same = |ballot: Ballot| numbering.canonical(ballot) == numbering.canonical(choice.proposal.ballot);
    match (message.kind(), message.content()) {
        (_, Content::Report(_, reported)) => reported.is_some_and(|reported| is_same(reported.ballot)),
        (_, Content::Reports(_, reported)) => {
            reported.iter().any(|&(slot, ballot, _)| Some(slot) == choice.slot && is_same(ballot))
        }
        (MessageKind::Accepted | MessageKind::Learn, _) => {
            message.index() == choice.slot && message.ballot().is_none_or(is_same)
        }
        _ => false,
    }
}

/// Whether a message reports this choice.
fn reports_choice(message: &Message, choice: &Choice) -> bool {
    let value = message.proposal().map(|proposal| &proposal.value).or(message.request());
    matches!(message.kind(), MessageKind::Success | MessageKind::Commit | MessageKind::Reply)
        && value.is_none_or(|value| *value == choice.proposal.value)
        && message.index().is_none_or(|index| Some(index) == choice.slot)
}
