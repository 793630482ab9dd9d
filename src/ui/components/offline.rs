//! Words about use without a network, and about new versions. All of them are always in the page: what starts it
//! (`static/start.js`) knows from the browser which are true, and style sheets show those. It also hears the buttons, by
//! their `data-do`.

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
