//! One browser with a fresh profile.

use std::sync::Mutex;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use fantoccini::wd::WebDriverCompatibleCommand;
use fantoccini::{Client, ClientBuilder, Locator};
use http::Method;
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Value, json};
use url::Url;

use crate::driver::{Browser, Driver};
use crate::pool::Loan;

/// How long anything may take that a user would wait for.
const PATIENCE: Duration = Duration::from_secs(30);

/// A browser, driven through `WebDriver`. It ends when this is dropped.
pub struct Session {
    /// Which browser it is.
    pub browser: Browser,
    /// For everything that has no helper here.
    pub client: Client,
    pub(crate) driver: Loan,
    /// How many lines of the driver's output have been searched for errors.
    pub(crate) lines_seen: Mutex<usize>,
    /// The media features that are emulated in Chromium.
    pub(crate) media: tokio::sync::Mutex<Vec<(String, String)>>,
}

impl Session {
    /// Gives the browser that `PAXOSCOPE_BROWSER` names, as if nobody had used it: one that an earlier test has left if
    /// there is one. What a page stores is its origin's, and no [`PageServer`](crate::PageServer) has that of another.
    pub async fn start() -> Result<Self> {
        let browser = Browser::from_environment()?;
        while let Some(loan) = Loan::take(browser) {
            if let Ok(session) = Self::take_over(browser, loan).await {
                return Ok(session);
            }
        }
        let mut session = Self::start_in(browser).await?;
        // Without a shell nobody would end it.
        session.driver.is_shared = cfg!(unix);
        Ok(session)
    }

    /// Starts a browser that nobody else has, before or after.
    pub async fn start_in(browser: Browser) -> Result<Self> {
        Self::start_with(browser, &[]).await
    }

    /// The same with more arguments, which only Chromium takes.
    pub async fn start_with(browser: Browser, arguments: &[&str]) -> Result<Self> {
        let mut driver = Driver::start(browser)?;
        let Value::Object(capabilities) = browser.capabilities(&driver.folder, arguments) else {
            bail!("capabilities are an object");
        };
        let mut builder = ClientBuilder::new(HttpConnector::new());
        let client = builder.capabilities(capabilities).connect(&driver.address().0).await;
        let client = client.with_context(|| format!("cannot start {browser:?}"))?;
        // The driver ends the session, or keeps it for others.
        client.persist().await?;
        let id = client.session_id().await?.context("the driver gave the session no id")?;
        let process = client.capabilities().and_then(|all| {
            all.get("goog:processID").or_else(|| all.get("moz:processID")).and_then(Value::as_u64)
        });
        driver.started_session(id, process);
        let session = Self::new(browser, client, Loan::new(browser, driver));
        if browser == Browser::Firefox {
            session.watch_firefox_requests().await?;
        }
        Ok(session)
    }

    fn new(browser: Browser, client: Client, driver: Loan) -> Self {
        Self { browser, client, driver, lines_seen: Mutex::new(0), media: tokio::sync::Mutex::default() }
    }

    /// Goes on in a browser in which another session was: in a new tab, with all that was open closed.
    async fn take_over(browser: Browser, driver: Loan) -> Result<Self> {
        let (address, id) = driver.address();
        let id = id.context("a browser is shared when its session has begun")?;
        let client = Client::with_existing_session(&address, id, HttpConnector::new()).await?;
        client.persist().await?;
        let session = Self::new(browser, client, driver);
        let client = &session.client;
        let old = client.windows().await?;
        client.switch_to_window(old.first().context("the browser has no window")?.clone()).await?;
        let new = client.new_window(true).await?.handle;
        for window in old {
            client.switch_to_window(window).await?;
            client.close_window().await?;
        }
        client.switch_to_window(new).await?;
        session.forget().await?;
        Ok(session)
    }

    /// Loads an address anew and waits until the page stands, with what the address asks for.
    pub async fn open(&self, url: &str) -> Result<()> {
        // Another hash alone would not load anything.
        self.client.goto("about:blank").await?;
        self.client.goto(url).await.with_context(|| format!("cannot load {url}"))?;
        self.wait_until("document.querySelector('main')").await?;
        self.settle().await
    }

