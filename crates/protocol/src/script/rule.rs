//! What a script did in a step. The host cannot know why.

use crate::{Ballot, Proposal, Value};

rules! {
    /// The host gives a proposer a ballot and a value.
    Propose { n: Ballot(Ballot), value: Value(Value) } = "script-propose";
    /// A proposer sends a prepare.
    Prepare { n: Ballot(Ballot) } = "script-prepare";
    /// An acceptor sends a promise that reports no vote.
    Promise { n: Ballot(Ballot) } = "script-promise";
    /// An acceptor sends a promise that reports a vote.
    Report { n: Ballot(Ballot), vote: Proposal(Proposal) } = "script-report";
    /// A proposer sends an accept.
    Accept { proposal: Proposal(Proposal) } = "script-accept";
    /// An acceptor sends an accepted.
    Accepted { proposal: Proposal(Proposal) } = "script-accepted";
    /// An acceptor sends an accepted that is not a vote.
    Abstain { n: Ballot(Ballot) } = "script-abstain";
    /// An acceptor sends a reject.
    Reject { n: Ballot(Ballot), promised: Ballot(Ballot) } = "script-reject";
    /// A node calls `decide`.
    Decide { value: Value(Value) } = "script-decide";
    /// A node calls `print`.
    Print { text: Value(Value) } = "script-print";
    /// A node changes its state and sends nothing.
    Update {} = "script-update";
    /// A node neither changes its state nor sends anything.
    Ignore {} = "script-ignore";
    /// A node builds a message and sends nothing.
    Unsent {} = "script-unsent";
    /// A node's code fails.
    Fail {} = "script-fail";
    /// A node has stopped after an error.
    Halted {} = "script-halted";
}
