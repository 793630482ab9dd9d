//! The counts of all lectures in this browser.

use super::record::{AskedQuestion, Round};
use lesson::share::write_csv;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use text::say;

/// The questions with votes, by the time in milliseconds at which their lecture began.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Votes(BTreeMap<u64, Vec<AskedQuestion>>);

impl Votes {
    /// The counts of one lecture. The id of its first round is the time at which the page was opened.
    pub(super) fn of(questions: &[AskedQuestion]) -> Self {
        let start = questions.iter().flat_map(|question| &question.rounds).map(|round| round.id).min();
        let mut counted: Vec<AskedQuestion> = questions.iter().filter(|it| it.has_votes()).cloned().collect();
        for question in &mut counted {
            question.link = None;
            question.rounds.iter_mut().for_each(Round::compact);
        }
        Votes(start.filter(|_| !counted.is_empty()).map(|start| (start, counted)).into_iter().collect())
    }

    /// Adds the lectures that these counts lack.
    pub(super) fn add(&mut self, other: &Votes) {
        for (&start, questions) in &other.0 {
            self.0.entry(start).or_insert_with(|| questions.clone());
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn to_json(&self) -> String {
        serde_json::json!(self).to_string()
    }

    /// Writes a row for each option of every round in which somebody voted. `date` formats the start of a lecture.
    pub fn csv(&self, date: impl Fn(u64) -> String) -> String {
        let head = [
            "class-csv-lesson",
            "class-csv-question",
            "class-csv-round",
            "class-csv-answer",
            "class-csv-right",
            "class-csv-phones",
            "class-csv-hands",
            "class-csv-date",
        ];
        let lectures = self.0.iter().flat_map(|(&start, questions)| rows(questions, &date(start)));
        write_csv([head.map(|key| say(key, &[])).to_vec()].into_iter().chain(lectures))
    }
}

fn rows(questions: &[AskedQuestion], date: &str) -> Vec<Vec<String>> {
    let mut rows = Vec::new();
    // A question that is asked afresh goes on counting, so that no two rounds look alike.
    let mut rounds_so_far = BTreeMap::new();
    for AskedQuestion { wording, rounds, .. } in questions {
        let number = rounds_so_far.entry((&wording.title, &wording.text)).or_insert(0);
        for round in rounds.iter().filter(|round| round.total() > 0) {
            *number += 1;
            let counts = wording.options.iter().zip(&round.phones).zip(&round.hands);
            rows.extend(counts.enumerate().map(|(option, ((text, phones), hands))| {
                let is_right = u8::from(wording.right == Some(option));
                vec![
                    wording.title.clone(),
                    wording.text.clone(),
                    number.to_string(),
                    text.clone(),
                    is_right.to_string(),
                    phones.to_string(),
                    hands.to_string(),
                    date.to_owned(),
                ]
            }));
        }
    }
    rows
}
