//! Routes: parsing and formatting the URL fragment.

pub(crate) mod cluster;
pub(crate) mod escape;
pub(crate) mod repair;

use super::link::lesson::{OWN_LINK, OwnPlace};
use super::link::parse_payload;
use super::{ClusterError, LinkError, Run, parse_cluster, write_cluster, write_link};
use crate::protocol::Setup;

/// A location in the application.
#[derive(Clone, Debug, PartialEq)]
pub enum Route {
    /// The home page.
    Home,
    /// All rungs of the ladder from one server to Multi-Paxos.
    Ladder,
    /// The glossary, with the selected term's key or an empty string.
    Glossary(String),
    /// A lesson, at one of its stops.
    Lesson {
        /// The lesson's slug.
        slug: String,
        /// The stop, from 0.
        stop: usize,
    },
    /// The sandbox, opened from a lesson's state at one of its stops.
    Explore {
        /// The lesson's slug.
        slug: String,
        /// The stop, from 0.
        stop: usize,
    },
    /// The sandbox at the end of a scenario.
    Start {
        /// The scenario's slug.
        slug: String,
    },
    /// The sandbox with this cluster.
    Sandbox(Setup),
    /// The sandbox with this run.
    Run(Box<Run>),
    /// A custom lesson contained in the URL.
    Own(OwnPlace),
}

impl Route {
    /// The slug of the lesson or scenario that this route needs.
    pub fn text(&self) -> Option<&str> {
        match self {
            Route::Lesson { slug, .. } | Route::Explore { slug, .. } | Route::Start { slug } => Some(slug),
            Route::Home
            | Route::Ladder
            | Route::Glossary(_)
            | Route::Sandbox(_)
            | Route::Run(_)
            | Route::Own(_) => None,
        }
    }
}

/// The maximum length of a route, in bytes. Only encoded runs and custom lessons can be longer.
const LENGTH_MAX: usize = 4000;

/// An error from parsing a route.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
#[error("{}", self.words())]
pub enum RouteError {
    /// The page is unknown.
    Page(String),
    /// The stop is not a number.
    Stop(String),
    /// The cluster is invalid.
    Cluster(ClusterError),
    /// The encoded run is invalid.
    Link(LinkError),
}

/// Parses a URL fragment, with or without its `#`. An empty fragment is the home page.
pub fn parse_route(hash: &str) -> Result<Route, RouteError> {
    let exact = parse_exact(hash);
    // A cluster's values may contain any character, so its URL is repaired only as far as necessary.
    if matches!(exact, Ok(Route::Sandbox(_) | Route::Run(_)))
        || hash.len() > LENGTH_MAX && !hash.contains("own")
    {
        return exact;
    }
    parse_exact(&repair::without_tracking(hash)).or_else(|_| parse_exact(&repair::repaired(hash))).or(exact)
}

fn parse_exact(hash: &str) -> Result<Route, RouteError> {
    if hash.len() > LENGTH_MAX && !hash.starts_with("#/run/") && !hash.starts_with(OWN_LINK) {
        // The error quotes only the beginning of the fragment.
        let page = hash.chars().filter(|&c| c != '#').take(LENGTH_MAX).collect();
        return Err(RouteError::Page(page));
    }
    let path = hash.trim_start_matches('#').trim_start_matches('/');
    let (path, query) = path.split_once('?').unwrap_or((path, ""));
    if let Some(payload) = path.strip_prefix("run/") {
        return parse_payload(payload).map(|run| Route::Run(Box::new(run))).map_err(RouteError::Link);
    }
    let parts: Vec<&str> = path.split('/').collect();
    match parts[..] {
        [""] => Ok(Route::Home),
        ["ladder"] => Ok(Route::Ladder),
        ["glossary"] => Ok(Route::Glossary(String::new())),
        ["glossary", term] => Ok(Route::Glossary(term.to_owned())),
        ["own", code] => Ok(Route::Own(OwnPlace { code: code.to_owned(), stop: 0 })),
        ["own", code, stop] => Ok(Route::Own(OwnPlace { code: code.to_owned(), stop: parse_stop(stop)? })),
        ["sandbox"] => {
            parse_cluster(&without_language(query)).map(Route::Sandbox).map_err(RouteError::Cluster)
        }
        ["start", slug] => Ok(Route::Start { slug: slug.to_owned() }),
        ["lesson", slug] => Ok(Route::Lesson { slug: slug.to_owned(), stop: 0 }),
        ["lesson", slug, stop] => Ok(Route::Lesson { slug: slug.to_owned(), stop: parse_stop(stop)? }),
        ["explore", slug, stop] => Ok(Route::Explore { slug: slug.to_owned(), stop: parse_stop(stop)? }),
        _ => Err(RouteError::Page(path.to_owned())),
    }
}

