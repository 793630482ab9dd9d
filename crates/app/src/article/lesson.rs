//! A lesson as an article: its prose, its questions, and a picture for each part.
//!
//! Each part, and each passage that follows some steps, names its stop in `data-stop`. `static/loading.js` relies on that.

use super::html::{Element, element, link};
use super::prose::Prose;
use super::questions::{self, Answer};
use crate::{LessonPage, Route};
use lesson::{Anchors, Block, Catalogue, Figure, Item};
use protocol::saturating_u32;
use scene::picture::Subject;
use scene::picture::inline::InlineSvg;
use scene::{Illustration, Size, StepGroup, Stretch, View};
use sim::History;
use text::{Notation, say};

const STAGE_SIZE: Size = Size { width: 860.0, height: 460.0 };
/// `article.css` shows a stage of this size on a narrow screen, where the other would be illegible.
pub(super) const PHONE_STAGE_SIZE: Size = Size { width: 400.0, height: 440.0 };
/// The maximum number of steps in a printed diagram, so that its labels stay legible.
const DIAGRAM_STEPS_MAX: usize = 14;
/// A lesson with more steps than this prints smaller stages.
const LONG_LESSON_STEPS: usize = 100;

pub struct Article<'a> {
    /// The lesson, with the reader's terms and answers.
    pub page: &'a LessonPage,
    pub catalogue: Catalogue,
    /// Whether each part has a diagram and the stage after every step, instead of only the last stage.
    pub shows_every_step: bool,
}

