//! Screen reader announcements.
//!
//! This module describes the current moment in full, and a single live region (`ui/components/announcement.rs`)
//! announces the parts that changed. Anything that a step or key press reveals belongs here rather than in a view's own
//! live region.

use crate::app::{AppState, Guess, LessonPage, Page};
use crate::lesson::{Block, Consequence, Inline, Item};
use crate::scene;
use crate::sim::MomentId;
use crate::text::{Arg, say};

/// A text and the moment it describes, or `None` if it spans several. Unchanged announcements are not repeated.
pub type Announcement = (Option<MomentId>, String);

impl AppState {
    /// The announcements for the current moment: the step and narration, then the question.
    pub fn aloud(&self) -> Vec<Announcement> {
        let Some((session, view)) = self.session().zip(self.view()) else { return Vec::new() };
        let step = scene::spoken(&view);
        let (told, is_astray) = match &self.page {
            Page::Lesson(page) => (page.told(step), !page.is_on_path()),
            _ => (step, false),
        };
        let mut heard = vec![(Some(session.history.cursor()), told)];
        if is_astray {
            heard.push((None, say("lesson-off-path", &[])));
        }
        let question = match (&self.guess, &self.page) {
            (Some(guess), _) => Some(guess.words(&heard[0].1)),
            (None, Page::Lesson(page)) => self.current_question().and_then(|item| page.question_words(item)),
            _ => None,
        };
        heard.extend(question.map(|words| (None, words)));
        heard
    }
}

impl LessonPage {
    /// The title of a new part, the last step and its narration.
    fn told(&self, step: String) -> String {
        let is_at_stop = self.session.history.cursor() == self.course.moment(self.stop);
        if !self.is_on_path() || !is_at_stop {
            return step;
        }
        let mut told = Vec::new();
        if self.stop == self.first_stop(self.at().part) {
            told.push(sentence(&self.part().title));
        }
        if self.stop == 0 || self.has_stepped() {
            told.push(step);
        }
        let (story, is_news) = self.story();
        told.extend(story.into_iter().filter(|_| is_news).map(Block::plain));
        told.join(" ")
    }

    /// A question with its choices, or its outcome.
    fn question_words(&self, item: usize) -> Option<String> {
        let Item::Ask(question) = self.part().items.get(item)? else { return None };
        if !self.is_revealed(item) {
            let answers = question.choices.iter().map(|choice| Inline::plain(&choice.text));
            return Some(asked(&Inline::plain(&question.text), answers));
        }
        let mut words = vec![feedback(self.answer(item), self.right_answer(item), |choice| {
            Inline::plain(&question.choices[choice].text)
        })];
        if let Some((supposed, consequence)) = self.consequence(item) {
            words.extend(supposed.map(|choice| supposing(&question.choices[choice].text)));
            words.push(Inline::plain(&consequence.text));
        }
        words.push(Inline::plain(&question.explanation));
        Some(words.join(" "))
    }

    /// Whether the correct answer may be shown.
    pub fn is_revealed(&self, item: usize) -> bool {
        !self.is_undecided(item) && (self.answer(item).is_some() || self.is_settled(item))
    }

    /// The consequence of the wrong answer under discussion, with that answer's index if the user did not give it.
    pub fn consequence(&self, item: usize) -> Option<(Option<usize>, &Consequence)> {
        let Item::Ask(question) = self.part().items.get(item)? else { return None };
        let mistake = self.mistake(item)?;
        let consequence = &question.choices[mistake].consequence;
        let supposed = Some(mistake).filter(|_| self.answer(item) != Some(mistake));
        (!consequence.text.is_empty()).then_some((supposed, consequence))
    }
}

impl Guess {
    /// The question or its outcome, omitting anything that `step` already says.
    fn words(&self, step: &str) -> String {
        let about = &self.prediction;
        if !self.is_told {
            return asked(&about.question, about.answers.iter().map(|answer| answer.words.clone()));
        }
        let missed = self.given.map(|given| about.answers[given].missed.clone());
        let why = Some(about.why.clone()).filter(|why| !step.contains(&**why));
        let words = [
            Some(feedback(self.given, Some(about.right), |at| about.answers[at].words.clone())),
            missed,
            why,
        ];
        words.into_iter().flatten().filter(|words| !words.is_empty()).collect::<Vec<_>>().join(" ")
    }
}

/// Punctuates a title so that a screen reader pauses after it.
fn sentence(title: &str) -> String {
    let end = if title.ends_with(['.', '?', '!', '…']) { "" } else { "." };
    [title, end].concat()
}

/// A question followed by its answers and their keys.
fn asked(question: &str, answers: impl Iterator<Item = String>) -> String {
    let mut words = vec![say("quiz-predict", &[]), question.to_owned()];
    for (index, answer) in answers.enumerate() {
        words.push([" ", &(index + 1).to_string(), ": ", &sentence(&answer)].concat());
    }
    words.concat()
}

/// Says whether the given answer was right, and quotes the right one if it was not.
pub(crate) fn feedback(given: Option<usize>, right: Option<usize>, text: impl Fn(usize) -> String) -> String {
    if given.is_some() && given == right {
        return say("quiz-right", &[]);
    }
    let wrong = given.map(|_| say("quiz-wrong", &[]));
    let shown = right.map(|right| say("quiz-shown", &[quoted(&text(right))]));
    wrong.into_iter().chain(shown).collect::<Vec<_>>().join(" ")
}

/// Introduces the consequence of a wrong answer that nobody gave.
pub(crate) fn supposing(answer: &[Inline]) -> String {
    say("quiz-suppose", &[quoted(&Inline::plain(answer))])
}

fn quoted(answer: &str) -> (&'static str, Arg) {
    ("answer", answer.trim_end_matches('.').into())
}
