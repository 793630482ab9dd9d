//! The lists of challenges and experiments.

use crate::app::{AppState, Location};
use crate::check::Experiment;
use crate::text::say;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::localized;
use yew::prelude::*;

pub fn challenges(state: &AppState) -> Html {
    html! {
        <>
            <p class="lead">{ localized("challenges-lead") }</p>
            <div class="tiles wide">
                for challenge in state.challenges() {
                    <a class="tile" href={Location::Challenge(challenge.key).to_string()}>
                        <b>{ challenge.title }</b>
                        <p>{ challenge.lead }</p>
                        <span>{ challenge.par }</span>
                        if state.progress.solved.get(challenge.key).is_some() {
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
                    <a class="tile" href={Location::Experiment(experiment.key).to_string()}>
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
