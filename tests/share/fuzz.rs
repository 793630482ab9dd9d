//! Whatever is read, nothing breaks: what is accepted can be opened and written again, what is not is refused.
//!
//! A million inputs run with `cargo xtask test --full`.

use crate::common::runs::{line_in, line_of, tree};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use paxoscope::lesson;
use paxoscope::protocol::synod::Config;
use paxoscope::protocol::{Numbering, Setup};
use paxoscope::share::{
    FileError, OWN_LINK, Route, RouteError, Run, default_cluster, parse_file, parse_itf, parse_link,
    parse_own_link, parse_packed, parse_route, write_file, write_itf, write_link, write_own_link,
    write_packed, write_route,
};
use paxoscope::sim::{History, RandomSchedule, Schedule};
use paxoscope::text::Terms;
use proptest::prelude::*;
use proptest::test_runner::{Config as Cases, TestRunner};
use std::cell::Cell;
use std::rc::Rc;
use std::sync::OnceLock;
use std::thread;

/// What is bent: valid links, files and traces, addresses of clusters, and lessons as links carry them.
#[derive(Default)]
struct Corpus {
    links: Vec<String>,
    files: Vec<String>,
    traces: Vec<String>,
    packed: Vec<String>,
    clusters: Vec<String>,
    lessons: Vec<String>,
}

/// Lessons that somebody may have written: a short one, and one that packs well.
const LESSONS: [&str; 2] = [
    include_str!("../../static/lessons/first-minute.md"),
    "---\ntitle: Mine\n---\n\n## One\n\nA prepares, A prepares, A prepares, A prepares, A prepares.\n",
];

fn corpus() -> &'static Corpus {
    static CORPUS: OnceLock<Corpus> = OnceLock::new();
    CORPUS.get_or_init(|| {
        let mut corpus = Corpus {
            lessons: LESSONS.map(|source| write_own_link(source).expect("short")).to_vec(),
            ..Corpus::default()
        };
        let usual = default_cluster().apart().expect("roles are apart").clone();
        let odd = Config {
            acceptors: ["left", "mid", "right", "é"].map(str::to_owned).to_vec(),
            numbering: Numbering::Plain,
            promise_quorum: Some(3),
            eager: true,
            ..usual.clone()
        };
        for setup in others() {
            corpus.clusters.push(write_route(&Route::Sandbox((*setup).clone())));
            let run = Run::of(&tree(&setup, 5, 24), Terms::usual(&setup), None);
            corpus.links.push(write_link(&run).expect("short"));
            corpus.files.push(write_file(&run));
            corpus.packed.push(write_packed(&run));
        }
        for config in [usual, odd] {
            let setup = Rc::new(Setup::Synod(config.clone()));
            corpus.clusters.push(write_route(&Route::Sandbox((*setup).clone())));
            for seed in 0..6 {
                let mut history = tree(&setup, seed, 24);
                history.set_name(history.cursor(), "name");
                let schedule = Some(Schedule::Random(RandomSchedule::stormy(seed)));
                let run = Run::of(&history, Terms::Marshall, schedule.clone());
                corpus.links.push(write_link(&run).expect("short"));
                corpus.files.push(write_file(&run));
                corpus.packed.push(write_packed(&run));
                let line = line_in(&setup, &Schedule::Random(RandomSchedule::stormy(seed)), 6);
                corpus.traces.push(write_itf(&line_of(config.clone(), Terms::Standard, &line)));
            }
        }
        corpus
    })
}

/// Constructions whose settings are words, and single-decree Paxos without some of its rules.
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
        let mut setup = Setup::usual(key).expect("a construction");
        for (name, value) in settings {
            setup.cluster_mut().set(name, value).expect("a setting");
        }
        Rc::new(setup)
    };
    others.map(build).into()
}

/// How an input is made: of which kind, from which valid one, and how that is bent.
type Input = (u8, u8, Vec<(u8, u16, u32)>, Vec<u8>);

fn inputs() -> impl Strategy<Value = Input> {
    let bends = prop::collection::vec((any::<u8>(), any::<u16>(), any::<u32>()), 0..6);
    (any::<u8>(), any::<u8>(), bends, prop::collection::vec(any::<u8>(), 0..64))
}

/// Numbers, brackets and words that a reader may trip over.
const SNAGS: [&[u8]; 20] = [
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

/// Bends bytes: flips, cuts, copies, splices with another input, snags in place of numbers.
fn bend(bytes: &mut Vec<u8>, bends: &[(u8, u16, u32)], other: &[u8], is_text: bool) {
    for &(how, at, by) in bends {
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
                // A number becomes a snag, or another number.
                let is_digit = |at: &usize| bytes[*at].is_ascii_digit();
                if let Some(start) = (at..bytes.len()).find(is_digit) {
                    let end = (start..bytes.len()).find(|at| !is_digit(at)).unwrap_or(bytes.len());
                    let number = (by / 32 % 40).to_string();
                    let snag = SNAGS.get(by % 32).copied().unwrap_or(number.as_bytes());
                    bytes.splice(start..end, snag.iter().copied());
                }
            }
            6 if is_text => drop(bytes.splice(at..at, SNAGS[by % SNAGS.len()].iter().copied())),
            _ => bytes[at] = u8::try_from(by % 256).expect("a byte"),
        }
    }
}

