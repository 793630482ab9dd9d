//! The static page of an answer, for links in forums and for search engines.

use super::contents::file_name;
use super::html::{Element, element, link};
use crate::{Route, Section};
use lesson::{Answer, Catalogue};
use scene::Lanes;
use scene::picture::inline::InlineSvg;
use scene::picture::{self, Form, Motif, STAGE_SIZE, Subject, Theme, Wanted};
use sim::History;
use text::{Terms, current_language, say};

/// The folder of these pages within a site.
pub(super) const FOLDER: &str = "questions/";

/// The path of an answer's page or picture in the current language.
pub fn path(answer: &Answer, extension: &str) -> String {
    let page = file_name(answer.slug, current_language());
    [FOLDER, page.trim_end_matches("html"), extension].concat()
}

fn subject<'a>(answer: &'a Answer, history: &'a History, lanes: &'a Lanes) -> Subject<'a> {
    Subject { history, terms: Terms::Standard, lanes, title: answer.question }
}

/// Returns the picture for link previews, as SVG.
pub(super) fn preview(answer: &Answer, history: &History) -> String {
    let wanted = Wanted { motif: Motif::Stage(history.position()), form: Form::Drawn, theme: Theme::Light };
    picture::export(subject(answer, history, &Lanes::default()), wanted)
}

/// Its links are the page's addresses, except those to other answers.
pub(super) fn render(catalogue: Catalogue, answer: &Answer, history: &History) -> Element {
    let lanes = Lanes::default();
    let stage = |size| InlineSvg::stage(subject(answer, history, &lanes), history.position(), size);
    let figure = element("figure")
        .class("article-stage")
        .child(element("div").children([STAGE_SIZE, super::lesson::PHONE_STAGE_SIZE].map(stage)))
        .child(element("figcaption").child(answer.caption));
    let actions = element("p")
        .class("actions")
        .child(link(&Section::Answer(answer.slug).address(), &say("answer-watch", &[])).class("button solid"))
        .child(link(answer.exercise_address, answer.exercise).class("button line"));
    let lesson = catalogue.find(answer.lesson).filter(|lesson| !lesson.is_own()).map(|lesson| {
        let label = say("answer-lesson", &[("title", lesson.title.into())]);
        link(&Route::of_entry(lesson, answer.first_stop).to_string(), &label)
    });
    let related = catalogue.related_answers(answer).map(|other| link(&path(other, "html"), other.question));
    element("article")
        .class("article")
        .child(element("h1").child(answer.question))
        .child(element("p").child(answer.text))
        .child(figure)
        .child(actions)
        .child(element("h2").child(say("answer-related", &[])))
        .child(element("ul").children(related.chain(lesson).map(|link| element("li").child(link))))
}
