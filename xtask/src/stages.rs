//! The stages of `cargo xtask test`.

use crate::process::{on_path, run};
use crate::suite::Suite;
use crate::workspace::Workspace;
use crate::{apt, browsers, install, page, tlc, tools};
use anyhow::{Context, Result, ensure};
use paxoscope_site::Site;
use paxoscope_site::build::TARGET;
use std::process::Command;

pub struct Stage {
    /// The name for `--only`.
    pub name: &'static str,
    pub title: &'static str,
    pub is_browser: bool,
    pub is_full_only: bool,
    /// Earlier stages that this one depends on.
    pub needs: &'static [&'static str],
    pub run: fn(&mut Suite) -> Result<()>,
}

/// All stages in order. Quick ones come first.
pub const STAGES: &[Stage] = &[
    stage("tools", "npm and the WebAssembly target", prerequisites),
    stage("format", "rustfmt", format),
    Stage { needs: &["tools"], ..stage("lint-js", "ESLint and tsc", lint_javascript) },
    stage("lint", "clippy", |suite| clippy(suite, &["--workspace", "--all-targets"])),
    stage("lint-core", "clippy, without the interface", |suite| clippy(suite, &["--no-default-features"])),
    Stage {
        needs: &["tools"],
        ..stage("lint-wasm", "clippy, for the browser", |suite| clippy(suite, &["--target", TARGET]))
    },
    stage("docs", "rustdoc", docs),
    stage("unit", "host tests", unit),
    stage("lessons", "the built-in lessons", lessons),
    stage("rival", "state counts, compared with Stateright", stateright).full_only(),
    stage("pictures", "exported pictures, in LaTeX and Mermaid", pictures).full_only(),
    stage("tlc", "the specification, in TLC", specification).full_only(),
    stage("page", "the page and its size", page_size),
    Stage {
        is_browser: true,
        ..stage("browsers", "browsers and drivers", |suite| browsers::all(suite.workspace).map(drop))
    },
    stage("chromium", "the page in Chromium", |suite| in_browser(suite, "chromium", &[])).in_browser(),
    stage("firefox", "the page in Firefox; a smoke set without --full", firefox).in_browser(),
    stage("webkit", "the page in WebKit", webkit).in_browser().full_only(),
    stage("install", "cargo install and the release archives", install::check).in_browser().full_only(),
];

const fn stage(name: &'static str, title: &'static str, run: fn(&mut Suite) -> Result<()>) -> Stage {
    Stage { name, title, is_browser: false, is_full_only: false, needs: &[], run }
}

impl Stage {
    const fn full_only(self) -> Self {
        Stage { is_full_only: true, ..self }
    }

    const fn in_browser(self) -> Self {
        Stage { is_browser: true, needs: &["tools", "page", "browsers"], ..self }
    }
}

fn prerequisites(suite: &mut Suite) -> Result<()> {
    if !suite.options.no_browser {
        tools::npm()?;
    }
    tools::wasm_target(suite.workspace)
}

fn format(suite: &mut Suite) -> Result<()> {
    run(&mut suite.workspace.cargo(&["fmt", "--all", "--check"])).context("run `cargo fmt --all`")
}

fn lint_javascript(suite: &mut Suite) -> Result<()> {
    if !tools::has_npm() {
        suite.skip("the JavaScript linters need npm");
        return Ok(());
    }
    let folder = suite.workspace.root.join("tests/javascript");
    run(Command::new(tools::NPM).current_dir(&folder).args([
        "ci",
        "--no-audit",
        "--no-fund",
        "--ignore-scripts",
    ]))?;
    run(Command::new(tools::NPM).current_dir(&folder).args(["run", "lint"]))
}

fn clippy(suite: &Suite, arguments: &[&str]) -> Result<()> {
    run(suite.workspace.cargo(&["clippy"]).args(arguments).args(["--", "-D", "warnings"]))
}

fn docs(suite: &mut Suite) -> Result<()> {
    let mut command = suite.workspace.cargo(&["doc", "--no-deps", "--workspace", "--document-private-items"]);
    run(command.env("RUSTDOCFLAGS", "-D warnings"))
}

/// `cargo test` for some targets. Selecting the same packages each time gives the same features, so the core is built once.
fn tests(workspace: &Workspace, targets: &[&str]) -> Command {
    let mut command = workspace.cargo(&["test", "--workspace", "--no-default-features", "--no-fail-fast"]);
    command.args(["--exclude=xtask", "--exclude=paxoscope-benches"]).args(targets).arg("--");
    command.env("RUST_BACKTRACE", "0");
    command
}

