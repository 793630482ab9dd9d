//! `cargo xtask licenses`: writes the notices of everything that the page and the command contain.

use crate::process::{output, run};
use crate::tools;
use crate::workspace::Workspace;
use anyhow::{Context, Result, ensure};
use paxoscope_site::build::TARGET;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

const PAGE: &[&str] = &["--manifest-path=Cargo.toml", "--features=full", "--target", TARGET];
const COMMAND: &[&str] = &["--manifest-path=cli/Cargo.toml"];

/// The systems for which the command is released.
const SYSTEMS: [&str; 3] = ["x86_64-unknown-linux-gnu", "aarch64-apple-darwin", "x86_64-pc-windows-msvc"];

/// Starts each line that names a crate.
const CRATE: &str = "Crate: ";

/// The parts of cargo-about's report that the notice uses.
#[derive(Deserialize)]
struct Report {
    licenses: Vec<License>,
}

#[derive(Deserialize)]
struct License {
    text: String,
    used_by: Vec<User>,
}

#[derive(Deserialize)]
struct User {
    #[serde(rename = "crate")]
    package: Package,
}

#[derive(Deserialize)]
struct Package {
    name: String,
    version: String,
    #[serde(default)]
    authors: Vec<String>,
}

impl Package {
    /// Names the copyright holders of a crate that comes without a licence file.
    fn holders(&self) -> String {
        if self.authors.is_empty() { format!("the {} authors", self.name) } else { self.authors.join(", ") }
    }
}

fn file(workspace: &Workspace) -> PathBuf {
    workspace.root.join("static").join(paxoscope_site::LICENSES)
}

pub fn write(workspace: &Workspace) -> Result<()> {
    let tool = tools::cargo_about(workspace)?;
    let scratch = tempfile::tempdir()?;
    let report = scratch.path().join("report.json");
    let command: Vec<&str> =
        COMMAND.iter().copied().chain(SYSTEMS.into_iter().flat_map(|system| ["--target", system])).collect();
    run(&mut workspace.cargo(&["fetch", "--locked"]))?;
    let mut crates_by_text = BTreeMap::<String, BTreeSet<String>>::new();
    for product in [PAGE, &command] {
        let mut about = Command::new(&tool);
        about.current_dir(&workspace.root).args(["generate", "--frozen", "--fail", "--format=json"]);
        run(about.arg("--config=xtask/about.toml").args(product).arg("--output-file").arg(&report))?;
        for License { text, used_by } in serde_json::from_slice::<Report>(&fs::read(&report)?)?.licenses {
            for User { package } in used_by {
                let text = text.replace("<year> <copyright holders>", &package.holders());
                crates_by_text
                    .entry(tidied(&text))
                    .or_default()
                    .insert(format!("{} {}", package.name, package.version));
            }
        }
    }
    let mut sections: Vec<_> = crates_by_text.iter().map(|(text, crates)| (crates, text)).collect();
    sections.sort();
    let mut notice = preamble(workspace)?;
    for (crates, text) in sections {
        let title: Vec<String> = crates.iter().map(|name| format!("{CRATE}{name}")).collect();
        notice += &section(&title.join("\n"), text);
    }
    fs::write(file(workspace), notice)?;
    println!("Wrote {}.", file(workspace).display());
    Ok(())
}

/// Returns the notices of everything but the crates.
fn preamble(workspace: &Workspace) -> Result<String> {
    let read = |path: &str| {
        fs::read_to_string(workspace.root.join(path)).with_context(|| format!("cannot read {path}"))
    };
    let editor = read("static/codemirror.js")?;
    let banner = editor.split_once("*/").and_then(|(banner, _)| banner.split_once("\n\n"));
    // The byte order mark tells browsers the encoding, which static hosts rarely send.
    let mut text = "\u{feff}Licences\n\n".to_owned();
    writeln!(text, "The Paxoscope page and the paxoscope command contain the following software and fonts.")?;
    writeln!(text, "The source code of each crate is at https://crates.io/crates/NAME/VERSION.")?;
    text += &section("Paxoscope, under the MIT licence or the Apache License 2.0", &read("LICENSE-MIT")?);
    text += &section("The Inter font", &read("static/fonts/LICENSE")?);
    let (_, editor_license) = banner.context("static/codemirror.js has no banner")?;
    text += &section("CodeMirror, the editor", editor_license);
    text += &section(
        "The Rust standard library",
        "Copyright (c) The Rust Project Contributors\n\nUsed under the MIT licence, whose terms are given above.",
    );
    Ok(text)
}

fn section(title: &str, text: &str) -> String {
    format!("\n{}\n{title}\n\n{}\n", "=".repeat(80), tidied(text))
}

fn tidied(text: &str) -> String {
    text.lines().map(str::trim_end).collect::<Vec<_>>().join("\n").trim_matches('\n').to_owned()
}

/// Checks that the notice is current. This needs only Cargo, and covers the page and this system's command.
pub fn check(workspace: &Workspace) -> Result<()> {
    let mut used = BTreeSet::new();
    for product in [PAGE, COMMAND] {
        let mut tree = workspace.cargo(&["tree", "--edges=normal,no-proc-macro", "--prefix=none"]);
        used.extend(crates_in(&output(tree.args(product)).context("`cargo tree` failed")?));
    }
    let notice = fs::read_to_string(file(workspace))?.replace('\r', "");
    let lock = fs::read_to_string(workspace.root.join("Cargo.lock"))?.replace('\r', "");
    let mut faults = faults(&notice, &used, &lock);
    faults.extend(
        (!notice.starts_with(&preamble(workspace)?)).then(|| "the fonts or the editor changed".into()),
    );
    ensure!(faults.is_empty(), "{}; run `cargo xtask licenses`", faults.join(", "));
    Ok(())
}

/// Returns the name and version of each published crate in the output of `cargo tree`. Our own come with a path.
fn crates_in(tree: &str) -> impl Iterator<Item = String> {
    let lines = tree.lines().map(|line| line.trim_end_matches(" (*)"));
    lines.filter(|line| line.contains(" v") && !line.contains('(')).map(|line| line.replacen(" v", " ", 1))
}

fn faults(notice: &str, used: &BTreeSet<String>, lock: &str) -> Vec<String> {
    let listed: BTreeSet<&str> = notice.lines().filter_map(|line| line.strip_prefix(CRATE)).collect();
    let is_locked =
        |name: &str| lock.contains(&format!("name = \"{}\"", name.replace(' ', "\"\nversion = \"")));
    let missing = used
        .iter()
        .filter(|name| !listed.contains(name.as_str()))
        .map(|name| format!("{name} has no notice"));
    missing
        .chain(listed.iter().filter(|name| !is_locked(name)).map(|name| format!("{name} is no longer used")))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn upgraded_crate_makes_the_notice_stale() {
        let used =
            crates_in("paxoscope v0.1.0 (/project)\nyew v0.24.0\nserde v1.0.1\nserde v1.0.1 (*)\n").collect();
        let lock = "name = \"serde\"\nversion = \"1.0.1\"\n\nname = \"yew\"\nversion = \"0.24.0\"\n";
        assert_eq!(faults("Crate: serde 1.0.1\nCrate: yew 0.24.0\n", &used, lock), [""; 0]);
        assert_eq!(
            faults("Crate: serde 1.0.1\nCrate: yew 0.23.0\n", &used, lock),
            ["yew 0.24.0 has no notice", "yew 0.23.0 is no longer used"]
        );
    }
}
