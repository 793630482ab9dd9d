//! `WebDriver` processes: chromedriver for Chromium, geckodriver for Firefox, `WebKitWebDriver` for `WebKit`.
//!
//! `WebKit`'s driver has these limits:
//!
//! - It gives no access to the console, so the test server injects a script that records errors.
//! - It reports only the current page's requests, and its errors have a code but no message.
//! - It cannot emulate colour preferences or phones, and its windows are at least 447 px wide unless they
//!   have been in full screen.
//! - It returns before the page has rendered, so a test must wait for the expected content.
//! - It sometimes never answers a command. A visit to the page then fails after ten minutes.
//!
//! `NOT_IN_WEBKIT` in `xtask/src/tasks/suite/browser.rs` lists the skipped tests. To run one anyway, use
//! `cargo xtask test --only webkit -- NAME`.

use std::env;
use std::ffi::OsString;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{self, Receiver};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use fantoccini::wd::WindowHandle;
use serde_json::{Value, json};
use tempfile::TempDir;

/// The browsers that the page is tested in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Browser {
    /// Chromium or Chrome.
    Chromium,
    /// Firefox.
    Firefox,
    /// `WebKit`, Safari's engine, as packaged by Debian. Linux only.
    WebKit,
}

impl Browser {
    /// Returns the browser named by `PAXOSCOPE_BROWSER`, or Chromium if the variable is unset.
    pub fn from_environment() -> Result<Self> {
        match env::var("PAXOSCOPE_BROWSER").as_deref() {
            Ok("chromium") | Err(env::VarError::NotPresent) => Ok(Self::Chromium),
            Ok("firefox") => Ok(Self::Firefox),
            Ok("webkit") => Ok(Self::WebKit),
            other => bail!("PAXOSCOPE_BROWSER is {other:?}; it can be chromium, firefox or webkit"),
        }
    }

    /// Returns the capabilities to request for a new session. Only Chromium uses the extra arguments.
    pub(crate) fn capabilities(self, profile: &TempDir, extra: &[&str]) -> Value {
        const ALWAYS: [&str; 8] = [
            "--headless=new",
            "--disable-gpu",
            "--disable-dev-shm-usage",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
        ];
        let timeouts = json!({ "pageLoad": 30_000, "script": 30_000 });
        let downloads = profile.path().to_string_lossy();
        match self {
            Self::Chromium => {
                let profile = format!("--user-data-dir={}", profile.path().join("profile").display());
                let mut arguments: Vec<&str> = [&ALWAYS, extra, &[&profile]].concat();
                // Chromium refuses to use its sandbox as root.
                let is_root = Command::new("id").arg("-u").output().is_ok_and(|id| id.stdout == b"0\n");
                arguments.extend(is_root.then_some("--no-sandbox"));
                let mut capabilities = json!({
                    "timeouts": timeouts,
                    "goog:loggingPrefs": { "browser": "ALL", "performance": "ALL" },
                    "goog:chromeOptions": { "args": arguments, "prefs": { "download.default_directory": downloads } },
                });
                if let Some(shell) = env::var_os("PAXOSCOPE_HEADLESS_SHELL") {
                    capabilities["browserName"] = "chrome-headless-shell".into();
                    capabilities["goog:chromeOptions"]["binary"] = shell.to_string_lossy().into();
                }
                capabilities
            }
            Self::Firefox => {
                const CUSTOM_FOLDER: u8 = 2;
                let mut options = json!({
                    "args": ["-headless"],
                    "prefs": {
                        // Disable experiments: they change the browser under test, and log errors when they cannot be
                        // fetched.
                        "app.normandy.enabled": false,
                        "app.shield.optoutstudies.enabled": false,
                        // Forward the page's console to the driver's output.
                        "devtools.console.stdout.content": true,
                        "devtools.console.stdout.chrome": false,
                        "browser.download.folderList": CUSTOM_FOLDER,
                        "browser.download.dir": downloads,
                    },
                });
                if let Some(binary) = env::var_os("PAXOSCOPE_FIREFOX") {
                    options["binary"] = binary.to_string_lossy().into();
                }
                json!({ "timeouts": timeouts, "moz:firefoxOptions": options })
            }
            // The driver locates its bundled browser.
            Self::WebKit => json!({ "timeouts": timeouts }),
        }
    }

