//! Serves a page from memory on the loopback interface.

use super::{INDEX, Site};
use crate::watch::{Method, watch};
use anyhow::{Context, Result};
use axum::Router;
use axum::http::header::{CACHE_CONTROL, CONTENT_TYPE};
use axum::http::{StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use std::io::{Write as _, stdout};
use std::net::{Ipv4Addr, TcpListener};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};

/// The options of `serve`.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub struct Options {
    /// The port on 127.0.0.1; 0 picks a free one
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// Do not open the browser
    #[arg(long)]
    no_open: bool,
    /// Look for changed files twice a second; use this in a network folder
    #[arg(long)]
    poll: bool,
}

/// A server whose page can be replaced while it runs.
pub struct Server {
    listener: TcpListener,
    opens_browser: bool,
    method: Method,
    site: Arc<Mutex<Site>>,
}

impl Server {
    /// Reserves the port, so that a conflict is reported before a long build.
    pub fn bind(&Options { port, no_open, poll }: &Options) -> Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port))
            .with_context(|| format!("cannot use port {port} (choose another with --port)"))?;
        listener.set_nonblocking(true)?;
        let method = if poll { Method::Poll } else { Method::Automatic };
        Ok(Server { listener, opens_browser: !no_open, method, site: Arc::default() })
    }

    /// Sets the page to serve.
    pub fn show(&self, site: Site) -> Result<()> {
        *self.site.lock().expect("no holder panics") = site.without_offline_cache()?;
        Ok(())
    }

    /// Calls `start` and then serves until the process ends. Whenever one of `paths` changes, from before that call
    /// on, it calls the function that `start` returned.
    #[doc(hidden)]
    pub fn run_watching<F: FnMut() + Send>(
        &self,
        paths: &[PathBuf],
        start: impl FnOnce() -> Result<F>,
    ) -> Result<()> {
        let (guard, changes) = watch(paths, self.method)?;
        let mut on_change = start()?;
        std::thread::scope(|scope| {
            scope.spawn(move || changes.for_each(|()| on_change()));
            let result = self.run();
            drop(guard);
            result
        })
    }

    /// Serves until the process ends.
    pub fn run(&self) -> Result<()> {
        let url = format!("http://{}/", self.listener.local_addr()?);
        writeln!(stdout(), "Paxoscope is at {url} (press Ctrl+C to stop)").ok();
        if self.opens_browser && open::that_detached(&url).is_err() {
            writeln!(stdout(), "Open that address in your browser.").ok();
        }
        let site = Arc::clone(&self.site);
        let handler =
            move |uri: Uri| std::future::ready(respond(&site.lock().expect("no holder panics"), &uri));
        tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(async {
            let listener = tokio::net::TcpListener::from_std(self.listener.try_clone()?)?;
            Ok(axum::serve(listener, Router::new().fallback(get(handler))).await?)
        })
    }
}

fn respond(site: &Site, uri: &Uri) -> Response {
    let name = uri.path().strip_prefix('/').filter(|name| !name.is_empty()).unwrap_or(INDEX);
    let Ok(bytes) = site.bytes(name) else { return StatusCode::NOT_FOUND.into_response() };
    let kind = mime_guess::from_path(name).first_raw().unwrap_or("application/octet-stream");
    ([(CONTENT_TYPE, kind), (CACHE_CONTROL, "no-cache")], bytes.to_vec()).into_response()
}
