//! The stages of `cargo xtask test` and `cargo xtask ci`.

use super::{Suite, browser, host, install, pages, planted, systems};
use crate::process::run;
use crate::system::{self, Package};
use crate::{compile, licenses, tlc, tools};
use anyhow::{Context, Result};
use paxoscope_site::build::TARGET;
use std::process::Command;

pub struct Stage {
    /// The name for `--only`.
    pub name: &'static str,
    pub title: &'static str,
    pub is_browser: bool,
    pub tier: Tier,
    /// The earlier stage that this one depends on.
    pub needs: Option<&'static str>,
    /// The programs to ask about before the first stage, so that no question holds up a long run.
    pub packages: &'static [Package],
    /// Starts the stage's work in the background, when its tier begins.
    pub start: Option<fn(&mut Suite)>,
    pub run: fn(&mut Suite) -> Result<()>,
}

/// The first command that runs a stage. `--only` can name any stage.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub enum Tier {
    /// Runs only when `--only` names it.
    Setup,
    /// Does it work on this machine?
    Test,
    /// Can the change be merged?
    Ci,
    /// The long sweeps.
    Full,
}

const CHROMIUM: &[Package] = &[system::CHROMIUM, system::CHROMEDRIVER];

/// All stages in order.
pub const STAGES: &[Stage] = &[
    Tier::Setup.stage("tools", "install the WebAssembly target and npm", prerequisites),
    Stage {
        is_browser: true,
        ..Tier::Setup.stage("browsers", "install browsers and drivers", browser::prepare)
    },
    Tier::Test.stage("unit", "host tests and the command line", host::unit),
    Tier::Test.stage("lessons", "the built-in lessons", host::lessons),
    Tier::Test
        .stage("quick-page", "the page that `serve` builds", pages::finish_quick)
        .starting(pages::start_quick),
    Tier::Test
        .stage("journeys", "the main journeys in Chromium", browser::journeys)
        .opening("quick-page")
        .using(CHROMIUM),
    Tier::Ci.stage("format", "rustfmt", format),
    Tier::Ci.stage("licenses", "the licence notices", |suite| licenses::check(suite.workspace)),
    Tier::Ci.stage("lint-js", "ESLint, tsc and Stylelint", lint_javascript).using(&[system::NPM]),
    Tier::Ci.stage("lint", "clippy, for the host", lint_host),
    Tier::Ci.stage("lint-wasm", "clippy, for the page", lint_page),
    Tier::Ci
        .stage("page", "the published page and its size", pages::finish_published)
        .starting(pages::start_published),
    Tier::Ci.stage("chromium", "the page in Chromium", browser::chromium).opening("page").using(CHROMIUM),
    Tier::Ci
        .stage("firefox", "the page in Firefox; a smoke set without --full", browser::firefox)
        .opening("page")
        .using(&[system::FIREFOX]),
    Tier::Ci
        .stage("unit-slow", "the slowest host tests; `--only unit` includes them", host::finish_slow)
        .starting(host::start_slow),
    Tier::Full.stage("docs", "rustdoc", docs),
    Tier::Full.stage("systems", "type checks for macOS and Windows", systems::type_check),
    Tier::Full
        .stage("wine", "the command's tests for Windows, under Wine", systems::wine)
        .using(&[system::WINE, system::MINGW]),
    Tier::Full.stage("baseline", "state counts, compared with Stateright", stateright),
    Tier::Full.stage("planted", "bugs that the standard check must find", planted::check),
    Tier::Full.stage("pictures", "exported pictures, in LaTeX and Mermaid", pictures).using(&[system::LATEX]),
    Tier::Full
        .stage("tlc", "the specification, in TLC", specification)
        .using(&[system::JAVA, system::PYTHON]),
    Tier::Full
        .stage("jekyll", "the published notes, compared with Jekyll's", jekyll)
        .using(&[system::JEKYLL]),
    Tier::Full
        .stage("webkit", "the page in WebKit", browser::webkit)
        .opening("page")
        .using(&[system::WEBKIT]),
    Tier::Full
        .stage("install", "cargo install and the release archives", install::check)
        .opening("page")
        .using(CHROMIUM),
];

