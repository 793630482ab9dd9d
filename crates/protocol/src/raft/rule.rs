//! The rules that Raft's handlers report.

use crate::{NodeId, Value};

rules! {
    /// A message has a higher term.
    AdoptTerm { term: Count(u32), old: Count(u32) } = "raft-adopt-term";
    /// A candidate or leader becomes a follower.
    StepDown {} = "raft-step-down";
    /// A call has a lower term.
    RejectOldTerm { from: Node(NodeId), theirs: Count(u32), own: Count(u32) } = "raft-reject-old-term";
    /// A reply has a lower term.
    IgnoreOldReply { term: Count(u32) } = "raft-ignore-old-reply";
    /// A reply is no longer needed.
    IgnoreLateReply { from: Node(NodeId) } = "raft-ignore-late-reply";
    /// The election timer ran out.
    StartElection { term: Count(u32) } = "raft-start-election";
    /// A server votes for a candidate.
    GrantVote { candidate: Node(NodeId), term: Count(u32) } = "raft-grant-vote";
    /// The server has voted for another candidate in this term.
    AlreadyVoted { candidate: Node(NodeId), other: Node(NodeId), term: Count(u32) } = "raft-already-voted";
    /// The candidate's last entry has a lower term.
    OlderLog { candidate: Node(NodeId), theirs: Count(u32), own: Count(u32) } = "raft-older-log";
    /// The candidate's log is shorter.
    ShorterLog { candidate: Node(NodeId), theirs: Count(u32), own: Count(u32) } = "raft-shorter-log";
    /// A candidate gets a vote.
    CountVote { from: Node(NodeId), have: Count(u32), need: Count(u32) } = "raft-count-vote";
    /// A candidate is refused a vote.
    NoteRefusal { from: Node(NodeId) } = "raft-note-refusal";
    /// A candidate has a majority.
    BecomeLeader { term: Count(u32) } = "raft-become-leader";
    /// The heartbeat timer ran out.
    SendHeartbeats {} = "raft-send-heartbeats";
    /// The leader appends a command to its log.
    AppendCommand { value: Value(Value), index: Count(u32), term: Count(u32) } = "raft-append-command";
    /// The follower's log ends before `prevLogIndex`.
    MissingEntry { index: Count(u32) } = "raft-missing-entry";
    /// The follower's entry at `prevLogIndex` has another term.
    OtherEntry { index: Count(u32), term: Count(u32), own: Count(u32) } = "raft-other-entry";
    /// The follower deletes a conflicting entry and all that follow.
    DeleteConflict { index: Count(u32) } = "raft-delete-conflict";
    /// Bug: the follower deletes entries without a conflict.
    DeleteBlindly { index: Count(u32) } = "raft-delete-blindly";
    /// The follower appends new entries.
    StoreEntries { value: Value(Value), count: Count(u32), index: Count(u32), last: Count(u32) } = "raft-store-entries";
    /// The follower gets a call without new entries.
    FollowLeader { leader: Node(NodeId) } = "raft-follow-leader";
    /// The follower raises its commit index.
    FollowCommit { index: Count(u32) } = "raft-follow-commit";
    /// The leader raises `matchIndex`.
    NoteMatch { from: Node(NodeId), index: Count(u32) } = "raft-note-match";
    /// A success tells the leader nothing new.
    NoteNoProgress { from: Node(NodeId) } = "raft-note-no-progress";
    /// The leader decrements `nextIndex` and retries.
    BackUp { from: Node(NodeId), index: Count(u32) } = "raft-back-up";
    /// An entry of the leader's term is on a majority.
    Commit { index: Count(u32) } = "raft-commit";
    /// An entry of an earlier term is on a majority.
    WaitForOwnTerm { index: Count(u32), term: Count(u32), current: Count(u32) } = "raft-wait-for-own-term";
    /// Bug: the leader commits that entry.
    CommitOldTerm { index: Count(u32), term: Count(u32) } = "raft-commit-old-term";
    /// A server applies a committed command.
    Apply { value: Value(Value) } = "raft-apply";
    /// The command has been applied before.
    SkipDuplicate { value: Value(Value) } = "raft-skip-duplicate";
    /// The leader replies to a client.
    Answer { value: Value(Value), client: Node(NodeId) } = "raft-answer";
    /// The leader already has the command.
    KnowCommand { value: Value(Value) } = "raft-know-command";
    /// A follower refers a client to the leader.
    Redirect { leader: Node(NodeId) } = "raft-redirect";
    /// The server knows no leader.
    KnowNoLeader { value: Value(Value) } = "raft-know-no-leader";
    /// A client sends its command.
    SendCommand { value: Value(Value), to: Node(NodeId) } = "raft-send-command";
    /// A client times out.
    RetryCommand { value: Value(Value) } = "raft-retry-command";
    /// A client gets its reply.
    TakeReply { value: Value(Value), from: Node(NodeId) } = "raft-take-reply";
}
