//! Makes a lesson of an item, so that the presenter, the votes and *What if…* need to know nothing about lectures.

use super::address::Cue;
use crate::{LessonPage, PlayedLesson, Session};
use lesson::{Block, Inline, Item, Lesson, LessonRun, Part, Stop, Verdict};
use protocol::Map;
use sim::History;
use std::ops::RangeInclusive;
use std::rc::Rc;
use text::Terms;

/// How far one press goes.
#[derive(Clone, Copy, Debug, Default, PartialEq, strum::EnumString, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase", ascii_case_insensitive)]
pub enum Pace {
    /// One step.
    Slow,
    /// As the lesson is presented, or one round of a run.
    #[default]
    Normal,
    /// Up to the next text or question.
    Quick,
}

/// A lesson under construction.
pub(super) struct Excerpt {
    lesson: Lesson,
    run: LessonRun,
}

impl Excerpt {
    /// An excerpt without a cluster, and so far without parts.
    pub(super) fn new(title: &str) -> Self {
        let lesson = Lesson {
            slug: String::new(),
            title: title.to_owned(),
            deck: None,
            chapter: None,
            summary: String::new(),
            setup: Rc::new(Lesson::placeholder_setup()),
            terms: Terms::Standard,
            beside: None,
            intro: Vec::new(),
            parts: Vec::new(),
        };
        Excerpt { lesson, run: LessonRun::default() }
    }

    /// Takes the events of a history, up to its cursor.
    fn with_events(mut self, history: &History) -> Self {
        self.run.events = history.events().cloned().collect();
        self.run.unsent = history.unsent().collect();
        self
    }

    /// Takes some parts of a lesson. The earlier events stay, but have no stops, so the first part opens in its own state.
    pub(super) fn of_parts(title: &str, whole: &PlayedLesson, parts: &RangeInclusive<usize>) -> Self {
        let first = *parts.start();
        let mut lesson = Lesson { title: title.to_owned(), ..Lesson::clone(&whole.lesson) };
        lesson.parts = lesson.parts[parts.clone()].to_vec();
        if first > 0 {
            lesson.intro.clear();
        }
        let mut run = LessonRun::default();
        for stop in whole.run.stops.iter().filter(|stop| parts.contains(&stop.part)) {
            run.stops.push(Stop { part: stop.part - first, ..*stop });
        }
        for verdict in whole.run.verdicts.iter().filter(|verdict| parts.contains(&verdict.part)) {
            run.verdicts.push(Verdict { part: verdict.part - first, ..*verdict });
        }
        let mut history = whole.history.clone();
        history.seek(run.stops.last().map_or(0, |stop| stop.events));
        Excerpt { lesson, run }.with_events(&history)
    }

    /// Takes some steps of a run's current branch, as one part. A step with a caption gets a slide at any pace.
    pub(super) fn of_steps(
        title: &str,
        session: &Session,
        steps: &RangeInclusive<usize>,
        pace: Pace,
        captions: &Map<usize, Vec<Item>>,
    ) -> Self {
        let mut history = session.history.clone();
        let mut excerpt = Excerpt::new(title);
        excerpt.lesson.setup = Rc::clone(history.world().setup());
        excerpt.lesson.terms = session.terms;
        // A part with a script shows the stage.
        excerpt.add_part(vec![Item::Run(Vec::new())]);
        history.seek(*steps.end());
        let mut excerpt = excerpt.with_events(&history);
        let run = &mut excerpt.run;
        run.stops[0].events = *steps.start();
        for events in steps.clone().skip(1) {
            history.seek(events);
            let goes_on = |next| pace == Pace::Quick || pace == Pace::Normal && history.continues_round(next);
            if !run.events.get(events).is_some_and(goes_on) || captions.get(&events).is_some() {
                run.stops.push(Stop { events, ..run.stops[0] });
            }
        }
        let items = &mut excerpt.lesson.parts[0].items;
        let mut follows_caption = false;
        for stop in &mut run.stops {
            let caption = captions.get(&stop.events);
            // A text stays until the next one, so an empty one ends a caption.
            let blank = follows_caption.then(|| vec![Item::Prose(Block::Paragraph(Vec::new()))]);
            items.extend(caption.cloned().or(blank).unwrap_or_default());
            stop.items = items.len();
            follows_caption = caption.is_some();
        }
        excerpt
    }

    /// Shows the end of a run, with one line of text.
    pub(super) fn of_state(title: &str, history: &History, terms: Terms, caption: &str) -> Self {
        let mut excerpt = Excerpt::new(title).with_events(history);
        excerpt.lesson.setup = Rc::clone(history.world().setup());
        excerpt.lesson.terms = terms;
        let text = Block::Paragraph(vec![Inline::Text(caption.to_owned())]);
        excerpt.add_part(vec![Item::Run(Vec::new()), Item::Prose(text)]);
        excerpt
    }

    /// Keeps only the state in which the steps end.
    pub(super) fn at_end(mut self) -> Self {
        self.lesson.intro.clear();
        self.lesson.parts.clear();
        self.run.stops.clear();
        self.run.verdicts.clear();
        self.add_part(vec![Item::Run(Vec::new())]);
        self
    }

    /// Shows the slides of an excerpt without steps at the cursor of another run.
    pub(super) fn on_run(slides: &PlayedLesson, history: &History, terms: Terms) -> Self {
        let lesson =
            Lesson { setup: Rc::clone(history.world().setup()), terms, ..Lesson::clone(&slides.lesson) };
        let mut run = slides.run.clone();
        run.stops.iter_mut().for_each(|stop| stop.events = history.position());
        Excerpt { lesson, run }.with_events(history)
    }

    /// Puts the lecturer's text before the lesson's own.
    pub(super) fn introduce(&mut self, text: Vec<Item>) {
        let prose = text
            .into_iter()
            .filter_map(|item| if let Item::Prose(block) = item { Some(block) } else { None });
        self.lesson.intro = prose.chain(std::mem::take(&mut self.lesson.intro)).collect();
    }

    /// Appends a part that takes no steps.
    pub(super) fn add_part(&mut self, items: Vec<Item>) {
        let Lesson { title, parts, .. } = &mut self.lesson;
        self.run.stops.push(Stop { part: parts.len(), events: self.run.events.len(), items: items.len() });
        parts.push(Part { title: title.clone(), scenes: Vec::new(), items, notes: String::new() });
    }

    pub(super) fn play(self) -> Rc<PlayedLesson> {
        let history = self.run.history(&self.lesson);
        let history = history.expect("these events have been played before");
        Rc::new(PlayedLesson::with_history(Rc::new(self.lesson), self.run, history))
    }
}

/// Returns the places at which the presses stop.
pub(super) fn cues(lesson: &Rc<PlayedLesson>, pace: Pace) -> Vec<Cue> {
    let mut shown = LessonPage::new(Rc::clone(lesson), 0);
    let mut cues = vec![Cue::default()];
    while shown.step() {
        let is_passed_over = match pace {
            Pace::Slow => false,
            // The steps between a question and its answer would give the answer away bit by bit.
            Pace::Normal => {
                shown.is_inside_group() || shown.open_question().is_some() && !shown.needs_attention()
            }
            Pace::Quick => !shown.needs_attention(),
        };
        if !is_passed_over && !shown.opens_in_silence() {
            cues.push(Cue { step: shown.stop, is_answered: shown.is_told });
        }
    }
    cues
}
