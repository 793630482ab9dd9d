//! The specification in TLC, its own model checker: whether it comes to the same as our search.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail, ensure};
use paxoscope::check::spec::{Broken, Constants, SpecOptions, SpecReport, TlcFile, explore_spec};

/// Acceptors, values, ballots: every figure of these is compared. 3, 2, 3 would take TLC a minute; that it comes out the
/// same as well was seen, and `docs/developing.md` says how to see it.
const MODELS: [[u32; 3]; 4] = [[3, 2, 2], [3, 1, 2], [2, 2, 2], [1, 2, 3]];

const BUGS: [Broken; 5] = [
    Broken::VotesBelowPromise,
    Broken::FreeChoice,
    Broken::HalfQuorums,
    Broken::Quorums { promise: 2, accept: 1 },
    Broken::Quorums { promise: 3, accept: 1 },
];

/// What TLC says of a model.
#[derive(Debug, PartialEq, Eq)]
struct Verdict {
    /// How many different states there are, how many were generated, and how deep the search went; none of a search that
    /// ended with a violation.
    counts: Option<[u64; 3]>,
    /// How many steps the shortest run takes that violates Consistency, if one does.
    violated: Option<usize>,
}

/// Compares TLC's verdicts and counts with our own.
#[test]
#[ignore = "needs TLC"]
fn tlc_agrees_with_our_search() -> Result<()> {
    let jar = PathBuf::from(std::env::var("PAXOSCOPE_TLC")?);
    let folder = super::scratch("tlc")?;
    for [acceptors, values, ballots] in MODELS {
        compare(&jar, &folder, &options([acceptors, values, ballots], Broken::Nothing))?;
    }
    for broken in BUGS {
        compare(&jar, &folder, &options([3, 2, 2], broken))?;
    }
    Ok(())
}

fn options([acceptors, values, ballots]: [u32; 3], broken: Broken) -> SpecOptions {
    let constants = Constants { acceptors, values, ballots };
    SpecOptions { constants, symmetry: false, broken, states_max: 1_000_000 }
}

fn compare(jar: &Path, folder: &Path, options: &SpecOptions) -> Result<()> {
    let Constants { acceptors, values, ballots } = options.constants;
    let name = format!("{acceptors}, {values}, {ballots}, {:?}", options.broken);
    let ours = explore_spec(options).ok().with_context(|| format!("{name}: too large to be searched"))?;
    let theirs = ask(jar, folder, options).with_context(|| name.clone())?;
    let SpecReport { distinct, generated, depth, trace, .. } = ours;
    let violated = trace.map(|actions| actions.len());
    // Which states a search has seen when it ends early is a matter of its order.
    let counts = violated.is_none().then_some([distinct, generated, depth.into()]);
    let ours = Verdict { counts, violated };
    ensure!(ours == theirs, "{name}: TLC says {theirs:?}, and we say {ours:?}");
    Ok(())
}

/// Has TLC check a specification.
fn ask(jar: &Path, folder: &Path, options: &SpecOptions) -> Result<Verdict> {
    // TLC keeps states beside the model, and would take up those of another one.
    fs::remove_dir_all(folder).ok();
    fs::create_dir_all(folder).with_context(|| format!("cannot make {}", folder.display()))?;
    for file in TlcFile::ALL {
        let text = file.text_with_bugs(&options.constants, false, &[options.broken]);
        fs::write(folder.join(file.name()), text).with_context(|| format!("cannot write {}", file.name()))?;
    }
    let mut tlc = Command::new("java");
    tlc.arg("-XX:+UseParallelGC").arg("-cp").arg(jar);
    tlc.args(["tlc2.TLC", "-deadlock", "-workers", "1", "MC"]).current_dir(folder);
    let said = tlc.output().context("cannot run java")?;
    let said = String::from_utf8_lossy(&said.stdout).into_owned();
    verdict(&said).with_context(|| format!("TLC said:\n{said}"))
}

/// Reads what TLC prints.
fn verdict(said: &str) -> Result<Verdict> {
    if said.contains("Invariant Consistency is violated") {
        // It prints the run, the first state included.
        let states = said.lines().filter(|line| line.starts_with("State ")).count();
        return Ok(Verdict { counts: None, violated: states.checked_sub(1) });
    }
    if !said.contains("No error has been found") {
        bail!("neither a violation nor an end without one");
    }
    let counts = said.lines().rev().find_map(|line| {
        let (generated, rest) = line.split_once(" states generated, ")?;
        Some((number(generated)?, number(rest.split_once(" distinct states found")?.0)?))
    });
    let depth = said.lines().find_map(|line| {
        number(line.strip_prefix("The depth of the complete state graph search is ")?.trim_end_matches('.'))
    });
    let ((generated, distinct), depth) = counts.zip(depth).context("no counts")?;
    Ok(Verdict { counts: Some([distinct, generated, depth]), violated: None })
}

fn number(text: &str) -> Option<u64> {
    text.trim().replace(',', "").parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_tlc_prints_is_understood() {
        let holds = "Model checking completed. No error has been found.\n15,867 states generated, 3,921 distinct \
                     states found, 0 states left on queue.\nThe depth of the complete state graph search is 17.\n";
        assert_eq!(
            verdict(holds).expect("a verdict"),
            Verdict { counts: Some([3921, 15867, 17]), violated: None }
        );
        let violated = "Error: Invariant Consistency is violated.\nError: The behavior up to this point is:\n\
                        State 1: <Initial predicate>\nState 2: <Phase1a line 1>\nState 3: <Phase1b line 2>\n";
        assert_eq!(verdict(violated).expect("a verdict"), Verdict { counts: None, violated: Some(2) });
        assert!(verdict("Error: out of memory").is_err());
    }
}
