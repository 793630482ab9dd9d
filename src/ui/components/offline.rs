//! Notices about offline use and updates.
//!
//! All notices are always in the DOM. `static/start.js` sets `data-offline` on the root element, from which CSS selects
//! the visible ones, and handles the buttons by their `data-do` attribute. The Rust code has no offline state.
//!
//! The service worker (`static/offline.js`) gives each build its own cache. It verifies every file's digest, reuses
//! unchanged files, and serves a build only once it is complete. An open page keeps its build until the user presses
//! *Update*, and a build is deleted when no page uses it.
//!
//! Caching starts on a return visit, after five seconds, once the browser is idle. On a metered connection it waits for
//! the user. Requesting it in the help dialog, or installing the page, starts it at once. Under `cargo xtask serve`,
//! the worker removes earlier caches and unregisters itself.

use super::words::{leaf, word};
use crate::text::say;
use yew::prelude::*;

/// Says that a newer version waits, and offers to go on with it.
pub fn update_note() -> Html {
    html! {
        <div class="update" role="status">
            <div data-when="update">
                { leaf("p", "", word("offline-update")) }
                <button type="button" class="solid small" data-do="update">{ word("offline-update-now") }</button>
                <button type="button" class="line small" data-do="later">{ word("offline-update-later") }</button>
            </div>
            <div data-when="failed">
                { leaf("p", "", word("offline-failed")) }
                <button type="button" class="solid small" data-do="take">{ word("tools-again") }</button>
                <button type="button" class="line small" data-do="dismiss">{ word("offline-update-later") }</button>
            </div>
        </div>
    }
}

/// The version, and whether it works without a network.
pub fn about() -> Html {
    let version = say("offline-version", &[("version", env!("CARGO_PKG_VERSION").into())]);
    html! {
        <p class="about quiet">
            { version }
            <span data-when="ready update later">{ word("offline-ready") }</span>
            <span data-when="filling">{ word("offline-filling") }</span>
            <span data-when="failed">{ word("offline-failed") }</span>
            <button type="button" class="line small" data-when="offer failed" data-do="take">{ word("offline-take") }</button>
            <button type="button" class="line small" data-when="update later" data-do="update">{ word("offline-update-now") }</button>
        </p>
    }
}
