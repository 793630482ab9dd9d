//! Checks the students' code on all cores, each program in its own process.

use crate::check::check_in_child;
use crate::sandbox::Stop;
use anyhow::{Context, Result};
use indicatif::{ProgressBar, ProgressStyle};
use paxoscope::check::lab::Grade;
use paxoscope::protocol::script::LabStage;
use rayon::prelude::*;
use std::collections::BTreeMap;
use std::fs;
use std::hash::{BuildHasher, RandomState};
use std::path::PathBuf;
use std::time::Duration;
use tempfile::TempDir;

/// Identifies a distinct program.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct ProgramId {
    pub stage: LabStage,
    hash: u64,
}

/// The programs to check. They wait in a temporary folder, so that they take no memory.
pub struct Programs {
    folder: TempDir,
    /// Its keys are random, so nobody can write a program with the hash of a correct one.
    hasher: RandomState,
    files: BTreeMap<ProgramId, PathBuf>,
}

/// The word that `paxoscope check` prints for a program, or why the check gave none.
pub struct Verdict(Result<String, Stop>);

pub type Verdicts = BTreeMap<ProgramId, Verdict>;

impl Verdict {
    pub fn is_pass(&self) -> bool {
        self.key() == Grade::Safe.key()
    }

    pub fn key(&self) -> &str {
        self.0.as_deref().unwrap_or(Grade::Error.key())
    }

    pub fn stop(&self) -> Option<Stop> {
        self.0.as_ref().err().copied()
    }
}

impl Programs {
    pub fn new() -> Result<Self> {
        let folder = TempDir::new().context("cannot create a temporary folder")?;
        Ok(Programs { folder, hasher: RandomState::new(), files: BTreeMap::new() })
    }

    pub fn add(&mut self, stage: LabStage, code: &str) -> Result<ProgramId> {
        let id = ProgramId { stage, hash: self.hasher.hash_one(code) };
        if !self.files.contains_key(&id) {
            let file = self.folder.path().join(format!("{}.rhai", self.files.len()));
            fs::write(&file, code).with_context(|| format!("cannot write {}", file.display()))?;
            self.files.insert(id, file);
        }
        Ok(id)
    }

    pub fn check(self, time_limit: Duration) -> Result<Verdicts> {
        let style = ProgressStyle::with_template("Checking code {wide_bar} {pos}/{len}, about {eta} left")?;
        let bar = ProgressBar::new(self.files.len() as u64).with_style(style);
        bar.enable_steady_tick(Duration::from_millis(500));
        let check = |(&id, file): (&ProgramId, &PathBuf)| {
            let checked = check_in_child(file, Some(id.stage), "", time_limit)?;
            bar.inc(1);
            Ok((id, Verdict(checked.map(|checked| checked.verdict))))
        };
        let verdicts = self.files.iter().par_bridge().map(check).collect();
        bar.finish_and_clear();
        verdicts
    }
}
