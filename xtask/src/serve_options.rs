//! The options of `cargo xtask serve`. The launcher reads them too, to report a mistake before the build begins.
//!
//! Nothing can start until this parser is compiled, so it uses lexopt instead of clap.

use lexopt::prelude::*;
use paxoscope_compile::{Profile, Program};
use std::ffi::OsString;
use std::process;

pub const HELP: &str = "\
Build and serve the page, and reload it when a source file changes

Usage: cargo xtask serve [OPTIONS]

Options:
      --port <PORT>       The port; 0 picks a free one [default: 8080]
      --no-open           Do not open the browser
      --poll              Look for changed files twice a second; use this in a network folder
      --class             Let students vote from their phones; this opens the server to the network
      --host <IP>         With --class: the IP address to listen on [default: 0.0.0.0]
      --public-url <URL>  With --class: the address of a proxy that forwards to this server
      --server-key <KEY>  With --class: other lecturers who enter this key can open a room too [default: `$PAXOSCOPE_SERVER_KEY`]
      --release           Build only the optimized page that `dist` publishes; each rebuild takes minutes
      --quick             Build only the unoptimized page; checks stay slow
  -h, --help              Print help";

const DEFAULT_PORT: u16 = 8080;
/// The exit code for a mistaken command, as in the other tasks.
const USAGE_ERROR: i32 = 2;

/// The builds that are made of each version of the sources.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Builds {
    Quick,
    #[default]
    QuickThenOptimized,
    Optimized,
}

impl Builds {
    /// The profile of the page that is served first.
    pub fn first_profile(self) -> Profile {
        if self == Builds::Optimized { Profile::Web } else { Profile::Quick }
    }

    /// What is compiled before the page opens. An unoptimized worker follows in the background.
    pub fn first_programs(self) -> &'static [Program] {
        if self == Builds::Optimized { &Program::BOTH } else { &[Program::Page] }
    }
}

#[derive(Debug, Default, PartialEq)]
pub struct ServeOptions {
    pub port: u16,
    pub no_open: bool,
    pub poll: bool,
    pub class: bool,
    pub host: Option<String>,
    pub public_url: Option<String>,
    pub server_key: Option<String>,
    pub builds: Builds,
}

impl ServeOptions {
    /// Parses the arguments after `serve`. Exits after printing the help or a mistake.
    pub fn parse_or_exit(arguments: impl IntoIterator<Item = impl Into<OsString>>) -> Self {
        Self::parse(lexopt::Parser::from_args(arguments))
            .unwrap_or_else(|error| exit_with_usage(&error.to_string()))
    }

    fn parse(mut parser: lexopt::Parser) -> Result<Self, lexopt::Error> {
        let mut options = ServeOptions { port: DEFAULT_PORT, ..Self::default() };
        while let Some(argument) = parser.next()? {
            match argument {
                Long("port") => {
                    let port = parser.value()?.parse();
                    options.port = port.map_err(|error| format!("--port: {error}"))?;
                }
                Long("no-open") => options.no_open = true,
                Long("poll") => options.poll = true,
                Long("class") => options.class = true,
                Long("host") => options.host = Some(parser.value()?.string()?),
                Long("public-url") => options.public_url = Some(parser.value()?.string()?),
                Long("server-key") => options.server_key = Some(parser.value()?.string()?),
                Long("release") if options.builds != Builds::Quick => options.builds = Builds::Optimized,
                Long("quick") if options.builds != Builds::Optimized => options.builds = Builds::Quick,
                Long("release" | "quick") => return Err("--release cannot be used with --quick".into()),
                Short('h') | Long("help") => {
                    println!("{HELP}");
                    process::exit(0);
                }
                _ => return Err(argument.unexpected()),
            }
        }
        if !options.class && options.has_address() {
            return Err("--host and --public-url require --class".into());
        }
        if !options.class && options.server_key.is_some() {
            return Err("--server-key requires --class".into());
        }
        Ok(options)
    }

    /// Whether `--host` or `--public-url` is given. Only the server can validate them.
    pub fn has_address(&self) -> bool {
        self.host.is_some() || self.public_url.is_some()
    }
}

/// Reports a mistaken command, and exits.
pub fn exit_with_usage(mistake: &str) -> ! {
    eprintln!("error: {mistake}\n\nFor the options, run: cargo xtask serve --help");
    process::exit(USAGE_ERROR)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Result<ServeOptions, String> {
        let parser = lexopt::Parser::from_args(line.split_whitespace());
        ServeOptions::parse(parser).map_err(|error| error.to_string())
    }

    #[test]
    fn every_flag_is_read_and_the_last_value_wins() {
        let line = "--port 1 --port=2 --no-open --poll --class --host ::1 --public-url=http://a/ --server-key k --quick --quick";
        let expected = ServeOptions {
            port: 2,
            no_open: true,
            poll: true,
            class: true,
            host: Some("::1".into()),
            public_url: Some("http://a/".into()),
            server_key: Some("k".into()),
            builds: Builds::Quick,
        };
        assert_eq!(parse(line), Ok(expected));
        assert_eq!(
            parse("--release").map(|options| (options.port, options.builds)),
            Ok((8080, Builds::Optimized))
        );
    }

    #[test]
    fn mistakes_name_their_cause() {
        for (line, cause) in [
            ("--prot 1", "--prot"),
            ("serve", "serve"),
            ("--port", "--port"),
            ("--port 70000", "--port"),
            ("--poll=yes", "--poll"),
            ("--quick --release", "cannot be used with"),
            ("--release --quick", "cannot be used with"),
            ("--host ::1", "require --class"),
            ("--server-key k", "requires --class"),
        ] {
            assert!(parse(line).is_err_and(|error| error.contains(cause)), "{line}");
        }
    }
}
