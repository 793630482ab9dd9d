//! The printable lesson: each part's text, questions and diagram, and the stage after each step.

use crate::app::{LessonPage, OptionOrder};
use crate::lesson::Item;
use crate::scene::{self, Medium, Metrics, Size, StageLayout, StepGroup, Stretch, View};
use crate::sim::History;
use crate::text::Met;
use crate::ui::components::common::prose;
use crate::ui::components::common::words::{flag, lang_attr, leaf};
use crate::ui::components::companion::paired::framed;
use crate::ui::components::lesson::item_html;
use crate::ui::components::stage::{Scene, contents};
use crate::ui::platform::document::site_catalogue;
use crate::ui::store::Dispatch;
use yew::prelude::*;

/// The width of a printed diagram, in CSS pixels: a landscape A4 page between its margins.
const WIDTH: f32 = 960.0;

/// Renders the printable lesson. Answered questions show their answers, and the others are left open.
pub fn printable_lesson(dispatch: &Dispatch, page: &LessonPage) -> Html {
    let lesson = &page.course.lesson;
    let part = |(index, part): (usize, &crate::lesson::Part)| {
        // At a part's first stop, its questions are open unless the user has answered them.
        let mut page = page.clone();
        page.go(page.first_stop(index));
        let page = &page;
        html! {
            <section>
                <h2>{ format!("{}. ", index + 1) }{ prose::title(&part.title) }</h2>
                for (place, item) in part.items.iter().enumerate().filter(|(_, item)| !matches!(item, Item::Run(_))) {
                    { item_html(dispatch, page, (place, item), (None, OptionOrder::default()), &Met::all()) }
                }
                { steps(dispatch, page, index) }
            </section>
        }
    };
    html! {
        <div class="paper" lang={lang_attr(page.course.language)}>
            { leaf("h1", "", page.course.title_in(site_catalogue())) }
            if let Some(deck) = lesson.deck {
                { leaf("p", "quiet", format!("{} · {}", deck.title, deck.by)) }
            }
            { prose::blocks(&lesson.intro, &Met::all()) }
            { for lesson.parts.iter().enumerate().map(part) }
        </div>
    }
}

/// The maximum number of steps in a printed diagram, so that it fits the page's width.
const STEPS_MAX: usize = 28;

/// Renders a part's steps as one or more diagrams, or nothing if the part has no events.
fn steps(dispatch: &Dispatch, page: &LessonPage, part: usize) -> Html {
    let stops = || page.course.run.stops.iter().enumerate().filter(|(_, stop)| stop.part == part);
    let before = page.first_stop(part).checked_sub(1).map_or(0, |stop| page.course.run.stops[stop].events);
    let Some((last, stop)) = stops().next_back() else { return Html::default() };
    if stop.events == before {
        return Html::default();
    }
    let mut run = page.course.history.clone();
    run.travel(page.course.moment(last));
    run.leave_line();
    let count = stop.events - before;
    let each = count.div_ceil(count.div_ceil(STEPS_MAX));
    // With fewer steps, each gets a wider column.
    #[expect(clippy::cast_precision_loss, reason = "at most 29 columns")]
    let column = ((WIDTH - 170.0) / (each + 1) as f32).clamp(26.0, 72.0);
    let drawn = |from: usize| {
        let stretch = Stretch { from, to: stop.events.min(from + each) };
        let diagram = scene::diagram(&run, page.session.terms, &page.session.lanes, stretch);
        #[expect(clippy::cast_precision_loss, reason = "at most 17 lanes")]
        let size = Size { width: WIDTH, height: 50.0 + 34.0 * diagram.lanes.len() as f32 };
        let metrics = Metrics::fitting(column, size, diagram.lanes.len());
        framed(dispatch, metrics, (&diagram, &scene::Owners::new(&run, &diagram)), "", None)
    };
    html! {
        <>
            { for (before..stop.events).step_by(each).map(drawn) }
            <ol class="strip" data-many={flag(page.course.history.line().len() > LONG_LESSON_STEPS)}>
                { for (before + 1..=stop.events).map(|at| snapshot(&run, page, at)) }
            </ol>
        </>
    }
}

/// A lesson with more steps than this prints smaller stages: nine per page instead of four.
const LONG_LESSON_STEPS: usize = 100;
/// The size of the stage for a single step.
const SNAPSHOT_SIZE: Size = Size { width: 720.0, height: 400.0 };

/// Renders the stage after a step, with a description of the step.
fn snapshot(run: &History, page: &LessonPage, at: usize) -> Html {
    let view = View::at(run, run.line()[at], page.session.terms);
    let mut history = run.clone();
    history.seek(at);
    let (stage, safety) = (
        &StageLayout::new(&view, &StepGroup::last(&history), SNAPSHOT_SIZE, Medium::Picture),
        &scene::safety(&view),
    );
    let scene = Scene::passive(&view, stage, safety);
    html! {
        <li>
            <div class="canvas" style={format!("--u:{}", stage.unit)} data-flat={flag(stage.is_flat)}>{ contents(&scene) }</div>
            { format!("{at}. {}", scene::spoken(&view)) }
        </li>
    }
}
