//! A lecture's slides for the printer, with vector pictures and plain text. They are divided as in the presentation.

use super::beat::{protocol, recap, repairs};
use super::handout::{Answers, handout, is_proof_without_run};
use super::html::{Element, element};
use super::lesson::illustration;
use super::prose::Prose;
use super::sheet::sheet;
use crate::lecture::Printout;
use crate::lecture::item::{PlayedItem, Venue};
use crate::{AppState, Backdrop, Exhibit, GridPlace, LessonPage, PresenterReport, Slide, SlideCard};
use lesson::Item;
use lesson::construction::Picture;
use scene::diagram::{Diagram, Form, Story, Window};
use scene::measurement::Chart;
use scene::picture::inline::InlineSvg;
use scene::picture::{Subject, decimal};
use scene::{GridWindow, Lanes, Size, View, algorithm, grid, safety, unsafe_rules};
use sim::{Distribution, Measurement};
use text::{Terms, milliseconds, say};

/// The pixels of a drawing for each em of the slide, at which its labels are about as large as the text.
const DRAWN_EM: f32 = 17.0;
/// A printed table spells out its cells' states, so it is wider than on the screen.
const TABLE_GROWTH: f32 = 1.3;
/// The share of the width that a run has beside the algorithm.
const RUN_SHARE: f32 = 0.56;
/// The share of the width that a beat's picture has beside the protocol.
const BEAT_SHARE: f32 = 0.72;
const CHART: Size = Size { width: 960.0, height: 400.0 };
const THUMBNAIL: Size = Size { width: 720.0, height: 405.0 };

pub fn printed_lecture(state: &AppState) -> Element {
    match state.lectures.printout {
        Printout::Slides => slides(state),
        Printout::Handout => handout(state, Answers::Omitted),
        Printout::HandoutWithAnswers => handout(state, Answers::Printed),
    }
}

fn slides(state: &AppState) -> Element {
    let mut pages = Vec::new();
    state.rehearse(&mut |state| {
        if !awaits_plot(state) && !is_proof_without_run(state) {
            pages.extend(page(state, &state.slide()));
        }
    });
    element("div").class("paper printed-lecture").children(pages)
}

/// Whether the slide has only the axes of the plot that the next one draws.
fn awaits_plot(state: &AppState) -> bool {
    state.context().measurement().is_some_and(|page| !page.is_run)
        && state.player().is_some_and(|player| player.item().cues.len() > 1)
}

fn page(state: &AppState, slide: &Slide) -> Option<Element> {
    let prose = Prose(state.catalogue);
    let player = state.player()?;
    let PresenterReport { mut trail, step, .. } = PresenterReport::of(state)?;
    let header = element("header")
        .child(element("h2").children(prose.title(&trail.pop()?)))
        .child(element("p").class("quiet").children(trail.pop()))
        .children(clock(state))
        .children(warning(state));
    let step = if state.session().is_some() { slide.step.clone() } else { step };
    let words = element("div")
        .class("printed-words")
        .attribute("style", &format!("--formula-scale:{}", decimal(slide.formula_scale.unwrap_or(1.0), 2)))
        .children(slide.text.iter().map(|block| prose.block(block)))
        .children((!step.is_empty()).then(|| element("p").class("quiet").child(step)))
        .children(state.page.shown_lesson().and_then(|page| card(prose, page, slide.card?)))
        .children(state.beat().filter(|beat| !beat.choices.is_empty()).map(|beat| repairs(&beat.choices)))
        .children(slide.feedback.iter().map(|block| prose.block(block)));
    let page = element("section")
        .class(&format!("printed-slide {}", player.item().slide_class().unwrap_or_default()))
        .attribute("data-backdrop", slide.backdrop.into())
        .child(header)
        .child(element("div").class("printed-pictures").children(pictures(state, slide)))
        .child(words)
        .child(element("small").child(player.counter()));
    Some(page)
}

fn clock(state: &AppState) -> Option<Element> {
    let view = state.view().filter(|_| state.shows_cluster())?;
    let reading = milliseconds(view.world.time()?.0);
    Some(element("p").class("printed-clock").child(say("clock-label", &[("time", reading.into())])))
}

