//! `WebDriver` processes: chromedriver for Chromium, geckodriver for Firefox, `WebKitWebDriver` for `WebKit`.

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
use serde_json::{Value, json};
use tempfile::TempDir;

/// The browsers that the page is tested in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Browser {
    /// Chromium or Chrome.
    Chromium,
    /// Firefox.
    Firefox,
    /// `WebKit`, as Debian packages it; on Linux only. What Safari is made of.
    WebKit,
}

impl Browser {
    /// The browser that `PAXOSCOPE_BROWSER` names; Chromium if it is unset.
    pub fn from_environment() -> Result<Self> {
        match env::var("PAXOSCOPE_BROWSER").as_deref() {
            Ok("chromium") | Err(env::VarError::NotPresent) => Ok(Self::Chromium),
            Ok("firefox") => Ok(Self::Firefox),
            Ok("webkit") => Ok(Self::WebKit),
            other => bail!("PAXOSCOPE_BROWSER is {other:?}; it can be chromium, firefox or webkit"),
        }
    }

    /// What is asked of the driver for a new session. Only Chromium takes more arguments.
    pub(crate) fn capabilities(self, profile: &TempDir, more: &[&str]) -> Value {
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
        let time_limits = json!({ "pageLoad": 30_000, "script": 30_000 });
        match self {
            Self::Chromium => {
                let profile = format!("--user-data-dir={}", profile.path().join("profile").display());
                let mut arguments: Vec<&str> = [&ALWAYS, more, &[&profile]].concat();
                // Chromium refuses to use its sandbox as root.
                let is_root = Command::new("id").arg("-u").output().is_ok_and(|id| id.stdout == b"0\n");
                arguments.extend(is_root.then_some("--no-sandbox"));
                json!({
                    "timeouts": time_limits,
                    "goog:loggingPrefs": { "browser": "ALL", "performance": "ALL" },
                    "goog:chromeOptions": { "args": arguments },
                })
            }
            Self::Firefox => {
                let mut options = json!({
                    "args": ["-headless"],
                    "prefs": {
                        // No experiments: they change what is tested, and complain when they cannot be fetched.
                        "app.normandy.enabled": false,
                        "app.shield.optoutstudies.enabled": false,
                        // What the page sends to its console goes to the driver's output.
                        "devtools.console.stdout.content": true,
                        "devtools.console.stdout.chrome": false,
                    },
                });
                if let Some(binary) = env::var_os("PAXOSCOPE_FIREFOX") {
                    options["binary"] = binary.to_string_lossy().into();
                }
                json!({ "timeouts": time_limits, "moz:firefoxOptions": options })
            }
            // The driver finds the browser that it came with.
            Self::WebKit => json!({ "timeouts": time_limits }),
        }
    }

    fn command(self) -> Command {
        let named =
            |variable, otherwise: &str| env::var_os(variable).unwrap_or_else(|| OsString::from(otherwise));
        match self {
            Self::Chromium => {
                let mut command = Command::new(named("PAXOSCOPE_CHROMEDRIVER", "chromedriver"));
                command.arg("--port=0");
                command
            }
            Self::Firefox => {
                let mut command = Command::new(named("PAXOSCOPE_GECKODRIVER", "geckodriver"));
                // System access lets a session emulate dark mode; Firefox has no other way for it.
                command.args(["--port", "0", "--websocket-port", "0", "--allow-system-access"]);
                command
            }
            Self::WebKit => {
                let mut command = Command::new("sh");
                command.args(["-c", ON_A_SCREEN, "webkit"]);
                command
            }
        }
    }

    /// The port in a line that the driver prints when it is ready.
    fn port_in(self, line: &str) -> Option<u16> {
        let (_, rest) = match self {
            Self::Chromium => line.split_once("started successfully on port ")?,
            Self::Firefox | Self::WebKit => line.split_once("Listening on 127.0.0.1:")?,
        };
        rest.trim_end().trim_end_matches('.').parse().ok()
    }
}

/// `WebKit` needs a screen, so it gets one that nobody sees. Its driver wants to be told a port; if that is taken, it ends,
/// and the next try has another.
const ON_A_SCREEN: &str = r#"
    Xvfb -displayfd 5 -screen 0 1920x1200x24 -nolisten tcp 5>"$TMPDIR/screen" &
    until [ -s "$TMPDIR/screen" ]; do sleep 0.1; done
    port=$((20000 + $$ % 12000))
    echo "Listening on 127.0.0.1:$port"
    exec env DISPLAY=":$(cat "$TMPDIR/screen")" WebKitWebDriver --port="$port"
"#;

/// Starts a program, given after the folder that it writes to, and waits until the standard input ends. Then it ends all
/// that came of the program: the browser, whose id the first line may say, and whatever is in this group of processes.
/// So nothing outlives this process, however it ends.
const GUARDED: &str = r#"
    "$@" & program=$!
    read -r browser
    while read -r line; do :; done
    kill -KILL $browser $program
    sleep 0.2
    rm -rf "$0"
    kill -KILL 0
