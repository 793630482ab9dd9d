//! Runs every protocol's preset with and without reduction.
#![expect(clippy::disallowed_methods, reason = "a measurement reads the clock")]

use paxoscope::check::{Finder, Outcome, Preset, Search};
use paxoscope::protocol::Setup;
use paxoscope::sim::World;
use std::time::Instant;

fn main() -> anyhow::Result<()> {
    for setup in Setup::KEYS.into_iter().filter_map(Setup::usual) {
        let preset = Preset::of(&setup);
        let root = World::clone(preset.start()?.world());
        let reduced = measure(Finder::new(root.clone(), preset.bounds, preset.goals()));
        let full = measure(Finder::Whole(Search::new(root, preset.bounds, preset.goals()).into()));
        println!("{}: {reduced}; unreduced: {full}", setup.key());
    }
    Ok(())
}

fn measure(mut finder: Finder) -> String {
    let start = Instant::now();
    let mut peak = 0;
    while finder.advance(100).is_none() {
        peak = finder.progress().bytes.max(peak);
    }
    let seconds = start.elapsed().as_secs_f64();
    let (outcome, progress) = finder.run();
    let verdict = match outcome {
        Outcome::Found(goal, events) => format!("{} in {} steps", goal.write(), events.len()),
        other => format!("{other:?}"),
    };
    format!("{verdict}, {} states, {seconds:.2} s, {} MB", progress.states, peak >> 20)
}
