//! Tests for `simulate`.

use crate::paxoscope;
use anyhow::Result;
use std::fs;

/// Runs `simulate`. Returns the exit code, and standard output followed by standard error.
fn simulate(arguments: &[&str]) -> (Option<i32>, String) {
    let output = paxoscope(&[&["simulate"], arguments].concat());
    (output.status.code(), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
}

#[test]
fn csv_lists_every_run_and_the_chart_counts_the_unfinished() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let [csv, svg] = ["runs.csv", "runs.svg"].map(|name| folder.path().join(name).display().to_string());
    let settings = ["--compare", "starts: 0; B 15", "--compare", "starts: A 0"];
    let options = ["duel", "--runs", "2", "--seed", "7", "--csv", &csv, "--svg", &svg];
    let (status, text) = simulate(&[&options[..], &settings].concat());
    assert_eq!(status, Some(0), "{text}");
    let runs = fs::read_to_string(csv)?;
    let outcomes: Vec<_> =
        runs.lines().map(|line| line.split(',').skip(1).take(3).collect::<Vec<_>>()).collect();
    let expected = [["7", "false", ""], ["7", "true", "30"], ["8", "false", ""], ["8", "true", "30"]];
    assert_eq!(outcomes[1..], expected);
    assert!(fs::read_to_string(svg)?.contains("2 unfinished"));
    Ok(())
}

#[test]
fn seed_decides_the_figures() {
    let figures = |seed| simulate(&["raft", "--runs", "5", "--seed", seed]);
    assert_eq!(figures("1"), figures("1"));
    assert_ne!(figures("1"), figures("100"));
}

#[test]
fn bad_input_names_its_cause() {
    for (arguments, cause) in [
        (&["pmmc"][..], "cannot be timed"),
        (&["paxos-ish"], "is not an example"),
        (&["raft", "--runs", "0"], "--runs"),
        (&["raft", "--timeouts", "300..150"], "reversed"),
        (&["raft", "--delays", "-1"], "negative"),
        (&["raft", "--limit", "0"], "zero"),
        (&["raft", "--compare", "speed: 3"], "Unknown setting"),
    ] {
        let (status, text) = simulate(arguments);
        assert!(status != Some(0) && text.contains(cause), "{arguments:?}: {text}");
    }
}
