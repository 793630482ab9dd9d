//! The "What does it know?" panel: a node's local knowledge.
//!
//! A node knows its own actions and the last message it received from each other node. It knows that a value is chosen
//! only if it was told so or can count a quorum of acceptances. A crash erases everything but stable storage.
//!
//! This is less than its causal past (`sim::Causality`), which includes everything it could have been told.

use crate::protocol::{Ballot, Content, Map, Message, MessageKind, NodeId, NodeSet, Setup};
use crate::scene::View;
use crate::sim::{Choice, Event, History, Packet, Step};
use crate::text::Terms;

/// The kinds of messages that answer another one, and so tell that it has arrived.
const ANSWERS: [MessageKind; 9] = [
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

/// What one node can know at a moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Knowledge {
    /// The node that is asked.
    pub knower: NodeId,
    /// For each node, the last message of it that the asked one has received and not forgotten.
    heard: Vec<Option<String>>,
    /// For each step up to now, whether it knows of it. What happens at no node, such as a loss or a cut, nobody does.
    steps: Vec<bool>,
    /// The steps that made a proposal chosen, of which it was told, or can count the acceptances.
    choices: Vec<usize>,
    /// Whether it can know of all that is chosen.
    pub knows_chosen: bool,
}

impl Knowledge {
    /// What a node can know at a history's cursor. Messages are told in a deck's words.
    pub fn of(history: &History, knower: NodeId, terms: Terms) -> Self {
        let world = history.world();
        let setup = world.setup();
        let notation = View::of(history, terms).notation();
        let line = &history.line()[..=history.position()];
        let run: Vec<&Step> = line.iter().filter_map(|&id| history.moment(id).step.as_deref()).collect();
        let mut sent_at = Map::default();
        let mut known = Knowledge {
            knower,
            heard: vec![None; setup.size()],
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
            known.heard[packet.from.index()] = Some(notation.message(&packet.message));
            received.push(packet);
            let cause = sent_at.get(&packet.id).copied();
            if let Some(cause) = cause.filter(|&cause| tells_cause(packet, run[cause])) {
                known.steps[cause + 1] = true;
            }
        }
        for choice in world.ledger().chosen.iter() {
            let has_accepted = world.ledger().acceptors_of(setup, choice).contains(knower);
            if is_told(setup, &received, choice, has_accepted.then_some(knower)) {
                known.choices.push(choice.step as usize);
            }
        }
        known.knows_chosen = known.choices.len() == world.ledger().chosen.len();
        known
    }

    /// A crash: what a node keeps on stable storage is its own state, and nothing of others.
    fn forget(&mut self) {
        self.heard.fill(None);
        self.steps.fill(false);
    }

    /// What another node told it last.
    pub fn heard(&self, node: NodeId) -> Option<&str> {
        self.heard[node.index()].as_deref()
    }

    /// Whether it knows of this step; of those to come it can't.
    pub fn knows_step(&self, step: usize) -> bool {
        self.steps.get(step) == Some(&true)
    }

    /// Whether it knows of the step that is looked at.
    pub fn knows_now(&self) -> bool {
        self.steps.last() == Some(&true)
    }

    /// Whether it can know that this step chose a value.
    pub fn knows_choice(&self, step: usize) -> bool {
        self.choices.contains(&step)
    }
}

/// Whether a message tells of the step that sent it: somebody did so unasked, or answers what has arrived. Of all else the
/// receiver does not know what made the sender do it.
fn tells_cause(packet: &Packet, cause: &Step) -> bool {
    cause.consumed.is_none() || ANSWERS.contains(&packet.message.kind())
}

/// Whether who received these messages can know of a choice: it was told, or can count a quorum of acceptances, maybe with
/// its own.
fn is_told(setup: &Setup, received: &[&Packet], choice: &Choice, own: Option<NodeId>) -> bool {
    let accepted = received.iter().filter(|packet| tells_acceptance(setup, &packet.message, choice));
    let accepted: NodeSet = accepted.map(|packet| packet.from).chain(own).collect();
    setup.chooses(accepted) || received.iter().any(|packet| tells_choice(&packet.message, choice))
}

/// Whether a message says that its sender has accepted what was chosen.
fn tells_acceptance(setup: &Setup, message: &Message, choice: &Choice) -> bool {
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

/// Whether a message says that this was chosen.
fn tells_choice(message: &Message, choice: &Choice) -> bool {
    let value = message.proposal().map(|proposal| &proposal.value).or(message.request());
    matches!(message.kind(), MessageKind::Success | MessageKind::Commit | MessageKind::Reply)
        && value.is_none_or(|value| *value == choice.proposal.value)
        && message.index().is_none_or(|index| Some(index) == choice.slot)
}
