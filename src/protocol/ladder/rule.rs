//! The rules of the ladder, which handlers report to explain each step.

use crate::protocol::{Ballot, NodeId, Sequence, Value};

rules! {
    /// A client sends a request to all servers.
    Ask { value: Value(Value) } = "ask-servers";
    /// A client sends the same request again.
    AskAgain { value: Value(Value) } = "ask-servers-again";
    /// A client receives a server's state.
    See { state: Told((Sequence, NodeId)) } = "see-state";
    /// A client receives a state that it has already seen.
    SeeAgain { state: Told((Sequence, NodeId)) } = "see-state-again";
    /// A server receives a request and waits for it to be ordered.
    HearRequest { value: Value(Value) } = "hear-request";
    /// A server receives a request on a rung with no leader.
    HearRequestAlone { value: Value(Value) } = "hear-request-alone";
    /// A server receives a request that is already pending.
    KnowRequest { value: Value(Value) } = "know-request";
    /// A server receives a request that it has already executed.
    KnowExecuted { value: Value(Value) } = "know-executed";
    /// A server executes its oldest pending request.
    ExecuteFirst { value: Value(Value), state: Told((Sequence, NodeId)) } = "execute-first";
    /// A server running alone executes any pending request.
    ExecuteAlone { value: Value(Value), state: Told((Sequence, NodeId)) } = "execute-alone";
    /// A server executes the next ordered request.
    ExecuteOrdered { value: Value(Value), state: Told((Sequence, NodeId)) } = "execute-ordered";
    /// A leader executes a request after enough learns.
    ExecuteAfterLearn { value: Value(Value), state: Told((Sequence, NodeId)) } = "execute-after-learn";
    /// A server executes a request that a majority is known to have accepted.
    ExecuteLearned { value: Value(Value), state: Told((Sequence, NodeId)) } = "execute-learned";
    /// A server executes a request that the leader has committed.
    ExecuteCommitted { value: Value(Value), state: Told((Sequence, NodeId)) } = "execute-committed";
    /// A server skips a request that was ordered twice.
    SkipExecuted { value: Value(Value) } = "skip-executed";
    /// A server replies to a client.
    Reply { to: Node(NodeId), state: Told((Sequence, NodeId)) } = "reply-state";
    /// The leader orders a request.
    Order { value: Value(Value) } = "order";
    /// The leader orders a request and assigns it a sequence number.
    OrderNumbered { value: Value(Value), slot: Count(u32) } = "order-numbered";
    /// A follower queues a request for execution in arrival order.
    FollowOrder { value: Value(Value) } = "follow-order";
    /// A follower accepts a request for the next slot.
    AcceptOrder { value: Value(Value), slot: Count(u32) } = "accept-order";
    /// A follower buffers an out-of-order accept.
    BufferOrder { value: Value(Value), slot: Count(u32) } = "buffer-order";
    /// A follower discards an out-of-order accept.
    DiscardOrder { value: Value(Value), slot: Count(u32), expected: Count(u32) } = "discard-order";
    /// A follower receives a duplicate accept.
    KnowOrder { value: Value(Value), slot: Count(u32) } = "know-order";
    /// A follower keeps the different request that it holds for the slot.
    RefuseOrder { value: Value(Value), slot: Count(u32), holds: Value(Value) } = "refuse-order";
    /// A follower replaces the request that it held for the slot.
    ReplaceOrder { value: Value(Value), slot: Count(u32), holds: Value(Value) } = "replace-order";
    /// A follower accepts an already executed slot in a later round.
    AcceptExecuted { value: Value(Value), slot: Count(u32) } = "accept-executed";
    /// A server ignores an accept from an old leader.
    IgnoreOld { round: Ballot(Ballot), promised: Ballot(Ballot) } = "ignore-old-leader";
    /// A server counts a learn.
    NoteLearn { value: Value(Value), from: Node(NodeId), have: Count(u32), need: Count(u32) } = "note-learn";
    /// A server ignores a learn that matches no entry that it ordered.
    IgnoreLearn { value: Value(Value), from: Node(NodeId) } = "ignore-learn";
    /// The leader retransmits an accept.
    Retransmit { value: Value(Value), slot: Count(u32) } = "retransmit-order";
    /// The leader announces that it has executed a request.
    SendCommit { value: Value(Value) } = "send-order-commit";
    /// A follower records a commit.
    NoteCommit { value: Value(Value), from: Node(NodeId) } = "note-commit";
    /// A server continues alone (the single-server rule).
    GoOnAlone {} = "go-on-alone";
    /// A server suspects the leader and becomes leader itself.
    StartLeading {} = "start-leading";
    /// A server starts phase 1 with one of its own rounds.
    TakeOver { round: Ballot(Ballot) } = "take-over-round";
    /// A leader resends its prepare to the servers that have not promised.
    PrepareAgain { round: Ballot(Ballot) } = "prepare-round-again";
    /// A server cannot take over, because its name is outranked.
    Outranked { promised: Ballot(Ballot) } = "outranked";
    /// A server promises to ignore lower rounds.
    Promise { round: Ballot(Ballot) } = "promise-round";
    /// A server promises to ignore lower rounds, and reports its accepted entries.
    PromiseWithReport { round: Ballot(Ballot) } = "promise-with-report";
    /// A server ignores a prepare, because it has promised an equal or higher round.
    IgnorePrepare { round: Ballot(Ballot), promised: Ballot(Ballot) } = "ignore-takeover";
    /// A server counts a promise.
    CountPromise { from: Node(NodeId), have: Count(u32), need: Count(u32) } = "count-round-promise";
    /// A server becomes leader, because a majority has promised.
    Lead { round: Ballot(Ballot) } = "lead-round";
    /// The new leader must resend the reported entries.
    MustResend { count: Count(u32) } = "must-resend";
    /// A server receives a promise that it no longer needs.
    LatePromise { from: Node(NodeId) } = "late-round-promise";
    /// The new leader resends a reported entry.
    ResendReported { value: Value(Value), slot: Count(u32) } = "resend-reported";
    /// The deliberate bug: a server replaces the command of an executed slot.
    OverwriteExecuted { value: Value(Value), slot: Count(u32), holds: Value(Value) } = "overwrite-executed" if "full";
}

impl Rule {
    #[cfg(feature = "full")]
    pub(super) fn overwrite_executed(value: Value, slot: u32, holds: Value) -> Self {
        Rule::OverwriteExecuted { value, slot, holds }
    }

    /// The closest released rule.
    #[cfg(not(feature = "full"))]
    pub(super) fn overwrite_executed(value: Value, slot: u32, holds: Value) -> Self {
        Rule::ReplaceOrder { value, slot, holds }
    }
}
