//! A node that runs a script, and the host's record of what it has said.

use super::call::{Call, Effect, Input, Reaction, State, fingerprint};
use super::message::Payload;
use super::{Config, Data, Message, Rule, ScriptError};
use crate::{
    Act, Actor, Ballot, Cluster, Field, FieldKey, FieldValue, MessageKind, NodeId, Observation, Phase,
    Proposal, ProtocolMessage, Role, Value, synod,
};
use std::collections::BTreeMap;
use std::rc::Rc;

type Context<'a> = crate::Context<'a, Config>;
type Out = crate::Out<Message, Rule>;

/// The field of `this` that survives a crash.
pub(super) const DISK: &str = "disk";

/// A proposer or acceptor that runs a student's code.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    state: Rc<State>,
    /// The error that has stopped the node, until it crashes.
    error: Option<Rc<ScriptError>>,
    phase: Phase,
    decided: Option<Value>,
    /// The last ballot that the host has assigned.
    round: Option<u32>,
    /// The highest ballot in the node's promises and votes. The script may have forgotten it.
    promised: Option<Ballot>,
    /// The last vote that the node has sent.
    vote: Option<Proposal>,
}

/// A field of a script's state. The fields of `this.disk` count separately.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variable<'a> {
    /// The path below `this`, such as `disk.promised`.
    pub name: String,
    /// The current value.
    pub value: &'a Data,
    /// Whether it survives a crash.
    pub is_stable: bool,
}

impl Node {
    /// Returns the initial nodes in id order.
    pub fn start(config: &Config) -> Vec<Node> {
        let of = |role| config.counts().nodes(role).map(move |_| Node::new(config, role));
        of(Role::Proposer).chain(of(Role::Acceptor)).collect()
    }

    fn new(config: &Config, role: Role) -> Self {
        let call = Call { size: config.counts(), state: None, input: Input::Start(role) };
        let (state, error) = match &config.program().react(call).state {
            Ok(state) => (Rc::clone(state), None),
            Err(error) => (State::new(BTreeMap::new()), Some(Rc::clone(error))),
        };
        Node { state, error, phase: Phase::Idle, decided: None, round: None, promised: None, vote: None }
    }

    /// The error that has stopped the node, if any.
    pub fn error(&self) -> Option<&ScriptError> {
        self.error.as_deref()
    }

    /// The value that the node has decided since its last crash or proposal, if any.
    pub fn decided(&self) -> Option<&Value> {
        self.decided.as_ref()
    }

