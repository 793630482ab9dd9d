//! Static diagrams for compared runs and adjacent rungs.

use crate::ui::components::common::words::localized_attr;
use crate::ui::components::diagram::{picture, placed};
use app::Session;
use scene::diagram::{Diagram, Story};
use scene::{Stretch, run_title};
use sim::{MomentId, compare};
use yew::prelude::*;

/// The number of steps that are shown around the one in which two runs part.
const BEFORE: usize = 12;
const AFTER: usize = 60;

/// Renders the diagrams of two runs, one above the other.
pub fn pair(session: &Session, a: MomentId, b: MomentId) -> Html {
    let parting = compare(&session.history, a, b).difference.map_or(0, |difference| difference.step);
    let one = |moment| {
        let mut run = session.history.clone();
        run.travel(moment);
        let steps = Stretch { from: parting.saturating_sub(BEFORE), to: run.position().min(parting + AFTER) };
        framed(
            &Story::new(&run, session.terms, &session.lanes),
            steps,
            Some(parting),
            &run_title(&run, session.terms, moment),
        )
    };
    html! { <div class="pair-diagrams">{ for [a, b].map(one) }</div> }
}

/// Renders a captioned diagram. It has no controls, because another run's ids may mean something else in the open one.
pub fn framed(story: &Story<'_>, steps: Stretch, parting: Option<usize>, title: &str) -> Html {
    let diagram = Diagram::figure(story, steps);
    let mark =
        parting.filter(|&step| step <= steps.to).and_then(|step| diagram.place_of(story.history, step));
    html! {
        <figure class="paired">
            <figcaption>{ title }</figcaption>
            <div class="paired-window" tabindex="0" role="group" aria-label={localized_attr("runs-paired")}>
                { picture(&diagram) }
                if let Some(rect) = mark { <span class="differs" style={placed(rect.inset(-8.0))} /> }
            </div>
        </figure>
    }
}
