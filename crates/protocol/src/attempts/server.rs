//! A server's proposer and acceptor handlers.

use super::{Attempt, Config, Message, Rule};
use crate::{
    Act, Actor, Ballot, Count, Field, FieldKey, FieldValue, NodeId, NodeSet, Observation, Phase, Proposal,
    Value,
};

type Context<'a> = crate::Context<'a, Config>;
type Out = crate::Out<Message, Rule>;

/// A server that is both proposer and acceptor.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Server {
    /// The acceptor's most recently accepted proposal, kept on stable storage.
    pub accepted: Option<Proposal>,
    /// The value that the proposer was asked to propose.
    pub wants: Option<Value>,
    /// The phase of the current proposal.
    pub phase: Phase,
    /// The servers that have answered the check (#3).
    pub answers: NodeSet,
    /// The first value that an answer reported (#3).
    pub found: Option<Value>,
    /// The proposal sent to the acceptors.
    pub proposal: Option<Proposal>,
    /// The servers that have accepted `proposal`.
    pub acceptances: NodeSet,
}

impl Server {
    /// Returns the initial state of each server.
    pub fn start(config: &Config) -> Vec<Server> {
        config
            .servers
            .iter()
            .map(|member| Server { wants: member.wants.clone(), ..Server::default() })
            .collect()
    }

    fn may_send(&self, config: &Config) -> bool {
        let is_informed = match config.attempt {
            Attempt::First | Attempt::Every => true,
            Attempt::Check => self.answers.len() >= config.majority(),
        };
        self.wants.is_some() && is_informed
    }

    /// Helwer, attempt 3: first asks whether the acceptors have accepted a value.
    fn send_check(&mut self, ctx: Context<'_>, out: &mut Out) {
        (self.phase, self.answers, self.found) = (Phase::Preparing, NodeSet::default(), None);
        out.rule(Rule::SendCheck {});
        out.broadcast(ctx.config.ids(), &Message::Check);
    }

    /// Helwer, attempts 1 to 3: sends a value to all. Adopting a value that the check found is our reading.
    fn send_value(&mut self, ctx: Context<'_>, out: &mut Out) {
        let own = self.wants.clone().expect("a server sends only if it has a value to propose");
        let value = self.found.clone().unwrap_or_else(|| own.clone());
        out.rule(match (ctx.config.attempt, &self.found) {
            (Attempt::First | Attempt::Every, _) => Rule::SendValue { value: value.clone() },
            (Attempt::Check, None) => Rule::ProposeUnopposed { value: value.clone() },
            (Attempt::Check, Some(_)) => Rule::ProposeFound { value: value.clone() },
        });
        out.observe(Observation::Proposed(value.clone()));
        let proposal = Proposal { ballot: Ballot::UNNUMBERED, value };
        out.broadcast(ctx.config.ids(), &Message::Accept(proposal.clone()));
        self.proposal = Some(proposal);
        self.acceptances = NodeSet::default();
        self.phase = Phase::Accepting;
    }

    /// Handles an accept request (Helwer, attempts 1 to 3). The attempts differ in whether a new value
    /// replaces an accepted one.
    fn on_value(&mut self, attempt: Attempt, from: NodeId, proposal: &Proposal, out: &mut Out) {
        let value = proposal.value.clone();
        match (attempt, &self.accepted) {
            (Attempt::First, Some(kept)) => {
                return out.rule(Rule::KeepFirst { value, kept: kept.value.clone() });
            }
            (_, None) => out.rule(Rule::TakeFirst { value }),
            (_, Some(old)) => out.rule(Rule::TakeOver { value, old: old.value.clone() }),
        }
        self.accepted = Some(proposal.clone());
        out.observe(Observation::Accepted(proposal.clone()));
        out.send(from, Message::Accepted(proposal.clone()));
    }

    /// Helwer, attempt 3: reports the accepted value. It promises nothing, so the answer can become false.
    fn on_check(&self, from: NodeId, out: &mut Out) {
        let value = self.accepted.as_ref().map(|accepted| accepted.value.clone());
        out.rule(match &value {
            None => Rule::FoundNothing {},
            Some(value) => Rule::FoundValue { value: value.clone() },
        });
        out.send(from, Message::Found(value));
    }

