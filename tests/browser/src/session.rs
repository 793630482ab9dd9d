//! A browser session: starting it, navigating and waiting.

use std::sync::Mutex;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use fantoccini::wd::{WebDriverCompatibleCommand, WindowHandle};
use fantoccini::{Client, ClientBuilder, Locator};
use http::Method;
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Value, json};
use url::{Position, Url};

use crate::driver::{Browser, Driver};
use crate::pool::Loan;
use crate::warm;

/// The timeout when waiting for an element or a condition. A standard check can take most of it in `WebKit`.
pub(crate) const TIMEOUT: Duration = Duration::from_mins(4);

/// A browser controlled through `WebDriver`. Dropping it closes the browser or returns it to the pool.
pub struct Session {
    /// The kind of browser.
    pub browser: Browser,
    /// The `WebDriver` client, for operations that have no helper method.
    pub client: Client,
    pub(crate) driver: Loan,
    /// The number of lines of the driver's output already searched for errors.
    pub(crate) lines_seen: Mutex<usize>,
    /// The media features that are emulated in Chromium and `WebKit`.
    pub(crate) media: tokio::sync::Mutex<Vec<(String, String)>>,
}

impl Session {
    /// Returns a clean session in the browser named by `PAXOSCOPE_BROWSER`, reusing an idle browser if there is one.
    /// Storage is isolated, because every [`PageServer`](crate::PageServer) has its own origin.
    pub async fn start() -> Result<Self> {
        let mut session = Self::reuse_or_start(Browser::from_environment()?).await?;
        // Only the Unix watchdog script can kill a pooled browser when this process exits.
        session.driver.is_shared = cfg!(unix);
        Ok(session)
    }

    /// A pooled browser that cannot be reset is closed.
    async fn reuse_or_start(browser: Browser) -> Result<Self> {
        while let Some(loan) = Loan::take(browser) {
            if let Ok(session) = Self::reuse(browser, loan).await {
                return Ok(session);
            }
        }
        if warm::is_wanted(browser) { Self::start_warm().await } else { Self::start_in(browser).await }
    }

    /// Starts a new browser that is never shared with another session.
    pub async fn start_in(browser: Browser) -> Result<Self> {
        Self::start_with(browser, &[]).await
    }

    /// Like [`Self::start_in`], with extra command-line arguments, which only Chromium uses.
    pub async fn start_with(browser: Browser, arguments: &[&str]) -> Result<Self> {
        let mut driver = Driver::start(browser)?;
        let Value::Object(capabilities) = browser.capabilities(&driver.folder, arguments) else {
            bail!("the capabilities are not an object");
        };
        let mut builder = ClientBuilder::new(HttpConnector::new());
        let client = builder.capabilities(capabilities).connect(&driver.address().0).await;
        let client = client.with_context(|| format!("cannot start {browser:?}"))?;
        // The `Driver` decides whether to end the session or keep it for reuse.
        client.persist().await?;
        let id = client.session_id().await?.context("the driver gave the session no id")?;
        let process = client.capabilities().and_then(|all| {
            all.get("goog:processID").or_else(|| all.get("moz:processID")).and_then(Value::as_u64)
        });
        driver.set_session(id, process);
        let session = Self::new(browser, client, Loan::new(browser, driver));
        if browser == Browser::Firefox {
            session.watch_firefox_requests().await?;
        }
        Ok(session)
    }

    fn new(browser: Browser, client: Client, driver: Loan) -> Self {
        Self { browser, client, driver, lines_seen: Mutex::new(0), media: tokio::sync::Mutex::default() }
    }

    /// Connects to a pooled browser.
    async fn reuse(browser: Browser, driver: Loan) -> Result<Self> {
        let (address, id) = driver.address();
        let id = id.context("the pooled browser has no session")?;
        let client = Client::with_existing_session(&address, id, HttpConnector::new()).await?;
        client.persist().await?;
        let session = Self::new(browser, client, driver);
        session.replace_tabs().await?;
        Ok(session)
    }

    /// Opens a new tab, closes those of the previous test and resets the browser's state.
    pub(crate) async fn replace_tabs(&self) -> Result<()> {
        let client = &self.client;
        let old = self.windows().await?;
        // The previous test may have closed the current window.
        if let Some(window) = old.first() {
            client.switch_to_window(window.clone()).await?;
        }
        let new = client.new_window(true).await?.handle;
        for window in old {
            client.switch_to_window(window).await?;
            client.close_window().await?;
        }
        client.switch_to_window(new).await?;
        self.reset().await
    }

