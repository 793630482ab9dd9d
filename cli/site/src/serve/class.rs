//! Sets up `serve --class`: the relay, and the addresses for the lecturer and the students.

use super::Class;
use super::options::PublicUrl;
use crate::relay::{self, Secret};
use anyhow::{Context, Result};
use axum::Router;
use axum::extract::Request;
use axum::http::StatusCode;
use axum::middleware::{self, Next};
use hyper_util::service::TowerToHyperService;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::time::Duration;
use tokio::time::timeout;

/// The time for a request's body and the reply's head. It exceeds the relay's hold.
const REQUEST: Duration = Duration::from_secs(30);

/// Starts a class on a server that listens at `bound`.
pub(super) fn start(bound: SocketAddr, public: Option<&PublicUrl>) -> Result<Class> {
    let addresses = Addresses::new(bound, public, || local_ip_address::local_ip().ok());
    let key = Secret::random().context("cannot make the lecturer's key")?;
    Ok(Class {
        lecturer_link: addresses.lecturer(&key),
        instructions: addresses.instructions(&key),
        local: addresses.local.clone(),
        new_relay: Box::new(move || relay::routes(key.clone(), &addresses.join())),
    })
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
    is_reachable: bool,
}

impl Addresses {
    /// `network` finds this computer's address on its default network.
    pub fn new(
        bound: SocketAddr,
        public: Option<&PublicUrl>,
        network: impl FnOnce() -> Option<IpAddr>,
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
                is_reachable: true,
            };
        }
        let shared = bound.ip().is_unspecified().then(network).flatten().unwrap_or(local);
        Addresses {
            local: url(local),
            lecturers: url(local),
            students: url(shared),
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

    pub fn instructions(&self, key: &Secret) -> String {
        let warning = if self.is_reachable {
            ""
        } else {
            "Phones cannot reach that address. Connect to a network, or use --host or --public-url.\n"
        };
        format!(
            "Other lecturers get a room of their own at {}lecture\nStudents join at {}\n{warning}\
             Your link, which must stay off the projector: {}\n",
            self.students,
            self.join(),
            self.lecturer(key)
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn addresses(bound: &str, public: Option<&str>, network: Option<&str>) -> Addresses {
        let public = public.map(|url| url.parse().expect("a URL"));
        Addresses::new(bound.parse().expect("an address"), public.as_ref(), || network?.parse().ok())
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
