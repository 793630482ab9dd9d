//! The display of atomic commitment.

pub(crate) mod cards;

use super::{Depiction, Pseudocode, Refusal, Samples, Style, Summary, Template};
use crate::stage::card::{CardBuilder, Line};
use protocol::commit::{Config, Rule};
use protocol::{Cluster, Role};

impl Depiction for Config {
    fn style(&self) -> Style {
        Style {
            summary: Summary::Decision,
            entries: None,
            has_self_messages: true,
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

    fn template(&self, samples: &Samples<'_>, _: Role) -> Template {
        let state = samples.text("field-state", &text::state_word(protocol::NodeState::PreCommit));
        Template { headlines: Vec::new(), lines: vec![state, samples.count("field-yes-votes")], rows: 2 }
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
