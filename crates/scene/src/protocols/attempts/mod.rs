//! The display of the early consensus attempts, which have no ballots.

use super::{Depiction, Pseudocode, Refusal, Samples, Style, Summary, Template};
use crate::stage::card::{CardBuilder, Line};
use protocol::attempts::{Config, Rule};
use protocol::{Cluster, Role};

impl Depiction for Config {
    fn style(&self) -> Style {
        Style {
            summary: Summary::Value,
            entries: None,
            has_self_messages: true,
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

    fn template(&self, samples: &Samples<'_>, _: Role) -> Template {
        let lines = vec![
            samples.count("card-checks"),
            samples.counted(samples.value("card-votes-for")),
            samples.value("card-accepted"),
        ];
        Template { headlines: vec![samples.word("card-wants")], lines, rows: 2 }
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
