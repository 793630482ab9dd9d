//! Calls and their results in the form in which they pass between the page and its worker.

use super::call::{Call, Effect, Input, Reaction, State};
use super::cluster::Size;
use super::message::Payload;
use super::{Data, Message, Program, ScriptError};
use crate::{NodeId, Role, Value};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::rc::Rc;

type Fields = BTreeMap<String, Data>;

#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct EncodedProgram {
    source: String,
    stage: String,
}

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct EncodedCall {
    program: EncodedProgram,
    size: Size,
    state: Option<Fields>,
    input: EncodedInput,
}

#[derive(Debug, Serialize, Deserialize)]
enum EncodedInput {
    StartAcceptor,
    StartProposer,
    Propose(u32, String),
    Message(u8, Payload),
}

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct EncodedReaction {
    state: Result<Fields, ScriptError>,
    effects: Vec<EncodedEffect>,
    prints: Vec<String>,
    lines: Vec<u32>,
    has_unsent: bool,
    work: u32,
}

#[derive(Debug, Serialize, Deserialize)]
enum EncodedEffect {
    Send(u8, Payload),
    Decide(String),
}

fn message(payload: Payload, size: Size) -> Message {
    Message::new(payload, |round| size.ballot(round))
}

impl EncodedProgram {
    pub fn new(program: &Program) -> Self {
        EncodedProgram { source: program.source().to_owned(), stage: program.stage().key().to_owned() }
    }

    pub fn decode(&self) -> Option<Program> {
        Some(Program::new(&self.source, self.stage.parse().ok()?))
    }
}

impl EncodedCall {
    pub fn new(program: &Program, call: &Call) -> Self {
        let input = match &call.input {
            Input::Start(Role::Acceptor) => EncodedInput::StartAcceptor,
            Input::Start(_) => EncodedInput::StartProposer,
            Input::Propose(ballot, value) => EncodedInput::Propose(*ballot, value.as_str().to_owned()),
            Input::Message(from, message) => EncodedInput::Message(from.0, message.payload().clone()),
        };
        EncodedCall {
            program: EncodedProgram::new(program),
            size: call.size,
            state: call.state.as_ref().map(|state| state.fields.clone()),
            input,
        }
    }

    pub fn decode(self) -> Option<(Program, Call)> {
        let input = match self.input {
            EncodedInput::StartAcceptor => Input::Start(Role::Acceptor),
            EncodedInput::StartProposer => Input::Start(Role::Proposer),
            EncodedInput::Propose(ballot, value) => Input::Propose(ballot, Value::new(&value)),
            EncodedInput::Message(from, payload) => Input::Message(NodeId(from), message(payload, self.size)),
        };
        Some((self.program.decode()?, Call { size: self.size, state: self.state.map(State::new), input }))
    }
}

impl EncodedReaction {
    pub fn new(reaction: &Reaction) -> Self {
        let effect = |effect: &Effect| match effect {
            Effect::Send(to, message) => EncodedEffect::Send(to.0, message.payload().clone()),
            Effect::Decide(value) => EncodedEffect::Decide(value.as_str().to_owned()),
        };
        EncodedReaction {
            state: match &reaction.state {
                Ok(state) => Ok(state.fields.clone()),
                Err(error) => Err(ScriptError::clone(error)),
            },
            effects: reaction.effects.iter().map(effect).collect(),
            prints: reaction.prints.clone(),
            lines: reaction.lines.clone(),
            has_unsent: reaction.has_unsent,
            work: reaction.work,
        }
    }

    pub fn decode(&self, size: Size) -> Reaction {
        let effect = |effect: &EncodedEffect| match effect {
            EncodedEffect::Send(to, payload) => Effect::Send(NodeId(*to), message(payload.clone(), size)),
            EncodedEffect::Decide(value) => Effect::Decide(Value::new(value)),
        };
        Reaction {
            state: self.state.clone().map(State::new).map_err(Rc::new),
            effects: self.effects.iter().map(effect).collect(),
            prints: self.prints.clone(),
            lines: self.lines.clone(),
            has_unsent: self.has_unsent,
            work: self.work,
        }
    }
}

/// The comparison operators. An error refers to one of them.
pub const ORDERINGS: [&str; 4] = ["<", "<=", ">", ">="];

pub(super) fn ordering<'de, D: serde::Deserializer<'de>>(input: D) -> Result<&'static str, D::Error> {
    let text = String::deserialize(input)?;
    let known = ORDERINGS.into_iter().find(|operator| *operator == text);
    known.ok_or_else(|| serde::de::Error::unknown_variant(&text, &ORDERINGS))
}
