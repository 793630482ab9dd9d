//! The *Learn* page: the introduction, the course, the decks and the exercises.

use super::catalogue::{chapter_list, progress_words, reading_keys};
use super::{deck, home, section::link};
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{flag, leaf, localized, localized_attr};
use crate::ui::components::lesson::task::review_button;
use crate::ui::components::shell::backup::backup_controls;
use crate::ui::platform::document::site_catalogue;
use crate::ui::store::Dispatch;
use app::lecture::LectureRoute;
use app::{
    AppState, FIRST_LESSON, LabRecord, LearnPart, PathLesson, Progress, Reading, Route, Score, Scores,
    Section, SyllabusView, stage_title,
};
use lesson::{CoursePart, Entry, PracticeRole};
use protocol::script::LabStage;
use text::say;
use yew::prelude::*;

pub const PRACTICE: Section = Section::Practice(PracticeRole::Acceptor, 1);

/// The student's record.
#[derive(Clone, Copy)]
pub struct Record<'a> {
    pub progress: &'a Progress,
    pub scores: &'a Scores,
    pub lab: &'a LabRecord,
}

impl<'a> Record<'a> {
    pub fn of(state: &'a AppState) -> Self {
        Record { progress: &state.progress, scores: state.scores(), lab: state.lab.record() }
    }

    pub fn total(self) -> Score {
        self.progress.learning_path(site_catalogue()).iter().map(|lesson| lesson.score(self.scores)).sum()
    }
}

pub fn page(dispatch: &Dispatch, state: &AppState) -> Html {
    let catalogue = state.catalogue;
    let record = Record::of(state);
    let own = record.progress.syllabus_view(catalogue).filter(|course| !course.chapters.is_empty());
    let others = record.progress.other_lessons(catalogue);
    let tour = |entry: Entry| html! { <a class="button line" href={Route::of_entry(entry, 0).to_string()}>{ entry.title }</a> };
    html! {
        <>
            { for own.map(|course| own_course(&course, record)) }
            <div class="tiles wide">
                if catalogue.offers_introduction() {
                    <section class="tile">
                        { leaf("h2", "", localized("learn-new")) }{ leaf("span", "", localized("introduction-lead")) }
                        <p class="actions">
                            { home::introduction_link(state) }
                            { for catalogue.offered().find(|entry| entry.slug == FIRST_LESSON).map(tour) }
                        </p>
                    </section>
                }
                <section class="tile">
                    { leaf("h2", "", localized("learn-look-up")) }{ leaf("span", "", localized("learn-look-up-lead")) }
                    <p class="actions">{ for [Section::Questions, Section::Rules, Section::Glossary(String::new())].iter().map(link) }</p>
                </section>
            </div>
            { course(dispatch, record) }
            { deck::tiles(record.progress) }
            { exercises() }
            if !others.is_empty() {
                <section id={<&str>::from(LearnPart::OtherLessons)}>
                    { leaf("h2", "", localized("deck-none")) }
                    <div class="deck chapters">{ for others.iter().map(chapter_list) }</div>
                </section>
            }
            <div class="backup">{ backup_controls(dispatch) }</div>
        </>
    }
}

fn exercises() -> Html {
    let tile = |href: String, title: String, lead| html! { <a class="tile" {href}><b>{ title }</b><span>{ localized(lead) }</span></a> };
    let section = |section: Section, lead| tile(section.address(), section.title(), lead);
    html! {
        <section>
            { leaf("h2", "", localized("home-exercises")) }
            <div class="tiles">
                { section(PRACTICE, "practice-lead") }
                { section(Section::Reach(Vec::new()), "home-reach") }
                { tile(Route::Lab(None).to_string(), say("lab-title", &[]), "lab-lead") }
                { tile("#/compare".to_owned(), say("compare-title", &[]), "compare-lead") }
            </div>
        </section>
    }
}