"#;

/// A running driver. It and its browser end when this is dropped, also while a test panics, and with this process.
pub(crate) struct Driver {
    /// Where it listens.
    pub port: u16,
    /// The lines that it and its browser have printed.
    pub lines: Arc<Mutex<Vec<String>>>,
    process: Child,
    session: Option<RunningSession>,
    /// Holds everything that driver and browser write; removed at the end.
    pub folder: TempDir,
}

struct RunningSession {
    id: String,
    browser_process: Option<u64>,
}

impl Driver {
    /// Starts a driver on a free port. Between finding one that is free and taking it, somebody else may have taken it:
    /// then the driver ends, and another is started.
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
        follow(process.stderr.take(), &lines, |_| ());
        follow(process.stdout.take(), &lines, move |line| {
            if let Some(port) = browser.port_in(line) {
                port_sender.send(port).ok();
            }
        });
        // From here on dropping `driver` ends the process.
        let mut driver = Self { port: 0, lines, process, session: None, folder };
        driver.port = wait_for_port(&port, &driver)?;
        driver.wait_until_it_listens()?;
        Ok(driver)
    }

    /// `WebKit`'s is told its port, and listens a moment later.
    fn wait_until_it_listens(&mut self) -> Result<()> {
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, self.port));
        for _ in 0..300 {
            if TcpStream::connect_timeout(&address, Duration::from_secs(1)).is_ok() {
                return Ok(());
            }
            thread::sleep(Duration::from_millis(100));
        }
        bail!("the driver does not listen on port {}", self.port)
    }

    /// Remembers the session, so that it can be ended.
    pub(crate) fn started_session(&mut self, id: String, browser_process: Option<u64>) {
        if let (Some(input), Some(process)) = (&mut self.process.stdin, browser_process) {
            writeln!(input, "{process}").ok();
        }
        self.session = Some(RunningSession { id, browser_process });
    }

    /// Where it listens, and the session that it has.
    pub(crate) fn address(&self) -> (String, Option<&str>) {
        let id = self.session.as_ref().map(|session| session.id.as_str());
        (format!("http://127.0.0.1:{}", self.port), id)
    }

    /// The process of the browser, if the driver tells.
    pub(crate) fn browser_process(&self) -> Option<u64> {
        self.session.as_ref().and_then(|session| session.browser_process)
    }

    /// Asks the driver to end the session; without the async runtime, which may be gone already.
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
            end_process(browser);
        }
        drop(self.process.stdin.take());
        if cfg!(not(unix)) {
            self.process.kill().ok();
        }
        self.process.wait().ok();
    }
}

/// A command that does not outlive this process, and leaves nothing in the folder that it writes to.
#[cfg(unix)]
fn guarded(command: &Command, folder: &Path) -> Command {
    let mut guarded = Command::new("sh");
    guarded.args(["-c", GUARDED]).arg(folder).arg(command.get_program()).args(command.get_args());
    // A group of their own, which Ctrl+C does not reach: the end of this process does.
    std::os::unix::process::CommandExt::process_group(&mut guarded, 0);
    guarded
}

/// Windows has no shell for it.
#[cfg(not(unix))]
fn guarded(command: &Command, _: &Path) -> Command {
    let mut plain = Command::new(command.get_program());
    plain.args(command.get_args());
    plain
}

fn end_process(id: u64) {
    let mut command = if cfg!(windows) { Command::new("taskkill") } else { Command::new("kill") };
    let id = id.to_string();
    let arguments: &[&str] = if cfg!(windows) { &["/F", "/T", "/PID", &id] } else { &["-KILL", &id] };
    command.args(arguments).stdout(Stdio::null()).stderr(Stdio::null()).status().ok();
}

fn wait_for_port(port: &Receiver<u16>, driver: &Driver) -> Result<u16> {
    port.recv_timeout(Duration::from_secs(30)).ok().with_context(|| {
        let lines = driver.lines.lock().map(|lines| lines.join("\n")).unwrap_or_default();
        format!("the driver did not say where it listens; it said:\n{lines}")
    })
}

/// Keeps what a driver prints; a pipe that nobody empties would block it.
fn follow(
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
    fn port_is_read_from_what_the_driver_prints() {
        let chromium = "ChromeDriver was started successfully on port 40213.";
        assert_eq!(Browser::Chromium.port_in(chromium), Some(40213));
        let firefox = "1763708000000\tgeckodriver\tINFO\tListening on 127.0.0.1:4444";
        assert_eq!(Browser::Firefox.port_in(firefox), Some(4444));
        assert_eq!(Browser::Firefox.port_in(chromium), None);
    }
}
