//! What is kept of a hand-in file once it is marked, and its scores.

use super::lab::{ProgramId, Programs, Verdict, Verdicts};
use crate::course::Weights;
use anyhow::Result;
use app::homework::{AnswerKey, Caveat, HandIn, ItemMark, Marks};
use paxoscope::protocol::script::LabStage;

/// Long lists of answers are cut off after this many.
const LISTED_MAX: usize = 5;
/// Text from a file is cut off after this many characters.
const QUOTED_MAX: usize = 100;

pub struct Work {
    pub marks: Marks,
    /// The time as written in the file.
    pub created: String,
    /// `None` if that is not a time. Such a file is older than any other.
    pub time: Option<jiff::Timestamp>,
    /// The same for copies of one download, whatever their names and numbers.
    pub hash: u64,
    programs: Vec<ProgramId>,
    solutions_shown: Vec<LabStage>,
    /// Describes the answers that could not be marked.
    unmatched: Option<String>,
}

/// One of the main scores.
pub struct Column {
    pub name: &'static str,
    pub most: usize,
}

/// The main scores, in the order of [`Weights::all`].
pub fn columns(key: &AnswerKey) -> [Column; 4] {
    let items = key.lessons().iter().map(|lesson| lesson.items.len()).sum();
    [
        ("Lessons", items),
        ("First try", items),
        ("Test", AnswerKey::test_lessons().len()),
        ("Lab", LabStage::all().count()),
    ]
    .map(|(name, most)| Column { name, most })
}

pub fn count<'a>(
    marks: impl IntoIterator<Item = &'a Option<ItemMark>>,
    counts: impl Fn(&ItemMark) -> bool,
) -> usize {
    marks.into_iter().flatten().filter(|mark| counts(mark)).count()
}

pub fn shortened(text: &str) -> String {
    text.chars().take(QUOTED_MAX).collect()
}

impl Work {
    pub fn new(key: &AnswerKey, file: &HandIn, programs: &mut Programs) -> Result<Self> {
        let mut marks = key.mark(file);
        let unmatched = std::mem::take(&mut marks.unmatched);
        let places = unmatched
            .iter()
            .map(|answer| format!("{} #{}", shortened(&answer.lesson), u64::from(answer.position) + 1));
        let listed = places.take(LISTED_MAX).collect::<Vec<_>>().join(", ");
        let more = if unmatched.len() > LISTED_MAX { ", …" } else { "" };
        let stages = || LabStage::all().filter_map(|stage| Some((stage, file.code(stage)?)));
        Ok(Work {
            marks,
            created: shortened(&file.created),
            time: file.created.parse().ok(),
            hash: file.hash_without_student(),
            programs: stages().map(|(stage, work)| programs.add(stage, &work.code)).collect::<Result<_>>()?,
            solutions_shown: stages()
                .filter(|(_, work)| work.solution_shown)
                .map(|(stage, _)| stage)
                .collect(),
            unmatched: (!unmatched.is_empty()).then(|| {
                format!(
                    "unmatched answers: {} fit no question of the course as it is now ({listed}{more})",
                    unmatched.len()
                )
            }),
        })
    }

