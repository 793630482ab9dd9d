//! A minimal static file server for the built page, so that anything that works here works on any host. It sends the
//! headers from `docs/reference/hosting.md`, so every test runs under that policy.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use axum::Router;
use axum::body::to_bytes;
use axum::extract::{Request, State};
use axum::http::header::{ACCEPT, CONTENT_TYPE};
use axum::http::{HeaderName, HeaderValue, StatusCode};
use axum::middleware::{self, Next};
use axum::response::{Html, IntoResponse, Response};
use axum::routing::get;
use tokio::net::TcpListener;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use tower_http::services::ServeDir;

use crate::Browser;
use crate::log::RECORD_ERRORS;

/// A second path at which the page is served, to test that it runs from any path.
pub const SUB_PATH: &str = "/any/sub/path/";

/// Every test downloads the module. With the default size, that takes over a hundred reads on another thread.
const CHUNK_BYTES: usize = 1 << 20;

const DEPLOY: &str = include_str!("../../../docs/reference/hosting.md");

type Paths = Arc<Mutex<Vec<String>>>;

/// Serves the page at `/` and at `/any/sub/path/` until it is dropped.
pub struct PageServer {
    /// The URL without a path, such as `http://127.0.0.1:4000`.
    pub origin: String,
    paths: Paths,
    task: JoinHandle<()>,
    shutdown: Option<oneshot::Sender<()>>,
}

impl PageServer {
    /// Serves the folder named by `PAXOSCOPE_DIST`.
    pub async fn start() -> Result<Self> {
        Self::serve(&page_folder()?).await
    }

    /// Serves the page in `folder`.
    pub async fn serve(folder: &Path) -> Result<Self> {
        Self::serve_with(folder, &[]).await
    }

    /// Serves the page in `folder`, and each of the other folders under its own path.
    pub async fn serve_with(folder: &Path, others: &[(&str, PathBuf)]) -> Result<Self> {
        let listener = new_origin().await.context("cannot listen on 127.0.0.1")?;
        let origin = format!("http://{}", listener.local_addr()?);
        let paths = Paths::default();
        let mut routes = Router::new()
            .nest_service(SUB_PATH, ServeDir::new(folder))
            .fallback_service(ServeDir::new(folder).precompressed_gzip().with_buf_chunk_size(CHUNK_BYTES))
            .layer(middleware::from_fn_with_state(Arc::new(headers()?), add_headers));
        for (path, other) in others {
            routes = routes.nest_service(path, ServeDir::new(other));
        }
        let routes = routes
            .layer(middleware::from_fn_with_state(Arc::clone(&paths), record_path))
            .layer(middleware::from_fn_with_state(Browser::from_environment()?, inject_error_recorder))
            // Browsers request this from every server, so a 404 would not be the page's error.
            .route("/favicon.ico", get(async || StatusCode::NO_CONTENT));
        let (shutdown, shutdown_signal) = oneshot::channel::<()>();
        let task = tokio::spawn(async move {
            let serving = axum::serve(listener, routes).with_graceful_shutdown(async {
                shutdown_signal.await.ok();
            });
            if let Err(error) = serving.await {
                eprintln!("the page is no longer served: {error}");
            }
        });
        Ok(Self { origin, paths, task, shutdown: Some(shutdown) })
    }

    /// Stops the server and closes its open connections, which leaves the page offline.
    pub async fn stop(&mut self) -> Result<()> {
        if let Some(shutdown) = self.shutdown.take() {
            shutdown.send(()).ok();
        }
        tokio::time::timeout(Duration::from_secs(10), &mut self.task)
            .await
            .context("a connection is still open")??;
        Ok(())
    }

    /// Returns the URL for `path`, which must start with a slash.
    pub fn url(&self, path: &str) -> String {
        format!("{}{path}", self.origin)
    }

