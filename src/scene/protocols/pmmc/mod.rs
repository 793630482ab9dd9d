//! The display of Paxos Made Moderately Complex.

pub(crate) mod cards;
pub(crate) mod election_chart;

use super::{Depiction, LogStyle, Pseudocode, Refusal, Style, Summary, TextSize};
use crate::protocol::pmmc::{Config, ElectionPolicy, Rule};
use crate::protocol::store::Application;
use crate::protocol::synod::Adoption;
use crate::protocol::{self, Cluster, FieldKey, Role};
use crate::scene::stage::card::{CardBuilder, Line};

impl Depiction for Config {
    fn style(&self) -> Style {
        Style {
            summary: Summary::Slots,
            entries: Some(LogStyle::Ballots),
            has_self_messages: true,
            has_acceptor_legend: false,
            adopts_reports: self.adoption == Adoption::Highest,
            has_routine_steps: true,
            served_key: Some("costs-commands"),
            learner_message: None,
            breaks_agreement: None,
        }
    }

    fn card(&self, builder: &CardBuilder<'_>, role: Role) -> (String, Vec<Line>) {
        match role {
            Role::Client => (String::new(), builder.client_lines()),
            Role::Replica => (String::new(), builder.log_lines()),
            Role::Leader => (builder.leader_status(), builder.leader_lines()),
            Role::Acceptor => {
                (String::new(), builder.labelled(FieldKey::Promised, "grid-ballot").into_iter().collect())
            }
            _ => unreachable!("this protocol has no {role:?}"),
        }
    }

    fn text_size(&self, role: Role, _: f32) -> TextSize {
        match role {
            Role::Client => TextSize { wide: 92.0, narrow: 72.0, lines: 2 },
            Role::Replica => TextSize {
                wide: 88.0,
                narrow: 76.0,
                lines: 1 + u8::from(self.application != Application::Nothing),
            },
            Role::Leader => TextSize {
                wide: 94.0,
                narrow: 62.0,
                lines: 2 + u8::from(self.office == ElectionPolicy::Ping),
            },
            Role::Acceptor => TextSize { wide: 72.0, narrow: 44.0, lines: 1 },
            _ => unreachable!("this protocol has no {role:?}"),
        }
    }

    fn pseudocode(&self) -> Pseudocode {
        Pseudocode::of(self.key())
    }

    fn refusal(&self, rule: &protocol::Rule) -> Option<Refusal> {
        match <&Rule>::try_from(rule).ok()? {
            Rule::KeepBallot { .. } | Rule::RefusePvalue { .. } => Some(Refusal::Outranked),
            Rule::LatePong { .. }
            | Rule::ScoutGone { .. }
            | Rule::CommanderGone { .. }
            | Rule::KnowCollected { .. } => Some(Refusal::Late),
            Rule::KnowProposal { .. } => Some(Refusal::Duplicate),
            Rule::SlotTaken { .. } => Some(Refusal::Taken),
            Rule::RefuseUnadopted { .. } => Some(Refusal::NotAdopted),
            Rule::LowerP2b { .. } => Some(Refusal::Stale),
            _ => None,
        }
    }
}
