//! The clock and the warning about unsafe rules, for a diagram that stands in for the stage.

use crate::ui::components::stage::clock::{Clock, ClockProps};
use crate::ui::hooks::motion::Motion;
use scene::{Flow, unsafe_rules};
use yew::prelude::*;

#[component]
pub fn DiagramBar() -> Html {
    let Motion { actual, shown, .. } = use_context::<Motion>().expect("the page provides the motion");
    let rules = shown.view().map_or_default(|view| unsafe_rules(view.setup()));
    let clock = shown.shown_time().and_then(|now| ClockProps::of(&actual, Some(Flow::paused(now))));
    html! {
        <div class="diagram-bar">
            if !rules.is_empty() { <p class="changed-rules">{ rules }</p> }
            if let Some(clock) = clock { <Clock ..clock /> }
        </div>
    }
}
