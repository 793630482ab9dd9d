//! The model checker's panel: goals, bounds and results.

use super::challenge::challenge_panel;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::slow_check::SlowCheckNotice;
use crate::ui::components::common::words::{button, leaf, localized, nothing};
use crate::ui::store::{Dispatch, send, use_dispatch, use_language};
use app::lecture::LectureAction;
use app::{
    CheckAction, Checker, FindingView, Progress, Request, Section, Session, StartKind, goals, loopless,
    preset_words, unsplit,
};
use check::{Bounds, Experiment, Goal, Preset};
use protocol::Setup;
use text::say;
use tools::SearchState;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

fn act<E>(dispatch: &Dispatch, action: CheckAction) -> Callback<E> {
    send(dispatch, Request::Check(action))
}

/// Renders the panel, or the button that opens it.
pub fn check_panel(dispatch: &Dispatch, checker: &Checker, session: &Session, progress: &Progress) -> Html {
    if !checker.is_open {
        return html! {
            <p class="actions">{ button("line", localized("check-title"), act(dispatch, CheckAction::Open)) }</p>
        };
    }
    if let Some(run) = checker.challenge_in(session) {
        let view = run.taken_up.challenge.view(Some(run), progress);
        return challenge_panel(dispatch, &view, run.outcome(progress), checker.is_searching());
    }
    html! {
        <section class="check" aria-labelledby="check-title">
            { experiment(checker, session) }
            <h2 id="check-title" tabindex="-1">{ localized("check-title") }</h2>
            { search(dispatch, checker, session) }
            <p class="actions">{ button("line small", localized("check-close"), act(dispatch, CheckAction::Close)) }</p>
        </section>
    }
}

/// Renders the standard check, followed by the goal, bounds and result of a custom search.
fn search(dispatch: &Dispatch, checker: &Checker, session: &Session) -> Html {
    let setup = session.history.world().setup();
    let begin = |is_from_now| act(dispatch, CheckAction::Begin { is_from_now });
    let has_task = checker.experiment_in(session).is_some();
    let has_opening = checker.experiment_in(session).is_some_and(Experiment::has_opening);
    let from_start = if has_opening { "check-from-opening" } else { "check-from-start" };
    html! {
        <>
            if !has_task {
                { preset(dispatch, checker, session) }
                <h3>{ localized("check-custom") }</h3>
            }
            { leaf("p", "quiet", localized("check-lead")) }
            { goal_field(dispatch, setup, &checker.goal) }
            <FollowGoal goal={checker.goal.clone()} />
            if let Some(note) = loopless(setup) {
                { leaf("p", "quiet", note) }
            }
            <p class="actions">
                if checker.is_searching() && !checker.is_preset() {
                    { button("line", localized("check-cancel"), act(dispatch, CheckAction::Cancel)) }
                } else {
                    { button(if has_task { "solid" } else { "line" }, localized(from_start), begin(false)) }
                    { button("line", localized("check-from-now"), begin(true)) }
                }
            </p>
            if checker.is_here() {
                { leaf("p", "quiet", localized("verdict-here")) }
            }
            if checker.is_searching() && !checker.is_preset() { <SlowCheckNotice /> }
            // The live region is always present, so that screen readers announce the verdict when it arrives.
            <div class="verdict" role="status">
                if !checker.is_preset() { { status(dispatch, checker, session) } }
            </div>
            <details open={true}>
                <summary>{ localized("check-bounds") }</summary>
                <BoundFields bounds={checker.bounds} />
                if let Some(note) = unsplit(&checker.bounds, setup) {
                    { leaf("p", "", note) }
                }
            </details>
        </>
    }
}

fn preset(dispatch: &Dispatch, checker: &Checker, session: &Session) -> Html {
    let setup = session.history.world().setup();
    html! {
        <div class="preset">
            <h3>{ localized("preset-title") }</h3>
            <details>
                <summary>{ localized("preset-scope") }</summary>
                <p>{ preset_words(&Preset::of(setup)) }</p>
            </details>
            <p class="quiet">{ localized("preset-replaces") }</p>
            <p class="actions">
                if checker.is_searching() && checker.is_preset() {
                    { button("line", localized("check-cancel"), act(dispatch, CheckAction::Cancel)) }
                } else {
                    { button("solid", localized("preset-run"), send(dispatch, Request::StandardCheck)) }
                }
            </p>
            if checker.is_searching() && checker.is_preset() { <SlowCheckNotice /> }
            <div class="preset-verdict" role="status">if checker.is_preset() { { status(dispatch, checker, session) } }</div>
        </div>
    }
}

fn status(dispatch: &Dispatch, checker: &Checker, session: &Session) -> Html {
    match checker.finding_in(session) {
        Some(finding) => verdict(dispatch, checker, session, &finding),
        None if checker.is_searching() => leaf("p", "", localized("verdict-searching")),
        None => nothing(),
    }
}

