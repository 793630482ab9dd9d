//! The display of single-decree Paxos.

mod cards;
pub(crate) mod phases;
pub(crate) mod prospects;
pub(crate) mod reach;
pub(crate) mod specification;
pub(crate) mod state;

use super::{Depiction, Pseudocode, Refusal, Style, Summary};
use crate::stage::card::{CardBuilder, Line};
use protocol::synod::{Adoption, Config, Layout, Learning, Rule};
use protocol::{Cluster, MessageKind, Role};

impl Depiction for Config {
    fn style(&self) -> Style {
        let is_apart = self.layout == Layout::Apart;
        Style {
            summary: Summary::Value,
            entries: None,
            has_self_messages: true,
            adopts_reports: self.adoption != Adoption::Own,
            has_routine_steps: false,
            served_key: None,
            learner_message: (is_apart && !self.learners.is_empty()).then_some(match self.learning {
                Learning::Direct => MessageKind::Accepted,
                Learning::ViaProposer => MessageKind::Success,
            }),
            breaks_agreement: is_apart.then_some(breaks_agreement),
        }
    }

    fn card(&self, builder: &CardBuilder<'_>, role: Role) -> (String, Vec<Line>) {
        match role {
            Role::Proposer => (builder.wants(), builder.proposer_lines()),
            Role::Acceptor => (String::new(), builder.acceptor_lines()),
            Role::Learner => (String::new(), builder.learner_lines()),
            Role::Server => (builder.server_headline(), builder.server_lines()),
            _ => unreachable!("this protocol has no {role:?}"),
        }
    }

    fn paxos(&self) -> Option<&Config> {
        Some(self)
    }

    fn has_phases(&self) -> bool {
        true
    }

    fn pseudocode(&self) -> Pseudocode {
        Pseudocode::of(self.key())
    }

    fn refusal(&self, rule: &protocol::Rule) -> Option<Refusal> {
        match <&Rule>::try_from(rule).ok()? {
            Rule::IgnorePrepare { .. }
            | Rule::RejectPrepare { .. }
            | Rule::IgnoreAccept { .. }
            | Rule::RejectAccept { .. } => Some(Refusal::Outranked),
            Rule::StalePromise { .. } | Rule::StaleAccepted { .. } | Rule::StaleRejection { .. } => {
                Some(Refusal::Stale)
            }
            Rule::LatePromise { .. } => Some(Refusal::Late),
            Rule::RepeatedPromise { .. } | Rule::RepeatedAccepted { .. } => Some(Refusal::Duplicate),
            _ => None,
        }
    }
}

fn breaks_agreement(key: &str, from: &str, to: &str) -> bool {
    // Rule variants of single-decree Paxos that are safe when proposers share no ballots, according to the searches in
    // `check/experiments.rs`.
    const HARMLESS: [&str; 2] = ["keeps-highest", "promised"];
    Config::rule_options(key).first() == Some(&from) && !HARMLESS.contains(&to)
}
