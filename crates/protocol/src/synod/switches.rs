//! Rules of single-decree Paxos that can be switched off to show their purpose. `settings.rs` names them, and
//! `check/protocols/synod/experiments.rs` lists the consequences.

/// The selected option of each rule. The default is Paxos; [`Config::set_rule`](super::Config::set_rule) selects another.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Switches {
    pub promises: Promises,
    pub accepting: Accepting,
    pub repeats: Repeats,
    pub proposes: Proposes,
    pub choice: Choice,
    /// The storage of an acceptor's promise.
    pub promised: Storage,
    /// The storage of an acceptor's accepted proposal.
    pub accepted: Storage,
    /// The storage of a proposer's last ballot.
    pub last_ballot: Storage,
    pub counting: Counting,
    pub learns: Learns,
    pub notation: BallotNotation,
    pub(crate) server_ballots: ServerBallots,
    pub(crate) ties: Ties,
    /// The gap between a proposer's successive rounds, if it is not the number of proposers.
    pub(crate) stride: Option<u16>,
}

/// The phases in which an acceptor honours its promise.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Promises {
    #[default]
    Kept,
    /// Bug: the acceptor accepts lower ballots.
    KeptInPhase1,
    /// Bug: the acceptor also promises lower ballots.
    Ignored,
}

/// The effect of accepting a proposal on the acceptor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Accepting {
    #[default]
    RaisesPromise,
    /// The promise is unchanged, and the acceptor reports its highest accepted proposal. This is the rule in *Paxos Made
    /// Simple* §2.2, and it is safe: each promise reports a proposal at least as high as any accepted earlier, so P2c
    /// follows by induction over time.
    KeepsHighest,
    /// Bug: the promise is unchanged, and the acceptor reports its latest accepted proposal. That may be lower than an
    /// earlier one, so a chosen value can be forgotten.
    KeepsLast,
}

/// The response to a prepare for the ballot already promised.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Repeats {
    #[default]
    Ignored,
    /// Safe as long as no two proposers share a ballot.
    Promised,
}

/// The point at which a proposer may start phase 2.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Proposes {
    #[default]
    AfterQuorum,
    /// Bug: without waiting for promises.
    Immediately,
}

/// The unit by which votes are counted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Choice {
    #[default]
    Proposals,
    /// Bug: votes for a value are added up across ballots.
    Values,
}

/// Whether a field survives a crash (§2.5).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Storage {
    #[default]
    Stable,
    /// Bug: the field is lost.
    Volatile,
}

impl Storage {
    pub fn is_volatile(self) -> bool {
        self == Storage::Volatile
    }
}

/// The replies that a proposer counts towards a quorum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Counting {
    #[default]
    Senders,
    /// Bug: promises for earlier ballots also count.
    Stale,
    /// Bug: every copy of a reply counts.
    Messages,
}

/// The condition on which a node considers a value chosen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Learns {
    #[default]
    Quorum,
    /// Bug: after a single vote.
    FirstVote,
}

/// The notation for ballots that are pairs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum BallotNotation {
    #[default]
    Pairs,
    RoundServer,
}

/// The source of plain ballots for servers with combined roles.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum ServerBallots {
    /// Each server has its own disjoint sequence.
    #[default]
    Own,
    /// Bug: all servers share one sequence.
    Shared,
}

/// The tie-break between two ballots with the same round.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Ties {
    /// The proposer with the higher number or the later letter wins, if the names have such an order.
    #[default]
    Names,
    /// Bug: the proposer listed later wins, whatever the names suggest.
    Listed,
}
