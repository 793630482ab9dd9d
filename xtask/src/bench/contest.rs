//! `cargo xtask bench check`: our search beside others, on the same models, in turn and in one run.

use std::fs;
use std::process::Command;

use anyhow::{Context as _, Result, ensure};

use super::chromium::Module;
use crate::process::{output, run};
use crate::tlc;
use crate::workspace::Workspace;

/// Where the table stands, between two comments.
const REPORT: &str = "docs/performance.md";
const MARKS: [&str; 2] = ["<!-- cargo xtask bench check -->\n", "<!-- until here -->\n"];

/// What both searches go through.
struct Model {
    title: &'static str,
    arguments: &'static str,
    /// How many times as fast as Stateright ours should be.
    target: f64,
    /// How often each has a turn. What is told is the median.
    rounds: usize,
}

/// For all that takes seconds.
const ROUNDS: usize = 3;

const SPECIFICATION: Model = Model {
    title: "Specification, 3 acceptors, 2 values, 3 ballots",
    arguments: "specification 3",
    target: 10.0,
    rounds: ROUNDS,
};
const MODELS: [Model; 6] = [
    SPECIFICATION,
    Model {
        title: "Synod, one ballot each, depth 16",
        arguments: "worlds 1 0 16",
        target: 2.0,
        rounds: ROUNDS,
    },
    Model { title: "Synod, one ballot each, full depth", arguments: "worlds 1 0 99", target: 2.0, rounds: 1 },
    Model {
        title: "Synod, two ballots each, depth 11",
        arguments: "worlds 2 0 11",
        target: 2.0,
        rounds: ROUNDS,
    },
    Model {
        title: "Synod, one ballot each, one drop, depth 12",
        arguments: "worlds 1 1 12",
        target: 2.0,
        rounds: ROUNDS,
    },
    Model {
        title: "Synod, two ballots each, two drops, depth 8",
        arguments: "worlds 2 2 8",
        target: 2.0,
        rounds: ROUNDS,
    },
];

/// What one search says of itself.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Found {
    distinct: f64,
    generated: f64,
    bytes: f64,
    /// Processor time.
    seconds: f64,
    /// The shortest time of day that a search took.
    shortest: f64,
}

impl Found {
    /// States a second.
    fn rate(&self) -> f64 {
        self.distinct / self.seconds
    }
}

/// Measures everybody, prints what comes out, and writes it into the report.
pub fn measure(workspace: &Workspace) -> Result<()> {
    run(&mut workspace.cargo(&["build", "--profile", "release", "-p", "paxoscope-benches"]))?;
    let mut table = String::from("| Model | Target | Result |\n|---|---|---|\n");
    let mut add = |row: String| {
        println!("{row}");
        table += &row;
        table.push('\n');
    };
    for model in MODELS {
        add(beside_stateright(workspace, &model)?);
    }
    let title = "Specification in WebAssembly (Chromium), 4 acceptors, 2 values, 2 ballots: 20,609 states";
    add(in_chromium(workspace, "release", title, "at least 0.6 of native")?);
    let title = "The same, optimized for size";
    add(in_chromium(workspace, "web", title, "")?);
    match beside_tlc(workspace)? {
        Some(row) => add(row),
        None => println!("TLC can't be had here, and the table goes without it."),
    }
    add(memory(workspace)?);
    write_report(workspace, &table)
}

/// One search, in a process of its own.
fn search(workspace: &Workspace, arguments: &str) -> Result<Found> {
    let program = workspace.target.join("release").join(crate::process::executable("paxoscope-benches"));
    let said = output(Command::new(program).args(arguments.split(' ')));
    let said = said.with_context(|| format!("`paxoscope-benches {arguments}` failed"))?;
    read(&said).with_context(|| format!("`paxoscope-benches {arguments}` said: {said}"))
}

fn read(said: &str) -> Option<Found> {
    let words: Vec<&str> = said.split_whitespace().collect();
    let number = |name: &str| {
        let place = words.iter().position(|word| *word == name)?;
        words.get(place + 1)?.parse::<f64>().ok()
    };
    Some(Found {
        distinct: number("distinct")?,
        generated: number("generated")?,
        bytes: number("bytes")?,
        seconds: number("seconds")?,
        shortest: number("shortest")?,
    })
}

/// The one in the middle by its rate.
fn median(mut all: Vec<Found>) -> Result<Found> {
    all.sort_by(|a, b| a.rate().total_cmp(&b.rate()));
    all.get(all.len() / 2).copied().context("nothing was measured")
}

