//! The stages of `cargo xtask test`.

use super::{Suite, browser, install};
use crate::process::{executable, run};
use crate::workspace::Workspace;
use crate::{licenses, system, tlc, tools};
use anyhow::{Context, Result, ensure};
use paxoscope_site::Site;
use paxoscope_site::build::TARGET;
use std::process::Command;

pub struct Stage {
    /// The name for `--only`.
    pub name: &'static str,
    pub title: &'static str,
    pub is_browser: bool,
    pub when: When,
    /// Earlier stages that this one depends on.
    pub needs: &'static [&'static str],
    pub run: fn(&mut Suite) -> Result<()>,
}

/// When a stage runs. `--only` can name any stage.
#[derive(Clone, Copy, PartialEq)]
pub enum When {
    Always,
    /// With `--full`.
    Full,
    /// Only when `--only` names it.
    Named,
}

/// All stages in order. Quick ones come first.
pub const STAGES: &[Stage] = &[
    stage("tools", "install the WebAssembly target and npm", prerequisites).when(When::Named),
    Stage {
        is_browser: true,
        ..stage("browsers", "install browsers and drivers", browser::prepare).when(When::Named)
    },
    stage("format", "rustfmt", format),
    stage("licenses", "the licence notices", |suite| licenses::check(suite.workspace)),
    stage("lint-js", "ESLint and tsc", lint_javascript),
    stage("lint", "clippy, for the host", lint_host),
    stage("lint-wasm", "clippy, for the page", |suite| clippy_for_wasm(suite, &["--features=full"])),
    stage("lint-default", "clippy, for the default features", |suite| clippy_for_wasm(suite, &[])),
    stage("lint-core", "clippy, for the library without features", |suite| {
        clippy(suite, &["--no-default-features"])
    })
    .when(When::Full),
    stage("docs", "rustdoc", docs),
    stage("unit", "host tests", unit),
    stage("lessons", "the built-in lessons", lessons),
    stage("released", "a program that uses the library without `full`", released).when(When::Full),
    stage("baseline", "state counts, compared with Stateright", stateright).when(When::Full),
    stage("pictures", "exported pictures, in LaTeX and Mermaid", pictures).when(When::Full),
    stage("tlc", "the specification, in TLC", specification).when(When::Full),
    stage("page", "the page and its size", page_size),
    stage("chromium", "the page in Chromium", browser::chromium).in_browser(),
    stage("firefox", "the page in Firefox; a smoke set without --full", browser::firefox).in_browser(),
    stage("webkit", "the page in WebKit", browser::webkit).in_browser().when(When::Full),
    stage("install", "cargo install and the release archives", install::check).in_browser().when(When::Full),
];

const fn stage(name: &'static str, title: &'static str, run: fn(&mut Suite) -> Result<()>) -> Stage {
    Stage { name, title, is_browser: false, when: When::Always, needs: &[], run }
}

impl Stage {
    const fn when(self, when: When) -> Self {
        Stage { when, ..self }
    }

    const fn in_browser(self) -> Self {
        Stage { is_browser: true, needs: &["page"], ..self }
    }
}

/// Cargo's arguments for everything that runs on the host. Leaving out the interface saves compiling Yew for the host.
const HOST: &[&str] = &["--workspace", "--no-default-features"];

fn prerequisites(suite: &mut Suite) -> Result<()> {
    tools::wasm_target(suite.workspace)?;
    system::NPM.require().map(drop)
}

fn format(suite: &mut Suite) -> Result<()> {
    run(&mut suite.workspace.cargo(&["fmt", "--all", "--check"])).context("run `cargo fmt --all`")
}

fn lint_javascript(suite: &mut Suite) -> Result<()> {
    let (npm, folder) = (system::NPM.require()?, suite.workspace.root.join("tests/javascript"));
    run(Command::new(&npm).current_dir(&folder).args(["ci", "--no-audit", "--no-fund", "--ignore-scripts"]))?;
    run(Command::new(&npm).current_dir(&folder).args(["run", "lint"]))
}

fn lint_host(suite: &mut Suite) -> Result<()> {
    clippy(suite, &[HOST, &["--all-targets", "--features=paxoscope-cli/page"]].concat())
}

fn clippy_for_wasm(suite: &Suite, features: &[&str]) -> Result<()> {
    tools::wasm_target(suite.workspace)?;
    clippy(suite, &[&["--target", TARGET], features].concat())
}

fn clippy(suite: &Suite, arguments: &[&str]) -> Result<()> {
    run(suite.workspace.cargo(&["clippy"]).args(arguments).args(["--", "-D", "warnings"]))
}

/// Checks the library's documentation for the page's target, where all of its modules exist.
fn docs(suite: &mut Suite) -> Result<()> {
    tools::wasm_target(suite.workspace)?;
    let mut command = suite.workspace.cargo(&["doc", "--no-deps", "--lib", "--document-private-items"]);
    run(command.args(["--target", TARGET, "--features=full"]).env("RUSTDOCFLAGS", "-D warnings"))
}

