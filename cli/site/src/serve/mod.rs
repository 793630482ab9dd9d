//! Serves a page from memory: on the loopback interface, or with `--class` to a whole hall.

#[cfg(feature = "serve")]
mod class;
mod connections;
mod files;
mod lecturer;
#[cfg(feature = "serve")]
mod network;
mod options;

use super::{INDEX, Site};
use crate::watch::{Method, watch};
use anyhow::Result;
use files::Files;
use hyper::Request;
use hyper::http::request::Parts;
use hyper::service::service_fn;
use lecturer::Lecturer;
use std::future::ready;
use std::io::{Write as _, stdout};
use std::net::{Ipv4Addr, TcpListener};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};

pub use options::{Options, parse_host};

/// A server whose page can be replaced while it runs.
pub struct Server {
    listener: TcpListener,
    opens_browser: bool,
    method: Method,
    editions: Arc<Mutex<Editions>>,
    class: Option<Class>,
}

#[derive(Default)]
struct Editions {
    public: Files,
    /// What the lecturer gets instead.
    private: Option<Files>,
}

/// What `--class` adds to a server.
struct Class {
    /// The page's address on this computer.
    local: String,
    lecturer_link: String,
    instructions: String,
    lecturer: Lecturer,
    /// Makes a relay that has no rooms yet.
    #[cfg(feature = "serve")]
    new_relay: Box<dyn Fn() -> axum::Router + Send + Sync>,
}

/// Tells the page that its server has a relay, so that a lecturer's new tab joins their class.
fn with_relay_marker(mut site: Site) -> Result<Site> {
    let index = site.text(INDEX)?.replacen("</head>", "<meta name=\"paxoscope-relay\" />\n</head>", 1);
    site.insert(INDEX, index);
    Ok(site)
}

impl Server {
    /// Reserves the port, so that a conflict is reported before a long build.
    pub fn bind(options: &Options) -> Result<Self> {
        let default_host = if options.class { Ipv4Addr::UNSPECIFIED } else { Ipv4Addr::LOCALHOST };
        let listener = connections::listen(options.host.unwrap_or(default_host.into()), options.port)?;
        let class = if options.class {
            cfg_select! {
                feature = "serve" => Some(class::start(listener.local_addr()?, options)?),
                _ => anyhow::bail!("this build has no relay for --class"),
            }
        } else {
            None
        };
        let method = if options.poll { Method::Poll } else { Method::Automatic };
        Ok(Server { listener, opens_browser: !options.no_open, method, editions: Arc::default(), class })
    }

    /// Sets the page to serve.
    pub fn show(&self, site: Site) -> Result<()> {
        let editions = Editions { public: self.files(site)?, private: None };
        *self.editions.lock().expect("no holder panics") = editions;
        Ok(())
    }

    /// Sets the page to serve, and the one that only the lecturer gets.
    pub fn show_with_private(&self, public: Site, private: Site) -> Result<()> {
        let editions = Editions { public: self.files(public)?, private: Some(self.files(private)?) };
        *self.editions.lock().expect("no holder panics") = editions;
        Ok(())
    }

    fn files(&self, site: Site) -> Result<Files> {
        let site = site.without_offline_cache()?;
        let files = Files::new(if self.class.is_some() { with_relay_marker(site)? } else { site });
        #[cfg(feature = "serve")]
        let files = if self.class.is_some() { files.compressed() } else { files };
        Ok(files)
    }

    /// Calls `start` and then serves until the process ends. Whenever one of `paths` changes, from before that call
    /// on, it calls the function that `start` returned.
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
        let url = match &self.class {
            Some(class) => class.local.clone(),
            None => format!("http://{}/", self.listener.local_addr()?),
        };
        writeln!(stdout(), "Paxoscope is at {url} (press Ctrl+C to stop)").ok();
        if let Some(class) = &self.class {
            write!(stdout(), "{}", class.instructions).ok();
        }
        let url = self.class.as_ref().map_or(url, |class| class.lecturer_link.clone());
        if self.opens_browser && open::that_detached(&url).is_err() {
            writeln!(stdout(), "Open that address in your browser.").ok();
        }
        tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(self.serve())
    }

    /// Serves without printing anything. Dropping the future closes every connection.
    pub async fn serve(&self) -> Result<()> {
        let editions = Arc::clone(&self.editions);
        let lecturer = self.class.as_ref().map_or_default(|class| class.lecturer.clone());
        let file = move |request: Parts| {
            let editions = editions.lock().expect("no holder panics");
            let private = editions.private.as_ref().filter(|_| lecturer.has_sent(&request));
            private.unwrap_or(&editions.public).respond(&request)
        };
        let listener = tokio::net::TcpListener::from_std(self.listener.try_clone()?)?;
        #[cfg(feature = "serve")]
        if let Some(class) = &self.class {
            let routes = (class.new_relay)().fallback(move |request| ready(file(request)));
            return connections::serve(listener, class::service(routes)).await;
        }
        let service = service_fn(move |request: Request<_>| {
            let (head, _) = request.into_parts();
            ready(Ok(file(head)))
        });
        connections::serve(listener, service).await
    }

    /// The lecturer's link, with `--class`.
    pub fn lecturer_link(&self) -> Option<String> {
        self.class.as_ref().map(|class| class.lecturer_link.clone())
    }
}
