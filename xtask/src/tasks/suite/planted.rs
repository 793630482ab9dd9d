//! Plants the bugs of `tests/planted-bugs.txt` in a copy of the protocols, and requires the standard check to find them.
//!
//! All bugs are compiled into one program, and an environment variable selects one, so the stage needs a single build.

use super::Suite;
use crate::process::{executable, output, run};
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::Path;
use std::process::Command;

const LIST: &str = "tests/planted-bugs.txt";
/// The exit code of `explore` for a finding.
const FOUND: i32 = 3;

const SELECTOR: &str = r#"
fn is_planted(number: usize) -> bool {
    static PLANTED: std::sync::OnceLock<Option<usize>> = std::sync::OnceLock::new();
    *PLANTED.get_or_init(|| std::env::var("PLANTED").ok()?.parse().ok()) == Some(number)
}
"#;

struct Bug<'a> {
    protocol: &'a str,
    /// The path below `crates/protocol/src`.
    file: &'a str,
    title: &'a str,
    correct: &'a str,
    wrong: &'a str,
    /// Why the check cannot find it.
    excuse: Option<&'a str>,
}

impl<'a> Bug<'a> {
    fn parse(record: &'a str) -> Option<Self> {
        let (place, title) = record.lines().next()?.split_once(": ")?;
        let (protocol, file) = place.split_once(' ')?;
        let marked = |mark| record.lines().find_map(|line| line.strip_prefix(mark));
        Some(Bug {
            protocol,
            file,
            title,
            correct: marked("- ")?,
            wrong: marked("+ ")?,
            excuse: marked("= "),
        })
    }

    fn parse_all(list: &'a str) -> Result<Vec<Self>> {
        let records = list.trim().split("\n\n").filter(|record| !record.starts_with('#'));
        records
            .map(|record| Self::parse(record).with_context(|| format!("{LIST}: invalid record\n{record}")))
            .collect()
    }
}

fn read(path: &Path) -> Result<String> {
    Ok(fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))?.replace('\r', ""))
}

/// Returns a file below `crates/protocol/src` with all its bugs.
fn planted(root: &Path, file: &str, bugs: &[Bug<'_>]) -> Result<String> {
    let mut source = read(&root.join("crates/protocol/src").join(file))?;
    let mut places = Vec::new();
    for (number, bug) in bugs.iter().enumerate().filter(|(_, bug)| bug.file == file) {
        ensure!(
            source.matches(bug.correct).count() == 1,
            "{LIST}: `{}` must occur once in {file}",
            bug.correct
        );
        places.extend(source.find(bug.correct).map(|at| (at, number)));
    }
    places.sort_unstable();
    // Several bugs may replace the same expression.
    for rivals in places.chunk_by(|one, other| one.0 == other.0).rev() {
        let (at, first) = rivals[0];
        let correct = bugs[first].correct;
        let choice = rivals.iter().fold(correct.to_owned(), |otherwise, &(_, number)| {
            format!("(if crate::is_planted({number}) {{ {} }} else {{ {otherwise} }})", bugs[number].wrong)
        });
        source.replace_range(at..at + correct.len(), &choice);
    }
    Ok(source)
}

fn copy_with_bugs(root: &Path, copy: &Path, bugs: &[Bug<'_>]) -> Result<()> {
    let mut git = Command::new("git");
    git.current_dir(root).args(["ls-files", "--cached", "--others", "--exclude-standard"]);
    for file in
        output(&mut git).context("`git ls-files` failed")?.lines().filter(|file| root.join(file).is_file())
    {
        fs::create_dir_all(copy.join(file).with_file_name(""))?;
        fs::copy(root.join(file), copy.join(file))?;
    }
    for bug in bugs {
        fs::write(copy.join("crates/protocol/src").join(bug.file), planted(root, bug.file, bugs)?)?;
    }
    let library = read(&root.join("crates/protocol/src/lib.rs"))?;
    Ok(fs::write(
        copy.join("crates/protocol/src/lib.rs"),
        format!("#![allow(warnings)]\n{library}{SELECTOR}"),
    )?)
}

pub fn check(suite: &mut Suite) -> Result<()> {
    let workspace = suite.workspace;
    let list = read(&workspace.root.join(LIST))?;
    let bugs = Bug::parse_all(&list)?;
    let copy = workspace.target.join("planted");
    copy_with_bugs(&workspace.root, &copy, &bugs)?;
    run(workspace
        .cargo(&["build", "--package=paxoscope-cli", "--no-default-features", "--target-dir=target"])
        .current_dir(&copy))?;
    let exit_code = |protocol: &str, selection: &str| -> Result<Option<i32>> {
        let mut explore = Command::new(copy.join("target/debug").join(executable("paxoscope")));
        Ok(explore.args(["explore", protocol, "--preset"]).env("PLANTED", selection).output()?.status.code())
    };
    for group in bugs.chunk_by(|a, b| a.protocol == b.protocol) {
        ensure!(exit_code(group[0].protocol, "")? == Some(0), "{} fails without a bug", group[0].protocol);
    }
    let mut missed = Vec::new();
    for (number, bug) in bugs.iter().enumerate() {
        let is_found = exit_code(bug.protocol, &number.to_string())? == Some(FOUND);
        println!(
            "{number:2} {:8} {}: {}",
            if is_found { "found" } else { "survives" },
            bug.protocol,
            bug.title
        );
        missed.extend((!is_found && bug.excuse.is_none()).then_some(bug.title));
    }
    ensure!(missed.is_empty(), "the standard check misses: {}", missed.join("; "));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_bug_still_has_its_place() -> Result<()> {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        let list = read(&root.join(LIST))?;
        let bugs = Bug::parse_all(&list)?;
        assert!(bugs.len() >= 30);
        for bug in &bugs {
            assert!(planted(&root, bug.file, &bugs)?.contains(bug.wrong), "{}", bug.title);
        }
        Ok(())
    }
}
