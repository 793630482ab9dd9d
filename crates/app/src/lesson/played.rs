//! A lesson and its history, computed once by playing the lesson to the end.
//!
//! Every stop is a moment of that history, and moment `n` is the state after `n` events. Testing whether the user is on
//! the lesson's path is therefore a numeric comparison, and any deviation is a branch.

use lesson::share::link_consequences;
use lesson::{Catalogue, Item, Lesson, LessonError, LessonRun};
use sim::{History, MomentId, NotEnabled};
use std::rc::Rc;

/// A lesson that is ready to be stepped through.
#[derive(Clone, Debug)]
pub struct PlayedLesson {
    /// The parsed lesson.
    pub lesson: Rc<Lesson>,
    /// The lesson's stops and events.
    pub run: LessonRun,
    /// The lesson's history, with the cursor at the start. The moment after `n` events has the id `n`.
    pub history: History,
    /// The language tag of the text, or an empty string if it is unknown.
    pub language: &'static str,
    /// The encoded source for URLs, without notes and comments. Empty if the lesson is built in or too long.
    pub code: Rc<str>,
    /// The source, if the lesson is the user's own.
    pub own_source: Rc<str>,
}

impl PlayedLesson {
    /// Parses a lesson and plays it to its end. Also returns the first warning.
    pub(crate) fn play(
        catalogue: Catalogue,
        slug: &str,
        source: &str,
    ) -> Result<(Self, Option<LessonError>), LessonError> {
        let mut lesson = catalogue.parse(slug, source)?;
        let (run, warning) = lesson::run_stored(&lesson)?;
        link_consequences(&mut lesson, &run);
        Ok((
            PlayedLesson::new(Rc::new(lesson), run).expect("the lesson has just played these events"),
            warning,
        ))
    }

    /// Builds the history by replaying the lesson's run.
    pub fn new(lesson: Rc<Lesson>, run: LessonRun) -> Result<Self, NotEnabled> {
        let history = run.history(&lesson)?;
        Ok(Self::with_history(lesson, run, history))
    }

    pub(crate) fn with_history(lesson: Rc<Lesson>, run: LessonRun, mut history: History) -> Self {
        history.seek(0);
        PlayedLesson { lesson, run, history, language: "", code: Rc::default(), own_source: Rc::default() }
    }

    /// Plays a timed lesson again as the first clock did. Returns `None` unless that is another run.
    pub(crate) fn under_first_clock(&self) -> Option<Self> {
        let earlier = self.lesson.under_first_clock()?;
        let (run, _) = lesson::run_stored(&earlier).ok()?;
        let played = PlayedLesson::new(Rc::new(earlier), run).ok()?;
        (played.run.events != self.run.events).then_some(played)
    }

    /// The title in the current language, even if the text is untranslated.
    pub fn title(&self, catalogue: Catalogue) -> &str {
        catalogue.find(&self.lesson.slug).map_or(&self.lesson.title, |entry| entry.title)
    }

    /// Returns the correct answer to a question.
    pub(crate) fn right_answer(&self, part: usize, item: usize) -> Option<usize> {
        let Item::Ask(question) = self.lesson.parts.get(part)?.items.get(item)? else { return None };
        let marked = || question.choices.iter().position(|choice| choice.is_right);
        self.run.verdict(part, item).map(|verdict| verdict.choice).or_else(marked)
    }

    /// Returns the moment of a stop.
    pub fn moment(&self, stop: usize) -> MomentId {
        MomentId(u32::try_from(self.run.stops[stop].events).expect("fewer than four billion events"))
    }

    /// Whether a moment is on the lesson's path. The moment must come from a copy of this lesson's history.
    pub fn is_on_path(&self, moment: MomentId) -> bool {
        moment.0 as usize <= self.run.events.len()
    }

    /// The index of the last stop.
    pub fn last_stop(&self) -> usize {
        self.run.stops.len() - 1
    }
}
