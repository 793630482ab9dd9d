//! Helpers for driving the page, and the checks that run after every test.
//!
//! `key` and `press_on` wait for the rendering. After `press` or `click`, wait for the expected content.

use std::ops::Deref;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use fantoccini::elements::Element;
use fantoccini::error::CmdError;
use paxoscope_browser::{Browser, PageServer, Pointer, Session, Viewport};
use serde_json::{Value, json};

/// A window large enough for the full layout.
pub const DESKTOP: Viewport = Viewport { width: 1440, height: 900 };
/// A phone in portrait orientation.
pub const PHONE: Viewport = Viewport { width: 390, height: 844 };

/// Makes Yew interrupt its rendering at every chance, as it does on a slow machine.
pub const SLOW_RENDERING: &str = "let now = Date.now(); window.Date.now = () => now += 20;";

/// How long a test may take in `WebKit`, whose driver sometimes never answers a command.
const WEBKIT_DEADLINE: Duration = Duration::from_mins(10);

/// Records the workers that the page starts and whether each was terminated. The argument is prepended to each worker's
/// URL.
const RECORD_WORKERS: &str = "const [place] = arguments;
    window.RealWorker = Worker;
    window.workers = [];
    window.Worker = class extends RealWorker {
        constructor(address) { super(place + address); workers.push(this); }
        terminate() { this.isEnded = true; super.terminate(); }
    };";

/// The page, open in a browser.
pub struct Visit {
    /// The server that hosts the page.
    pub server: PageServer,
    session: Session,
}

impl Deref for Visit {
    type Target = Session;

    fn deref(&self) -> &Session {
        &self.session
    }
}

/// Returns every item with `cargo xtask test --full`, and otherwise every fourth, from `offset`. Tests with different
/// offsets cover different items.
pub fn sweep<T>(items: impl IntoIterator<Item = T>, offset: usize) -> impl Iterator<Item = T> {
    let (offset, stride) = if std::env::var_os("PAXOSCOPE_SWEEP").is_some() { (0, 1) } else { (offset, 4) };
    items.into_iter().skip(offset).step_by(stride)
}

/// Like [`first_visit`], with the full workbench open.
pub async fn visit(route: &str, act: impl AsyncFnOnce(&Visit) -> Result<()>) -> Result<()> {
    let (server, session) = (PageServer::start().await?, Session::start().await?);
    session.prefer_details(&server).await?;
    run_visit(server, session, route, act).await
}

/// Opens the page at `route` and runs `act`. Then checks that the page has not panicked, logged an error or contacted
/// another origin.
pub async fn first_visit(route: &str, act: impl AsyncFnOnce(&Visit) -> Result<()>) -> Result<()> {
    run_visit(PageServer::start().await?, Session::start().await?, route, act).await
}

/// Like [`first_visit`], for the page in another folder.
pub async fn visit_folder(
    folder: &Path,
    route: &str,
    act: impl AsyncFnOnce(&Visit) -> Result<()>,
) -> Result<()> {
    run_visit(PageServer::serve(folder).await?, Session::start().await?, route, act).await
}

async fn run_visit(
    server: PageServer,
    session: Session,
    route: &str,
    act: impl AsyncFnOnce(&Visit) -> Result<()>,
) -> Result<()> {
    let page = Visit { server, session };
    let deadline = if page.browser == Browser::WebKit { WEBKIT_DEADLINE } else { Duration::MAX };
    // The panic closes the browser, so that no other test gets it from the pool.
    tokio::time::timeout(deadline, act_and_check(&page, route, act)).await.expect("the driver should answer")
}

