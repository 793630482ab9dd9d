//! The course's final test: one generated problem for each of thirteen skills.
//!
//! Where a problem describes a run, the simulator plays that run and supplies the correct answer.

mod multi_paxos;
mod single_decree;

use check::{LogTable, VoteTable};
use lesson::PracticeRole;
use sim::{History, SeededRng};

/// A multiple-choice problem, in the current language.
#[derive(Clone, Debug, PartialEq)]
pub struct ExamProblem {
    /// The question, including all the facts needed to answer it.
    pub question: String,
    /// The acceptors' votes, if the question refers to them.
    pub table: Option<VoteTable>,
    /// The servers' logs, if the question refers to them.
    pub logs: Option<LogTable>,
    /// The answers.
    pub answers: Vec<String>,
    /// The index of the correct answer.
    pub correct: usize,
    /// The paragraphs of the worked answer.
    pub solution: Vec<String>,
    /// The slug of the lesson to revisit.
    pub lesson: &'static str,
}

/// The most answers that a problem offers.
const ANSWERS_MAX: usize = 4;

/// A problem whose answers are not yet in their final order.
struct Draft {
    question: String,
    table: Option<VoteTable>,
    logs: Option<LogTable>,
    correct: String,
    /// Wrong answers, most plausible first. They may repeat each other or the correct one.
    distractors: Vec<String>,
    solution: Vec<String>,
}

type Generator = fn(&mut SeededRng) -> Draft;

/// The generators, each with its lesson. Stored answers refer to a seed's problems by position, so new ones go last.
const GENERATORS: [(Generator, &str); 13] = [
    (single_decree::crashes_tolerated, "course-quorums"),
    (|rng| single_decree::role(PracticeRole::Acceptor, rng), "course-phases"),
    (|rng| single_decree::role(PracticeRole::Proposer, rng), "course-adoption"),
    (|rng| single_decree::role(PracticeRole::Learner, rng), "course-learning"),
    (single_decree::restart, "course-crashes"),
    (single_decree::outbid, "course-ballots"),
    (single_decree::possible_values, "course-hidden-ballot"),
    (single_decree::reachable, "course-hidden-ballot"),
    (multi_paxos::execution, "course-log"),
    (multi_paxos::new_leader, "course-gaps"),
    (multi_paxos::reconfiguration, "course-new-servers"),
    (multi_paxos::read, "course-local-reads"),
    (multi_paxos::possible_logs, "course-possible-logs"),
];

/// The lesson that teaches each problem, whatever the seed.
pub(crate) fn exam_lessons() -> impl ExactSizeIterator<Item = &'static str> {
    GENERATORS.into_iter().map(|(_, lesson)| lesson)
}

/// Generates the test for a seed. The result is the same on every machine, and its structure in every language.
pub fn exam(seed: u32) -> Vec<ExamProblem> {
    let mut rng = SeededRng::for_exercise(seed);
    let problem = |(generate, lesson): (Generator, &'static str)| {
        let Draft { question, table, logs, correct, distractors, solution } = generate(&mut rng);
        let mut answers = vec![correct.clone()];
        for distractor in distractors {
            if answers.len() < ANSWERS_MAX && !answers.contains(&distractor) {
                answers.push(distractor);
            }
        }
        rng.shuffle(&mut answers);
        let correct = answers.iter().position(|answer| *answer == correct).unwrap_or_default();
        ExamProblem { question, table, logs, answers, correct, solution, lesson }
    };
    GENERATORS.into_iter().map(problem).collect()
}

/// Plays a script on a cluster. Both are written as in a lesson.
fn play(cluster: &str, script: &[String]) -> History {
    let source = format!("---\ntitle: Problem\n{cluster}\n---\n```run\n{}\n```\n", script.join("\n"));
    let lesson = lesson::parse_current("", &source).expect("a generated script is valid");
    let mut history = History::new(lesson.setup.clone());
    for event in lesson::run(&lesson).expect("a generated script can be played").events {
        history.act(&event).expect("the script has just been played");
    }
    history
}

/// Returns four consecutive numbers, none negative, with `correct` at a random place among them.
fn numbers_around(correct: u32, rng: &mut SeededRng) -> Vec<String> {
    let lowest = correct - rng.up_to(correct.min(3));
    (lowest..lowest + 4).map(|number| number.to_string()).collect()
}
