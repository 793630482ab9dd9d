//! Eight of the settings of single-decree Paxos, as a closed enum.

use crate::protocol::SettingError;
use crate::protocol::synod::{Config, Setting, Switches};

/// A rule that can be switched off.
#[deprecated(note = "use the keys of `Cluster::rules` with `Config::set_rule`")]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Switch {
    /// The phases in which an acceptor honours its promise.
    Promises = 0,
    /// The effect of accepting a proposal on the acceptor.
    Accepting = 1,
    /// The response to a prepare for the ballot already promised.
    Repeats = 2,
    /// Whether a proposer waits for a quorum of promises.
    Waits = 3,
    /// Whether votes are counted per proposal or per value.
    Choice = 4,
    /// Whether an acceptor's promise is on stable storage.
    KeepPromise = 5,
    /// Whether an acceptor's accepted proposal is on stable storage.
    KeepAcceptance = 6,
    /// Whether a proposer's last ballot is on stable storage.
    KeepNumber = 7,
}

impl Switch {
    /// Every switch.
    pub const ALL: [Switch; 8] = [
        Switch::Promises,
        Switch::Accepting,
        Switch::Repeats,
        Switch::Waits,
        Switch::Choice,
        Switch::KeepPromise,
        Switch::KeepAcceptance,
        Switch::KeepNumber,
    ];

    fn setting(self) -> Setting {
        match self {
            Switch::Promises => Setting::Promises,
            Switch::Accepting => Setting::Accepting,
            Switch::Repeats => Setting::Repeats,
            Switch::Waits => Setting::Waits,
            Switch::Choice => Setting::Choice,
            Switch::KeepPromise => Setting::KeepPromise,
            Switch::KeepAcceptance => Setting::KeepAcceptance,
            Switch::KeepNumber => Setting::KeepNumber,
        }
    }

    /// The switch's key in settings.
    pub fn key(self) -> &'static str {
        self.setting().key()
    }

    /// The switch with this key.
    pub fn named(key: &str) -> Option<Self> {
        Switch::ALL.into_iter().find(|switch| switch.key() == key)
    }

    /// The switch's options, with the Paxos rule first.
    pub fn options(self) -> &'static [&'static str] {
        self.setting().options()
    }
}

impl Switches {
    fn in_cluster(self) -> Config {
        Config { switches: self, ..Config::apart(0, 0, 0) }
    }

    /// The index of the selected option; 0 is the Paxos rule.
    #[deprecated(note = "use `Cluster::rules`")]
    pub fn place(self, switch: Switch) -> u8 {
        u8::try_from(self.in_cluster().code(switch.setting())).expect("a switch has at most three options")
    }

    /// Whether this rule departs from the default.
    #[deprecated(note = "use `Config::unusual_rules`")]
    pub fn is_off(self, switch: Switch) -> bool {
        self.place(switch) != 0
    }

    /// The name of the selected option.
    #[deprecated(note = "use `Cluster::rules`")]
    pub fn word(self, switch: Switch) -> &'static str {
        self.in_cluster().option(switch.setting())
    }

    /// Selects an option by name.
    #[deprecated(note = "use `Config::set_rule`")]
    pub fn turn(&mut self, switch: Switch, word: &str) -> Result<(), SettingError> {
        let mut config = self.in_cluster();
        config.select(switch.setting(), word)?;
        *self = config.switches;
        Ok(())
    }

    /// The switches that are off.
    #[deprecated(note = "use `Config::unusual_rules`")]
    pub fn off(self) -> impl Iterator<Item = Switch> {
        Switch::ALL.into_iter().filter(move |&switch| self.is_off(switch))
    }
}

impl Config {
    /// Whether this rule departs from the default.
    #[deprecated(note = "use `Config::unusual_rules`")]
    pub fn is_off(&self, switch: Switch) -> bool {
        self.is_changed(switch.setting())
    }
}
