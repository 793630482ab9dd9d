//! Screen reader announcements.
//!
//! This module describes the current moment in full, and a single live region (`ui/components/shell/announcement.rs`)
//! announces the parts that changed. Anything that a step or key press reveals belongs here rather than in a view's own
//! live region.

use crate::course::Studied;
use crate::presentation::narration::Pacing;
use crate::sandbox::restrictions::describe_restrictions;
use crate::{Context, Guess, LessonPage, OptionOrder, Page, TaskStatus, VerdictsView};
use lesson::{Block, Consequence, Inline, Item, Question, Task};
use sim::MomentId;
use text::{Arg, say};

/// A text and the moment it describes, or `None` if it spans several. Unchanged announcements are not repeated.
pub type Announcement = (Option<MomentId>, String);

impl Context<'_> {
    /// Returns the announcements for the current moment: the step and narration, then the question.
    pub(crate) fn announcements(
        self,
        step: String,
        studied: Option<Studied<'_>>,
        verdicts: Option<VerdictsView>,
    ) -> Vec<Announcement> {
        let Some(session) = self.page.session() else { return Vec::new() };

        let (text, is_off_path) = match &self.page {
            Page::Lesson(page) => (page.describe_step(step, self.pacing()), !page.follows_script()),
            _ => (step, false),
        };
        let mut announcements = vec![(Some(session.history.cursor()), text)];
        if is_off_path {
            announcements.push((None, say("lesson-off-path", &[])));
        }
        let question = match (self.guess, studied) {
            (Some(guess), _) => Some(guess.describe(&announcements[0].1)),
            (None, Some(studied @ Studied { page, .. })) => {
                page.current_question().and_then(|item| page.describe_question(item, studied.option_order()))
            }
            _ => None,
        };
        let verdict = verdicts
            .map(|verdicts| verdicts.summary().replace('`', ""))
            .filter(|summary| !summary.is_empty());
        let task = studied.and_then(Studied::describe_task);
        announcements.extend(question.into_iter().chain(task).chain(verdict).map(|text| (None, text)));
        announcements
    }
}

impl Studied<'_> {
    /// Describes the current task with its latest hint, or the way in which it ended.
    fn describe_task(self) -> Option<String> {
        let view = self.task()?;
        let page = self.page;
        let task = page.part().items[view.item].task()?;
        let parts = match (task_feedback(task, view.status), task.hints[..view.hints].last()) {
            (Some((verdict, text)), _) => [verdict, Inline::plain(text), String::new()],
            (None, Some(hint)) => [say("task-hint-label", &[]), Inline::plain(hint), String::new()],
            (None, None) => {
                let restrictions = describe_restrictions(&page.session.view().notation(), &task.restrictions);
                [say("task-label", &[]), Inline::plain(&task.text), restrictions]
            }
        };
        Some(parts.join(" ").trim_end().to_owned())
    }
}

impl LessonPage {
    /// Returns the title of a new part, the last step and its narration.
    fn describe_step(&self, step: String, pacing: Pacing) -> String {
        let is_at_stop = self.session.history.position() == self.at().events;
        if !is_at_stop || !self.follows_script() {
            return step;
        }
        let mut parts = Vec::new();
        if self.stop == self.first_stop(self.at().part) {
            parts.push(sentence(&self.part().title));
        }
        if self.stop == 0 || self.has_stepped() {
            parts.push(step);
        }
        let (story, is_new) = self.story_with(pacing);
        parts.extend(story.into_iter().filter(|_| is_new).map(Block::plain));
        parts.join(" ")
    }

    /// Describes a question with its choices, or its outcome.
    fn describe_question(&self, item: usize, order: OptionOrder) -> Option<String> {
        let Item::Ask(question) = self.part().items.get(item)? else { return None };
        if !self.is_revealed(item) {
            let order = order.of(item, question.choices.len());
            let answers = order.into_iter().map(|choice| Inline::plain(&question.choices[choice].text));
            return Some(format_question(&Inline::plain(&question.text), answers));
        }
        let feedback = self.feedback(item, question);
        let consequence = self.consequence(item).map(|(_, consequence)| Inline::plain(&consequence.text));
        Some(feedback.description(consequence, Some(Inline::plain(&question.explanation))))
    }

    pub fn feedback(&self, item: usize, question: &Question) -> Feedback {
        let text = |choice: usize| Inline::plain(&question.choices[choice].text);
        let supposed = self.consequence(item).and_then(|(supposed, _)| supposed);
        let feedback = Feedback::new(self.answer(item), self.right_answer(item), text);
        let supposition = supposed.map(|choice| say("quiz-suppose", &[quoted(&text(choice))]));
        Feedback { mistake: feedback.mistake.or(supposition), ..feedback }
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
        let supposed = (self.answer(item) != Some(mistake)).then_some(mistake);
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
        let missed = self.mistake().map(|choice| prediction.answers[choice].missed.clone());
        let why = Some(prediction.why.clone()).filter(|why| !step.contains(&**why));
        self.feedback().description(missed, why)
    }

    pub fn feedback(&self) -> Feedback {
        let text = |choice: usize| self.prediction.answers[choice].words.clone();
        let feedback = Feedback::new(self.given, Some(self.prediction.right), text);
        let supposed = self.mistake().filter(|&choice| !self.prediction.answers[choice].missed.is_empty());
        let supposition = supposed.map(|choice| say("quiz-suppose", &[quoted(&text(choice))]));
        Feedback { mistake: feedback.mistake.or(supposition), ..feedback }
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

/// The sentences that introduce the two parts of the feedback on an answer. The mistake comes first, so that its
/// explanation cannot be read as a remark on the correct answer.
pub struct Feedback {
    /// Introduces the consequence of a wrong answer, if one was given.
    pub mistake: Option<String>,
    /// Introduces the explanation of the correct answer.
    pub solution: String,
}

impl Feedback {
    pub fn new(given: Option<usize>, right: Option<usize>, text: impl Fn(usize) -> String) -> Self {
        if given.is_some() && given == right {
            return Feedback { mistake: None, solution: say("quiz-right", &[]) };
        }
        let quote = |key, choice| say(key, &[quoted(&text(choice))]);
        Feedback {
            mistake: given.map(|given| quote("quiz-wrong", given)),
            solution: right.map_or_default(|right| quote("quiz-shown", right)),
        }
    }

    pub fn description(self, consequence: Option<String>, explanation: Option<String>) -> String {
        let parts = [self.mistake, consequence, Some(self.solution), explanation];
        parts.into_iter().flatten().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ")
    }
}

/// Returns the verdict on an attempt that has ended, and the lesson's comment on it.
pub fn task_feedback(task: &Task, status: TaskStatus) -> Option<(String, &[Inline])> {
    let (key, text) = match status {
        TaskStatus::New | TaskStatus::Begun | TaskStatus::Showing => return None,
        TaskStatus::Solved => ("task-solved", &task.explanation[..]),
        TaskStatus::Shown => ("task-shown", &task.explanation[..]),
        TaskStatus::DeadEnd(index) => ("task-failed", &task.dead_ends[index].text[..]),
        TaskStatus::OutOfReach => ("task-out-of-reach", &[][..]),
        TaskStatus::Forbidden => ("task-forbidden", &[][..]),
    };
    Some((say(key, &[]), text))
}

fn quoted(answer: &str) -> (&'static str, Arg) {
    ("answer", answer.trim_end_matches('.').into())
}