/// Renders the lessons of a site's own course.
pub fn own_course(course: &SyllabusView, record: Record<'_>) -> Html {
    let (done, count) = course.read;
    let catalogue = site_catalogue();
    let own = || catalogue.homework().filter(|entry| catalogue.is_in_course(entry.slug));
    // Counting a lesson's questions parses it, which a first visit does without.
    let score = own()
        .any(|entry| record.scores.has_results_in(entry.slug))
        .then(|| own().map(|entry| record.scores.in_lesson(entry.slug, entry.graded_count())).sum::<Score>());
    html! {
        <section class="deck path syllabus" aria-label={localized_attr("nav-lessons")}>
            <label>
                <progress max={count.to_string()} value={done.to_string()} />
                { progress_words(course.read) }
                { for score.map(|score| leaf("span", "", score_text("learn-score", score))) }
                { other_results(record) }
            </label>
            { for course.chapters.iter().map(chapter_list) }
            <p class="starts">
                if catalogue.has_personal_test() { { link(&Section::Test(1)) } }
                { link(&Section::HandIn) }
                { link(&Section::Lectures(LectureRoute::List)) }
            </p>
        </section>
    }
}

/// Renders the built-in course, if the site offers it.
fn course(dispatch: &Dispatch, record: Record<'_>) -> Option<Html> {
    let path = Some(record.progress.learning_path(site_catalogue())).filter(|path| !path.is_empty())?;
    let scores = record.scores;
    // Counting a lesson's questions parses it, which a first visit does without.
    let score =
        |lesson: &PathLesson| if lesson.is_scored(scores) { lesson.score(scores) } else { Score::default() };
    let total =
        if path.iter().any(|lesson| lesson.is_scored(scores)) { record.total() } else { Score::default() };
    let done = path.iter().filter(|lesson| lesson.reading == Reading::Done).count().to_string();
    let minutes: u32 =
        path.iter().filter(|lesson| lesson.is_ahead(scores)).map(|lesson| lesson.minutes).sum();
    let count = path.len().to_string();
    let status = say(
        "learn-progress",
        &[("done", done.as_str().into()), ("count", count.as_str().into()), ("minutes", minutes.into())],
    );
    let numbered: Vec<_> = (1..).zip(&path).collect();
    Some(html! {
        <section>
            { leaf("h2", "", localized("learn-course")) }
            <p class="lead">{ localized("learn-lead") }</p>
            <div class="deck path">
                <label>
                    <progress max={count} value={done} />{ status }
                    if total.passed + total.missed > 0 { { leaf("span", "", score_text("learn-score", total)) } }
                    { other_results(record) }
                </label>
                <p class="starts">{ start(record) }{ review_button(dispatch, total) }</p>
                for lessons in numbered.chunk_by(|a, b| a.1.part == b.1.part) {
                    { leaf("h3", "", localized(part_key(lessons[0].1.part))) }
                    <ol>{ for lessons.iter().map(|(number, listed)| lesson(*number, listed, score(listed))) }</ol>
                }
                { leaf("h3", "", localized("lab-title")) }
                { lab_stages(record.lab) }
                { raft_lessons(record, "h3") }
            </div>
            <p class="starts">{ for [Section::Test(scores.next_test()), Section::HandIn, Section::Raft].iter().map(link) }</p>
        </section>
    })
}

/// Whether the site sets the final test.
pub fn has_test() -> bool {
    let catalogue = site_catalogue();
    catalogue.has_personal_test() || !Progress::default().learning_path(catalogue).is_empty()
}

/// The result of the test that counts: the student's own, or else their best.
pub fn test_score(scores: &Scores) -> Option<Score> {
    if site_catalogue().has_personal_test() {
        scores.test_attempt(scores.student().test_seed()?)?.score
    } else {
        scores.best_test()
    }
}

/// Renders the results of the test and the lab, once the student has any.
pub fn other_results(record: Record<'_>) -> Html {
    let passed = LabStage::all()
        .filter(|&stage| record.lab.has_passed(stage) && !record.lab.has_shown_solution(stage))
        .count();
    let lab = [("passed", passed.to_string().into()), ("total", LabStage::all().count().to_string().into())];
    let test = if site_catalogue().has_personal_test() { "learn-own-test" } else { "learn-best-test" };
    html! {
        <>
            { for test_score(record.scores).map(|score| leaf("span", "", score_text(test, score))) }
            if record.lab.has_code() { { leaf("span", "", say("learn-lab", &lab)) } }
        </>
    }
}

