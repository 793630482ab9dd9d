//! The deliberate bugs that a handler reports when they take effect, and the premises that their settings break.
//!
//! A setting only turns a bug on. Most steps then still do what the correct rule would, and report nothing.

use super::{Ballot, Fact, NodeId};

/// A way in which a step has departed from the correct protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Bug {
    /// An acceptor promises a ballot that is not above its promise.
    PromisesLower,
    /// An acceptor votes in a ballot below its promise.
    AcceptsLower,
    /// An acceptor stores its last vote instead of its highest, and does not raise its promise.
    KeepsLastVote,
    /// A promise leaves out the acceptor's votes, or a candidate leaves out its own.
    HidesVotes,
    /// A proposer starts phase 2 without a quorum of promises.
    ProposesEarly,
    /// A proposer keeps its own value, although a promise reports a vote.
    IgnoresReport,
    /// A proposer picks among the reported votes by another rule than the highest ballot.
    PicksOtherReport,
    /// A proposer counts this acceptor's promise again.
    CountsPromiseTwice(NodeId),
    /// A proposer counts this acceptor's vote again.
    CountsVoteTwice(NodeId),
    /// A node counts a promise for this ballot towards another.
    CountsOtherPromise(Ballot),
    /// A node counts a reply in this ballot as a vote in another.
    CountsOtherVote(Ballot),
    /// A node takes a value as chosen without a quorum of votes in one ballot.
    LearnsEarly,
    /// A crash erases an acceptor's promise.
    ForgetsPromise,
    /// A crash erases a vote.
    ForgetsVote,
    /// A crash erases a proposer's last ballot.
    ForgetsBallot,
    /// A voter supports a candidate whose log is behind its own, or refuses one whose log is ahead.
    MisjudgesLog,
    /// A server removes or replaces an entry that it must keep.
    DestroysEntry,
    /// A server executes a request again.
    ExecutesTwice,
    /// A server answers a read from its own state.
    ReadsLocally,
    /// A new leader answers a read before it has executed the slots that it recovered.
    AnswersBeforeRecovery,
    /// A leader counts a confirmation or a grant from an earlier round.
    CountsOldRound,
    /// A server promises a rival while its grant runs.
    BreaksGrant,
    /// A leader starts its lease timer when the grants arrive.
    CountsLeaseFromReplies,
    /// An old server stops before the new ones have the log.
    RetiresEarly,
}

impl Bug {
    /// The bug's key in the pseudo-code and in the text catalogue.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// The named arguments for the bug's description.
    pub fn facts(self) -> Vec<(&'static str, Fact)> {
        match self {
            Bug::CountsPromiseTwice(from) | Bug::CountsVoteTwice(from) => vec![("from", Fact::Node(from))],
            Bug::CountsOtherPromise(ballot) | Bug::CountsOtherVote(ballot) => {
                vec![("other", Fact::Ballot(ballot))]
            }
            _ => Vec::new(),
        }
    }
}

/// Something that a sentence may rely on, unless a setting has turned it off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Premise {
    /// An acceptor never votes below a ballot that it has promised, even after a crash.
    KeptPromises,
    /// A node goes on only with a whole quorum of replies, from distinct senders and for its own ballot.
    FullQuorums,
    /// Promises, votes and used ballots survive a crash.
    StableStorage,
}
