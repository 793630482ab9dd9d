//! Parses and prints every address of the page.

use super::catalogue::section::segments;
use super::{CHALLENGES, Section};
use crate::check::Experiment;
use crate::protocol::script::Stage;
use crate::share::{
    Route, RouteError, parse_measurement, parse_route, repaired, unescaped, unwrapped, write_route,
};
use crate::sim::replay::Changes;
use std::fmt;
use std::str::FromStr;

/// The meaning of a URL fragment. [`FromStr`] parses it and [`fmt::Display`] prints it.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Location {
    /// The home page or a page under it.
    Section(Section),
    /// Any other page. [`Location::from`] turns [`Route::Home`] into a section.
    Route(Route),
    /// The challenge with this key, which opens in the sandbox.
    Challenge(&'static str),
    /// The experiment with this key, which opens in the sandbox.
    Experiment(&'static str),
    /// The student's own code for a stage of the lab, by default the first that has not passed.
    Lab(Option<Stage>),
    /// The replay of a route's run under some changes.
    #[doc(hidden)]
    WhatIf(Changes, Route),
}

impl Location {
    /// Whether opening this location leads to another address.
    pub fn is_redirect(&self) -> bool {
        matches!(self, Location::Challenge(_) | Location::Experiment(_) | Location::Lab(None))
    }
}

impl From<Route> for Location {
    fn from(route: Route) -> Self {
        if route == Route::Home { Location::Section(Section::Front) } else { Location::Route(route) }
    }
}

impl FromStr for Location {
    type Err = RouteError;

    fn from_str(hash: &str) -> Result<Self, RouteError> {
        if let Some(rest) = unwrapped(hash).trim_start_matches(['#', '/']).strip_prefix("what-if/")
            && let Some((change, route)) = rest.split_once('/')
            && let Some(change) = unescaped(change).and_then(|change| Changes::parse(&change))
        {
            return parse_route(&format!("#/{route}")).map(|route| Self::WhatIf(change, route));
        }
        let location = match segments(&repaired(hash))[..] {
            ["challenges", key] => CHALLENGES
                .iter()
                .find(|challenge| challenge.key == key)
                .map(|challenge| Self::Challenge(challenge.key)),
            ["experiments", key] => Experiment::named(key).map(|experiment| Self::Experiment(experiment.key)),
            ["simulate", code, ..]
                if code.starts_with(char::is_numeric)
                    && let Err(error) = parse_measurement(code) =>
            {
                return Err(RouteError::Link(error));
            }
            ["lab"] => Some(Self::Lab(None)),
            ["lab", name] => Stage::all()
                .find(|stage| stage.key() == name || stage.number().to_string() == name)
                .map(|stage| Self::Lab(Some(stage))),
            _ => Section::parse(hash).map(Self::Section),
        };
        location.map_or_else(|| parse_route(hash).map(Self::from), Ok)
    }
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Location::Section(section) => f.write_str(&section.address()),
            Location::Route(route) => f.write_str(&write_route(route)),
            Location::Challenge(key) => write!(f, "#/challenges/{key}"),
            Location::Experiment(key) => write!(f, "#/experiments/{key}"),
            Location::WhatIf(change, route) => {
                write!(f, "#/what-if/{change}{}", write_route(route).trim_start_matches('#'))
            }
            Location::Lab(None) => f.write_str("#/lab"),
            Location::Lab(Some(stage)) => write!(f, "#/lab/{}", stage.key()),
        }
    }
}
