//! The settings of textbook Multi-Paxos, including its deliberate bugs.

use super::KEY;
use crate::errata::Erratum;
use crate::ladder::cluster::ADOPTION;
use crate::ladder::{Config, Executes, Rung};
use crate::settings::{is_majority, option};
use crate::store::{self, Application, Operation, Store};
use crate::{Cluster, ConfigError, Sequence, SettingError, Value, is_plain};
use strum::{VariantArray as _, VariantNames as _};

const WINDOW_MAX: u32 = 99;
const OPERATIONS_LENGTH_MAX: usize = 300;

#[expect(clippy::struct_excessive_bools, reason = "the bugs are independent")]
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(in crate::ladder) struct Options {
    /// The quorum sizes, if they are not majorities.
    pub promise_quorum: Option<u32>,
    pub accept_quorum: Option<u32>,
    pub new_servers: u8,
    /// α. It applies only if there are new servers.
    pub window: u32,
    /// The operations that the clients' commands take in turn, separated by semicolons.
    operations: String,
    /// Bug: a follower marks every vote below the commit index as chosen, whatever its ballot.
    pub trusts_any_vote: bool,
    /// Bug: a request that is retried or chosen twice is executed again.
    pub executes_duplicates: bool,
    pub reads: Reads,
    /// Bug: a new leader answers reads before it has executed the slots that it recovered.
    pub skips_recovery: bool,
    /// Bug: the leader takes a reply to an earlier round for a reply to its latest one.
    pub counts_old_rounds: bool,
    /// Bug: a server promises a rival while its grant runs.
    pub ignores_grants: bool,
    /// Bug: the leader starts its lease when the grants arrive, and not before it asks.
    pub counts_lease_from_replies: bool,
    /// Bug: an old server stops once it has executed the last slot of its configuration.
    pub retires_early: bool,
    /// The errata that stored runs may need.
    pub ignores_old_heartbeats: bool,
    remembers_start: bool,
    logs_unlisted_reads: bool,
    lets_leases_lapse: bool,
}

static DEFAULTS: Options = Options {
    promise_quorum: None,
    accept_quorum: None,
    new_servers: 0,
    window: 2,
    operations: String::new(),
    trusts_any_vote: false,
    executes_duplicates: false,
    reads: Reads::Log,
    skips_recovery: false,
    counts_old_rounds: false,
    ignores_grants: false,
    counts_lease_from_replies: false,
    retires_early: false,
    ignores_old_heartbeats: false,
    remembers_start: false,
    logs_unlisted_reads: false,
    lets_leases_lapse: false,
};

/// The way in which a server answers a client's read.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, strum::EnumString, strum::IntoStaticStr, strum::VariantNames,
)]
#[strum(serialize_all = "kebab-case", ascii_case_insensitive)]
pub enum Reads {
    /// The read gets a slot, like any other command.
    Log,
    /// Bug: any server answers at once, from its own state.
    Local,
    /// The leader answers once a quorum has confirmed its ballot.
    Confirmed,
    /// The leader answers alone while it holds a quorum's grants.
    Lease,
}

const READS: &str = "reads";

/// A rule that can be switched off.
#[derive(Clone, Copy, strum::EnumString, strum::IntoStaticStr, strum::VariantArray)]
#[strum(serialize_all = "kebab-case")]
enum Switch {
    Reports,
    Adoption,
    NoOps,
    Commit,
    Duplicates,
    Retire,
    ReadRecovery,
    ReadReplies,
    Grants,
    LeaseStart,
}

impl Switch {
    /// The correct option, and the bug.
    fn options(self) -> &'static [&'static str] {
        match self {
            Switch::Reports => &["votes", "none"],
            Switch::Adoption => &ADOPTION,
            Switch::NoOps => &["yes", "no"],
            Switch::Commit => &["own-ballot", "any-ballot"],
            Switch::Duplicates => &["skipped", "executed"],
            Switch::Retire => &["by-hand", "early"],
            Switch::ReadRecovery => &["awaited", "skipped"],
            Switch::ReadReplies => &["fresh", "any"],
            Switch::Grants => &["kept", "ignored"],
            Switch::LeaseStart => &["request", "replies"],
        }
    }

    /// Whether a cluster with this kind of reads has the rule.
    fn applies_to(self, reads: Reads) -> bool {
        match self {
            Switch::ReadRecovery | Switch::ReadReplies => matches!(reads, Reads::Confirmed | Reads::Lease),
            Switch::Grants | Switch::LeaseStart => reads == Reads::Lease,
            _ => true,
        }
    }
}

impl Config {
    /// Returns the default cluster of textbook Multi-Paxos, if `key` names it.
    pub(in crate::ladder) fn usual_textbook(key: &str) -> Option<Config> {
        (key == KEY).then(|| Config {
            requests: 2,
            executes: Executes::OnCommit,
            stops_and_waits: false,
            fills_gaps: true,
            textbook: Some(DEFAULTS.clone()),
            ..Config::of_rung(Rung::MultiPaxos)
        })
    }

