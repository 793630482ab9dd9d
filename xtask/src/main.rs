//! The launcher behind `cargo xtask`. It compiles in seconds, and then builds only the program that the task needs.

use anyhow::Result;
use paxoscope_compile::Profile;
use std::ffi::OsString;
use std::net::{Ipv4Addr, TcpListener};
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

    fn is_built(self, workspace: &Workspace) -> bool {
        let folder = if self == Program::Server { "server" } else { "debug" };
        workspace.target.join(folder).join(process::executable(self.binary())).exists()
    }

    fn cargo(self, workspace: &Workspace, subcommand: &str) -> Command {
        let settings: &[&str] = match self {
            Program::Server => &["--features=serve", "--profile=server"],
            // In `dev`, the compressor is optimized, and a panic ends one request instead of the class.
            Program::ClassServer => &["--features=class"],
            Program::OtherTasks => &["--features=tasks"],
        };
        let mut command = workspace.cargo(&[subcommand, "--package=xtask", "--bin", self.binary()]);
        command.args(settings);
        command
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
    if !program.is_built(&workspace) {
        if is_sure_to_serve(&arguments) {
            build_page_and_server(&workspace, program, has_flag(&arguments, "--release"))?;
        } else {
            eprintln!(
                "Building the task runner. That takes up to two minutes on two cores, the first time only."
            );
        }
    }
    // Paths among the arguments are relative to the caller's folder.
    process::hand_over(program.cargo(&workspace, "run").current_dir(".").arg("--").args(arguments))
}

fn has_flag(arguments: &[OsString], flag: &str) -> bool {
    arguments.iter().any(|argument| argument == flag)
}

/// Whether this is an everyday `serve` command with a free port. For any other, the server is built first, so that it
/// can report a mistake before the page is compiled.
fn is_sure_to_serve(arguments: &[OsString]) -> bool {
    let line = arguments.join(" ".as_ref());
    let line = line.to_string_lossy();
    let mut words = line.split([' ', '=']);
    let mut port = Some(8080);
    while let Some(word) = words.next() {
        match word {
            "--port" => port = words.next().and_then(|number| number.parse().ok()),
            "--quick" if has_flag(arguments, "--release") => return false,
            "serve" | "--no-open" | "--poll" | "--class" | "--quick" | "--release" => {}
            _ => return false,
        }
    }
    line.starts_with("serve")
        && port.is_some_and(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok())
}

/// Compiling the library keeps only one core busy, so the server is built in the time that the page leaves.
fn build_page_and_server(workspace: &Workspace, server: Program, is_release: bool) -> Result<()> {
    let (profile, minutes) = if is_release { (Profile::Web, 12) } else { (Profile::Quick, 5) };
    println!(
        "Building the page and its server. That takes about {minutes} minutes on two cores, the first time only."
    );
    compile::wasm_target(workspace)?;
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
            assert_eq!(Program::of(&arguments(line)), program, "{line}");
        }
    }

    #[test]
    fn page_is_not_compiled_before_a_mistake_is_reported() -> Result<()> {
        let taken = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let busy_port = format!("--port {}", taken.local_addr()?.port());
        for rest in ["--help", "--prot 1", "--quick --release", "--host ::1", "--port x", &busy_port] {
            assert!(!is_sure_to_serve(&arguments(&format!("serve --port 0 {rest}"))), "{rest}");
        }
        assert!(is_sure_to_serve(&arguments("serve --port=0 --no-open --quick")));
        Ok(())
    }

    fn arguments(line: &str) -> Vec<OsString> {
        line.split_whitespace().map(OsString::from).collect()
    }
}
