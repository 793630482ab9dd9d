//! Short answers to common questions, from `static/answers/`. Each shows a step of a built-in lesson.
//!
//! `docs/reference/lessons.md` describes the files.

use super::bilingual::{Fence, Kind, Piece, Source, translated};
use super::script::expect::Evidence;
use super::script::line;
use super::source::Span;
use super::{Catalogue, Lesson, LessonRun, Order, run};
use sim::{Event, History, Step};
use std::sync::{LazyLock, OnceLock};
use text::{Notation, current_language, languages};

const FILES: [&str; 4] = ["basics", "safety", "failures", "beyond"];

#[derive(Debug, Default, PartialEq)]
pub struct Answer {
    /// Its name in addresses.
    pub slug: &'static str,
    /// The heading under which it is listed.
    pub group: &'static str,
    pub question: &'static str,
    /// Other ways to ask it, for the search.
    pub wordings: &'static str,
    pub text: &'static str,
    pub caption: &'static str,
    /// The lesson or scenario whose run it shows.
    pub lesson: &'static str,
    /// The stop at which *Watch it happen* starts.
    pub first_stop: usize,
    /// The stop of the picture.
    pub last_stop: usize,
    /// Whether the picture shows the messages in flight. They distract unless the answer is about them.
    shows_messages: bool,
    /// The label of the thing to try.
    pub exercise: &'static str,
    pub exercise_address: &'static str,
    /// The slugs of other answers.
    pub related: Vec<&'static str>,
    /// The `expect` lines that hold in the picture.
    claims: &'static str,
}

/// The run that an answer shows.
pub struct AnswerRun {
    /// The cursor is at the last stop.
    pub history: History,
    /// The same state, perhaps without its messages.
    pub picture: History,
    /// The number of steps before the first stop.
    pub start: usize,
}

/// The answers in each language.
static ANSWERS: LazyLock<Vec<OnceLock<Vec<Answer>>>> =
    LazyLock::new(|| languages().map(|_| OnceLock::new()).collect());

/// Reads the answers in the current language. Returns `None` until the page has downloaded them.
fn read() -> Option<Vec<Answer>> {
    let mut all = Vec::new();
    for name in FILES {
        let (english, translation) = Source::new("answers", name).texts()?;
        let answers = translated(english, translation).and_then(|pieces| parse(&pieces));
        all.extend(answers.unwrap_or_else(|error| panic!("static/answers/{name}: {error}")));
    }
    Some(all)
}

fn parse(pieces: &[Piece]) -> Result<Vec<Answer>, String> {
    let mut answers: Vec<Answer> = Vec::new();
    let mut group = "";
    for &Piece { line, kind, text, code } in pieces {
        match (kind, code, answers.last_mut()) {
            (Kind::Title, ..) => group = text,
            (Kind::Beat, slug, _) => {
                answers.push(Answer { slug, group, question: text, ..Answer::default() });
            }
            (Kind::Caption, _, Some(answer)) => answer.text = text,
            (Kind::Remark, "picture", Some(answer)) => answer.caption = text,
            (Kind::Remark, "try", Some(answer)) => answer.exercise = text,
            (Kind::Remark, "also", Some(answer)) => answer.wordings = text,
            (Kind::Block(Fence::Run), claims, Some(answer)) => answer.claims = claims,
            (Kind::Block(Fence::Show), settings, Some(answer)) => {
                for setting in settings.lines() {
                    answer.set(setting).ok_or_else(|| format!("line {line}: cannot read \"{setting}\""))?;
                }
            }
            _ => return Err(format!("line {line}: this does not belong in an answer")),
        }
    }
    Ok(answers)
}

