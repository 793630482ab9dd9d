//! The page's console errors and network requests.

use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::server::is_from_earlier_test;
use crate::session::TIMEOUT;
use crate::{Browser, Session};

/// A script that records errors, which the server injects at the start of the page because `WebKit`'s driver gives no
/// access to the console. It ignores the `ResizeObserver` loop notice, which only reports a notification deferred to
/// the next frame and appears in no browser's console.
pub(crate) const RECORD_ERRORS: &str = "<script>{
    const errors = window.paxoscopeErrors = [];
    const tell = console.error;
    console.error = (...what) => { errors.push(what.join(' ')); tell.apply(console, what); };
    addEventListener('error', event => {
        if (event.message?.startsWith('ResizeObserver loop')) return;
        errors.push(event.message ?? `cannot load ${event.target.outerHTML}`);
    }, true);
    addEventListener('unhandledrejection', event => errors.push(String(event.reason)));
}</script>";

const WEBKIT_REQUESTS: &str = "(() => {
    const names = performance.getEntriesByType('resource').map(entry => entry.name);
    performance.clearResourceTimings();
    return names;
})()";

impl Session {
    /// Clears the settings, errors and requests left by the previous session.
    pub(crate) async fn reset(&self) -> Result<()> {
        match self.browser {
            // A tab opened by the driver does not have the focus.
            Browser::Chromium => drop(self.devtools("Page.bringToFront", json!({})).await?),
            Browser::Firefox => self.reset_firefox_preferences().await?,
            Browser::WebKit => {}
        }
        self.console_errors().await?;
        self.requests_outside("").await?;
        Ok(())
    }

    /// Returns the errors since the last call: uncaught exceptions, rejected promises and `console.error` calls. In
    /// Chromium this includes the page's warnings.
    pub async fn console_errors(&self) -> Result<Vec<String>> {
        let errors = match self.browser {
            Browser::Chromium => self.chromium_errors().await,
            Browser::Firefox => self.firefox_errors().await,
            Browser::WebKit => self.recorded("window.paxoscopeErrors?.splice(0) ?? []").await,
        }?;
        Ok(errors.into_iter().filter(|error| !is_from_earlier_test(error)).collect())
    }

    /// Evaluates an expression that yields a list of strings recorded in the page.
    async fn recorded(&self, expression: &str) -> Result<Vec<String>> {
        let recorded = self.evaluate(expression).await?;
        Ok(recorded.as_array().context("the recorded entries are not a list")?.iter().map(text).collect())
    }

    async fn chromium_errors(&self) -> Result<Vec<String>> {
        let entries = self.post("se/log", json!({ "type": "browser" })).await?;
        let entries = entries.as_array().context("the log is not a list")?;
        let is_ours = |entry: &&Value| {
            entry["level"] == "SEVERE" || entry["level"] == "WARNING" && entry["source"] == "console-api"
        };
        let severe = entries.iter().filter(is_ours);
        Ok(severe.map(|entry| text(&entry["message"])).collect())
    }

    /// Collects errors from two sources, because Firefox exposes no log. Its error console has exceptions and rejected
    /// promises, while `console.error` calls appear in the driver's output.
    async fn firefox_errors(&self) -> Result<Vec<String>> {
        const THROWN: &str = "const messages = Services.console.getMessageArray();
            Services.console.reset();
            return messages
                .filter(message => message instanceof Ci.nsIScriptError && !(message.flags & Ci.nsIScriptError.warningFlag))
                .filter(error => error.sourceName.startsWith('http'))
                .map(error => `${error.sourceName}:${error.lineNumber} ${error.errorMessage}`);";
        let marker = self.flush_firefox_errors().await?;
        let thrown = self.execute_privileged(THROWN, Vec::new()).await?;
        let thrown = thrown.as_array().context("the errors are not a list")?.iter().map(text);
        let thrown = thrown.filter(|error| !error.contains(&marker));
        let lines = self.driver.lines.lock().expect("the lock is not poisoned");
        let mut seen = self.lines_seen.lock().expect("the lock is not poisoned");
        let new = lines.iter().skip(std::mem::replace(&mut *seen, lines.len()));
        Ok(thrown.chain(new.filter(|line| is_console_error(line)).cloned()).collect())
    }