/// Returns `cargo test` for some targets. Selecting the same packages each time gives the same features, so the core
/// is built once.
pub fn tests(workspace: &Workspace, targets: &[&str]) -> Command {
    let mut command = workspace.cargo(&["test", "--no-fail-fast"]);
    command.args(HOST).args(["--exclude=xtask", "--exclude=paxoscope-benches"]).args(targets).arg("--");
    command.env("RUST_BACKTRACE", "0");
    command
}

/// Returns the `paxoscope` command as its tests build it. `cargo run` would compile the core again, with other features.
pub fn tested_command(workspace: &Workspace) -> Result<Command> {
    run(&mut tests(workspace, &["--test=command_line", "--no-run"]))?;
    Ok(Command::new(workspace.target.join("debug").join(executable("paxoscope"))))
}

fn unit(suite: &mut Suite) -> Result<()> {
    const TARGETS: &[&str] = &["--lib", "--bin=paxoscope", "--test=all", "--test=command_line"];
    /// At a low priority, the host tests take only the time that the browsers leave.
    const LOW_PRIORITY: &[&str] = &["--config", "target.'cfg(unix)'.runner='nice -n 19'"];
    if suite.overlaps {
        run(&mut tests(suite.workspace, &[TARGETS, &["--test=page", "--no-run"]].concat()))?;
        browser::start_chromium(suite);
    }
    let priority = if suite.chromium.is_some() { LOW_PRIORITY } else { &[] };
    let mut host = tests(suite.workspace, &[TARGETS, priority].concat());
    host.args(["--skip=external::", "--skip=lessons_command_accepts"]);
    if suite.options.full {
        host.arg("--include-ignored").env("PAXOSCOPE_ALL_SEEDS", "1");
    }
    suite.count(&mut host)?;
    suite.count(&mut tests(suite.workspace, &["--doc"]))?;
    suite.count(&mut suite.workspace.cargo(&["test", "-p", "xtask"]))
}

fn lessons(suite: &mut Suite) -> Result<()> {
    suite.count(tests(suite.workspace, &["--test=command_line"]).arg("lessons_command_accepts"))
}

/// The crate is outside the workspace, where Cargo would add the `full` feature of the other members.
fn released(suite: &mut Suite) -> Result<()> {
    let folder = suite.workspace.root.join("tests/released");
    std::fs::copy(suite.workspace.root.join("Cargo.lock"), folder.join("Cargo.lock"))?;
    let mut command = suite.workspace.cargo(&["test", "--target-dir"]);
    suite.count(command.arg(&suite.workspace.target).current_dir(folder))
}

fn stateright(suite: &mut Suite) -> Result<()> {
    suite.count(&mut suite.workspace.cargo(&[
        "test",
        "-p",
        "paxoscope-benches",
        "--bin",
        "paxoscope-benches",
    ]))
}

/// The tests of `tests/external/` whose names start with `name`.
fn external(workspace: &Workspace, name: &str) -> Command {
    let mut command = tests(workspace, &["--test=all"]);
    command.args(["--include-ignored", &format!("external::{name}")]);
    command
}

fn pictures(suite: &mut Suite) -> Result<()> {
    if suite.unless_missing("testing TikZ", system::LATEX.require())?.is_some() {
        suite.count(&mut external(suite.workspace, "pictures::latex"))?;
    }
    let mermaid = tools::npm_file(suite.workspace, &tools::MERMAID)?;
    suite.count(external(suite.workspace, "pictures::mermaid").env("PAXOSCOPE_MERMAID", mermaid))
}

fn specification(suite: &mut Suite) -> Result<()> {
    suite.count(external(suite.workspace, "tlc").env("PAXOSCOPE_TLC", tlc::jar(suite.workspace)?))
}

fn page_size(suite: &mut Suite) -> Result<()> {
    const ALARM_BYTES: usize = 2_700_000;
    /// These are loaded when the editor opens.
    const EDITOR_FILES: [&str; 4] = ["editor.js", "lesson-syntax.js", "rhai-syntax.js", "codemirror.js"];
    let page = Site::read(&suite.wait_for_page()?)?;
    let editor: Site = page.files().filter(|(name, _)| EDITOR_FILES.contains(name)).collect();
    let notices: Site = page.files().filter(|(name, _)| *name == paxoscope_site::LICENSES).collect();
    let size = page.gzipped_size() - editor.gzipped_size() - notices.gzipped_size();
    println!("The page is {size} bytes gzipped, and the editor {} more.", editor.gzipped_size());
    ensure!(size <= ALARM_BYTES || suite.options.build.quick, "a first visit exceeds {ALARM_BYTES} bytes");
    Ok(())
}
