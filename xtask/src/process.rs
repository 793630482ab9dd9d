//! Runs other programs.

use std::env;
use std::ffi::OsStr;
use std::io::{self, BufRead, BufReader, Read};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitCode, ExitStatus, Stdio};

use anyhow::{Context, Result, bail};

/// Runs a command with its output shown, and fails when it fails.
pub fn run(command: &mut Command) -> Result<()> {
    let shown = shown(command);
    let status = command.status().with_context(|| format!("cannot start `{shown}`"))?;
    succeeded(&shown, status)
}

/// Like [`run`], but also passes each line of output to a callback.
pub fn run_with_lines(command: &mut Command, on_line: impl FnMut(&str)) -> Result<()> {
    Running::start(command)?.finish(on_line)
}

/// A program whose standard output waits in a pipe until it is read. Dropping this ends the program.
pub struct Running {
    shown: String,
    program: Child,
}

impl Running {
    pub fn start(command: &mut Command) -> Result<Self> {
        let shown = shown(command);
        let program = command.stdout(Stdio::piped()).spawn();
        let program = program.with_context(|| format!("cannot start `{shown}`"))?;
        Ok(Running { shown, program })
    }

    /// Prints the output, passes each line to a callback, and fails when the program fails.
    pub fn finish(mut self, on_line: impl FnMut(&str)) -> Result<()> {
        if let Some(output) = self.program.stdout.take() {
            show(output, on_line);
        }
        succeeded(&self.shown, self.program.wait()?)
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        self.program.kill().ok();
        self.program.wait().ok();
    }
}

/// Prints a program's output, and passes each line to a callback.
pub fn show(output: impl Read, mut on_line: impl FnMut(&str)) {
    for line in BufReader::new(output).split(b'\n').map_while(Result::ok) {
        let line = String::from_utf8_lossy(&line);
        println!("{line}");
        on_line(line.trim_end());
    }
}

/// How a build shares the machine and the terminal.
#[derive(Clone, Copy, PartialEq)]
pub enum Priority {
    Foreground,
    /// It yields to other programs, and shows no progress.
    Background,
}

/// Makes a command yield the processor to other programs, on systems that have `nice`.
pub fn with_low_priority(command: Command) -> Command {
    /// This leaves it a twentieth of a busy core. With less, it would hardly advance on a loaded machine.
    const NICENESS: &str = "13";
    let Some(nice) = on_path("nice").filter(|_| cfg!(unix)) else { return command };
    let mut wrapper = Command::new(nice);
    wrapper.args(["-n", NICENESS]).arg(command.get_program()).args(command.get_args());
    wrapper.envs(command.get_envs().filter_map(|(name, value)| Some((name, value?))));
    wrapper.current_dir(command.get_current_dir().unwrap_or(Path::new(".")));
    wrapper
}

/// Lets a command take this program's place. On Unix it replaces the process, so that signals reach it.
pub fn hand_over(command: &mut Command) -> Result<ExitCode> {
    #[cfg(unix)]
    let status: io::Result<ExitStatus> = Err(std::os::unix::process::CommandExt::exec(command));
    #[cfg(not(unix))]
    let status: io::Result<ExitStatus> = command.status();
    let status = status.with_context(|| format!("cannot start `{}`", shown(command)))?;
    Ok(status.code().and_then(|code| u8::try_from(code).ok()).map_or(ExitCode::FAILURE, ExitCode::from))
}

/// Prints a program's error, if it has one, and returns its exit code.
pub fn report(result: Result<ExitCode>) -> ExitCode {
    result.unwrap_or_else(|error| {
        eprintln!("\nerror: {error:#}");
        ExitCode::FAILURE
    })
}

/// Turns the failure of the command `shown` into an error.
pub fn succeeded(shown: &str, status: ExitStatus) -> Result<()> {
    if !status.success() {
        bail!("`{shown}` failed ({status})");
    }
    Ok(())
}

/// Whether a command, run silently, succeeds.
pub fn succeeds(command: &mut Command) -> bool {
    command
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .status()
        .is_ok_and(|s| s.success())
}

/// Returns a command's standard output, if it runs and succeeds.
pub fn output(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Finds a program on `PATH`. An absolute path is returned if it exists.
pub fn on_path(name: &str) -> Option<PathBuf> {
    let file = if Path::new(name).extension().is_some() { name.to_owned() } else { executable(name) };
    env::split_paths(&env::var_os("PATH")?).map(|folder| folder.join(&file)).find(|path| path.is_file())
}

/// A program's file name on this system.
pub fn executable(name: &str) -> String {
    format!("{name}{}", env::consts::EXE_SUFFIX)
}

fn shown(command: &Command) -> String {
    let name = Path::new(command.get_program()).file_stem().unwrap_or(OsStr::new("?"));
    let words = std::iter::once(name).chain(command.get_args());
    words.map(OsStr::to_string_lossy).collect::<Vec<_>>().join(" ")
}

/// Whether this process runs as root.
pub fn is_root() -> bool {
    output(Command::new("id").arg("-u")).is_some_and(|id| id.trim() == "0")
}