    /// Whether this is textbook Multi-Paxos, and not one of the deck's rungs.
    pub fn is_textbook(&self) -> bool {
        self.textbook.is_some()
    }

    /// The options. The defaults describe the deck's rungs too.
    pub(in crate::ladder) fn textbook(&self) -> &Options {
        self.textbook.as_ref().unwrap_or(&DEFAULTS)
    }

    /// Whether the clients' generated commands denote operations on a key–value store.
    pub fn has_operations(&self) -> bool {
        !self.textbook().operations.is_empty()
    }

    pub(crate) fn written_operation(&self, command: &Value) -> Option<&str> {
        store::written(Application::Nothing, &self.textbook().operations, command)
    }

    pub fn operation(&self, command: &Value) -> Operation {
        store::operation(Application::Nothing, &self.textbook().operations, command)
    }

    /// Whether a command has a result of its own. A typed one such as `Get k` needs no list of operations.
    pub fn has_result(&self, command: &Value) -> bool {
        self.has_operations() || self.operation(command) != Operation::Plain
    }

    pub fn reads(&self) -> Reads {
        self.textbook().reads
    }

    pub fn reads_locally(&self) -> bool {
        self.reads() == Reads::Local && !self.textbook().logs_unlisted_reads
    }

    /// Whether the leader answers reads without the log, by the rules in `handlers/reads.rs`.
    pub fn has_leader_reads(&self) -> bool {
        matches!(self.reads(), Reads::Confirmed | Reads::Lease)
    }

    /// Whether a leader has leases, and renews them before they end.
    pub fn renews_leases(&self) -> bool {
        self.reads() == Reads::Lease && !self.textbook().lets_leases_lapse
    }

    /// Whether the settings leave every rule in force that keeps a slot from choosing two commands.
    pub fn runs_paxos_in_each_slot(&self) -> bool {
        let quorums_meet = self.quorums().is_some_and(|quorums| quorums.meet());
        self.adopts_reports() && quorums_meet && !self.textbook().trusts_any_vote
    }

    /// The result of a state's last command.
    pub(crate) fn result(&self, state: &Sequence) -> Value {
        let mut store = Store::default();
        let ok = Value::new("ok");
        let has_result = state.latest_first().next().is_some_and(|last| self.has_result(last));
        let commands = if has_result { state.values() } else { Vec::new() };
        commands.into_iter().fold(ok, |_, command| store.apply(&self.operation(command)))
    }

    /// Lists what the store holds after some commands: the balance, if the clients use the account, and the keys.
    pub(crate) fn store_contents(&self, executed: &Sequence) -> String {
        let mut store = Store::default();
        for command in executed.values() {
            store.apply(&self.operation(command));
        }
        let is_banking = |text| matches!(Operation::parse(text), Operation::Bank(_));
        let has_account = self.textbook().operations.split(';').any(is_banking);
        let balance = has_account.then(|| format!("${}", store.balance));
        let pairs = store.pairs().into_iter().map(|(key, value)| format!("{key} = {value}"));
        balance.into_iter().chain(pairs).collect::<Vec<_>>().join(", ")
    }

    pub fn is_read(&self, command: &Value) -> bool {
        matches!(self.operation(command), Operation::Get(_))
    }

    /// Returns a command's name with its operation, if it has one: `A = Put k v`.
    pub(super) fn in_full(&self, command: &Value) -> Value {
        let operation = self.written_operation(command);
        operation.map_or_else(|| command.clone(), |operation| Value::new(&format!("{command} = {operation}")))
    }

    fn is_off(&self, switch: Switch) -> bool {
        match switch {
            Switch::Reports => !self.promise_carries,
            Switch::Adoption => self.ignores_reports,
            Switch::NoOps => !self.fills_gaps,
            Switch::Commit => self.textbook().trusts_any_vote,
            Switch::Duplicates => self.textbook().executes_duplicates,
            Switch::Retire => self.textbook().retires_early,
            Switch::ReadRecovery => self.textbook().skips_recovery,
            Switch::ReadReplies => self.textbook().counts_old_rounds,
            Switch::Grants => self.textbook().ignores_grants,
            Switch::LeaseStart => self.textbook().counts_lease_from_replies,
        }
    }

    pub(in crate::ladder) fn textbook_rules(&self) -> Vec<(&'static str, String)> {
        let rule =
            |&switch: &Switch| (switch.into(), switch.options()[usize::from(self.is_off(switch))].to_owned());
        let switches = Switch::VARIANTS.iter().filter(|switch| switch.applies_to(self.reads()));
        // The leader's reads are not a rule that is off, but another mechanism.
        let reads = (!self.has_leader_reads()).then(|| self.reads_setting());
        let errata = [
            Erratum::IgnoredHeartbeats.rule(self.textbook().ignores_old_heartbeats),
            Erratum::RememberedStart.rule(self.textbook().remembers_start),
            Erratum::LoggedReads.rule(self.textbook().logs_unlisted_reads),
            Erratum::LapsingLeases.rule(self.textbook().lets_leases_lapse),
        ];
        switches.map(rule).chain(reads).chain(errata.into_iter().flatten()).collect()
    }

