//! The `Cluster` implementation: nodes, topology and textual settings.

use super::textbook::Reads;
use super::{Config, Executes, Gaps, Leaders, Rung, Takeover, textbook};
use crate::errata::Erratum;
use crate::settings::{NO_YES, option};
use crate::{
    Act, Cluster, ConfigError, ConfigWarning, MessageKind, NodeId, Numbering, Quorums, Role, Sequence,
    SettingError, Timer, Value,
};

const SERVERS: [&str; 9] = ["S1", "S2", "S3", "S4", "S5", "S6", "S7", "S8", "S9"];
const CLIENTS: [&str; 6] = ["C1", "C2", "C3", "C4", "C5", "C6"];
/// The maximum number of requests per client. Larger request numbers would not fit in a message's label.
const REQUESTS_MAX: u32 = 9_999;

const ORDER: [&str; 2] = ["arrival", "leader"];
const GAPS: [&str; 3] = ["ignored", "discarded", "buffered"];
const TAKEOVER: [&str; 4] = ["never", "alone", "lead", "prepare"];
const LEADERS: [&str; 3] = ["alike", "named", "rounds"];
const PROMISES: [&str; 2] = ["empty", "accepted"];
const EXECUTES: [&str; 3] = ["accept", "learns", "commit"];
const CONFLICTS: [&str; 2] = ["first", "last"];
const BEGINS: [&str; 2] = ["nobody", "first"];
const INSTANCES: [&str; 2] = ["many", "one"];
const EXECUTED: [&str; 2] = ["kept", "overwritten"];
pub(super) const ADOPTION: [&str; 2] = ["highest", "own"];

const GAPS_OF: [Gaps; 3] = [Gaps::Ignored, Gaps::Discarded, Gaps::Buffered];
const TAKEOVER_OF: [Takeover; 4] = [Takeover::Never, Takeover::Alone, Takeover::Lead, Takeover::Prepare];
const LEADERS_OF: [Leaders; 3] = [Leaders::Alike, Leaders::Named, Leaders::Rounds];
const EXECUTES_OF: [Executes; 3] = [Executes::OnAccept, Executes::OnLearns, Executes::OnCommit];

/// The enumerated settings and their options.
const OPTIONS: [(&str, &[&str]); 13] = [
    ("order", &ORDER),
    ("begins", &BEGINS),
    ("sequence-numbers", &NO_YES),
    ("gaps", &GAPS),
    ("learns", &NO_YES),
    ("one-at-a-time", &NO_YES),
    ("wait", &NO_YES),
    ("takeover", &TAKEOVER),
    ("leaders", &LEADERS),
    ("promises", &PROMISES),
    ("execute", &EXECUTES),
    ("conflict", &CONFLICTS),
    ("instances", &INSTANCES),
];

impl Config {
    /// Returns the cluster with these settings changed.
    #[must_use]
    pub fn with(&self, settings: &[(&str, &str)]) -> Config {
        let mut config = self.clone();
        for (key, value) in settings {
            config.set(key, value).expect("the setting is valid");
        }
        config
    }

    pub fn is_set(&self, key: &str, value: &str) -> bool {
        self.rules().iter().any(|rule| (rule.0, rule.1.as_str()) == (key, value))
    }

    fn executed_rule(&self) -> Option<(&'static str, String)> {
        let matters = self.executes != Executes::OnAccept || self.overwrites_executed;
        matters.then(|| ("executed", EXECUTED[usize::from(self.overwrites_executed)].to_owned()))
    }

    fn adoption_rule(&self) -> Option<(&'static str, String)> {
        let matters = self.promise_carries || self.ignores_reports;
        matters.then(|| ("adoption", ADOPTION[usize::from(self.ignores_reports)].to_owned()))
    }

    /// Returns the default cluster, if `key` names a rung or textbook Multi-Paxos.
    pub fn usual(key: &str) -> Option<Self> {
        Rung::named(key).map(Config::of_rung).or_else(|| Config::usual_textbook(key))
    }