    fn command(self) -> Command {
        let executable =
            |variable, fallback: &str| env::var_os(variable).unwrap_or_else(|| OsString::from(fallback));
        match self {
            Self::Chromium => {
                let mut command = Command::new(executable("PAXOSCOPE_CHROMEDRIVER", "chromedriver"));
                command.arg("--port=0");
                command
            }
            Self::Firefox => {
                let mut command = Command::new(executable("PAXOSCOPE_GECKODRIVER", "geckodriver"));
                // Firefox can only emulate dark mode with system access.
                command.args(["--port", "0", "--websocket-port", "0", "--allow-system-access"]);
                command
            }
            Self::WebKit => {
                let mut command = Command::new("sh");
                command.args(["-c", WEBKIT_SCRIPT, "webkit"]);
                command
            }
        }
    }

    /// Parses the port from the line that the driver prints when it is ready.
    fn parse_port(self, line: &str) -> Option<u16> {
        let (_, rest) = match self {
            Self::Chromium => line.split_once("started successfully on port ")?,
            Self::Firefox | Self::WebKit => line.split_once("Listening on 127.0.0.1:")?,
        };
        rest.trim_end().trim_end_matches('.').parse().ok()
    }
}

/// Starts `WebKit`'s driver on a virtual display. The driver needs an explicit port. If that port is taken, the driver
/// exits and the next attempt picks another.
const WEBKIT_SCRIPT: &str = r#"
    Xvfb -displayfd 5 -screen 0 1920x1200x24 -nolisten tcp 5>"$TMPDIR/screen" &
    until [ -s "$TMPDIR/screen" ]; do sleep 0.1; done
    port=$((20000 + $$ % 12000))
    echo "Listening on 127.0.0.1:$port"
    exec env DISPLAY=":$(cat "$TMPDIR/screen")" WebKitWebDriver --port="$port"
"#;

/// Runs a program, given after its temporary folder, until standard input closes. Then kills the program, the browser
/// (whose process ID may be the first line of input) and the rest of the process group. Nothing therefore outlives this
/// process, however it exits.
#[cfg(unix)]
const WATCHDOG_SCRIPT: &str = r#"
    "$@" & program=$!
    read -r browser
    while read -r line; do :; done
    kill -KILL $browser $program
    sleep 0.2
    rm -rf "$0"
    kill -KILL 0
"#;

/// A running driver. The driver and its browser are killed when this is dropped, even during a panic, or when this
/// process exits.
pub(crate) struct Driver {
    /// The port that the driver listens on.
    pub port: u16,
    /// The output of the driver and its browser.
    pub lines: Arc<Mutex<Vec<String>>>,
    /// The tab that holds the compiled modules between tests (see [`crate::warm`]).
    pub module_tab: Option<WindowHandle>,
    process: Child,
    session: Option<RunningSession>,
    /// The temporary folder of the driver and its browser, removed on drop.
    pub folder: TempDir,
}

struct RunningSession {
    id: String,
    browser_process: Option<u64>,
}

impl Driver {
    /// Starts a driver on a free port. Retries if the driver exits because another process took the port first.
    pub(crate) fn start(browser: Browser) -> Result<Self> {
        const TRIES: usize = 4;
        (1..TRIES).find_map(|_| Self::start_once(browser).ok()).map_or_else(|| Self::start_once(browser), Ok)
    }

    fn start_once(browser: Browser) -> Result<Self> {
        let folder = tempfile::Builder::new().prefix("paxoscope-browser-").tempdir()?;
        let mut command = guarded(&browser.command(), folder.path());
        for variable in ["TMPDIR", "TEMP", "TMP"] {
            command.env(variable, folder.path());
        }
        let process = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
        let mut process = process.with_context(|| {
            format!(
                "cannot start {}; `cargo xtask test` installs it",
                command.get_program().to_string_lossy()
            )
        })?;
        let lines = Arc::default();
        let (port_sender, port) = mpsc::channel();
        collect_output(process.stderr.take(), &lines, |_| ());
        collect_output(process.stdout.take(), &lines, move |line| {
            if let Some(port) = browser.parse_port(line) {
                port_sender.send(port).ok();
            }
        });
        // From here on dropping `driver` ends the process.
        let mut driver = Self { port: 0, lines, module_tab: None, process, session: None, folder };
        driver.port = wait_for_port(&port, &driver)?;
        driver.wait_until_listening()?;
        Ok(driver)
    }

