//! Status reports for the speaker window and for embedding pages, and the requests that they may send.
//!
//! After its first request, a listener receives a report on every step. Only the application's own windows may send key
//! presses. See `docs/reference/embedding.md`.

use super::slides::Slides;
use crate::class::Classroom;
use crate::lecture::{Bookmark, Direction, LectureAction};
use crate::lesson::page::WayBack;
use crate::node_view::say_of_observer;
use crate::what_if::WhatIf;
use crate::{
    AppState, Jump, KeyPress, Layout, LessonPage, Page, Playback, PresentationAction, PresentationState,
    Request, TaskStatus, is_enabled, request_for,
};
use lesson::{Block, Inline, Item};
use protocol::saturating_u32;
use text::say;

/// A description of the current moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PresenterReport {
    /// The breadcrumb trail: the deck, the lesson and the part.
    pub trail: Vec<String>,
    /// The URL fragment of this moment, starting at `#`.
    pub address: String,
    /// The current step, from 0: the lesson's stop or the position on the current branch.
    pub at: usize,
    /// The index of the last step.
    pub last: usize,
    /// The lesson's narration.
    pub story: String,
    /// A description of the last step and its reason.
    pub step: String,
    /// Descriptions of the next step and the next part.
    pub next: Vec<String>,
    /// The lecturer's notes on this part.
    pub notes: Vec<String>,
    /// The question shown to the audience.
    pub question: Option<AudienceQuestion>,
    /// Whether the screen is blank.
    pub is_blank: bool,
}

/// A question shown to the audience.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AudienceQuestion {
    /// The question's text.
    pub text: String,
    /// The answers, each with its count of raised hands.
    pub answers: Vec<(String, u16)>,
    /// For each answer, its consequence or the misconception behind it. Empty for the correct answer.
    pub consequences: Vec<String>,
    /// The index of the correct answer, from 0.
    pub right: Option<usize>,
    /// The explanation of the correct answer.
    pub why: String,
}

impl PresenterReport {
    /// Builds the report, or returns `None` if no run is open.
    pub fn of(state: &AppState) -> Option<Self> {
        Self::of_page(state)
            .map(|report| state.lectures.report(report, state.part_heading(), state.context()))
    }

    fn of_page(state: &AppState) -> Option<Self> {
        if let Some(crate::Section::Compare(script)) = state.page.section() {
            return Some(script.report(state.address(), state.presentation.is_blank));
        }
        if let Some(page) = state.context().measurement() {
            return Some(page.report(
                state.measuring.results(page),
                state.address(),
                state.presentation.is_blank,
            ));
        }
        let (at, last) = state.step_and_last()?;
        let mut next = vec![state.next_words()];
        let mut trail = Vec::new();
        let mut notes = Vec::new();
        match &state.page {
            Page::Lesson(page) => {
                let lesson = &page.played.lesson;
                trail.extend(lesson.deck.map(|deck| deck.name().to_owned()));
                trail.push(page.played.title(state.catalogue).to_owned());
                trail.extend(state.part_heading().map(str::to_owned));
                notes.extend(page.part().notes.lines().filter(|line| !line.is_empty()).map(str::to_owned));
                let task = page.task().and_then(|place| page.played.task(place));
                notes.extend(
                    task.into_iter()
                        .flat_map(|current| [&current.text].into_iter().chain(&current.hints))
                        .map(|inlines| Inline::plain(inlines)),
                );
                next.extend(lesson.parts.get(page.at().part + 1).map(|part| part.title.clone()));
            }
            _ if let Some(question) = state.what_if.title() => trail = vec![question],
            _ => trail = state.lab.trail(&state.page).unwrap_or_else(|| vec![say("nav-sandbox", &[])]),
        }
        // At a part boundary, the next step is described by the next part's title.
        next.dedup();
        Some(PresenterReport {
            trail,
            address: state.address(),
            at,
            last,
            story: state.proof_text().unwrap_or_else(|| {
                state.narration().into_iter().map(Block::plain).collect::<Vec<_>>().join("\n")
            }),
            step: state.describe_step(),
            next,
            notes,
            question: prediction_question(state)
                .or_else(|| lesson_question(state, state.current_question()?)),
            is_blank: state.presentation.is_blank,
        })
    }
}

