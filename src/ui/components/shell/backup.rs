//! The controls that export and import all drafts and progress.

use crate::ui::components::common::words::{button, leaf, localized};
use crate::ui::hooks::saving::export_backup;
use crate::ui::platform::files::read_file;
use crate::ui::store::Dispatch;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub fn backup_controls(dispatch: &Dispatch) -> Html {
    let importing = dispatch.clone();
    let onchange = move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            read_file(&file, &importing);
        }
        // Choosing the same file again must count as a change.
        input.set_value("");
    };
    html! {
        <>
            { leaf("p", "quiet", localized("backup-lead")) }
            <p class="actions">
                { button("line small", localized("backup-export"), export_backup(dispatch)) }
                <label class="button line small choose-file">
                    { localized("backup-import") }
                    <input type="file" class="visually-hidden" accept=".json,application/json" {onchange} />
                </label>
            </p>
        </>
    }
}
