//! The server's command-line options.

use hyper::Uri;
use std::fmt;
use std::net::{AddrParseError, IpAddr, Ipv4Addr};
use std::str::FromStr;

/// The options of `serve`.
#[derive(Debug, Default)]
#[cfg_attr(feature = "serve", derive(clap::Args), group(skip))]
pub struct Options {
    /// The port; 0 picks a free one
    #[cfg_attr(feature = "serve", arg(long, default_value_t = 8080))]
    pub port: u16,
    /// Do not open the browser
    #[cfg_attr(feature = "serve", arg(long))]
    pub no_open: bool,
    /// Look for changed files twice a second; use this in a network folder
    #[cfg_attr(feature = "serve", arg(long))]
    pub poll: bool,
    /// Let students vote from their phones; this opens the server to the network
    #[cfg_attr(feature = "serve", arg(long))]
    pub class: bool,
    /// With --class: the IP address to listen on [default: 0.0.0.0]
    #[cfg_attr(feature = "serve", arg(long, value_name = "IP", requires = "class", value_parser = parse_host))]
    pub host: Option<IpAddr>,
    /// With --class: the address of a proxy that forwards to this server
    #[cfg_attr(feature = "serve", arg(long, value_name = "URL", requires = "class"))]
    pub public_url: Option<PublicUrl>,
    /// With --class: other lecturers who enter this key can open a room too [default: `$PAXOSCOPE_SERVER_KEY`]
    #[cfg_attr(feature = "serve", arg(long, value_name = "KEY", requires = "class"))]
    pub server_key: Option<String>,
}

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

impl fmt::Display for PublicUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Parses the value of `--host`.
pub fn parse_host(text: &str) -> Result<IpAddr, AddrParseError> {
    if text == "localhost" { Ok(Ipv4Addr::LOCALHOST.into()) } else { text.parse() }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `cargo xtask serve` has a parser of its own, which compiles faster than clap.
    #[test]
    #[cfg(feature = "serve")]
    fn xtask_parses_and_describes_every_flag() {
        let xtask = include_str!("../../../../xtask/src/serve_options.rs");
        let command = <Options as clap::Args>::augment_args(clap::Command::new("serve"));
        for flag in command.get_arguments() {
            let name = flag.get_long().expect("a long flag");
            let help = flag.get_help().expect("a description").to_string();
            assert!(xtask.contains(&format!("Long({name:?})")), "--{name} is not parsed");
            assert!(xtask.contains(&help), "--{name} has another description");
        }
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
