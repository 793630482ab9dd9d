//! The launcher behind `cargo xtask`. It compiles in seconds, and then builds only the program that the task needs.

use anyhow::{Context, Result};
use std::ffi::OsString;
use std::net::{Ipv4Addr, TcpListener};
use std::process::{Command, ExitCode};
use std::{env, thread};
use xtask::compile;
use xtask::process::{self, Priority};
use xtask::serve_options::{Builds, ServeOptions};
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
    // With an address to validate, the server starts first and then compiles the page.
    if !server.is_built(workspace) && !options.has_address() {
        ensure_port_is_free(options.port)?;
        build_page_and_server(workspace, server, options.builds)?;
    }
    process::hand_over(&mut server.command(workspace, flags))
}

fn ensure_port_is_free(port: u16) -> Result<()> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port));
    listener.map(drop).with_context(|| format!("cannot use port {port} (choose another with --port)"))
}

/// The crates form a chain, which often keeps only one core busy. The server is built in the time that the page leaves.
fn build_page_and_server(workspace: &Workspace, server: Program, builds: Builds) -> Result<()> {
    let minutes = if builds == Builds::Optimized { 10 } else { 4 };
    println!(
        "Building the page and its server. That takes about {minutes} minutes on two cores, the first time only."
    );
    compile::wasm_target(workspace)?;
    let mut build_server = process::with_low_priority(server.cargo(workspace, "build"));
    thread::scope(|scope| {
        let server = scope.spawn(|| process::run(build_server.arg("--quiet")));
        compile::modules(workspace, builds.first_profile(), builds.first_programs(), Priority::Foreground)?;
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
