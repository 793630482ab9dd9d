//! Runs other programs.

use std::env;
use std::ffi::OsStr;
use std::fs::File;
use std::io::{BufRead, BufReader, Read, Seek as _};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};

use anyhow::{Context, Result, bail};

/// Runs a command with its output shown, and fails when it fails.
pub fn run(command: &mut Command) -> Result<()> {
    let shown = shown(command);
    let status = command.status().with_context(|| format!("cannot start `{shown}`"))?;
    succeeded(&shown, status)
}

/// Like [`run`], but also passes each line of output to a callback.
pub fn run_with_lines(command: &mut Command, on_line: impl FnMut(&str)) -> Result<()> {
    let shown = shown(command);
    let program = command.stdout(Stdio::piped()).spawn();
    let mut program = program.with_context(|| format!("cannot start `{shown}`"))?;
    if let Some(output) = program.stdout.take() {
        show(output, on_line);
    }
    succeeded(&shown, program.wait()?)
}

fn show(output: impl Read, mut on_line: impl FnMut(&str)) {
    for line in BufReader::new(output).split(b'\n').map_while(Result::ok) {
        let line = String::from_utf8_lossy(&line);
        println!("{line}");
        on_line(line.trim_end());
    }
}

/// A running command whose output is kept for later.
pub struct Background {
    shown: String,
    program: Child,
    output: File,
}

impl Background {
    pub fn start(command: &mut Command) -> Result<Self> {
        let (shown, output) = (shown(command), tempfile::tempfile()?);
        let program = command.stdout(output.try_clone()?).stderr(output.try_clone()?).spawn();
        Ok(Background { program: program.with_context(|| format!("cannot start `{shown}`"))?, shown, output })
    }

    /// Waits for the command, and then behaves like [`run_with_lines`].
    pub fn finish(mut self, on_line: impl FnMut(&str)) -> Result<()> {
        let status = self.program.wait()?;
        self.output.rewind()?;
        show(&self.output, on_line);
        succeeded(&self.shown, status)
    }
}

fn succeeded(shown: &str, status: ExitStatus) -> Result<()> {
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
