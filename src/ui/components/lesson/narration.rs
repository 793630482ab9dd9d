//! The band below the pictures: the lesson's text, its question, and the reason for the last step.

use super::author::author_bar;
use super::quiz;
use super::task::{self, Standing};
use crate::ui::components::common::node_names::with_node_names;
use crate::ui::components::common::prose;
use crate::ui::components::common::words::{button, lang_attr, localized, localized_attr, nothing};
use crate::ui::hooks::reveal::use_reveal;
use crate::ui::platform::dom;
use crate::ui::store::{StateProps, send, use_dispatch};
use app::{AppState, Navigation, Playback, is_enabled};
use lesson::Item;
use lesson::share::OWN;
use text::{Met, say};
use yew::prelude::*;

#[component]
pub fn Narration(StateProps { state }: &StateProps) -> Html {
    let dispatch = &use_dispatch();
    let item = state.player().map(|player| player.place.item);
    use_effect_with((item, state.step_and_last()), |_| {
        for column in dom::all(".narration > *, .without-stage") {
            column.set_scroll_top(0);
        }
    });
    use_reveal(state);
    if state.session().is_none() {
        return nothing();
    }
    let has_card = state.current_question().is_some() || state.task().is_some();
    let lesson = state.page.shown_lesson().filter(|_| has_card || !state.is_blind());
    let met = Met::default();
    let story: Html = super::text_of(state).map(|block| prose::block(block, &met)).collect();
    let has_story = super::text_of(state).next().is_some();
    let earlier_stop = state.narration_origin().filter(|_| has_story);
    let question = lesson.zip(state.current_question()).and_then(|(page, at)| match &page.visible()[at] {
        Item::Ask(question) => {
            Some(quiz::of_lesson(dispatch, page, (at, question), state.option_order(), &met))
        }
        _ => None,
    });
    let task = lesson.and_then(|_| task::current(dispatch, state, &met));
    let standing = lesson.and_then(|_| Standing::of(state)).map(|standing| standing.render(dispatch));
    let cards = [task, question, standing];
    let question = cards
        .iter()
        .any(Option::is_some)
        .then(|| cards.into_iter().map(Option::unwrap_or_default).collect::<Html>());
    // Without a text of its own, the step takes the text's place.
    let is_step_in_story = lesson.is_some() && !has_story && state.shows_cluster();
    let lang = lesson.and_then(|page| lang_attr(page.played.language));
    let last_step = html! {
        <div class="last-step" tabindex="0">
            <p class="why">{ with_node_names(state.caption(caption_width(state))) }</p>
            { counters(state) }
            if state.offers_way_back_to_view() {
                { button("line small", localized("view-return"), send(dispatch, Playback::Undo)) }
            }
            if is_enabled(state, "return") && !state.is_off_script() && state.attempt().is_none() {
                { button("line small", state.return_label(), send(dispatch, Navigation::Return)) }
            }
        </div>
    };
    html! {
        <section class="narration" aria-label={localized_attr("region-narration")}>
            if let Some(page) = lesson {
                <div class="story" tabindex="0">
                    <header>
                        <h2 {lang}>{ prose::title(state.shown_heading().unwrap_or_default()) }</h2>
                        if let Some(stage) = state.lectures.stage_link(state.context()) {
                            <a class="button line small" href={stage.route.to_string()}>{ say("stage-link", &[("stage", stage.name.into())]) }</a>
                        }
                        if state.shows_cluster() && !state.is_in_introduction() {
                            { button("line small", localized("command-explore"), send(dispatch, Navigation::Explore)) }
                        }
                    </header>
                    if let Some(stop) = earlier_stop {
                        <p class="told-at">{ say("lesson-told-at", &[("step", stop.to_string().into())]) }</p>
                    }
                    <div class="told" {lang}>{ story }</div>
                    if !page.follows_script() {
                        <p>{ localized("lesson-off-path") }</p>
                    }
                    if page.played.lesson.slug == OWN && !state.author.is_open {
                        { author_bar(dispatch, &state.author) }
                    }
                    if question.is_some() || is_step_in_story {
                        { last_step.clone() }
                    }
                </div>
            }
            if let Some(question) = question {
                <div class="question" {lang}>{ question }</div>
            } else if !is_step_in_story {
                { last_step }
            }
        </section>
    }
}

/// Estimates the width of the caption in em, from the columns in `overview.css`. In a lesson it stands below the
/// companion view, and in the sandbox it spans the page.
fn caption_width(state: &AppState) -> f32 {
    const LESSON: f32 = 31.0;
    const SANDBOX: f32 = 70.0;
    const STAGE_PIXELS_PER_EM: f32 = 12.0;
    if state.page.shown_lesson().is_some() {
        LESSON
    } else {
        (state.stage_size.width / STAGE_PIXELS_PER_EM).min(SANDBOX)
    }
}

/// Renders the run's costs so far, in lessons that request them. A presenter can request them anywhere.
pub fn counters(state: &AppState) -> Html {
    let is_presented = state.presentation.is_seen();
    let is_usual =
        state.page.lesson().is_some_and(|page| page.played.lesson.beside() == Some(lesson::Beside::Costs));
    let is_wanted = is_usual != (is_presented && state.layout().shows_costs);
    let costs = state
        .view()
        .filter(|view| is_wanted && !view.is_secret && state.observer().is_none())
        .map_or_default(|view| scene::costs(&view));
    html! {
        // A slide keeps room for the counters.
        if !costs.is_empty() || (is_presented && is_usual && is_wanted) {
            <p class="counters">{ costs.join(" · ") }</p>
        }
    }
}
