//! The options that select which state survives a crash.

/// What is on stable storage, field by field.
#[expect(clippy::struct_excessive_bools, reason = "each is a switch of its own")]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Keeps {
    /// An acceptor's `ballot_num`.
    pub ballot_num: bool,
    /// An acceptor's `accepted`.
    pub accepted: bool,
    /// A leader's `ballot_num`, so that it never uses a ballot twice.
    pub leader_ballot: bool,
    /// A leader's `proposals`.
    pub leader_proposals: bool,
    /// A replica's `decisions`, and the state that they led to.
    pub decisions: bool,
    /// A replica's `requests` and `proposals`.
    pub requests: bool,
}

impl Keeps {
    /// What must be kept: what acceptors have promised and accepted, and which ballots were used. A replica keeps its log
    /// to spare the others.
    pub const USUAL: Keeps = Keeps {
        ballot_num: true,
        accepted: true,
        leader_ballot: true,
        leader_proposals: false,
        decisions: true,
        requests: false,
    };
}