    /// Waits until the page's errors have arrived from the content process. Each source keeps its order, so this sends a
    /// marker through both. Returns the marker.
    async fn flush_firefox_errors(&self) -> Result<String> {
        // A message for the wrong origin is logged as an error, without an event that the page could react to.
        const SEND: &str = "const [marker] = arguments;
            console.info(marker);
            window.postMessage('', `http://${marker}`);";
        const IS_LOGGED: &str = "const [marker] = arguments;
            return Services.console.getMessageArray().some(entry => entry.message.includes(marker));";
        static FLUSHES: AtomicU32 = AtomicU32::new(0);
        let marker = format!("flush-{}.invalid", FLUSHES.fetch_add(1, Ordering::Relaxed));
        self.client.execute(SEND, vec![json!(marker)]).await?;
        let is_printed = || {
            let lines = self.driver.lines.lock().expect("the lock is not poisoned");
            lines.iter().any(|line| line.starts_with("console.info") && line.contains(&marker))
        };
        let arrival = async {
            while !is_printed() || self.execute_privileged(IS_LOGGED, vec![json!(marker)]).await? != true {
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
            anyhow::Ok(())
        };
        tokio::time::timeout(TIMEOUT, arrival)
            .await
            .context("Firefox does not report the page's errors")??;
        Ok(marker)
    }

    /// Runs a script in Firefox's privileged (chrome) context.
    pub(crate) async fn execute_privileged(&self, script: &str, arguments: Vec<Value>) -> Result<Value> {
        self.post("moz/context", json!({ "context": "chrome" })).await?;
        let result = self.client.execute(script, arguments).await;
        self.post("moz/context", json!({ "context": "content" })).await?;
        Ok(result?)
    }

    /// Returns the URLs outside `origin` that the page has requested since the last call.
    pub async fn requests_outside(&self, origin: &str) -> Result<Vec<String>> {
        let all = match self.browser {
            Browser::Chromium => self.chromium_requests().await?,
            Browser::Firefox => self.firefox_requests().await?,
            // `WebKit` reports only the current page's requests.
            Browser::WebKit => self.recorded(WEBKIT_REQUESTS).await?,
        };
        Ok(all
            .into_iter()
            .filter(|address| is_outside(address, origin) && !is_from_earlier_test(address))
            .collect())
    }

    async fn chromium_requests(&self) -> Result<Vec<String>> {
        let entries = self.post("se/log", json!({ "type": "performance" })).await?;
        let mut addresses = Vec::new();
        for entry in entries.as_array().context("the log is not a list")? {
            let event: Value = serde_json::from_str(entry["message"].as_str().unwrap_or_default())?;
            let event = &event["message"];
            match event["method"].as_str() {
                Some("Network.requestWillBeSent") => addresses.push(text(&event["params"]["request"]["url"])),
                Some("Network.webSocketCreated") => addresses.push(text(&event["params"]["url"])),
                _ => {}
            }
        }
        Ok(addresses)
    }

    /// Makes Firefox record every request from a page. Its resource timing entries are late and incomplete.
    pub(crate) async fn watch_firefox_requests(&self) -> Result<()> {
        const WATCH: &str = "window.paxoscopeRequests = [];
            Services.obs.addObserver(channel => {
                channel.QueryInterface(Ci.nsIHttpChannel);
                if (channel.loadInfo?.loadingPrincipal?.isContentPrincipal) {
                    window.paxoscopeRequests.push(channel.URI.spec);
                }
            }, 'http-on-modify-request');";
        self.execute_privileged(WATCH, Vec::new()).await.map(drop)
    }

    async fn firefox_requests(&self) -> Result<Vec<String>> {
        let addresses =
            self.execute_privileged("return window.paxoscopeRequests.splice(0)", Vec::new()).await?;
        Ok(addresses.as_array().context("the requests are not a list")?.iter().map(text).collect())
    }
}

/// Whether a line of Firefox's output is a `console.error` call from the page. Firefox's own modules print their name
/// and a colon, whereas the page's strings are quoted.
fn is_console_error(line: &str) -> bool {
    let is_module = |rest: &str| rest.ends_with(':') && !rest.starts_with('"') && !rest.contains(' ');
    line.strip_prefix("console.error: ").is_some_and(|rest| !is_module(rest))
}

/// Whether `address` is a network URL outside `origin`.
fn is_outside(address: &str, origin: &str) -> bool {
    let is_network = ["http:", "https:", "ws:", "wss:"].iter().any(|scheme| address.starts_with(scheme));
    let is_inside = address.strip_prefix(origin).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
    is_network && !is_inside
}

fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn firefox_internal_errors_are_ignored() {
        for (line, expected) in [
            ("console.error: \"panicked at src/main.rs:\"", true),
            ("console.error: ({})", true),
            ("console.error: RSLoader:", false),
            ("console.warn: \"beware\"", false),
        ] {
            assert_eq!(is_console_error(line), expected, "{line}");
        }
    }

    #[test]
    fn other_port_or_host_is_outside_the_origin() {
        for (address, expected) in [
            ("http://127.0.0.1:40/a.js", false),
            ("http://127.0.0.1:40", false),
            ("data:image/png;base64,AA", false),
            ("http://127.0.0.1:401/a.js", true),
            ("https://x.example/a.js", true),
            ("wss://x.example/", true),
        ] {
            assert_eq!(is_outside(address, "http://127.0.0.1:40"), expected, "{address}");
        }
    }
}
