//! The contents of [`Switches`], as key–value settings. [`Switch`] is a closed set, so further options are listed here.
//! Discriminants are link codes.

use super::{Switch, Switches};
use crate::protocol::SettingError;
use strum::{EnumString, VariantNames};

/// The replies that a proposer counts towards a quorum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, EnumString, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Counting {
    #[default]
    Senders = 0,
    /// Bug: promises for earlier ballots also count.
    Stale = 1,
    /// Bug: every copy of a reply counts.
    Messages = 2,
}

/// The condition on which a node considers a value chosen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, EnumString, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Learns {
    #[default]
    Quorum = 0,
    /// Bug: after a single vote.
    FirstVote = 1,
}

/// The notation for ballots that are pairs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, EnumString, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum BallotNotation {
    #[default]
    Pairs = 0,
    #[strum(serialize = "round.server")]
    RoundServer = 1,
}

/// The source of plain ballots for servers with combined roles.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, EnumString, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum ServerBallots {
    /// Each server has its own disjoint sequence.
    #[default]
    Own = 0,
    /// Bug: all servers share one sequence.
    Shared = 1,
}

/// The tie-break between two ballots with the same round.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, EnumString, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Ties {
    /// The proposer with the higher number or the later letter wins, if the names have such an order.
    #[default]
    Names = 0,
    /// Bug: the proposer listed later wins, whatever the names suggest.
    Listed = 1,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Setting {
    Switch(Switch),
    Counting,
    Learns,
    Notation,
    ServerBallots,
    Ties,
}

impl Setting {
    /// The settings that links store after the switches.
    pub const FURTHER: [Setting; 3] = [Setting::Counting, Setting::Learns, Setting::Notation];

    /// The settings that links store after [`Self::FURTHER`].
    pub const ERRATA: [Setting; 2] = [Setting::ServerBallots, Setting::Ties];

    pub fn all() -> impl Iterator<Item = Setting> {
        Switch::ALL.map(Setting::Switch).into_iter().chain(Self::FURTHER).chain(Self::ERRATA)
    }

    /// The settings that affect the nodes' behaviour in every cluster.
    pub fn rules() -> impl Iterator<Item = Setting> {
        Self::all().filter(|setting| *setting != Setting::Notation && !Self::ERRATA.contains(setting))
    }

    pub fn named(key: &str) -> Option<Setting> {
        Self::all().find(|setting| setting.key() == key)
    }

    pub fn key(self) -> &'static str {
        match self {
            Setting::Switch(switch) => switch.key(),
            Setting::Counting => "counting",
            Setting::Learns => "learns",
            Setting::Notation => "notation",
            Setting::ServerBallots => "server-ballots",
            Setting::Ties => "ties",
        }
    }

    /// The options by link code. The first is the default.
    pub fn options(self) -> &'static [&'static str] {
        match self {
            Setting::Switch(switch) => switch.options(),
            Setting::Counting => Counting::VARIANTS,
            Setting::Learns => Learns::VARIANTS,
            Setting::Notation => BallotNotation::VARIANTS,
            Setting::ServerBallots => ServerBallots::VARIANTS,
            Setting::Ties => Ties::VARIANTS,
        }
    }
}

impl Switches {
    pub(crate) fn code(self, setting: Setting) -> u8 {
        match setting {
            Setting::Switch(switch) => self.place(switch),
            Setting::Counting => self.counting as u8,
            Setting::Learns => self.learns as u8,
            Setting::Notation => self.notation as u8,
            Setting::ServerBallots => self.server_ballots as u8,
            Setting::Ties => self.ties as u8,
        }
    }

    pub(crate) fn get(self, setting: Setting) -> &'static str {
        setting.options()[usize::from(self.code(setting))]
    }

    pub(crate) fn set(&mut self, setting: Setting, value: &str) -> Result<(), SettingError> {
        let bad = |_| SettingError::Bad;
        match setting {
            Setting::Switch(switch) => self.turn(switch, value)?,
            Setting::Counting => self.counting = value.parse().map_err(bad)?,
            Setting::Learns => self.learns = value.parse().map_err(bad)?,
            Setting::Notation => self.notation = value.parse().map_err(bad)?,
            Setting::ServerBallots => self.server_ballots = value.parse().map_err(bad)?,
            Setting::Ties => self.ties = value.parse().map_err(bad)?,
        }
        Ok(())
    }

    /// The key and value of every setting that differs from its default.
    pub(crate) fn changed(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        Setting::all().filter(move |&it| self.code(it) != 0).map(move |it| (it.key(), self.get(it)))
    }
}