/// Renders the experiment that the sandbox was opened for.
fn experiment(checker: &Checker, session: &Session) -> Html {
    html! {
        if let Some(experiment) = checker.experiment_in(session) {
            <div class="task">
                <p><b>{ localized(&experiment.name_key()) }</b></p>
                <p>{ localized(&experiment.why_key()) }</p>
                <p class="quiet">{ localized(&experiment.source_key()) }</p>
                <p class="actions"><a class="button line small" href={Section::Starts(StartKind::Experiments).address()}>{ localized("experiments-title") }</a></p>
            </div>
        }
    }
}

#[derive(PartialEq, Properties)]
struct FollowGoalProps {
    goal: AttrValue,
}

/// Keeps the goal selector in sync when a challenge or a continued search changes the goal.
#[component]
fn FollowGoal(props: &FollowGoalProps) -> Html {
    use_effect_with(props.goal.clone(), |_| crate::ui::platform::dom::reset_selects(".check select"));
    nothing()
}

fn goal_field(dispatch: &Dispatch, setup: &Setup, goal: &str) -> Html {
    let onchange = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: Event| {
            let select: HtmlSelectElement = event.target_unchecked_into();
            dispatch.dispatch(Request::Check(CheckAction::Look(select.value())));
        })
    };
    html! {
        <label class="field">{ leaf("span", "", localized("check-goal")) }
            <select {onchange}>
                for (key, label) in &goals(setup) {
                    <option selected={*key == *goal} value={key.clone()}>{ label }</option>
                }
            </select>
        </label>
    }
}

#[derive(PartialEq, Properties)]
pub struct BoundsProps {
    pub bounds: Bounds,
}

/// Renders only when the bounds change, so that progress reports do not reset what is being typed.
#[component]
fn BoundFields(BoundsProps { bounds }: &BoundsProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();

    Bounds::KEYS.into_iter().map(|(key, max)| bound_field(dispatch, bounds, key, max)).collect()
}

fn bound_field(dispatch: &Dispatch, bounds: &Bounds, key: &'static str, max: u32) -> Html {
    let shown = bounds.get(key).unwrap_or(0).to_string();
    let onchange = {
        let dispatch = dispatch.clone();
        let shown = shown.clone();
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let typed = input.value();
            if typed.trim().parse::<u32>().is_ok_and(|number| number <= max) {
                input.set_value(typed.trim());
            } else {
                // Restore the current value.
                input.set_value(&shown);
            }
            dispatch.dispatch(Request::Check(CheckAction::Bound(key, typed)));
        })
    };
    html! {
        <label class="field">{ leaf("span", "", say(&format!("bound-{key}"), &[])) }
            <input type="text" inputmode="numeric" value={shown} {onchange} />
        </label>
    }
}

fn verdict(dispatch: &Dispatch, checker: &Checker, session: &Session, finding: &FindingView) -> Html {
    let is_stopped = checker.finding.as_ref().is_some_and(|finding| finding.limit().is_some());
    let is_empty = checker.coverage().is_some_and(|coverage| !coverage.is_adequate());
    let continuation = checker.continuation(session).map(|actions| {
        let dispatch = dispatch.clone();
        Callback::from(move |_| actions.iter().for_each(|action| dispatch.dispatch(action.clone())))
    });
    let is_wanted = matches!(
        checker.finding.as_ref().map(|finding| &finding.state),
        Some(SearchState::Found(Goal::Chosen(_)))
    );
    let tone = match finding.is_found {
        None => "searching",
        Some(true) if is_wanted => "reached",
        Some(true) => "found",
        Some(false) if is_stopped || is_empty => "stopped",
        Some(false) => "none",
    };
    html! {
        <>
            <p class="verdict-title" data-tone={tone}>
                if finding.is_found.is_some() && tone != "stopped" {
                    { icon(if tone == "found" { "drop" } else { "check" }) }
                }
                <span>{ &finding.title }</span>
            </p>
            for paragraph in finding.note.lines() {
                { leaf("p", "verdict-note", paragraph.to_owned()) }
            }
            if let Some(onclick) = continuation {
                <p class="actions">{ button("line", localized("check-continue"), onclick) }</p>
            }
            <dl class="figures" aria-hidden={(tone == "searching").then_some("true")}>
                for (number, caption) in &finding.figures {
                    <div>{ leaf("dt", "", caption) }{ leaf("dd", "", number) }</div>
                }
            </dl>
            if !finding.within.is_empty() {
                { leaf("p", "quiet", &finding.within) }
            }
            if finding.can_play {
                <p class="actions">
                    { button("solid", localized("check-play"), act(dispatch, CheckAction::Play)) }
                    { button("line", localized("lecture-add"), send(dispatch, LectureAction::AddFinding)) }
                </p>
            }
        </>
    }
}
