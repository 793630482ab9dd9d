//! Tells the lecturer's requests from everybody else's, because only the lecturer's page has the speaker notes.

use crate::sha256;
use hyper::Version;
use hyper::header::{COOKIE, HOST};
use hyper::http::request::Parts;
use hyper::http::uri::Authority;
use std::net::{IpAddr, SocketAddr};

/// `static/class/lecture.js` sets this cookie to the key in the printed link.
const COOKIE_START: &str = "paxoscope-lecturer=";
const PROXY_HEADERS: [&str; 5] = ["forwarded", "via", "x-forwarded-for", "x-forwarded-host", "x-real-ip"];

#[derive(Clone, Default)]
pub struct Lecturer {
    /// The key in the printed link, with `--class`.
    pub key: Option<String>,
    /// Whether there is known to be a proxy. It makes every request seem to come from this computer.
    pub is_behind_proxy: bool,
}

impl Lecturer {
    pub fn has_sent(&self, request: &Parts) -> bool {
        self.has_key(request) || !self.is_behind_proxy && is_from_this_computer(request)
    }

    fn has_key(&self, request: &Parts) -> bool {
        let headers = request.headers.get_all(COOKIE).into_iter().filter_map(|header| header.to_str().ok());
        let mut keys = headers
            .flat_map(|header| header.split(';'))
            .filter_map(|it| it.trim().strip_prefix(COOKIE_START));
        // Digests are compared, so that the time taken reveals nothing about the key.
        self.key.as_ref().is_some_and(|own| keys.any(|key| sha256(key.as_bytes()) == sha256(own.as_bytes())))
    }
}

/// A tunnel or a proxy connects from this computer too, but names another host, adds a header or speaks HTTP/1.0.
fn is_from_this_computer(request: &Parts) -> bool {
    let is_loopback = |address: IpAddr| address.to_canonical().is_loopback();
    let host = request.headers.get(HOST).and_then(|host| Authority::try_from(host.as_bytes()).ok());
    let is_local =
        |host: &str| host == "localhost" || host.trim_matches(['[', ']']).parse().is_ok_and(is_loopback);
    request.extensions.get::<SocketAddr>().is_some_and(|peer| is_loopback(peer.ip()))
        && host.is_some_and(|host| is_local(host.host()))
        && request.version == Version::HTTP_11
        && !PROXY_HEADERS.iter().any(|header| request.headers.contains_key(*header))
}

#[cfg(test)]
mod tests {
    use super::*;
    use hyper::Request;

    fn request(peer: &str, headers: &[(&str, &str)]) -> Parts {
        let request = Request::builder().extension(SocketAddr::new(peer.parse().expect("an address"), 1));
        let request = headers.iter().fold(request, |request, (name, value)| request.header(*name, *value));
        request.body(()).expect("a request").into_parts().0
    }

    #[test]
    fn only_this_computer_and_the_printed_key_count_as_the_lecturer() {
        let lecturer = Lecturer { key: Some("abc".into()), is_behind_proxy: false };
        let local = ("host", "127.0.0.1:8080");
        for (peer, headers, expected) in [
            ("127.0.0.1", &[local][..], true),
            ("::1", &[("host", "[::1]:8080")], true),
            ("::ffff:127.0.0.1", &[("host", "localhost")], true),
            ("192.0.2.7", &[local], false),
            ("127.0.0.1", &[("host", "tunnel.example")], false),
            ("127.0.0.1", &[local, ("x-forwarded-for", "192.0.2.7")], false),
            ("192.0.2.7", &[("cookie", "a=b; paxoscope-lecturer=abc")], true),
            ("192.0.2.7", &[("cookie", "paxoscope-lecturer=abd")], false),
        ] {
            assert_eq!(lecturer.has_sent(&request(peer, headers)), expected, "{peer} {headers:?}");
        }
        assert!(!Lecturer { is_behind_proxy: true, ..lecturer }.has_sent(&request("127.0.0.1", &[local])));
    }
}
