//! The rules of two-phase and three-phase commit, which handlers report to explain each step.

use crate::{NodeId, NodeState, Value};

rules! {
    /// A participant's intended vote is changed.
    ChangeVote { value: Value(Value) } = "change-vote";
    /// The coordinator asks all participants to vote.
    AskForVotes {} = "ask-for-votes";
    /// A participant votes yes, and so gives up the right to abort.
    VoteYes {} = "vote-yes";
    /// A participant votes no, and aborts.
    VoteNo {} = "vote-no";
    /// A participant that has already aborted votes no.
    VoteAborted {} = "vote-aborted";
    /// A participant ignores a vote request because it has already voted.
    VoteOnce {} = "vote-once";
    /// The coordinator counts a yes vote and waits for the rest.
    CountYes { have: Count(u32), need: Count(u32) } = "count-yes";
    /// All participants voted yes, so the coordinator decides to commit (two-phase commit).
    DecideCommit { need: Count(u32) } = "decide-commit";
    /// A participant voted no, so the coordinator decides to abort.
    DecideAbort { from: Node(NodeId) } = "decide-abort";
    /// The coordinator ignores a late vote.
    LateVote { from: Node(NodeId) } = "late-vote";
    /// All participants voted yes, so the coordinator sends a pre-commit (three-phase commit).
    SendPreCommit { need: Count(u32) } = "send-pre-commit";
    /// A participant logs and acknowledges a pre-commit.
    TakePreCommit {} = "take-pre-commit";
    /// A participant ignores a late or duplicate pre-commit.
    IgnorePreCommit { state: State(NodeState) } = "ignore-pre-commit";
    /// The coordinator counts an acknowledgement and waits for the rest.
    CountAck { have: Count(u32), need: Count(u32) } = "count-ack";
    /// All participants acknowledged the pre-commit, so the coordinator decides to commit.
    AcksSuffice { need: Count(u32) } = "acks-suffice";
    /// A node ignores a late acknowledgement.
    LateAck { from: Node(NodeId) } = "late-ack";
    /// The coordinator announces its decision.
    TellDecision { state: State(NodeState) } = "tell-decision";
    /// A node adopts the decision that it receives.
    ObeyDecision { state: State(NodeState), from: Node(NodeId) } = "obey-decision";
    /// A node receives a decision that it already has.
    KnowDecision { state: State(NodeState) } = "know-decision";
    /// A node receives a conflicting decision and keeps its own, which is irrevocable.
    KeepDecision { state: State(NodeState), kept: State(NodeState) } = "keep-decision";
    /// A participant times out waiting for the vote request, and aborts.
    AbortUnasked {} = "abort-unasked";
    /// The coordinator times out waiting for votes, and aborts.
    AbortUnanswered { have: Count(u32), need: Count(u32) } = "abort-unanswered";
    /// A node in doubt times out and asks all other nodes for the decision.
    AskAround {} = "ask-around";
    /// A participant times out waiting for the pre-commit, and aborts (three-phase commit).
    AbortReady {} = "abort-ready";
    /// A participant times out waiting for the commit, and commits (three-phase commit).
    CommitPreCommitted {} = "commit-pre-committed";
    /// The coordinator commits without the missing acknowledgements (three-phase commit).
    CommitUnacknowledged { have: Count(u32), need: Count(u32) } = "commit-unacknowledged";
    /// A participant that receives an inquiry before voting aborts.
    AbortWhenAsked { from: Node(NodeId) } = "abort-when-asked";
    /// A node answers an inquiry with the decision.
    TellState { state: State(NodeState), from: Node(NodeId) } = "tell-state";
    /// A node answers an inquiry with its undecided state.
    TellDoubt { state: State(NodeState), from: Node(NodeId) } = "tell-doubt";
    /// A node records that another node is also undecided.
    NoteDoubt { state: State(NodeState), from: Node(NodeId), have: Count(u32), need: Count(u32) } = "note-doubt";
    /// A node ignores a stale answer.
    StaleAnswer { from: Node(NodeId) } = "stale-answer";
    /// A coordinator restarts without a decision in its log, and aborts.
    PresumeAbort {} = "presume-abort";
    /// A participant restarts without having voted yes, and aborts.
    RecoverUnvoted {} = "recover-unvoted";
    /// A node restarts with a decision in its log.
    RecoverDecision { state: State(NodeState) } = "recover-decision";
    /// A node restarts in doubt, and asks all other nodes for the decision.
    RecoverInDoubt { state: State(NodeState) } = "recover-in-doubt";
    /// A participant in doubt starts the termination protocol.
    PollStates {} = "poll-states";
    /// A node leaves the decision to an operational one.
    AwaitBackup { from: Node(NodeId) } = "await-backup";
    /// The backup coordinator aborts because no node is in PRECOMMIT.
    BackupAborts {} = "backup-aborts";
    /// The backup coordinator moves all operational nodes to PRECOMMIT.
    BackupPreCommits {} = "backup-pre-commits";
    /// The backup coordinator receives an acknowledgement.
    BackupCountsAck { from: Node(NodeId) } = "backup-counts-ack";
    /// The backup coordinator commits.
    BackupCommits {} = "backup-commits";
    /// A restarted node answers an inquiry by reporting that it is recovering.
    TellRecovering { state: State(NodeState), from: Node(NodeId) } = "tell-recovering";
    /// Every node has restarted without a decision, so the transaction commits.
    CommitAfterTotalFailure {} = "commit-after-total-failure";
    /// The newly elected backup coordinator asks for the current states.
    PollAfresh {} = "poll-afresh";
    /// A node that has reported READY asks an earlier coordinator to repeat its pre-commit.
    DoubtPreCommit { from: Node(NodeId) } = "doubt-pre-commit";
    /// A coordinator repeats its pre-commit.
    RepeatPreCommit { from: Node(NodeId) } = "repeat-pre-commit";
}