    pub fn set_clients(&mut self, count: u8) {
        self.clients = count;
        self.firsts = self.client_ids().map(|client| self.request(client, 0)).collect();
    }

    /// The enumerated settings that this protocol has. Textbook Multi-Paxos fixes all but the initial leader.
    fn enumerated(&self) -> impl Iterator<Item = (&'static str, &'static [&'static str])> {
        OPTIONS.into_iter().filter(|(key, _)| !self.is_textbook() || *key == "begins")
    }

    /// Returns the index of a setting's current value among its options.
    fn selected_index(&self, key: &str) -> usize {
        match key {
            "order" => usize::from(self.has_leader),
            "begins" => usize::from(self.begins_led),
            "sequence-numbers" => usize::from(self.has_numbers),
            "gaps" => self.gaps as usize,
            "learns" => usize::from(self.has_learns),
            "one-at-a-time" => usize::from(self.stops_and_waits),
            "wait" => usize::from(self.waits_for_learn),
            "takeover" => self.takeover as usize,
            "leaders" => self.leaders as usize,
            "promises" => usize::from(self.promise_carries),
            "execute" => self.executes as usize,
            "conflict" => usize::from(self.last_wins),
            _ => usize::from(self.is_single_decree),
        }
    }

    fn choose(&mut self, key: &str, index: usize) {
        let is_on = index == 1;
        match key {
            "order" => self.has_leader = is_on,
            "begins" => self.begins_led = is_on,
            "sequence-numbers" => self.has_numbers = is_on,
            "gaps" => self.gaps = GAPS_OF[index],
            "learns" => self.has_learns = is_on,
            "one-at-a-time" => self.stops_and_waits = is_on,
            "wait" => self.waits_for_learn = is_on,
            "takeover" => self.takeover = TAKEOVER_OF[index],
            "leaders" => self.leaders = LEADERS_OF[index],
            "promises" => self.promise_carries = is_on,
            "execute" => self.executes = EXECUTES_OF[index],
            "conflict" => self.last_wins = is_on,
            _ => self.is_single_decree = is_on,
        }
    }

    /// Returns the key of the first setting whose prerequisite is not met.
    fn unmet_prerequisite(&self) -> Option<&'static str> {
        let slots = self.keeps_slots();
        [
            (self.gaps != Gaps::Ignored && !self.has_numbers, "gaps"),
            (self.has_numbers && !self.has_leader, "sequence-numbers"),
            (self.has_learns && !slots, "learns"),
            (self.stops_and_waits && !self.has_learns, "one-at-a-time"),
            (self.waits_for_learn && !self.has_learns, "wait"),
            (self.takeover != Takeover::Never && !slots, "takeover"),
            (self.takeover == Takeover::Prepare && self.leaders == Leaders::Alike, "takeover"),
            (self.leaders != Leaders::Alike && !slots, "leaders"),
            (self.promise_carries && self.leaders == Leaders::Alike, "promises"),
            (self.executes != Executes::OnAccept && !self.has_learns, "execute"),
            (self.is_single_decree && !slots, "instances"),
            (self.fills_gaps && !self.has_quorums(), "no-ops"),
        ]
        .into_iter()
        .find_map(|(is_wrong, key)| is_wrong.then_some(key))
    }
}

impl Cluster for Config {
    fn written_operation(&self, command: &Value) -> Option<&str> {
        Config::written_operation(self, command)
    }

    fn servers_added_by(&self, command: &Value) -> Option<u8> {
        (self.is_textbook() && command.as_str() == textbook::RECONFIGURE).then(|| self.new_servers())
    }