    pub fn verdict<'a>(&self, stage: LabStage, verdicts: &'a Verdicts) -> Option<&'a Verdict> {
        verdicts.get(self.programs.iter().find(|program| program.stage == stage)?)
    }

    pub fn has_code(&self) -> bool {
        !self.programs.is_empty()
    }

    pub fn is_empty(&self) -> bool {
        self.marks.lessons.iter().flatten().all(Option::is_none)
            && self.marks.tests_taken == 0
            && !self.has_code()
    }

    pub fn has_begun(&self, lesson: usize) -> bool {
        self.marks.lessons[lesson].iter().any(Option::is_some)
    }

    fn earns_point(&self, stage: LabStage, verdicts: &Verdicts) -> bool {
        self.verdict(stage, verdicts).is_some_and(Verdict::is_pass) && !self.solutions_shown.contains(&stage)
    }

    /// Whether this file has a point that another lacks. A student who changes browsers may hand in two halves.
    pub fn has_more_than(&self, other: &Work, verdicts: &Verdicts) -> bool {
        let is_right = |mark: &Option<ItemMark>| mark.is_some_and(|mark| mark.latest);
        let mut items = self.marks.lessons.iter().flatten().zip(other.marks.lessons.iter().flatten());
        let mut scores = self.scores(verdicts).into_iter().zip(other.scores(verdicts));
        items.any(|(own, theirs)| is_right(own) && !is_right(theirs))
            || LabStage::all()
                .any(|stage| self.earns_point(stage, verdicts) && !other.earns_point(stage, verdicts))
            || scores.any(|(own, theirs)| own.unwrap_or(0) > theirs.unwrap_or(0))
    }

    /// The scores under [`columns`]. A test that was not taken, and a lab without code, have none.
    pub fn scores(&self, verdicts: &Verdicts) -> [Option<usize>; 4] {
        [
            Some(count(self.marks.lessons.iter().flatten(), |mark| mark.latest)),
            Some(count(self.marks.lessons.iter().flatten(), |mark| mark.first)),
            self.marks.test.as_ref().map(|test| test.iter().filter(|mark| **mark == Some(true)).count()),
            self.has_code()
                .then(|| LabStage::all().filter(|&stage| self.earns_point(stage, verdicts)).count()),
        ]
    }

    /// The weighted share of the points, from 0 to 1.
    #[expect(clippy::cast_precision_loss, reason = "scores are small")]
    pub fn share(&self, key: &AnswerKey, verdicts: &Verdicts, weights: Weights) -> f64 {
        let scores = self.scores(verdicts).into_iter().zip(columns(key));
        let shares = scores.map(|(score, column)| score.unwrap_or(0) as f64 / column.most.max(1) as f64);
        shares.zip(weights.all()).map(|(share, weight)| share * weight).sum::<f64>() / weights.sum()
    }

    /// The reasons why the scores may be wrong.
    pub fn problems(&self, key: &AnswerKey, verdicts: &Verdicts) -> Vec<String> {
        let failed = list("a run does not solve its task in", &self.lessons_with(key, Caveat::FailedReplay));
        let guessed = self.lessons_with(key, Caveat::MatchedByPlace);
        let guessed = list("has a point for a question that was rewritten or replaced in", &guessed);
        let stopped = LabStage::all().filter_map(|stage| {
            Some(format!("lab {}: {}", stage.key(), self.verdict(stage, verdicts)?.stop()?))
        });
        let other_test = (self.marks.test.is_none() && self.marks.tests_taken > 0)
            .then(|| "took a test that is not the one for this number".to_owned());
        self.unmatched
            .clone()
            .filter(|_| !self.is_complete())
            .into_iter()
            .chain(other_test)
            .chain(guessed)
            .chain(failed)
            .chain(stopped)
            .collect()
    }

    /// Whether every question has an answer, so that an unmatched one cannot cost a point.
    fn is_complete(&self) -> bool {
        self.marks.lessons.iter().flatten().all(Option::is_some)
    }

    /// What else the lecturer should know about the scores.
    pub fn notes(&self, key: &AnswerKey) -> Vec<String> {
        let helped: Vec<&str> = self.solutions_shown.iter().map(|stage| stage.key()).collect();
        let tests = (self.marks.tests_taken > 1).then(|| format!("began {} tests", self.marks.tests_taken));
        let notes = [
            list("answered an earlier wording of", &self.lessons_with(key, Caveat::Reworded)),
            list(
                "identical questions were matched by their order in",
                &self.lessons_with(key, Caveat::MatchedByOrder),
            ),
            self.unmatched.clone().filter(|_| self.is_complete()),
            list("no point, because the solution was shown, for the lab's", &helped),
            tests,
            self.time.is_none().then(|| format!("\"{}\" is not a valid time", self.created)),
        ];
        notes.into_iter().flatten().collect()
    }

    fn lessons_with(&self, key: &AnswerKey, caveat: Caveat) -> Vec<&'static str> {
        let lessons = key.lessons().iter().zip(&self.marks.lessons);
        let affected = lessons.filter(|(_, marks)| count(*marks, |mark| mark.caveat == Some(caveat)) > 0);
        affected.map(|(lesson, _)| lesson.slug).collect()
    }
}

fn list(what: &str, names: &[&str]) -> Option<String> {
    (!names.is_empty()).then(|| format!("{what} {}", names.join(", ")))
}
