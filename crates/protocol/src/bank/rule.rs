//! The rules of the replicated account, which handlers report to explain each step.

use crate::{NodeId, Value};

rules! {
    /// A replica rejects a request that is not a valid command.
    NotACommand { value: Value(Value) } = "not-a-command";
    /// A replica forwards a client's command to the sequencer.
    ForwardCommand { command: Value(Value), to: Node(NodeId) } = "forward-command";
    /// The sequencer assigns the next slot to a command.
    NumberCommand { command: Value(Value), index: Count(u32) } = "number-command";
    /// A replica records a log entry.
    LogEntry { command: Value(Value), index: Count(u32) } = "log-entry";
    /// A replica ignores a duplicate entry.
    KnowEntry { index: Count(u32) } = "know-entry";
    /// A replica waits for a missing entry before it executes later ones.
    AwaitEntry { missing: Count(u32) } = "await-entry";
    /// A replica executes a command.
    ExecuteCommand { command: Value(Value), balance: Count(u32) } = "execute-command";
    /// A replica refuses a withdrawal that exceeds the balance.
    RefuseWithdrawal { command: Value(Value), balance: Count(u32) } = "refuse-withdrawal";
}