    /// Waits until the port accepts connections. `WebKit`'s port is printed shortly before its driver binds it.
    fn wait_until_listening(&mut self) -> Result<()> {
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, self.port));
        for _ in 0..300 {
            if TcpStream::connect_timeout(&address, Duration::from_secs(1)).is_ok() {
                return Ok(());
            }
            thread::sleep(Duration::from_millis(100));
        }
        bail!("the driver is not listening on port {}", self.port)
    }

    /// Records the session, so that it can be ended on drop.
    pub(crate) fn set_session(&mut self, id: String, browser_process: Option<u64>) {
        if let (Some(input), Some(process)) = (&mut self.process.stdin, browser_process) {
            writeln!(input, "{process}").ok();
        }
        self.session = Some(RunningSession { id, browser_process });
    }

    /// Returns the driver's URL and its session ID, if any.
    pub(crate) fn address(&self) -> (String, Option<&str>) {
        let id = self.session.as_ref().map(|session| session.id.as_str());
        (format!("http://127.0.0.1:{}", self.port), id)
    }

    /// The browser's process ID, if the driver reports it.
    pub(crate) fn browser_process(&self) -> Option<u64> {
        self.session.as_ref().and_then(|session| session.browser_process)
    }

    /// Asks the driver to end the session. Uses blocking I/O, because the async runtime may already have shut down.
    fn end_session(&self, id: &str) -> std::io::Result<bool> {
        let limit = Duration::from_secs(5);
        let mut stream =
            TcpStream::connect_timeout(&SocketAddr::from((Ipv4Addr::LOCALHOST, self.port)), limit)?;
        stream.set_read_timeout(Some(limit))?;
        let host = format!("127.0.0.1:{}", self.port);
        write!(stream, "DELETE /session/{id} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n")?;
        let mut status = [0; 12];
        stream.read_exact(&mut status)?;
        Ok(status.ends_with(b" 200"))
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        if let Some(session) = self.session.take()
            && !self.end_session(&session.id).unwrap_or(false)
            && let Some(browser) = session.browser_process
        {
            kill_process(browser);
        }
        drop(self.process.stdin.take());
        if cfg!(not(unix)) {
            self.process.kill().ok();
        }
        self.process.wait().ok();
    }
}

/// Wraps a command so that it does not outlive this process and its temporary folder is removed.
#[cfg(unix)]
fn guarded(command: &Command, folder: &Path) -> Command {
    let mut guarded = Command::new("sh");
    guarded.args(["-c", WATCHDOG_SCRIPT]).arg(folder).arg(command.get_program()).args(command.get_args());
    // A separate process group does not receive Ctrl+C, so the script survives to clean up when this process exits.
    std::os::unix::process::CommandExt::process_group(&mut guarded, 0);
    guarded
}

/// Returns the command unwrapped, because Windows has no POSIX shell.
#[cfg(not(unix))]
fn guarded(command: &Command, _: &Path) -> Command {
    let mut plain = Command::new(command.get_program());
    plain.args(command.get_args());
    plain
}

fn kill_process(id: u64) {
    let mut command = if cfg!(windows) { Command::new("taskkill") } else { Command::new("kill") };
    let id = id.to_string();
    let arguments: &[&str] = if cfg!(windows) { &["/F", "/T", "/PID", &id] } else { &["-KILL", &id] };
    command.args(arguments).stdout(Stdio::null()).stderr(Stdio::null()).status().ok();
}

fn wait_for_port(port: &Receiver<u16>, driver: &Driver) -> Result<u16> {
    port.recv_timeout(Duration::from_secs(30)).ok().with_context(|| {
        let lines = driver.lines.lock().map_or_default(|lines| lines.join("\n"));
        format!("the driver did not report its port; its output was:\n{lines}")
    })
}

/// Collects a driver's output on a background thread. An unread pipe would block the driver.
fn collect_output(
    pipe: Option<impl Read + Send + 'static>,
    lines: &Arc<Mutex<Vec<String>>>,
    mut on_line: impl FnMut(&str) + Send + 'static,
) {
    let lines = Arc::clone(lines);
    let Some(pipe) = pipe else { return };
    thread::spawn(move || {
        for line in BufReader::new(pipe).split(b'\n').map_while(Result::ok) {
            let line = String::from_utf8_lossy(&line).trim_end().to_owned();
            on_line(&line);
            if let Ok(mut lines) = lines.lock() {
                lines.push(line);
            }
        }
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn port_is_parsed_from_driver_output() {
        let chromium = "ChromeDriver was started successfully on port 40213.";
        assert_eq!(Browser::Chromium.parse_port(chromium), Some(40213));
        let firefox = "1763708000000\tgeckodriver\tINFO\tListening on 127.0.0.1:4444";
        assert_eq!(Browser::Firefox.parse_port(firefox), Some(4444));
        assert_eq!(Browser::Firefox.parse_port(chromium), None);
    }
}
