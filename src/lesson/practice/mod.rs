//! "Play a role": generated exercises in which a student answers for one node of single-decree Paxos.
//!
//! The correct answer is what the simulator does. An unsafe answer is what it does with one rule switched off.
//! Situations are drawn from the seed until every unsafe answer does harm: the checker must find a continuation that
//! violates agreement although all nodes follow the rules after that one mistake.

mod counterexample;
mod questions;
mod situation;

use crate::sim::{Chance, History};
use situation::Case;

/// The node that the student plays.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[non_exhaustive]
pub enum PracticeRole {
    /// Promise or accept, or refuse?
    Acceptor,
    /// Which value to send, and when?
    Proposer,
    /// Is the value chosen yet?
    Learner,
}

impl PracticeRole {
    /// All roles.
    pub const ALL: &[Self] = &[Self::Acceptor, Self::Proposer, Self::Learner];

    /// The role's name in addresses.
    pub fn key(self) -> &'static str {
        self.into()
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
#[non_exhaustive]
pub struct Exercise {
    /// The run that leads to the situation.
    pub history: History,
    /// The question. It states all the facts needed to answer.
    pub question: String,
    /// The answers, of which exactly one is correct.
    pub answers: Vec<PracticeAnswer>,
    /// The rule that gives the correct answer.
    pub explanation: String,
}

/// One answer to an [`Exercise`].
#[non_exhaustive]
pub struct PracticeAnswer {
    /// The label.
    pub text: String,
    /// How good it is.
    pub judgement: Judgement,
    /// Why a wrong answer is wrong.
    pub remark: String,
    /// The run, continued with this answer. For an unsafe answer it is the counterexample.
    pub run: History,
}

/// How good an answer is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Judgement {
    /// It is what Paxos does.
    Correct,
    /// It is safe, but can prevent progress.
    Stalls,
    /// It can lead to disagreement.
    Unsafe,
}

/// The exercise for a role and a seed. It is the same on every machine.
pub fn exercise(role: PracticeRole, seed: u32) -> Exercise {
    let mut chance = Chance::for_exercise(seed);
    let case = *chance.pick(role.cases()).expect("every role has cases");
    let acceptors = if chance.up_to(2) == 0 { 5 } else { 3 };
    loop {
        let situation = situation::draw(case, acceptors, &mut chance);
        if let Some(exercise) = situation.and_then(|situation| questions::ask(case, &situation, &mut chance))
        {
            return exercise;
        }
    }
}
