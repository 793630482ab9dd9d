//! Single-decree Paxos with handlers that a student writes in Rhai. docs/reference/lab.md describes the
//! interface.
//!
//! The host assigns ballots, routes messages and keeps `this.disk` across a crash. It judges the code only by what it
//! sends and decides.

mod call;
mod cluster;
mod data;
mod error;
mod handler;
pub mod interpreter;
mod message;
mod node;
mod program;
pub mod remote;
mod rule;
mod stage;
mod wire;

pub use cluster::Config;
pub use data::Data;
pub use data::shortened;
pub use error::{Cause, Misspelling, ScriptError};
pub use error::{LostChange, PythonHabit};
pub use handler::Handler;
pub use message::Message;
pub use node::{Node, Variable};
pub use program::Program;
pub use rule::Rule;
pub use stage::LabStage;

/// The limits on a student's code. They are the same in every build.
pub mod limits {
    /// The length of the source, in bytes.
    pub const SOURCE: usize = 20_000;
    /// The interpreter's operations in one step.
    pub const OPERATIONS: u32 = 5_000;
    /// The depth of function calls.
    pub const CALL_DEPTH: usize = 10;
    /// The nesting of statements and expressions. Together with [`CALL_DEPTH`], it bounds the interpreter's stack.
    pub const EXPRESSION_DEPTH: usize = 24;
    /// The local variables in scope.
    pub const VARIABLES: usize = 100;
    /// The array elements in a value, and likewise its fields.
    pub const ITEMS: usize = 500;
    /// The text in a value, in bytes.
    pub const TEXT: usize = 2_000;
    /// The nesting of a node's state.
    pub const DATA_DEPTH: usize = 8;
    /// The messages and decisions in one step.
    pub const MESSAGES: usize = 30;
    /// The printed lines that are kept of one step.
    pub const PRINTS: usize = 4;
}
