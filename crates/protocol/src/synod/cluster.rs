//! The `Cluster` implementation: nodes, topology and textual settings.

use super::{
    Accepting, Adoption, Config, Layout, Learning, Learns, ProposerConfig, Rejections, Setting, SettingKind,
    Switches,
};
use crate::settings::is_majority;
use crate::{
    Act, Cluster, ConfigError, ConfigWarning, Member, MessageKind, NodeId, Numbering, Premise, Quorums, Role,
    SettingError, Timer, Value,
};

/// The value of a quorum setting that selects the default size.
const MAJORITY: &str = "majority";

impl Config {
    /// The default cluster, if `key` names this protocol.
    pub fn usual(key: &str) -> Option<Self> {
        let initial_values = [Some("Withdraw $20"), None, Some("Deposit $10")];
        let servers = |adoption| Config::servers(&Member::numbered('S', 3, &initial_values), adoption);
        match key {
            "synod" => Some(Config::apart(2, 3, 1)),
            "attempt-4" => Some(servers(Adoption::Own)),
            "attempt-4-continued" => Some(servers(Adoption::Highest)),
            _ => None,
        }
    }
}

impl Config {
    /// Returns a cluster with separate roles and default names: proposers A, B, …, acceptors A1, A2, …, and learners L,
    /// or L1, L2, …. A proposes foo and B proposes bar.
    pub fn apart(proposers: usize, acceptors: usize, learners: usize) -> Self {
        Config {
            layout: Layout::Apart,
            proposers: (0..proposers).map(Self::usual_proposer).collect(),
            acceptors: Self::acceptor_names(acceptors),
            learners: Self::learner_names(learners),
            numbering: Numbering::Pairs,
            rejections: Rejections::Silent,
            learning: Learning::Direct,
            adoption: Adoption::Highest,
            promise_quorum: None,
            accept_quorum: None,
            switches: Switches::default(),
            eager: false,
        }
    }

    /// Returns the default proposer for an index from 0. A proposes foo, B proposes bar, and the others have no value.
    pub fn usual_proposer(index: usize) -> ProposerConfig {
        let letter = u8::try_from(index).map_or('?', |index| char::from(b'A' + index.min(25)));
        let wants = ["foo", "bar"].get(index).copied().map(Value::new);
        ProposerConfig { name: letter.to_string(), wants, first: u32::try_from(index + 1).unwrap_or(1) }
    }

    /// Names the proposers P1, P2, …, as the course does.
    pub fn number_proposers(&mut self) {
        for (number, proposer) in (1..).zip(&mut self.proposers) {
            proposer.name = format!("P{number}");
        }
    }

    /// Returns the default acceptor names.
    pub fn acceptor_names(count: usize) -> Vec<String> {
        (1..=count).map(|number| format!("A{number}")).collect()
    }

    /// Returns the default learner names.
    pub fn learner_names(count: usize) -> Vec<String> {
        if count == 1 {
            vec!["L".to_owned()]
        } else {
            (1..=count).map(|number| format!("L{number}")).collect()
        }
    }
}

/// The rules as text settings: adoption, the servers' quorum sizes and the switches.
impl Config {
    /// A rule's options, with the correct one first. Empty for numeric settings and other keys.
    pub fn rule_options(key: &str) -> &'static [&'static str] {
        let rule = key.parse().ok().filter(|setting: &Setting| setting.kind() != SettingKind::Basic);
        rule.map_or(&[], Setting::options)
    }

    fn all_rules(&self) -> Vec<(&'static str, String)> {
        let mut rules = vec![self.entry(Setting::Adoption)];
        if self.layout == Layout::Together {
            let quorum_text =
                |quorum: Option<u32>| quorum.map_or(MAJORITY.to_owned(), |need| need.to_string());
            rules.push(("promise-quorum", quorum_text(self.promise_quorum)));
            rules.push(("accept-quorum", quorum_text(self.accept_quorum)));
        }
        let has_plain_servers = self.layout == Layout::Together && self.numbering == Numbering::Plain;
        let errata = Setting::of_kind(SettingKind::Erratum)
            .filter(|&rule| self.is_changed(rule) || (rule == Setting::ServerBallots && has_plain_servers));
        let switches = Setting::of_kind(SettingKind::Rule).filter(|rule| rule.is_switch());
        rules.extend(switches.chain(errata).map(|rule| self.entry(rule)));
        rules
    }

    /// The rules that differ from the defaults for the protocol's key.
    pub fn unusual_rules(&self) -> impl Iterator<Item = (&'static str, String)> {
        self.all_rules().into_iter().filter(|(key, value)| match key.parse() {
            Ok(Setting::Adoption) => ![Adoption::Highest, Adoption::Own].contains(&self.adoption),
            Ok(rule) => self.is_changed(rule),
            Err(_) => value != MAJORITY,
        })
    }

    /// Sets a rule, or another enumerated setting, from its key and option name.
    pub fn set_rule(&mut self, key: &str, value: &str) -> Result<(), SettingError> {
        let need = || {
            if is_majority(value) { Ok(None) } else { value.parse().map(Some).map_err(|_| SettingError::Bad) }
        };
        match key.parse() {
            // `learning: first-vote` is short for direct learning with `learns: first-vote`.
            Ok(Setting::Learning) if value.eq_ignore_ascii_case("first-vote") => {
                self.switches.learns = Learns::FirstVote;
                if self.layout == Layout::Apart {
                    self.learning = Learning::Direct;
                }
            }
            Ok(setting) if self.has(setting) => self.select(setting, value)?,
            _ if key == "promise-quorum" => self.promise_quorum = need()?,
            _ if key == "accept-quorum" => self.accept_quorum = need()?,
            _ => return Err(SettingError::Unknown),
        }
        Ok(())
    }

    /// Whether a setting applies. Servers with combined roles have no learners to notify, and no first ballots to space out.
    fn has(&self, setting: Setting) -> bool {
        ![Setting::Learning, Setting::Stride].contains(&setting) || self.layout == Layout::Apart
    }
}

