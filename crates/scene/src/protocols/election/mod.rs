//! The display of leader election.

use super::{Achievement, Depiction, Pseudocode, Refusal, Samples, Style, Summary, Template};
use crate::stage::card::{CardBuilder, Line};
use protocol::election::{Config, Drives, ElectionRule, Rule};
use protocol::{Cluster, Role, synod};

impl Depiction for Config {
    fn style(&self) -> Style {
        Style {
            summary: Summary::Leader,
            entries: None,
            has_self_messages: true,
            adopts_reports: self.paxos.style().adopts_reports,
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
        Template {
            headlines: vec![samples.word("card-leads")],
            lines: vec![samples.count("card-silence")],
            rows: 1,
        }
    }

    fn paxos(&self) -> Option<&synod::Config> {
        (self.drives == Drives::Paxos).then_some(&self.paxos)
    }

    fn pseudocode(&self) -> Pseudocode {
        Pseudocode {
            appendix: (self.drives == Drives::Paxos).then_some("attempt-4-continued"),
            ..Pseudocode::of(self.key())
        }
    }

    fn achievement(&self, _: protocol::NodeId, rule: &protocol::Rule) -> Option<Achievement> {
        matches!(rule.try_into(), Ok(&Rule::Election(ElectionRule::Elect { .. })))
            .then_some(Achievement::Elected)
    }

    fn refusal(&self, rule: &protocol::Rule) -> Option<Refusal> {
        match <&Rule>::try_from(rule).ok()? {
            Rule::Paxos(rule) => self.paxos.refusal(&rule.clone().into()),
            Rule::Election(_) => None,
        }
    }
}
