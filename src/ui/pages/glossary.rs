//! The glossary page, and links to it from the first mention of each term in lessons, rules and properties. Shared
//! listeners show a definition on hover, focus or touch.

use crate::ui::components::common::node_names::with_node_names;
use crate::ui::components::common::words::{flag, leaf, localized, nothing};
use crate::ui::platform::beside::put_beside;
use crate::ui::platform::{dom, window};
use crate::ui::store::use_language;
use app::{Route, Section};
use gloo_events::{EventListener, EventListenerOptions};
use lesson::{Deck, decks};
use std::rc::Rc;
use text::{Met, Piece, Term, mentions, terms};
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, PointerEvent};
use yew::prelude::*;

fn address(term: Term) -> String {
    Route::Section(Section::Glossary(term.key.to_owned())).to_string()
}

/// Renders text in which the first mention of each term links to the glossary, and the nodes have their colours.
pub fn marked(text: &str, met: &Met) -> Html {
    let piece = |piece: &Piece<'_>| match *piece {
        Piece::Plain(content) => with_node_names(content.to_owned()),
        Piece::Mention(content, term) => html! {
            <a class="term" href={address(term)} data-term={term.key} aria-description={term.meaning()}>{ content.to_owned() }</a>
        },
    };
    mentions(text, met).iter().map(piece).collect()
}

#[derive(PartialEq, Properties)]
pub struct GlossaryProps {
    pub at: String,
}

/// The glossary page, scrolled to the term `at` if there is one.
#[component]
pub fn GlossaryPage(GlossaryProps { at }: &GlossaryProps) -> Html {
    use_language();
    let at = at.as_str();
    use_effect_with(at.to_owned(), |at| {
        if !at.is_empty() {
            dom::reveal_in_middle("[data-lit=true]");
        }
    });
    html! {
        <main class="home glossary" tabindex="0">
            { leaf("h1", "", localized("glossary-title")) }
            { leaf("p", "lead", localized("glossary-lead")) }
            <table role="table">
                <thead role="rowgroup">
                    <tr role="row">
                        <th scope="col" role="columnheader">{ localized("glossary-common") }</th>
                        for deck in decks() {
                            <th scope="col" role="columnheader">{ deck.by }<span class="quiet">{ deck.title }</span></th>
                        }
                    </tr>
                </thead>
                <tbody role="rowgroup">
                    for term in terms() {
                        { row(*term, term.key == at) }
                    }
                </tbody>
            </table>
        </main>
    }
}

fn row(term: Term, is_lit: bool) -> Html {
    let cell = |deck: &Deck| {
        html! {
            <td role="cell" data-label={deck.by}>
                { match term.word_of(deck.key) {
                    Some(name) => Html::from(name),
                    None => leaf("span", "quiet", "–"),
                } }
            </td>
        }
    };
    html! {
        <tr role="row" data-lit={flag(is_lit)} key={term.key}>
            <th scope="row" role="rowheader">{ leaf("b", "", term.name()) }{ leaf("span", "meaning", term.meaning()) }</th>
            { for decks().iter().map(cell) }
        </tr>
    }
}

/// The tooltip that defines the hovered or focused term. Its listeners serve the whole page, so that terms need none of
/// their own.
#[component]
pub fn TermNote() -> Html {
    use_language();
    let shown = use_state(|| None::<Element>);
    let note = use_node_ref();
    // The term currently shown, for listeners that were installed in an earlier render.
    let latest = use_mut_ref(|| None::<Element>);
    use_effect_with((), {
        let shown = shown.clone();
        let latest = latest.clone();
        move |()| {
            let show = Rc::new(move |term: Option<Element>| {
                if *latest.borrow() != term {
                    latest.borrow_mut().clone_from(&term);
                    shown.set(term);
                }
            });
            let listeners = listen(&(show as Show));
            move || drop(listeners)
        }
    });
    let anchor = (*shown).clone();
    use_effect_with(anchor.clone(), {
        let note = note.clone();
        move |anchor| {
            if let (Some(anchor), Some(note)) = (anchor, note.cast::<Element>()) {
                put_beside(&note, anchor, None);
            }
        }
    });
    let term = anchor.and_then(|anchor| Term::find(&anchor.get_attribute("data-term")?));
    // The tooltip is hidden from screen readers, because the term itself already has the definition and the link.
    let Some(term) = term else { return nothing() };
    html! {
        <div class="term-note" ref={note} aria-hidden="true">
            <p>{ leaf("b", "", term.name()) }{ " " }{ term.meaning() }</p>
            <a href={address(term)} tabindex="-1">{ localized("glossary-link") }</a>
        </div>
    }
}

type Show = Rc<dyn Fn(Option<Element>)>;

/// An event handler.
type Listener = Rc<dyn Fn(&Event)>;

/// Shows a term's definition on hover, focus or tap. A tap does not follow the link. Leaving the term or pressing
/// Escape hides the definition.
fn listen(show: &Show) -> Vec<EventListener> {
    let element = |event: &Event| event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let is_touch = Rc::new(std::cell::Cell::new(false));
    let hover = {
        let show = Rc::clone(show);
        let is_touch = Rc::clone(&is_touch);
        move |event: &Event| {
            // On a laptop with a touch screen, the resting mouse gets a `mouseover` whenever the layout changes.
            let is_resting_mouse = is_touch.get() && event.type_() == "mouseover";
            let Some(at) = element(event).filter(|_| !is_resting_mouse) else { return };
            if at.closest(".term-note").ok().flatten().is_none() {
                show(at.closest(".term").ok().flatten());
            }
        }
    };
    let touch = {
        let is_touch = Rc::clone(&is_touch);
        move |event: &Event| {
            is_touch
                .set(event.dyn_ref::<PointerEvent>().is_some_and(|event| event.pointer_type() == "touch"));
        }
    };
    let tap = move |event: &Event| {
        if is_touch.get() && dom::is_within(event, ".term") {
            event.prevent_default();
        }
    };
    let leave = {
        let show = Rc::clone(show);
        move |event: &Event| {
            let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
            if key.is_none_or(|key| key == "Escape") {
                show(None);
            }
        }
    };
    let window = window();
    let options = EventListenerOptions { phase: gloo_events::EventListenerPhase::Capture, passive: false };
    let on = |kind: &'static str, act: Listener| {
        EventListener::new_with_options(&window, kind, options, move |event| act(event))
    };
    let [hover, touch, leave]: [Listener; 3] = [Rc::new(hover), Rc::new(touch), Rc::new(leave)];
    vec![
        on("mouseover", Rc::clone(&hover)),
        on("focusin", Rc::clone(&hover)),
        on("pointermove", Rc::clone(&touch)),
        on("pointerdown", touch),
        on("pointerup", hover),
        on("click", Rc::new(tap)),
        on("keydown", Rc::clone(&leave)),
        on("scroll", leave),
    ]
}
