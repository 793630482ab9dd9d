//! The four phases of single-decree Paxos, with that of the last step marked.

use crate::ui::components::common::words::{leaf, localized_attr};
use crate::ui::store::slot_attribute;
use app::AppState;
use scene::{BallotPhase, step_phase};
use yew::prelude::*;

pub fn phases(state: &AppState) -> Option<Html> {
    let view = state.view()?;
    let last = step_phase(&view)?;
    Some(html! {
        <div class="phases" data-owner={last.owner.map(slot_attribute)}>
            { leaf("span", "", &last.ballot) }
            <ol aria-label={localized_attr("phases-label")}>
                for phase in BallotPhase::ALL {
                    <li aria-current={(Some(phase) == last.phase).then_some("step")}>{ phase.name(&view) }</li>
                }
            </ol>
        </div>
    })
}
