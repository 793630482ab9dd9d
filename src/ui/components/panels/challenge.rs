//! The panel of the challenge in progress: its goal, its rules and its result.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::slow_check::SlowCheckNotice;
use crate::ui::components::common::words::{button, leaf, localized};
use crate::ui::store::{Dispatch, send};
use app::{CHALLENGES, ChallengeOutcome, ChallengeView, CheckAction, Route, Section, StartKind};
use yew::prelude::*;

pub fn challenge_panel(
    dispatch: &Dispatch,
    view: &ChallengeView,
    outcome: Option<ChallengeOutcome>,
    is_searching: bool,
) -> Html {
    let act = |label, action: CheckAction| button("line small", localized(label), send(dispatch, action));
    let mut from_here = CHALLENGES.iter().skip_while(|challenge| challenge.key != view.key);
    let is_possible = from_here.next().is_some_and(|challenge| challenge.par.is_some());

    let is_success = matches!(outcome, Some(ChallengeOutcome::Solved | ChallengeOutcome::Refuted));
    let status = if outcome == Some(ChallengeOutcome::Refuted) {
        localized("challenge-certificate")
    } else {
        (&view.status).into()
    };
    html! {
        <section class="check challenge" aria-labelledby="check-title">
            <h2 id="check-title" tabindex="-1">{ &view.title }</h2>
            { leaf("p", "", &view.lead) }
            { leaf("p", "quiet", &view.allowed) }
            { leaf("p", "quiet", &view.par) }
            <div role="status">
                if is_searching {
                    { leaf("p", "", localized("verdict-searching")) }
                } else if is_success {
                    <p class="success">{ icon("check") }{ leaf("b", "", status) }</p>
                } else {
                    { leaf("p", "", status) }
                    { for view.hint.as_ref().filter(|_| outcome.is_none()).map(|hint| leaf("p", "task-hint", hint)) }
                }
            </div>
            <p class="actions">
                if let Some(next) = from_here.next().filter(|_| is_success) {
                    <a class="button solid small" href={Route::Challenge(next.key).to_string()}>{ localized("challenge-next") }</a>
                }
                if is_searching {
                    { act("check-cancel", CheckAction::Cancel) }
                } else if outcome.is_none() {
                    if is_possible { { act("challenge-hint", CheckAction::Hint) } }
                    { act(if is_possible { "challenge-show" } else { "challenge-prove" }, CheckAction::Begin { is_from_now: false }) }
                } else if outcome == Some(ChallengeOutcome::Shown) {
                    { act("check-play", CheckAction::Play) }
                }
                { act("challenge-restart", CheckAction::TakeUp(view.key)) }
                <a class="button line small" href={Section::Starts(StartKind::Challenges).address()}>{ localized("challenges-title") }</a>
            </p>
            if is_searching { <SlowCheckNotice /> }
        </section>
    }
}
