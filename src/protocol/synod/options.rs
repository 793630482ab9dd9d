//! Everything that [`Switches`] holds, as settings with a key and a word. [`Switch`] is a closed set, so further options
//! are listed here. Discriminants are link codes.

use super::{Switch, Switches};
use crate::protocol::SettingError;
use strum::{EnumString, VariantNames};

/// What a proposer counts towards a quorum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, EnumString, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Counting {
    #[default]
    Senders = 0,
    /// Bug: also promises for its earlier ballots.
    Stale = 1,
    /// Bug: every copy of a reply.
    Messages = 2,
}

/// When a node takes a value to be chosen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, EnumString, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Learns {
    #[default]
    Quorum = 0,
    /// Bug: after a single vote.
    FirstVote = 1,
}

/// How a ballot that is a pair is written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, EnumString, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum BallotNotation {
    #[default]
    Pairs = 0,
    #[strum(serialize = "round.server")]
    RoundServer = 1,
}

/// Where servers in both roles get their plain ballots from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, EnumString, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum ServerBallots {
    /// Disjoint sequences.
    #[default]
    Own = 0,
    /// Bug: the same sequence.
    Shared = 1,
}

/// Which of two ballots with the same round is higher.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, EnumString, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Ties {
    /// The one whose proposer has the higher number or the later letter, if the names have such an order.
    #[default]
    Names = 0,
    /// Bug: the one whose proposer is listed later, whatever the names suggest.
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

    /// The settings that links store after those.
    pub const ERRATA: [Setting; 2] = [Setting::ServerBallots, Setting::Ties];

    pub fn all() -> impl Iterator<Item = Setting> {
        Switch::ALL.map(Setting::Switch).into_iter().chain(Self::FURTHER).chain(Self::ERRATA)
    }

    /// The settings that change what nodes do in every cluster.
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

    pub(crate) fn set(&mut self, setting: Setting, word: &str) -> Result<(), SettingError> {
        let bad = |_| SettingError::Bad;
        match setting {
            Setting::Switch(switch) => self.turn(switch, word)?,
            Setting::Counting => self.counting = word.parse().map_err(bad)?,
            Setting::Learns => self.learns = word.parse().map_err(bad)?,
            Setting::Notation => self.notation = word.parse().map_err(bad)?,
            Setting::ServerBallots => self.server_ballots = word.parse().map_err(bad)?,
            Setting::Ties => self.ties = word.parse().map_err(bad)?,
        }
        Ok(())
    }

    /// The key and word of every setting that differs from its default.
    pub(crate) fn changed(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        Setting::all().filter(move |&it| self.code(it) != 0).map(move |it| (it.key(), self.get(it)))
    }
}
