//! *Break it*: one page for the scenarios, the experiments and the challenges.

use crate::app::{ChallengeView, Progress, Route, Section};
use crate::check::Experiment;
use crate::text::say;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::localized;
use yew::prelude::*;

/// Renders the page with one of its lists open.
pub fn break_it(open: &Section, list: Html) -> Html {
    html! {
        <main class="home">
            <h1>{ localized("home-break") }{ ": " }{ open.title() }</h1>
            <nav class="actions page-tabs" aria-label={say("home-break", &[])}>
                for section in [Section::Scenarios, Section::Experiments, Section::Challenges] {
                    <a class="button line" href={section.address()} aria-current={(section == *open).then_some("page")}>{ section.title() }</a>
                }
            </nav>
            { list }
        </main>
    }
}

pub fn challenges(progress: &Progress) -> Html {
    html! {
        <>
            <p class="lead">{ localized("challenges-lead") }</p>
            <div class="tiles wide">
                for challenge in ChallengeView::all(None, progress) {
                    <a class="tile" href={Route::Challenge(challenge.key).to_string()}>
                        <b>{ challenge.title }</b>
                        <p>{ challenge.lead }</p>
                        <span>{ challenge.par }</span>
                        if progress.solved.get(challenge.key).is_some() {
                            <span class="success">{ icon("check") }{ challenge.status }</span>
                        }
                    </a>
                }
            </div>
        </>
    }
}

pub fn experiments() -> Html {
    let all: Vec<_> = Experiment::all().collect();
    html! {
        <>
            <p class="lead">{ localized("experiments-lead") }</p>
            for experiments in all.chunk_by(|a, b| a.construction == b.construction) {
                { group(experiments) }
            }
        </>
    }
}

fn group(experiments: &[&Experiment]) -> Html {
    let protocol = experiments[0].construction;
    html! {
        <section>
            <h2>{ localized(&format!("protocol-{protocol}")) }</h2>
            <div class="tiles wide">
                for experiment in experiments {
                    <a class="tile" href={Route::Experiment(experiment.key).to_string()}>
                        <b>{ localized(&experiment.name_key()) }</b>
                        <span>{ outcome(experiment) }</span>
                    </a>
                }
            </div>
        </section>
    }
}

/// Describes an experiment's outcome in a few words.
fn outcome(experiment: &Experiment) -> String {
    match experiment.breaks {
        Some(damage) if experiment.has_opening() => {
            say("experiment-breaks-after", &[("steps", damage.steps.into())])
        }
        Some(damage) => say("experiment-breaks", &[("steps", damage.steps.into())]),
        None => say("experiment-harmless", &[]),
    }
}