fn prediction_question(state: &AppState) -> Option<AudienceQuestion> {
    let guess = state.guess.as_ref()?;
    let answers = guess.prediction.answers.iter().map(|answer| answer.words.clone());
    Some(AudienceQuestion {
        text: guess.prediction.question.clone(),
        answers: answers.zip(guess.hands.iter().copied()).collect(),
        consequences: guess.prediction.answers.iter().map(|answer| answer.missed.clone()).collect(),
        right: Some(guess.prediction.right),
        why: guess.prediction.why.clone(),
    })
}

fn lesson_question(state: &AppState, item: usize) -> Option<AudienceQuestion> {
    let Page::Lesson(page) = &state.page else { return None };
    let Item::Ask(question) = page.visible().get(item)? else { return None };
    let answer = |(choice, answer): (usize, &lesson::Choice)| {
        (Inline::plain(&answer.text), page.hands_for(item, choice))
    };
    Some(AudienceQuestion {
        text: Inline::plain(&question.text),
        answers: question.choices.iter().enumerate().map(answer).collect(),
        consequences: question.choices.iter().map(|choice| Inline::plain(&choice.consequence.text)).collect(),
        right: page.right_answer(item),
        why: Inline::plain(&question.explanation),
    })
}

impl LessonPage {
    /// Returns the number of raised hands for an answer to a question in the current part.
    pub fn hands_for(&self, item: usize, choice: usize) -> u16 {
        self.hands.get(&(self.at().part, item, choice)).copied().unwrap_or(0)
    }
}
use std::rc::Rc;

impl AppState {
    /// Returns the current and last step: of the lesson while on its path, and otherwise of the current branch.
    pub fn step_and_last(&self) -> Option<(usize, usize)> {
        match &self.page {
            Page::Lesson(page) if page.follows_script() => Some((page.stop, page.played.last_stop())),
            _ => {
                let history = &self.session()?.history;
                Some((history.position(), history.line().len() - 1))
            }
        }
    }

    /// Describes the next step.
    pub fn next_words(&self) -> String {
        let key = if self.is_blind() { "view-next" } else { "view-continue" };
        if let Some(words) = self.view().and_then(|view| say_of_observer(&view, key)) {
            return words;
        }
        if let (index, count) = self.slide_and_count()
            && index + 1 < count
        {
            return say("next-slide", &[]);
        }
        if let Some(description) = self.lectures.describe_next_item(self.context()) {
            return description;
        }
        if let Some(lesson) = self.studied().filter(|_| self.has_point_at_stake()) {
            return lesson.describe_point_at_stake();
        }
        if let Some(description) = self.describe_way_on().or_else(|| self.describe_next_round()) {
            return description;
        }
        let nothing = || say("next-nothing", &[]);
        let Some(session) = self.session() else { return nothing() };
        let event_words = |event| scene::event_words(session.history.world(), session.terms, event);
        let event = session.next_event();
        if let Page::Lesson(page) = &self.page {
            if page.waits_for_answer() {
                return say(if page.is_to_be_told() { "next-answer" } else { "next-outcome" }, &[]);
            }
            if page.is_on_path() {
                if self.context().ends_course() {
                    return say("test-title", &[]);
                }
                if let Some(lesson) = self.context().neighbour(true) {
                    return say("next-lesson", &[("title", lesson.title.into())]);
                }
                let Some(stop) = page.played.run.stops.get(page.stop + 1) else { return nothing() };
                let next_slide = self
                    .player()
                    .and_then(|player| player.item().cues.iter().find(|cue| cue.step > page.stop));
                let events =
                    if let Some(slide) = next_slide.and_then(|cue| page.played.run.stops.get(cue.step)) {
                        slide.events - page.at().events
                    } else if self.presentation.is_on {
                        page.events_in_group()
                    } else {
                        stop.events - page.at().events
                    };
                if events == 0 {
                    return page.played.lesson.parts[stop.part].title.clone();
                }
                if self.is_in_introduction() {
                    return say("beat-next-step", &[]);
                }
                // A script line about all messages or timers of a kind is one step with several events.
                if let (2.., Some(event)) = (events, &event) {
                    let more = saturating_u32(events - 1);
                    let args = [("event", event_words(event).into()), ("count", more.into())];
                    return say("next-several", &args);
                }
            }
        }
        event.as_ref().map_or_else(nothing, event_words)
    }