/// Says which rule is switched off and which property is violated, so that a counterexample does not pass for the protocol.
pub(super) fn warning(state: &AppState) -> Option<Element> {
    let view = state.view().filter(|_| state.shows_cluster())?;
    let violated = safety(&view).properties.into_iter().find(|property| !property.holds);
    let violation = violated.map(|property| format!("{} {}. ", say("property-broken", &[]), property.label));
    let text = violation.unwrap_or_default() + &unsafe_rules(view.setup());
    (!text.is_empty()).then(|| element("p").class("printed-warning").child(text))
}

pub(super) fn card(prose: Prose, page: &LessonPage, card: SlideCard) -> Option<Element> {
    let SlideCard::Question(item, columns) = card else {
        let place = page.task()?;
        let task = page.played.task(place)?;
        let (label, text) = if page.stop == place.end {
            ("task-shown", &task.explanation)
        } else {
            ("task-label", &task.text)
        };
        return Some(
            element("p").child(element("b").child(say(label, &[]))).child(" ").children(prose.inlines(text)),
        );
    };
    let Item::Ask(question) = &page.part().items[item] else { return None };
    let right = page.right_answer(item).filter(|_| page.is_revealed(item));
    let shown =
        question.choices.iter().enumerate().filter(|(index, _)| right.is_none_or(|right| right == *index));
    let choices = element("ol")
        .class(if right.is_some() { "printed-answer" } else { "" })
        .attribute("start", &(right.unwrap_or(0) + 1).to_string())
        .attribute("style", &format!("--answer-columns:{columns}"))
        .children(shown.map(|(_, choice)| element("li").children(prose.inlines(&choice.text))));
    Some(
        element("div")
            .class("printed-question")
            .child(element("b").children(prose.inlines(&question.text)))
            .child(choices),
    )
}

fn pictures(state: &AppState, slide: &Slide) -> Vec<Element> {
    let Some((session, layout)) = state.session().zip(state.slide_layout()) else {
        return section_pictures(state, CHART);
    };
    if let Some(beat) = state.beat() {
        let size = Size {
            width: DRAWN_EM * BEAT_SHARE * layout.body.width,
            height: DRAWN_EM * (layout.body.height - layout.band.height),
        };
        let story = Story::new(&session.history, session.terms, &session.lanes).with_plan(Some(&beat.plan));
        let run = || match state.step_group().filter(|_| beat.picture == Picture::Stage) {
            Some(steps) => InlineSvg::view(&session.view(), &steps, size),
            None => InlineSvg::explained_diagram(Diagram::new(&story, Window::new(size, Form::Full))),
        };
        let picture = if beat.recap.is_empty() { element("figure").child(run()) } else { recap(&beat.recap) };
        return vec![
            picture.attribute("style", &format!("flex:{}", decimal(BEAT_SHARE / (1.0 - BEAT_SHARE), 2))),
            protocol(&beat.rules),
        ];
    }
    let own = state.page.shown_lesson().map_or_default(|page| new_pictures(Prose(state.catalogue), page));
    let view = View { hidden: layout.idle, is_secret: state.keeps_secret(), ..session.view() };
    let table = || {
        let window = GridWindow { is_one_line: false, ..layout.grid?.1.window() };
        Some(InlineSvg::grid(&grid(&session.history, &state.view()?, window)?))
    };
    let run = |share: f32| {
        let size = Size {
            width: DRAWN_EM * share * layout.body.width,
            height: DRAWN_EM * (layout.body.height - layout.band.height),
        };
        if state.presentation.has_stage() {
            return Some(InlineSvg::view(&view, &state.step_group()?, size));
        }
        let story = Story {
            is_secret: view.is_secret,
            why: state.why(),
            ..Story::new(&session.history, session.terms, &session.lanes)
        };
        Some(InlineSvg::explained_diagram(Diagram::new(&story, Window::new(size, Form::Full))))
    };
    let figure = |drawing: Option<InlineSvg>| drawing.map(|drawing| element("figure").child(drawing));
    let halves = match (slide.backdrop, layout.grid) {
        _ if let Some(step) = &slide.proof => [
            figure(step.table(&session.history, &view).as_ref().map(InlineSvg::grid)),
            Some(sheet(&step.outline())),
        ],
        (Backdrop::Nothing, _) => [None, None],
        (Backdrop::Picture, _) if !own.is_empty() => return own,
        _ if state.exhibit() == Some(Exhibit::Algorithm) => [
            figure(run(RUN_SHARE).filter(|_| state.shows_cluster())),
            Some(sheet(&algorithm(Some(view).zip(state.step_group())))),
        ],
        (Backdrop::Grid, _) | (_, Some((GridPlace::Alone, _))) => [figure(table()), None],
        (_, Some((_, format))) => {
            let share = (TABLE_GROWTH * format.size.width / layout.body.width).min(0.5);
            let taking = |share, drawing| {
                Some(figure(drawing)?.attribute("style", &format!("flex:{}", decimal(share, 2))))
            };
            [taking(1.0 - share, run(1.0 - share)), taking(share, table())]
        }
        (_, None) => [figure(run(1.0)), None],
    };
    halves.into_iter().flatten().collect()
}