/// The language parameter, which comes last in the query: `lang=de`.
const LANGUAGE: &str = "lang=";

/// The language tag in a URL fragment, if any.
pub fn language_of(hash: &str) -> Option<&str> {
    hash.split_once('?')?.1.split('&').find_map(|pair| pair.strip_prefix(LANGUAGE))
}

/// Adds a language tag to a URL fragment.
pub fn with_language(hash: &str, tag: &str) -> String {
    [hash, if hash.contains('?') { "&" } else { "?" }, LANGUAGE, tag].concat()
}

fn without_language(query: &str) -> String {
    let pairs = query.split('&').filter(|pair| !pair.starts_with(LANGUAGE));
    pairs.collect::<Vec<_>>().join("&")
}

/// The parameter that names a heading of a note: `at=a-detail`.
const HEADING: &str = "at=";

/// The anchor of the heading that a URL fragment points to, if any.
pub(crate) fn heading_of(hash: &str) -> Option<String> {
    escape::unescaped(hash.split_once('?')?.1.split('&').find_map(|pair| pair.strip_prefix(HEADING))?)
}

/// Adds a heading to a lesson's route.
#[doc(hidden)]
pub fn with_heading(hash: &str, anchor: &str) -> String {
    [hash, "?", HEADING, &escape::escaped(anchor)].concat()
}

/// Whether two URL fragments refer to the same route, ignoring the language, a heading and explicit default settings.
pub fn is_same_place(a: &str, b: &str) -> bool {
    let bare = |hash: &str| match hash.split_once('?') {
        Some((path, _)) if heading_of(hash).is_some() => [path, "?"].concat(),
        Some((path, query)) => [path, "?", &without_language(query)].concat(),
        None => [hash, "?"].concat(),
    };
    let a = bare(a);
    let b = bare(b);
    // Parsing is only needed when both fragments name the same protocol.
    let is_same_protocol = a.contains("protocol=") && a.split('&').next() == b.split('&').next();
    a == b || is_same_protocol && parse_route(&a).is_ok_and(|route| parse_route(&b).ok() == Some(route))
}

/// Whether a URL fragment may refer to a protocol other than single-decree Paxos, judged without parsing it. Lessons
/// are recognized by their slugs.
pub fn is_of_others(hash: &str) -> bool {
    let is_run = ["run/", "own/"].iter().any(|start| hash.trim_start_matches(['#', '/']).starts_with(start));
    is_run || hash.split_once("protocol=").is_some_and(|(_, key)| !key.starts_with("synod"))
}

fn parse_stop(text: &str) -> Result<usize, RouteError> {
    text.parse().map_err(|_| RouteError::Stop(text.to_owned()))
}

