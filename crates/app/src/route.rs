//! Parses and prints every address of the page.

use super::catalogue::section::segments;
use super::{CHALLENGES, Section};
use check::Experiment;
use lesson::Entry;
use lesson::share::{
    ClusterError, LinkError, OWN_LINK, OwnPlace, Run, heading_of, parse_cluster, parse_measurement,
    parse_payload, repaired, shortened, unescaped, unwrapped, without_language, without_tracking,
    write_cluster, write_link,
};
use protocol::Setup;
use protocol::script::LabStage;
use sim::replay::Changes;
use std::fmt;
use std::str::FromStr;
use text::say;

/// The maximum length of a route, in bytes. Only encoded runs and custom lessons can be longer.
const LENGTH_MAX: usize = 4000;

/// The meaning of a URL fragment. [`FromStr`] parses it and [`fmt::Display`] prints it.
#[derive(Clone, Debug, PartialEq)]
pub enum Route {
    /// A page without a run.
    Section(Section),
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
    /// The challenge with this key, which opens in the sandbox.
    Challenge(&'static str),
    /// The experiment with this key, which opens in the sandbox.
    Experiment(&'static str),
    /// The student's own code for a stage of the lab, by default the first that has not passed.
    Lab(Option<LabStage>),
    /// The replay of a route's run under some changes.
    WhatIf(Changes, Box<Route>),
}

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

impl RouteError {
    /// The localized error message.
    pub fn words(&self) -> String {
        match self {
            RouteError::Page(page) => say("problem-page", &[("page", shortened(page).into())]),
            RouteError::Stop(stop) => say("problem-stop", &[("stop", shortened(stop).into())]),
            RouteError::Cluster(error) => error.words(),
            RouteError::Link(error) => error.words(),
        }
    }
}

impl Route {
    pub const HOME: Route = Route::Section(Section::Front);

    /// The route to a stop of a lesson, or to a scenario, which opens at its end.
    pub fn of_entry(entry: Entry, stop: usize) -> Route {
        let slug = entry.slug.to_owned();
        if entry.is_start { Route::Start { slug } } else { Route::Lesson { slug, stop } }
    }

    /// The slug of the lesson or scenario that this route needs.
    pub fn slug(&self) -> Option<&str> {
        match self {
            Route::Lesson { slug, .. } | Route::Explore { slug, .. } | Route::Start { slug } => Some(slug),
            _ => None,
        }
    }

    /// Whether opening this route leads to another address.
    pub fn is_redirect(&self) -> bool {
        matches!(self, Route::Challenge(_) | Route::Experiment(_) | Route::Lab(None))
    }
}

impl FromStr for Route {
    type Err = RouteError;

    /// The `#` is optional, and an empty fragment is the home page.
    fn from_str(hash: &str) -> Result<Self, RouteError> {
        if let Some(rest) = unwrapped(hash).trim_start_matches(['#', '/']).strip_prefix("what-if/")
            && let Some((changes, run)) = rest.split_once('/')
            && let Some(changes) = unescaped(changes).and_then(|changes| Changes::parse(&changes))
        {
            return parse_with_run(&format!("#/{run}")).map(|run| Route::WhatIf(changes, Box::new(run)));
        }
        let route = match segments(&repaired(hash))[..] {
            ["challenges", key] => CHALLENGES
                .iter()
                .find(|challenge| challenge.key == key)
                .map(|challenge| Route::Challenge(challenge.key)),
            ["experiments", key] => {
                Experiment::named(key).map(|experiment| Route::Experiment(experiment.key))
            }
            ["simulate", code, ..]
                if code.starts_with(char::is_numeric)
                    && let Err(error) = parse_measurement(code) =>
            {
                return Err(RouteError::Link(error));
            }
            ["lab"] => Some(Route::Lab(None)),
            ["lab", name] => LabStage::all()
                .find(|stage| stage.key() == name || stage.number().to_string() == name)
                .map(|stage| Route::Lab(Some(stage))),
            _ => Section::parse(hash).map(Route::Section),
        };
        route.map_or_else(|| parse_with_run(hash), Ok)
    }
}

/// Parses the address of a lesson or a sandbox.
fn parse_with_run(hash: &str) -> Result<Route, RouteError> {
    let exact = parse_exact(hash);
    // A cluster's values may contain any character, so its URL is repaired only as far as necessary.
    if matches!(exact, Ok(Route::Sandbox(_) | Route::Run(_)))
        || hash.len() > LENGTH_MAX && !hash.contains("own")
    {
        return exact;
    }
    parse_exact(&without_tracking(hash)).or_else(|_| parse_exact(&repaired(hash))).or(exact)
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

fn parse_stop(text: &str) -> Result<usize, RouteError> {
    text.parse().map_err(|_| RouteError::Stop(text.to_owned()))
}

impl fmt::Display for Route {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Route::Section(section) => f.write_str(&section.address()),
            Route::Lesson { slug, stop } => write!(f, "#/lesson/{slug}/{stop}"),
            Route::Explore { slug, stop } => write!(f, "#/explore/{slug}/{stop}"),
            Route::Start { slug } => write!(f, "#/start/{slug}"),
            Route::Sandbox(setup) => write!(f, "#/sandbox?{}", write_cluster(setup)),
            Route::Run(run) => match write_link(run) {
                Ok(link) => f.write_str(&link),
                // The run is too long for a link.
                Err(_) => write!(f, "#/sandbox?{}", write_cluster(&run.setup)),
            },
            Route::Own(OwnPlace { code, stop: 0 }) => write!(f, "{OWN_LINK}{code}"),
            Route::Own(OwnPlace { code, stop }) => write!(f, "{OWN_LINK}{code}/{stop}"),
            Route::Challenge(key) => write!(f, "#/challenges/{key}"),
            Route::Experiment(key) => write!(f, "#/experiments/{key}"),
            Route::Lab(None) => f.write_str("#/lab"),
            Route::Lab(Some(stage)) => write!(f, "#/lab/{}", stage.key()),
            Route::WhatIf(changes, run) => {
                write!(f, "#/what-if/{changes}{}", run.to_string().trim_start_matches('#'))
            }
        }
    }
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
    a == b || is_same_protocol && a.parse::<Route>().is_ok_and(|route| b.parse::<Route>().ok() == Some(route))
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::share::{default_cluster, language_of, with_language};

    #[test]
    fn every_route_round_trips() {
        let lesson = Route::Lesson { slug: "duel".to_owned(), stop: 7 };
        let explore = Route::Explore { slug: "duel".to_owned(), stop: 7 };
        let start = Route::Start { slug: "minority-crash".to_owned() };
        let [glossary, term] = ["", "quorum"].map(|term| Route::Section(Section::Glossary(term.to_owned())));
        let [own, own_stop] = [0, 7].map(|stop| Route::Own(OwnPlace { code: "7VzN".to_owned(), stop }));
        for route in [
            Route::HOME,
            Route::Section(Section::Rules),
            glossary,
            term,
            lesson,
            explore,
            start,
            own,
            own_stop,
            Route::Sandbox(default_cluster()),
        ] {
            assert_eq!(route.to_string().parse::<Route>(), Ok(route));
        }
    }

    #[test]
    fn language_parameter_does_not_change_the_route() {
        let lesson = Route::Lesson { slug: "duel".to_owned(), stop: 7 };
        for route in [Route::HOME, Route::Section(Section::Rules), lesson, Route::Sandbox(default_cluster())]
        {
            let bare = route.to_string();
            let address = with_language(&bare, "de");
            assert_eq!((language_of(&bare), language_of(&address)), (None, Some("de")));
            assert_eq!(address.parse::<Route>(), Ok(route), "{address}");
            assert!(is_same_place(&bare, &address), "{address}");
            assert!(!is_same_place("#/lesson/duel/8?lang=de", &address), "{address}");
        }
        // Earlier versions also wrote default settings.
        let [short, long] = ["", "&balance=$100"].map(|more| format!("#/sandbox?protocol=bank{more}"));
        assert!(is_same_place(&short, &long) && !is_same_place(&short, "#/sandbox?protocol=bank&balance=$7"));
    }

    #[test]
    fn empty_fragment_is_the_home_page() {
        for hash in ["", "#", "#/", "/"] {
            assert_eq!(hash.parse::<Route>(), Ok(Route::HOME));
        }
    }

    #[test]
    fn invalid_routes_report_specific_errors() {
        assert_eq!("#/nowhere".parse::<Route>(), Err(RouteError::Page("nowhere".to_owned())));
        assert_eq!("#/lesson/duel/x".parse::<Route>(), Err(RouteError::Stop("x".to_owned())));
        assert_eq!("#/lesson/a/b/c".parse::<Route>(), Err(RouteError::Page("lesson/a/b/c".to_owned())));
    }
}
