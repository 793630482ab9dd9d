//! The cluster form's draft, which holds the input as typed until it is applied.

use lesson::share::{ClusterError, escaped, parse_cluster};
use protocol::synod::{Config, ProposerConfig, Setting};
use protocol::{Map, Member, Setup, Value, script};

/// The settings of a cluster that is being edited.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Draft {
    /// A draft for single-decree Paxos with separate roles.
    Apart(ApartDraft),
    /// A draft for any other protocol.
    Words(WordsDraft),
}

impl Draft {
    /// Creates a draft from an existing cluster.
    pub fn of(setup: &Setup) -> Self {
        match setup.apart() {
            Some(config) => Draft::Apart(ApartDraft::of(config)),
            None => Draft::Words(WordsDraft::of(setup)),
        }
    }

    /// Creates the default draft for a protocol.
    pub fn usual(key: &str) -> Self {
        Self::of(&Setup::usual(key).expect("every protocol has a default cluster"))
    }

    /// The protocol's key.
    pub fn protocol(&self) -> &'static str {
        match self {
            Draft::Apart(_) => Setup::KEYS[0],
            Draft::Words(draft) => draft.setup.key(),
        }
    }

    /// Builds the cluster, or returns an error message.
    pub fn build(&self) -> Result<Setup, String> {
        match self {
            Draft::Apart(draft) => draft.build(),
            Draft::Words(draft) => draft.build(),
        }
    }
}

/// A draft that consists of textual key–value settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WordsDraft {
    /// The cluster that the settings are applied to.
    setup: Setup,
    /// The settings as typed.
    settings: Vec<(&'static str, String)>,
}

impl WordsDraft {
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    fn of(setup: &Setup) -> Self {
        let mut settings = setup.all_settings();
        // The lab's editor sets these.
        settings.retain(|(key, _)| ![script::Config::CODE, script::Config::STAGE].contains(key));
        WordsDraft { setup: setup.clone(), settings }
    }

    /// Returns the keys of the settings that switch a rule off.
    pub fn rules(&self) -> impl Iterator<Item = &'static str> {
        self.setup.cluster().rules().into_iter().map(|(key, _)| key)
    }

    /// Returns each setting's key, typed value and options. The options are empty for free text.
    pub fn settings(&self) -> impl Iterator<Item = (&'static str, &str, &'static [&'static str])> {
        let options = |key: &str| self.setup.cluster().options(key);
        self.settings.iter().map(move |(key, value)| (*key, value.as_str(), options(key)))
    }

    /// Returns a copy with one setting changed.
    #[must_use]
    pub fn with(&self, key: &str, value: &str) -> Self {
        let mut next = self.clone();
        for (_, old) in next.settings.iter_mut().filter(|(other, _)| *other == key) {
            value.clone_into(old);
        }
        // A way to read shows nothing unless a client reads.
        let lacks_operations = next.settings.contains(&("operations", String::new()));
        let has_own_reads = key == "reads" && value != "log";
        if has_own_reads && lacks_operations { next.with("operations", "Put k x; Get k") } else { next }
    }

    /// Returns a copy with a member list resized to `count`.
    #[must_use]
    pub fn with_members(&self, key: &str, count: usize) -> Self {
        let mut members = self.members(key);
        let letter = members.first().and_then(|member| member.name.chars().next()).unwrap_or('S');
        let fresh = Member::numbered(letter, count, &[]);
        members.truncate(count);
        members.extend(fresh.into_iter().skip(members.len()));
        self.with(key, &Member::write_list(&members))
    }

    /// Returns a copy with the value that a member proposes changed.
    #[must_use]
    pub fn with_condition(&self, key: &str, index: usize, value: &str) -> Self {
        let mut members = self.members(key);
        if let Some(member) = members.get_mut(index) {
            // A value cannot contain the member separator.
            let value = value.trim().replace(';', ",");
            member.wants = (!value.is_empty()).then(|| Value::new(&value));
        }
        self.with(key, &Member::write_list(&members))
    }

    /// Parses a member list. Returns an empty list if it is invalid.
    pub fn members(&self, key: &str) -> Vec<Member> {
        let text =
            self.settings.iter().find(|(other, _)| *other == key).map_or("", |(_, value)| value.as_str());
        Member::parse_list(text).unwrap_or_default()
    }

    fn build(&self) -> Result<Setup, String> {
        let mut setup = self.setup.clone();
        for (key, value) in &self.settings {
            let outcome = setup.cluster_mut().set(key, value.trim());
            outcome.map_err(|error| ClusterError::of_setting(error, &setup, key, value).words())?;
        }
        match setup.cluster().validate() {
            Ok(_) => Ok(setup.ranked()),
            Err(error) => Err(ClusterError::Config(error).words()),
        }
    }
}

/// A draft for single-decree Paxos with separate roles.
///
/// It stores the settings in their URL form, so that the form and URLs share one parser and its error messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApartDraft {
    /// Each proposer's value and first ballot.
    pub proposers: Vec<(String, String)>,
    /// The other settings by name. The two quorum sizes have separate entries, which are empty for a majority.
    settings: Map<&'static str, String>,
}

/// The default values of newly added proposers.
const VALUES: [&str; Config::PROPOSERS_MAX] = ["foo", "bar", "baz", "qux", "quux"];

