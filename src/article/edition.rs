//! The reading edition of a site: one HTML file for each lesson and language.

use super::contents::{self, FOLDER, file_name};
use super::html::{Element, Node, element, link};
use super::lesson::{Article, route};
use crate::app::{LessonPage, PlayedLesson, Route};
use crate::lesson::{Block, Catalogue, Entry, Item, Lesson, LessonError, Syllabus};
use crate::share::{heading_of, with_language};
use crate::text::{ENGLISH, Language, current_language, direction, in_language, languages, say};
use std::rc::Rc;

pub struct Edition {
    catalogue: Catalogue,
    /// The lessons that get an article.
    pub slugs: Vec<&'static str>,
}

pub struct ArticleFile {
    /// The path within the site.
    pub path: String,
    /// The document, without its style sheet and icon.
    pub html: String,
}

impl Edition {
    /// Covers every lesson that a site lists.
    pub fn new(course: Option<Syllabus>) -> Self {
        let catalogue = course.map_or_default(Catalogue::new);
        Edition { catalogue, slugs: catalogue.lessons().map(|entry| entry.slug).collect() }
    }

    /// Returns the home page's text in every language, English first.
    pub fn home(&self) -> String {
        let render = || contents::render(self.catalogue, |slug| self.slugs.contains(&slug)).to_string();
        languages().map(|language| in_language(language.tag, render)).collect()
    }

    /// Returns a lesson's article and its translations.
    pub fn articles(&self, slug: &str) -> Result<Vec<ArticleFile>, LessonError> {
        let version = |language: Language| {
            let entry = in_language(language.tag, || self.catalogue.find(slug))?;
            [ENGLISH, entry.text_language].contains(&language.tag).then_some((language, entry))
        };
        let versions: Vec<_> = languages().filter_map(version).collect();
        let file = |(language, entry): &(Language, Entry)| {
            let others = versions.iter().map(|(other, _)| *other).filter(|other| other.tag != language.tag);
            let document = in_language(language.tag, || self.document(entry, others))?;
            Ok(ArticleFile {
                path: [FOLDER, &file_name(slug, language.tag)].concat(),
                html: format!("<!doctype html>\n{document}\n"),
            })
        };
        versions.iter().map(file).collect()
    }

    fn document(
        &self,
        entry: &Entry,
        others: impl Iterator<Item = Language>,
    ) -> Result<Element, LessonError> {
        let (played, _) = PlayedLesson::play(self.catalogue, entry.slug, entry.source())?;
        let page = LessonPage::new(Rc::new(PlayedLesson { language: entry.text_language, ..played }), 0);
        let mut article =
            Article { page: &page, catalogue: self.catalogue, shows_every_step: false }.render();
        self.relocate(&mut article, entry.slug);
        let site = self.catalogue.syllabus().map_or("Paxoscope", |course| &course.title);
        let description = description(&page.played.lesson);
        let meta = |kind, key, content| element("meta").attribute(kind, key).attribute("content", content);
        let head = element("head").children([
            element("meta").attribute("charset", "utf-8"),
            meta("name", "viewport", "width=device-width, initial-scale=1"),
            element("title").child(format!("{} · {site}", entry.title)),
            meta("name", "description", &description),
            meta("property", "og:type", "article"),
            meta("property", "og:title", entry.title),
            meta("property", "og:description", &description),
            meta("property", "og:site_name", site),
        ]);
        let translation = |target: Language| {
            link(&file_name(entry.slug, target.tag), target.name)
                .class("tab")
                .attribute("hreflang", target.tag)
                .attribute("lang", target.tag)
        };
        let live = link(&in_page(&route(entry.slug, 0)), &say("article-live", &[])).class("tab");
        let banner = element("header")
            .class("banner")
            .child(element("a").class("brand").attribute("href", "../").child(element("span").child(site)))
            .child(
                element("nav")
                    .attribute("aria-label", &say("nav-label", &[]))
                    .children(others.map(translation))
                    .child(live),
            );
        let body = element("body")
            .class("edition")
            .child(banner)
            .child(element("main").class("reading").child(article));
        Ok(element("html")
            .attribute("lang", current_language())
            .attribute("dir", &direction())
            .child(head)
            .child(body))
    }

    /// Makes the page's addresses work from the folder of the articles. `data-live` keeps each one, for the loading page.
    fn relocate(&self, element: &mut Element, own: &str) {
        let address = element.attributes.iter_mut().find(|(name, _)| ["href", "src"].contains(name));
        let is_relative =
            |to: &str| !to.starts_with('/') && !to.split('#').next().unwrap_or_default().contains(':');
        if let Some((_, to)) = address.filter(|(_, to)| is_relative(to)) {
            let live = std::mem::take(to);
            *to = self.article_at(&live, own).unwrap_or_else(|| in_page(&live));
            element.attributes.push(("data-live", live));
        }
        for child in &mut element.children {
            if let Node::Element(child) = child {
                self.relocate(child, own);
            }
        }
    }

    /// Returns the article for a link to a heading or to the start of another lesson. A link to a step stays live.
    fn article_at(&self, to: &str, own: &str) -> Option<String> {
        let Ok(Route::Lesson { slug, stop }) = to.parse::<Route>() else { return None };
        let entry = self.catalogue.find(&slug).filter(|entry| self.slugs.contains(&entry.slug))?;
        let file = file_name(&slug, entry.text_language);
        heading_of(to).map(|anchor| format!("{file}#{anchor}")).or((stop == 0 && slug != own).then_some(file))
    }
}

fn in_page(to: &str) -> String {
    let is_translated = to.starts_with("#/") && current_language() != ENGLISH;
    format!("../{}", if is_translated { with_language(to, current_language()) } else { to.to_owned() })
}

/// Returns the summary, or else the beginning of the text.
fn description(lesson: &Lesson) -> String {
    const LENGTH_MAX: usize = 160;
    if !lesson.summary.is_empty() {
        return lesson.summary.clone();
    }
    let items = lesson.parts.iter().flat_map(|part| &part.items);
    let mut blocks = lesson
        .intro
        .iter()
        .chain(items.filter_map(|item| if let Item::Prose(block) = item { Some(block) } else { None }));
    let is_text =
        |block: &Block| matches!(block, Block::Paragraph(_) | Block::List(..)) && !block.is_picture();
    let text = blocks.find(|&block| is_text(block)).map_or_else(|| lesson.title.clone(), Block::plain);
    let start = &text[..text.floor_char_boundary(LENGTH_MAX)];
    if start == text {
        text
    } else {
        format!("{}…", start.rsplit_once(' ').map_or(start, |(words, _)| words))
    }
}