    /// The script's fields, in the order of their declaration.
    pub fn variables(&self, config: &Config) -> Vec<Variable<'_>> {
        let variable = |prefix, name: &str, value, is_stable| Variable {
            name: format!("{prefix}{}", super::shortened(name, Value::LENGTH_MAX)),
            value,
            is_stable,
        };
        let flattened =
            config.program().in_source_order(&self.state.fields).into_iter().flat_map(|(name, value)| {
                match value {
                    Data::Map(fields) if name == DISK && !fields.is_empty() => config
                        .program()
                        .in_source_order(fields)
                        .into_iter()
                        .map(|(name, value)| variable("disk.", name, value, true))
                        .collect(),
                    _ => vec![variable("", name, value, name == DISK)],
                }
            });
        flattened.collect()
    }

    /// Whether the script's state is the same as in `other`.
    pub fn has_state_of(&self, other: &Node) -> bool {
        self.state == other.state
    }

    /// The lines of the student's code that this input runs. Empty if a supplied handler takes it.
    pub fn lines(&self, context: Context<'_>, input: &crate::Input<'_>) -> Vec<u32> {
        let input = match *input {
            crate::Input::Act(Act::Prepare { round }) => {
                Input::Propose(round, context.config.value_of(context.me).clone())
            }
            crate::Input::Message(from, crate::Message::Script(message)) => {
                Input::Message(from, message.clone())
            }
            _ => return Vec::new(),
        };
        self.react(context.config, input).map_or_default(|reaction| reaction.lines.clone())
    }

    /// Tries the inputs with which a ballot from this round up can first reach the node. Returns a fingerprint of what the
    /// node would send and decide, and one of its resulting states.
    pub fn try_ballot(&self, context: Context<'_>, round: u32) -> (u64, u64) {
        let config = context.config;
        let inputs = Self::first_inputs(context, round);
        let reactions = inputs.map(|input| self.react(config, input?));
        let reactions = reactions.each_ref().map(Option::as_deref);
        let essential_effects = reactions.map(|reaction| reaction.map(Self::fingerprint_without_rejections));
        let outcomes =
            reactions.map(|reaction| reaction.map(|Reaction { state, effects, .. }| (state, effects)));
        (fingerprint(&essential_effects), fingerprint(&outcomes))
    }

    /// A proposer first meets a ballot when it proposes. Any other node does so in a prepare or an accept.
    fn first_inputs(context: Context<'_>, round: u32) -> [Option<Input>; 2] {
        let config = context.config;
        if config.role(context.me) == Role::Proposer {
            let own_round = config.round_from(context.me, round);
            let own_value = config.value_of(context.me).clone();
            return [Some(Input::Propose(own_round, own_value)), None];
        }
        let ballot_of = |round| config.counts().ballot(round);
        let owner = ballot_of(round).proposer;
        let value = Data::Text(config.value_of(owner).to_string());
        let requests = [Payload::Prepare { ballot: round }, Payload::Accept { ballot: round, value }];
        requests.map(|payload| Some(Input::Message(owner, Message::new(payload, ballot_of))))
    }

    /// Fingerprints a reaction's effects. Rejections are left out, because remarks about earlier ballots,
    /// such as a warning to the previous leader, would multiply the classes.
    fn fingerprint_without_rejections(reaction: &Reaction) -> u64 {
        let mut key = 0;
        for effect in &reaction.effects {
            match effect {
                Effect::Send(_, message) if message.kind() == MessageKind::Reject => {}
                _ => key = fingerprint(&(key, effect)),
            }
        }
        key
    }

    fn react(&self, config: &Config, input: Input) -> Option<Rc<Reaction>> {
        let call = Call { size: config.counts(), state: Some(Rc::clone(&self.state)), input };
        self.error.is_none().then(|| config.program().react(call))
    }

    fn run(&mut self, config: &Config, input: &Input, out: &mut Out) {
        let Some(reaction) = self.react(config, input.clone()) else { return out.rule(Rule::Halted {}) };
        out.rules.extend(reaction.prints.iter().map(|text| Rule::Print { text: Value::new(text) }));
        let state = match &reaction.state {
            Ok(state) => state,
            Err(error) => {
                self.error = Some(Rc::clone(error));
                return out.rule(Rule::Fail {});
            }
        };
        if reaction.has_unsent {
            out.rule(Rule::Unsent {});
        }
        if reaction.effects.is_empty() {
            out.rule(if *state == self.state { Rule::Ignore {} } else { Rule::Update {} });
        }
        self.state = Rc::clone(state);
        let mut previous = None;
        for effect in &reaction.effects {
            match effect {
                Effect::Send(to, message) => {
                    // A broadcast is described once.
                    if previous.replace(message) != Some(message) {
                        self.record(message, input, out);
                    }
                    out.send(*to, message.clone());
                }
                Effect::Decide(value) => {
                    (self.phase, self.decided) = (Phase::Chosen, Some(value.clone()));
                    out.observe(Observation::Learned(value.clone()));
                    out.rule(Rule::Decide { value: value.clone() });
                }
            }
        }
    }

    /// Records and reports a message that the node sends.
    fn record(&mut self, message: &Message, input: &Input, out: &mut Out) {
        match message.meaning().clone() {
            synod::Message::Prepare(n) => out.rule(Rule::Prepare { n }),
            synod::Message::Promise(n, vote) => {
                self.promised = self.promised.max(Some(n));
                out.observe(Observation::Promised(n));
                out.rule(vote.map_or(Rule::Promise { n }, |vote| Rule::Report { n, vote }));
            }
            synod::Message::Accept(proposal) => {
                self.phase = self.phase.max(Phase::Accepting);
                out.observe(Observation::Issued(None, proposal.clone()));
                out.rule(Rule::Accept { proposal });
            }
            synod::Message::Accepted(proposal) if is_vote(message, input) => {
                (self.promised, self.vote) =
                    (self.promised.max(Some(proposal.ballot)), Some(proposal.clone()));
                out.observe(Observation::Accepted(proposal.clone()));
                out.rule(Rule::Accepted { proposal });
            }
            synod::Message::Accepted(proposal) => out.rule(Rule::Abstain { n: proposal.ballot }),
            synod::Message::Reject(n, promised) => out.rule(Rule::Reject { n, promised }),
            synod::Message::Success(_) => unreachable!("scripts cannot build this message"),
        }
    }
}

