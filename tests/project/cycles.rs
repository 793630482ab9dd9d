//! Finds import cycles. An import counts for the file that defines the item, whichever module re-exports it.

use super::syntax::{Kind, Mention, Module, modules};
use std::collections::{BTreeMap, BTreeSet};

fn is_dependency(mention: &Mention) -> bool {
    match mention.kind {
        Kind::Import { is_reexport, .. } => !is_reexport,
        _ => mention.path.contains("::"),
    }
}

/// Returns the module that defines what a path names in the module `from`.
fn resolve(modules: &BTreeMap<String, &Module>, from: &str, path: &str) -> String {
    let (first, rest) = path.split_once("::").unwrap_or((path, ""));
    let child = format!("{from}/{first}");
    let import = modules.get(from).and_then(|module| module.import(first)).filter(|import| *import != first);
    let folder = format!("{child}/");
    let exists = modules.keys().any(|name| *name == child || name.starts_with(&folder));
    // A function may have the name of a module.
    let is_module = exists && (!rest.is_empty() || import.is_none());
    match (first, import) {
        ("crate", _) => resolve(modules, &from[..from.find("/src").expect("a crate") + "/src".len()], rest),
        ("super", _) => resolve(modules, from.rsplit_once('/').expect("a parent").0, rest),
        _ if is_module => resolve(modules, &child, rest),
        (_, Some(import)) => resolve(modules, from, &format!("{import}::{rest}")),
        _ => from.to_owned(),
    }
}

/// Returns the modules of a folder that lie on or between cycles. Those below `depth` count as their ancestor.
fn cyclic_modules(files: &[&Module], folder: &str, depth: usize) -> Vec<String> {
    let name = |file: &Module| {
        file.path.trim_end_matches(".rs").trim_end_matches("/mod").trim_end_matches("/lib").to_owned()
    };
    let modules: BTreeMap<_, _> = files.iter().map(|file| (name(file), *file)).collect();
    let unit = |module: &str| {
        let inside = module.strip_prefix(folder)?.strip_prefix('/')?;
        Some(inside.split('/').take(depth).collect::<Vec<_>>().join("/"))
    };
    let mut edges = BTreeSet::new();
    for (name, module) in &modules {
        let paths =
            module.outside_tests().filter(|mention| is_dependency(mention)).map(|mention| &mention.path);
        edges.extend(paths.filter_map(|path| unit(name).zip(unit(&resolve(&modules, name, path)))));
    }
    edges.retain(|(from, to)| from != to);
    assert!(!edges.is_empty(), "{folder}");
    loop {
        let count = edges.len();
        let (importers, imported): (BTreeSet<String>, BTreeSet<String>) = edges.iter().cloned().unzip();
        edges.retain(|(from, to)| imported.contains(from) && importers.contains(to));
        if edges.len() == count {
            return importers.into_iter().collect();
        }
    }
}

#[test]
fn modules_have_no_import_cycles() {
    for (folder, depth) in [
        ("crates/check/src", usize::MAX),
        ("crates/check/src/search", 1),
        ("crates/lesson/src/script", 1),
        ("crates/app/src/checker", 1),
        ("crates/app/src/class", 1),
        ("crates/app/src/lecture", 1),
        ("crates/app/src/what_if", 1),
        ("crates/interpreter/src", 1),
    ] {
        assert_eq!(cyclic_modules(&modules(&[folder]), folder, depth), [""; 0], "{folder}");
    }
}

#[test]
fn cycle_through_a_reexport_is_detected() {
    for import in ["use crate::{Finder, spec::{self, Model}};", "fn f() { super::Finder::new() }"] {
        let mut registry = modules(&["crates/check/src/protocols/mod.rs"])[0].clone();
        registry.mentions.extend(Module::parse(&registry.path, import).mentions);
        let files = [modules(&["crates/check/src"]), vec![&registry]].concat();
        let cyclic = cyclic_modules(&files, "crates/check/src", usize::MAX);
        assert!(cyclic.contains(&"search/finder".to_owned()), "{import}");
        assert!(!cyclic.contains(&"definitions/goal".to_owned()), "{import}");
    }
}
