//! A cluster as a URL query: `proposers=foo:1,bar:2&acceptors=3&learners=1&numbers=pairs…`.
//!
//! Omitted settings come from [`default_cluster`]. Unknown settings are errors, so that typos are noticed.

use super::escape::{escaped, unescaped};
use protocol::synod::{Config, ProposerConfig, Setting};
use protocol::{ConfigError, SettingError, Setup, Value};

/// An error from parsing or validating a cluster.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
#[error("{}", self.words())]
pub enum ClusterError {
    /// The protocol is unknown.
    Protocol(String),
    /// The setting is unknown.
    Setting(String),
    /// The value is invalid for this setting.
    Value {
        /// The setting's key.
        setting: String,
        /// The rejected value.
        value: String,
    },
    /// The cluster configuration is invalid.
    Config(ConfigError),
    /// A setting's number lies outside its range.
    OutOfRange {
        /// The setting's key.
        setting: String,
        /// The smallest valid number.
        least: u32,
        /// The largest valid number.
        most: u32,
    },
}

impl ClusterError {
    /// Says why a cluster has refused a setting.
    pub fn of_setting(error: SettingError, setup: &Setup, setting: &str, value: &str) -> Self {
        let range = setup.range_of(setting).filter(|_| value.trim().parse::<i128>().is_ok());
        let setting = setting.to_owned();
        match (error, range) {
            (SettingError::Unknown, _) => ClusterError::Setting(setting),
            (SettingError::Bad, Some((least, most))) => ClusterError::OutOfRange { setting, least, most },
            (SettingError::Bad, None) => ClusterError::Value { setting, value: value.to_owned() },
        }
    }
}

/// The quorum size that scales with the number of acceptors. It can replace either number or both.
const MAJORITY: &str = "majority";

/// The setting that names the proposers P1, P2, … instead of A, B, ….
const NUMBERED: (&str, &str) = ("names", "numbered");

/// The sandbox's default cluster: two proposers, three acceptors and one learner.
pub fn default_cluster() -> Setup {
    Setup::Synod(default_synod())
}

/// Returns the configuration of [`default_cluster`].
pub(crate) fn default_synod() -> Config {
    Config::apart(2, 3, 1)
}

/// Parses a cluster from a URL query.
pub fn parse_cluster(query: &str) -> Result<Setup, ClusterError> {
    parse_as_listed(query).map(Setup::ranked)
}

/// Like [`parse_cluster`], but leaves the nodes in the order of the query.
pub(crate) fn parse_as_listed(query: &str) -> Result<Setup, ClusterError> {
    let pairs = query.split('&').filter(|pair| !pair.is_empty());
    let pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    let protocol = pairs.clone().find(|(setting, _)| *setting == "protocol").map_or("synod", |(_, key)| key);
    let protocol = Setup::KEYS.into_iter().find(|key| key.eq_ignore_ascii_case(protocol)).unwrap_or(protocol);
    if protocol != "synod" {
        return parse_settings(protocol, pairs);
    }
    let mut config = default_synod();
    let is_numbered =
        |(key, value): (&str, &str)| key == NUMBERED.0 && value.eq_ignore_ascii_case(NUMBERED.1);
    for (setting, value) in pairs.clone().filter(|&pair| !is_numbered(pair)) {
        apply(&mut config, setting, value)?;
    }
    if pairs.clone().any(is_numbered) {
        config.number_proposers();
    }
    config.validate().map_err(ClusterError::Config)?;
    Ok(Setup::Synod(config))
}

/// Parses a cluster from named settings, using defaults for absent ones.
fn parse_settings<'a>(
    protocol: &str,
    pairs: impl Iterator<Item = (&'a str, &'a str)>,
) -> Result<Setup, ClusterError> {
    let mut setup = Setup::usual(protocol).ok_or_else(|| ClusterError::Protocol(protocol.to_owned()))?;
    for (setting, value) in pairs.filter(|(setting, _)| *setting != "protocol") {
        let bad = || ClusterError::Value { setting: setting.to_owned(), value: value.to_owned() };
        let decoded = unescaped(value).ok_or_else(bad)?;
        let outcome = setup.cluster_mut().set(setting, &decoded);
        outcome.map_err(|error| ClusterError::of_setting(error, &setup, setting, value))?;
    }
    setup.cluster().validate().map_err(ClusterError::Config)?;
    Ok(setup)
}

fn apply(config: &mut Config, setting: &str, value: &str) -> Result<(), ClusterError> {
    let bad = || ClusterError::Value { setting: setting.to_owned(), value: value.to_owned() };
    // Reject a huge count before it causes an allocation.
    let count = || value.parse::<usize>().ok().filter(|&count| count <= 99).ok_or_else(bad);
    match (setting, value) {
        ("protocol", _) => {}
        ("proposers", value) => config.proposers = parse_proposers(value).ok_or_else(bad)?,
        ("acceptors", _) => config.acceptors = Config::acceptor_names(count()?),
        ("learners", _) => config.learners = Config::learner_names(count()?),
        ("quorums", value) => {
            let sizes = unescaped(value).ok_or_else(bad)?;
            let sizes = sizes.trim();
            let (promise, accept) =
                sizes.split_once([',', ';']).or(sizes.split_once(' ')).unwrap_or((sizes, sizes));
            for (key, size) in [("promise-quorum", promise), ("accept-quorum", accept)] {
                config.set_rule(key, size.trim()).map_err(|_| bad())?;
            }
        }
        _ => {
            return config.set_rule(setting, value).map_err(|error| match error {
                SettingError::Unknown => ClusterError::Setting(setting.to_owned()),
                SettingError::Bad => bad(),
            });
        }
    }
    Ok(())
}

