//! A lecture as a handout: its text in order, with one figure for each idea.
//!
//! An idea ends with its item, and at each question, whose figure must show what is asked about. Without the answers, what
//! follows a question is left out, unless it is in a later part and leads to another question.

use super::beat::{protocol, recap, repairs};
use super::html::{Element, Node, element};
use super::prose::Prose;
use super::sheet::sheet;
use super::slides::{card, new_pictures, section_pictures, warning};
use crate::lecture::item::Material;
use crate::{AppState, Exhibit, Page, Slide, SlideCard};
use lesson::Block;
use scene::diagram::{Diagram, Form, Story, Window};
use scene::picture::inline::InlineSvg;
use scene::{GridWindow, SheetLine, Size, algorithm, grid, typesetting::count};
use text::say;

/// The width of the page's text in pixels. Diagrams are laid out for it and never shrink, so their labels have 9 pt or more.
const WIDTH: f32 = 718.0;
const LANE_HEIGHT: f32 = 42.0;
const HEADINGS_HEIGHT: f32 = 70.0;
const CHART: Size = Size { width: WIDTH, height: 300.0 };

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Answers {
    Omitted,
    Printed,
}

/// The number of an item and of a part within it.
type Passage = (usize, Option<usize>);

struct Handout {
    answers: Answers,
    sections: Vec<Element>,
    /// The item whose heading was printed last.
    headed: Option<usize>,
    /// The words and pictures of the current idea, and its latest slide.
    words: Vec<Element>,
    pictures: Vec<Element>,
    latest: Option<AppState>,
    /// The words of the item's earlier ideas. An answer's slide repeats those of its question.
    earlier_words: Vec<Element>,
    /// The part whose question has been printed without its answer.
    withheld: Option<Passage>,
    /// The figures and listings so far. None is printed twice.
    printed: Vec<Element>,
}

pub(super) fn handout(state: &AppState, answers: Answers) -> Element {
    let mut handout = Handout {
        answers,
        sections: Vec::new(),
        headed: None,
        words: Vec::new(),
        pictures: Vec::new(),
        latest: None,
        earlier_words: Vec::new(),
        withheld: None,
        printed: Vec::new(),
    };
    state.rehearse(&mut |state| handout.add(state));
    handout.end_item();
    element("div").class("paper printed-handout").children(handout.sections)
}

fn passage(state: &AppState) -> Option<Passage> {
    Some((state.player()?.place.item, state.page.shown_lesson().map(|page| page.at().part)))
}

/// Whether a slide asks a question or sets a task, and does not show the answer yet.
fn is_asking(state: &AppState, slide: &Slide) -> bool {
    if let Some(beat) = state.beat() {
        return !beat.choices.is_empty() && beat.choices.iter().all(|choice| choice.is_right.is_none());
    }
    state.page.shown_lesson().is_some_and(|page| match slide.card {
        Some(SlideCard::Question(..)) => page.waits_for_answer(),
        Some(SlideCard::Task) => page.task().is_some_and(|task| page.stop == task.start),
        Some(SlideCard::Prediction) | None => false,
    })
}

/// Whether a slide shows a run that the class has yet to make, or the proof on that run.
fn awaits_class(state: &AppState) -> bool {
    let is_live = matches!(state.page, Page::Sandbox(_)) && state.page.section().is_none();
    is_live && is_at_start(state) || is_proof_without_run(state)
}

pub(super) fn is_proof_without_run(state: &AppState) -> bool {
    is_at_start(state)
        && state.player().is_some_and(|player| matches!(player.item().material, Material::Proof))
}

fn is_at_start(state: &AppState) -> bool {
    state.session().is_some_and(|session| session.history.position() == 0)
}

impl Handout {
    fn add(&mut self, state: &AppState) {
        let Some((item, part)) = passage(state) else { return };
        if self.latest.as_ref().and_then(passage).is_some_and(|(latest, _)| latest != item) {
            self.end_item();
        }
        if awaits_class(state) {
            return;
        }
        let slide = state.slide();
        let is_asking = is_asking(state, &slide);
        if self.withheld == Some((item, part)) && !is_asking {
            return;
        }
        for words in words(state, &slide, is_asking) {
            if !self.words.contains(&words) && !self.earlier_words.contains(&words) {
                self.words.push(words);
            }
        }
        self.add_pictures(state);
        self.latest = Some(state.clone());
        if is_asking {
            self.withheld = (self.answers == Answers::Omitted).then_some((item, part));
            self.end_idea();
        }
    }

    /// Keeps all of the lecturer's pictures, but only the last state of a figure that we draw.
    fn add_pictures(&mut self, state: &AppState) {
        let Some(page) = state.page.shown_lesson() else { return };
        let is_drawn = |picture: &Element| matches!(picture.children.first(), Some(Node::Svg(_)));
        for picture in new_pictures(Prose(state.catalogue), page) {
            self.pictures.retain(|earlier| *earlier != picture && !(is_drawn(earlier) && is_drawn(&picture)));
            self.pictures.push(picture);
        }
    }

