//! Serves a page from memory: on the loopback interface, or with `--class` to a whole hall.

mod addresses;
mod connections;
mod files;

use super::Site;
use crate::relay::{self, Secret};
use crate::watch::{Method, watch};
use addresses::{Addresses, PublicUrl};
use anyhow::{Context, Result};
use axum::Router;
use axum::http::{HeaderMap, Uri};
use axum::routing::get;
use files::Files;
use std::io::{Write as _, stdout};
use std::net::{IpAddr, Ipv4Addr, TcpListener};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};

/// The options of `serve`.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub struct Options {
    /// The port; 0 picks a free one
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// Do not open the browser
    #[arg(long)]
    no_open: bool,
    /// Look for changed files twice a second; use this in a network folder
    #[arg(long)]
    poll: bool,
    /// Let students vote from their phones; this opens the server to the network
    #[arg(long)]
    class: bool,
    /// With --class: the IP address to listen on [default: 0.0.0.0]
    #[arg(long, value_name = "IP", requires = "class", value_parser = addresses::parse_host)]
    host: Option<IpAddr>,
    /// With --class: the address of a proxy that forwards to this server
    #[arg(long, value_name = "URL", requires = "class")]
    public_url: Option<PublicUrl>,
}

/// A server whose page can be replaced while it runs.
pub struct Server {
    listener: TcpListener,
    opens_browser: bool,
    method: Method,
    files: Arc<Mutex<Files>>,
    class: Option<Class>,
}

struct Class {
    key: Secret,
    addresses: Addresses,
}

impl Server {
    /// Reserves the port, so that a conflict is reported before a long build.
    pub fn bind(options: &Options) -> Result<Self> {
        let default_host = if options.class { Ipv4Addr::UNSPECIFIED } else { Ipv4Addr::LOCALHOST };
        let listener = connections::listen(options.host.unwrap_or(default_host.into()), options.port)?;
        let class = if options.class {
            let addresses = Addresses::new(listener.local_addr()?, options.public_url.as_ref(), || {
                local_ip_address::local_ip().ok()
            });
            Some(Class { key: Secret::random().context("cannot make the lecturer's key")?, addresses })
        } else {
            None
        };
        let method = if options.poll { Method::Poll } else { Method::Automatic };
        Ok(Server { listener, opens_browser: !options.no_open, method, files: Arc::default(), class })
    }

    /// Sets the page to serve.
    pub fn show(&self, site: Site) -> Result<()> {
        let files = Files::new(site.without_offline_cache()?, self.class.is_some());
        *self.files.lock().expect("no holder panics") = files;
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
        let url = match &self.class {
            Some(class) => class.addresses.local.clone(),
            None => format!("http://{}/", self.listener.local_addr()?),
        };
        writeln!(stdout(), "Paxoscope is at {url} (press Ctrl+C to stop)").ok();
        if let Some(class) = &self.class {
            write!(stdout(), "{}", class.addresses.instructions(&class.key)).ok();
        }
        let url = self.class.as_ref().map_or(url, |class| class.addresses.lecturer(&class.key));
        if self.opens_browser && open::that_detached(&url).is_err() {
            writeln!(stdout(), "Open that address in your browser.").ok();
        }
        tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(self.serve())
    }

    /// Serves without printing anything. Dropping the future closes every connection.
    #[doc(hidden)]
    pub async fn serve(&self) -> Result<()> {
        let files = Arc::clone(&self.files);
        let handler = move |uri: Uri, headers: HeaderMap| {
            std::future::ready(files.lock().expect("no holder panics").respond(&uri, &headers))
        };
        let routes = self
            .class
            .as_ref()
            .map_or_else(Router::new, |class| relay::routes(class.key.clone(), &class.addresses.join()));
        let listener = tokio::net::TcpListener::from_std(self.listener.try_clone()?)?;
        connections::serve(listener, routes.fallback(get(handler))).await
    }

    /// The lecturer's link, with `--class`.
    #[doc(hidden)]
    pub fn lecturer_link(&self) -> Option<String> {
        self.class.as_ref().map(|class| class.addresses.lecturer(&class.key))
    }
}
