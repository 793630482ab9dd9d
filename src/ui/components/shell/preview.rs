//! The errors and warnings of the course that `paxoscope serve` is showing.

use crate::ui::components::common::words::{leaf, localized};
use crate::ui::platform::document::site_catalogue;
use yew::prelude::*;

pub fn diagnostics() -> Html {
    let lines = site_catalogue().syllabus().map_or_default(|syllabus| &syllabus.diagnostics[..]);
    html! {
        if !lines.is_empty() {
            <details class="diagnostics" open=true>
                <summary>{ localized("preview-title") }{ format!(" ({})", lines.len()) }</summary>
                <pre role="alert" tabindex="0">{ lines.join("\n") }</pre>
                { leaf("p", "quiet", localized("preview-stale")) }
            </details>
        }
    }
}
