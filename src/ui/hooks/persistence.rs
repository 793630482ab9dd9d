//! Asks the browser to keep the user's work, and offers a backup if it may not.

use super::focus;
use super::saving::export_backup;
use crate::ui::components::common::words::{button, leaf, localized};
use crate::ui::platform::{storage, system, url};
use crate::ui::store::Dispatch;
use app::{AppState, Work};
use yew::prelude::*;

const WARNED_KEY: &str = "paxoscope.expiry-warning.1";

/// Asks once per visit. Returns a warning, once per site, if Safari refuses: it erases the storage after a week without a
/// visit. Other browsers often refuse too, but erase it only when the disk is full.
#[hook]
pub fn use_persistence(state: &AppState, dispatch: &Dispatch) -> Html {
    let is_presenting = state.presentation.is_on;
    let has_asked = use_mut_ref(|| false);
    let is_shown = use_state_eq(|| false);
    let show = is_shown.setter();
    // Firefox asks the user, so wait until there is something to lose. Its prompt would also end a full-screen presentation.
    // A few steps in the sandbox or in a construction are not worth that prompt.
    let has_work =
        Work::all().any(|kind| !matches!(kind, Work::Runs | Work::Constructions) && state.has_work(kind));
    use_effect_with(has_work && !is_presenting, move |&should_ask| {
        if should_ask && !url::is_framed() && !has_asked.replace(true) {
            wasm_bindgen_futures::spawn_local(async move {
                let is_at_risk = !system::persist_storage().await && system::is_webkit();
                let key = storage::scoped(WARNED_KEY);
                if is_at_risk && storage::get(&key).is_empty() {
                    // A browser that stores nothing gets another warning.
                    let can_store = storage::replace(&key, "shown");
                    show.set(can_store);
                }
            });
        }
    });
    use_effect_with(*is_shown, |_| focus::rescue());
    let show = is_shown.setter();
    let close = Callback::from(move |_| show.set(false));
    let show = is_shown.setter();
    let export_and_close = export_backup(dispatch).reform(move |event| {
        show.set(false);
        event
    });
    html! {
        if *is_shown && !is_presenting {
            <div class="expiry-warning" role="alert">
                { leaf("p", "", localized("storage-may-expire")) }
                { button("solid small", localized("backup-export"), export_and_close) }
                { button("line small", localized("command-close"), close) }
            </div>
        }
    }
}