    /// Returns the windows and tabs that belong to the test.
    pub async fn windows(&self) -> Result<Vec<WindowHandle>> {
        let mut windows = self.client.windows().await?;
        windows.retain(|window| Some(window) != self.driver.module_tab.as_ref());
        Ok(windows)
    }

    /// Loads `url` from scratch and waits until the page has rendered its route.
    pub async fn open(&self, url: &str) -> Result<()> {
        self.open_until_live(url).await?;
        self.wait_for_downloads().await
    }

    /// Waits until the live page has downloaded its other parts, if it has any.
    pub async fn wait_for_downloads(&self) -> Result<()> {
        let is_done = "'downloaded' in document.documentElement.dataset || !document.querySelector('#packs')";
        self.wait_until(&format!("document.querySelector('main') && ({is_done})")).await?;
        self.emulate_motion_in_webkit().await?;
        self.settle().await
    }

    /// Like [`Session::open`], but the page may still be downloading its other parts.
    pub async fn open_until_live(&self, url: &str) -> Result<()> {
        // Changing only the hash would not reload the page.
        let current = self.client.current_url().await?;
        if current[..Position::AfterQuery] == Url::parse(url)?[..Position::AfterQuery] {
            self.client.goto("about:blank").await?;
        }
        self.client.goto(url).await.with_context(|| format!("cannot load {url}"))?;
        self.wait_until("document.querySelector('main')").await.context("the page does not start")
    }

    /// Reloads any document and waits for its load event. The driver's own command bypasses the service worker in Firefox.
    pub async fn reload_document(&self) -> Result<()> {
        self.evaluate("void (window.isOld = true, setTimeout(() => location.reload()))").await?;
        self.wait_until("!window.isOld && document.readyState === 'complete'").await
    }

    /// Reloads the page and waits until it is live.
    pub async fn reload(&self) -> Result<()> {
        self.reload_document().await?;
        self.wait_for_downloads().await
    }

