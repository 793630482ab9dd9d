//! A question as a lecture of one slide. Phones get this instead of the lecturer's lecture, with its notes and later answers.

use super::address::{Bookmark, Cue, LectureKey, LectureRoute};
use super::player::Player;
use crate::LessonPage;
use lesson::lecture::{Lecture, LectureItem, OwnChoice, OwnQuestion, Setting, Show, Subject};
use lesson::share::{Run, write_link};
use lesson::{Catalogue, Inline, Item};
use tools::drafts;

/// Returns a link to the question on the screen with its answer, after the steps that decide it.
pub(crate) fn question_link(
    page: &LessonPage,
    player: Option<&Player>,
    catalogue: Catalogue,
) -> Option<String> {
    let mut item =
        player.and_then(|player| written_question(page, player)).or_else(|| lesson_question(page))?;
    item.title.clone_from(&page.played.lesson.title);
    let mut step = 0;
    if let Some((show, stops)) = deciding_steps(page) {
        item.show = show;
        step = stops;
    }
    let title = player.map_or(&*item.title, |player| player.lecture.title()).to_owned();
    let mut source = Lecture { title, items: vec![item], ..Lecture::default() }.to_string();
    if let Some(player) = player {
        source = player.lecture.portable(&source, catalogue);
    }
    let place = Bookmark { item: 1, cue: Cue { step, is_answered: true }, ..Bookmark::default() };
    Some(LectureRoute::Slide(LectureKey::linked(drafts::public_code(&source))?, place).to_string())
}

/// The lecturer's own questions are the last parts of their item.
fn written_question(page: &LessonPage, player: &Player) -> Option<LectureItem> {
    let written = player.lecture.written(player.place.item)?;
    let index = (page.at().part + written.questions.len()).checked_sub(page.played.lesson.parts.len())?;
    let question = OwnQuestion { conclusion: String::new(), ..written.questions.get(index)?.clone() };
    let shares_slide_with_text = page.at().part == 0;
    let text = if shares_slide_with_text { written.text.clone() } else { String::new() };
    Some(LectureItem { text, questions: vec![question], ..LectureItem::default() })
}

fn lesson_question(page: &LessonPage) -> Option<LectureItem> {
    let item = page.current_question()?;
    let Item::Ask(question) = page.visible().get(item)? else { return None };
    let choices = question.choices.iter().enumerate().map(|(index, choice)| OwnChoice {
        text: markdown(&choice.text),
        is_right: page.right_answer(item) == Some(index),
        consequence: markdown(&choice.consequence.text),
    });
    let question = OwnQuestion {
        text: markdown(&question.text),
        choices: choices.collect(),
        explanation: markdown(&question.explanation),
        ..OwnQuestion::default()
    };
    Some(LectureItem { questions: vec![question], ..LectureItem::default() })
}

/// Writes text so that none of it reads as markup.
fn markdown(text: &[Inline]) -> String {
    let escaped =
        |c: char| if c.is_ascii_punctuation() { format!("&#{};", u32::from(c)) } else { c.to_string() };
    Inline::plain(text).chars().map(escaped).collect()
}

/// Shows the run from the question to its answer, and no further. Also returns the number of stops that this takes.
fn deciding_steps(page: &LessonPage) -> Option<(Show, usize)> {
    let asked = page.at().events;
    let verdict = page.played.run.verdict(page.at().part, page.current_question()?);
    let decided = verdict.map_or(asked, |verdict| verdict.events);
    let mut history = page.played.history.clone();
    history.seek(decided);
    let link = write_link(&Run::of_line(&history.until_cursor(), page.session.terms, None)).ok()?;
    let mut show = Show::new(Subject::Run, &link);
    show.set(Setting::From, Some(&asked.to_string()));
    show.set(Setting::Pace, Some("quick"));
    page.played.lesson.has_cluster().then_some((show, if decided > asked { 2 } else { 1 }))
}
