//! The display of the replicated bank account.

use super::{Achievement, Depiction, LogStyle, Pseudocode, Refusal, Samples, Style, Summary, Template};
use crate::stage::card::{CardBuilder, Line};
use protocol::bank::{Config, Order, Rule};
use protocol::{Cluster, FieldKey, Role};

impl Depiction for Config {
    fn style(&self) -> Style {
        Style {
            summary: Summary::Value,
            entries: Some(LogStyle::Requests),
            has_self_messages: true,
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

    fn template(&self, samples: &Samples<'_>, _: Role) -> Template {
        Template { lines: vec![samples.text("card-balance", "$4000")], ..Template::default() }
    }

    fn pseudocode(&self) -> Pseudocode {
        if self.order == Order::Arrival {
            Pseudocode { title_key: Some("rules-bank-arrival"), ..Pseudocode::of("bank-arrival") }
        } else {
            Pseudocode::of(self.key())
        }
    }

    fn achievement(&self, _: protocol::NodeId, rule: &protocol::Rule) -> Option<Achievement> {
        let executes =
            matches!(rule.try_into(), Ok(&Rule::ExecuteCommand { .. } | &Rule::RefuseWithdrawal { .. }));
        executes.then_some(Achievement::Executed)
    }

    fn refusal(&self, rule: &protocol::Rule) -> Option<Refusal> {
        match <&Rule>::try_from(rule).ok()? {
            Rule::KnowEntry { .. } => Some(Refusal::Duplicate),
            _ => None,
        }
    }
}