    /// Helwer, attempt 3: waits for answers from a majority.
    fn on_answer(&mut self, config: &Config, from: NodeId, found: Option<&Value>, out: &mut Out) {
        if self.phase != Phase::Preparing || !self.answers.insert(from) {
            return out.rule(Rule::LateAnswer {});
        }
        if let Some(value) = found {
            self.found.get_or_insert_with(|| value.clone());
        }
        let have = self.answers.len();
        let need = config.majority();
        out.rule(if have >= need {
            Rule::AnswersSuffice { have, need }
        } else {
            Rule::CountAnswer { have, need }
        });
    }

    /// Helwer, slide 9: a value is chosen once a majority has accepted it.
    fn on_accepted(&mut self, config: &Config, from: NodeId, proposal: &Proposal, out: &mut Out) {
        if self.proposal.as_ref() != Some(proposal) || !self.acceptances.insert(from) {
            return out.rule(Rule::IdleAcceptance { from });
        }
        let value = proposal.value.clone();
        let have = self.acceptances.len();
        let need = config.majority();
        if have >= need {
            if self.phase != Phase::Chosen {
                out.observe(Observation::Learned(value.clone()));
            }
            self.phase = Phase::Chosen;
            out.rule(Rule::KnowMajority { value, have, need });
        } else {
            out.rule(Rule::CountAcceptance { value, have, need });
        }
    }
}

impl Actor for Server {
    type Config = Config;
    type Message = Message;
    type Rule = Rule;

    fn acts(&self, ctx: Context<'_>) -> Vec<Act> {
        let may_check = ctx.config.attempt == Attempt::Check && self.wants.is_some();
        let acts = [(Act::SendAccept, self.may_send(ctx.config)), (Act::SendCheck, may_check)];
        acts.into_iter().filter(|(_, may)| *may).map(|(act, _)| act).collect()
    }

    fn eager_act(&self, ctx: Context<'_>) -> Option<Act> {
        (self.phase == Phase::Preparing && self.may_send(ctx.config)).then_some(Act::SendAccept)
    }

    fn on_act(&mut self, ctx: Context<'_>, act: Act, out: &mut Out) {
        match act {
            Act::SendCheck => self.send_check(ctx, out),
            _ => self.send_value(ctx, out),
        }
    }

    fn takes_requests(&self) -> bool {
        true
    }

    fn on_request(&mut self, _: Context<'_>, value: Value, out: &mut Out) {
        out.rule(Rule::Want { value: value.clone() });
        self.wants = Some(value);
    }

    fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        match message {
            Message::Check => self.on_check(from, out),
            Message::Found(value) => self.on_answer(ctx.config, from, value.as_ref(), out),
            Message::Accept(proposal) => self.on_value(ctx.config.attempt, from, proposal, out),
            Message::Accepted(proposal) => self.on_accepted(ctx.config, from, proposal, out),
        }
    }

    /// Discards the proposer's state and restores its initial value from the cluster's settings.
    fn on_crash(&mut self, ctx: Context<'_>) {
        let wants = ctx.config.servers[ctx.me.index()].wants.clone();
        *self = Server { accepted: self.accepted.take(), wants, ..Server::default() };
    }

    fn fields(&self, ctx: Context<'_>) -> Vec<Field> {
        let need = ctx.config.majority();
        let of = ctx.config.count();
        let count = |nodes: NodeSet| FieldValue::Count(Count { have: nodes.len(), need, of });
        let value =
            |proposal: &Option<Proposal>| FieldValue::Value(proposal.as_ref().map(|p| p.value.clone()));
        let volatile = |key, value| Field { key, value, stable: false };
        let mut fields = vec![
            volatile(FieldKey::Wants, FieldValue::Value(self.wants.clone())),
            volatile(FieldKey::Phase, FieldValue::Phase(self.phase)),
        ];
        if ctx.config.attempt == Attempt::Check {
            fields.push(volatile(FieldKey::Answers, count(self.answers)));
            fields.push(volatile(FieldKey::Found, FieldValue::Value(self.found.clone())));
        }
        fields.push(volatile(FieldKey::Proposing, value(&self.proposal)));
        fields.push(volatile(FieldKey::Acceptances, count(self.acceptances)));
        fields.push(Field { key: FieldKey::Accepted, value: value(&self.accepted), stable: true });
        fields
    }

    fn phase(&self) -> Phase {
        self.phase
    }

    fn accepted(&self) -> Option<&Proposal> {
        self.accepted.as_ref()
    }
}
