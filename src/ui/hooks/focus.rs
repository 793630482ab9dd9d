//! Moves the keyboard focus after navigation, or to the next similar element when the focused one disappears.

use crate::app::{AppState, Page};
use crate::text::say;
use crate::ui::components::words::button;
use crate::ui::platform::browser;
use gloo_events::EventListener;
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// What had the focus last, as far as it can be taken away.
enum Held {
    /// Nothing of the run.
    Nothing,
    /// Something after which the first of these has it.
    Before(&'static str),
    /// One of those that do the same, and which of them it was.
    Same(String, usize),
}

thread_local! {
    /// A page has one focus.
    static HELD: RefCell<Held> = const { RefCell::new(Held::Nothing) };
}

/// The next message, or the button that steps if there is none.
const NEXT: &str = ".pill:not([disabled]), .next-step";
/// The step button, in normal and presentation mode.
const STEP: &str = ".next-step, .hall-tools button + button";

/// A message that is delivered, a menu that closes and a question that is put away take the focus with them. Whoever works
/// by key goes on at the next message, or at the step button if there is none. In the table that is the button that does the
/// same with the next.
#[hook]
pub fn use_focus_rescue(state: &AppState) {
    use_effect_with((), move |()| {
        let listener = EventListener::new(&browser::window(), "focusin", |event| {
            HELD.set(look(event));
        });
        move || drop(listener)
    });
    let cursor = state.session().map(|session| session.history.cursor());
    // A part of a lesson takes its questions along when the next one begins, though nothing happens then.
    let stop = if let Page::Lesson(page) = &state.page { page.stop } else { 0 };
    use_effect_with((cursor, stop, state.progress.reads_tables, state.guess.is_some()), |_| rescue());
}

/// Gives the focus to what comes next, if what had it is gone.
pub fn rescue() {
    if !browser::is_focus_lost() {
        return;
    }
    // Taken out first: whatever gets the focus now is noted at once.
    let next = match HELD.replace(Held::Nothing) {
        Held::Nothing => return,
        Held::Same(same, index) if browser::focus_nth(&same, index) => return,
        Held::Same(..) => NEXT,
        Held::Before(next) => next,
    };
    browser::focus_first(next);
}

/// Whoever comes to another page hears so: its heading has the focus, or the term for which the glossary was opened. The
/// first page the browser announces by itself, and the tour says what to press. There is no place while there is nothing to
/// be seen.
#[hook]
pub fn use_arrival(place: Option<String>, is_led: bool) {
    let last = use_mut_ref(|| None);
    use_effect_with(place, move |place| {
        let Some(place) = place else { return };
        let before = last.replace(Some(place.clone()));
        if is_led || before.is_none_or(|before| before == *place) {
            return;
        }
        let term = browser::all(".glossary [data-lit=true] th").into_iter().next();
        let about = term.or_else(|| browser::all("main h1").into_iter().next());
        if let Some(about) = about.and_then(|about| about.dyn_into::<HtmlElement>().ok()) {
            about.set_tab_index(-1);
            let still = FocusOptions::new();
            still.set_prevent_scroll(true);
            let _ = about.focus_with_options(&still);
        }
    });
}

/// Ends typing in a field, before the page is another's: what was typed belongs to what is left.
pub fn leave_field() {
    let focused = browser::window().document().and_then(|document| document.active_element());
    if let Some(field) = focused.and_then(|focused| focused.dyn_into::<HtmlInputElement>().ok()) {
        let _ = field.blur();
    }
}

/// The first stops of Tab: they lead past all else, to the picture and to the button that steps.
pub fn skips() -> Html {
    let skip = |region: &str, place: &'static str| {
        let words = say("skip-to", &[("region", say(region, &[]).into())]);
        button("solid", words, Callback::from(move |_| browser::focus_first(place)))
    };
    html! {
        <p class="skips">
            { skip("region-network", ".card, .tables, .lane-name") }
            { skip("region-transport", ".next-step, .hall-tools button") }
        </p>
    }
}

fn look(event: &Event) -> Held {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let Some(element) = element else { return Held::Nothing };
    if browser::is_within(event, ".panel, .narration, .guess, .hall-question") {
        return Held::Before(STEP);
    }
    if browser::is_within(event, ".rounds") {
        return Held::Before(".round button, .network:not(:has(.round)) .card-action, .next-step");
    }
    if !browser::is_within(event, ".network, .side, .grid") {
        return Held::Nothing;
    }
    let verb = element.get_attribute("data-verb").filter(|_| browser::is_within(event, ".messages"));
    let same = verb.map(|verb| format!(".messages [data-verb={verb}]"));
    let switch = || browser::is_within(event, ".table-switch").then(|| ".table-switch".to_owned());
    let Some(same) = same.or_else(switch) else { return Held::Before(NEXT) };
    let index = browser::all(&same).iter().position(|other| *other == element).unwrap_or(0);
    Held::Same(same, index)
}