    /// Makes the server's page open with the full workbench.
    pub async fn prefer_details(&self, server: &crate::PageServer) -> Result<()> {
        self.client.goto(&server.url("/speaker.html")).await?;
        self.evaluate(r#"localStorage.setItem('paxoscope.layout.1', '{"details":true}')"#).await?;
        server.take_paths();
        Ok(())
    }

    /// Grants the open page persistent storage. `WebKit` refuses it, and the page's one warning about that moves the layout.
    pub async fn grant_storage(&self) -> Result<()> {
        const GRANT: &str =
            "void Object.defineProperty(navigator, 'storage', { value: { persist: async () => true } })";
        self.evaluate(GRANT).await.map(drop)
    }

    /// Navigates the open page to another route, such as `#/lessons`.
    pub async fn goto_route(&self, route: &str) -> Result<()> {
        self.client.execute("location.hash = arguments[0]", vec![json!(route)]).await?;
        self.settle().await
    }

    /// Waits for an element that matches `selector`, and returns it.
    pub async fn wait_for(&self, selector: &str) -> Result<fantoccini::elements::Element> {
        let find = async || match self.client.find(Locator::Css(selector)).await {
            Err(error) if error.is_no_such_element() => Ok(None),
            result => Ok(Some(result?)),
        };
        poll(find).await?.with_context(|| format!("no element matches `{selector}`"))
    }

    /// Waits until a JavaScript expression is true.
    pub async fn wait_until(&self, expression: &str) -> Result<()> {
        let condition = format!("!!({expression})");
        let check = async || Ok((self.evaluate(&condition).await? == true).then_some(()));
        poll(check)
            .await?
            .with_context(|| format!("`{expression}` did not become true within {} s", TIMEOUT.as_secs()))
    }

    /// Waits until the page has handled a new address, is reading no file, and has drawn two frames. A step's
    /// motion is finished at once, as any key would do.
    ///
    /// The browser reports a new address in a task of its own, and the page draws its deferred regions from a timer, so
    /// our timers queue behind both. Yew interrupts rendering after 16 ms and continues from a timer, so a timer that
    /// takes that long is repeated. A headless browser may stop producing frames, so each wait has its own deadline,
    /// after which Chromium is made to draw one.
    pub async fn settle(&self) -> Result<()> {
        const SCRIPT: &str = "const [seconds, done] = arguments;
            const isFetching = () => document.querySelector('.fetching:not(:empty)');
            let deadline = setTimeout(() => {
                deadline = null;
                done(isFetching()?.textContent ?? `no frame is drawn; the page is ${document.visibilityState}`);
            }, 1000 * seconds);
            const afterRender = (then, turns = 10, start = performance.now()) =>
                setTimeout(() => turns && performance.now() - start >= 15 ? afterRender(then, turns - 1) : then());
            const afterFrame = then => requestAnimationFrame(() => afterRender(then));
            const draw = () => afterFrame(() => afterFrame(check));
            const check = () => deadline && isFetching() ? draw() : (clearTimeout(deadline), done(null));
            afterRender(() => {
                if (document.querySelector('.network[data-phase]')) dispatchEvent(new KeyboardEvent('keydown'));
                document.fonts.status === 'loaded' ? draw() : document.fonts.ready.then(draw);
            });";
        // The deadlines grow, so that a page that is merely slow settles too.
        const DEADLINES_IN_SECONDS: [u32; 5] = [3, 3, 6, 6, 12];
        let mut obstacle = Value::Null;
        for seconds in DEADLINES_IN_SECONDS {
            obstacle = self.client.execute_async(SCRIPT, vec![json!(seconds)]).await?;
            if obstacle.is_null() {
                return Ok(());
            }
            eprintln!("the page has not settled yet: {obstacle}");
            if self.browser == Browser::Chromium {
                self.devtools("Page.bringToFront", json!({})).await?;
                self.devtools("Page.captureScreenshot", json!({ "format": "jpeg", "quality": 1 })).await?;
            }
        }
        bail!("the page does not settle: {obstacle}")
    }

    /// Evaluates a JavaScript expression.
    pub async fn evaluate(&self, expression: &str) -> Result<Value> {
        Ok(self.client.execute(&format!("return ({expression})"), Vec::new()).await?)
    }

    /// The browser's process ID, if the driver reports it.
    pub fn browser_process(&self) -> Option<u64> {
        self.driver.browser_process()
    }

    /// Sends a command of the Chrome `DevTools` protocol; Chromium only.
    pub async fn devtools(&self, command: &str, parameters: Value) -> Result<Value> {
        let body = json!({ "cmd": command, "params": parameters });
        self.post("goog/cdp/execute", body).await.with_context(|| format!("{command} failed"))
    }

    /// Sends a POST command to a path relative to the session's URL.
    pub(crate) async fn post(&self, path: &str, body: Value) -> Result<Value> {
        let command = Endpoint { method: Method::POST, path: path.to_owned(), body: Some(body) };
        Ok(self.client.issue_cmd(command).await?)
    }

    /// Sends a GET command to a path relative to the session's URL.
    pub(crate) async fn get(&self, path: String) -> Result<Value> {
        Ok(self.client.issue_cmd(Endpoint { method: Method::GET, path, body: None }).await?)
    }
}

/// Repeats `look` until it finds something. Returns `None` after [`TIMEOUT`].
///
/// The pauses grow, because polling at the initial rate takes a third of a core.
async fn poll<T>(look: impl AsyncFn() -> Result<Option<T>>) -> Result<Option<T>> {
    const FIRST_PAUSE: Duration = Duration::from_millis(20);
    const LONGEST_PAUSE: Duration = Duration::from_millis(200);
    let search = async {
        let mut pause = FIRST_PAUSE;
        loop {
            if let Some(found) = look().await? {
                return Ok(Some(found));
            }
            tokio::time::sleep(pause).await;
            pause = LONGEST_PAUSE.min(pause + pause / 8);
        }
    };
    tokio::time::timeout(TIMEOUT, search).await.unwrap_or(Ok(None))
}

/// A `WebDriver` command that fantoccini does not provide.
#[derive(Debug)]
struct Endpoint {
    method: Method,
    path: String,
    body: Option<Value>,
}

impl WebDriverCompatibleCommand for Endpoint {
    fn endpoint(&self, base: &Url, session: Option<&str>) -> Result<Url, url::ParseError> {
        base.join(&format!("session/{}/{}", session.unwrap_or_default(), self.path))
    }

    fn method_and_body(&self, _: &Url) -> (Method, Option<String>) {
        (self.method.clone(), self.body.as_ref().map(Value::to_string))
    }
}