impl Answer {
    /// Returns all answers, in the current language.
    pub fn all() -> &'static [Answer] {
        let cache = &ANSWERS[languages().position(|it| it.tag == current_language()).unwrap_or_default()];
        cache.get().or_else(|| read().map(|answers| cache.get_or_init(|| answers))).map_or(&[], Vec::as_slice)
    }

    pub fn find(slug: &str) -> Option<&'static Answer> {
        Answer::all().iter().find(|answer| answer.slug.eq_ignore_ascii_case(slug))
    }

    fn set(&mut self, setting: &'static str) -> Option<()> {
        match setting.split_once(": ")? {
            ("lesson", slug) => self.lesson = slug,
            ("from", stop) => self.first_stop = stop.parse().ok()?,
            ("to", stop) => self.last_stop = stop.parse().ok()?,
            ("messages", "shown") => self.shows_messages = true,
            ("try", address) => self.exercise_address = address,
            ("related", slugs) => self.related = slugs.split_whitespace().collect(),
            _ => return None,
        }
        Some(())
    }

    /// Plays the built-in lesson, even on a site whose course replaces it.
    fn play_lesson(&self) -> Result<(Lesson, LessonRun), String> {
        let catalogue = Catalogue::default();
        let entry = catalogue.find(self.lesson).ok_or("there is no such lesson")?;
        let lesson = catalogue.parse(entry.slug, entry.source()).map_err(|error| error.message)?;
        let run = run(&lesson).map_err(|error| error.message)?;
        let has_stops = self.first_stop < self.last_stop && self.last_stop < run.stops.len();
        if has_stops { Ok((lesson, run)) } else { Err("the lesson lacks these steps".to_owned()) }
    }

    fn history(&self, lesson: &Lesson, run: &LessonRun) -> History {
        let mut history = run.history(lesson).expect("these events have just been played");
        history.seek(run.stops[self.last_stop].events);
        history.until_cursor()
    }

    pub fn play(&self) -> AnswerRun {
        let (lesson, run) = self.play_lesson().expect("the tests check every answer");
        let history = self.history(&lesson, &run);
        let mut picture = history.clone();
        for packet in history.world().in_flight().iter().filter(|_| !self.shows_messages) {
            picture.act(&Event::Drop(packet.id)).expect("the message is in flight");
            picture.mark_unsent(picture.cursor());
        }
        AnswerRun { history, picture, start: run.stops[self.first_stop].events }
    }

    /// Checks the claims as a lesson's expectations at the picture's step. Returns their number.
    pub fn check(&self) -> Result<usize, String> {
        let (lesson, run) = self.play_lesson()?;
        let history = self.history(&lesson, &run);
        let notation = Notation { setup: &lesson.setup, terms: lesson.terms };
        // A part's first stop has no steps of its own.
        let mut earlier = run.stops.iter().map(|stop| stop.events).rev();
        let before = earlier.find(|&events| events < history.position()).unwrap_or(0);
        let steps: Vec<Step> = history.steps().skip(before).map(|(_, step)| step.clone()).collect();
        let evidence = Evidence { world: history.world(), steps: &steps, notation };
        let block = Span::within(self.claims, 0..self.claims.len());
        let lines = line::parse(&notation, block).map_err(|error| error.message)?;
        for line in &lines {
            let Order::Expect(claim) = &line.order else {
                return Err("a claim starts with expect".to_owned());
            };
            claim.check(&evidence).map_err(|error| error.message)?;
        }
        Ok(lines.len())
    }
}

impl Catalogue {
    /// Returns the answers that the site offers. A course that selects among the built-in lessons gets only theirs.
    pub fn answers(self) -> impl Iterator<Item = &'static Answer> {
        Answer::all()
            .iter()
            .filter(move |answer| self.offers(answer.lesson) || self.is_in_course(answer.lesson))
    }

    pub fn related_answers(self, answer: &Answer) -> impl Iterator<Item = &'static Answer> {
        answer.related.iter().filter_map(move |slug| self.answers().find(|other| other.slug == *slug))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn false_claim_is_reported() {
        let with = |claims| Answer { lesson: "course-adoption", last_stop: 5, claims, ..Answer::default() };
        assert_eq!(with("expect chosen = none\nexpect A1: accepted = (1, x)").check(), Ok(2));
        assert!(with("expect chosen = x").check().is_err_and(|error| error.contains("chosen = x")));
        assert!(Answer { last_stop: 999, ..with("") }.check().is_err());
    }
}
