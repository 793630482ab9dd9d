//! The display of atomic commitment.

pub(crate) mod cards;

use super::{Depiction, Pseudocode, Refusal, Style, Summary, TextSize};
use crate::protocol::commit::{Config, Rule};
use crate::protocol::{self, Cluster, Role};
use crate::scene::stage::card::{CardBuilder, Line};

impl Depiction for Config {
    fn style(&self) -> Style {
        Style {
            summary: Summary::Decision,
            entries: None,
            has_self_messages: true,
            has_acceptor_legend: false,
            adopts_reports: false,
            has_routine_steps: false,
            served_key: None,
            learner_message: None,
            breaks_agreement: None,
        }
    }

    fn card(&self, builder: &CardBuilder<'_>, role: Role) -> (String, Vec<Line>) {
        match role {
            Role::Coordinator => (String::new(), builder.coordinator_lines()),
            Role::Participant => (String::new(), builder.participant_lines()),
            _ => unreachable!("this protocol has no {role:?}"),
        }
    }

    fn text_size(&self, _: Role, _: f32) -> TextSize {
        TextSize { wide: 140.0, narrow: 100.0, lines: 2 }
    }

    fn pseudocode(&self) -> Pseudocode {
        if self.has_termination() {
            Pseudocode { title_key: Some("rules-termination"), ..Pseudocode::of("three-phase-termination") }
        } else {
            Pseudocode::of(self.key())
        }
    }

    fn refusal(&self, rule: &protocol::Rule) -> Option<Refusal> {
        match <&Rule>::try_from(rule).ok()? {
            Rule::StaleAnswer { .. } => Some(Refusal::Stale),
            Rule::LateVote { .. }
            | Rule::LateAck { .. }
            | Rule::IgnorePreCommit { .. }
            | Rule::KeepDecision { .. } => Some(Refusal::Late),
            _ => None,
        }
    }
}
