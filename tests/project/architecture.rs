//! Enforces the import rules and the pure core that ARCHITECTURE.md describes.

use super::syntax::{Kind, Mention, Module, modules};
use crate::common::source::{File, code, code_and_literals, files};

/// The layers in order, each with the layers it may import.
const LAYERS: [(&str, &[&str]); 13] = [
    ("protocol", &[]),
    ("sim", &["protocol"]),
    ("check", &["protocol", "sim"]),
    ("text", &["protocol"]),
    ("lesson", &["protocol", "sim", "check", "text"]),
    ("share", &["protocol", "sim", "text", "lesson"]),
    ("scene", &["protocol", "sim", "check", "text"]),
    ("picture", &["protocol", "sim", "text", "scene"]),
    ("tools", &["protocol", "sim", "check", "text", "lesson", "share", "scene", "picture"]),
    ("worker", &["tools"]),
    ("app", &["protocol", "sim", "check", "text", "lesson", "share", "scene", "picture", "tools"]),
    ("article", &["protocol", "sim", "check", "text", "lesson", "share", "scene", "picture", "tools", "app"]),
    (
        "ui",
        &[
            "protocol", "sim", "check", "text", "lesson", "share", "scene", "picture", "tools", "worker",
            "app", "article",
        ],
    ),
];

/// The crate roots, which belong to no layer.
const OUTSIDE: [&str; 2] = ["lib.rs", "main.rs"];

/// Browser crates, which only `ui` and `worker` may use.
const BROWSER: [&str; 8] =
    ["yew", "idb", "web_sys", "js_sys", "gloo", "gloo_timers", "gloo_events", "wasm_bindgen"];

/// Clocks, randomness, I/O and logging, which the core may not use.
const IMPURE: [&str; 7] =
    ["std::time", "std::thread", "std::fs", "std::env", "std::net", "std::process", "rand"];
const LOGGING: [&str; 8] =
    ["log::error", "log::warn", "log::info", "log::debug", "println", "eprintln", "print", "dbg"];

/// Returns one message for each rule violation in a source file.
fn violations(module: &Module) -> Vec<String> {
    let inside = module.path.strip_prefix("src/").expect("a file of the crate");
    let layer = inside.split_once('/').map_or("", |(layer, _)| layer);
    let allowed = LAYERS.iter().find(|(name, _)| *name == layer).map(|(_, allowed)| allowed);
    if allowed.is_none() && !OUTSIDE.contains(&inside) {
        return vec![format!("{}: belongs to no layer", module.path)];
    }
    let crosses_layers = |mention: &Mention| {
        let target = mention.path.strip_prefix("crate::").and_then(|path| path.split("::").next());
        target.zip(allowed).is_some_and(|(target, allowed)| target != layer && !allowed.contains(&target))
    };
    let is_core = !["ui", "worker"].contains(&layer) && inside != "main.rs";
    let is_impure = |mention: &Mention| {
        BROWSER.iter().chain(&IMPURE).any(|name| mention.is_within(name))
            || mention.kind == Kind::Macro && LOGGING.iter().any(|name| mention.has(name))
            || mention.is_within("chacha20") && inside != "sim/schedule/random.rs"
    };
    let forbidden =
        module.mentions.iter().filter(|mention| crosses_layers(mention) || is_core && is_impure(mention));
    forbidden.map(|mention| format!("{} may not use {}", module.path, mention.path)).collect()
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
        forbid(&[&format!("src/app/{feature}")], |_, mention| mention.has("AppState"));
    }
}

#[test]
fn few_files_add_methods_to_the_state() {
    let is_impl = |mention: &Mention| mention.kind == Kind::Impl && mention.has("AppState");
    let count =
        modules(&["src/app", "src/ui"]).iter().filter(|module| module.mentions.iter().any(is_impl)).count();
    assert!((1..=26).contains(&count), "{count}");
}

#[test]
fn every_file_keeps_to_its_layer() {
    let violations: Vec<String> = modules(&["src"]).into_iter().flat_map(violations).collect();
    assert!(violations.is_empty(), "{violations:#?}");
}

/// `cargo xtask test` builds the native tests without these layers.
#[test]
fn browser_layers_have_no_native_tests() {
    let is_tested = |file: &File| file.text.contains(concat!("#[te", "st]"));
    let strays: Vec<String> = files(&["src/ui", "src/worker"], &[".rs"])
        .into_iter()
        .filter(is_tested)
        .map(|file| file.path)
        .collect();
    assert!(strays.is_empty(), "{strays:#?}");
}