/// Renders a link to each stage of the lab, with the student's progress in it.
pub fn lab_stages(lab: &LabRecord) -> Html {
    let stage = |stage: LabStage| {
        let key = match (lab.has_passed(stage), lab.written(stage)) {
            (true, _) if lab.has_shown_solution(stage) => "learn-stage-helped",
            (true, _) => "learn-stage-passed",
            (false, Some(_)) => "learn-stage-begun",
            (false, None) => "learn-stage-new",
        };
        html! {
            <li data-passed={flag(lab.has_passed(stage))}>
                <a href={Route::Lab(Some(stage)).to_string()}>
                    { leaf("span", "lesson-title", stage_title(stage)) }
                    <span class="quiet">if lab.has_passed(stage) { { icon("check") } }{ localized(key) }</span>
                </a>
            </li>
        }
    };
    html! { <ol class="stage-list">{ for LabStage::all().map(stage) }</ol> }
}

/// Renders the link to the lab, which follows the course.
pub fn lab_link() -> Html {
    html! { <a class="button line" href={Route::Lab(None).to_string()}>{ localized("lab-title") }</a> }
}

fn part_key(part: CoursePart) -> &'static str {
    match part {
        CoursePart::Basics => "learn-part-basics",
        CoursePart::InPractice => "learn-part-practice",
        CoursePart::Raft => "learn-part-raft",
    }
}

pub fn score_text(key: &str, score: Score) -> String {
    say(key, &[("passed", score.passed.into()), ("total", score.total.into())])
}

/// Renders the link to the first lesson that the student has not been through.
fn start(record: Record<'_>) -> Html {
    let path = record.progress.learning_path(site_catalogue());
    let is_new = path.iter().all(|lesson| lesson.reading == Reading::New);
    html! {
        if let Some(next) = path.iter().find(|lesson| lesson.is_ahead(record.scores)) {
            <a class="button solid" href={next.route.to_string()}>{ localized(if is_new { "learn-start" } else { "learn-continue" }) }</a>
        }
    }
}

/// Renders a link to a lesson that the student should read again.
pub fn revisit(slug: &str) -> Html {
    let label = say(
        "practice-revisit",
        &[("title", site_catalogue().find(slug).map_or(slug, |entry| entry.title).into())],
    );
    html! { <a href={Route::Lesson { slug: slug.to_owned(), stop: 0 }.to_string()}>{ label }</a> }
}

fn lesson(number: u32, lesson: &PathLesson, score: Score) -> Html {
    let (style, reading) = reading_keys(lesson.reading);
    let detail = if score.passed + score.missed > 0 {
        score_text("learn-points", score)
    } else {
        say("learn-minutes", &[("minutes", lesson.minutes.into())])
    };
    html! {
        <li data-reading={style}>
            <a href={lesson.route.to_string()}>
                <i aria-hidden="true"></i>
                <span class="lesson-title">{ format!("{number}. {}", lesson.entry.title) }</span>
                <span class="quiet">{ detail }</span>
                <span class="summary">{ lesson.entry.summary }</span>
                <span class="visually-hidden">{ localized(reading) }</span>
            </a>
        </li>
    }
}

/// Renders the optional part, if the site offers it.
pub(super) fn raft_lessons(record: Record<'_>, heading: &'static str) -> Html {
    let path = record.progress.raft_path(site_catalogue());
    let score = |listed: &PathLesson| {
        if listed.is_scored(record.scores) { listed.score(record.scores) } else { Score::default() }
    };
    html! {
        if !path.is_empty() {
            { leaf(heading, "", localized(part_key(CoursePart::Raft))) }
            <ol>{ for (1..).zip(&path).map(|(number, listed)| lesson(number, listed, score(listed))) }</ol>
        }
    }
}
