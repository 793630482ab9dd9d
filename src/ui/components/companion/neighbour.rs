//! The Ladder tab: two diagrams that compare one schedule on adjacent rungs.

use super::paired::framed;
use crate::ui::components::common::words::{button, flag, leaf, localized, localized_attr};
use crate::ui::store::{Dispatch, send, use_dispatch, use_language};
use app::{Request, Session, Simulation, TimeChange, TimeView};
use scene::diagram::Story;
use scene::{Lanes, SCHEDULE_MAX, Stretch};
use sim::{History, MomentId, transpose};
use std::rc::Rc;
use text::Label as _;
use text::say;
use yew::prelude::*;

/// Props that compare runs by their size and cursor, because moments are immutable.
#[derive(Properties)]
pub struct NeighbourProps {
    pub session: Rc<Session>,
    pub time: TimeView,
}

impl NeighbourProps {
    fn stamp(&self) -> (usize, MomentId, usize) {
        let history = &self.session.history;
        (history.len(), history.cursor(), history.line().len())
    }
}

impl PartialEq for NeighbourProps {
    fn eq(&self, other: &Self) -> bool {
        let setup = |props: &NeighbourProps| Rc::as_ptr(props.session.history.world().setup());
        self.stamp() == other.stamp()
            && setup(self) == setup(other)
            && self.time.looks_up == other.time.looks_up
    }
}

/// Shows the same schedule on the rung above or below.
#[component]
pub fn NeighbourRung(NeighbourProps { session, time }: &NeighbourProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let setup = session.history.world().setup();
    let choice = |is_above: bool, key: &str| {
        let rung = scene::neighbour_setup(setup, is_above);
        rung.map(|rung| {
            let title = rung.label();
            html! {
                <button type="button" class="small" aria-pressed={flag(time.looks_up == is_above)}
                    onclick={send(dispatch, Request::Time(TimeChange::LookUp(is_above)))}>{ say(key, &[("title", title.into())]) }</button>
            }
        })
    };
    let pair = scene::neighbour(&session.history, session.terms, time.looks_up);
    let diagram = |run: &History, lanes: &Lanes, title: &str| {
        framed(&Story::new(run, session.terms, lanes), Stretch { from: 0, to: run.position() }, None, title)
    };
    html! {
        <div class="runs-page neighbour" tabindex="0" role="group" aria-label={localized_attr("time-ladder")}>
            <section class="block">
                { leaf("h3", "", localized("ladder-same")) }
                <div class="tabs" role="group" aria-label={localized_attr("ladder-same")}>
                    { choice(false, "ladder-below") }
                    { choice(true, "ladder-above") }
                </div>
                { match &pair {
                    Some(pair) => verdict(dispatch, pair, time.looks_up),
                    None if session.history.position() > SCHEDULE_MAX as usize => {
                        leaf("p", "quiet", say("ladder-too-long", &[("count", SCHEDULE_MAX.into())]))
                    }
                    None => leaf("p", "quiet", localized("ladder-end")),
                } }
                <p><a href="#/ladder">{ localized("ladder-all") }</a></p>
            </section>
            if let Some((pair, rung)) = pair.as_ref().zip(scene::neighbour_setup(setup, time.looks_up)) {
                <div class="pair-diagrams">
                    { diagram(&session.history, &session.lanes, &pair.titles[0]) }
                    { diagram(&transpose(&session.history, &rung).history, &Lanes::default(), &pair.titles[1]) }
                </div>
            }
        </div>
    }
}

/// Renders the steps that are impossible on the other rung, and a button that opens that rung.
fn verdict(dispatch: &Dispatch, pair: &scene::Neighbour, is_above: bool) -> Html {
    html! {
        <>
            if pair.refused.is_empty() {
                { leaf("p", "", localized("ladder-all-apply")) }
            } else {
                { leaf("p", "", say("ladder-some-apply", &[("count", (u32::try_from(pair.refused.len()).unwrap_or(0) + pair.hidden).into())])) }
                <ul>
                    for step in &pair.refused {
                        { leaf("li", "", step) }
                    }
                </ul>
            }
            <p class="actions">{ button("line", localized("ladder-go"), send(dispatch, Simulation::Climb { is_above })) }</p>
        </>
    }
}
