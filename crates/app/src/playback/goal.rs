//! The stop conditions of the "run to" command.

use check::{judge, properties};
use lesson::Predicate;
use protocol::{MessageKind, Setup};
use scene::protocols::{Summary, depiction};
use sim::{Event, Step, World};
use text::{Arg, Notation, Terms, say};

/// A condition at which "run to" stops. Playback stops at the next step that makes it true.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Goal {
    /// A decision is made: a proposal is chosen or a transaction ends. In protocols that choose no values, a request is
    /// executed or a node becomes leader.
    Decision,
    /// A proposer enters another phase.
    Phase,
    /// A message of this kind is delivered.
    Message(MessageKind),
    /// A safety property that held before the step is violated.
    PropertyBreaks,
    /// This predicate on a node's state becomes true.
    Predicate(Predicate),
}

impl Goal {
    /// Whether this step reaches the goal.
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
                let holds = |property, world| !judge(property, world).is_violated();
                let mut all = properties(now.setup()).iter();
                all.any(|&property| !holds(property, now) && holds(property, before))
            }
            Goal::Predicate(predicate) => predicate.holds(now) && !predicate.holds(before),
        }
    }

    /// Returns a short label for the goal.
    pub fn words(&self, notation: &Notation<'_>) -> String {
        match self {
            Goal::Decision => say("goal-decision", &[]),
            Goal::Phase => say("goal-phase", &[]),
            Goal::Message(kind) => message_goal(notation, *kind),
            Goal::PropertyBreaks => say("goal-property", &[]),
            Goal::Predicate(predicate) => predicate.words(notation),
        }
    }

    /// Returns the labelled goals for a cluster, except those that need typed input.
    pub fn choices(setup: &Setup, terms: Terms) -> Vec<(Goal, String)> {
        let mut goals = vec![(Goal::Decision, say("goal-decision", &[]))];
        if chooses(setup) && setup.cluster().reports_phases() {
            goals.push((Goal::Phase, say("goal-phase", &[])));
        }
        goals.push((Goal::PropertyBreaks, say("goal-property", &[])));
        let message = |kind| (Goal::Message(kind), message_goal(&Notation { setup, terms }, kind));
        goals.extend(setup.cluster().kinds().into_iter().map(message));
        goals
    }
}

/// Whether the cluster's protocol chooses proposed values and describes them as chosen.
fn chooses(setup: &Setup) -> bool {
    setup.quorums().is_some() && setup.cluster().speaks_of_choices()
}

fn message_goal(notation: &Notation<'_>, kind: MessageKind) -> String {
    say("goal-message", &[("kind", Arg::from(notation.kind(kind)))])
}