impl Tier {
    pub fn command(self) -> &'static str {
        match self {
            Tier::Setup => "--only",
            Tier::Test => "test",
            Tier::Ci => "ci",
            Tier::Full => "--full",
        }
    }

    const fn stage(
        self,
        name: &'static str,
        title: &'static str,
        run: fn(&mut Suite) -> Result<()>,
    ) -> Stage {
        Stage { name, title, is_browser: false, tier: self, needs: None, packages: &[], start: None, run }
    }
}

impl Stage {
    const fn starting(self, start: fn(&mut Suite)) -> Self {
        Stage { start: Some(start), ..self }
    }

    /// Marks a stage that opens the page of an earlier one in a browser.
    const fn opening(self, page: &'static str) -> Self {
        Stage { is_browser: true, needs: Some(page), ..self }
    }

    const fn using(self, packages: &'static [Package]) -> Self {
        Stage { packages, ..self }
    }
}

const LIBRARY: &str = "--package=paxoscope";
/// The quick page has already compiled the macros in this profile.
const FOR_THE_PAGE: &[&str] = &["--target", TARGET, "--profile=quick"];

fn prerequisites(suite: &mut Suite) -> Result<()> {
    compile::wasm_target(suite.workspace)?;
    system::NPM.require().map(drop)
}

fn format(suite: &mut Suite) -> Result<()> {
    run(&mut suite.workspace.cargo(&["fmt", "--all", "--check"])).context("run `cargo fmt --all`")
}

fn lint_javascript(suite: &mut Suite) -> Result<()> {
    let (npm, folder) = (system::NPM.require()?, suite.workspace.root.join("tests/javascript"));
    let install = ["ci", "--engine-strict", "--no-audit", "--no-fund", "--ignore-scripts"];
    run(Command::new(&npm).current_dir(&folder).args(install))?;
    run(Command::new(&npm).current_dir(&folder).args(["run", "lint"]))
}

fn lint_host(suite: &mut Suite) -> Result<()> {
    clippy(suite, &[host::WORKSPACE, host::ALL_TARGETS].concat())
}

fn lint_page(suite: &mut Suite) -> Result<()> {
    compile::wasm_target(suite.workspace)?;
    clippy(suite, &[&[LIBRARY, "--features=full", "--no-deps"], FOR_THE_PAGE].concat())
}

fn clippy(suite: &Suite, arguments: &[&str]) -> Result<()> {
    run(suite.workspace.cargo(&["clippy"]).args(arguments).args(["--", "-D", "warnings"]))
}

/// Checks the documentation of the library and its crates.
fn docs(suite: &mut Suite) -> Result<()> {
    let mut command = suite.workspace.cargo(&["doc", "--no-deps", "--lib", "--document-private-items"]);
    command.args(["--no-default-features", "--package=paxoscope"]);
    command.args(host::CRATES.map(|name| format!("--package=paxoscope-{name}")));
    run(command.env("RUSTDOCFLAGS", "-D warnings"))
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
fn external(suite: &Suite, name: &str) -> Command {
    let mut command = host::tests(suite, &["--test=all"]);
    command.args(["--include-ignored", &format!("external::{name}")]);
    command
}

fn pictures(suite: &mut Suite) -> Result<()> {
    if suite.unless_missing("testing TikZ", system::LATEX.require())?.is_some() {
        suite.count(&mut external(suite, "pictures::latex"))?;
    }
    let mermaid = tools::npm_file(suite.workspace, &tools::MERMAID)?;
    suite.count(external(suite, "pictures::mermaid").env("PAXOSCOPE_MERMAID", mermaid))
}

fn jekyll(suite: &mut Suite) -> Result<()> {
    system::JEKYLL.require()?;
    suite.count(host::tests(suite, &["--test=command_line"]).args(["--include-ignored", "external::jekyll"]))
}

fn specification(suite: &mut Suite) -> Result<()> {
    suite.count(external(suite, "tlc").env("PAXOSCOPE_TLC", tlc::jar(suite.workspace)?))
}
