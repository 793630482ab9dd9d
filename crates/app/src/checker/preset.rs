//! Describes and starts a protocol's standard check.

use super::cluster::{describe_cluster, join_list};
use super::random::{ballot_search_words, random_search_words};
use crate::{Checker, Effect, Page, Request, Sandbox, Session, goals};
use check::{Bounds, Goal, Preset, checks};
use lesson::share::{Run, write_packed};
use scene::event_words;
use sim::{History, World};
use std::rc::Rc;
use text::Label as _;
use text::{Terms, say};
use tools::WorkerRequest;

/// Describes a preset's cluster, opening, bounds and goal in a few sentences, followed by its random part.
pub fn preset_words(preset: &Preset) -> String {
    let setup = &preset.setup;
    let describe = |world: &mut World, event| {
        let words = event_words(world, Terms::usual(setup), event);
        world.apply(event).ok().map(|_| words)
    };
    let opening: Vec<_> = preset.opening.iter().scan(World::new(setup.clone().into()), describe).collect();
    let competes =
        preset.opening.is_empty() && setup.quorums().is_some() && checks(setup).milestone.is_some();
    let raised = Bounds::of_events().filter(|key| {
        (*key == "proposals" && competes) || preset.bounds.get(key) > Bounds::default().get(key)
    });
    let faults: Vec<_> = raised
        .map(|key| say(&format!("preset-{key}"), &[("count", preset.bounds.get(key).unwrap_or(0).into())]))
        .collect();
    let goal = goals(setup).into_iter().find(|(key, _)| *key == goal_key(preset));

    let mut sentences = vec![say("preset-cluster", &[("nodes", describe_cluster(setup).into())])];
    sentences.extend(
        (!opening.is_empty()).then(|| say("preset-opening", &[("events", join_list(&opening).into())])),
    );
    sentences.push(if faults.is_empty() {
        say("preset-orders", &[])
    } else {
        say("preset-faults", &[("faults", join_list(&faults).into())])
    });
    sentences.extend(match preset.goal {
        Some(Goal::Breaks(property)) => {
            Some(say("preset-property", &[("property", property.label().into())]))
        }
        _ => goal.map(|(_, name)| say("preset-goal", &[("goal", name.into())])),
    });
    sentences.extend((!preset.by_ballot.is_empty()).then(|| ballot_search_words(&preset.by_ballot)));
    sentences.extend((!preset.sampled.is_empty()).then(|| random_search_words(&preset.sampled)));
    sentences.extend((!preset.variants.is_empty()).then(|| say("random-plan-variants", &[])));
    sentences.join(" ")
}

fn goal_key(preset: &Preset) -> String {
    preset.goal.as_ref().map_or_default(Goal::write)
}

impl Checker {
    /// Opens the preset's cluster, fills in its bounds and goal, and searches.
    pub(crate) fn run_preset(&mut self, page: &Page) -> Vec<Effect> {
        if let Some(open_sandbox) = self.open(page) {
            return vec![open_sandbox, Effect::request(Request::StandardCheck)];
        }
        let Some(session) = page.session() else { return Vec::new() };
        let own = Rc::clone(session.history.world().setup());
        let preset = Preset::of(&own);
        let own = write_packed(&Run::of_line(&History::new(own), session.terms, None));
        let run = Run::of_line(&preset.start().expect("a preset's opening is enabled"), session.terms, None);
        let mut session = Session::of_run(&run).expect("the run has just been played");
        self.fit(&run.setup);
        self.challenge = None;
        self.experiment = None;
        self.bounds = preset.bounds;
        self.goal = goal_key(&preset);
        // The next cluster starts from the earlier bounds again.
        if let Some(fitted) = &mut self.fitted {
            fitted.after = preset.bounds;
        }
        self.begin(&mut session, true, false);
        self.is_preset = true;
        if let Some(search) = &mut self.search {
            search.request = WorkerRequest::StandardCheck(&own).write(search.id).into();
        }
        Effect::show_run(Sandbox::imported(session))
    }
}
