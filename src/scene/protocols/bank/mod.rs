//! The display of the replicated bank account.

use super::{Depiction, LogStyle, Pseudocode, Refusal, Style, Summary, TextSize};
use crate::protocol::bank::{Config, Order, Rule};
use crate::protocol::{self, Cluster, FieldKey, Role};
use crate::scene::stage::card::{CardBuilder, Line};

impl Depiction for Config {
    fn style(&self) -> Style {
        Style {
            summary: Summary::Value,
            entries: Some(LogStyle::Requests),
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
        (String::new(), builder.labelled(FieldKey::Balance, "card-balance").into_iter().collect())
    }

    fn text_size(&self, _: Role, _: f32) -> TextSize {
        TextSize { wide: 100.0, narrow: 90.0, lines: 1 }
    }

    fn pseudocode(&self) -> Pseudocode {
        if self.order == Order::Arrival {
            Pseudocode { title_key: Some("rules-bank-arrival"), ..Pseudocode::of("bank-arrival") }
        } else {
            Pseudocode::of(self.key())
        }
    }

    fn refusal(&self, rule: &protocol::Rule) -> Option<Refusal> {
        match <&Rule>::try_from(rule).ok()? {
            Rule::KnowEntry { .. } => Some(Refusal::Duplicate),
            _ => None,
        }
    }
}
