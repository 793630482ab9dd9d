//! The four phases of single-decree Paxos, with that of the latest ballot marked.

use crate::app::AppState;
use crate::scene::{BallotPhase, latest_ballot};
use crate::ui::components::common::words::{flag, localized_attr};
use crate::ui::store::slot_attribute;
use yew::prelude::*;

pub fn phases(state: &AppState) -> Option<Html> {
    let view = state.view()?;
    let latest = latest_ballot(&state.session()?.history, &view)?;
    Some(html! {
        <ol class="phases" aria-label={localized_attr("phases-label")} data-owner={latest.owner.map(slot_attribute)}>
            for phase in BallotPhase::ALL {
                <li data-passed={flag(Some(phase) < latest.phase)} aria-current={(Some(phase) == latest.phase).then_some("step")}>
                    { phase.name(&view) }
                </li>
            }
        </ol>
    })
}
