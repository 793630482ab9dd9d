//! The rules, which handlers report to explain each step.

use crate::{Ballot, NodeId, Value};

rules! {
    /// A client sends a command to all replicas.
    Ask { command: Value(Value) } = "ask-replicas";
    /// A client sends the same command again.
    AskAgain { command: Value(Value) } = "ask-replicas-again";
    /// A client accepts the first response to its command.
    TakeResult { command: Value(Value), result: Value(Value), from: Node(NodeId) } = "take-result";
    /// A client ignores a response to a command that is not pending.
    KnowResult { command: Value(Value), from: Node(NodeId) } = "know-result";
    /// A replica receives a new command.
    HearRequest { command: Value(Value) } = "note-request";
    /// A replica receives a command that is already queued or proposed.
    KnowRequest { command: Value(Value) } = "request-known";
    /// A replica receives a command that it has already executed.
    KnowExecuted { command: Value(Value) } = "request-executed";
    /// A replica receives an executed command and resends its result to the client.
    RespondAgain { command: Value(Value), result: Value(Value) } = "respond-again";
    /// A replica proposes a command for the next slot.
    Propose { slot: Count(u32), command: Value(Value) } = "propose-slot";
    /// A replica resends an undecided proposal.
    ProposeAgain { slot: Count(u32), command: Value(Value) } = "propose-slot-again";
    /// A replica skips a slot that is already decided.
    SlotDecided { slot: Count(u32) } = "slot-decided";
    /// A replica drops a queued request that has been executed in the meantime.
    DropExecuted { command: Value(Value) } = "drop-executed";
    /// A replica records a decision.
    NoteDecision { slot: Count(u32), command: Value(Value) } = "note-decision";
    /// A replica ignores a duplicate decision.
    KnowDecision { slot: Count(u32), command: Value(Value) } = "decision-known";
    /// A replica waits for an earlier decision before executing.
    AwaitSlot { slot: Count(u32) } = "await-slot";
    /// A replica requeues its command, because another command won the slot.
    TakeBack { slot: Count(u32), command: Value(Value) } = "take-back";
    /// A replica executes a decision.
    Execute { slot: Count(u32), command: Value(Value), result: Value(Value) } = "execute-slot";
    /// A replica skips a command that it executed in an earlier slot.
    SkipExecuted { slot: Count(u32), command: Value(Value) } = "skip-slot";
    /// A replica skips a no-op.
    SkipNothing { slot: Count(u32) } = "skip-no-op";
    /// A replica schedules another configuration to take effect at a slot.
    Reconfigure { configuration: Count(u32), slot: Count(u32) } = "reconfigure";
    /// A replica refuses to switch to a configuration that does not exist.
    NoConfiguration { slot: Count(u32) } = "no-configuration";
    /// A replica asks the other replicas for the state that it has missed.
    CatchUp { slot: Count(u32) } = "catch-up";
    /// A replica sends its state to a replica that is behind.
    HelpUp { from: Node(NodeId) } = "help-up";
    /// A replica ignores a catch-up request, because it is not ahead of the sender.
    NoLead { from: Node(NodeId) } = "no-help-up";
    /// A replica installs another replica's state.
    TakeState { slot: Count(u32) } = "take-state";
    /// A replica ignores a state that is not ahead of its own.
    KnowState { slot: Count(u32) } = "know-state";
    /// A leader starts phase 1 by spawning a scout.
    Run { ballot: Ballot(Ballot) } = "run-for-office";
    /// A scout retransmits to the acceptors that have not replied.
    ScoutAgain { ballot: Ballot(Ballot) } = "scout-again";
    /// A scout counts an acceptor that has adopted its ballot.
    CountAdoption { from: Node(NodeId), have: Count(u32), need: Count(u32) } = "count-adoption";
    /// A leader ignores a reply to a scout that has exited.
    ScoutGone { from: Node(NodeId) } = "scout-gone";
    /// A majority has adopted the ballot.
    Adopted { ballot: Ballot(Ballot) } = "adopted";
    /// A leader adopts the reported pvalue with the highest ballot for a slot.
    TakeOverPvalue { slot: Count(u32), command: Value(Value) } = "take-over-pvalue";
    /// An inactive leader stores a proposal.
    NoteProposal { slot: Count(u32), command: Value(Value) } = "note-proposal";
    /// A leader ignores a duplicate proposal.
    KnowProposal { slot: Count(u32), command: Value(Value) } = "know-proposal";
    /// A leader ignores a proposal, because it has another one for that slot.
    SlotTaken { slot: Count(u32), command: Value(Value), holds: Value(Value) } = "slot-taken";
    /// A leader resends a decision.
    TellDecided { slot: Count(u32), command: Value(Value) } = "tell-decided";
    /// A leader spawns a commander for a slot.
    Command { slot: Count(u32), command: Value(Value) } = "send-commander";
    /// A commander retransmits to the acceptors that have not replied.
    CommandAgain { slot: Count(u32) } = "commander-again";
    /// A commander counts an acceptance.
    CountAcceptance { from: Node(NodeId), slot: Count(u32), have: Count(u32), need: Count(u32) } = "count-pvalue";
    /// The deliberate bug: a commander counts acceptors that accepted the same command on another ballot.
    CountEqual { slot: Count(u32), have: Count(u32), need: Count(u32) } = "count-equal-command";
    /// A leader ignores a reply to a commander that has exited.
    CommanderGone { from: Node(NodeId), slot: Count(u32) } = "commander-gone";
    /// A majority has accepted the pvalue, so the slot is decided.
    Decide { slot: Count(u32), command: Value(Value) } = "decide-slot";
    /// A leader is preempted, because an acceptor has adopted a higher ballot.
    Preempted { by: Ballot(Ballot) } = "preempted";
    /// A preempted leader pings its rival.
    Ping { rival: Node(NodeId), patience: Count(u32) } = "ping-rival";
    /// A leader answers a ping.
    AnswerPing { from: Node(NodeId) } = "answer-ping";
    /// A preempted leader learns that its rival is alive.
    RivalAlive { rival: Node(NodeId) } = "rival-alive";
    /// A preempted leader times out waiting for its rival.
    RivalSilent { rival: Node(NodeId) } = "rival-silent";
    /// A leader ignores a late reply to a ping.
    LatePong { from: Node(NodeId) } = "late-pong";
    /// An acceptor adopts a higher ballot.
    AdoptBallot { ballot: Ballot(Ballot) } = "adopt-ballot";
    /// The deliberate bug: an acceptor adopts a lower ballot.
    AdoptLower { ballot: Ballot(Ballot), adopted: Ballot(Ballot) } = "adopt-lower-ballot";
    /// An acceptor keeps the ballot that it has adopted.
    KeepBallot { ballot: Ballot(Ballot), adopted: Ballot(Ballot) } = "keep-ballot";
    /// An acceptor accepts a pvalue.
    AcceptPvalue { ballot: Ballot(Ballot), slot: Count(u32), command: Value(Value) } = "accept-pvalue";
    /// An acceptor has already accepted this pvalue.
    KnowPvalue { ballot: Ballot(Ballot), slot: Count(u32), command: Value(Value) } = "know-pvalue";
    /// An acceptor refuses a pvalue whose ballot is not its adopted one.
    RefusePvalue { ballot: Ballot(Ballot), adopted: Ballot(Ballot) } = "refuse-pvalue";
    /// An acceptor that has adopted no ballot accepts nothing.
    RefuseUnadopted { ballot: Ballot(Ballot) } = "refuse-unadopted";
    /// A node ignores a message about a garbage-collected slot.
    KnowCollected { slot: Count(u32) } = "know-collected";
    /// A leader records a replica's execution progress.
    NoteExecuted { from: Node(NodeId), slot: Count(u32) } = "note-executed";
    /// A leader announces that all replicas have executed the slots below this one.
    Collect { slot: Count(u32) } = "collect-slots";
    /// An acceptor discards the pvalues of executed slots.
    ForgetPvalues { slot: Count(u32) } = "forget-pvalues";
    /// A replica discards the decisions of executed slots.
    ForgetDecisions { slot: Count(u32) } = "forget-decisions";
    /// An acceptor has not adopted the commander's ballot yet, so its answer does not count.
    LowerP2b { from: Node(NodeId), slot: Count(u32), ballot: Ballot(Ballot) } = "lower-p2b";
    /// Deliberate bug: a replica answers a read from its own state.
    ReadLocally { command: Value(Value), result: Value(Value) } = "read-locally";
}
