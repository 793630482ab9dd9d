//! One call of a handler: its inputs and its result.

use super::cluster::Size;
use super::message::Payload;
use super::{Data, Handler, Message, ScriptError};
use crate::{NodeId, Role, Value};
use foldhash::quality::FixedState;
use std::collections::BTreeMap;
use std::hash::{BuildHasher, Hash, Hasher};
use std::rc::Rc;

/// The fields of a node's `this`. They are hashed only once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct State {
    fingerprint: u64,
    pub fields: BTreeMap<String, Data>,
}

impl State {
    pub fn new(fields: BTreeMap<String, Data>) -> Rc<Self> {
        Rc::new(State { fingerprint: fingerprint(&fields), fields })
    }
}

impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.fingerprint.hash(hasher);
    }
}

pub(super) fn fingerprint(value: &impl Hash) -> u64 {
    FixedState::with_seed(0).hash_one(value)
}

/// Everything that a handler's result depends on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Call {
    pub size: Size,
    /// `None` when the initial state is asked for.
    pub state: Option<Rc<State>>,
    pub input: Input,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    Start(Role),
    Propose(u32, Value),
    Message(NodeId, Message),
}

impl Call {
    pub fn handler(&self) -> Handler {
        match &self.input {
            Input::Start(role) => Handler::constructor(*role),
            Input::Propose(..) => Handler::OnPropose,
            Input::Message(_, message) => message.payload().handler(),
        }
    }

    pub fn arguments(&self) -> Vec<Data> {
        let int = |number: &u32| Data::Int((*number).into());
        let (from, message) = match &self.input {
            Input::Start(_) => return Vec::new(),
            Input::Propose(ballot, value) => return vec![int(ballot), Data::Text(value.to_string())],
            Input::Message(from, message) => (Data::Int(self.size.number(*from).into()), message),
        };
        match message.payload() {
            Payload::Prepare { ballot } => vec![from, int(ballot)],
            Payload::Promise { ballot, voted, value } => {
                vec![from, int(ballot), voted.clone(), value.clone()]
            }
            Payload::Accept { ballot, value } | Payload::Accepted { ballot, value } => {
                vec![from, int(ballot), value.clone()]
            }
            Payload::Reject { ballot, promised } => vec![from, int(ballot), int(promised)],
        }
    }
}

/// The result of a call.
#[derive(Debug)]
pub struct Reaction {
    /// The new state. After an error, the effects are discarded.
    pub state: Result<Rc<State>, Rc<ScriptError>>,
    pub effects: Vec<Effect>,
    pub prints: Vec<String>,
    /// The lines of the student's code that ran, in ascending order.
    pub lines: Vec<u32>,
    /// Whether the code built a message, but sent nothing.
    pub has_unsent: bool,
    /// The operations, weighted by the size of their data.
    pub work: u32,
}

impl Reaction {
    pub fn failure(error: ScriptError) -> Self {
        Reaction {
            state: Err(error.into()),
            effects: Vec::new(),
            prints: Vec::new(),
            lines: Vec::new(),
            has_unsent: false,
            work: 0,
        }
    }
}

#[derive(Debug, Hash)]
pub enum Effect {
    Send(NodeId, Message),
    Decide(Value),
}
