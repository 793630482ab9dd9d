//! A static file server for the built page, of the plainest kind: what works here works on any host. It sends the headers that
//! `docs/deploy.md` shows, so whatever is tested is tested under that policy.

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
use crate::log::NOTE_ERRORS;

/// Where the page is served a second time, to show that it runs from any path.
pub const SUB_PATH: &str = "/any/sub/path/";

const DEPLOY: &str = include_str!("../../../docs/deploy.md");

type Paths = Arc<Mutex<Vec<String>>>;

/// Serves the page at `/` and at `/any/sub/path/` until it is dropped.
pub struct PageServer {
    /// The address without a path, such as `http://127.0.0.1:4000`.
    pub origin: String,
    paths: Paths,
    task: JoinHandle<()>,
    end: Option<oneshot::Sender<()>>,
}

impl PageServer {
    /// Serves the folder that `PAXOSCOPE_DIST` names.
    pub async fn start() -> Result<Self> {
        let Some(folder) = std::env::var_os("PAXOSCOPE_DIST").map(PathBuf::from) else {
            bail!("PAXOSCOPE_DIST names no built page; run the browser tests with `cargo xtask test`");
        };
        if !folder.join("index.html").is_file() {
            bail!("{} holds no index.html; run `cargo xtask test`, which builds the page", folder.display());
        }
        Self::serve(&folder).await
    }

    /// Serves a folder.
    pub async fn serve(folder: &Path) -> Result<Self> {
        Self::serve_with(folder, &[]).await
    }

    /// Serves a folder, and others below paths of their own.
    pub async fn serve_with(folder: &Path, others: &[(&str, PathBuf)]) -> Result<Self> {
        let listener = new_origin().await.context("cannot listen on 127.0.0.1")?;
        let origin = format!("http://{}", listener.local_addr()?);
        let paths = Paths::default();
        let mut routes = Router::new()
            .nest_service(SUB_PATH, ServeDir::new(folder))
            .fallback_service(ServeDir::new(folder).precompressed_gzip())
            .layer(middleware::from_fn_with_state(Arc::new(headers()?), add_headers));
        for (path, other) in others {
            routes = routes.nest_service(path, ServeDir::new(other));
        }
        let routes = routes
            .layer(middleware::from_fn_with_state(Arc::clone(&paths), note_path))
            .layer(middleware::from_fn_with_state(Browser::from_environment()?, add_notes))
            // Browsers ask every server for this, whatever the page says; its absence is no fault of the page.
            .route("/favicon.ico", get(async || StatusCode::NO_CONTENT));
        let (end, ended) = oneshot::channel::<()>();
        let task = tokio::spawn(async move {
            let serving = axum::serve(listener, routes).with_graceful_shutdown(async {
                ended.await.ok();
            });
            if let Err(error) = serving.await {
                eprintln!("the page is no longer served: {error}");
            }
        });
        Ok(Self { origin, paths, task, end: Some(end) })
    }

    /// Ends the server, with all connections that browsers keep: from here on there is no network for the page.
    pub async fn stop(&mut self) -> Result<()> {
        if let Some(end) = self.end.take() {
            end.send(()).ok();
        }
        tokio::time::timeout(Duration::from_secs(10), &mut self.task)
            .await
            .context("a connection stays open")??;
        Ok(())
    }

    /// The address of a path, which begins with a slash.
    pub fn url(&self, path: &str) -> String {
        format!("{}{path}", self.origin)
    }

    /// The paths that were asked for since the last call.
    pub fn take_paths(&self) -> Vec<String> {
        std::mem::take(&mut self.paths.lock().expect("no thread panics with the list in its hands"))
    }
}

/// Listens on a port where no server of this process has been: browsers keep what a page stored there.
async fn new_origin() -> Result<TcpListener> {
    static USED: Mutex<BTreeSet<u16>> = Mutex::new(BTreeSet::new());
    loop {
        let listener = TcpListener::bind(("127.0.0.1", 0)).await?;
        let port = listener.local_addr()?.port();
        if USED.lock().expect("no thread panics with the set in its hands").insert(port) {
            return Ok(listener);
        }
    }
}

impl Drop for PageServer {
    fn drop(&mut self) {
        self.task.abort();
    }
}

/// Has the page note its own errors where the browser does not. Who does not ask for a page first, as its service worker, gets the file
/// as it is.
async fn add_notes(State(browser): State<Browser>, request: Request, next: Next) -> Response {
    let is_visit =
        request.headers().get(ACCEPT).is_some_and(|kinds| kinds.as_bytes().starts_with(b"text/html"));
    let response = next.run(request).await;
    let is_page =
        response.headers().get(CONTENT_TYPE).is_some_and(|kind| kind.as_bytes().starts_with(b"text/html"));
    if browser != Browser::WebKit || !is_visit || !is_page || response.status() != StatusCode::OK {
        return response;
    }
    match to_bytes(response.into_body(), usize::MAX).await {
        Ok(page) => {
            let page = String::from_utf8_lossy(&page);
            let start = page.find('>').map_or(0, |end| end + 1);
            Html(format!("{}{NOTE_ERRORS}{}", &page[..start], &page[start..])).into_response()
        }
        Err(error) => (StatusCode::INTERNAL_SERVER_ERROR, error.to_string()).into_response(),
    }
}

async fn note_path(State(paths): State<Paths>, request: Request, next: Next) -> Response {
    paths.lock().expect("no thread panics with the list in its hands").push(request.uri().path().to_owned());
    next.run(request).await
}

type Headers = Vec<(HeaderName, HeaderValue)>;

/// The headers that the document shows: the lines of its block in the language `http`.
fn headers() -> Result<Headers> {
    let block = DEPLOY.split_once("```http\n").and_then(|(_, rest)| rest.split_once("```"));
    let (block, _) = block.context("docs/deploy.md shows no headers")?;
    let header = |line: &str| {
        let (name, value) = line.split_once(": ").with_context(|| format!("`{line}` is no header"))?;
        Ok((name.parse()?, value.parse()?))
    };
    block.lines().map(header).collect()
}

async fn add_headers(State(headers): State<Arc<Headers>>, request: Request, next: Next) -> Response {
    let mut response = next.run(request).await;
    response.headers_mut().extend(headers.iter().cloned());
    response
}
