//! The stop conditions of the "run to" command.

use crate::check::{judge, properties};
use crate::lesson::Predicate;
use crate::protocol::{MessageKind, Setup};
use crate::scene::protocols::{Summary, depiction};
use crate::sim::{Event, Step, World};
use crate::text::{Arg, Notation, Terms, say};

/// What a run can be run to. It is always the next moment at which it becomes so.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Goal {
    /// Something is decided: a proposal becomes chosen, a transaction ends, or where nothing is chosen a request is
    /// executed or somebody steps up as leader.
    Decision,
    /// A proposer enters another phase.
    Phase,
    /// A message of this kind is delivered.
    Message(MessageKind),
    /// A safety property breaks that held before.
    PropertyBreaks,
    /// This becomes true of a node's state.
    Predicate(Predicate),
}

impl Goal {
    /// Whether a step leads to it.
    pub fn is_reached(&self, before: &World, step: &Step, now: &World) -> bool {
        match self {
            Goal::Decision if chooses(now.setup()) => step.chosen > 0,
            Goal::Decision => {
                let is_new_leader = |node| now.leaders().contains(node) && !before.leaders().contains(node);
                now.ledger().decisions.len() > before.ledger().decisions.len()
                    || now.served() > before.served()
                    || depiction(now.setup()).style().summary == Summary::Leader
                        && now.setup().nodes().any(is_new_leader)
            }
            Goal::Phase => {
                now.setup().nodes().any(|node| now.node(node).phase() != before.node(node).phase())
            }
            Goal::Message(kind) => {
                let arrived = step.consumed.as_ref().filter(|_| matches!(step.event, Event::Deliver(_)));
                arrived.is_some_and(|packet| packet.message.kind() == *kind)
            }
            Goal::PropertyBreaks => {
                let holds = |property, world| judge(property, world).holds();
                let mut all = properties(now.setup()).iter();
                all.any(|&property| !holds(property, now) && holds(property, before))
            }
            Goal::Predicate(predicate) => predicate.holds(now) && !predicate.holds(before),
        }
    }

    /// The goal in a few words.
    pub fn words(&self, notation: &Notation<'_>) -> String {
        match self {
            Goal::Decision => say("goal-decision", &[]),
            Goal::Phase => say("goal-phase", &[]),
            Goal::Message(kind) => message_goal(notation.terms, *kind),
            Goal::PropertyBreaks => say("goal-property", &[]),
            Goal::Predicate(predicate) => predicate.words(notation),
        }
    }

    /// The goals that can be chosen in a cluster, with their words: those that need nothing to be typed.
    pub fn choices(setup: &Setup, terms: Terms) -> Vec<(Goal, String)> {
        let mut goals = vec![(Goal::Decision, say("goal-decision", &[]))];
        if chooses(setup) {
            goals.push((Goal::Phase, say("goal-phase", &[])));
        }
        goals.push((Goal::PropertyBreaks, say("goal-property", &[])));
        let message = |kind| (Goal::Message(kind), message_goal(terms, kind));
        goals.extend(setup.cluster().kinds().into_iter().map(message));
        goals
    }
}

/// Whether something is proposed and chosen in a cluster, and said to be.
fn chooses(setup: &Setup) -> bool {
    setup.quorums().is_some() && setup.cluster().speaks_of_choices()
}

fn message_goal(terms: Terms, kind: MessageKind) -> String {
    say("goal-message", &[("kind", Arg::from(terms.kind(kind)))])
}
