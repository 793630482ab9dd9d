//! The display of the ladder from a single server to Multi-Paxos.

pub(crate) mod cards;
pub(crate) mod neighbour;
pub(crate) mod reach;
pub(crate) mod rungs;

use super::{
    Achievement, ChangeOfMembers, Depiction, LogStyle, Pseudocode, Refusal, Samples, Style, Summary, Template,
};
use crate::View;
use crate::stage::card::{CardBuilder, Line};
use crate::stage::refusals::Ground;
use protocol::ladder::textbook::{RECONFIGURE, Reads};
use protocol::ladder::{Config, Rule};
use protocol::{Cluster, Context, NodeId, NodeState, Role, Value};
use sim::World;
use text::{say, state_word};

impl Depiction for Config {
    fn style(&self) -> Style {
        Style {
            summary: Summary::Value,
            entries: Some(LogStyle::Rounds),
            has_self_messages: false,
            adopts_reports: self.adopts_reports(),
            has_routine_steps: true,
            served_key: Some("costs-served"),
            learner_message: None,
            breaks_agreement: None,
        }
    }

    fn card(&self, builder: &CardBuilder<'_>, role: Role) -> (String, Vec<Line>) {
        match role {
            Role::Client => (String::new(), builder.client_lines()),
            Role::Server => {
                (self.standing(builder.view.world, builder.node).unwrap_or_default(), builder.ladder_lines())
            }
            _ => unreachable!("this protocol has no {role:?}"),
        }
    }

    fn template(&self, samples: &Samples<'_>, role: Role) -> Template {
        if role == Role::Client {
            return samples.client();
        }
        let has_rounds = samples.setup().nodes().any(|node| self.owns_numbers(node));
        let first =
            if has_rounds { samples.ballot("card-round") } else { samples.text("card-executed", "m4, m4") };
        let mut lines = vec![first, samples.text("card-pending", "m4, m4")];
        lines.extend(self.has_commit_index().then(|| samples.text("card-commit-index", "40")));
        lines.extend(cards::counts_votes(self).then(|| samples.count("card-promises")));
        match self.reads() {
            Reads::Confirmed => lines.push(samples.count("card-confirmations")),
            Reads::Lease => lines.extend([samples.count("card-grants"), samples.text("card-granted", "S₄")]),
            Reads::Log | Reads::Local => {}
        }
        Template { headlines: vec![samples.word("card-candidate")], lines, ..Template::default() }
    }

    fn standing(&self, world: &World, node: NodeId) -> Option<String> {
        let ctx = Context { config: self, me: node };
        match world.node(node).server()? {
            server if server.is_candidate() => Some(say("card-candidate", &[])),
            server if server.duty != NodeState::Follower => Some(state_word(server.duty)),
            server if server.has_retired(ctx) => Some(say("card-retired", &[])),
            server if !server.members(ctx).contains(node) => Some(say("card-outside", &[])),
            _ => None,
        }
    }

    fn pseudocode(&self) -> Pseudocode {
        let appendix = match self.reads() {
            Reads::Confirmed => Some("textbook-confirmed-reads"),
            Reads::Lease => Some("textbook-leases"),
            Reads::Log | Reads::Local => (self.new_servers() > 0).then_some("textbook-reconfiguration"),
        };
        let in_short: &[&str] = match self.reads() {
            _ if !self.has_commit_index() => &[],
            Reads::Confirmed => &["multi-paxos-in-short", "confirmed-reads-in-short"],
            Reads::Lease => &["multi-paxos-in-short", "leases-in-short"],
            Reads::Log | Reads::Local => &["multi-paxos-in-short"],
        };
        Pseudocode { appendix, in_short, ..Pseudocode::of(self.key()) }
    }

