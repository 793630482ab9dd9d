//! Prepares for a panic or a trap, after which the page cannot continue. `static/crash.js` then offers a reload.

use crate::ui::platform::{dom, url, window, windows};
use crate::ui::store::Store;
use app::AppState;
use std::cell::RefCell;
use std::rc::Rc;
use text::say;
use yew::prelude::*;

thread_local! {
    static LAST_RENDERED: RefCell<Option<Rc<Store>>> = const { RefCell::new(None) };
}

/// Renders the words and the address that the script needs. Also records the state, so that a panic can link to it.
#[hook]
pub fn use_recovery(store: &Store) -> Html {
    let channel = use_memo((), |()| windows::channel_name());
    let rendered = Rc::new(store.clone());
    use_effect(move || drop(LAST_RENDERED.replace(Some(rendered))));
    html! {
        <div id="recovery" hidden=true data-address={store.address()} data-channel={(*channel).clone()}
            data-title={say("panic-title", &[])} data-reload={say("panic-reload", &[])} data-remote={say("panic-remote", &[])} />
    }
}

/// The hook is set through Yew, which would otherwise replace it.
pub fn install_panic_hook() {
    yew::set_custom_panic_hook(Box::new(|info| {
        console_error_panic_hook::hook(info);
        show_card(&info.to_string());
    }));
}

/// Returns `None` if a DOM call fails.
fn show_card(message: &str) -> Option<()> {
    dom::find("#recovery")?.set_attribute("data-message", message).ok()?;
    window().dispatch_event(&Event::new("paxoscope-panic").ok()?).ok()?;
    // Building the link replays the run. The card comes first, in case that panics too.
    let address = [url::address_without_hash(), way_back(&LAST_RENDERED.take()?.0)].concat();
    let document = window().document()?;
    let [hint, link] = ["p", "a"].map(|tag| document.create_element(tag));
    let (hint, link) = (hint.ok()?, link.ok()?);
    hint.set_class_name("quiet");
    hint.set_text_content(Some(&say("panic-link", &[])));
    link.set_text_content(Some(&address));
    link.set_attribute("href", &address).ok()?;
    // This page can no longer follow links.
    link.set_attribute("target", "_blank").ok()?;
    dom::find(".panic")?.append_with_node_2(&hint, &link).ok()
}

/// The slide of a lecture, or else the run with all its steps.
fn way_back(state: &AppState) -> String {
    let run =
        state.session().filter(|_| state.shown_lecture().is_none()).and_then(|session| session.link().ok());
    run.map_or_else(|| state.address(), |link| state.in_language(link))
}
