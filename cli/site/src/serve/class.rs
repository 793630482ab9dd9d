//! Sets up `serve --class`: the relay, and the addresses for the lecturer and the students.

use super::Class;
use super::lecturer::Lecturer;
use super::network::{self, Interface};
use super::options::{Options, PublicUrl};
use crate::relay::{self, Access, Secret};
use anyhow::{Context, Result, ensure};
use axum::Router;
use axum::extract::Request;
use axum::http::StatusCode;
use axum::middleware::{self, Next};
use hyper_util::service::TowerToHyperService;
use std::env::{self, VarError};
use std::fs;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::Path;
use std::time::Duration;
use tokio::time::timeout;

/// The time for a request's body and the reply's head. It exceeds the relay's hold.
const REQUEST: Duration = Duration::from_secs(30);
/// Supplies `--server-key` without showing it in the list of processes.
const KEY_VARIABLE: &str = "PAXOSCOPE_SERVER_KEY";
const KEY_BYTES_MAX: usize = 256;
/// Holds the key of the printed link, within the user's cache folder.
const KEY_FILE: &str = "paxoscope/lecturer-key";
const KEY_LIFETIME: Duration = Duration::from_hours(4);

/// Starts a class on a server that listens at `bound`.
pub(super) fn start(bound: SocketAddr, options: &Options) -> Result<Class> {
    let addresses = Addresses::new(bound, options.public_url.as_ref(), network::interfaces);
    let server_key = server_key(options.server_key.clone(), env::var(KEY_VARIABLE))?;
    // With a server key, the lecturers' passes outlast a restart anyway.
    let key_file = dirs::cache_dir().filter(|_| server_key.is_none()).map(|cache| cache.join(KEY_FILE));
    let owner = lecturer_key(key_file.as_deref())?;
    let lecturer = Lecturer { key: Some(owner.to_hex()), is_behind_proxy: options.public_url.is_some() };
    let access = Access::new(owner, server_key.as_deref());
    Ok(Class {
        lecturer_link: addresses.lecturer(access.owner()),
        instructions: addresses.instructions(&access),
        lecturer,
        local: addresses.local.clone(),
        new_relay: Box::new(move || relay::routes(access.clone(), &addresses.join())),
    })
}

/// Returns the key for the printed link. A recent one is used again, so that the lecturer's page keeps its room when the
/// server is restarted during a lecture.
fn lecturer_key(file: Option<&Path>) -> Result<Secret> {
    let is_recent = |file: &&Path| {
        let age = file.metadata().and_then(|metadata| metadata.modified()).map(|time| time.elapsed());
        matches!(age, Ok(Ok(age)) if age < KEY_LIFETIME)
    };
    let recent = file.filter(is_recent).and_then(|file| fs::read_to_string(file).ok()?.try_into().ok());
    if let Some(key) = recent {
        return Ok(key);
    }
    let key = Secret::random().context("cannot make the lecturer's key")?;
    // Without the file, the lecturer only has to open the new link after a restart.
    file.map(|file| store_privately(file, &key.to_hex()));
    Ok(key)
}

/// Only its owner can read a temporary file.
fn store_privately(file: &Path, text: &str) -> Result<()> {
    let folder = file.parent().context("a file has a folder")?;
    fs::create_dir_all(folder)?;
    let temporary = tempfile::NamedTempFile::new_in(folder)?;
    fs::write(&temporary, text)?;
    temporary.persist(file)?;
    Ok(())
}

/// Returns the key from the flag, or else from the environment. An unusable key is an error, and never an open server.
fn server_key(flag: Option<String>, variable: Result<String, VarError>) -> Result<Option<String>> {
    let source = if flag.is_some() { "--server-key" } else { KEY_VARIABLE };
    let key = match flag.map_or(variable, Ok) {
        Err(VarError::NotPresent) => return Ok(None),
        key => key.ok().with_context(|| format!("{source} is not valid Unicode"))?,
    };
    ensure!(!key.trim().is_empty(), "{source} is empty");
    ensure!(key.len() <= KEY_BYTES_MAX, "{source} is longer than {KEY_BYTES_MAX} bytes");
    Ok(Some(key))
}

/// Limits the time of each request to these routes.
pub(super) fn service(routes: Router) -> TowerToHyperService<Router> {
    TowerToHyperService::new(routes.layer(middleware::from_fn(async |request: Request, next: Next| {
        timeout(REQUEST, next.run(request)).await.map_err(|_| StatusCode::REQUEST_TIMEOUT)
    })))
}

/// The page's address for each audience. All end with a slash.
pub struct Addresses {
    pub local: String,
    lecturers: String,
    students: String,
    /// The students' addresses on this computer's other networks, each with the interface's name.
    alternatives: Vec<String>,
    is_reachable: bool,
}