impl Article<'_> {
    pub fn render(&self) -> Element {
        let lesson = &self.page.played.lesson;
        let anchors = &mut Anchors::default();
        let chapter = self.catalogue.find(&lesson.slug).map(|entry| entry.chapter.to_owned());
        let origin =
            lesson.deck.map(|deck| format!("{} · {}", deck.name(), deck.by)).or(chapter).unwrap_or_default();
        let line = |class, text: &str| (!text.is_empty()).then(|| element("p").class(class).child(text));
        let start = link(&self.route(0), &say("article-open", &[])).class("button solid");
        let header = element("header")
            .children(line("quiet", &origin))
            .child(element("h1").child(self.page.played.title(self.catalogue)))
            .children(line("lead", &lesson.summary))
            .children((!lesson.is_note()).then(|| element("p").class("live").child(start)));
        element("article")
            .class(if lesson.is_note() { "article note-article" } else { "article" })
            .optional("lang", self.page.played.language)
            .child(header)
            .children(lesson.intro.iter().map(|block| self.block(block, anchors)))
            .children((0..lesson.parts.len()).map(|index| self.part(index, anchors)))
            .child(self.neighbours())
    }

    fn block(&self, block: &Block, anchors: &mut Anchors) -> Element {
        Prose(self.catalogue).block(block).optional("id", &anchors.of_block(block).unwrap_or_default())
    }

    fn part(&self, index: usize, anchors: &mut Anchors) -> Element {
        let lesson = &self.page.played.lesson;
        let prose = Prose(self.catalogue);
        let part = &lesson.parts[index];
        let first = self.page.first_stop(index);
        let heading = (index > 0 || part.title != lesson.title)
            .then(|| element("h2").children(prose.title(&part.title)));
        let section = element("section")
            .attribute("id", &anchors.name(&part.title))
            .attribute("data-stop", &first.to_string());
        let mut stop = first;
        let mut content = Vec::new();
        for (at, item) in part.items.iter().enumerate() {
            let answer = match self.page.answers.get(&(index, at)) {
                Some(_) => Answer::Shown,
                None if self.catalogue.shows_solutions() => Answer::Folded,
                None => Answer::Omitted,
            };
            let rendered = match item {
                Item::Prose(block) => Some(self.block(block, anchors)),
                Item::Figure(figure) => illustration(self.page, *figure)
                    .map(|drawn| element("figure").child(InlineSvg::illustration(&drawn))),
                Item::Ask(question) => Some(questions::question(
                    prose,
                    question,
                    self.page.played.right_answer(index, at),
                    answer,
                )),
                Item::Run(_) => (item.stop_count() > 0).then(|| self.steps(stop, stop + item.stop_count())),
                Item::Task(task) => Some(questions::task(prose, task, &self.route(stop), answer)),
            };
            content.extend(rendered.map(|markup| {
                if stop > first { markup.attribute("data-stop", &stop.to_string()) } else { markup }
            }));
            stop += item.stop_count();
        }
        if self.shows_every_step && stop > first {
            content.extend(self.every_step(first, stop));
        } else if stop > first || self.has_script() && !part.items.iter().any(Item::is_picture) {
            content.push(self.picture(stop));
        }
        section.children(heading).children(content)
    }

    fn has_script(&self) -> bool {
        self.page
            .played
            .lesson
            .parts
            .iter()
            .flat_map(|part| &part.items)
            .any(|item| matches!(item, Item::Run(_)))
    }

    /// Links to some steps. Their description is folded, because it may answer a question.
    fn steps(&self, from: usize, to: usize) -> Element {
        let args = [
            ("count", saturating_u32(to - from).into()),
            ("from", (from + 1).to_string().into()),
            ("to", to.to_string().into()),
        ];
        let describe = |stop: usize| {
            let history = self.history_at(self.events(stop));
            let group = StepGroup::since(&history, self.events(stop - 1));
            element("li").child(scene::summary(&View::of(&history, self.page.session.terms), &group))
        };
        let fold = (self.catalogue.shows_solutions() && !self.shows_every_step).then(|| {
            let list = element("ol")
                .attribute("start", &(from + 1).to_string())
                .children((from + 1..=to).map(describe));
            element("details").child(element("summary").child(say("article-events", &[]))).child(list)
        });
        element("div")
            .class("article-steps")
            .child(link(&self.route(from), &say("article-steps", &args)).class("live"))
            .children(fold)
    }

    /// Draws the stage at a stop, and the logs if the protocol has any.
    fn picture(&self, stop: usize) -> Element {
        let subject = self.subject(&self.page.played.history);
        let at = self.events(stop);
        let logs = self
            .page
            .played
            .lesson
            .setup
            .first_slot()
            .filter(|_| at > 0)
            .and_then(|_| InlineSvg::table(subject, at));
        let pictures = element("div")
            .child(InlineSvg::stage(subject, at, STAGE_SIZE))
            .child(InlineSvg::stage(subject, at, PHONE_STAGE_SIZE))
            .children(logs);
        let caption = say("article-caption", &[("stop", saturating_u32(stop).into())]);
        element("figure")
            .class("article-stage")
            .attribute("data-stop", &stop.to_string())
            .child(pictures)
            .child(element("figcaption").child(link(&self.route(stop), &caption)))
    }

    /// Draws the events between two stops as diagrams, and then the stage after each.
    fn every_step(&self, from: usize, to: usize) -> Vec<Element> {
        let start = self.events(from);
        let end = self.events(to);
        let mut history = self.history_at(end);
        history.leave_line();
        let subject = self.subject(&history);
        let count = end - start;
        let each = count.div_ceil(count.div_ceil(DIAGRAM_STEPS_MAX));
        let diagram = |from: usize| {
            element("figure")
                .class("article-diagram")
                .child(InlineSvg::diagram(subject, Stretch { from, to: end.min(from + each) }))
        };
        let step = |at: usize| {
            let sentence = scene::description(&View::at(&history, history.line()[at], subject.terms));
            element("li").child(InlineSvg::stage(subject, at, STAGE_SIZE)).child(format!("{at}. {sentence}"))
        };
        let is_long = self.page.played.run.events.len() > LONG_LESSON_STEPS;
        let strip = element("ol")
            .class("strip")
            .attribute("data-many", &is_long.to_string())
            .children((start + 1..=end).map(step));
        (start..end).step_by(each).map(diagram).chain([strip]).collect()
    }

    fn neighbours(&self) -> Element {
        let neighbour = |(is_ahead, key, rel)| {
            let entry = self.catalogue.neighbour(&self.page.played.lesson.slug, is_ahead)?;
            Some(
                link(&route(entry.slug, 0), &say(key, &[("title", entry.title.into())]))
                    .attribute("rel", rel),
            )
        };
        let links = [(false, "article-previous", "prev"), (true, "article-next", "next")]
            .into_iter()
            .filter_map(neighbour);
        element("nav").attribute("aria-label", &say("nav-lessons", &[])).children(links)
    }

    fn subject<'a>(&'a self, history: &'a History) -> Subject<'a> {
        let LessonPage { session, played, .. } = self.page;
        Subject { history, terms: session.terms, lanes: &session.lanes, title: &played.lesson.title }
    }

    fn history_at(&self, events: usize) -> History {
        let mut history = self.page.played.history.clone();
        history.seek(events);
        history
    }

    fn events(&self, stop: usize) -> usize {
        self.page.played.run.stops[stop].events
    }

    fn route(&self, stop: usize) -> String {
        route(&self.page.played.lesson.slug, stop)
    }
}

pub(super) fn route(slug: &str, stop: usize) -> String {
    Route::Lesson { slug: slug.to_owned(), stop }.to_string()
}

/// Returns `None` for a node's view, which only the live stage shows.
pub fn illustration(page: &LessonPage, figure: Figure) -> Option<Illustration> {
    Some(match figure {
        Figure::View(_) => return None,
        Figure::Majorities(nodes) => scene::majorities(nodes),
        Figure::Failures(nodes) => scene::failures(nodes),
        Figure::Roles if page.played.lesson.setup.first_slot().is_some() => {
            scene::state_machines(&page.session.view())
        }
        Figure::Roles => {
            scene::roles(&Notation { setup: &page.played.lesson.setup, terms: page.session.terms })
        }
        Figure::Office => scene::election_chart(),
    })
}