fn parse_proposers(value: &str) -> Option<Vec<ProposerConfig>> {
    let parse = |(index, entry): (usize, &str)| {
        let (wants, first) = entry.rsplit_once(':')?;
        let wants = unescaped(wants)?;
        let wants = (!wants.is_empty()).then(|| Value::new(&wants));
        Some(ProposerConfig { wants, first: first.parse().ok()?, ..Config::usual_proposer(index) })
    };
    value.split(',').enumerate().map(parse).collect()
}

/// Formats a protocol and its non-default settings. `escape` encodes reserved characters.
pub(crate) fn format_settings(setup: &Setup, escape: impl Fn(&str) -> String) -> String {
    let pair = |(key, value): (&str, String)| ["&", key, "=", &escape(&value)].concat();
    let settings: String = setup.telling_settings().into_iter().map(pair).collect();
    [setup.key(), &settings].concat()
}

/// Formats a cluster as a URL query. Nodes with separate roles lose their names, unless they are the sandbox's or the
/// course's.
pub fn write_cluster(setup: &Setup) -> String {
    let Some(config) = setup.apart() else {
        return ["protocol=", &format_settings(setup, escaped)].concat();
    };
    let proposer = |proposer: &ProposerConfig| {
        let wants = proposer.wants.as_ref().map_or_default(Value::as_str);
        format!("{}:{}", escaped(wants), proposer.first)
    };
    let proposers: Vec<String> = config.proposers.iter().map(proposer).collect();
    let size = |quorum: Option<u32>| quorum.map_or_else(|| MAJORITY.to_owned(), |size| size.to_string());
    let quorums = match (config.promise_quorum, config.accept_quorum) {
        (None, None) => MAJORITY.to_owned(),
        (promise, accept) => format!("{},{}", size(promise), size(accept)),
    };
    let pair = |setting: Setting| format!("&{}={}", setting.key(), config.option(setting));
    let basics = [Setting::Numbers, Setting::Rejections, Setting::Learning].into_iter();
    let basics = basics.chain(Some(Setting::Adoption).filter(|&rule| config.is_changed(rule)));
    let mut numbered = config.clone();
    numbered.number_proposers();
    let names = if numbered == *config { format!("&{}={}", NUMBERED.0, NUMBERED.1) } else { String::new() };
    format!(
        "protocol={}&proposers={}{names}&acceptors={}&learners={}{}&quorums={quorums}{}{}",
        setup.key(),
        proposers.join(","),
        config.acceptors.len(),
        config.learners.len(),
        basics.map(pair).collect::<String>(),
        pair(Setting::Eager),
        config.changed_switches().map(pair).collect::<String>(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cluster_round_trips() {
        let query = "proposers=a%20b%2Cc:3,:4&acceptors=5&learners=3&numbers=plain&rejections=answered\
                     &learning=proposer&adoption=own&quorums=2,4&eager=yes";
        let cluster = parse_cluster(query).expect("a valid cluster");
        let config = cluster.apart().expect("single-decree Paxos");
        assert_eq!(config.proposers[0].wants, Some(Value::new("a b,c")));
        assert_eq!(config.proposers[1].wants, None);
        assert_eq!(parse_cluster(&write_cluster(&cluster)), Ok(cluster));
    }

    #[test]
    fn numbered_proposers_keep_their_names() {
        let cluster = parse_cluster("names=numbered&proposers=x:1,y:2").expect("a valid cluster");
        assert!(cluster.node_named("P2").is_some());
        assert_eq!(parse_cluster(&write_cluster(&cluster)), Ok(cluster));
    }

    /// A majority scales with the number of acceptors, while an explicit size is fixed.
    #[test]
    fn quorums_can_mix_majority_and_fixed_size() {
        for (quorums, sizes) in
            [("2,majority", (2, 3)), ("majority,4", (3, 4)), ("majority,majority", (3, 3))]
        {
            let cluster = parse_cluster(&format!("acceptors=5&quorums={quorums}")).expect("a valid cluster");
            let config = cluster.apart().expect("single-decree Paxos");
            assert_eq!((config.promise_quorum(), config.accept_quorum()), sizes);
            assert_eq!(parse_cluster(&write_cluster(&cluster)), Ok(cluster));
        }
    }

    #[test]
    fn invalid_queries_report_specific_errors() {
        let value =
            |setting: &str, value: &str| ClusterError::Value { setting: setting.into(), value: value.into() };
        for (query, error) in [
            ("protocol=zab", ClusterError::Protocol("zab".to_owned())),
            ("acceptors=0", ClusterError::Config(ConfigError::Acceptors(0))),
            ("acceptors=10", ClusterError::Config(ConfigError::Acceptors(10))),
            ("acceptors=1000000000", value("acceptors", "1000000000")),
            ("acceptors=many", value("acceptors", "many")),
            ("numbers=roman", value("numbers", "roman")),
            ("quorums=1 2 3", value("quorums", "1 2 3")),
            ("quorums=2,most", value("quorums", "2,most")),
            ("quorums=0,3", ClusterError::Config(ConfigError::Quorum(0))),
            ("proposers=foo", value("proposers", "foo")),
            ("colour=red", ClusterError::Setting("colour".to_owned())),
        ] {
            assert_eq!(parse_cluster(query), Err(error), "{query}");
        }
    }

    #[test]
    fn non_intersecting_quorums_are_allowed() {
        assert!(parse_cluster("acceptors=4&quorums=2,2").is_ok());
    }
}
