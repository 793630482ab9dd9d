//! The lists of challenges and experiments.

use crate::app::AppState;
use crate::check::Experiment;
use crate::text::say;
use crate::ui::components::words::localized;
use yew::prelude::*;

pub fn challenges(state: &AppState) -> Html {
    html! {
        <>
            <p class="lead">{ localized("challenges-lead") }</p>
            <div class="tiles wide">
                for challenge in state.challenges() {
                    <a class="tile" href={format!("#/challenges/{}", challenge.key)}>
                        <b>{ challenge.title }</b>
                        <p>{ challenge.lead }{ " " }{ challenge.allowed }</p>
                        <span>{ challenge.par }</span>
                        <span>{ challenge.status }</span>
                    </a>
                }
            </div>
        </>
    }
}

pub fn experiments() -> Html {
    html! {
        <>
            <p class="lead">{ localized("experiments-lead") }</p>
            { group("synod") }
            { group("multi-paxos") }
            { group("pmmc") }
        </>
    }
}

fn group(protocol: &str) -> Html {
    html! {
        <section>
            <h2>{ localized(&format!("protocol-{protocol}")) }</h2>
            <div class="tiles wide">
                for experiment in Experiment::all().filter(|it| it.construction == protocol) {
                    <a class="tile" href={format!("#/experiments/{}", experiment.key)}>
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
