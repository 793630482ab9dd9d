//! The stages that test the page in a browser.

use super::Suite;
use super::host::tests;
use crate::browsers::{self, Browser};
use crate::{page, system};
use anyhow::Result;
use std::process::Command;

/// One test for each main thing that people do with the page.
const JOURNEYS: &[&str] = &[
    "views::overview::three_ballots_of_a_duel_take_thirteen_clicks",
    "sandbox::messages::message_is_dropped_and_another_duplicated_on_the_stage",
    "sandbox::crashes::crashed_acceptor_loses_messages_but_keeps_its_promise",
    "lessons::lesson::wrong_answer_is_explained_and_the_lesson_continues",
    "lessons::course::task_is_solved_on_the_stage_and_its_score_survives_a_reload",
    "lessons::hand_in::student_answers_takes_their_own_test_and_hands_in",
    "lessons::editor::recording_is_edited_reloaded_and_linked",
    "lessons::raft::comparison_steps_both_protocols_and_takes_a_students_move",
    "views::presentation::remote_steps_through_a_presentation",
    "views::class::class_votes_twice_through_reloads_and_a_restart_in_chromium",
    "views::lectures::keyboard_reorders_and_removes_and_a_reload_keeps_it",
    "sharing::share::link_and_qr_code_restore_the_run",
    "checker::check::shortest_counterexample_is_found_and_played",
    "checker::lab::typed_mistake_is_found_shown_and_saved",
    // Unoptimized code needs the most stack.
    "checker::lab::deepest_allowed_recursion_is_an_error_and_not_a_crash",
];

/// Tests that need Chromium's debugging protocol, or whose result does not depend on the browser: axe-core's rules, and
/// playing every chapter.
const CHROMIUM_ONLY: &[&str] = &["--skip=fault", "--skip=catalogue::every_chapter", "--skip=in_chromium"];

const FIREFOX_SMOKE: &[&str] = &[
    "errors_of_every_kind",
    "cross_origin_requests",
    "check::shortest",
    "presentation::whole_story",
    "editor::",
    "lesson::wrong_answer",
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
    "--skip=presentation::presentation_survives_a_reload",
    "--skip=single::single_file_has_a_speakers_window",
    "--skip=single::single_file_supports_import",
    "--skip=glossary::first_tap",
    "--skip=touch::small_window",
    "--skip=motion::nothing_moves",
    "--skip=views::slides::",
    "--skip=offline::new_build",
    // Its automated sessions are private, and those cannot store a picture.
    "--skip=lecture_pictures::unused",
    // It lists an animation that has ended until the next frame.
    "--skip=motion::round_travels_together",
    // Back skips a page that a script's click has left.
    "--skip=places::link_right_after_a_step",
    // Harness features it lacks: naming every key, emulation and reporting the browser's process.
    "--skip=keys_and_clicks_reach",
    "--skip=window_has_the_size",
    "--skip=no_browser_outlives",
];

/// Tests that are pointless without axe-core or reveal.js.
const NEEDS_NPM: &[&str] = &["--skip=fault", "--skip=slide_fragments", "--skip=lazy_frame"];

const TARGETS: &[&str] = &["--test=page"];

/// Installs Chromium, Firefox and their tools without running a test.
pub fn prepare(suite: &mut Suite) -> Result<()> {
    Browser::Chromium.environment(suite.workspace)?;
    Browser::Firefox.environment(suite.workspace)?;
    browsers::npm_packages(suite.workspace).map(drop)
}

/// Runs [`JOURNEYS`], on the page that `serve` builds.
pub fn journeys(suite: &mut Suite) -> Result<()> {
    let mut tests = browser_tests(suite, Browser::Chromium, TARGETS)?;
    tests.env("PAXOSCOPE_DIST", page::quick_folder(suite.workspace)).env("PAXOSCOPE_AXE", "none");
    prefer_headless_shell(&mut tests);
    suite.count(tests.args(JOURNEYS))?;
    suite.require_each(JOURNEYS)
}

pub fn chromium(suite: &mut Suite) -> Result<()> {
    run(suite, Browser::Chromium, &[])
}

pub fn firefox(suite: &mut Suite) -> Result<()> {
    let selection = if suite.options.full { &[] } else { FIREFOX_SMOKE };
    run(suite, Browser::Firefox, &[selection, CHROMIUM_ONLY].concat())
}

pub fn webkit(suite: &mut Suite) -> Result<()> {
    if cfg!(not(target_os = "linux")) {
        println!("Skipped: WebKit's driver runs only on Linux.");
        suite.tally.skipped += 1;
        return Ok(());
    }
    run(suite, Browser::WebKit, &[CHROMIUM_ONLY, NOT_IN_WEBKIT].concat())
}

fn run(suite: &mut Suite, browser: Browser, selection: &[&str]) -> Result<()> {
    let mut tests = command(suite, browser, selection)?;
    suite.count(&mut tests)
}

/// Returns the command for the tests named on the command line, or else for the given selection.
fn command(suite: &mut Suite, browser: Browser, selection: &[&str]) -> Result<Command> {
    let mut command = browser_tests(suite, browser, TARGETS)?;
    match suite.unless_missing("testing accessibility and slides", browsers::npm_packages(suite.workspace))? {
        Some(packages) => command.envs(packages),
        None => command.env("PAXOSCOPE_AXE", "none").args(NEEDS_NPM),
    };
    let filter = &suite.options.filter;
    if filter.is_empty() {
        command.args(selection);
    }
    if suite.options.full || !filter.is_empty() {
        command.arg("--include-ignored");
    }
    if matches!(browser, Browser::Chromium) {
        if suite.options.full {
            command.env("PAXOSCOPE_SWEEP", "1");
        } else {
            prefer_headless_shell(&mut command);
        }
    }
    command.args(filter);
    Ok(command)
}

fn prefer_headless_shell(tests: &mut Command) {
    if let Some(shell) = system::HEADLESS_SHELL.if_available() {
        tests.env("PAXOSCOPE_HEADLESS_SHELL", shell);
    }
}

/// Returns `cargo test` for targets of `tests/browser`, with the driver and the page in its environment.
pub fn browser_tests(suite: &Suite, browser: Browser, targets: &[&str]) -> Result<Command> {
    let mut command = tests(suite, targets);
    command.envs(browser.environment(suite.workspace)?);
    command.env("PAXOSCOPE_DIST", page::browsers_folder(suite.workspace));
    // More browsers than this starve each other on two cores. The regular Chromium of `--full` is heavier than its shell.
    let is_light = matches!(browser, Browser::Chromium) && !suite.options.full;
    command.arg(if is_light { "--test-threads=3" } else { "--test-threads=2" });
    Ok(command)
}
