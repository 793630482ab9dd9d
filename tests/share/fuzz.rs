//! Fuzzes the decoders. No input causes a panic, and every accepted input can be opened and written again.
//!
//! A million inputs run with `cargo xtask test --full`.

use crate::common::runs::{linear_run, scheduled_events, tree};
use app::Route;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use paxoscope::lesson;
use paxoscope::protocol::synod::Config;
use paxoscope::protocol::{Numbering, Setup};
use paxoscope::share::{
    FileError, OWN_LINK, Run, default_cluster, parse_file, parse_itf, parse_link, parse_own_link,
    parse_packed, write_file, write_itf, write_link, write_own_link, write_packed,
};
use paxoscope::sim::{History, RandomSchedule, Schedule};
use paxoscope::text::Terms;
use proptest::prelude::*;
use proptest::test_runner::{Config as Cases, RngSeed, TestRunner};
use std::cell::Cell;
use std::rc::Rc;
use std::sync::OnceLock;
use std::thread;

/// The valid inputs to mutate: links, files, traces, packed runs, cluster addresses and lesson links.
#[derive(Default)]
struct Corpus {
    links: Vec<String>,
    files: Vec<String>,
    traces: Vec<String>,
    packed: Vec<String>,
    clusters: Vec<String>,
    lessons: Vec<String>,
}

/// Two custom lessons: a short one, and one that compresses well.
const LESSONS: [&str; 2] = [
    include_str!("../../static/lessons/first-minute.md"),
    "---\ntitle: Mine\n---\n\n## One\n\nA prepares, A prepares, A prepares, A prepares, A prepares.\n",
];

fn corpus() -> &'static Corpus {
    static CORPUS: OnceLock<Corpus> = OnceLock::new();
    CORPUS.get_or_init(|| {
        let mut corpus = Corpus {
            lessons: LESSONS.map(|source| write_own_link(source).expect("the run fits in a link")).to_vec(),
            ..Corpus::default()
        };
        let usual = default_cluster().apart().expect("a cluster with separate roles").clone();
        let odd = Config {
            acceptors: ["left", "mid", "right", "é"].map(str::to_owned).to_vec(),
            numbering: Numbering::Plain,
            promise_quorum: Some(3),
            eager: true,
            ..usual.clone()
        };
        for setup in others() {
            corpus.clusters.push(Route::Sandbox((*setup).clone()).to_string());
            let run = Run::of(&tree(&setup, 5, 24), Terms::usual(&setup), None);
            corpus.links.push(write_link(&run).expect("the run fits in a link"));
            corpus.files.push(write_file(&run));
            corpus.packed.push(write_packed(&run));
        }
        for config in [usual, odd] {
            let setup = Rc::new(Setup::Synod(config.clone()));
            corpus.clusters.push(Route::Sandbox((*setup).clone()).to_string());
            for seed in 0..6 {
                let mut history = tree(&setup, seed, 24);
                history.set_name(history.cursor(), "name");
                let schedule = Some(Schedule::Random(RandomSchedule::stormy(seed)));
                let run = Run::of(&history, Terms::Marshall, schedule.clone());
                corpus.links.push(write_link(&run).expect("the run fits in a link"));
                corpus.files.push(write_file(&run));
                corpus.packed.push(write_packed(&run));
                let line = scheduled_events(&setup, &Schedule::Random(RandomSchedule::stormy(seed)), 6);
                corpus.traces.push(write_itf(&linear_run(config.clone(), Terms::Standard, &line)));
            }
        }
        corpus
    })
}

/// Returns protocols with key–value settings, and single-decree Paxos with some rules disabled.
fn others() -> Vec<Rc<Setup>> {
    let others: [(&str, &[(&str, &str)]); 9] = [
        ("synod", &[("promises", "none"), ("keep-number", "no"), ("choice", "values")]),
        ("attempt-4-continued", &[("waits", "no"), ("accepting", "keeps-last")]),
        ("attempt-3", &[]),
        ("two-phase-commit", &[]),
        ("three-phase-commit", &[("participants", "P1; P2 wants no")]),
        ("election", &[("drives", "paxos")]),
        ("bank", &[("order", "arrival")]),
        ("multi-paxos", &[("promises", "empty"), ("clients", "2")]),
        ("pmmc", &[("office", "ping"), ("collect", "yes")]),
    ];
    let build = |(key, settings): (&str, &[(&str, &str)])| {
        let mut setup = Setup::usual(key).expect("a protocol");
        for (name, value) in settings {
            setup.cluster_mut().set(name, value).expect("a setting");
        }
        Rc::new(setup)
    };
    others.map(build).into()
}

/// The recipe for an input: its kind, the index of a valid input, the mutations to apply, and random bytes.
type Input = (u8, u8, Vec<(u8, u16, u32)>, Vec<u8>);

