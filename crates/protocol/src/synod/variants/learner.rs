//! Learners that depart from Paxos.

use crate::synod::{Config, Learner, Message, Out};
use crate::{Bug, NodeId};

/// Counts a vote (*Paxos Made Simple* §2.3), with the deliberate bug that takes one vote for a quorum.
pub fn on_message(learner: &mut Learner, config: &Config, from: NodeId, message: &Message, out: &mut Out) {
    let had_learned = learner.learned.is_some();
    learner.on_message(&super::for_learning(config), from, message, out);
    let learns_from_votes =
        !had_learned && learner.learned.is_some() && matches!(message, Message::Accepted(_));
    if learns_from_votes && !learner.votes.values().any(|&voters| config.chooses(voters)) {
        out.bug(Bug::LearnsEarly);
    }
}