    /// Makes the server's page open with the full workbench.
    pub async fn prefer_details(&self, server: &crate::PageServer) -> Result<()> {
        self.client.goto(&server.url("/speaker.html")).await?;
        self.evaluate(r#"localStorage.setItem('paxoscope.layout.1', '{"details":true}')"#).await?;
        server.take_paths();
        Ok(())
    }

    /// Goes to another route of the page that is open, such as `#/lessons`.
    pub async fn goto_route(&self, route: &str) -> Result<()> {
        self.client.execute("location.hash = arguments[0]", vec![json!(route)]).await?;
        self.settle().await
    }

    /// Waits until an element is there.
    pub async fn wait_for(&self, selector: &str) -> Result<fantoccini::elements::Element> {
        let found = self.client.wait().at_most(PATIENCE).for_element(Locator::Css(selector)).await;
        found.with_context(|| format!("no element matches `{selector}`"))
    }

    /// Waits until a JavaScript expression is true.
    pub async fn wait_until(&self, expression: &str) -> Result<()> {
        let script = format!("return !!({expression})");
        let check = async {
            while self.client.execute(&script, Vec::new()).await? != json!(true) {
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
            Ok(())
        };
        match tokio::time::timeout(PATIENCE, check).await {
            Ok(result) => result,
            Err(_) => bail!("`{expression}` did not become true within {} s", PATIENCE.as_secs()),
        }
    }

    /// Waits until the page has handled a new address, is reading no file, and has drawn two frames.
    ///
    /// The browser reports a new address in a task of its own, and the page draws its deferred regions from a timer, so
    /// our timers queue behind both. A headless browser may stop producing frames, so each wait has its own deadline,
    /// after which Chromium is made to draw one. The page uses system fonts, so there is no need to wait for any.
    pub async fn settle(&self) -> Result<()> {
        const SCRIPT: &str = "const done = arguments[0];
            const isFetching = () => document.querySelector('.fetching:not(:empty)');
            let deadline = setTimeout(() => {
                deadline = null;
                done(isFetching()?.textContent ?? `no frame is drawn; the page is ${document.visibilityState}`);
            }, 3000);
            const draw = () => requestAnimationFrame(() => setTimeout(() => requestAnimationFrame(() => setTimeout(check))));
            const check = () => deadline && isFetching() ? draw() : (clearTimeout(deadline), done(null));
            setTimeout(draw);";
        const ATTEMPTS: usize = 10;
        let mut obstacle = Value::Null;
        for _ in 0..ATTEMPTS {
            obstacle = self.client.execute_async(SCRIPT, Vec::new()).await?;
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

    /// The value of a JavaScript expression.
    pub async fn evaluate(&self, expression: &str) -> Result<Value> {
        Ok(self.client.execute(&format!("return ({expression})"), Vec::new()).await?)
    }

    /// The process of the browser, if the driver tells.
    pub fn browser_process(&self) -> Option<u64> {
        self.driver.browser_process()
    }

    /// Sends a command of the Chrome `DevTools` protocol; Chromium only.
    pub async fn devtools(&self, command: &str, parameters: Value) -> Result<Value> {
        let body = json!({ "cmd": command, "params": parameters });
        self.post("goog/cdp/execute", body).await.with_context(|| format!("{command} failed"))
    }

    /// Sends a command that is in no standard, by the path behind the session's own.
    pub(crate) async fn post(&self, path: &str, body: Value) -> Result<Value> {
        let command = Endpoint { method: Method::POST, path: path.to_owned(), body: Some(body) };
        Ok(self.client.issue_cmd(command).await?)
    }

    /// Asks for something by the path behind the session's own.
    pub(crate) async fn get(&self, path: String) -> Result<Value> {
        Ok(self.client.issue_cmd(Endpoint { method: Method::GET, path, body: None }).await?)
    }
}

/// A command that fantoccini does not know.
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