    /// Describes the next step of a review, a task, or scripted moves that were made in another order.
    fn describe_way_on(&self) -> Option<String> {
        let page = self.page.shown_lesson()?;
        if let Some(words) = self.studied()?.describe_review_step() {
            return Some(words);
        }
        let mut rejoined = page.clone();
        rejoined.rejoin();
        match (self.task().map(|task| task.status), page.way_back()) {
            (Some(TaskStatus::New | TaskStatus::Begun), _) | (_, Some(WayBack::Solution(_)))
                if !page.waits_for_answer() =>
            {
                Some(say("next-solution", &[]))
            }
            _ if rejoined.is_on_path() && !page.is_on_path() => {
                Some(AppState { page: Page::Lesson(rejoined), ..self.clone() }.next_words())
            }
            (_, Some(WayBack::AfterTask(_))) => Some(say("next-after-task", &[])),
            (_, Some(WayBack::Move(event))) => {
                Some(scene::event_words(page.session.history.world(), page.session.terms, &event))
            }
            _ => None,
        }
    }

    /// Returns the request for an external command: `next`, `prev`, `first`, `last`, `blank`, or `goto` with a step.
    /// Only the application's own speaker window may send `key` with a key. Unknown commands return `None`.
    pub fn remote_request(&self, command: &str, at: Option<f64>, key: Option<&str>) -> Option<Request> {
        match command {
            "next" if self.is_improvising() => Some(LectureAction::Turn(Direction::Forward).into()),
            "prev" if self.is_improvising() => Some(LectureAction::Turn(Direction::Back).into()),
            "next" => Some(Playback::Step.into()),
            "prev" => Some(Jump::Back.into()),
            "first" => Some(Jump::First.into()),
            "last" => Some(Jump::Last.into()),
            #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a whole number")]
            "goto" => {
                let step = at.filter(|at| *at >= 0.0 && at.fract() == 0.0)? as usize;
                let slides = self.player().map_or_default(|player| player.lecture.slides());
                let slide = slides.get(step).or(slides.last());
                Some(slide.map_or(Jump::Seek(step).into(), |&place| LectureAction::Go(place).into()))
            }
            "blank" => is_enabled(self, "blank").then_some(Request::Presentation(PresentationAction::Blank)),
            "key" => request_for(self, &KeyPress { key: key?.to_owned(), ..KeyPress::default() }, None),
            _ => None,
        }
    }

    /// Presents a fresh copy of the open lecture on a 16:9 screen, and visits the state before each press.
    pub(crate) fn rehearse(&self, visit: &mut dyn FnMut(&AppState)) {
        let Some(lecture) = self.lectures.open(self.context()).cloned() else { return };
        let lecture = if self.lectures.prints_short_route { Rc::new(lecture.shortened()) } else { lecture };
        let mut state = self.clone();
        state.presentation = PresentationState { is_on: true, ..PresentationState::default() };
        state.classroom = Classroom::default();
        state.what_if = WhatIf::default();
        state.origin = None;
        state.slides = Slides::default();
        state.layout = Layout { preferences: state.layout.preferences, ..Layout::default() };
        let effects = state.lectures.start_afresh(lecture);
        state.perform(effects);
        state.handle(LectureAction::Go(Bookmark::default()));
        let mut last = None;
        while let Some(place) = state.player().map(|player| player.place).filter(|place| last != Some(*place))
        {
            visit(&state);
            last = Some(place);
            state.handle(Playback::Step);
        }
    }
}