    /// The keys of the rules that only reads without the log have.
    pub(in crate::ladder) fn read_rules() -> Vec<&'static str> {
        Switch::VARIANTS.iter().filter(|switch| !switch.applies_to(Reads::Log)).map(Into::into).collect()
    }

    fn reads_setting(&self) -> (&'static str, String) {
        (READS, <&str>::from(self.reads()).to_owned())
    }

    pub(in crate::ladder) fn textbook_options(key: &str) -> &'static [&'static str] {
        if key == READS { Reads::VARIANTS } else { key.parse().map_or(&[], Switch::options) }
    }

    /// Returns the settings that the deck's rungs lack, and the rules that are switched off.
    pub(in crate::ladder) fn textbook_settings(&self) -> Vec<(&'static str, String)> {
        let options = self.textbook();
        let size = |quorum: Option<u32>| quorum.map_or_default(|count| count.to_string());
        let mut settings = vec![
            ("promise-quorum", size(options.promise_quorum)),
            ("accept-quorum", size(options.accept_quorum)),
            ("new-servers", options.new_servers.to_string()),
            ("window", options.window.to_string()),
            ("operations", options.operations.clone()),
        ];
        settings.extend(self.has_leader_reads().then(|| self.reads_setting()));
        settings.extend(
            self.textbook_rules()
                .into_iter()
                .filter(|(key, option)| Self::textbook_options(key).first() != Some(&option.as_str())),
        );
        settings
    }

    pub(in crate::ladder) fn set_textbook(&mut self, key: &str, value: &str) -> Result<(), SettingError> {
        let options = self.textbook.as_mut().ok_or(SettingError::Unknown)?;
        let number = |max: u32| {
            value.parse().ok().filter(|parsed| (1..=max).contains(parsed)).ok_or(SettingError::Bad)
        };
        let quorum = || if value.is_empty() || is_majority(value) { Ok(None) } else { number(9).map(Some) };
        match key {
            "promise-quorum" => options.promise_quorum = quorum()?,
            "accept-quorum" => options.accept_quorum = quorum()?,
            "new-servers" => {
                options.new_servers =
                    value.parse().ok().filter(|count| *count <= 4).ok_or(SettingError::Bad)?;
            }
            "old-heartbeats" => options.ignores_old_heartbeats = Erratum::IgnoredHeartbeats.parse(value)?,
            "wiped" => options.remembers_start = Erratum::RememberedStart.parse(value)?,
            "unlisted-reads" => options.logs_unlisted_reads = Erratum::LoggedReads.parse(value)?,
            "lease-renewal" => options.lets_leases_lapse = Erratum::LapsingLeases.parse(value)?,
            READS => options.reads = value.parse().map_err(|_| SettingError::Bad)?,
            "window" => options.window = number(WINDOW_MAX)?,
            "operations" if value.is_empty() || are_operations(value) => {
                value.clone_into(&mut options.operations);
            }
            "operations" => return Err(SettingError::Bad),
            _ => {
                let switch: Switch = key.parse().map_err(|_| SettingError::Unknown)?;
                let is_off = option(switch.options(), value)? == 1;
                match switch {
                    Switch::Reports => self.promise_carries = !is_off,
                    Switch::Adoption => self.ignores_reports = is_off,
                    Switch::NoOps => self.fills_gaps = !is_off,
                    Switch::Commit => options.trusts_any_vote = is_off,
                    Switch::Duplicates => options.executes_duplicates = is_off,
                    Switch::Retire => options.retires_early = is_off,
                    Switch::ReadRecovery => options.skips_recovery = is_off,
                    Switch::ReadReplies => options.counts_old_rounds = is_off,
                    Switch::Grants => options.ignores_grants = is_off,
                    Switch::LeaseStart => options.counts_lease_from_replies = is_off,
                }
            }
        }
        Ok(())
    }

    pub(in crate::ladder) fn validate_textbook(&self) -> Result<(), ConfigError> {
        let members = self.first_members().len();
        // Every server belongs to at least one configuration.
        if members < self.new_servers().into() {
            return Err(ConfigError::Switches("new-servers"));
        }
        // A quorum of the old members cannot vouch for a leader once the new ones choose commands.
        if self.has_leader_reads() && self.new_servers() > 0 {
            return Err(ConfigError::Switches(READS));
        }
        let is_idle_bug = |&&switch: &&Switch| self.is_off(switch) && !switch.applies_to(self.reads());
        if let Some(switch) = Switch::VARIANTS.iter().find(is_idle_bug) {
            return Err(ConfigError::Switches(switch.into()));
        }
        match [self.promise_quorum(), self.accept_quorum()].into_iter().find(|&size| size > members) {
            Some(size) => Err(ConfigError::Quorum(size)),
            None => Ok(()),
        }
    }
}

fn are_operations(text: &str) -> bool {
    let is_known = |operation: &str| {
        is_plain(operation.trim())
            && !matches!(Operation::parse(operation.trim()), Operation::Plain | Operation::Reconfigure(_))
    };
    text.len() <= OPERATIONS_LENGTH_MAX && text.split(';').all(is_known)
}