    fn end_item(&mut self) {
        let item = |passage: Option<Passage>| passage.map(|(item, _)| item);
        if item(self.withheld) == item(self.latest.as_ref().and_then(passage)) {
            (self.words, self.pictures, self.latest) = Default::default();
        }
        self.end_idea();
        self.earlier_words.clear();
    }

    fn end_idea(&mut self) {
        let Some(state) = self.latest.take() else { return };
        let Some(player) = state.player() else { return };
        let mut figures = std::mem::take(&mut self.pictures);
        if figures.is_empty() {
            figures = figures_of(&state);
        }
        // A proof that fails has only the start of its outline.
        let is_new =
            |listing: &Element| self.printed.iter().all(|it| it.children.first() != listing.children.first());
        figures.extend(listing(&state).filter(is_new));
        figures.retain(|figure| !self.printed.contains(figure));
        self.printed.extend(figures.iter().cloned());
        let item = player.place.item;
        let is_first = self.headed.replace(item) != Some(item);
        let title = Prose(state.catalogue).title(&player.item().title);
        let has_heading = is_first && !matches!(player.item().material, Material::Picture);
        let heading = has_heading.then(|| element(if item == 0 { "h1" } else { "h2" }).children(title));
        let opening = element("header").children(heading).children(warning(&state)).children(figures);
        self.earlier_words.extend(self.words.iter().cloned());
        self.sections.push(element("section").child(opening).children(std::mem::take(&mut self.words)));
    }
}

fn words(state: &AppState, slide: &Slide, is_asking: bool) -> Vec<Element> {
    let prose = Prose(state.catalogue);
    // The figure shows a later state, of which this would be false.
    let describes_start = |block: &&Block| block.plain().starts_with(&say("step-start", &[]));
    let text = slide.text.iter().filter(|block| !describes_start(block));
    let mut words: Vec<Element> = text.map(|block| prose.block(block)).collect();
    if let Some((page, shown)) = state.page.shown_lesson().zip(slide.card) {
        match shown {
            SlideCard::Question(item, _) if !is_asking => {
                let right = page.right_answer(item).filter(|_| page.is_revealed(item));
                // Two questions may have the same answer, and equal words are printed once.
                let question = format!("{}.{item}", page.at().part);
                words.extend(right.map(|right| answer(right).attribute("data-question", &question)));
            }
            _ => words.extend(card(prose, page, shown)),
        }
    }
    if let Some(beat) = state.beat().filter(|beat| !beat.choices.is_empty()) {
        let right = beat.choices.iter().position(|choice| choice.is_right == Some(true));
        words.extend(is_asking.then(|| repairs(&beat.choices)).or(right.map(answer)));
    }
    words.extend(slide.feedback.iter().map(|block| prose.block(block)));
    words
}

fn answer(index: usize) -> Element {
    element("p")
        .class("printed-answer")
        .child(say("handout-answer", &[("number", (index + 1).to_string().into())]))
}

/// Draws a slide's table if it has one, and else its diagram. A run without steps gets no figure.
fn figures_of(state: &AppState) -> Vec<Element> {
    let Some(session) = state.session() else { return section_pictures(state, CHART) };
    let beat = state.beat();
    if let Some(beat) = beat.as_ref().filter(|beat| !beat.recap.is_empty()) {
        return vec![recap(&beat.recap), protocol(&beat.rules)];
    }
    let Some(view) = state.view().filter(|_| state.shows_cluster() && session.history.position() > 0) else {
        return Vec::new();
    };
    let table = if let Some(step) = state.slide().proof {
        step.table(&session.history, &view)
    } else {
        let format = state.slide_layout().and_then(|layout| layout.grid).filter(|_| beat.is_none());
        format.and_then(|(_, format)| {
            grid(&session.history, &view, GridWindow { is_one_line: false, ..format.window() })
        })
    };
    let diagram = || {
        let story = Story {
            is_secret: view.is_secret,
            why: state.why(),
            ..Story::new(&session.history, session.terms, &session.lanes)
                .with_plan(beat.as_ref().map(|beat| &*beat.plan))
        };
        let size = Size { width: WIDTH, height: HEADINGS_HEIGHT + LANE_HEIGHT * count(view.setup().size()) };
        InlineSvg::explained_diagram(Diagram::new(&story, Window::new(size, Form::Full)))
    };
    let table = table.filter(|table| !table.rows.is_empty());
    vec![element("figure").child(table.as_ref().map_or_else(diagram, InlineSvg::grid))]
}

/// The algorithm or the outline of its proof, if the slide has one beside its run. No line is marked.
fn listing(state: &AppState) -> Option<Element> {
    let lines = match (state.slide().proof, state.exhibit()?) {
        (Some(step), _) => step.outline(),
        (None, Exhibit::Algorithm) => algorithm(state.view().zip(state.step_group())),
        (None, Exhibit::Proof) => return None,
    };
    let unmarked = |line| SheetLine { mark: None, remark: String::new(), ..line };
    Some(sheet(&lines.into_iter().map(unmarked).collect::<Vec<_>>()))
}