impl ApartDraft {
    fn of(config: &Config) -> Self {
        let mut settings: Map<_, _> = Setting::all().map(|setting| config.entry(setting)).collect();
        settings.insert("acceptors", config.acceptors.len().to_string());
        settings.insert("learners", config.learners.len().to_string());
        let to_text = |quorum: Option<u32>| quorum.map_or_else(String::new, |quorum| quorum.to_string());
        settings.insert("promise", to_text(config.promise_quorum));
        settings.insert("accept", to_text(config.accept_quorum));
        let proposer = |proposer: &ProposerConfig| {
            let wants = proposer.wants.as_ref().map_or_else(String::new, Value::to_string);
            (wants, proposer.first.to_string())
        };
        ApartDraft { proposers: config.proposers.iter().map(proposer).collect(), settings }
    }

    /// Returns a setting as typed.
    pub fn get(&self, name: &str) -> &str {
        self.settings.get(name).map_or("", String::as_str)
    }

    /// Returns a copy with one setting changed.
    #[must_use]
    pub fn with(&self, name: &'static str, value: String) -> Self {
        let mut next = self.clone();
        next.settings.insert(name, value);
        next
    }

    /// Returns a copy with `count` proposers. New proposers get the next default values and ballots.
    #[must_use]
    pub fn with_proposers(&self, count: usize) -> Self {
        let mut next = self.clone();
        next.proposers.truncate(count);
        for (index, value) in VALUES.iter().enumerate().take(count).skip(next.proposers.len()) {
            next.proposers.push(((*value).to_owned(), (index + 1).to_string()));
        }
        next
    }

    /// Returns a copy with one proposer's value or first ballot changed.
    #[must_use]
    pub fn with_proposer(&self, index: usize, change: impl FnOnce(&mut (String, String))) -> Self {
        let mut next = self.clone();
        if let Some(proposer) = next.proposers.get_mut(index) {
            change(proposer);
        }
        next
    }

    fn build(&self) -> Result<Setup, String> {
        let keys = ["acceptors", "learners"].into_iter().chain(Setting::all().map(Setting::key));
        let mut query: Vec<String> = keys.map(|key| format!("{key}={}", self.get(key))).collect();
        let proposer =
            |(wants, first): &(String, String)| format!("{}:{}", escaped(wants.trim()), first.trim());
        query
            .push(format!("proposers={}", self.proposers.iter().map(proposer).collect::<Vec<_>>().join(",")));
        let size = |name| match self.get(name).trim() {
            "" => "majority".to_owned(),
            size => size.to_lowercase(),
        };
        query.push(format!("quorums={},{}", size("promise"), size("accept")));
        parse_cluster(&query.join("&")).map_err(|error| error.words())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::share::default_cluster;

    fn apart(setup: &Setup) -> ApartDraft {
        match Draft::of(setup) {
            Draft::Apart(draft) => draft,
            Draft::Words(_) => panic!("expected separate roles"),
        }
    }

    #[test]
    fn unchanged_draft_builds_the_same_cluster() {
        for key in Setup::KEYS {
            let setup = Setup::usual(key).expect("every protocol has a default cluster");
            assert_eq!(Draft::of(&setup).build(), Ok(setup), "{key}");
            assert_eq!(Draft::usual(key).protocol(), key);
        }
    }

    #[test]
    fn draft_preserves_non_default_settings() {
        let odd = parse_cluster("adoption=own&quorums=1,3&rejections=answered&proposers=:7")
            .expect("a valid cluster");
        assert_eq!(Draft::of(&odd).build(), Ok(odd));
    }

    #[test]
    fn invalid_draft_reports_an_error() {
        let draft = apart(&default_cluster());
        assert_eq!(
            draft.with("promise", "9".to_owned()).build(),
            Err(parse_cluster("quorums=9,2").unwrap_err().words())
        );
        assert!(draft.with_proposer(0, |proposer| proposer.1 = "x".to_owned()).build().is_err());
        assert!(draft.with("acceptors", "0".to_owned()).build().is_err());
    }

    #[test]
    fn majority_may_be_typed_in_any_case() {
        let draft = apart(&default_cluster()).with("accept", "Majority".to_owned());
        assert_eq!(draft.build(), Ok(default_cluster()));
    }

    #[test]
    fn empty_quorum_stays_a_majority() {
        let draft = apart(&default_cluster()).with("promise", "2".to_owned());
        let applied = apart(&draft.build().expect("a valid cluster"));
        assert_eq!((applied.get("promise"), applied.get("accept")), ("2", ""));
        let larger = applied.with("acceptors", "5".to_owned()).build().expect("a valid cluster");
        assert_eq!(larger.apart().map(Config::accept_quorum), Some(3));
    }

    #[test]
    fn value_keeps_special_characters() {
        let draft =
            apart(&default_cluster()).with_proposer(0, |proposer| proposer.0 = "a,b:&=% ü".to_owned());
        let setup = draft.build().expect("a valid cluster");
        let config = setup.apart().expect("the roles are separate");
        assert_eq!(config.proposers[0].wants, Some(Value::new("a,b:&=% ü")));
    }

    #[test]
    fn server_count_and_values_can_be_edited() {
        let Draft::Words(draft) = Draft::usual("attempt-2") else { panic!("expected key–value settings") };
        let draft = draft.with_members("servers", 5).with_condition("servers", 4, "Withdraw $50");
        let setup = draft.build().expect("a valid cluster");
        assert_eq!((setup.size(), setup.cluster().values().len()), (5, 3));
        assert!(draft.with_members("servers", 1).build().is_err());
        assert_eq!(draft.with_condition("servers", 0, "one; two").build().map(|setup| setup.size()), Ok(5));
    }
}
