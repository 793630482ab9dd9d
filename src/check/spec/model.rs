//! The specification's model for TLC, for whoever wants more than fits here: TLC runs on many machines.

use super::SPECIFICATION;
use super::shape::Constants;
use std::fmt::Write as _;

/// A file that TLC wants. It also wants `-deadlock`, since a behaviour may end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum TlcFile {
    /// The specification.
    Specification,
    /// The module `MC`, which says what the constants are.
    Model,
    /// What is to be checked of it.
    Configuration,
}

impl TlcFile {
    /// All of them: TLC finds each other one by its name.
    pub const ALL: [TlcFile; 3] = [TlcFile::Specification, TlcFile::Model, TlcFile::Configuration];

    /// What it must be called.
    pub fn name(self) -> &'static str {
        ["Paxos.tla", "MC.tla", "MC.cfg"][self as usize]
    }

    /// Its text, with the same constants and quorums as our own search.
    pub fn text(self, constants: &Constants, symmetry: bool) -> String {
        match self {
            TlcFile::Specification => SPECIFICATION.to_owned(),
            TlcFile::Model => model(constants),
            TlcFile::Configuration => configuration(constants, symmetry),
        }
    }
}

fn names(letter: char, count: u32) -> String {
    (1..=count).map(|number| format!("{letter}{number}")).collect::<Vec<_>>().join(", ")
}

fn model(constants: &Constants) -> String {
    let (acceptors, values) = (names('a', constants.acceptors), names('v', constants.values));
    let last = constants.ballots.saturating_sub(1);
    format!(
        "---- MODULE MC ----\nEXTENDS Paxos, TLC\nCONSTANTS {acceptors}, {values}\n\
         MCAcceptor == {{{acceptors}}}\nMCValue == {{{values}}}\n\
         MCQuorum == {{Q \\in SUBSET MCAcceptor : Cardinality(Q) = Cardinality(MCAcceptor) \\div 2 + 1}}\n\
         MCBallot == 0..{last}\nMCSymmetry == Permutations(MCAcceptor) \\cup Permutations(MCValue)\n====\n"
    )
}

fn configuration(constants: &Constants, symmetry: bool) -> String {
    let mut configuration = String::from("SPECIFICATION Spec\nCONSTANTS\n  None = None\n");
    let all = [names('a', constants.acceptors), names('v', constants.values)].join(", ");
    for name in all.split(", ") {
        // Writing to a string cannot fail.
        let _ = writeln!(configuration, "  {name} = {name}");
    }
    for constant in ["Acceptor", "Value", "Quorum", "Ballot"] {
        let _ = writeln!(configuration, "  {constant} <- MC{constant}");
    }
    configuration.push_str("INVARIANTS TypeOK Consistency\n");
    // TLC judges no temporal formula under symmetry.
    configuration.push_str(if symmetry { "SYMMETRY MCSymmetry\n" } else { "PROPERTY Stays\n" });
    configuration
}