impl Cluster for Config {
    fn key(&self) -> &'static str {
        match (self.layout, self.adoption) {
            (Layout::Apart, _) => "synod",
            (Layout::Together, Adoption::Own) => "attempt-4",
            (Layout::Together, _) => "attempt-4-continued",
        }
    }

    fn size(&self) -> usize {
        Config::size(self)
    }

    fn name(&self, node: NodeId) -> &str {
        self.names().nth(node.index()).expect("the node belongs to this cluster")
    }

    fn role(&self, node: NodeId) -> Role {
        let learners = self.proposers.len() + self.acceptors.len();
        match (self.layout, node.index()) {
            (Layout::Together, _) => Role::Server,
            (_, index) if index < self.proposers.len() => Role::Proposer,
            (_, index) if index < learners => Role::Acceptor,
            _ => Role::Learner,
        }
    }

    fn roles(&self) -> Vec<Role> {
        // Learners are drawn next to the nodes that notify them, so that no message crosses a column.
        match (self.layout, self.learning, self.learners.is_empty()) {
            (Layout::Together, ..) => vec![Role::Server],
            (_, _, true) => vec![Role::Proposer, Role::Acceptor],
            (_, Learning::ViaProposer, _) => vec![Role::Learner, Role::Proposer, Role::Acceptor],
            (_, Learning::Direct, _) => vec![Role::Proposer, Role::Acceptor, Role::Learner],
        }
    }

    fn talk(&self, a: NodeId, b: NodeId) -> bool {
        let to_learners = match self.learning {
            Learning::ViaProposer => Role::Proposer,
            Learning::Direct => Role::Acceptor,
        };
        match (self.role(a.min(b)), self.role(a.max(b))) {
            (Role::Proposer, Role::Acceptor) | (Role::Server, Role::Server) => true,
            (role, Role::Learner) => role == to_learners,
            _ => false,
        }
    }

    fn kinds(&self) -> Vec<MessageKind> {
        use MessageKind::{Accept, Accepted, Prepare, Promise, Reject, Success};
        let mut kinds = vec![Prepare, Promise, Accept, Accepted];
        if self.learning == Learning::ViaProposer && !self.learners.is_empty() {
            kinds.push(Success);
        }
        if self.rejections == Rejections::Answered {
            kinds.push(Reject);
        }
        kinds
    }

    fn numbering(&self) -> Numbering {
        self.numbering
    }

    fn quorums(&self) -> Option<Quorums> {
        let voters = self.acceptor_ids().collect();
        Some(Quorums { promise: self.promise_quorum(), accept: self.accept_quorum(), voters })
    }

    fn is_eager(&self) -> bool {
        self.eager
    }

    fn accepting_promises(&self) -> bool {
        self.switches.accepting == Accepting::RaisesPromise
    }

    fn upholds(&self, premise: Premise) -> bool {
        let rules: &[Setting] = match premise {
            Premise::KeptPromises => &[Setting::Promises, Setting::KeepPromise],
            Premise::FullQuorums => &[Setting::Waits, Setting::Counting, Setting::Choice, Setting::Learns],
            Premise::StableStorage => &[Setting::KeepPromise, Setting::KeepAcceptance, Setting::KeepNumber],
        };
        !rules.iter().any(|&rule| self.is_changed(rule))
    }

    fn can_be_timed(&self) -> bool {
        true
    }

    fn values(&self) -> Vec<&Value> {
        self.proposers.iter().filter_map(|proposer| proposer.wants.as_ref()).collect()
    }

    fn validate(&self) -> Result<Vec<ConfigWarning>, ConfigError> {
        Config::validate(self)
    }

    fn settings(&self) -> Vec<(&'static str, String)> {
        let mut settings = vec![("servers", Member::write_list(&self.members()))];
        settings.extend([Setting::Rejections, Setting::Eager].map(|setting| self.entry(setting)));
        if self.layout == Layout::Together {
            settings.extend([Setting::Numbers, Setting::Notation].map(|setting| self.entry(setting)));
        }
        settings.extend(self.unusual_rules());
        settings
    }

    fn rules(&self) -> Vec<(&'static str, String)> {
        self.all_rules()
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), SettingError> {
        if key != "servers" {
            return self.set_rule(key, value);
        }
        self.set_servers(&Member::parse_list(value)?);
        Ok(())
    }

    fn options(&self, key: &str) -> &'static [&'static str] {
        key.parse().ok().filter(|&setting| self.has(setting)).map_or(&[], Setting::options)
    }

    fn has_act(&self, role: Role, act: Act) -> bool {
        role.proposes() && matches!(act, Act::Prepare { .. } | Act::SendAccept | Act::SendSuccess)
    }

    fn has_timer(&self, role: Role, timer: Timer) -> bool {
        role.proposes() && timer == Timer::Retry
    }
}
