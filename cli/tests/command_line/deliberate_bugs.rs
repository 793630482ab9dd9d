//! A plain `explore` finds every deliberate bug.

use crate::paxoscope;
use regex_lite::Regex;

/// The manual's tables of settings, which a test keeps equal to the page's. A dagger marks a bug.
const SETTINGS: &str = include_str!("../../../docs/reference/settings.md");

/// Each bug as the arguments of `explore`.
fn deliberate_bugs() -> Vec<String> {
    let heading = Regex::new(r"Values for `([a-z-]+)`").unwrap();
    let row = Regex::new(r"^\| `([a-z-]+)`").unwrap();
    let bug = Regex::new(r"`([a-z-]+)`\**†").unwrap();
    let mut protocol = "";
    let mut bugs = Vec::new();
    for line in SETTINGS.lines() {
        if let Some(found) = heading.captures(line) {
            protocol = found.get(1).unwrap().as_str();
        }
        let Some(row) = row.captures(line) else { continue };
        let mechanism = match &row[1] {
            "read-recovery" | "read-replies" => "--set reads=confirmed ",
            "grants" | "lease-start" => "--set reads=lease ",
            _ => "",
        };
        bugs.extend(
            bug.captures_iter(line).map(|bug| format!("{protocol} {mechanism}--set {}={}", &row[1], &bug[1])),
        );
    }
    bugs
}

/// Returns the exit code and the output.
fn explore(arguments: &str) -> (Option<i32>, String) {
    let output = paxoscope(&["explore"].into_iter().chain(arguments.split(' ')).collect::<Vec<_>>());
    (output.status.code(), String::from_utf8(output.stdout).unwrap())
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn plain_search_finds_every_deliberate_bug() {
    let mut bugs = deliberate_bugs();
    assert!(bugs.len() >= 52, "{bugs:?}");
    bugs.push("textbook-multi-paxos --set promise-quorum=1".to_owned());
    bugs.retain(|arguments| explore(arguments).0 != Some(3));
    assert_eq!(bugs, [""; 0]);
}

#[test]
fn standard_check_follows_only_a_plain_search_in_ci() {
    let (code, output) = explore("retransmit");
    let (exhaustive, standard) = output.split_once("the standard check follows").expect("both parts");
    assert!(code == Some(0) && exhaustive.contains("complete: nothing found"), "{output}");
    assert!(standard.contains("random runs"), "{output}");
    let (_, bounded) = explore("retransmit --bounds depth=200");
    assert!(!bounded.contains("standard check"), "{bounded}");
    let counts = |output: &str| output.lines().last().unwrap().split(" seconds").next().unwrap().to_owned();
    assert!(counts(&output).starts_with("distinct ") && counts(&output) == counts(&bounded), "{output}");
}
