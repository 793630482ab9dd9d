//! Moves the keyboard focus after navigation, or to the next similar element when the focused one disappears.

use super::keys::target_of;
use crate::ui::components::common::words::button;
use crate::ui::platform::{dom, window};
use crate::ui::store::target_attribute;
use app::{AppState, Page};
use gloo_events::EventListener;
use scene::Target;
use sim::MsgId;
use std::cell::RefCell;
use text::say;
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The element that last had the focus, described by where the focus should go if it disappears.
enum Held {
    /// The element is not part of the run's interface.
    Nothing,
    /// The element is this message's token. Focus the next message.
    Token(MsgId),
    /// Focus the first element that matches this selector.
    Before(&'static str),
    /// Focus the equivalent control that matches this selector, at this index.
    Same(String, usize),
}

thread_local! {
    /// The most recent focus. A page has only one.
    static HELD: RefCell<Held> = const { RefCell::new(Held::Nothing) };
}

/// The next message, or the step button if there is none.
const NEXT: &str = ".pill:not([disabled]), .next-step";
/// The step button, in normal and presentation mode.
const STEP: &str = ".next-step, .presentation-tools button + button";

/// Restores the focus when its element is removed, such as a delivered message, a closed menu or a closed question. The
/// focus moves to the next message, or to the step button if there is none. In the table, it moves to the same button
/// in the next row.
#[hook]
pub fn use_focus_rescue(state: &AppState) {
    use_effect_with((), move |()| {
        let listener = EventListener::new(&window(), "focusin", |event| {
            HELD.set(held_by(event));
        });
        move || drop(listener)
    });
    let cursor = state.session().map(|session| session.history.cursor());
    // A new part of a lesson removes the previous part's questions without moving the cursor.
    let stop = if let Page::Lesson(page) = &state.page { page.stop } else { 0 };
    use_effect_with((cursor, stop, state.progress.reads_tables, state.guess.is_some()), |_| rescue());
}

/// Moves the focus to the next element if the focused one has been removed.
pub fn rescue() {
    // While messages travel, the element that should get the focus may not exist yet.
    if !dom::is_focus_lost() || dom::find(".network[data-phase=travel]").is_some() {
        return;
    }
    // Take the value first, because moving the focus updates it immediately.
    let next = match HELD.replace(Held::Nothing) {
        Held::Nothing => return,
        Held::Same(same, index) if dom::focus_nth(&same, index) => return,
        Held::Same(..) | Held::Token(_) => NEXT,
        Held::Before(next) => next,
    };
    dom::focus_first(next);
}

/// Returns the target that has the focus, on the stage or in a list.
///
/// On a slow machine, a key can arrive before [`rescue`] has moved the focus off a delivered message. The key then acts
/// on the next message all the same.
pub fn focused_target(state: &AppState) -> Option<Target> {
    let view = state.session()?.view();
    let is_stale =
        HELD.with_borrow(|held| matches!(held, Held::Token(id) if view.world.packet(*id).is_none()));
    if is_stale {
        let next = view.world.in_flight().iter().find(|packet| view.shows(packet.from, packet.to));
        return next.map(|packet| Target::Message(packet.id));
    }
    target_of(&dom::focused()?.into())
}

/// Focuses the heading of a new page, or the requested glossary term, so that screen readers announce it. This is
/// skipped for the first page, which the browser announces, and during the tour, which sets its own focus. `place` is
/// `None` while nothing is shown.
#[hook]
pub fn use_heading_focus(place: Option<String>, is_touring: bool) {
    let last = use_mut_ref(|| None);
    use_effect_with(place, move |place| {
        let Some(place) = place else { return };
        let before = last.replace(Some(place.clone()));
        if is_touring || before.is_none_or(|before| before == *place) {
            return;
        }
        // The editor has selected a mistake. On the heading, the typed correction would act as shortcuts.
        if dom::focused().is_some_and(|element| element.local_name() == "source-editor") {
            return;
        }
        let term = dom::all(".glossary [data-lit=true] th").into_iter().next();
        let heading = term.or_else(|| dom::all("main h1").into_iter().next());
        if let Some(heading) = heading.and_then(|heading| heading.dyn_into::<HtmlElement>().ok()) {
            heading.set_tab_index(-1);
            let options = FocusOptions::new();
            options.set_prevent_scroll(true);
            let _ = heading.focus_with_options(&options);
        }
    });
}

/// Commits the focused field before navigation, so that its text applies to the page being left.
pub fn leave_field() {
    let focused = window().document().and_then(|document| document.active_element());
    if let Some(field) = focused.and_then(|focused| focused.dyn_into::<HtmlInputElement>().ok()) {
        let _ = field.blur();
    }
}

/// Renders the skip links: the first Tab stops, which lead to the picture and to the step button.
pub fn skip_links() -> Html {
    let skip = |region: &str, place: &'static str| {
        let label = say("skip-to", &[("region", say(region, &[]).into())]);
        button("solid", label, Callback::from(move |_| dom::focus_first(place)))
    };
    html! {
        <p class="skips">
            { skip("region-network", ".card, .tables, .lane-name") }
            { skip("region-transport", ".next-step, .presentation-tools button") }
        </p>
    }
}

/// Returns the node to whose card or menu a button belongs.
fn node_of_button(button: &Element) -> Option<Target> {
    let owner = button.closest(".canvas :is(li, .menu)").ok()??;
    target_of(&owner.first_element_child()?).filter(|target| matches!(target, Target::Node(_)))
}

fn held_by(event: &Event) -> Held {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let Some(element) = element else { return Held::Nothing };
    if dom::is_within(event, ".way-back, .panel, .narration, .guess, .presentation-question, .expiry-warning")
    {
        return Held::Before(STEP);
    }
    if dom::is_within(event, ".network .pill")
        && let Some(Target::Message(id)) = target_of(&element)
    {
        return Held::Token(id);
    }
    if dom::is_within(event, ".diagram") {
        return Held::Before(
            ".diagram-live > button, .diagram:not(:has(.diagram-live)) .diagram-button > button, .next-step",
        );
    }
    if dom::is_within(event, ".rounds") {
        return Held::Before(".rounds[data-unused=false] .round-deliver:not([aria-disabled]), .next-step");
    }
    if let Some(node) = node_of_button(&element) {
        return Held::Same(format!(".network .card[data-target={}]", target_attribute(node)), 0);
    }
    if !dom::is_within(event, ".network, .side, .grid") {
        return Held::Nothing;
    }
    let verb = element.get_attribute("data-verb").filter(|_| dom::is_within(event, ".messages"));
    let same = verb.map(|verb| format!(".messages [data-verb={verb}]"));
    let switch = || dom::is_within(event, ".table-switch").then(|| ".table-switch".to_owned());
    let Some(same) = same.or_else(switch) else { return Held::Before(NEXT) };
    let index = dom::all(&same).iter().position(|other| *other == element).unwrap_or(0);
    Held::Same(same, index)
}
