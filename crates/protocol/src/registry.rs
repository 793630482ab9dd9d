//! The list of protocols. It generates [`Setup`], [`Node`], [`Message`] and [`Rule`], each with one variant per
//! protocol, so the simulator and everything above it use concrete types.
//!
//! After adding a line, follow the compiler's errors; docs/contributing.md describes the steps.

use super::{
    Cited, Cluster, ProtocolMessage, attempts, bank, commit, election, ladder, pmmc, raft, script, synod,
};

protocols! {
    /// Single-decree Paxos, with separate roles or with servers that play them all.
    Synod: synod::Node,
    /// The failed attempts at consensus without ballots.
    Attempt: attempts::Server,
    /// Two-phase and three-phase commit.
    Commit: commit::Node,
    /// Leader election by heartbeats.
    Election: election::Process,
    /// A replicated bank account.
    Bank: bank::Replica,
    /// The ladder of protocols from a single server to Multi-Paxos.
    Ladder: ladder::Node + Textbook(ladder::textbook::Message),
    /// Paxos Made Moderately Complex.
    Pmmc: pmmc::Node,
    /// Single-decree Paxos with handlers that a student has written.
    Script: script::Node,
    /// Raft.
    Raft: raft::Node,
}

impl Setup {
    /// The protocols that the sandbox's menu lists first.
    pub const MAIN_KEYS: [&'static str; 5] =
        ["synod", ladder::textbook::KEY, raft::KEY, "pmmc", "two-phase-commit"];

    /// The two protocols that are shown side by side.
    pub const COMPARED_KEYS: [&'static str; 2] = [raft::KEY, ladder::textbook::KEY];

    /// The names of the built-in protocols and their variants, as lessons and links write them.
    pub const KEYS: [&'static str; 32] = [
        "synod",
        "attempt-1",
        "attempt-2",
        "attempt-3",
        "attempt-4",
        "attempt-4-continued",
        "two-phase-commit",
        "three-phase-commit",
        "election",
        "bank",
        "single-server",
        "two-servers",
        "send-accept",
        "sequence-numbers",
        "discard",
        "buffer",
        "retransmit",
        "retrans-accept",
        "single-server-rule",
        "wait-for-learn",
        "wait-for-learn-3",
        "leader-names",
        "round-numbers",
        "leader-change",
        "five-servers",
        "all-to-all-learn",
        "await-commit",
        "multi-paxos",
        "paxos",
        "pmmc",
        ladder::textbook::KEY,
        raft::KEY,
    ];
}
