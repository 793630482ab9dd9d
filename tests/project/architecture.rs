//! Enforces the rules of ARCHITECTURE.md that Cargo cannot: a pure core, and boundaries within a crate.

use super::syntax::{Kind, Mention, Module, modules};
use crate::common::source::{File, code, code_and_literals, files};

/// Clocks, I/O and logging, which the core may not use.
const IMPURE: [&str; 6] = ["std::time", "std::thread", "std::fs", "std::env", "std::net", "std::process"];
const PRINTING: [&str; 4] = ["println", "eprintln", "print", "dbg"];

fn is_impure(mention: &Mention) -> bool {
    IMPURE.iter().any(|name| mention.is_within(name))
        || mention.kind == Kind::Macro && PRINTING.iter().any(|name| mention.has(name))
}

/// Fails if code below these paths, other than a test, mentions something forbidden.
#[track_caller]
fn forbid(paths: &[&str], is_forbidden: impl Fn(&str, &Mention) -> bool) {
    let mut found = Vec::new();
    for module in modules(paths) {
        let forbidden = module.outside_tests().filter(|mention| is_forbidden(&module.path, mention));
        found.extend(forbidden.map(|mention| format!("{}: {}", module.path, mention.path)));
    }
    assert!(found.is_empty(), "{found:#?}");
}

/// Parses items or statements as if they stood in a file.
fn snippet(path: &str, text: &str) -> Module {
    Module::parse(path, &format!("fn snippet() {{\n{text}\n}}"))
}

#[test]
fn features_never_see_the_whole_state() {
    let features =
        ["checker", "class", "course", "homework", "lab", "lecture", "measurement", "what_if", "worker"];
    for feature in features {
        forbid(&[&format!("crates/app/src/{feature}")], |_, mention| mention.has("AppState"));
    }
}

#[test]
fn few_files_add_methods_to_the_state() {
    let is_impl = |mention: &Mention| mention.kind == Kind::Impl && mention.has("AppState");
    let count = modules(&["crates/app/src", "src/ui"])
        .iter()
        .filter(|module| module.mentions.iter().any(is_impl))
        .count();
    assert!((1..=26).contains(&count), "{count}");
}

#[test]
fn core_is_pure() {
    forbid(&["crates"], |path, mention| path.contains("/src/") && is_impure(mention));
}

#[test]
fn impure_code_is_detected() {
    let is_found = |text| snippet("crates/sim/src/world.rs", text).mentions.iter().any(is_impure);
    assert!(is_found("use std::{fmt, time::Instant as Now};") && is_found("println!(\"{x}\");"));
    assert!(is_found("use std as core; core::fs::read(path);"));
    assert!(!is_found("let text = \"std::fs println!\"; thread_local! { static A: u8 = 0; }"));
}

/// `cargo xtask test` builds the native tests without the page and its worker.
#[test]
fn page_and_worker_have_no_native_tests() {
    let is_tested = |file: &File| file.text.contains(concat!("#[te", "st]"));
    let strays: Vec<String> =
        files(&["src"], &[".rs"]).into_iter().filter(is_tested).map(|file| file.path).collect();
    assert!(strays.is_empty(), "{strays:#?}");
}

/// Only these files, outside a protocol's own folders, may refer to its code. Each lists the protocols for one layer.
const REGISTRIES: [&str; 7] = [
    "crates/protocol/src/registry.rs",
    "crates/check/src/lib.rs",
    "crates/check/src/protocols/mod.rs",
    "crates/scene/src/lib.rs",
    "crates/scene/src/protocols/mod.rs",
    "crates/lesson/src/script/given/mod.rs",
    "crates/lesson/src/script/expect/claim/protocols/mod.rs",
];

/// These choose between the rungs' settings or checks and those of textbook Multi-Paxos.
const LADDER_REGISTRIES: [&str; 3] = [
    "crates/protocol/src/ladder/cluster.rs",
    "crates/check/src/protocols/ladder/mod.rs",
    "crates/check/src/protocols/ladder/workload.rs",
];

