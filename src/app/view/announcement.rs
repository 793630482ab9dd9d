//! Screen reader announcements.
//!
//! This module describes the current moment in full, and a single live region (`ui/components/shell/announcement.rs`)
//! announces the parts that changed. Anything that a step or key press reveals belongs here rather than in a view's own
//! live region.

use crate::app::{AppState, Guess, LessonPage, Page};
use crate::lesson::{Block, Consequence, Inline, Item};
use crate::sim::MomentId;
use crate::text::{Arg, say};

/// A text and the moment it describes, or `None` if it spans several. Unchanged announcements are not repeated.
pub type Announcement = (Option<MomentId>, String);

impl AppState {
    /// Returns the announcements for the current moment: the step and narration, then the question.
    pub fn aloud(&self) -> Vec<Announcement> {
        let Some(session) = self.session() else { return Vec::new() };
        let step = self.describe_step();
        let (text, is_off_path) = match &self.page {
            Page::Lesson(page) => (page.describe_step(step), !page.is_on_path()),
            _ => (step, false),
        };
        let mut announcements = vec![(Some(session.history.cursor()), text)];
        if is_off_path {
            announcements.push((None, say("lesson-off-path", &[])));
        }
        let question = match (&self.guess, &self.page) {
            (Some(guess), _) => Some(guess.describe(&announcements[0].1)),
            (None, Page::Lesson(page)) => {
                self.current_question().and_then(|item| page.describe_question(item))
            }
            _ => None,
        };
        announcements.extend(question.map(|text| (None, text)));
        announcements
    }
}

impl LessonPage {
    /// Returns the title of a new part, the last step and its narration.
    fn describe_step(&self, step: String) -> String {
        let is_at_stop = self.session.history.cursor() == self.course.moment(self.stop);
        if !self.is_on_path() || !is_at_stop {
            return step;
        }
        let mut parts = Vec::new();
        if self.stop == self.first_stop(self.at().part) {
            parts.push(sentence(&self.part().title));
        }
        if self.stop == 0 || self.has_stepped() {
            parts.push(step);
        }
        let (story, is_new) = self.story();
        parts.extend(story.into_iter().filter(|_| is_new).map(Block::plain));
        parts.join(" ")
    }

    /// Describes a question with its choices, or its outcome.
    fn describe_question(&self, item: usize) -> Option<String> {
        let Item::Ask(question) = self.part().items.get(item)? else { return None };
        if !self.is_revealed(item) {
            let answers = question.choices.iter().map(|choice| Inline::plain(&choice.text));
            return Some(format_question(&Inline::plain(&question.text), answers));
        }
        let mut parts = vec![feedback(self.answer(item), self.right_answer(item), |choice| {
            Inline::plain(&question.choices[choice].text)
        })];
        if let Some((supposed, consequence)) = self.consequence(item) {
            parts.extend(supposed.map(|choice| introduce_supposition(&question.choices[choice].text)));
            parts.push(Inline::plain(&consequence.text));
        }
        parts.push(Inline::plain(&question.explanation));
        Some(parts.join(" "))
    }

    /// Whether the correct answer may be shown.
    pub fn is_revealed(&self, item: usize) -> bool {
        !self.is_undecided(item) && (self.answer(item).is_some() || self.is_settled(item))
    }

    /// Returns the consequence of the wrong answer under discussion, with that answer's index if the user did not give
    /// it.
    pub fn consequence(&self, item: usize) -> Option<(Option<usize>, &Consequence)> {
        let Item::Ask(question) = self.part().items.get(item)? else { return None };
        let mistake = self.mistake(item)?;
        let consequence = &question.choices[mistake].consequence;
        let supposed = Some(mistake).filter(|_| self.answer(item) != Some(mistake));
        (!consequence.text.is_empty()).then_some((supposed, consequence))
    }
}

impl Guess {
    /// Describes the question or its outcome, omitting anything that `step` already contains.
    fn describe(&self, step: &str) -> String {
        let prediction = &self.prediction;
        if !self.is_told {
            return format_question(
                &prediction.question,
                prediction.answers.iter().map(|answer| answer.words.clone()),
            );
        }
        let missed = self.given.map(|given| prediction.answers[given].missed.clone());
        let why = Some(prediction.why.clone()).filter(|why| !step.contains(&**why));
        let parts = [
            Some(feedback(self.given, Some(prediction.right), |at| prediction.answers[at].words.clone())),
            missed,
            why,
        ];
        parts.into_iter().flatten().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ")
    }
}

/// Punctuates a title so that a screen reader pauses after it.
fn sentence(title: &str) -> String {
    let end = if title.ends_with(['.', '?', '!', '…']) { "" } else { "." };
    [title, end].concat()
}

/// Formats a question followed by its answers and their keys.
fn format_question(question: &str, answers: impl Iterator<Item = String>) -> String {
    let mut parts = vec![say("quiz-predict", &[]), question.to_owned()];
    for (index, answer) in answers.enumerate() {
        parts.push([" ", &(index + 1).to_string(), ": ", &sentence(&answer)].concat());
    }
    parts.concat()
}

/// Returns whether the given answer was correct as a sentence, and quotes the correct answer if it was not.
pub(crate) fn feedback(given: Option<usize>, right: Option<usize>, text: impl Fn(usize) -> String) -> String {
    if given.is_some() && given == right {
        return say("quiz-right", &[]);
    }
    let wrong = given.map(|_| say("quiz-wrong", &[]));
    let shown = right.map(|right| say("quiz-shown", &[quoted(&text(right))]));
    wrong.into_iter().chain(shown).collect::<Vec<_>>().join(" ")
}

/// Introduces the consequence of a wrong answer that the user did not give.
pub(crate) fn introduce_supposition(answer: &[Inline]) -> String {
    say("quiz-suppose", &[quoted(&Inline::plain(answer))])
}

fn quoted(answer: &str) -> (&'static str, Arg) {
    ("answer", answer.trim_end_matches('.').into())
}