/// A link with these bits and the checksum that belongs to them: what a forger would send.
fn sealed(body: &[u8]) -> String {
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

/// Reads an input, and lets what is accepted go the whole way. True if it was.
fn read((kind, base, bends, noise): &Input) -> bool {
    let corpus = corpus();
    let pick = |from: &'static [String], by: u8| from[usize::from(by) % from.len()].as_bytes();
    let text = |from: &'static [String]| {
        let mut bytes = pick(from, *base).to_vec();
        bend(&mut bytes, bends, pick(from, base.wrapping_mul(7).wrapping_add(1)), true);
        String::from_utf8_lossy(&bytes).into_owned()
    };
    let body = |link: &[u8]| {
        let sealed = URL_SAFE_NO_PAD.decode(&link["#/run/1".len()..]).expect("it was written");
        sealed[3..].to_vec()
    };
    match kind % 11 {
        0 => read_link(&text(&corpus.links)),
        1 | 2 => {
            let mut bytes = body(pick(&corpus.links, *base));
            bend(&mut bytes, bends, &body(pick(&corpus.links, base.wrapping_add(1))), false);
            read_link(&sealed(&bytes))
        }
        3 => read_link(&sealed(noise)),
        4 | 5 => read_file(&text(&corpus.files)),
        8 => {
            let body = |packed: &[u8]| body(&[b"#/run/", packed].concat());
            let mut bytes = body(pick(&corpus.packed, *base));
            bend(&mut bytes, bends, &body(pick(&corpus.packed, base.wrapping_add(1))), false);
            parse_packed(&sealed(&bytes)["#/run/".len()..]).is_ok_and(|run| opens(&run))
        }
        9 => read_cluster(&text(&corpus.clusters)),
        10 => {
            let packed =
                |link: &[u8]| URL_SAFE_NO_PAD.decode(&link[OWN_LINK.len()..]).expect("it was written");
            let mut bytes = packed(pick(&corpus.lessons, *base));
            bend(&mut bytes, bends, &packed(pick(&corpus.lessons, base.wrapping_add(1))), false);
            let bent = text(&corpus.lessons);
            read_lesson(&URL_SAFE_NO_PAD.encode(&bytes))
                | bent.strip_prefix(OWN_LINK).is_some_and(read_lesson)
        }
        6 => parse_itf(&text(&corpus.traces)).is_ok_and(|run| opens(&run)),
        _ => {
            let text = String::from_utf8_lossy(noise);
            read_file(&text) | read_link(&format!("#/run/1{text}")) | parse_route(&text).is_ok()
        }
    }
}

fn read_link(link: &str) -> bool {
    match parse_route(link) {
        Ok(_) => parse_link(link).is_ok_and(|run| opens(&run)),
        Err(error) => {
            // A route needs no mark before it, or may have many; a link has one.
            if link.starts_with("#/run/") {
                assert_eq!(
                    RouteError::Link(parse_link(link).expect_err("the route is refused")),
                    error,
                    "{link}"
                );
            }
            is_said(&error.words())
        }
    }
}

/// Reads the address of a sandbox. What is accepted is a cluster that can run, and has an address that leads to it.
fn read_cluster(address: &str) -> bool {
    match parse_route(address) {
        Ok(Route::Sandbox(setup)) => {
            History::new(Rc::new(setup.clone())).world().enabled();
            let address = write_route(&Route::Sandbox(setup.clone()));
            assert_eq!(parse_route(&address), Ok(Route::Sandbox(setup)), "{address}");
            true
        }
        Ok(_) => false,
        Err(error) => is_said(&error.words()),
    }
}

/// Reads a lesson that a link carries. It may be wrong as a lesson, but then it says so.
fn read_lesson(code: &str) -> bool {
    let Some(source) = parse_own_link(code) else { return false };
    if let Some(link) = write_own_link(&source) {
        assert_eq!(parse_own_link(&link[OWN_LINK.len()..]).as_ref(), Some(&source));
    }
    match lesson::parse("own", &source) {
        Ok(_) => true,
        Err(error) => is_said(&error.to_string()),
    }
}

fn read_file(text: &str) -> bool {
    match parse_file(text) {
        Ok(run) => opens(&run),
        Err(FileError::TooLarge(_)) => false,
        Err(error) => is_said(&error.words()),
    }
}

/// A problem has its sentence; it is no run.
fn is_said(words: &str) -> bool {
    assert!(!words.is_empty() && !words.contains("[problem"), "{words}");
    false
}

fn opens(run: &Run) -> bool {
    let history = run.history().expect("what is accepted can be opened");
    assert_eq!(history.len(), run.events.len() + 1);
    assert_eq!(parse_file(&write_file(run)).as_ref(), Ok(run));
    assert_eq!(parse_packed(&write_packed(run)).as_ref(), Ok(run));
    if let Ok(link) = write_link(run) {
        let line = parse_link(&link).expect("it was just written");
        assert_eq!(line.history().expect("it has happened").world(), history.world());
    }
    true
}

/// Reads so many inputs; returns how many were accepted.
fn run(cases: u32) -> u32 {
    let accepted = Cell::new(0);
    let config = Cases { failure_persistence: None, ..Cases::with_cases(cases) };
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
fn nothing_that_is_read_breaks_anything() {
    let accepted = run(10_000);
    assert!(
        (500..9_500).contains(&accepted),
        "{accepted} of 10,000 were accepted: the inputs are too tame or too wild"
    );
}

#[test]
#[ignore = "a million inputs take minutes"]
fn a_million_inputs_break_nothing() {
    // Every runner begins with a seed of its own.
    let accepted: u32 = thread::scope(|scope| {
        let runners = [(); 4].map(|()| scope.spawn(|| run(300_000)));
        runners.into_iter().map(|runner| runner.join().expect("nothing breaks")).sum()
    });
    println!("{accepted} of 1,200,000 inputs were accepted");
}
