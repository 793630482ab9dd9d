//! The display of leader election.

use super::{Depiction, Pseudocode, Refusal, Style, Summary, TextSize};
use crate::protocol::election::{Config, Drives, Rule};
use crate::protocol::{self, Cluster, Role};
use crate::scene::stage::card::{CardBuilder, Line};

impl Depiction for Config {
    fn style(&self) -> Style {
        Style {
            summary: Summary::Leader,
            entries: None,
            has_self_messages: true,
            has_acceptor_legend: false,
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

    fn text_size(&self, _: Role, value: f32) -> TextSize {
        match self.drives {
            Drives::Nothing => TextSize { wide: 100.0, narrow: 80.0, lines: 1 },
            Drives::Paxos => TextSize { wide: 112.0 + value, narrow: 76.0 + value, lines: 4 },
        }
    }

    fn pseudocode(&self) -> Pseudocode {
        Pseudocode {
            appendix: (self.drives == Drives::Paxos).then_some("attempt-4-continued"),
            ..Pseudocode::of(self.key())
        }
    }

    fn refusal(&self, rule: &protocol::Rule) -> Option<Refusal> {
        match <&Rule>::try_from(rule).ok()? {
            Rule::Paxos(rule) => self.paxos.refusal(&rule.clone().into()),
            Rule::Election(_) => None,
        }
    }
}