/// The figures and pictures that take the stage's place at this stop.
pub(super) fn new_pictures(prose: Prose, page: &LessonPage) -> Vec<Element> {
    let picture = |block: &lesson::Block| block.is_picture().then(|| prose.block(block));
    let intro = page.played.lesson.intro.iter().filter(|_| page.stop == 0).filter_map(picture);
    let news = page.readable().iter().enumerate().filter(|(index, _)| page.is_news(*index));
    let news = news.filter_map(|(_, item)| match item {
        Item::Figure(figure) => {
            illustration(page, *figure).map(|drawn| element("figure").child(InlineSvg::illustration(&drawn)))
        }
        Item::Prose(block) => picture(block),
        _ => None,
    });
    intro.chain(news).collect()
}

pub(super) fn section_pictures(state: &AppState, chart_size: Size) -> Vec<Element> {
    match state.page.section() {
        Some(crate::Section::Rules) => {
            vec![super::rules::rule_card(scene::protocols::PAXOS_RULES, "h3")]
        }
        Some(&crate::Section::Practice(role, seed)) => {
            vec![element("p").child(lesson::exercise(role, seed).question)]
        }
        Some(crate::Section::Compare(script)) => {
            let comparison = scene::comparison::Comparison::after(script.past());
            let side = |index: usize| {
                let name = text::Label::label(&**comparison.sides[index].world().setup());
                let sentences = comparison.differences.iter().map(|difference| {
                    element("p")
                        .child(element("b").child(difference.topic.title()))
                        .child(" ")
                        .child(&*difference.sentences[index])
                });
                element("div")
                    .child(element("b").child(&*name))
                    .child(element("figure").child(InlineSvg::grid(&comparison.grids[index])))
                    .child(element("div").children(sentences))
            };
            vec![side(0), side(1)]
        }
        Some(crate::Section::Measurement(page)) => {
            // Printing cannot wait for the worker.
            let mut results = vec![Distribution::default(); page.measurement.timings.len()];
            for _ in 0..Measurement::RUNS {
                page.measurement.add_runs(&mut results);
            }
            let chart = Chart::new(&page.measurement, &results, chart_size);
            vec![element("figure").child(InlineSvg::chart(&chart))]
        }
        _ => Vec::new(),
    }
}

/// Draws the stage halfway through an item, where it is busy and gives no outcome away.
pub fn thumbnail(item: &PlayedItem) -> Option<InlineSvg> {
    let (history, at) = match &item.venue {
        Venue::Lesson(played) if played.lesson.has_cluster() => {
            (&played.history, played.run.stops[played.last_stop() / 2].events)
        }
        Venue::Sandbox(sandbox) => (&sandbox.session.history, sandbox.session.history.position()),
        Venue::Lesson(_) | Venue::Section(_) | Venue::Beat(_) => return None,
    };
    let lanes = Lanes::default();
    Some(InlineSvg::stage(
        Subject { history, terms: Terms::Standard, lanes: &lanes, title: "" },
        at,
        THUMBNAIL,
    ))
}
