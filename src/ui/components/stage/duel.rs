//! The live duel on the home page.

use super::replay::Replay;
use crate::ui::components::common::node_names::{Cast, with_node_names};
use crate::ui::components::common::words::{button, localized, localized_attr};
use crate::ui::platform::dom;
use crate::ui::store::use_language;
use app::duel;
use lesson::share::{Run, write_link};
use scene::{StepGroup, View};
use sim::{Event, History};
use std::rc::Rc;
use text::{Terms, say};
use yew::prelude::*;

#[component]
pub fn LiveDuel() -> Html {
    use_language();
    let start = use_memo((), |()| duel::start());
    let run = use_mut_ref(|| Rc::clone(&start));
    let render = use_force_update();
    let on_move = use_callback((), {
        let (run, render) = (Rc::clone(&run), render.clone());
        move |events: Vec<Event>, ()| {
            run.replace_with(|run| Rc::new(duel::play(run, &events)));
            render.force_update();
        }
    });
    let history = Rc::clone(&run.borrow());
    let from = start.position();
    // The caption describes the stage, which takes a moment to reach the end of the run.
    let shown = use_state_eq(|| from);
    let status = describe(&history, from, *shown);
    // A message or button that has been used takes the focus with it.
    let is_used = use_mut_ref(|| false);
    *is_used.borrow_mut() |= history.position() > from;
    use_effect_with((*shown, history.position()), move |_| {
        if *is_used.borrow() && dom::is_focus_lost() {
            dom::focus_first(".duel .pill:enabled[data-dot=false], .duel > p > button");
        }
    });
    let on_shown = Callback::from(move |position| shown.set(position));
    let again = Callback::from(move |_| {
        run.replace(Rc::clone(&start));
        render.force_update();
    });
    let link = write_link(&Run::of_line(&history, Terms::Standard, None)).ok();
    html! {
        <section class="duel" aria-label={localized_attr("duel-label")}>
            <Replay history={Rc::clone(&history)} {from} rest_ms=900 {on_shown} {on_move} />
            <p>
                <ContextProvider<Cast> context={Cast::of(history.world().setup())}>
                    <span aria-live="polite">{ with_node_names(status) }</span>
                </ContextProvider<Cast>>
                if history.position() > from {
                    { button("line small", localized("challenge-restart"), again) }
                    if let Some(href) = link { <a class="button line small" {href}>{ localized("duel-continue") }</a> }
                }
            </p>
        </section>
    }
}

/// Says what has just happened, until a value is chosen.
fn describe(run: &History, from: usize, shown: usize) -> String {
    let mut history = run.clone();
    history.seek(shown.min(run.position()));
    let world = history.world();
    match (world.ledger().chosen_value(), StepGroup::since(&history, from).waves().pop()) {
        (Some(value), _) if world.in_flight().is_empty() => {
            say("duel-over", &[("value", value.as_str().into())])
        }
        (Some(value), _) => say("duel-chosen", &[("value", value.as_str().into())]),
        (None, Some(wave)) => {
            let step = scene::caption(&View::of(&history, Terms::Standard), &wave, 1, &|_| true);
            say("duel-status", &[("step", step.into())])
        }
        (None, None) => say("duel-start", &[]),
    }
}
