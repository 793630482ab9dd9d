//! Notices about offline use and updates.
//!
//! All notices are always in the DOM. `static/start.js` sets `data-offline` on the root element, from which CSS selects
//! the visible ones, and handles the buttons by their `data-do` attribute. The Rust code has no offline state.
//!
//! The service worker (`static/offline.js`) gives each build its own cache. It verifies every file's digest, reuses
//! unchanged files, and serves a build only once it is complete. An open page keeps its build until the user presses
//! *Update*, and a build is deleted when no page uses it. A course's pictures are kept as they are viewed, and all of them
//! on request.
//!
//! Caching starts on a return visit, after five seconds, once the browser is idle. On a metered connection it waits for
//! the user. Requesting it in the help dialog, or installing the page, starts it at once. Under `cargo xtask serve`,
//! the worker removes earlier caches and unregisters itself.

use crate::ui::components::common::words::{leaf, localized};
use crate::ui::platform::dom;
use text::say;
use yew::prelude::*;

/// Renders the notices for an available or failed update.
pub fn update_note() -> Html {
    html! {
        <div class="update" role="status">
            <div data-when="update">
                { leaf("p", "", localized("offline-update")) }
                <button type="button" class="solid small" data-do="update">{ localized("offline-update-now") }</button>
                <button type="button" class="line small" data-do="later">{ localized("offline-update-later") }</button>
            </div>
            <div data-when="failed">
                { leaf("p", "", localized("offline-failed")) }
                <button type="button" class="solid small" data-do="take">{ localized("tools-again") }</button>
                <button type="button" class="line small" data-do="dismiss">{ localized("offline-update-later") }</button>
            </div>
        </div>
    }
}

/// The label of the button that saves the page. `paxoscope dist` puts the size of a course's pictures in the document.
fn save_label() -> String {
    let tag = dom::find("meta[name=picture-megabytes]");
    match tag.and_then(|tag| tag.get_attribute("content")) {
        Some(size) => say("offline-take-pictures", &[("size", size.into())]),
        None => say("offline-take", &[]),
    }
}

/// Renders the version, the link to the licences and the offline status.
pub fn about() -> Html {
    let version = say("offline-version", &[("version", env!("CARGO_PKG_VERSION").into())]);
    html! {
        <p class="about quiet">
            { version }{ " " }
            <a href="licenses.txt" target="_blank">{ localized("help-licenses") }</a>
            <span data-when="ready update later">{ localized("offline-ready") }</span>
            <span data-when="pictures-missing">{ localized("offline-pictures-missing") }</span>
            <span data-when="filling">{ localized("offline-filling") }</span>
            <span data-when="failed">{ localized("offline-failed") }</span>
            <button type="button" class="line small" data-when="offer failed pictures-missing" data-do="take">{ save_label() }</button>
            <button type="button" class="line small" data-when="update later" data-do="update">{ localized("offline-update-now") }</button>
        </p>
    }
}
