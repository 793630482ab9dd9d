//! The options that select which state survives a crash.

/// The fields that are kept on stable storage.
#[expect(clippy::struct_excessive_bools, reason = "the options are independent")]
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
    /// A replica's `decisions` and the resulting application state.
    pub decisions: bool,
    /// A replica's `requests` and `proposals`.
    pub requests: bool,
}

impl Keeps {
    /// The default. Safety needs the acceptors' promises and pvalues, and the leaders' used ballots. A replica also
    /// keeps its log, so that it need not recover it from the others.
    pub const USUAL: Keeps = Keeps {
        ballot_num: true,
        accepted: true,
        leader_ballot: true,
        leader_proposals: false,
        decisions: true,
        requests: false,
    };
}
