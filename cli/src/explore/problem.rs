//! Turns the options of `explore` into an initial state, bounds and goals.

use crate::arguments::{ExploreProtocol, Export};
use crate::export::load_run;
use anyhow::{Context as _, Result, anyhow, bail, ensure};
use app::loopless;
use paxoscope::check::{Bounds, BoundsError, Goal, Preset, RandomSearch, properties};
use paxoscope::protocol::Setup;
use paxoscope::share::{parse_cluster, write_cluster};
use paxoscope::sim::{History, World};
use paxoscope::text::Terms;
use std::path::Path;
use std::rc::Rc;

/// The inputs of a search.
pub(super) struct Problem {
    /// The run up to where the search starts.
    pub start: History,
    pub terms: Terms,
    pub bounds: Bounds,
    /// The goals of the exhaustive search.
    pub goals: Vec<Goal>,
    pub preset: Option<Preset>,
    /// The states in which the random search starts; empty if there is no random search.
    pub sampled: Vec<World>,
    /// The goals of the random search; empty for all properties and invariants.
    pub sampled_goals: Vec<Goal>,
}

impl Problem {
    pub fn of(options: &ExploreProtocol) -> Result<Self> {
        let is_protocol = names_protocol(options);
        let (start, terms) = if is_protocol {
            let setup = with_settings(&format!("protocol={}", options.protocol), options)?;
            let terms = Terms::usual(&setup);
            (History::new(Rc::new(setup)), terms)
        } else {
            load(options)?
        };
        let setup = Rc::clone(start.world().setup());
        if options.preset {
            return Self::of_preset(&setup, terms, options);
        }
        let named = named_goals(&options.goals, &setup)?;
        let sampled = if !options.random {
            Vec::new()
        } else if let Some(goal) = named.iter().find(|goal| !RandomSearch::supports(goal)) {
            bail!("`--random` cannot look for `{}`; omit it to search exhaustively", goal.write());
        } else if is_protocol {
            RandomSearch::roots(&preset(&setup, options)?.sampled)
        } else {
            vec![World::clone(start.world())]
        };
        let all = || properties(&setup).iter().copied().map(Goal::Breaks).collect();
        Ok(Problem {
            bounds: bounds(Bounds::default().exercising(&setup), options)?,
            goals: if named.is_empty() { all() } else { named.clone() },
            sampled_goals: named,
            preset: None,
            start,
            terms,
            sampled,
        })
    }

    /// Builds the problem from a preset. Explicit options override the preset.
    fn of_preset(setup: &Setup, terms: Terms, options: &ExploreProtocol) -> Result<Self> {
        let mut preset = preset(setup, options)?;
        let bounds = bounds(preset.bounds, options)?;
        let named = named_goals(&options.goals, &preset.setup)?;
        let sampled_goals: Vec<Goal> =
            named.iter().filter(|goal| matches!(goal, Goal::Breaks(_))).cloned().collect();
        // The other parts ignore bounds, so they are skipped if the user narrowed them.
        let is_narrower = !bounds.allow(&preset.bounds) || bounds.depth < preset.bounds.depth;
        if is_narrower || (sampled_goals.is_empty() && !named.is_empty()) {
            preset.sampled.clear();
            preset.by_ballot.clear();
            preset.variants.clear();
        }
        preset.bounds = bounds;
        if !named.is_empty() {
            preset.goal = named.first().filter(|_| named.len() == 1).cloned();
        }
        Ok(Problem {
            start: preset.start().context("the preset's first steps are not possible with these settings")?,
            goals: if named.is_empty() { preset.goals() } else { named },
            sampled: RandomSearch::roots(&preset.sampled),
            preset: Some(preset),
            terms,
            bounds,
            sampled_goals,
        })
    }
}

fn names_protocol(options: &ExploreProtocol) -> bool {
    Setup::KEYS.into_iter().any(|key| key.eq_ignore_ascii_case(&options.protocol))
}

/// Whether the user only asks whether a protocol is correct, and leaves the search to us.
pub(super) fn is_plain(options: &ExploreProtocol) -> bool {
    let ExploreProtocol { bounds, goals, preset, random, .. } = options;
    names_protocol(options) && bounds.trim().is_empty() && goals.is_empty() && !preset && !random
}

/// Returns the preset, with the given settings applied to each of its clusters. `--random` samples the given cluster
/// instead of the preset's small one.
fn preset(setup: &Setup, options: &ExploreProtocol) -> Result<Preset> {
    let mut preset = Preset::of(setup);
    if !options.preset {
        preset.sampled = RandomSearch::clusters(setup);
    }
    preset.adjusted(|cluster| with_settings(&write_cluster(cluster), options))
}

/// Applies the `--set` options to a cluster. Settings use the URL syntax, as in `export sandbox:…`.
fn with_settings(query: &str, options: &ExploreProtocol) -> Result<Setup> {
    let settings = options.settings.iter().map(|(key, value)| format!("&{key}={value}"));
    parse_cluster(&format!("{query}{}", settings.collect::<String>()))
        .map_err(|error| anyhow!("{}", error.words()))
}

/// Loads a stored run, up to its current step.
fn load(options: &ExploreProtocol) -> Result<(History, Terms)> {
    let source = &options.protocol;
    if !Path::new(source).exists() && !source.contains([':', '#']) {
        let kind = if source.contains(['.', '/']) { "no such file" } else { "unknown protocol" };
        bail!(
            "{kind} `{source}`; give a run file, a lesson file, a link or one of: {}",
            Setup::KEYS.into_iter().collect::<Vec<_>>().join(", ")
        );
    }
    ensure!(!options.preset, "`--preset` has its own cluster, so it needs a protocol and not a run");
    ensure!(options.settings.is_empty(), "`--set` cannot change the cluster of an existing run");
    let run = load_run(source, &Export { steps: Some(0), ..Export::default() })?;
    Ok((run.history.until_cursor(), run.terms))
}

fn bounds(base: Bounds, options: &ExploreProtocol) -> Result<Bounds> {
    Bounds::parse(&format!("{} {}", base.write(), options.bounds)).map_err(|error| bad_bound(&error))
}

fn named_goals(names: &[String], setup: &Setup) -> Result<Vec<Goal>> {
    let known = properties(setup).iter().map(|property| property.key()).collect::<Vec<_>>().join(", ");
    let parse = |name: &String| match Goal::parse(name) {
        Some(goal) if goal.fits(setup) => Ok(goal),
        Some(Goal::Livelock(_)) => bail!("{}", loopless(setup).unwrap_or_default()),
        Some(_) => {
            bail!("`{name}` does not apply to this {} cluster; its properties are: {known}", setup.key())
        }
        None => bail!("unknown goal `{name}`; use chosen, stuck, livelock or one of: {known}"),
    };
    let goals = names.iter().map(parse).collect::<Result<Vec<_>>>()?;
    ensure!(
        Goal::can_be_combined(&goals),
        "`livelock` needs a search of its own; give the other goals separately"
    );
    Ok(goals)
}

fn bad_bound(error: &BoundsError) -> anyhow::Error {
    match error {
        BoundsError::Unknown(key) => {
            let keys: Vec<&str> = Bounds::KEYS.iter().map(|(key, _)| *key).collect();
            anyhow!("unknown bound `{key}`; use one of: {}", keys.join(", "))
        }
        BoundsError::Bad(key, text, most) => {
            anyhow!("`{key}` must be an integer from 0 to {most}, not `{text}`")
        }
    }
}
