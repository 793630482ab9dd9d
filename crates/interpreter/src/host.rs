//! The functions that the host offers to scripts, and the record of one call.

use super::convert::{describe, to_data};
use super::syntax_tree::line;
use protocol::script::interpreter::Payload;
use protocol::script::interpreter::Size;
use protocol::script::interpreter::{Call, Effect, Input};
use protocol::script::shortened;
use protocol::script::{Cause, Message, ScriptError, limits};
use protocol::{ProtocolMessage, Role, synod};
use rhai::{Dynamic, Engine, EvalAltResult, INT, Position};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

pub type Fallible<T> = Result<T, Box<EvalAltResult>>;

/// The host's functions, as errors show their usage.
pub const SIGNATURES: [&str; 9] = [
    "send(to, message)",
    "broadcast(message)",
    "decide(value)",
    "acceptor_count()",
    "prepare(ballot)",
    "promise(ballot, voted, value)",
    "accept(ballot, value)",
    "accepted(ballot, value)",
    "reject(ballot, promised)",
];

/// The length of a printed line, in characters.
const PRINT_LENGTH: usize = 120;

/// What a call has done so far.
pub struct Trace {
    size: Size,
    /// The node's role, or `None` while its initial state is built.
    role: Option<Role>,
    pub effects: Vec<Effect>,
    pub prints: Vec<String>,
    pub lines: BTreeSet<u32>,
    /// The line that ran last.
    pub line: Option<u32>,
    pub operations: u32,
    /// The extra cost of operations on large values, in operations.
    pub data_work: u32,
    /// Whether the code has built a message.
    pub has_built: bool,
    /// The first error that the host raised. A script cannot catch it.
    pub failure: Option<ScriptError>,
}

impl Trace {
    pub fn new(call: &Call) -> Self {
        Trace {
            size: call.size,
            role: (!matches!(call.input, Input::Start(_))).then(|| call.handler().role()),
            effects: Vec::new(),
            prints: Vec::new(),
            lines: BTreeSet::new(),
            line: None,
            operations: 0,
            data_work: 0,
            has_built: false,
            failure: None,
        }
    }

    /// Returns the ballot of a message that the code builds.
    fn ballot(&mut self, value: &Dynamic) -> Result<u32, Cause> {
        self.has_built = true;
        let number = value.as_int().ok().and_then(|number| u32::try_from(number).ok());
        number
            .filter(|&round| round <= synod::Config::ROUND_MAX)
            .ok_or_else(|| Cause::NotABallot(describe(value)))
    }

    /// Sends a message to the node with this number, or else to all nodes of the other role.
    fn send(&mut self, to: Option<&Dynamic>, payload: Payload) -> Result<(), Cause> {
        let size = self.size;
        let receiver = payload.handler().role();
        let message = Message::new(payload, |round| size.ballot(round));
        if self.role == Some(receiver) {
            return Err(Cause::WrongSender(message.kind()));
        }
        let Some(to) = to else {
            return size.nodes(receiver).try_for_each(|node| self.add(Effect::Send(node, message.clone())));
        };
        let node = size.nodes(receiver).find(|&node| to.as_int() == Ok(size.number(node).into()));
        self.add(Effect::Send(node.ok_or_else(|| Cause::NotANode(describe(to)))?, message))
    }

    fn add(&mut self, effect: Effect) -> Result<(), Cause> {
        self.role.ok_or(Cause::SendsAtStart)?;
        self.effects.push(effect);
        if self.effects.len() > limits::MESSAGES { Err(Cause::Messages) } else { Ok(()) }
    }
}

/// Gives the engine's callbacks access to the trace of the current call.
#[derive(Clone, Default)]
pub struct Tracer(Rc<RefCell<Option<Trace>>>);

impl Tracer {
    pub fn begin(&self, trace: Trace) {
        self.0.replace(Some(trace));
    }

    pub fn end(&self) -> Trace {
        self.0.take().expect("a call has begun")
    }

    fn with<T>(&self, act: impl FnOnce(&mut Trace) -> T) -> T {
        act(self.0.borrow_mut().as_mut().expect("scripts run only within a call"))
    }

    fn attempt<T>(&self, act: impl FnOnce(&mut Trace) -> Result<T, Cause>) -> Fallible<T> {
        self.with(act).map_err(|cause| self.fail(cause))
    }

    /// Records an error at the current line, and returns one that ends the script.
    #[expect(clippy::unnecessary_box_returns, reason = "Rhai's errors are boxed")]
    pub fn fail(&self, cause: Cause) -> Box<EvalAltResult> {
        self.with(|trace| {
            trace.failure.get_or_insert(ScriptError::at(trace.line, cause));
        });
        EvalAltResult::ErrorTerminated(Dynamic::UNIT, Position::NONE).into()
    }

    /// Records that a statement or expression runs, with the extra cost of its data.
    pub fn visit(&self, position: Position, data_work: usize) {
        self.with(|trace| {
            trace.data_work += u32::try_from(data_work).unwrap_or(0);
            trace.line = line(position).or(trace.line);
            trace.lines.extend(trace.line);
        });
    }

    pub fn count_operation(&self) -> Fallible<()> {
        self.attempt(|trace| {
            trace.operations += 1;
            // Some built-in functions ignore an error in their callback. The first failure is the one that is reported.
            let must_stop = trace.operations > limits::OPERATIONS || trace.failure.is_some();
            if must_stop { Err(Cause::Operations) } else { Ok(()) }
        })
    }

    fn print(&self, text: &str) {
        self.with(|trace| {
            if trace.prints.len() < limits::PRINTS {
                trace.prints.push(shortened(text, PRINT_LENGTH));
            }
        });
    }
}

pub fn register(engine: &mut Engine, tracer: &Tracer) {
    macro_rules! function {
        ($name:literal, |$trace:ident $(, $argument:ident: $type:ty)*| $body:expr) => {{
            let tracer = tracer.clone();
            engine.register_fn($name, move |$($argument: $type),*| tracer.attempt(|$trace| $body));
        }};
    }
    function!("send", |trace, to: Dynamic, payload: Payload| trace.send(Some(&to), payload));
    function!("broadcast", |trace, payload: Payload| trace.send(None, payload));
    function!("decide", |trace, value: Dynamic| trace.add(Effect::Decide(to_data(&value)?.to_value())));
    function!("acceptor_count", |trace| Ok(INT::from(trace.size.acceptors)));
    function!("prepare", |trace, n: Dynamic| Ok(Payload::Prepare { ballot: trace.ballot(&n)? }));
    function!("promise", |trace, n: Dynamic, voted: Dynamic, value: Dynamic| {
        Ok(Payload::Promise { ballot: trace.ballot(&n)?, voted: to_data(&voted)?, value: to_data(&value)? })
    });
    function!("accept", |trace, n: Dynamic, value: Dynamic| Ok(Payload::Accept {
        ballot: trace.ballot(&n)?,
        value: to_data(&value)?
    }));
    function!("accepted", |trace, n: Dynamic, value: Dynamic| Ok(Payload::Accepted {
        ballot: trace.ballot(&n)?,
        value: to_data(&value)?
    }));
    function!("reject", |trace, n: Dynamic, promised: Dynamic| Ok(Payload::Reject {
        ballot: trace.ballot(&n)?,
        promised: trace.ballot(&promised)?
    }));
    let printer = tracer.clone();
    let debugger = tracer.clone();
    engine
        .register_type_with_name::<Payload>("message")
        .on_print(move |text| printer.print(text))
        .on_debug(move |text, _, _| debugger.print(text));
}
