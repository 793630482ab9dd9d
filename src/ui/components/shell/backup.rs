//! The controls that export and import all drafts and progress.

use super::share::open_file;
use crate::ui::components::common::words::{button, leaf, localized};
use crate::ui::hooks::saving::export_backup;
use crate::ui::store::Dispatch;
use yew::prelude::*;

pub fn backup_controls(dispatch: &Dispatch) -> Html {
    let onchange = open_file(dispatch.clone());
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