async fn act_and_check(page: &Visit, route: &str, act: impl AsyncFnOnce(&Visit) -> Result<()>) -> Result<()> {
    page.set_viewport(DESKTOP).await?;
    page.open(&page.server.url(&format!("/{route}"))).await?;
    if let Err(error) = act(page).await {
        let location =
            page.evaluate("[location.hash, document.querySelector('p[role=status]')?.textContent]").await;
        // WebKit's errors have a code but no message.
        let code = match error.downcast_ref() {
            Some(CmdError::Standard(cause)) => format!(" ({})", cause.error()),
            _ => String::new(),
        };
        bail!("{error:#}{code}\nat {location:?}\nconsole: {:?}", page.console_errors().await);
    }
    ensure!(
        !page.holds("[...document.querySelectorAll('.panic')].length > 0").await?,
        "the page has panicked"
    );
    assert_eq!(page.console_errors().await?, Vec::<String>::new());
    assert_eq!(page.requests_outside(&page.server.origin).await?, Vec::<String>::new());
    Ok(())
}

impl Visit {
    /// Presses a key or chord, and waits until its effect is drawn.
    pub async fn key(&self, chord: &str) -> Result<()> {
        self.press(chord).await?;
        self.settle().await
    }

    /// Presses each key in turn.
    pub async fn keys(&self, chords: &[&str]) -> Result<()> {
        for chord in chords {
            self.key(chord).await?;
        }
        Ok(())
    }

    /// Whether a JavaScript condition holds now.
    pub async fn holds(&self, condition: &str) -> Result<bool> {
        Ok(self.evaluate(&format!("!!({condition})")).await? == Value::Bool(true))
    }

    /// Evaluates a JavaScript expression that yields a string.
    pub async fn eval_text(&self, expression: &str) -> Result<String> {
        let value = self.evaluate(expression).await?;
        Ok(value.as_str().with_context(|| format!("`{expression}` is {value}"))?.to_owned())
    }

    /// Evaluates a JavaScript expression that yields a list of strings.
    pub async fn list(&self, expression: &str) -> Result<Vec<String>> {
        serde_json::from_value(self.evaluate(expression).await?).with_context(|| expression.to_owned())
    }

    /// Returns the text of the live status region.
    pub async fn status(&self) -> Result<String> {
        self.eval_text("document.querySelector('p[role=status]').textContent").await
    }

    /// Waits until the live status region contains `part`.
    pub async fn wait_for_status(&self, part: &str) -> Result<()> {
        let quoted = json!(part);
        let condition = format!("document.querySelector('p[role=status]')?.textContent.includes({quoted})");
        match self.wait_until(&condition).await {
            Ok(()) => Ok(()),
            Err(_) => {
                bail!("expected `{part}` in the status `{}`", self.status().await.unwrap_or_default())
            }
        }
    }

    /// Returns the region with this accessible name.
    pub async fn region(&self, name: &str) -> Result<Element> {
        self.by_role("region", name).await
    }

    /// Returns the text content of a region.
    pub async fn text_in(&self, region: &str) -> Result<String> {
        let region = self.region(region).await?;
        Ok(region.prop("textContent").await?.unwrap_or_default())
    }

    /// Checks that a region contains the given text.
    pub async fn shows(&self, region: &str, part: &str) -> Result<()> {
        let text = self.text_in(region).await?;
        ensure!(text.contains(part), "expected `{part}` in {region}: `{text}`");
        Ok(())
    }

    /// Checks that a region does not contain the given text.
    pub async fn hides(&self, region: &str, part: &str) -> Result<()> {
        let text = self.text_in(region).await?;
        ensure!(!text.contains(part), "{region} shows `{part}`: `{text}`");
        Ok(())
    }

    /// Returns the accessible name of a node's card, given its prefix, such as `acceptor mid`.
    pub async fn card(&self, node: &str) -> Result<String> {
        let all = self
            .list("[...document.querySelectorAll('.card .visually-hidden')].map(name => name.textContent)")
            .await?;
        let card = all.iter().find(|name| name.starts_with(&format!("{node}: ")));
        card.cloned().with_context(|| format!("no card is called `{node}`; there are {all:?}"))
    }

    /// Returns the accessible names of the in-flight messages on the stage.
    pub async fn messages(&self) -> Result<Vec<String>> {
        self.list("[...document.querySelectorAll('.pill:enabled')].map(pill => pill.title)").await
    }