fn inputs() -> impl Strategy<Value = Input> {
    let mutations = prop::collection::vec((any::<u8>(), any::<u16>(), any::<u32>()), 0..6);
    (any::<u8>(), any::<u8>(), mutations, prop::collection::vec(any::<u8>(), 0..64))
}

/// Numbers, brackets and words that may trip a parser.
const EDGE_CASES: [&[u8]; 20] = [
    b"18446744073709551616",
    b"4294967295",
    b"-1",
    b"1e999",
    b"0.5",
    b"null",
    b"[[[[[[[[[[[[[[[[",
    b"{\"a\":",
    b"\"",
    b"\\u0000",
    b"\\ud800",
    b"}",
    b"]",
    b",",
    b"\xff\xfe",
    b"\"#bigint\":\"9\"",
    b"\"#set\":[]",
    b"\"#map\":[[]]",
    b"true",
    b"\"message\":4294967295",
];

/// Mutates `bytes` by flipping, cutting, copying, splicing with `other`, and inserting edge cases.
fn mutate(bytes: &mut Vec<u8>, mutations: &[(u8, u16, u32)], other: &[u8], is_text: bool) {
    for &(how, at, by) in mutations {
        if bytes.is_empty() {
            return;
        }
        let at = usize::from(at) % bytes.len();
        let by = by as usize;
        match how % 8 {
            0 => bytes[at] ^= 1 << (by % 8),
            1 => bytes.truncate(at),
            2 => drop(bytes.drain(at..(at + by % 16).min(bytes.len()))),
            3 => {
                let part = bytes[at..(at + by % 64).min(bytes.len())].to_vec();
                let to = by % bytes.len();
                bytes.splice(to..to, part);
            }
            4 => {
                let from = by % other.len();
                bytes.splice(at.., other[from..].iter().copied());
            }
            5 if is_text => {
                // Replace a number with an edge case or another number.
                let is_digit = |at: &usize| bytes[*at].is_ascii_digit();
                if let Some(start) = (at..bytes.len()).find(is_digit) {
                    let end = (start..bytes.len()).find(|at| !is_digit(at)).unwrap_or(bytes.len());
                    let number = (by / 32 % 40).to_string();
                    let token = EDGE_CASES.get(by % 32).copied().unwrap_or(number.as_bytes());
                    bytes.splice(start..end, token.iter().copied());
                }
            }
            6 if is_text => drop(bytes.splice(at..at, EDGE_CASES[by % EDGE_CASES.len()].iter().copied())),
            _ => bytes[at] = u8::try_from(by % 256).expect("a byte"),
        }
    }
}

/// Returns a link with the given body and a valid checksum, as a forger would send.
fn with_checksum(body: &[u8]) -> String {
    let mut crc: u32 = 0x00b7_04ce;
    for &byte in b"1".iter().chain(body) {
        crc ^= u32::from(byte) << 16;
        for _ in 0..8 {
            crc = if crc & 0x0080_0000 == 0 { crc << 1 } else { (crc << 1) ^ 0x0186_4cfb };
        }
    }
    let [_, sum @ ..] = crc.to_be_bytes();
    format!("#/run/1{}", URL_SAFE_NO_PAD.encode([&sum, body].concat()))
}

/// Decodes an input and round-trips the result. Returns whether the input was accepted.
fn read((kind, base, mutations, noise): &Input) -> bool {
    let corpus = corpus();
    let pick = |from: &'static [String], by: u8| from[usize::from(by) % from.len()].as_bytes();
    let text = |from: &'static [String]| {
        let mut bytes = pick(from, *base).to_vec();
        mutate(&mut bytes, mutations, pick(from, base.wrapping_mul(7).wrapping_add(1)), true);
        String::from_utf8_lossy(&bytes).into_owned()
    };
    let body = |link: &[u8]| {
        let decoded = URL_SAFE_NO_PAD.decode(&link["#/run/1".len()..]).expect("valid Base64");
        decoded[3..].to_vec()
    };
    match kind % 11 {
        0 => read_link(&text(&corpus.links)),
        1 | 2 => {
            let mut bytes = body(pick(&corpus.links, *base));
            mutate(&mut bytes, mutations, &body(pick(&corpus.links, base.wrapping_add(1))), false);
            read_link(&with_checksum(&bytes))
        }
        3 => read_link(&with_checksum(noise)),
        4 | 5 => read_file(&text(&corpus.files)),
        8 => {
            let body = |packed: &[u8]| body(&[b"#/run/", packed].concat());
            let mut bytes = body(pick(&corpus.packed, *base));
            mutate(&mut bytes, mutations, &body(pick(&corpus.packed, base.wrapping_add(1))), false);
            parse_packed(&with_checksum(&bytes)["#/run/".len()..]).is_ok_and(|run| opens(&run))
        }
        9 => read_cluster(&text(&corpus.clusters)),
        10 => {
            let packed = |link: &[u8]| URL_SAFE_NO_PAD.decode(&link[OWN_LINK.len()..]).expect("valid Base64");
            let mut bytes = packed(pick(&corpus.lessons, *base));
            mutate(&mut bytes, mutations, &packed(pick(&corpus.lessons, base.wrapping_add(1))), false);
            let mutated = text(&corpus.lessons);
            read_lesson(&URL_SAFE_NO_PAD.encode(&bytes))
                | mutated.strip_prefix(OWN_LINK).is_some_and(read_lesson)
        }
        6 => parse_itf(&text(&corpus.traces)).is_ok_and(|run| opens(&run)),
        _ => {
            let text = String::from_utf8_lossy(noise);
            read_file(&text) | read_link(&format!("#/run/1{text}")) | text.parse::<Route>().is_ok()
        }
    }
}

