//! The addresses that `serve --class` gives to the lecturer and the students.

use crate::relay::Secret;
use axum::http::Uri;
use std::net::{AddrParseError, IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::str::FromStr;

/// The value of `--public-url`. It ends with a slash.
#[derive(Clone, Debug)]
pub struct PublicUrl(String);

impl FromStr for PublicUrl {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let uri = text.parse::<Uri>().ok().filter(|uri| uri.host().is_some_and(|host| !host.is_empty()));
        match uri.as_ref().and_then(Uri::scheme_str) {
            _ if text.contains(['?', '#']) => Err("the address cannot contain ? or #"),
            Some("http" | "https") => Ok(PublicUrl(format!("{}/", text.trim_end_matches('/')))),
            _ => Err("expected an address such as https://example.edu/paxos/"),
        }
    }
}

pub fn parse_host(text: &str) -> Result<IpAddr, AddrParseError> {
    if text == "localhost" { Ok(Ipv4Addr::LOCALHOST.into()) } else { text.parse() }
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
        if let Some(PublicUrl(public)) = public {
            return Addresses {
                local: url(local),
                lecturers: public.clone(),
                students: public.clone(),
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

    #[test]
    fn public_url_must_be_a_plain_web_address() {
        for text in
            ["example.edu/paxos", "example.edu", "ftp://example.edu", "https://", "https://example.edu/#/"]
        {
            assert!(text.parse::<PublicUrl>().is_err(), "{text}");
        }
    }
}