#[test]
fn architecture_document_lists_the_enforced_imports() {
    let document = include_str!("../../ARCHITECTURE.md");
    for (at, (layer, allowed)) in LAYERS.iter().enumerate() {
        let row = document.lines().find(|line| line.starts_with(&format!("| `{layer}` |"))).expect(layer);
        let cell = row.split('|').nth(3).expect("a third column").trim();
        let named: Vec<&str> = cell.split('`').skip(1).step_by(2).collect();
        let earlier = LAYERS[..at].iter().map(|(name, _)| *name);
        let documented: Vec<&str> =
            earlier.filter(|name| named.contains(name) != cell.starts_with("all above")).collect();
        assert_eq!(documented, *allowed, "{layer}");
    }
}

/// Only these files, outside a protocol's own folders, may refer to its code. Each lists the protocols for one layer.
const REGISTRIES: [&str; 8] = [
    "src/protocol/registry.rs",
    "src/check/mod.rs",
    "src/check/cross_checks.rs",
    "src/check/protocols/mod.rs",
    "src/scene/mod.rs",
    "src/scene/protocols/mod.rs",
    "src/lesson/script/given/mod.rs",
    "src/lesson/script/expect/claim/protocols/mod.rs",
];

/// These choose between the rungs' settings or checks and those of textbook Multi-Paxos.
const LADDER_REGISTRIES: [&str; 3] = [
    "src/protocol/ladder/cluster.rs",
    "src/check/protocols/ladder/mod.rs",
    "src/check/protocols/ladder/workload.rs",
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
    for file in modules(&["src"]) {
        assert_eq!(protocol_leaks(file), [""; 0], "{}", file.path);
    }
}

#[test]
fn protocol_outside_its_folders_is_detected() {
    for (text, foreign, own) in [
        ("matches!(setup, Setup::Raft(_))", "src/app/sandbox/draft.rs", "src/scene/protocols/raft/mod.rs"),
        ("use crate::protocol::raft::Log;", "src/sim/ledger/slots.rs", "src/sim/ledger/raft.rs"),
        ("config.is_textbook()", "src/protocol/ladder/leader.rs", "src/protocol/ladder/textbook/mod.rs"),
        ("key == textbook::KEY", "src/text/notation.rs", "src/check/protocols/ladder/witness.rs"),
    ] {
        let leaks = |path: &str| protocol_leaks(&snippet(path, text)).len();
        assert_eq!((leaks(foreign), leaks(own)), (1, 0), "{text}");
    }
}

/// These folders also hold a `protocols` module or a document type, which their siblings both use and serve.
#[test]
fn lower_modules_do_not_name_their_higher_siblings() {
    for (lower, higher) in [
        ("src/check/properties", &["lab"][..]),
        ("src/lesson/parsing", &["editing"]),
        ("src/scene/offers", &["stage", "controls", "panels"]),
        ("src/scene/stage", &["controls", "panels"]),
        ("src/scene/controls", &["panels"]),
    ] {
        forbid(&[lower], |_, mention| {
            mention.is_within("crate") && higher.iter().any(|name| mention.has(name))
        });
    }
}

/// This function knows no course, so it would lose a lecturer's links and pictures.
#[test]
fn page_parses_lessons_with_its_catalogue() {
    forbid(&["src/app", "src/ui"], |_, mention| mention.has("lesson::parse"));
}

#[test]
fn lib_declares_the_layers_in_order() {
    let lib = files(&["src/lib.rs"], &[".rs"]).remove(0);
    let items = syn::parse_file(&lib.text).expect("Rust").items;
    let name = |item| if let syn::Item::Mod(module) = item { Some(module.ident.to_string()) } else { None };
    assert_eq!(items.into_iter().filter_map(name).collect::<Vec<_>>(), LAYERS.map(|(layer, _)| layer));
}

#[test]
fn no_file_refers_to_the_shared_folder_outside_the_repository() {
    let outside = concat!("..", "/shared");
    let endings = [".rs", ".toml", ".html", ".css", ".md", ".yml", ".ftl", ".json", ".sh"];
    let places =
        ["src", "tests", "cli", "xtask", "benches", "static", "examples", "docs", "Cargo.toml", "Trunk.toml"];
    for file in files(&places, &endings) {
        assert!(!file.text.contains(outside), "{} names {outside}", file.path);
    }
}