fn read_link(link: &str) -> bool {
    match link.parse::<Route>() {
        Ok(_) => parse_link(link).is_ok_and(|run| opens(&run)),
        Err(error) => {
            // A route may start with any number of `#` signs, but a link has exactly one.
            if link.starts_with("#/run/") {
                assert_eq!(
                    app::RouteError::Link(parse_link(link).expect_err("the route is refused")),
                    error,
                    "{link}"
                );
            }
            check_refusal(&error.words())
        }
    }
}

/// Parses a sandbox address. An accepted cluster must be able to run, and its address must round-trip.
fn read_cluster(address: &str) -> bool {
    match address.parse::<Route>() {
        Ok(Route::Sandbox(setup)) => {
            History::new(Rc::new(setup.clone())).world().enabled();
            let address = Route::Sandbox(setup.clone()).to_string();
            assert_eq!(address.parse::<Route>(), Ok(Route::Sandbox(setup)), "{address}");
            true
        }
        Ok(_) => false,
        Err(error) => check_refusal(&error.words()),
    }
}

/// Parses the lesson in a link. An invalid lesson must produce an error message.
fn read_lesson(code: &str) -> bool {
    let Some(source) = parse_own_link(code) else { return false };
    if let Some(link) = write_own_link(&source) {
        assert_eq!(parse_own_link(&link[OWN_LINK.len()..]).as_ref(), Some(&source));
    }
    match lesson::parse("own", &source) {
        Ok(_) => true,
        Err(error) => check_refusal(&error.to_string()),
    }
}

fn read_file(text: &str) -> bool {
    match parse_file(text) {
        Ok(run) => opens(&run),
        Err(FileError::TooLarge(_)) => false,
        Err(error) => check_refusal(&error.words()),
    }
}

/// Asserts that an error has a message. Returns `false`, because the input was not accepted.
fn check_refusal(message: &str) -> bool {
    assert!(!message.is_empty() && !message.contains("[problem"), "{message}");
    false
}

fn opens(run: &Run) -> bool {
    let history = run.history().expect("an accepted run replays");
    assert_eq!(history.len(), run.events.len() + 1);
    assert_eq!(parse_file(&write_file(run)).as_ref(), Ok(run));
    assert_eq!(parse_packed(&write_packed(run)).as_ref(), Ok(run));
    if let Ok(link) = write_link(run) {
        let line = parse_link(&link).expect("the output parses");
        assert_eq!(line.history().expect("the run replays").world(), history.world());
    }
    true
}

/// Tries `cases` inputs and returns the number accepted.
fn run(cases: u32, seed: u64) -> u32 {
    let accepted = Cell::new(0);
    let config =
        Cases { failure_persistence: None, rng_seed: RngSeed::Fixed(seed), ..Cases::with_cases(cases) };
    let result = TestRunner::new(config).run(&inputs(), |input| {
        accepted.set(accepted.get() + u32::from(read(&input)));
        Ok(())
    });
    if let Err(error) = result {
        panic!("{error}");
    }
    accepted.get()
}

#[test]
fn mutated_inputs_do_not_panic_in_ci() {
    let accepted = run(10_000, 1);
    assert!(
        (500..9_500).contains(&accepted),
        "{accepted} of 10,000 were accepted: the mutations are too weak or too strong"
    );
}

#[test]
#[ignore = "a million inputs take minutes"]
fn million_mutated_inputs_do_not_panic() {
    let accepted: u32 = thread::scope(|scope| {
        let runners = [1, 2, 3, 4].map(|seed| scope.spawn(move || run(300_000, seed)));
        runners.into_iter().map(|runner| runner.join().expect("no runner panics")).sum()
    });
    println!("{accepted} of 1,200,000 inputs were accepted");
}