/// Returns what a file knows about Raft or textbook Multi-Paxos, but should ask through an interface.
fn protocol_leaks(file: &Module) -> Vec<&'static str> {
    let path = file.path.as_str();
    let is_in = |module| REGISTRIES.contains(&path) || path.split(['/', '.']).any(|part| part == module);
    let mut forbidden = Vec::new();
    if !is_in("raft") {
        forbidden.extend(["Setup::Raft", "Node::Raft", "Message::Raft", "Rule::Raft"]);
        forbidden.extend([
            "protocol::raft",
            "crate::raft",
            "protocols::raft",
            "raft::Config",
            "raft_reach",
            "raft_outlook",
            "is_raft",
        ]);
    }
    if !is_in("textbook") && !is_in("ladder") {
        forbidden.extend(["textbook", "Textbook"]);
    }
    if !is_in("textbook") && !LADDER_REGISTRIES.contains(&path) {
        forbidden.push("is_textbook");
    }
    forbidden.retain(|name| file.mentions.iter().any(|mention| mention.has(name)));
    forbidden
}

#[test]
fn protocols_stay_in_their_own_folders() {
    for file in modules(&["src", "crates"]).into_iter().filter(|file| !file.path.contains("/tests/")) {
        assert_eq!(protocol_leaks(file), [""; 0], "{}", file.path);
    }
}

#[test]
fn protocol_outside_its_folders_is_detected() {
    for (text, foreign, own) in [
        (
            "matches!(setup, Setup::Raft(_))",
            "crates/app/src/sandbox/draft.rs",
            "crates/scene/src/protocols/raft/mod.rs",
        ),
        ("use protocol::raft::Log;", "crates/sim/src/ledger/slots.rs", "crates/sim/src/ledger/raft.rs"),
        (
            "config.is_textbook()",
            "crates/protocol/src/ladder/leader.rs",
            "crates/protocol/src/ladder/textbook/mod.rs",
        ),
        (
            "key == textbook::KEY",
            "crates/text/src/notation.rs",
            "crates/check/src/protocols/ladder/witness.rs",
        ),
    ] {
        let leaks = |path: &str| protocol_leaks(&snippet(path, text)).len();
        assert_eq!((leaks(foreign), leaks(own)), (1, 0), "{text}");
    }
}

/// These folders also hold a `protocols` module or a document type, which their siblings both use and serve.
#[test]
fn lower_modules_do_not_name_their_higher_siblings() {
    for (lower, higher) in [
        ("crates/check/src/properties", &["lab"][..]),
        ("crates/lesson/src/parsing", &["editing"]),
        ("crates/scene/src/offers", &["stage", "controls", "panels"]),
        ("crates/scene/src/stage", &["controls", "panels"]),
        ("crates/scene/src/controls", &["panels"]),
    ] {
        forbid(&[lower], |_, mention| {
            mention.is_within("crate") && higher.iter().any(|name| mention.has(name))
        });
    }
}

/// This function knows no course, so it would lose a lecturer's links and pictures.
#[test]
fn page_parses_lessons_with_its_catalogue() {
    forbid(&["crates/app/src", "src/ui"], |_, mention| mention.has("lesson::parse"));
}

#[test]
fn no_file_refers_to_the_shared_folder_outside_the_repository() {
    let outside = concat!("..", "/shared");
    let endings = [".rs", ".toml", ".html", ".css", ".md", ".yml", ".ftl", ".json", ".sh"];
    let places = [
        "src",
        "crates",
        "tests",
        "cli",
        "xtask",
        "benches",
        "static",
        "examples",
        "docs",
        "Cargo.toml",
        "Trunk.toml",
    ];
    for file in files(&places, &endings) {
        assert!(!file.text.contains(outside), "{} names {outside}", file.path);
    }
}

#[test]
fn check_and_scene_match_on_protocols_only_in_their_protocol_folders() {
    forbid(&["crates/check/src", "crates/scene/src"], |path, mention| {
        let member = mention.path.split("::").skip_while(|name| *name != "Setup").nth(1);
        !path.contains("/protocols/")
            && !path.contains("/lab")
            && member.is_some_and(|name| name.starts_with(char::is_uppercase) && name != "KEYS")
    });
}

#[test]
fn scanner_preserves_line_numbers() {
    let source = "// one\nlet a = \"two\nthree\"; /* four\nfive */ let b = 'x';\n";
    assert_eq!(code(source).lines().count(), source.lines().count());
    assert_eq!(code_and_literals(source), "\nlet a = \"two\nthree\"; \n let b = 'x';\n");
    assert_eq!(crate::common::source::literals(source), ["two\nthree"]);
}
