//! The display of Raft.

pub mod comparison;
mod differences;
pub(crate) mod reach;

use super::{Achievement, Depiction, LogStyle, Pseudocode, Refusal, Samples, Style, Summary, Template};
use crate::stage::card::{CardBuilder, Line};
use crate::stage::refusals::Ground;
use protocol::raft::{Config, KEY, Rule};
use protocol::{FieldKey, FieldValue, NodeId, Phase, Role};
use sim::World;
use text::say;

impl Depiction for Config {
    fn style(&self) -> Style {
        Style {
            summary: Summary::Value,
            entries: Some(LogStyle::Terms),
            has_self_messages: false,
            adopts_reports: false,
            has_routine_steps: false,
            served_key: Some("costs-served"),
            learner_message: None,
            breaks_agreement: None,
        }
    }

    fn card(&self, builder: &CardBuilder<'_>, role: Role) -> (String, Vec<Line>) {
        let if_set = |key, label| match builder.field(key)? {
            FieldValue::Value(None) | FieldValue::Nodes(None) => None,
            _ => builder.labelled(key, label),
        };
        if role == Role::Client {
            let lines =
                [if_set(FieldKey::WaitsFor, "card-waits-for"), if_set(FieldKey::Results, "card-answered")];
            return (String::new(), lines.into_iter().flatten().collect());
        }
        let phase = builder.view.world.node(builder.node).phase();
        let election = match phase {
            Phase::Idle => if_set(FieldKey::Vote, "card-voted-for"),
            Phase::Preparing => if_set(FieldKey::Promises, "card-promises"),
            Phase::Accepting | Phase::Chosen => None,
        };
        let commit = if_set(FieldKey::Commits, "card-commit").filter(|_| !builder.view.is_secret);
        let headline = match phase {
            Phase::Idle => String::new(),
            _ if builder.view.world.is_deposed(builder.node) => say("card-deposed", &[]),
            _ => builder.view.notation().phase(phase),
        };
        (headline, [if_set(FieldKey::Round, "card-round"), commit, election].into_iter().flatten().collect())
    }

    fn template(&self, samples: &Samples<'_>, role: Role) -> Template {
        if role == Role::Client {
            return samples.client();
        }
        Template {
            headlines: vec![samples.word("card-candidate"), samples.word("card-deposed")],
            lines: vec![
                samples.text("card-round", "400"),
                samples.text("card-commit", "400"),
                samples.count("card-promises"),
            ],
            ..Template::default()
        }
    }

    fn pseudocode(&self) -> Pseudocode {
        Pseudocode::of(KEY)
    }

    fn rule_card(&self) -> super::RuleCard {
        &[
            ("rulecard-raft-election", &["start", "vote", "win"]),
            ("rulecard-raft-leader", &["append", "repair", "commit"]),
            ("rulecard-raft-follower", &["check", "store"]),
            ("rulecard-raft-all", &["term", "apply", "storage"]),
        ]
    }

    fn achievement(&self, node: protocol::NodeId, rule: &protocol::Rule) -> Option<Achievement> {
        let vote = |round, proposer| Achievement::Promised(protocol::Ballot { round, proposer });
        match Rule::of(rule)? {
            Rule::StartElection { term } => Some(vote(*term, node)),
            Rule::GrantVote { candidate, term } => Some(vote(*term, *candidate)),
            Rule::AppendCommand { value, index: slot, .. } | Rule::StoreEntries { value, last: slot, .. } => {
                Some(Achievement::Stored { slot: *slot, value: value.clone() })
            }
            Rule::BecomeLeader { .. } => Some(Achievement::Elected),
            Rule::Apply { .. } => Some(Achievement::Executed),
            _ => None,
        }
    }

    fn promises_report(&self) -> bool {
        false
    }

    fn repeats_votes(&self) -> bool {
        true
    }

    fn refusal(&self, rule: &protocol::Rule) -> Option<Refusal> {
        match Rule::of(rule)? {
            Rule::RejectOldTerm { own, .. } => Some(Refusal::Explained(Ground::Term(*own))),
            Rule::AlreadyVoted { .. } => Some(Refusal::Explained(Ground::Promise)),
            Rule::OlderLog { .. }
            | Rule::ShorterLog { .. }
            | Rule::MissingEntry { .. }
            | Rule::OtherEntry { .. } => Some(Refusal::Explained(Ground::Log)),
            Rule::KnowNoLeader { .. } => Some(Refusal::Explained(Ground::Other)),
            Rule::IgnoreOldReply { .. } => Some(Refusal::Stale),
            Rule::IgnoreLateReply { .. } => Some(Refusal::Late),
            Rule::KnowCommand { .. } => Some(Refusal::Duplicate),
            _ => None,
        }
    }

    fn is_aftereffect(&self, rule: &protocol::Rule) -> bool {
        ["raft-apply", "raft-answer", "raft-ignore-late-reply"].contains(&rule.key())
    }

    fn is_step_down(&self, rule: &protocol::Rule) -> bool {
        matches!(Rule::of(rule), Some(Rule::StepDown { .. }))
    }

    fn offers_direct_commands(&self, world: &World, node: NodeId) -> bool {
        world.node(node).leads()
    }
}
