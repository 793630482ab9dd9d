//! The reading edition of a site: one HTML file for each lesson or answer and language.

use super::answer;
use super::contents::{self, FOLDER, file_name};
use super::html::{Element, Node, element, link};
use super::lesson::{Article, route};
use crate::{LessonPage, PlayedLesson, Route, Section};
use lesson::share::{heading_of, with_language};
use lesson::{Answer, Block, Catalogue, Entry, Item, Lesson, LessonError, Syllabus};
use std::rc::Rc;
use text::{ENGLISH, Language, current_language, direction, in_language, languages, say};

pub struct Edition {
    catalogue: Catalogue,
    /// The lessons that get an article.
    pub slugs: Vec<&'static str>,
    /// The answers that get a page.
    pub questions: Vec<&'static str>,
    /// The site's public address with a final slash, if it is known. Some link previews need it.
    pub url: Option<String>,
}

pub struct ArticleFile {
    /// The path within the site.
    pub path: String,
    /// The document, without its style sheet and icon.
    pub html: String,
    /// The path of its link preview's PNG file, and that picture as SVG.
    pub preview: Option<(String, String)>,
}

/// What a document says about itself.
struct Head {
    slug: &'static str,
    title: &'static str,
    description: String,
    /// Its address in the page.
    live: String,
    /// The address of the picture in its link preview.
    picture: Option<String>,
}

impl Edition {
    /// Covers every lesson that a site lists.
    pub fn new(course: Option<Syllabus>) -> Self {
        let catalogue = course.map_or_default(Catalogue::new);
        let slugs = catalogue.lessons().map(|entry| entry.slug).collect();
        Edition {
            catalogue,
            slugs,
            questions: catalogue.answers().map(|answer| answer.slug).collect(),
            url: None,
        }
    }

    /// Returns the home page's text in every language, English first.
    pub fn home(&self) -> String {
        let render = || {
            contents::render(self.catalogue, |slug| self.slugs.contains(&slug), &self.questions).to_string()
        };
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
            let html = in_language(language.tag, || self.article(entry, others))?;
            Ok(ArticleFile { path: [FOLDER, &file_name(slug, language.tag)].concat(), html, preview: None })
        };
        versions.iter().map(file).collect()
    }

    /// Returns an answer's page in every language.
    pub fn answers(&self, slug: &str) -> Vec<ArticleFile> {
        let file = || {
            let answer = Answer::find(slug)?;
            let history = answer.play().picture;
            let picture = answer::path(answer, "png");
            let head = Head {
                slug: answer.slug,
                title: answer.question,
                description: answer.text.to_owned(),
                live: Section::Answer(answer.slug).address(),
                picture: Some([self.url.as_deref().unwrap_or("../"), &picture].concat()),
            };
            let others = languages().filter(|other| other.tag != current_language());
            let html = self.document(&head, answer::render(self.catalogue, answer, &history), others);
            let preview = Some((picture, answer::preview(answer, &history)));
            Some(ArticleFile { path: answer::path(answer, "html"), html, preview })
        };
        languages().filter_map(|language| in_language(language.tag, file)).collect()
    }

    fn article(&self, entry: &Entry, others: impl Iterator<Item = Language>) -> Result<String, LessonError> {
        let (played, _) = PlayedLesson::play(self.catalogue, entry.slug, entry.source())?;
        let page = LessonPage::new(Rc::new(PlayedLesson { language: entry.text_language, ..played }), 0);
        let head = Head {
            slug: entry.slug,
            title: entry.title,
            description: description(&page.played.lesson),
            live: route(entry.slug, 0),
            picture: None,
        };
        let article = Article { page: &page, catalogue: self.catalogue, shows_every_step: false }.render();
        Ok(self.document(&head, article, others))
    }

    fn document(&self, page: &Head, mut article: Element, others: impl Iterator<Item = Language>) -> String {
        self.relocate(&mut article, page);
        let site = self.catalogue.syllabus().map_or("Paxoscope", |course| &course.title);
        let meta = |kind, key, content| element("meta").attribute(kind, key).attribute("content", content);
        let head = element("head").children([
            element("meta").attribute("charset", "utf-8"),
            meta("name", "viewport", "width=device-width, initial-scale=1"),
            element("title").child(format!("{} · {site}", page.title)),
            meta("name", "description", &page.description),
            meta("property", "og:type", "article"),
            meta("property", "og:title", page.title),
            meta("property", "og:description", &page.description),
            meta("property", "og:site_name", site),
        ]);
        let head = head.children(page.picture.iter().flat_map(|picture| {
            [meta("property", "og:image", picture), meta("name", "twitter:card", "summary_large_image")]
        }));
        let translation = |target: Language| {
            link(&file_name(page.slug, target.tag), target.name)
                .class("tab")
                .attribute("hreflang", target.tag)
                .attribute("lang", target.tag)
        };
        let live = link(&in_page(&page.live), &say("article-live", &[])).class("tab");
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
        let html = element("html")
            .attribute("lang", current_language())
            .attribute("dir", &direction())
            .child(head)
            .child(body);
        format!("<!doctype html>\n{html}\n")
    }

    /// Makes the page's addresses work from the folder of the articles. `data-live` keeps each one, for the loading page.
    fn relocate(&self, element: &mut Element, own: &Head) {
        let address = element.attributes.iter_mut().find(|(name, _)| ["href", "src"].contains(name));
        let is_relative =
            |to: &str| !to.starts_with('/') && !to.split('#').next().unwrap_or_default().contains(':');
        if let Some((_, to)) = address.filter(|(_, to)| is_relative(to)) {
            let live = std::mem::take(to);
            // An answer's page is in another folder, and its links to lessons stay live.
            let article = self.article_at(&live, own.slug).filter(|_| own.picture.is_none());
            *to = article.unwrap_or_else(|| in_page(&live));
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