#[test]
fn check_and_scene_match_on_protocols_only_in_their_protocol_folders() {
    forbid(&["src/check", "src/scene"], |path, mention| {
        let member = mention.path.split("::").skip_while(|name| *name != "Setup").nth(1);
        !path.contains("/protocols/")
            && !path.contains("/lab")
            && member.is_some_and(|name| name.starts_with(char::is_uppercase) && name != "KEYS")
    });
}

fn check(path: &str, text: &str) -> usize {
    violations(&snippet(path, text)).len()
}

#[test]
fn violations_are_detected() {
    for (path, text) in [
        ("src/protocol/ids.rs", "use crate::sim::World;"),
        ("src/sim/world.rs", "fn f() { let x: crate::text::Terms; }"),
        ("src/check/property.rs", "use crate::{protocol, text};"),
        ("src/text/mod.rs", "use super::sim::World;"),
        ("src/sim/world.rs", "use super::super::ui;"),
        ("src/sim/world.rs", "mod tests { use super::super::super::ui; }"),
        ("src/scene/stage.rs", "pub(in crate::share) fn f() {}"),
        ("src/app/state.rs", "use yew::prelude::*;"),
        ("src/scene/mod.rs", "let window = web_sys::window();"),
        ("src/share/mod.rs", "gloo_timers::callback();"),
        ("src/sim/schedule/random.rs", "use std::time::Duration;"),
        ("src/sim/schedule/random.rs", "use std::{fmt, time::Instant as Now};"),
        ("src/sim/world.rs", "use std as core; core::fs::read(path);"),
        ("src/sim/world.rs", "vec![crate::ui::App];"),
        ("src/lesson/run.rs", "println!(\"{x}\");"),
        ("src/lesson/run.rs", "log::info!(\"\");"),
        ("src/app/mod.rs", "std::thread::sleep(d);"),
        ("src/app/mod.rs", "use chacha20::ChaCha8Rng;"),
        ("src/lib.rs", "use yew::Html;"),
        ("src/other/mod.rs", ""),
        ("src/sim/world.rs", "let c = '\"'; use crate::ui::App; let d = '\"';"),
        ("src/sim/world.rs", "/* a comment */ use crate::ui::App;"),
        ("src/sim/world.rs", "let raw = r#\"\"\"#; use crate::ui::App;"),
    ] {
        assert_eq!(check(path, text), 1, "{path}: {text}");
    }
}

#[test]
fn allowed_code_is_accepted() {
    for (path, text) in [
        ("src/sim/world.rs", "use crate::protocol::Node;\nuse crate::sim::Event;\nuse super::Event;"),
        ("src/protocol/synod/config.rs", "use super::super::NodeId;\nuse crate::protocol::Value;"),
        ("src/sim/world.rs", "// use crate::ui::App; println!\n/// [`crate::ui`]\nfn f() {}"),
        ("src/sim/world.rs", "let s = \"use crate::ui::App; println!\";"),
        ("src/sim/world.rs", "let raw = r#\"crate::ui \" yew\"#; let b = \"\\\" crate::ui\";"),
        ("src/sim/world.rs", "mod tests { use super::super::Event; fn f<'a>(x: &'a str) {} }"),
        ("src/ui/app.rs", "use yew::prelude::*; use crate::app::State; use std::time::Duration;"),
        ("src/main.rs", "wasm_bindgen::f();"),
        ("src/app/state.rs", "let catalogue = 1; let yewish = 2; let dialog = 3;"),
        ("src/text/catalogue.rs", "thread_local! { static A: u8 = 0; }"),
        ("src/sim/schedule/random.rs", "use chacha20::ChaCha8Rng;"),
    ] {
        assert_eq!(check(path, text), 0, "{path}: {text}");
    }
}

#[test]
fn scanner_preserves_line_numbers() {
    let source = "// one\nlet a = \"two\nthree\"; /* four\nfive */ let b = 'x';\n";
    assert_eq!(code(source).lines().count(), source.lines().count());
    assert_eq!(code_and_literals(source), "\nlet a = \"two\nthree\"; \n let b = 'x';\n");
    assert_eq!(crate::common::source::literals(source), ["two\nthree"]);
}
