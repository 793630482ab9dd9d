//! The launcher behind `cargo xtask`. It compiles in seconds, and then builds only the program that the task needs.

use anyhow::{Context, Result};
use paxoscope_compile::{Profile, TARGET};
use std::ffi::OsString;
use std::net::{Ipv4Addr, TcpListener};
use std::process::{Command, ExitCode};
use std::{env, thread};
use xtask::compile;
use xtask::process::{self, Priority};
use xtask::serve_options::{Builds, HAS_STARTER, ServeOptions};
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

    /// Returns the command that builds the program if necessary, and runs it.
    fn command(self, workspace: &Workspace, arguments: &[OsString]) -> Command {
        if !self.is_built(workspace) {
            eprintln!(
                "Building the task runner. That takes up to two minutes on two cores, the first time only."
            );
        }
        let mut command = self.cargo(workspace, "run");
        // Paths among the arguments are relative to the caller's folder.
        command.current_dir(".").arg("--").args(arguments);
        command
    }
}

fn main() -> ExitCode {
    let arguments: Vec<OsString> = env::args_os().skip(1).collect();
    process::report(launch(&arguments))
}

fn launch(arguments: &[OsString]) -> Result<ExitCode> {
    let workspace = Workspace::find()?;
    match arguments {
        [task, flags @ ..] if task == "serve" => serve(&workspace, flags),
        _ if arguments == ["help", "serve"] => serve(&workspace, &["--help".into()]),
        _ => process::hand_over(&mut Program::OtherTasks.command(&workspace, arguments)),
    }
}

fn serve(workspace: &Workspace, flags: &[OsString]) -> Result<ExitCode> {
    let options = ServeOptions::parse_or_exit(flags);
    let server = if options.class { Program::ClassServer } else { Program::Server };
    let mut profile = options.builds.first_profile();
    // With an address to validate, the server starts first and then compiles the page.
    if !server.is_built(workspace) && !options.has_address() {
        ensure_port_is_free(options.port)?;
        // The tests may have compiled the whole page already.
        if options.builds == Builds::QuickThenOptimized
            && !workspace.target.join(TARGET).join("quick").exists()
        {
            profile = Profile::Starter;
        }
        build_page_and_server(workspace, server, profile)?;
    }
    let starter = (profile == Profile::Starter).then_some((HAS_STARTER, "1"));
    process::hand_over(server.command(workspace, flags).envs(starter))
}

fn ensure_port_is_free(port: u16) -> Result<()> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port));
    listener.map(drop).with_context(|| format!("cannot use port {port} (choose another with --port)"))
}

/// Compiling the library keeps only one core busy, so the server is built in the time that the page leaves.
fn build_page_and_server(workspace: &Workspace, server: Program, profile: Profile) -> Result<()> {
    let minutes = if profile == Profile::Web { 10 } else { 3 };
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
    fn busy_port_is_reported() -> Result<()> {
        let taken = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let result = ensure_port_is_free(taken.local_addr()?.port());
        assert!(result.is_err_and(|error| error.to_string().contains("--port")));
        ensure_port_is_free(0)
    }
}
