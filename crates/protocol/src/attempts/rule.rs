//! The rules of the attempts, which handlers report to explain each step.

use crate::{NodeId, Value};

rules! {
    /// A proposer receives a request to propose a value.
    Want { value: Value(Value) } = "want";
    /// A proposer sends its value to all servers (#1, #2).
    SendValue { value: Value(Value) } = "send-value";
    /// A proposer asks all servers whether they have accepted a value (#3).
    SendCheck {} = "send-check";
    /// An acceptor accepts the first value that it receives.
    TakeFirst { value: Value(Value) } = "take-first";
    /// An acceptor keeps its first value (#1).
    KeepFirst { value: Value(Value), kept: Value(Value) } = "keep-first";
    /// An acceptor replaces its accepted value with a new one (#2, #3).
    TakeOver { value: Value(Value), old: Value(Value) } = "take-over";
    /// An acceptor reports that it has not accepted a value (#3).
    FoundNothing {} = "found-nothing";
    /// An acceptor reports its accepted value (#3).
    FoundValue { value: Value(Value) } = "found-value";
    /// A proposer counts an answer; there is no majority yet.
    CountAnswer { have: Count(u32), need: Count(u32) } = "count-answer";
    /// A proposer has a majority of answers.
    AnswersSuffice { have: Count(u32), need: Count(u32) } = "answers-suffice";
    /// A proposer ignores a late or duplicate answer.
    LateAnswer {} = "late-answer";
    /// No acceptor reported a value, so the proposer sends its own.
    ProposeUnopposed { value: Value(Value) } = "propose-unopposed";
    /// An acceptor reported a value, and the proposer adopts it.
    ProposeFound { value: Value(Value) } = "propose-found";
    /// A proposer counts an acceptance; there is no majority yet.
    CountAcceptance { value: Value(Value), have: Count(u32), need: Count(u32) } = "count-acceptance";
    /// A proposer learns that a majority has accepted its value.
    KnowMajority { value: Value(Value), have: Count(u32), need: Count(u32) } = "know-majority";
    /// A proposer ignores an acceptance that is a duplicate or is for another value.
    IdleAcceptance { from: Node(NodeId) } = "idle-acceptance";
}
