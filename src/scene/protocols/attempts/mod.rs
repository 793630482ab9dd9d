//! The display of the early consensus attempts, which have no ballots.

use super::{Depiction, Pseudocode, Refusal, Style, Summary, TextSize};
use crate::protocol::attempts::{Config, Rule};
use crate::protocol::{self, Cluster, Role};
use crate::scene::stage::card::{CardBuilder, Line};

impl Depiction for Config {
    fn style(&self) -> Style {
        Style {
            summary: Summary::Value,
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

    fn card(&self, builder: &CardBuilder<'_>, _: Role) -> (String, Vec<Line>) {
        (builder.server_headline(), builder.server_lines())
    }

    fn text_size(&self, _: Role, value: f32) -> TextSize {
        TextSize { wide: 112.0 + value, narrow: 76.0 + value, lines: 3 }
    }

    fn pseudocode(&self) -> Pseudocode {
        Pseudocode::of(self.key())
    }

    fn refusal(&self, rule: &protocol::Rule) -> Option<Refusal> {
        match <&Rule>::try_from(rule).ok()? {
            Rule::IdleAcceptance { .. } => Some(Refusal::Stale),
            Rule::LateAnswer { .. } => Some(Refusal::Late),
            Rule::KeepFirst { .. } => Some(Refusal::Taken),
            _ => None,
        }
    }
}
