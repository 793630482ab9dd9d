//! Says that the page is waiting for one of its parts, or that one did not load.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{button, leaf, localized, localized_attr};
use crate::ui::platform::downloads::{self, Failure, Status};
use crate::ui::store::{use_dispatch, use_language};
use app::Download;
use yew::prelude::*;

#[component]
pub fn DownloadNotice() -> Html {
    use_language();
    let dispatch = use_dispatch();
    let status = use_state_eq(downloads::status);
    let setter = status.setter();
    use_memo((), |()| downloads::watch(move || setter.set(downloads::status())));
    let failure = |words, label, onclick| {
        let dispatch = dispatch.clone();
        html! {
            <div class="problem" role="alert">
                { leaf("p", "", localized(words)) }
                { button("line", localized(label), onclick) }
                <button type="button" class="icon" aria-label={localized_attr("command-close")}
                    onclick={move |_| dispatch.dismiss_failed_downloads()}>
                    { icon("close") }
                </button>
            </div>
        }
    };
    let reload = dispatch.clone();
    let waiting =
        if downloads::awaits_build(&Download::Worker) { "download-unbuilt" } else { "download-pending" };
    html! {
        <>
            if *status == Status::Failed(Failure::Unreachable) {
                { failure("download-failed", "tools-again", Callback::from(|_| downloads::retry())) }
            } else if *status == Status::Failed(Failure::Replaced) {
                { failure("download-replaced", "download-reload", Callback::from(move |_| reload.reload())) }
            }
            <p class="fetching downloading" aria-live="polite">if *status == Status::Pending { { localized(waiting) } }</p>
        </>
    }
}
