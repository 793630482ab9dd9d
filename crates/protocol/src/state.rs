//! Named node states and transaction outcomes.

/// A named node state: a state of atomic commitment (Gray; Skeen), or a ladder server's role (Meling).
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, strum::IntoStaticStr, strum::VariantNames,
)]
#[strum(serialize_all = "kebab-case")]
pub enum NodeState {
    /// The initial state.
    Init,
    /// The coordinator waits for votes.
    Wait,
    /// A participant has voted yes and may not decide alone.
    Ready,
    /// The node knows that all participants voted yes, but others may not know yet (three-phase commit).
    #[strum(serialize = "precommit")]
    PreCommit,
    /// The transaction has committed.
    Commit,
    /// The transaction has aborted.
    Abort,
    /// A server that follows a leader.
    Follower,
    /// A server that considers itself leader.
    Leader,
    /// A server that continues alone, because it suspects that the other one has failed.
    Alone,
}

impl NodeState {
    /// Every state.
    pub const ALL: [NodeState; 9] = [
        NodeState::Init,
        NodeState::Wait,
        NodeState::Ready,
        NodeState::PreCommit,
        NodeState::Commit,
        NodeState::Abort,
        NodeState::Follower,
        NodeState::Leader,
        NodeState::Alone,
    ];

    /// The state's key in the text catalogue, without the `state-` prefix.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// The outcome, if this is a final state.
    pub fn outcome(self) -> Option<Outcome> {
        match self {
            NodeState::Commit => Some(Outcome::Commit),
            NodeState::Abort => Some(Outcome::Abort),
            _ => None,
        }
    }
}

/// The outcome of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outcome {
    /// The transaction takes effect at every node.
    Commit,
    /// The transaction takes effect at no node.
    Abort,
}

impl Outcome {
    /// The state of a node that has decided on this outcome.
    pub fn state(self) -> NodeState {
        match self {
            Outcome::Commit => NodeState::Commit,
            Outcome::Abort => NodeState::Abort,
        }
    }
}