    /// Returns the paths requested since the last call.
    pub fn take_paths(&self) -> Vec<String> {
        std::mem::take(&mut self.paths.lock().expect("the lock is not poisoned"))
    }
}

/// Returns the folder named by `PAXOSCOPE_DIST`.
pub(crate) fn page_folder() -> Result<PathBuf> {
    let Some(folder) = std::env::var_os("PAXOSCOPE_DIST").map(PathBuf::from) else {
        bail!("PAXOSCOPE_DIST is not set; run the browser tests with `cargo xtask test`");
    };
    if !folder.join("index.html").is_file() {
        bail!("{} contains no index.html; run `cargo xtask test`, which builds the page", folder.display());
    }
    Ok(folder)
}

/// Binds a port that this process has not used before, because browsers keep storage per origin.
async fn new_origin() -> Result<TcpListener> {
    static USED: Mutex<BTreeSet<u16>> = Mutex::new(BTreeSet::new());
    loop {
        let listener = TcpListener::bind(("127.0.0.1", 0)).await?;
        let port = listener.local_addr()?.port();
        if USED.lock().expect("the lock is not poisoned").insert(port) {
            return Ok(listener);
        }
    }
}

impl Drop for PageServer {
    fn drop(&mut self) {
        self.task.abort();
        RETIRED.lock().expect("the lock is not poisoned").push(self.url("/"));
    }
}

/// The root URLs of the servers that have been dropped.
static RETIRED: Mutex<Vec<String>> = Mutex::new(Vec::new());

/// Whether a request or an error comes from the origin of a finished test. Browsers are reused, and that test's service
/// worker may still check for updates.
pub(crate) fn is_from_earlier_test(text: &str) -> bool {
    RETIRED.lock().expect("the lock is not poisoned").iter().any(|root| text.starts_with(root))
}

/// Injects the error recorder into pages served to `WebKit`. Requests that do not ask for HTML first, such as the
/// service worker's, get the file unchanged.
async fn inject_error_recorder(State(browser): State<Browser>, request: Request, next: Next) -> Response {
    let is_navigation =
        request.headers().get(ACCEPT).is_some_and(|kinds| kinds.as_bytes().starts_with(b"text/html"));
    let response = next.run(request).await;
    let is_page =
        response.headers().get(CONTENT_TYPE).is_some_and(|kind| kind.as_bytes().starts_with(b"text/html"));
    if browser != Browser::WebKit || !is_navigation || !is_page || response.status() != StatusCode::OK {
        return response;
    }
    match to_bytes(response.into_body(), usize::MAX).await {
        Ok(page) => {
            let page = String::from_utf8_lossy(&page);
            let start = page.find('>').map_or(0, |end| end + 1);
            Html(format!("{}{RECORD_ERRORS}{}", &page[..start], &page[start..])).into_response()
        }
        Err(error) => (StatusCode::INTERNAL_SERVER_ERROR, error.to_string()).into_response(),
    }
}

async fn record_path(State(paths): State<Paths>, request: Request, next: Next) -> Response {
    paths.lock().expect("the lock is not poisoned").push(request.uri().path().to_owned());
    next.run(request).await
}

type Headers = Vec<(HeaderName, HeaderValue)>;

/// Parses the headers in the `http` code block of `docs/reference/hosting.md`.
fn headers() -> Result<Headers> {
    let block = DEPLOY.split_once("```http\n").and_then(|(_, rest)| rest.split_once("```"));
    let (block, _) = block.context("docs/reference/hosting.md lists no headers")?;
    let header = |line: &str| {
        let (name, value) = line.split_once(": ").with_context(|| format!("`{line}` is not a header"))?;
        Ok((name.parse()?, value.parse()?))
    };
    block.lines().map(header).collect()
}

async fn add_headers(State(headers): State<Arc<Headers>>, request: Request, next: Next) -> Response {
    let mut response = next.run(request).await;
    response.headers_mut().extend(headers.iter().cloned());
    response
}
