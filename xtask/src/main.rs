//! The launcher behind `cargo xtask`. It compiles in seconds, and then builds only the program that the task needs.

use anyhow::Result;
use paxoscope_compile::Profile;
use std::ffi::OsString;
use std::process::{Command, ExitCode};
use std::{env, thread};
use xtask::compile;
use xtask::process::{self, Priority};
use xtask::workspace::Workspace;

/// A binary of this package, with the dependencies that it needs.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Program {
    Server,
    /// The server with the relay for live questions.
    ClassServer,
    OtherTasks,
}

impl Program {
    fn of(arguments: &[OsString]) -> Self {
        let is_serve = arguments.first().is_some_and(|task| task == "serve");
        match (is_serve, has_flag(arguments, "--class")) {
            (true, true) => Program::ClassServer,
            (true, false) => Program::Server,
            (false, _) => Program::OtherTasks,
        }
    }

    fn binary(self) -> &'static str {
        match self {
            Program::Server | Program::ClassServer => "xtask-serve",
            Program::OtherTasks => "xtask-tasks",
        }
    }

    fn cargo(self, workspace: &Workspace, subcommand: &str) -> Command {
        let feature = match self {
            Program::Server => "serve",
            Program::ClassServer => "class",
            Program::OtherTasks => "tasks",
        };
        workspace.cargo(&[subcommand, "--package=xtask", "--bin", self.binary(), "--features", feature])
    }
}

fn main() -> ExitCode {
    process::report(launch(env::args_os().skip(1).collect()))
}

fn launch(mut arguments: Vec<OsString>) -> Result<ExitCode> {
    if arguments == ["help", "serve"] {
        arguments = vec!["serve".into(), "--help".into()];
    }
    let workspace = Workspace::find()?;
    let program = Program::of(&arguments);
    let is_built = workspace.target.join("debug").join(process::executable(program.binary())).exists();
    let asks_for_help = has_flag(&arguments, "--help") || has_flag(&arguments, "-h");
    if !is_built && (program == Program::OtherTasks || asks_for_help) {
        eprintln!("Building the task runner. That takes about a minute on two cores, the first time only.");
    } else if !is_built {
        build_page_and_server(&workspace, program, has_flag(&arguments, "--release"))?;
    }
    // Paths among the arguments are relative to the caller's folder.
    process::hand_over(program.cargo(&workspace, "run").current_dir(".").arg("--").args(arguments))
}

fn has_flag(arguments: &[OsString], flag: &str) -> bool {
    arguments.iter().any(|argument| argument == flag)
}

/// Compiling the library keeps only one core busy, so the server is built in the time that the page leaves.
fn build_page_and_server(workspace: &Workspace, server: Program, is_release: bool) -> Result<()> {
    let (profile, minutes) = if is_release { (Profile::Web, 12) } else { (Profile::Quick, 5) };
    println!(
        "Building the page and its server. That takes about {minutes} minutes on two cores, the first time only."
    );
    let mut build_server = process::with_low_priority(server.cargo(workspace, "build"));
    thread::scope(|scope| {
        let server = scope.spawn(|| process::run(build_server.arg("--quiet")));
        compile::page(workspace, profile, Priority::Foreground)?;
        println!("The page is compiled. Finishing the server…");
        server.join().expect("running Cargo does not panic")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_class_needs_the_relay() {
        for (line, program) in [
            ("serve --port 0", Program::Server),
            ("serve --no-open --class", Program::ClassServer),
            ("test serve", Program::OtherTasks),
            ("", Program::OtherTasks),
        ] {
            let arguments: Vec<OsString> = line.split_whitespace().map(OsString::from).collect();
            assert_eq!(Program::of(&arguments), program, "{line}");
        }
    }
}
