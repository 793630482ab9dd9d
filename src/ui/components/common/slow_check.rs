//! Explains why a check is slow in the unoptimized page of `cargo xtask serve`.

use super::words::{localized, nothing};
use crate::ui::platform::downloads;
use crate::ui::platform::optimized_build::{self, Status};
use yew::prelude::*;

/// Mount this when a check starts, because a check keeps the build that it started on.
#[component]
pub fn SlowCheckNotice() -> Html {
    let at_start = *use_memo((), |()| optimized_build::status());
    let status = use_state_eq(|| at_start);
    let setter = status.setter();
    let update = move || setter.set(usable_status());
    use_memo((), |()| [optimized_build::watch(update.clone()), downloads::watch(update)]);
    let key = match (at_start, *status) {
        (Some(Status::Ready), _) | (_, None) => return nothing(),
        (_, Some(Status::Pending)) => "slow-check-pending",
        (_, Some(Status::Ready)) => "slow-check-ready",
        (_, Some(Status::Unavailable)) => "slow-check-unavailable",
    };
    html! { <p class="slow-check" role="note">{ localized(key) }</p> }
}

/// A restarted check is faster only once the new worker has been downloaded.
fn usable_status() -> Option<Status> {
    match optimized_build::status()? {
        Status::Ready if !downloads::has_latest_worker() => Some(Status::Pending),
        status => Some(status),
    }
}
