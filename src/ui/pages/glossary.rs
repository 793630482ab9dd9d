//! The glossary page, and links to it from the first mention of each term in lessons, rules and properties. Shared
//! listeners show a definition on hover, focus or touch.

use crate::lesson::{Deck, decks};
use crate::share::{Route, write_route};
use crate::text::{Met, Piece, Term, mentions, terms};
use crate::ui::components::words::{flag, leaf, nothing, word};
use crate::ui::platform::beside::put_beside;
use crate::ui::platform::browser;
use crate::ui::store::use_language;
use gloo_events::{EventListener, EventListenerOptions};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, PointerEvent};
use yew::prelude::*;

fn address(term: Term) -> String {
    write_route(&Route::Glossary(term.key.to_owned()))
}

/// A text in which terms that nobody has met yet lead to the glossary.
pub fn marked(text: &str, met: &Met) -> Html {
    let piece = |piece: &Piece<'_>| match *piece {
        Piece::Plain(words) => Html::from(words.to_owned()),
        Piece::Mention(words, term) => html! {
            <a class="term" href={address(term)} data-term={term.key} aria-description={term.meaning()}>{ words.to_owned() }</a>
        },
    };
    mentions(text, met).iter().map(piece).collect()
}

#[derive(PartialEq, Properties)]
pub struct GlossaryProps {
    pub at: String,
}

/// The glossary, at one of its terms.
#[component]
pub fn GlossaryPage(GlossaryProps { at }: &GlossaryProps) -> Html {
    use_language();
    let at = at.as_str();
    use_effect_with(at.to_owned(), |at| {
        if !at.is_empty() {
            browser::reveal_in_middle("[data-lit=true]");
        }
    });
    html! {
        <main class="home glossary" tabindex="0">
            { leaf("h1", "", word("glossary-title")) }
            { leaf("p", "lead", word("glossary-lead")) }
            <table role="table">
                <thead role="rowgroup">
                    <tr role="row">
                        <th scope="col" role="columnheader">{ word("glossary-common") }</th>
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
                    Some(word) => Html::from(word),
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

/// The note that explains the term somebody is at. It hears for all terms of the page, so that they cost nothing.
#[component]
pub fn TermNote() -> Html {
    use_language();
    let shown = use_state(|| None::<Element>);
    let note = use_node_ref();
    // What is shown by now, for listeners that were installed before.
    let latest = use_mut_ref(|| None::<Element>);
    use_effect_with((), {
        let (shown, latest) = (shown.clone(), latest.clone());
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
    let about = (*shown).clone();
    use_effect_with(about.clone(), {
        let note = note.clone();
        move |about| {
            if let (Some(about), Some(note)) = (about, note.cast::<Element>()) {
                put_beside(&note, about, "");
            }
        }
    });
    let term = about.and_then(|about| Term::find(&about.get_attribute("data-term")?));
    // Who hears the page is told the same by the term itself, and needs no link beside one.
    let Some(term) = term else { return nothing() };
    html! {
        <div class="term-note" ref={note} aria-hidden="true">
            <p>{ leaf("b", "", term.name()) }{ " " }{ term.meaning() }</p>
            <a href={address(term)} tabindex="-1">{ word("glossary-link") }</a>
        </div>
    }
}

type Show = Rc<dyn Fn(Option<Element>)>;

/// What is done when something happens.
type Listener = Rc<dyn Fn(&Event)>;

/// Pointer and focus show a term's meaning, and so does the first tap, which else would lead away at once. All that leaves
/// the term, and Escape, puts it away.
fn listen(show: &Show) -> Vec<EventListener> {
    let element = |event: &Event| event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let look = {
        let show = Rc::clone(show);
        move |event: &Event| {
            let Some(at) = element(event) else { return };
            if at.closest(".term-note").ok().flatten().is_none() {
                show(at.closest(".term").ok().flatten());
            }
        }
    };
    let is_finger = Rc::new(std::cell::Cell::new(false));
    let touch = {
        let is_finger = Rc::clone(&is_finger);
        move |event: &Event| {
            is_finger
                .set(event.dyn_ref::<PointerEvent>().is_some_and(|event| event.pointer_type() == "touch"));
        }
    };
    let tap = move |event: &Event| {
        if is_finger.get() && browser::is_within(event, ".term") {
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
    let window = browser::window();
    let options = EventListenerOptions { phase: gloo_events::EventListenerPhase::Capture, passive: false };
    let on = |kind: &'static str, act: Listener| {
        EventListener::new_with_options(&window, kind, options, move |event| act(event))
    };
    let (look, leave): (Listener, Listener) = (Rc::new(look), Rc::new(leave));
    vec![
        on("mouseover", Rc::clone(&look)),
        on("focusin", look),
        on("pointerdown", Rc::new(touch)),
        on("click", Rc::new(tap)),
        on("keydown", Rc::clone(&leave)),
        on("scroll", leave),
    ]
}
