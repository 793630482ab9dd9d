//! The errors in a script. The crate `text` words them for a student.

use super::Handler;
use crate::MessageKind;

/// An error in a student's code.
#[derive(Clone, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
pub struct ScriptError {
    /// The line in the student's code, from 1.
    pub line: Option<u32>,
    /// The supplied handler that failed on the student's state, if the error is not in the student's code.
    pub supplied: Option<Handler>,
    /// What went wrong.
    pub cause: Cause,
}

impl ScriptError {
    pub fn at(line: Option<u32>, cause: Cause) -> Self {
        ScriptError { line, supplied: None, cause }
    }

    /// Whether the source cannot be parsed.
    pub fn is_syntax(&self) -> bool {
        matches!(
            self.cause,
            Cause::Syntax(_)
                | Cause::Missing(_)
                | Cause::Unclosed
                | Cause::Reserved(_)
                | Cause::BareMap
                | Cause::DoubleSlash
                | Cause::SingleQuotes
                | Cause::Fraction
                | Cause::Nesting
                | Cause::TooLong
                | Cause::PythonSyntax(_)
        )
    }
}

/// An alias keeps Serde from borrowing the operator from its input.
type Operator = &'static str;

/// The cause of a [`ScriptError`].
#[derive(Clone, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
pub enum Cause {
    /// A syntax error, in the parser's words.
    Syntax(String),
    /// This token is missing.
    Missing(String),
    /// A block is never closed.
    Unclosed,
    /// A word or symbol that Rhai lacks, or that is disabled.
    Reserved(String),
    /// A map is written without `#`.
    BareMap,
    /// `//` is used for division.
    DoubleSlash,
    /// A string is in single quotes.
    SingleQuotes,
    /// A number with a decimal point.
    Fraction,
    /// Blocks or expressions are nested too deeply.
    Nesting,
    /// The source is too long.
    TooLong,
    /// A statement outside any function.
    TopLevel,
    /// A handler is not defined.
    NoHandler { handler: Handler, similar: Option<String> },
    /// A handler has the wrong number of parameters.
    Parameters(Handler),
    /// A field is read that does not exist.
    UnknownField { name: String, similar: Option<String> },
    /// A field is read from a value of this type, which is not a map.
    NoFields { name: String, of: String },
    /// A variable does not exist. `meant` is a field or function with its name.
    UnknownVariable { name: String, meant: Option<String> },
    /// No function has this name and these argument types. `usage` is the signature of a similar one.
    UnknownFunction { call: String, usage: Option<String> },
    /// Two values that have no order are compared.
    Comparison {
        left: String,
        #[serde(deserialize_with = "super::wire::ordering")]
        operator: Operator,
        right: String,
    },
    /// A value has the wrong type.
    Type { expected: String, found: String },
    /// A helper uses `this`, but was not called as a method.
    UnboundThis,
    /// A closure has other parameters than it is called with.
    ClosureParameters,
    /// An index is outside an array.
    Index { index: i64, length: usize },
    /// A node's state is not a map.
    NotAMap(Handler),
    /// The state or a message holds a value of this type, which is not plain data.
    NotPlain(String),
    /// A message has this in place of a ballot.
    NotABallot(String),
    /// A promise gives a supplied handler this in place of the last vote's ballot.
    NotAVote(String),
    /// Something other than a message is sent.
    NotAMessage,
    /// A value is indexed that is neither an array nor a map.
    NotIndexable,
    /// A `for` loop runs over something other than an array or a range.
    NotIterable,
    /// A message is sent to this, which is not the number of a node.
    NotANode(String),
    /// The other role sends this kind of message.
    WrongSender(MessageKind),
    /// The function for the initial state sends or decides.
    SendsAtStart,
    /// A step takes too many operations.
    Operations,
    /// Calls are nested too deeply.
    Recursion,
    /// A value is too large or too deeply nested.
    Size,
    /// A step sends too many messages.
    Messages,
    /// The worker that ran the step did not answer, and was ended.
    Stopped,
    /// A syntax error that comes from Python.
    PythonSyntax(PythonHabit),
    /// A call of one of Python's functions.
    PythonCall(PythonHabit),
    /// Any other error, in the interpreter's words.
    Other(String),
}

/// A construct of Python that Rhai writes differently. Its name is a key in the text catalogue.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, strum::IntoStaticStr, serde::Serialize, serde::Deserialize,
)]
#[strum(serialize_all = "kebab-case")]
pub enum PythonHabit {
    NotIn,
    Is,
    Tuple,
    Items,
    Set,
    Global,
    Comprehension,
    Conditional,
    Lambda,
    FormatString,
    Colon,
    Slice,
    Default,
    Range,
    Aggregate,
}

/// A change to a variable that holds a copy of a node's state, and is not stored afterwards. The code still runs.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct LostChange {
    /// The line of the change, from 1.
    pub line: u32,
    /// The variable.
    pub name: String,
}

/// A field that is assigned but never read, and whose name is close to that of another field. The code still runs.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Misspelling {
    /// The line of the assignment, from 1.
    pub line: u32,
    /// The assigned field.
    pub name: String,
    /// The field that was probably meant.
    pub similar: String,
}
