//! The rules of single-decree Paxos, which handlers report to explain each step. Explanations and citations are in the
//! text catalogue, under `rule-<key>` and `source-<key>`.

use crate::{Ballot, NodeId, Proposal, Value};

rules! {
    /// A proposer receives a request to propose a value.
    Want { value: Value(Value) } = "want";
    /// A proposer starts phase 1 for the first time.
    Prepare { n: Ballot(Ballot) } = "prepare";
    /// A proposer restarts phase 1 with a higher ballot.
    PrepareAgain { n: Ballot(Ballot) } = "prepare-again";
    /// A proposer times out and prepares again.
    Retry { n: Ballot(Ballot) } = "retry";
    /// An acceptor promises and has no accepted proposal to report.
    PromiseFresh { n: Ballot(Ballot) } = "promise-fresh";
    /// An acceptor promises and reports its accepted proposal.
    PromiseReport { n: Ballot(Ballot), accepted: Proposal(Proposal) } = "promise-report";
    /// Deliberate bug: an acceptor promises although it has promised this ballot or a higher one.
    PromiseAnyway { n: Ballot(Ballot), promised: Ballot(Ballot) } = "promise-anyway";
    /// An acceptor promises the same ballot again.
    PromiseAgain { n: Ballot(Ballot) } = "promise-again";
    /// An acceptor ignores a prepare, because it has promised this ballot or a higher one.
    IgnorePrepare { n: Ballot(Ballot), promised: Ballot(Ballot) } = "ignore-prepare";
    /// An acceptor rejects a prepare, because it has promised this ballot or a higher one.
    RejectPrepare { n: Ballot(Ballot), promised: Ballot(Ballot) } = "reject-prepare";
    /// A proposer counts a promise; there is no quorum yet.
    CountPromise { n: Ballot(Ballot), have: Count(u32), need: Count(u32) } = "count-promise";
    /// A proposer has a quorum of promises.
    PromiseQuorum { n: Ballot(Ballot), have: Count(u32), need: Count(u32) } = "promise-quorum";
    /// A proposer ignores a promise for a ballot that it abandoned or lost in a crash.
    StalePromise { n: Ballot(Ballot) } = "stale-promise";
    /// A proposer ignores a promise that arrives after phase 2 has started.
    LatePromise { n: Ballot(Ballot) } = "late-promise";
    /// A proposer ignores a duplicate promise.
    RepeatedPromise { n: Ballot(Ballot), from: Node(NodeId) } = "repeated-promise";
    /// No promise reports a proposal, so the proposer proposes its own value.
    ProposeOwn { n: Ballot(Ballot), value: Value(Value) } = "propose-own";
    /// The proposer adopts the value of the highest-numbered proposal reported.
    Adopt { n: Ballot(Ballot), value: Value(Value), reported: Proposal(Proposal) } = "adopt";
    /// Deliberate bug: the proposer proposes its own value although a promise reports another.
    ProposeOwnAnyway { n: Ballot(Ballot), value: Value(Value), reported: Proposal(Proposal) } = "propose-own-anyway";
    /// Deliberate bug: the proposer adopts the first value reported.
    AdoptFirst { n: Ballot(Ballot), value: Value(Value), reported: Proposal(Proposal) } = "adopt-first";
    /// Deliberate bug: the proposer adopts the value that most acceptors report.
    AdoptMostFrequent { n: Ballot(Ballot), value: Value(Value), reported: Proposal(Proposal) } = "adopt-most-frequent";
    /// Deliberate bug: the proposer starts phase 2 without a quorum of promises.
    ProposeEarly { n: Ballot(Ballot), value: Value(Value), have: Count(u32), need: Count(u32) } = "propose-early";
    /// Deliberate bug: an acceptor accepts a proposal below its promised ballot.
    AcceptAnyway { proposal: Proposal(Proposal), promised: Ballot(Ballot) } = "accept-anyway";
    /// An acceptor accepts a proposal without raising its promised ballot.
    AcceptUnbound { proposal: Proposal(Proposal) } = "accept-unbound";
    /// An acceptor accepts a proposal.
    Accept { proposal: Proposal(Proposal) } = "accept";
    /// An acceptor ignores an accept below its promised ballot.
    IgnoreAccept { n: Ballot(Ballot), promised: Ballot(Ballot) } = "ignore-accept";
    /// An acceptor rejects an accept below its promised ballot.
    RejectAccept { n: Ballot(Ballot), promised: Ballot(Ballot) } = "reject-accept";
    /// A proposer counts an acceptance; there is no quorum yet.
    CountAccepted { proposal: Proposal(Proposal), have: Count(u32), need: Count(u32) } = "count-accepted";
    /// A proposer learns that its proposal is chosen.
    KnowChosen { proposal: Proposal(Proposal), have: Count(u32), need: Count(u32) } = "know-chosen";
    /// A proposer counts another acceptance of a proposal that is already chosen.
    MoreAccepted { proposal: Proposal(Proposal), have: Count(u32) } = "more-accepted";
    /// A proposer ignores an acceptance of a proposal that it abandoned or lost in a crash.
    StaleAccepted { n: Ballot(Ballot) } = "stale-accepted";
    /// A proposer ignores a duplicate acceptance.
    RepeatedAccepted { n: Ballot(Ballot), from: Node(NodeId) } = "repeated-accepted";
    /// A proposer receives a rejection, because the acceptor has promised an equal or higher ballot.
    HearRejection { n: Ballot(Ballot), promised: Ballot(Ballot) } = "hear-rejection";
    /// A proposer receives a rejection of a duplicate prepare, which does not affect its ballot.
    HearRepeat { n: Ballot(Ballot) } = "hear-repeat";
    /// A proposer receives a rejection of a ballot that it has abandoned.
    StaleRejection { n: Ballot(Ballot) } = "stale-rejection";
    /// A proposer announces the chosen value to the learners.
    Announce { proposal: Proposal(Proposal) } = "announce";
    /// A learner learns the chosen value from a proposer.
    LearnFromProposer { value: Value(Value) } = "learn-from-proposer";
    /// A learner counts acceptances; there is no quorum yet.
    CountVote { proposal: Proposal(Proposal), have: Count(u32), need: Count(u32) } = "count-vote";
    /// A learner learns the chosen value from a quorum of acceptances.
    LearnFromQuorum { value: Value(Value), have: Count(u32), need: Count(u32) } = "learn-from-quorum";
    /// A learner receives the value that it has already learned.
    KnowAlready { value: Value(Value) } = "know-already";
    /// A learner finds that a second, different value is chosen, which violates agreement.
    LearnContradiction { learned: Value(Value), value: Value(Value) } = "learn-contradiction";
}