fn unit(suite: &mut Suite) -> Result<()> {
    let mut host = tests(suite.workspace, &["--lib", "--bin=paxoscope", "--test=all", "--test=command_line"]);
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
    let packages = ["texlive-latex-base", "texlive-latex-recommended", "texlive-pictures"];
    if on_path("pdflatex").is_some() || apt::install(&packages)? {
        suite.count(&mut external(suite.workspace, "pictures::latex"))?;
    } else {
        suite.skip("TikZ pictures need pdflatex and Beamer");
    }
    match tools::npm_file(suite.workspace, &tools::MERMAID)? {
        Some(module) => {
            suite.count(external(suite.workspace, "pictures::mermaid").env("PAXOSCOPE_MERMAID", module))?;
        }
        None => suite.skip("Mermaid needs npm"),
    }
    Ok(())
}

fn specification(suite: &mut Suite) -> Result<()> {
    match tlc::jar(suite.workspace)? {
        Some(jar) => suite.count(external(suite.workspace, "tlc").env("PAXOSCOPE_TLC", jar))?,
        None => suite.skip("TLC needs Java and pip"),
    }
    Ok(())
}

fn page_size(suite: &mut Suite) -> Result<()> {
    const TARGET_BYTES: usize = 1_500_000;
    const ALARM_BYTES: usize = 1_800_000;
    let build = suite.page.take().expect("the suite starts the build");
    let size = Site::read(&build.join().expect("the build does not panic")?)?.first_visit_size();
    println!("The page is {size} bytes gzipped.");
    if size > TARGET_BYTES {
        println!("warning: that is {} bytes above the target", size - TARGET_BYTES);
    }
    ensure!(size <= ALARM_BYTES || suite.options.build.quick, "a first visit exceeds {ALARM_BYTES} bytes");
    Ok(())
}

/// Tests that need Chromium's debugging protocol, or whose result does not depend on the browser: axe-core's rules, and
/// playing every chapter.
const CHROMIUM_ONLY: &[&str] = &["--skip=fault", "--skip=catalogue::every_chapter", "--skip=in_chromium"];

const FIREFOX_SMOKE: &[&str] = &[
    "errors_of_every_kind",
    "cross_origin_requests",
    "check::shortest",
    "presentation::whole_story",
    "lesson::",
    "loading::",
    "messages::",
    "offline::page_works",
    "single::single_file_opens",
    "tools::",
];

/// Tests skipped in `WebKit`, besides those skipped in Firefox. Its driver is slow to focus a second window and cannot
/// print a page from a file or emulate touch, phones and reduced motion; axe-core exceeds its script timeout.
const NOT_IN_WEBKIT: &[&str] = &[
    "--skip=presentation::speaker",
    "--skip=presentation::both_windows",
    "--skip=single::single_file_has_a_speakers_window",
    "--skip=single::single_file_supports_import",
    "--skip=glossary::first_tap",
    "--skip=touch::small_window",
    "--skip=motion::nothing_moves",
    "--skip=offline::new_build",
    // Harness features it lacks: naming every key, emulation and reporting the browser's process.
    "--skip=keys_and_clicks_reach",
    "--skip=window_has_the_size",
    "--skip=no_browser_outlives",
];

fn firefox(suite: &mut Suite) -> Result<()> {
    let selection = if suite.options.full { &[] } else { FIREFOX_SMOKE };
    in_browser(suite, "firefox", &[selection, CHROMIUM_ONLY].concat())
}

fn webkit(suite: &mut Suite) -> Result<()> {
    if !browsers::has_webkit() {
        suite.skip("WebKit needs Debian's webkit2gtk-driver and xvfb");
        return Ok(());
    }
    in_browser(suite, "webkit", &[CHROMIUM_ONLY, NOT_IN_WEBKIT].concat())
}

/// Runs the tests named on the command line, or else the given selection.
fn in_browser(suite: &mut Suite, browser: &str, selection: &[&str]) -> Result<()> {
    let mut command = browser_tests(
        suite.workspace,
        &["--test=page", "--test=harness", "--test=measure", "--test=same_run"],
    )?;
    command.env("PAXOSCOPE_BROWSER", browser).args(&suite.options.filter);
    if suite.options.filter.is_empty() {
        command.args(selection);
    }
    suite.count(&mut command)
}

/// `cargo test` for targets of `tests/browser`, with the drivers and the page in its environment.
pub fn browser_tests(workspace: &Workspace, targets: &[&str]) -> Result<Command> {
    let mut command = tests(workspace, targets);
    command.envs(browsers::all(workspace)?).env("PAXOSCOPE_DIST", page::browsers_folder(workspace));
    // More browsers than this starve each other on a small machine.
    command.arg("--test-threads=2");
    Ok(command)
}