/// Whether an `accepted` message is a vote. A script may also send one with ballot 0 or the value `()` to say that it
/// has not voted, unless it was asked to accept `()`.
fn is_vote(message: &Message, input: &Input) -> bool {
    match (message.payload(), input) {
        (Payload::Accepted { ballot: 0, .. }, _) => false,
        (Payload::Accepted { value: Data::Unit, .. }, Input::Message(_, request)) => {
            matches!(request.payload(), Payload::Accept { value: Data::Unit, .. })
        }
        _ => true,
    }
}

impl Actor for Node {
    type Config = Config;
    type Message = Message;
    type Rule = Rule;

    fn acts(&self, context: Context<'_>) -> Vec<Act> {
        let stride = u32::from(context.config.counts().proposers);
        let next =
            Act::Prepare { round: self.round.map_or(u32::from(context.me.0) + 1, |last| last + stride) };
        if self.allows(context, next) { vec![next] } else { Vec::new() }
    }

    fn allows(&self, context: Context<'_>, act: Act) -> bool {
        let Act::Prepare { round } = act else { return false };
        self.error.is_none()
            && (self.round.unwrap_or(0) + 1..=synod::Config::ROUND_MAX).contains(&round)
            && context.config.counts().ballot(round).proposer == context.me
    }

    fn on_act(&mut self, context: Context<'_>, act: Act, out: &mut Out) {
        let Act::Prepare { round } = act else { return };
        let value = context.config.value_of(context.me);
        (self.round, self.phase, self.decided) = (Some(round), Phase::Preparing, None);
        out.observe(Observation::Proposed(value.clone()));
        out.rule(Rule::Propose { n: Ballot { round, proposer: context.me }, value: value.clone() });
        self.run(context.config, &Input::Propose(round, value.clone()), out);
    }

    fn on_message(&mut self, context: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        self.run(context.config, &Input::Message(from, message.clone()), out);
    }

    fn on_crash(&mut self, context: Context<'_>) {
        let Node { mut state, error, .. } = Node::new(context.config, context.config.role(context.me));
        if let Some(disk) = self.state.fields.get(DISK) {
            let mut fields = state.fields.clone();
            fields.insert(DISK.to_owned(), disk.clone());
            state = State::new(fields);
        }
        (self.state, self.error, self.phase, self.decided) = (state, error, Phase::Idle, None);
    }

    /// The host's fields. [`Node::variables`] has the script's own.
    fn fields(&self, context: Context<'_>) -> Vec<Field> {
        if context.config.role(context.me) != Role::Proposer {
            return Vec::new();
        }
        let field = |key, value: Option<&Value>| Field {
            key,
            value: FieldValue::Value(value.cloned()),
            stable: false,
        };
        vec![
            field(FieldKey::Wants, Some(context.config.value_of(context.me))),
            field(FieldKey::Learned, self.decided()),
        ]
    }

    fn phase(&self) -> Phase {
        self.phase
    }

    fn last_round(&self) -> Option<u32> {
        self.round
    }

    fn learned(&self) -> Option<&Value> {
        self.decided()
    }

    fn promised(&self) -> Option<Ballot> {
        self.promised
    }

    fn accepted(&self) -> Option<&Proposal> {
        self.vote.as_ref()
    }
}
