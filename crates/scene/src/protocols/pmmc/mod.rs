//! The display of Paxos Made Moderately Complex.

pub(crate) mod cards;
pub(crate) mod election_chart;

use super::{Achievement, Depiction, LogStyle, Pseudocode, Refusal, Samples, Style, Summary, Template};
use crate::stage::card::{CardBuilder, Line};
use protocol::pmmc::{Config, Rule};
use protocol::store::Application;
use protocol::synod::Adoption;
use protocol::{Cluster, NodeId, Role};
use sim::World;

impl Depiction for Config {
    fn offers_direct_commands(&self, world: &World, node: NodeId) -> bool {
        self.clients == 0 && world.setup().role(node) == Role::Replica && !world.is_down(node)
    }

    fn style(&self) -> Style {
        Style {
            summary: Summary::Slots,
            entries: Some(LogStyle::Ballots),
            has_self_messages: true,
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
            Role::Acceptor => (builder.acceptor_ballot(), Vec::new()),
            _ => unreachable!("this protocol has no {role:?}"),
        }
    }

    fn template(&self, samples: &Samples<'_>, role: Role) -> Template {
        let ballot = samples.ballot("grid-ballot");
        match role {
            Role::Client => {
                let lines =
                    vec![samples.value("card-waits-for"), Line::plain("m4:".to_owned(), "$4000".to_owned())];
                Template { headlines: Vec::new(), lines, rows: 2 }
            }
            Role::Replica => {
                let slots = text::say("card-slots", &[("in", "4".into()), ("out", "4".into())]);
                let state =
                    (self.application != Application::Nothing).then(|| samples.text("card-balance", "$400"));
                let lines = [Line::plain(String::new(), slots)].into_iter().chain(state).collect();
                Template { lines, ..Template::default() }
            }
            Role::Leader => Template {
                headlines: vec![samples.word("card-active")],
                lines: vec![ballot, samples.count("card-silence")],
                ..Template::default()
            },
            _ => Template { headlines: vec![ballot.text], ..Template::default() },
        }
    }

    fn pseudocode(&self) -> Pseudocode {
        Pseudocode::of(self.key())
    }

    fn achievement(&self, _: protocol::NodeId, rule: &protocol::Rule) -> Option<Achievement> {
        match <&Rule>::try_from(rule).ok()? {
            Rule::Adopted { .. } => Some(Achievement::Elected),
            Rule::Execute { .. } | Rule::Reconfigure { .. } | Rule::NoConfiguration { .. } => {
                Some(Achievement::Executed)
            }
            _ => None,
        }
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
