//! "Play a role": generated exercises in which a student answers for one node of single-decree Paxos.
//!
//! The correct answer is what the simulator does. An unsafe answer is what it does with one rule switched off.
//! Situations are drawn from the seed until every unsafe answer has a counterexample: the checker must find a
//! continuation that violates agreement although all nodes follow the rules after that one mistake.

mod ballot;
mod counterexample;
mod questions;
mod situation;

pub use ballot::BlindBallot;

use protocol::NodeId;
use sim::{History, SeededRng};
use situation::Case;

/// The node that the student plays.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum PracticeRole {
    /// Decides whether to promise, accept or refuse.
    Acceptor,
    /// Decides which value to send, and when.
    Proposer,
    /// Decides whether a value has been chosen.
    Learner,
}

impl PracticeRole {
    /// All roles.
    pub const ALL: &[Self] = &[Self::Acceptor, Self::Proposer, Self::Learner];

    /// The role's name in URLs.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// The slug of the course's lesson on this role's rule.
    pub fn lesson(self) -> &'static str {
        match self {
            Self::Acceptor => "course-phases",
            Self::Proposer => "course-adoption",
            Self::Learner => "course-learning",
        }
    }

    /// The cases to draw from. A case that is listed twice is twice as likely.
    fn cases(self) -> &'static [Case] {
        match self {
            Self::Acceptor => {
                &[Case::HighPrepare, Case::LowPrepare, Case::HighAccept, Case::LowAccept, Case::LowAccept]
            }
            Self::Proposer => {
                &[Case::Quorum, Case::NoQuorum, Case::ConflictingReports, Case::ConflictingReports]
            }
            Self::Learner => &[Case::Chosen, Case::ScatteredVotes],
        }
    }
}

/// A situation with a question about it, in the current language.
pub struct Exercise {
    /// The run that leads to the situation.
    pub history: History,
    /// The node that the student plays.
    pub node: NodeId,
    /// The question, including all the facts needed to answer it.
    pub question: String,
    /// The answers, of which exactly one is correct.
    pub answers: Vec<PracticeAnswer>,
    /// The rule that gives the correct answer.
    pub explanation: String,
}

/// One answer to an [`Exercise`].
pub struct PracticeAnswer {
    /// The label of the answer.
    pub text: String,
    /// Whether the answer is correct, stalls or is unsafe.
    pub judgement: Judgement,
    /// The feedback on a wrong answer.
    pub remark: String,
    /// The run, continued with this answer. For an unsafe answer it is the counterexample.
    pub run: History,
    /// If `run` is not the actual run, but one that looks the same to the node: the position of the answer in it.
    pub lookalike: Option<usize>,
}

/// The assessment of an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Judgement {
    /// The answer follows the rules of Paxos.
    Correct,
    /// The answer is safe, but can prevent progress.
    Stalls,
    /// The answer can lead to disagreement.
    Unsafe,
}

impl Exercise {
    /// The index of the correct answer.
    pub fn correct(&self) -> usize {
        self.answers
            .iter()
            .position(|answer| answer.judgement == Judgement::Correct)
            .expect("one answer is correct")
    }
}

/// Generates the exercise for a role and a seed. The result is the same on every machine.
pub fn exercise(role: PracticeRole, seed: u32) -> Exercise {
    let mut rng = SeededRng::for_exercise(seed);
    let case = *rng.pick(role.cases()).expect("every role has cases");
    let acceptors = if rng.up_to(2) == 0 { 5 } else { 3 };
    loop {
        let situation = situation::draw(case, acceptors, &mut rng);
        if let Some(mut exercise) = situation.and_then(|drawn| questions::ask(case, &drawn, &mut rng)) {
            rng.shuffle(&mut exercise.answers);
            return exercise;
        }
    }
}