    fn achievement(&self, _: NodeId, rule: &protocol::Rule) -> Option<Achievement> {
        match <&Rule>::try_from(rule).ok()? {
            Rule::TakeOver { round } | Rule::Promise { round } | Rule::PromiseWithReport { round } => {
                Some(Achievement::Promised(*round))
            }
            Rule::ResendReported { .. } | Rule::ResendWithoutOwn { .. } | Rule::FillGap { .. } => {
                Some(Achievement::Recovers)
            }
            Rule::StartLeading {} | Rule::Lead { .. } => Some(Achievement::Elected),
            Rule::ExecuteFirst { .. }
            | Rule::ExecuteAlone { .. }
            | Rule::ExecuteOrdered { .. }
            | Rule::ExecuteAfterLearn { .. }
            | Rule::ExecuteLearned { .. }
            | Rule::ExecuteCommitted { .. }
            | Rule::ExecuteChosen { .. } => Some(Achievement::Executed),
            Rule::ReadOwnState { .. } | Rule::AnswerUnderLease { .. } => {
                Some(Achievement::AnswersRead { is_alone: true })
            }
            Rule::AnswerConfirmed { .. } => Some(Achievement::AnswersRead { is_alone: false }),
            _ => None,
        }
    }

    fn refusal(&self, rule: &protocol::Rule) -> Option<Refusal> {
        match <&Rule>::try_from(rule).ok()? {
            Rule::IgnoreLearn { .. } | Rule::IgnoreOldRound { .. } => Some(Refusal::Stale),
            Rule::LatePromise { .. } => Some(Refusal::Late),
            Rule::KnowOrder { .. } | Rule::KnowRequest { .. } => Some(Refusal::Duplicate),
            Rule::RefuseOrder { .. } => Some(Refusal::Taken),
            Rule::DiscardOrder { .. } => Some(Refusal::OutOfOrder),
            Rule::IgnoreOld { .. }
            | Rule::IgnorePrepare { .. }
            | Rule::IgnoreHeartbeat { .. }
            | Rule::RefuseToConfirm { .. } => Some(Refusal::Outranked),
            Rule::KnowSlot { .. } | Rule::IgnoreReply { .. } | Rule::IgnoreUnneeded { .. } => {
                Some(Refusal::Late)
            }
            Rule::KeepGrant { .. } | Rule::KeepLease { .. } | Rule::KeepForgottenGrant { .. } => {
                Some(Refusal::Explained(Ground::Grant))
            }
            Rule::IgnoreRead { .. } => Some(Refusal::Explained(Ground::Other)),
            _ => None,
        }
    }

    /// With clients, it is they who send commands.
    fn offers_direct_commands(&self, world: &World, node: NodeId) -> bool {
        self.has_commit_index() && self.clients == 0 && world.node(node).leads()
    }

    fn promises_report(&self) -> bool {
        self.promise_carries
    }

    fn is_aftereffect(&self, rule: &protocol::Rule) -> bool {
        matches!(<&Rule>::try_from(rule), Ok(Rule::MustResend { .. }))
    }

    fn reconfiguration(&self, view: &View<'_>, node: NodeId) -> Option<Value> {
        let server = view.world.node(node).server().filter(|_| self.new_servers() > 0)?;
        let command = Value::new(RECONFIGURE);
        let is_pending = server.pending.iter().any(|request| request.value == command);
        let is_new = !is_pending && !server.executed.contains(&command);
        (view.world.node(node).leads() && is_new).then_some(command)
    }

    fn runs_paxos_in_each_slot(&self) -> bool {
        Config::runs_paxos_in_each_slot(self)
    }

    fn change_of_members(&self, world: &World) -> Option<ChangeOfMembers> {
        let server = |me| Some((world.node(me).server()?, Context { config: self, me }));
        let leader = || world.leaders().iter().find(|&leader| !world.is_deposed(leader));
        (self.new_servers() > 0).then(|| ChangeOfMembers {
            window: leader().and_then(server).and_then(|(leader, ctx)| leader.window(ctx)),
            first_new_slot: self
                .server_ids()
                .filter_map(server)
                .find_map(|(server, ctx)| server.first_new_slot(ctx)),
        })
    }

    fn configuration_note(&self, view: &View<'_>) -> Option<String> {
        let slot = self.change_of_members(view.world)?.first_new_slot?;
        let nodes = view.notation().nodes(self.second_members().iter());
        Some(say("grid-members", &[("slot", slot.to_string().into()), ("nodes", nodes.into())]))
    }
}
