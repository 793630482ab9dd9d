//! The rules of the ladder, which handlers report to explain each step.

use super::Context;
use crate::{Ballot, NodeId, Sequence, Value};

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
    /// The deliberate bug: the new leader proposes a waiting request in place of a reported command.
    ReplaceReported { value: Value(Value), slot: Count(u32), holds: Value(Value) } = "replace-reported";
    /// With that bug, a leader that has no waiting request still resends a reported entry.
    ResendWithoutOwn { value: Value(Value), slot: Count(u32) } = "resend-without-own";
    /// The deliberate bug: a server replaces the command of an executed slot.
    OverwriteExecuted { value: Value(Value), slot: Count(u32), holds: Value(Value) } = "overwrite-executed";
    /// A new leader fills a gap with a no-op.
    FillGap { slot: Count(u32) } = "fill-gap";
    /// A server passes a slot that holds a no-op.
    SkipNoOp { slot: Count(u32) } = "pass-no-op";
    /// The leader has a quorum of votes for its proposal.
    KnowChosen { value: Value(Value), slot: Count(u32), commit: Count(u32) } = "leader-knows-chosen";
    /// The leader sends its commit index.
    SendHeartbeat { commit: Count(u32) } = "send-commit-index";
    /// A server receives a heartbeat from the current leader.
    FollowLeader { leader: Node(NodeId), round: Ballot(Ballot) } = "follow-leader";
    /// A server ignores a heartbeat from an old leader.
    IgnoreHeartbeat { round: Ballot(Ballot), promised: Ballot(Ballot) } = "ignore-old-heartbeat";
    /// A follower marks its vote in the leader's ballot as chosen.
    MarkChosen { value: Value(Value), slot: Count(u32), round: Ballot(Ballot) } = "mark-chosen";
    /// The deliberate bug: a follower marks its vote in another ballot as chosen.
    MarkUnchecked { value: Value(Value), slot: Count(u32), round: Ballot(Ballot) } = "mark-unchecked";
    /// A follower asks for a chosen slot in which its vote has another ballot.
    DoubtVote { value: Value(Value), slot: Count(u32), round: Ballot(Ballot), leader: Node(NodeId) } = "doubt-vote";
    /// A follower asks for a chosen slot in which it has no vote.
    AskForSlot { slot: Count(u32), leader: Node(NodeId) } = "ask-for-slot";
    /// A server outside the configuration asks every server for a slot.
    AskEveryone { slot: Count(u32) } = "ask-everyone";
    /// A server answers with a chosen command.
    SendChosen { value: Value(Value), slot: Count(u32), to: Node(NodeId) } = "send-chosen";
    /// A server does not know the command that it is asked for.
    CannotAnswer { slot: Count(u32), to: Node(NodeId) } = "cannot-answer";
    /// A server learns a chosen command that it has asked for.
    LearnSlot { value: Value(Value), slot: Count(u32) } = "learn-slot";
    /// A server ignores a message about a slot whose command it knows.
    KnowSlot { slot: Count(u32) } = "know-slot";
    /// A server executes the chosen command of its next slot.
    ExecuteChosen { value: Value(Value) } = "execute-chosen";
    /// A server learns where the new configuration starts.
    ScheduleMembers { slot: Count(u32) } = "schedule-members";
    /// A server has executed the last slot of the old configuration.
    ChangeMembers { slot: Count(u32) } = "change-members";
    /// The old configuration's leader steps down.
    StepDown {} = "leave-leadership";
    /// The deliberate bug: an old server switches itself off.
    Retire {} = "retire-early";
    /// A retired server ignores a message.
    IgnoreRetired {} = "ignore-retired";
    /// The deliberate bug: a server answers a read from its own state.
    ReadOwnState { value: Value(Value), result: Value(Value) } = "read-own-state";
    /// A client sends a request to the server that it takes for the leader.
    SendRequest { value: Value(Value), to: Node(NodeId) } = "send-request";
    /// A client sends its request again, to every server.
    RetryRequest { value: Value(Value) } = "retry-request";
    /// A server sends a request's result.
    SendResult { value: Value(Value), to: Node(NodeId) } = "send-result";
    /// A client receives the result of its request.
    TakeReply { value: Value(Value), result: Value(Value), from: Node(NodeId) } = "take-reply";
    /// A client ignores a reply to a request that is no longer pending.
    IgnoreReply { from: Node(NodeId) } = "ignore-reply";
    /// A server that does not lead ignores a read.
    IgnoreRead { value: Value(Value) } = "ignore-read";
    /// The leader notes its commit index for a read.
    NoteRead { value: Value(Value), commit: Count(u32) } = "note-read";
    /// A read must wait until the new leader has executed the slots that it recovered.
    AwaitRecovery { value: Value(Value), slot: Count(u32) } = "await-recovery";
    /// The leader asks the others to confirm its ballot.
    AskToConfirm { ballot: Ballot(Ballot) } = "ask-to-confirm";
    /// A server confirms that it has promised no higher ballot.
    Confirm { ballot: Ballot(Ballot) } = "confirm-ballot";
    /// A server that has promised a higher ballot neither confirms nor grants.
    RefuseToConfirm { ballot: Ballot(Ballot), promised: Ballot(Ballot) } = "refuse-to-confirm";
    /// The leader counts a confirmation.
    CountConfirmation { from: Node(NodeId), have: Count(u32), need: Count(u32) } = "count-confirmation";
    /// The leader ignores a reply to an earlier round.
    IgnoreOldRound { from: Node(NodeId), round: Count(u32), latest: Count(u32) } = "ignore-old-round";
    /// A server ignores a confirmation or a grant that it no longer needs.
    IgnoreUnneeded { from: Node(NodeId) } = "ignore-unneeded";
    /// The leader answers a read after a quorum has confirmed its ballot.
    AnswerConfirmed { value: Value(Value), result: Value(Value) } = "answer-confirmed";
    /// The leader answers a read while it holds a lease.
    AnswerUnderLease { value: Value(Value), result: Value(Value) } = "answer-under-lease";
    /// The leader starts its lease timer, and asks for grants.
    AskForLease {} = "ask-for-lease";
    /// The leader asks for new grants while its lease still runs.
    RenewLease {} = "renew-lease";
    /// A server grants the leader a lease.
    GrantLease { leader: Node(NodeId) } = "grant-lease";
    /// The leader counts a grant.
    CountGrant { from: Node(NodeId), have: Count(u32), need: Count(u32) } = "count-grant";
    /// The leader has a quorum's grants.
    HoldLease {} = "hold-lease";
    /// The deliberate bug: the leader has a quorum's grants, and only now starts to count.
    RestartLease {} = "restart-lease";
    /// A server refuses a rival's prepare during its grant.
    KeepGrant { ballot: Ballot(Ballot), leader: Node(NodeId) } = "keep-grant";
    /// A server refuses a rival's prepare during its own lease.
    KeepLease { ballot: Ballot(Ballot) } = "keep-lease";
    /// A server refuses a prepare during the period after a restart.
    KeepForgottenGrant { ballot: Ballot(Ballot) } = "keep-forgotten-grant";
    /// A server does not stand while its lease timer runs.
    WaitForGrant {} = "wait-for-grant";
    /// A restarted server starts its lease timer.
    WaitAfterRestart {} = "wait-after-restart";
    /// A server's grant ends.
    EndGrant {} = "end-grant";
    /// A server's own lease ends.
    EndLease {} = "end-lease";
    /// The leader steps down at the end of its lease, because it has seen a higher ballot.
    YieldToRival { ballot: Ballot(Ballot) } = "yield-to-rival";
}

impl Rule {
    pub(super) fn reply(ctx: Context<'_>, to: NodeId, state: &Sequence) -> Self {
        match state.latest_first().next().filter(|_| ctx.config.replies_with_results()) {
            Some(value) => Rule::SendResult { value: value.clone(), to },
            None => Rule::Reply { to, state: (state.clone(), ctx.me) },
        }
    }
}