impl Addresses {
    /// `network` lists this computer's interfaces, the most likely one first.
    pub fn new(
        bound: SocketAddr,
        public: Option<&PublicUrl>,
        network: impl FnOnce() -> Vec<Interface>,
    ) -> Self {
        let url = |ip| format!("http://{}/", SocketAddr::new(ip, bound.port()));
        let local = match bound.ip() {
            IpAddr::V4(Ipv4Addr::UNSPECIFIED) => Ipv4Addr::LOCALHOST.into(),
            IpAddr::V6(Ipv6Addr::UNSPECIFIED) => Ipv6Addr::LOCALHOST.into(),
            ip => ip,
        };
        if let Some(public) = public {
            return Addresses {
                local: url(local),
                lecturers: public.to_string(),
                students: public.to_string(),
                alternatives: Vec::new(),
                is_reachable: true,
            };
        }
        let mut interfaces = bound.ip().is_unspecified().then(network).unwrap_or_default().into_iter();
        let shared = interfaces.next().map_or(local, |interface| interface.address);
        Addresses {
            local: url(local),
            lecturers: url(local),
            students: url(shared),
            alternatives: interfaces
                .map(|other| format!("{}join ({})", url(other.address), other.name))
                .collect(),
            is_reachable: !shared.is_loopback(),
        }
    }

    /// The key is in the fragment, which no proxy logs.
    pub fn lecturer(&self, key: &Secret) -> String {
        format!("{}lecture#{}", self.lecturers, key.to_hex())
    }

    pub fn join(&self) -> String {
        format!("{}join", self.students)
    }

    pub fn instructions(&self, access: &Access) -> String {
        let advice = if !self.is_reachable {
            "Phones cannot reach that address. Connect to a network, or use --host or --public-url.\n"
                .to_owned()
        } else if self.alternatives.is_empty() {
            String::new()
        } else {
            format!(
                "If the phones are on another network, choose its address with --host:\n  {}\n",
                self.alternatives.join("\n  ")
            )
        };
        let lecturers = if access.has_server_key() {
            format!("Lecturers with the server key get a room of their own at {}lecture\n", self.students)
        } else {
            String::new()
        };
        format!(
            "{lecturers}Students join at {}\n{advice}Your link, which must stay off the projector: {}\n",
            self.join(),
            self.lecturer(access.owner())
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn addresses(bound: &str, public: Option<&str>, network: Option<&str>) -> Addresses {
        let public = public.map(|url| url.parse().expect("a URL"));
        let interface =
            |address: &str| Interface { name: "en0".into(), address: address.parse().expect("an address") };
        let interfaces = || network.unwrap_or_default().split_whitespace().map(interface).collect();
        Addresses::new(bound.parse().expect("an address"), public.as_ref(), interfaces)
    }

    #[test]
    fn lecturer_key_outlasts_a_restart_but_not_a_long_break() -> Result<()> {
        let folder = tempfile::tempdir()?;
        let file = folder.path().join(KEY_FILE);
        let key = lecturer_key(Some(&file))?;
        assert!(lecturer_key(Some(&file))? == key);
        let stored = fs::File::options().write(true).open(&file)?;
        stored.set_modified(stored.metadata()?.modified()? - KEY_LIFETIME)?;
        drop(stored);
        assert!(lecturer_key(Some(&file))? != key);
        Ok(())
    }

    #[test]
    fn other_networks_are_offered() {
        let access = Access::new(Secret::digest("owner"), None);
        let text = addresses("0.0.0.0:80", None, Some("192.0.2.7 10.0.0.2")).instructions(&access);
        assert!(text.contains("Students join at http://192.0.2.7:80/join\n"), "{text}");
        assert!(text.contains("--host:\n  http://10.0.0.2:80/join (en0)\n"), "{text}");
    }

    #[test]
    fn flag_overrides_the_variable_and_an_empty_key_is_refused() {
        let key = |flag: Option<&str>, variable: Option<&str>| {
            let variable = variable.map(String::from).ok_or(VarError::NotPresent);
            server_key(flag.map(String::from), variable).map_err(|error| error.to_string())
        };
        assert_eq!(key(None, None), Ok(None));
        assert_eq!(key(None, Some("b")), Ok(Some("b".into())));
        assert_eq!(key(Some("a"), Some("b")), Ok(Some("a".into())));
        assert_eq!(key(None, Some(" ")), Err("PAXOSCOPE_SERVER_KEY is empty".into()));
        assert_eq!(key(Some(""), Some("b")), Err("--server-key is empty".into()));
    }

    #[test]
    fn students_get_the_address_that_phones_can_reach() {
        let on_wifi = addresses("0.0.0.0:80", None, Some("192.0.2.7"));
        assert_eq!(
            (&*on_wifi.join(), &*on_wifi.lecturers),
            ("http://192.0.2.7:80/join", "http://127.0.0.1:80/")
        );
        let proxied = addresses("127.0.0.1:80", Some("https://example.edu/paxos"), None);
        assert_eq!(proxied.join(), "https://example.edu/paxos/join");
        assert!(on_wifi.is_reachable && proxied.is_reachable);
        assert!(!addresses("0.0.0.0:80", None, None).is_reachable);
        assert!(!addresses("127.0.0.1:80", None, Some("192.0.2.7")).is_reachable);
    }
}