fn beside_stateright(workspace: &Workspace, model: &Model) -> Result<String> {
    let (mut ours, mut theirs) = (Vec::new(), Vec::new());
    for _ in 0..model.rounds {
        let [our, their] = ["ours", "stateright"]
            .map(|contender| search(workspace, &format!("{contender} {}", model.arguments)));
        let (our, their) = (our?, their?);
        ensure!(
            our.distinct.to_bits() == their.distinct.to_bits(),
            "{}: {} states, and {} for Stateright",
            model.title,
            our.distinct,
            their.distinct
        );
        ours.push(our);
        theirs.push(their);
    }
    let (ours, theirs) = (median(ours)?, median(theirs)?);
    Ok(format!(
        "| {}: {} states | at least {} times Stateright | **{:.0} times**: {} vs {} states/s; {:.0} bytes per state |",
        model.title,
        grouped(ours.distinct),
        model.target,
        ours.rate() / theirs.rate(),
        rounded(ours.rate()),
        rounded(theirs.rate()),
        ours.bytes / ours.distinct,
    ))
}

/// The same search as a module in Chromium. There nobody tells processor time, so the shortest times are compared.
fn in_chromium(workspace: &Workspace, profile: &str, title: &str, target: &str) -> Result<String> {
    let module = Module::build(workspace, profile)?;
    let (mut here, mut there) = (f64::MAX, f64::MAX);
    let mut distinct = 0.0;
    for _ in 0..ROUNDS {
        let ours = search(workspace, "small")?;
        (here, distinct) = (here.min(ours.shortest), ours.distinct);
        there = there.min(module.shortest(workspace)?);
    }
    Ok(format!(
        "| {title} | {target} | **{:.2}**: {} vs {} states/s |",
        here / there,
        rounded(distinct / there),
        rounded(distinct / here),
    ))
}

fn beside_tlc(workspace: &Workspace) -> Result<Option<String>> {
    let Some(seconds) = tlc::time(workspace)? else { return Ok(None) };
    let ours = search(workspace, &format!("ours {}", SPECIFICATION.arguments))?;
    let rate = ours.distinct / seconds;
    Ok(Some(format!(
        "| Specification, compared with TLC | at least 100 times | **{:.0} times**: TLC checks {} states/s |",
        ours.rate() / rate,
        rounded(rate),
    )))
}

/// How many states a second memory would allow a search that asks one table for everything that it comes to.
fn memory(workspace: &Workspace) -> Result<String> {
    let ours = search(workspace, "ours specification 4")?;
    let access = search(workspace, "memory 128")?;
    let most = access.rate() / (ours.generated / ours.distinct);
    Ok(format!(
        "| Specification, 4 ballots: {} states | memory bound: {} states/s | **{:.0}%** of the bound: {} states/s; {:.0} bytes per state |",
        grouped(ours.distinct),
        rounded(most),
        100.0 * ours.rate() / most,
        rounded(ours.rate()),
        ours.bytes / ours.distinct,
    ))
}

/// A number with three digits that count, or in millions.
fn rounded(number: f64) -> String {
    if number >= 1e6 {
        format!("{:.1} million", number / 1e6)
    } else {
        grouped((number / 1_000.0).round() * 1_000.0)
    }
}

/// A whole number with commas.
fn grouped(number: f64) -> String {
    let digits = format!("{number:.0}");
    let mut text = String::new();
    for (place, digit) in digits.chars().enumerate() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

fn write_report(workspace: &Workspace, table: &str) -> Result<()> {
    let file = workspace.root.join(REPORT);
    let old = fs::read_to_string(&file).with_context(|| format!("cannot read {}", file.display()))?;
    let new = between(&old, table).with_context(|| format!("{REPORT} has no place for the table"))?;
    fs::write(&file, new).with_context(|| format!("cannot write {}", file.display()))
}

/// The text with something else between the marks.
fn between(text: &str, table: &str) -> Option<String> {
    let [start, end] = MARKS;
    let (before, rest) = text.split_once(start)?;
    let (_, after) = rest.split_once(end)?;
    Some(format!("{before}{start}{table}{end}{after}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_search_says_is_understood() {
        let said = "distinct 100 generated 400 bytes 800 seconds 0.5 shortest 0.4\n";
        let found = read(said).expect("counts");
        assert_eq!((found.rate().round(), found.shortest), (200.0, 0.4));
        assert_eq!(read("distinct 100"), None);
    }

    #[test]
    fn numbers_are_as_people_write_them() {
        assert_eq!([185_369.0, 73.0, 2_804_816.0].map(grouped), ["185,369", "73", "2,804,816"]);
        assert_eq!([17_684_000.0, 293_812.0].map(rounded), ["17.7 million", "294,000"]);
    }

    #[test]
    fn only_what_stands_between_the_marks_is_replaced() {
        let [start, end] = MARKS;
        let text = format!("a\n{start}old\n{end}b\n");
        assert_eq!(between(&text, "new\n"), Some(format!("a\n{start}new\n{end}b\n")));
        assert_eq!(between("no marks", "new\n"), None);
    }
}