    fn key(&self) -> &'static str {
        if self.is_textbook() { textbook::KEY } else { self.rung.key() }
    }

    fn size(&self) -> usize {
        usize::from(self.servers) + usize::from(self.clients)
    }

    fn name(&self, node: NodeId) -> &str {
        match node.0.checked_sub(self.servers) {
            Some(client) => CLIENTS[usize::from(client)],
            None => SERVERS[node.index()],
        }
    }

    fn role(&self, node: NodeId) -> Role {
        if node.0 < self.servers { Role::Server } else { Role::Client }
    }

    fn roles(&self) -> Vec<Role> {
        if self.clients == 0 { vec![Role::Server] } else { vec![Role::Client, Role::Server] }
    }

    /// Servers exchange messages only if there is a leader. Clients never talk to each other.
    fn talk(&self, a: NodeId, b: NodeId) -> bool {
        match (self.role(a), self.role(b)) {
            (Role::Server, Role::Server) => self.has_leader,
            (a, b) => a != b,
        }
    }

    fn kinds(&self) -> Vec<MessageKind> {
        let has_phase_one = self.takeover == Takeover::Prepare;
        let kinds = [
            (has_phase_one, MessageKind::Prepare),
            (has_phase_one, MessageKind::Promise),
            (self.has_leader, MessageKind::Accept),
            (self.has_learns, MessageKind::Accepted),
            (self.executes == Executes::OnCommit, MessageKind::Commit),
            (self.has_commit_index(), MessageKind::Heartbeat),
            (self.has_commit_index(), MessageKind::Inquire),
            (self.has_leader_reads(), MessageKind::Check),
            (self.has_leader_reads(), MessageKind::Ack),
            (true, MessageKind::Request),
            (true, MessageKind::Reply),
        ];
        kinds.into_iter().filter_map(|(is_used, kind)| is_used.then_some(kind)).collect()
    }

    fn numbering(&self) -> Numbering {
        match self.leaders {
            Leaders::Alike => Numbering::Unnumbered,
            Leaders::Named => Numbering::Named,
            Leaders::Rounds => Numbering::Plain,
        }
    }

    fn quorums(&self) -> Option<Quorums> {
        let promise = self.promise_quorum();
        let accept = self.accept_quorum();
        self.has_quorums().then(|| Quorums { promise, accept, voters: self.first_members() })
    }

    fn is_filler(&self, command: &Value) -> bool {
        self.is_no_op(command)
    }

    /// The deck describes execution instead of choice.
    fn speaks_of_choices(&self) -> bool {
        self.is_textbook()
    }

    fn elects(&self) -> bool {
        matches!(self.takeover, Takeover::Lead | Takeover::Prepare)
    }

    fn values(&self) -> Vec<&Value> {
        self.firsts.iter().collect()
    }

    fn validate(&self) -> Result<Vec<ConfigWarning>, ConfigError> {
        match self.unmet_prerequisite() {
            _ if self.servers == 0 => Err(ConfigError::Members(0)),
            Some(key) => Err(ConfigError::Switches(key)),
            None => {
                self.validate_textbook()?;
                let may_miss = self.quorums().is_some_and(|quorums| !quorums.meet());
                Ok(may_miss.then_some(ConfigWarning::QuorumsDoNotMeet).into_iter().collect())
            }
        }
    }

    fn settings(&self) -> Vec<(&'static str, String)> {
        let mut settings = vec![
            ("servers", self.servers.to_string()),
            ("clients", self.clients.to_string()),
            ("requests", self.requests.to_string()),
        ];
        let setting =
            |(key, options): (&'static str, &[&str])| (key, options[self.selected_index(key)].to_owned());
        settings.extend(self.enumerated().map(setting));
        if self.is_textbook() {
            settings.extend(self.textbook_settings());
        } else {
            settings.extend(self.fills_gaps.then(|| ("no-ops", "yes".to_owned())));
            settings.extend(self.executed_rule().filter(|_| self.overwrites_executed));
            settings.extend(self.adoption_rule().filter(|_| self.ignores_reports));
        }
        settings.extend(Erratum::ReusedSlots.rule(self.reuses_learned_slots));
        settings
    }

    fn rules(&self) -> Vec<(&'static str, String)> {
        let of_rung = || self.executed_rule().into_iter().chain(self.adoption_rule()).collect();
        let mut rules = if self.is_textbook() { self.textbook_rules() } else { of_rung() };
        rules.extend(Erratum::ReusedSlots.rule(self.reuses_learned_slots));
        rules
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), SettingError> {
        let count = |max: u32| value.parse().ok().filter(|count| *count <= max).ok_or(SettingError::Bad);
        match key {
            "servers" => self.servers = u8::try_from(count(9)?).expect("at most 9"),
            "clients" => self.clients = u8::try_from(count(6)?).expect("at most 6"),
            "requests" => self.requests = count(REQUESTS_MAX)?,
            "executed" if !self.is_textbook() => self.overwrites_executed = option(&EXECUTED, value)? == 1,
            "adoption" if !self.is_textbook() => self.ignores_reports = option(&ADOPTION, value)? == 1,
            "learned-slots" => self.reuses_learned_slots = Erratum::ReusedSlots.parse(value)?,
            "no-ops" if !self.is_textbook() => self.fills_gaps = option(&NO_YES, value)? == 1,
            _ => {
                let enumerated = self.enumerated().find(|(other, _)| *other == key);
                match enumerated {
                    Some((key, options)) => self.choose(key, option(options, value)?),
                    None => self.set_textbook(key, value)?,
                }
            }
        }
        // Client ids follow server ids and determine the request names, so recompute those.
        self.set_clients(self.clients);
        Ok(())
    }

    fn optional_settings(&self) -> Vec<(&'static str, String)> {
        let is_offered = self.promise_carries && !self.fills_gaps && !self.is_textbook();
        is_offered.then(|| ("no-ops", "no".to_owned())).into_iter().collect()
    }

    fn conditional_rules(&self) -> Vec<&'static str> {
        if self.is_textbook() { Config::read_rules() } else { Vec::new() }
    }

    fn options(&self, key: &str) -> &'static [&'static str] {
        if self.is_textbook() && key != "begins" {
            return Config::textbook_options(key);
        }
        let optional = [("executed", &EXECUTED[..]), ("adoption", &ADOPTION), ("no-ops", &NO_YES)];
        let mut all = OPTIONS.into_iter().chain(optional);
        all.find(|(other, _)| *other == key).map_or(&[], |(_, options)| options)
    }

    fn can_be_timed(&self) -> bool {
        self.is_textbook()
    }

    fn has_leases(&self) -> bool {
        self.reads() == Reads::Lease
    }

    fn vocabulary(&self) -> Option<&'static str> {
        match self.reads() {
            Reads::Confirmed => Some("vocabulary-confirmed"),
            Reads::Lease => Some("vocabulary-lease"),
            Reads::Log | Reads::Local => None,
        }
    }

    fn first_slot(&self) -> Option<u32> {
        Some(1)
    }

    fn executes_on_arrival(&self) -> bool {
        !self.keeps_slots()
    }

    fn has_act(&self, _: Role, act: Act) -> bool {
        match act {
            Act::Execute { .. } | Act::Reply { .. } => true,
            Act::Prepare { .. } => self.prepares_on_demand(),
            Act::Propose { .. } | Act::Resend { .. } => self.sends(MessageKind::Accept),
            Act::SendCommit => self.sends(MessageKind::Commit),
            _ => false,
        }
    }

    fn has_timer(&self, _: Role, timer: Timer) -> bool {
        match timer {
            Timer::Heartbeat => self.has_commit_index(),
            Timer::Retransmit | Timer::Detector => self.sends(MessageKind::Accept),
            Timer::Lease => self.has_leases(),
            Timer::Renewal => self.renews_leases(),
            Timer::Retry | Timer::Timeout => false,
        }
    }

    fn numbers_requests(&self) -> bool {
        true
    }

    fn reports_phases(&self) -> bool {
        false
    }

    fn begins_after_election(&self) -> bool {
        self.elects_first_leader() && self.begins_led
    }

    fn proposes_adopted_commands(&self) -> bool {
        self.is_textbook()
    }

    fn application_state(&self, executed: &Sequence) -> Option<String> {
        self.has_operations().then(|| self.store_contents(executed))
    }

    fn answered_request<'a>(&self, state: &'a Sequence) -> Option<(&'a Value, Option<Value>)> {
        let request = state.latest_first().next().filter(|_| self.replies_with_results())?;
        Some((request, self.has_result(request).then(|| self.result(state))))
    }
}