/// Formats a route, including the `#`. A run that is too long for a link falls back to its cluster's route.
pub fn write_route(route: &Route) -> String {
    match route {
        Route::Home => "#/".to_owned(),
        Route::Ladder => "#/ladder".to_owned(),
        Route::Glossary(term) if term.is_empty() => "#/glossary".to_owned(),
        Route::Glossary(term) => ["#/glossary/", term].concat(),
        Route::Lesson { slug, stop } => format!("#/lesson/{slug}/{stop}"),
        Route::Explore { slug, stop } => format!("#/explore/{slug}/{stop}"),
        Route::Start { slug } => format!("#/start/{slug}"),
        Route::Sandbox(setup) => format!("#/sandbox?{}", write_cluster(setup)),
        Route::Own(OwnPlace { code, stop: 0 }) => [OWN_LINK, code].concat(),
        Route::Own(OwnPlace { code, stop }) => format!("{OWN_LINK}{code}/{stop}"),
        Route::Run(run) => {
            write_link(run).unwrap_or_else(|_| format!("#/sandbox?{}", write_cluster(&run.setup)))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::share::default_cluster;

    #[test]
    fn every_route_round_trips() {
        let lesson = Route::Lesson { slug: "duel".to_owned(), stop: 7 };
        let explore = Route::Explore { slug: "duel".to_owned(), stop: 7 };
        let start = Route::Start { slug: "minority-crash".to_owned() };
        let [glossary, term] = ["", "quorum"].map(|term| Route::Glossary(term.to_owned()));
        let [own, own_stop] = [0, 7].map(|stop| Route::Own(OwnPlace { code: "7VzN".to_owned(), stop }));
        for route in [
            Route::Home,
            Route::Ladder,
            glossary,
            term,
            lesson,
            explore,
            start,
            own,
            own_stop,
            Route::Sandbox(default_cluster()),
        ] {
            assert_eq!(parse_route(&write_route(&route)), Ok(route));
        }
    }

    #[test]
    fn language_parameter_does_not_change_the_route() {
        let lesson = Route::Lesson { slug: "duel".to_owned(), stop: 7 };
        for route in [Route::Home, Route::Ladder, lesson, Route::Sandbox(default_cluster())] {
            let bare = write_route(&route);
            let address = with_language(&bare, "de");
            assert_eq!((language_of(&bare), language_of(&address)), (None, Some("de")));
            assert_eq!(parse_route(&address), Ok(route), "{address}");
            assert!(is_same_place(&bare, &address), "{address}");
            assert!(!is_same_place("#/lesson/duel/8?lang=de", &address), "{address}");
        }
        // Earlier versions also wrote default settings.
        let [short, long] = ["", "&balance=$100"].map(|more| format!("#/sandbox?protocol=bank{more}"));
        assert!(is_same_place(&short, &long) && !is_same_place(&short, "#/sandbox?protocol=bank&balance=$7"));
    }

    #[test]
    fn other_protocols_are_detected_without_parsing() {
        use crate::protocol::Setup;
        for key in Setup::KEYS {
            let route = Route::Sandbox(Setup::usual(key).expect("a known protocol"));
            let is_other = !matches!(&route, Route::Sandbox(Setup::Synod(_)));
            assert!(is_of_others(&write_route(&route)) || !is_other, "{key}");
        }
        assert!(!is_of_others(&write_route(&Route::Sandbox(default_cluster()))));
        assert!(is_of_others("#/run/abc") && !is_of_others("#/lesson/run/2"));
    }

    #[test]
    fn empty_fragment_is_the_home_page() {
        for hash in ["", "#", "#/", "/"] {
            assert_eq!(parse_route(hash), Ok(Route::Home));
        }
    }

    #[test]
    fn invalid_routes_report_specific_errors() {
        assert_eq!(parse_route("#/nowhere"), Err(RouteError::Page("nowhere".to_owned())));
        assert_eq!(parse_route("#/lesson/duel/x"), Err(RouteError::Stop("x".to_owned())));
        assert_eq!(parse_route("#/lesson/a/b/c"), Err(RouteError::Page("lesson/a/b/c".to_owned())));
    }
}
