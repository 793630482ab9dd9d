//! Checks the students' code on all cores.

use crate::check::INVALID;
use anyhow::Result;
use indicatif::{ProgressBar, ProgressStyle};
use paxoscope::app::homework::HandIn;
use paxoscope::check::lab::{CodeCheck, Grade};
use paxoscope::protocol::Setup;
use paxoscope::protocol::script::{Config, Stage};
use rayon::prelude::*;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// The interpreter recurses, and its limits assume the main thread's stack.
const STACK_BYTES: usize = 16 << 20;

/// The verdict on a program: its grade, or `None` if it does not parse.
#[derive(Clone, Copy)]
pub struct Verdict(Option<Grade>);

impl Verdict {
    pub fn is_pass(self) -> bool {
        self.0 == Some(Grade::Safe)
    }

    /// The word that `paxoscope check` prints.
    pub fn key(self) -> &'static str {
        self.0.map_or(INVALID, Grade::key)
    }
}

/// The verdicts on all programs.
pub struct Verdicts<'a>(BTreeMap<(Stage, &'a str), Verdict>);

impl Verdicts<'_> {
    pub fn of(&self, file: &HandIn, stage: Stage) -> Option<Verdict> {
        self.0.get(&(stage, file.code(stage)?.code.as_str())).copied()
    }
}

/// Checks each distinct program once.
pub fn check<'a>(files: impl Iterator<Item = &'a HandIn>) -> Result<Verdicts<'a>> {
    let programs: BTreeSet<(Stage, &str)> = files
        .flat_map(|file| Stage::all().filter_map(|stage| Some((stage, file.code(stage)?.code.as_str()))))
        .collect();
    let style = ProgressStyle::with_template("Checking code {wide_bar} {pos}/{len}, about {eta} left")?;
    let bar = ProgressBar::new(programs.len() as u64).with_style(style);
    bar.enable_steady_tick(Duration::from_millis(500));
    let threads = rayon::ThreadPoolBuilder::new().stack_size(STACK_BYTES).build()?;
    let verdicts = threads.install(|| {
        let checked =
            programs.into_iter().par_bridge().map(|(stage, code)| ((stage, code), verdict(stage, code)));
        checked.inspect(|_| bar.inc(1)).collect()
    });
    bar.finish_and_clear();
    Ok(Verdicts(verdicts))
}

fn verdict(stage: Stage, code: &str) -> Verdict {
    let config = Config::new(code, stage);
    let parses = config.program().error().is_none_or(|error| !error.is_syntax());
    let check = Setup::of_script(config).filter(|_| parses).and_then(|setup| CodeCheck::new(&setup));
    Verdict(check.and_then(|check| check.run().grade()))
}
