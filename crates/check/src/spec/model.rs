//! Exports the model for TLC, which can distribute larger searches over several machines.

use super::shape::Constants;
use super::{Broken, SPECIFICATION};
use protocol::{Quorums, Setup};
use std::fmt::Write as _;

/// An input file for TLC. Run TLC with `-deadlock`, since behaviours may terminate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum TlcFile {
    /// The specification.
    Specification,
    /// The module `MC`, which defines the constants.
    Model,
    /// The configuration, which lists the properties to check.
    Configuration,
}

impl TlcFile {
    /// All the files. TLC locates them by name.
    pub const ALL: [TlcFile; 3] = [TlcFile::Specification, TlcFile::Model, TlcFile::Configuration];

    /// The required file name.
    pub fn name(self) -> &'static str {
        ["Paxos.tla", "MC.tla", "MC.cfg"][self as usize]
    }

    /// Returns the file's text, with the same constants and quorums as the built-in search.
    pub fn text(self, constants: &Constants, symmetry: bool) -> String {
        self.text_with_bugs(constants, symmetry, &[])
    }

    /// Returns the file's text for a single-decree Paxos cluster. A comment in it lists any changed rule that the
    /// specification cannot express.
    pub fn text_for(self, setup: &Setup) -> String {
        let mut bugs = Vec::new();
        let mut notes = String::new();
        if let Some(quorums) = setup.quorums().filter(|quorums| *quorums != Quorums::majority(quorums.voters))
        {
            bugs.push(Broken::Quorums { promise: quorums.promise, accept: quorums.accept });
        }
        for (key, value) in setup.cluster().rules() {
            match (key, value.as_str()) {
                ("adoption", "own") => bugs.push(Broken::FreeChoice),
                ("promises", "prepare-only") => bugs.push(Broken::VotesBelowPromise),
                _ if setup.cluster().options(key).first().is_none_or(|usual| *usual == value) => {}
                _ => notes.extend(["\\* Not modelled here: the run's setting ", key, " = ", &value, ".\n"]),
            }
        }
        notes + &self.text_with_bugs(&Constants::of(setup), false, &bugs)
    }

    /// Returns the file's text with the given bugs, which match those of the built-in search.
    pub fn text_with_bugs(self, constants: &Constants, symmetry: bool, bugs: &[Broken]) -> String {
        let mut specification = SPECIFICATION.to_owned();
        let mut quorum = r"Cardinality(MCAcceptor) \div 2 + 1".to_owned();
        let mut edit = |rule: &str, instead: &str| specification = specification.replace(rule, instead);
        for bug in bugs {
            match bug {
                Broken::Nothing => {}
                Broken::FreeChoice => edit(r"\/ Votes(Q, b) = {}", r"\/ TRUE (* bug: free-choice *)"),
                Broken::VotesBelowPromise => {
                    edit(r"/\ m.bal >= maxBal[a]", r"/\ TRUE (* bug: votes-below-promise *)");
                }
                Broken::HalfQuorums | Broken::Quorums { .. } => {
                    let (promise, accept) = bug.quorum_sizes(constants);
                    quorum = promise.to_string();
                    edit(r"\A P, Q \in Quorum : P \cap Q # {}", "TRUE (* quorums need not intersect *)");
                    edit(
                        r"\E Q \in Quorum : \A a \in Q : VotedFor(a, v, b)",
                        &format!(r"Cardinality({{a \in Acceptor : VotedFor(a, v, b)}}) >= {accept}"),
                    );
                }
            }
        }
        match self {
            TlcFile::Specification => specification,
            TlcFile::Model => model(constants, &quorum),
            TlcFile::Configuration => configuration(constants, symmetry),
        }
    }
}

fn names(prefix: char, count: u32) -> String {
    (1..=count).map(|number| format!("{prefix}{number}")).collect::<Vec<_>>().join(", ")
}

fn model(constants: &Constants, quorum: &str) -> String {
    let acceptors = names('a', constants.acceptors);
    let values = names('v', constants.values);
    let last = constants.ballots.saturating_sub(1);
    format!(
        "---- MODULE MC ----\nEXTENDS Paxos, TLC\nCONSTANTS {acceptors}, {values}\n\
         MCAcceptor == {{{acceptors}}}\nMCValue == {{{values}}}\n\
         MCQuorum == {{Q \\in SUBSET MCAcceptor : Cardinality(Q) = {quorum}}}\n\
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
    // TLC cannot check temporal formulas under symmetry.
    configuration.push_str(if symmetry { "SYMMETRY MCSymmetry\n" } else { "PROPERTY Stays\n" });
    configuration
}
