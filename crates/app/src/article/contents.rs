//! The home page's text, with a link to every article. `index.html` shows it until the page is live.

use super::html::{Element, element, link};
use super::lesson::route;
use crate::{Progress, Section};
use lesson::{Answer, Catalogue, Entry, decks};
use text::{ENGLISH, current_language, say};

/// The folder of the articles within a site.
pub(super) const FOLDER: &str = "read/";

/// The name of a lesson's article. No slug contains a dot.
pub(super) fn file_name(slug: &str, language: &str) -> String {
    if ["", ENGLISH].contains(&language) { format!("{slug}.html") } else { format!("{slug}.{language}.html") }
}

/// Renders the text in the current language. It lists the lessons that `has_article` accepts, and the answers to `questions`.
pub(super) fn render(
    catalogue: Catalogue,
    has_article: impl Fn(&str) -> bool,
    questions: &[&str],
) -> Element {
    let course = catalogue.syllabus();
    let title = course.map_or_else(|| say("home-title", &[]), |course| course.title.clone());
    let lead = match course {
        Some(course) if !course.description.is_empty() => course.description.clone(),
        _ => say("home-lead", &[]),
    };
    let sections = groups(catalogue).into_iter().filter_map(|group| section(group, &has_article));
    element("div")
        .class("home contents")
        .attribute("lang", current_language())
        .attribute("data-loading", &say("loading-progress", &[]))
        .attribute("data-failed", &say("loading-failed", &[]))
        .attribute("data-retry", &say("task-retry", &[]))
        .child(element("h1").child(title))
        .child(element("p").class("lead").child(lead))
        .children(sections)
        .children((!questions.is_empty()).then(|| question_list(questions)))
}

fn question_list(slugs: &[&str]) -> Element {
    let item = |answer: &Answer| {
        let live = Section::Answer(answer.slug).address();
        element("li")
            .child(link(&super::answer::path(answer, "html"), answer.question).attribute("data-live", &live))
    };
    element("section")
        .child(element("h2").child(say("questions-title", &[])))
        .child(element("ul").children(slugs.iter().filter_map(|slug| Answer::find(slug)).map(item)))
}

/// The lessons under one heading.
struct Group {
    title: String,
    entries: Vec<Entry>,
}

/// Returns the course's chapters, the learning path, and then the lessons off that path by deck.
fn groups(catalogue: Catalogue) -> Vec<Group> {
    let progress = Progress::default();
    let mut groups = Vec::new();
    for chapter in progress.syllabus_view(catalogue).into_iter().flat_map(|view| view.chapters) {
        let entries = chapter.lessons.iter().filter_map(|lesson| catalogue.find(lesson.route.slug()?));
        groups.push(Group { title: chapter.title.to_owned(), entries: entries.collect() });
    }
    let path: Vec<Entry> = progress.learning_path(catalogue).iter().map(|lesson| lesson.entry).collect();
    groups.push(Group { title: say("learn-title", &[]), entries: path.clone() });
    let of_deck =
        |key| catalogue.offered().filter(|entry| entry.deck == key && !path.contains(entry)).collect();
    groups.extend(
        decks().iter().map(|deck| Group { title: deck.name().to_owned(), entries: of_deck(deck.key) }),
    );
    groups.push(Group { title: say("deck-none", &[]), entries: of_deck("none") });
    groups
}

/// Renders a group, unless none of its lessons has an article.
fn section(Group { title, entries }: Group, has_article: impl Fn(&str) -> bool) -> Option<Element> {
    let list = element("ul").children(entries.iter().filter(|entry| has_article(entry.slug)).map(list_item));
    if list.children.is_empty() {
        return None;
    }
    let heading = (!title.is_empty()).then(|| element("h2").child(title));
    Some(element("section").children(heading).child(list))
}

fn list_item(entry: &Entry) -> Element {
    let href = [FOLDER, &file_name(entry.slug, entry.text_language)].concat();
    element("li").child(link(&href, entry.title).attribute("data-live", &route(entry.slug, 0)))
}