    /// Returns the accessible names of the messages in the list beside the stage.
    pub async fn rows(&self) -> Result<Vec<String>> {
        self.list(
            "[...document.querySelectorAll('.row-main .visually-hidden')].map(name => name.textContent)",
        )
        .await
    }

    /// Clicks the element with this role and name inside a region.
    pub async fn click_in(&self, region: &str, role: &str, name: &str) -> Result<()> {
        let region = self.region(region).await?;
        let element = self.by_role_in(&region, role, name).await?;
        self.press_on(Pointer::Mouse, &element).await
    }

    /// Clicks a message or a node on the stage.
    pub async fn click_on_stage(&self, name: &str) -> Result<()> {
        self.click_in("Network", "button", name).await
    }

    /// Clicks a button in the action menu of the current selection.
    pub async fn choose(&self, name: &str) -> Result<()> {
        let menu = self.by_role("toolbar", "Actions").await?;
        let button = self.by_role_in(&menu, "button", name).await?;
        self.press_on(Pointer::Mouse, &button).await
    }

    /// Opens the header's menu, and clicks one of its items.
    pub async fn in_menu(&self, role: &str, name: &str) -> Result<()> {
        self.click("button", "Menu").await?;
        self.click(role, name).await?;
        self.settle().await
    }

    /// Clicks a button in the transport bar.
    pub async fn transport(&self, name: &str) -> Result<()> {
        let transport = self.by_role("toolbar", "Transport").await?;
        let button = self.by_role_in(&transport, "button", name).await?;
        self.press_on(Pointer::Mouse, &button).await
    }

    /// Replaces the content of the text field with this accessible name.
    pub async fn fill(&self, name: &str, text: &str) -> Result<()> {
        let field = self.by_role("textbox", name).await?;
        self.fill_element(&field, text).await
    }

    /// Replaces the content of `field`.
    pub async fn fill_element(&self, field: &Element, text: &str) -> Result<()> {
        self.client
            .execute("arguments[0].focus(); arguments[0].select?.()", vec![serde_json::to_value(field)?])
            .await?;
        if text.is_empty() {
            return self.key("Delete").await;
        }
        field.send_keys(text).await?;
        self.settle().await
    }

    /// Waits until the URL's hash equals `hash`.
    pub async fn wait_for_hash(&self, hash: &str) -> Result<()> {
        let expected = format!("location.hash === {}", json!(hash));
        if self.wait_until(&expected).await.is_err() {
            bail!("the hash is {}, expected {hash}", self.evaluate("location.hash").await?);
        }
        self.settle().await
    }

    /// Returns the accessible name of the focused element.
    pub async fn focus(&self) -> Result<String> {
        let element = self.client.active_element().await?;
        self.name_of(&element).await
    }

    /// Waits until the alert contains `part`.
    pub async fn wait_for_alert(&self, part: &str) -> Result<()> {
        let alert =
            "[...document.querySelectorAll('[role=alert]')].map(alert => alert.textContent).join(' ')";
        if self.wait_until(&format!("{alert}.includes({})", json!(part))).await.is_err() {
            bail!("expected `{part}` in the alert {}", self.evaluate(alert).await?);
        }
        Ok(())
    }

    /// Intercepts the page's downloads and records their file names in `made`.
    pub async fn record_downloads(&self) -> Result<()> {
        const RECORD_DOWNLOADS: &str = "window.made = [];
            HTMLAnchorElement.prototype.click = function () { made.push(this.download); }";
        self.client.execute(RECORD_DOWNLOADS, Vec::new()).await?;
        Ok(())
    }

    /// Records the workers that the page starts in `workers`, and prepends `prefix` to their URLs.
    pub async fn record_workers(&self, prefix: &str) -> Result<()> {
        self.client.execute(RECORD_WORKERS, vec![json!(prefix)]).await?;
        Ok(())
    }
}
