//! The enumerated settings of single-decree Paxos. Links, URLs, files, lessons and the sandbox form all read this table.

use super::{
    Accepting, Adoption, BallotNotation, Choice, Config, Counting, Learning, Learns, Promises, Proposes,
    Rejections, Repeats, ServerBallots, Storage, Ties,
};
use crate::settings::option;
use crate::{Numbering, SettingError};

/// Defines [`Setting`] from rows of the form `Variant: Kind, field { "option" => value, … }`.
macro_rules! settings {
    ($($setting:ident: $kind:ident, $($field:ident).+ { $($option:literal => $value:expr),+ $(,)? })+) => {
        /// A setting with a fixed list of options. Its key is its name in kebab case.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr, strum::VariantArray)]
        #[strum(serialize_all = "kebab-case")]
        pub enum Setting {
            $($setting),+
        }

        impl Setting {
            pub fn kind(self) -> SettingKind {
                match self {
                    $(Setting::$setting => SettingKind::$kind),+
                }
            }

            /// The names of the options. The first is the default.
            pub fn options(self) -> &'static [&'static str] {
                match self {
                    $(Setting::$setting => &[$($option),+]),+
                }
            }
        }

        impl Config {
            /// The index of a setting's selected option.
            pub fn code(&self, setting: Setting) -> usize {
                let code = match setting {
                    $(Setting::$setting => [$($value),+].iter().position(|value| *value == self.$($field).+)),+
                };
                code.unwrap_or(0)
            }

            /// Selects an option by its index.
            pub fn set_code(&mut self, setting: Setting, code: usize) -> Result<(), SettingError> {
                match setting {
                    $(Setting::$setting => self.$($field).+ = *[$($value),+].get(code).ok_or(SettingError::Bad)?),+
                }
                Ok(())
            }
        }
    };
}

// Links store an option's index, so new options go at the end of their list.
settings! {
    Numbers: Basic, numbering { "pairs" => Numbering::Pairs, "plain" => Numbering::Plain }
    Rejections: Basic, rejections { "silent" => Rejections::Silent, "answered" => Rejections::Answered }
    Learning: Basic, learning { "direct" => Learning::Direct, "proposer" => Learning::ViaProposer }
    Eager: Basic, eager { "no" => false, "yes" => true }
    Adoption: Rule, adoption {
        "highest" => Adoption::Highest,
        "own" => Adoption::Own,
        "first" => Adoption::First,
        "most-frequent" => Adoption::MostFrequent,
    }
    Promises: Rule, switches.promises {
        "keep" => Promises::Kept,
        "prepare-only" => Promises::KeptInPhase1,
        "none" => Promises::Ignored,
    }
    Accepting: Rule, switches.accepting {
        "promises" => Accepting::RaisesPromise,
        "keeps-highest" => Accepting::KeepsHighest,
        "keeps-last" => Accepting::KeepsLast,
    }
    Repeats: Rule, switches.repeats { "ignored" => Repeats::Ignored, "promised" => Repeats::Promised }
    Waits: Rule, switches.proposes { "yes" => Proposes::AfterQuorum, "no" => Proposes::Immediately }
    Choice: Rule, switches.choice { "proposals" => Choice::Proposals, "values" => Choice::Values }
    KeepPromise: Rule, switches.promised { "yes" => Storage::Stable, "no" => Storage::Volatile }
    KeepAcceptance: Rule, switches.accepted { "yes" => Storage::Stable, "no" => Storage::Volatile }
    KeepNumber: Rule, switches.last_ballot { "yes" => Storage::Stable, "no" => Storage::Volatile }
    Counting: Rule, switches.counting {
        "senders" => Counting::Senders,
        "stale" => Counting::Stale,
        "messages" => Counting::Messages,
    }
    Learns: Rule, switches.learns { "quorum" => Learns::Quorum, "first-vote" => Learns::FirstVote }
    Notation: Display, switches.notation { "pairs" => BallotNotation::Pairs, "round.server" => BallotNotation::RoundServer }
    ServerBallots: Erratum, switches.server_ballots { "own" => ServerBallots::Own, "shared" => ServerBallots::Shared }
    Ties: Erratum, switches.ties { "names" => Ties::Names, "listed" => Ties::Listed }
    Stride: Display, switches.stride { "proposers" => None, "10" => Some(10), "100" => Some(100), "1000" => Some(1_000) }
}

/// The purpose of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SettingKind {
    /// A choice between correct forms of Paxos.
    Basic,
    /// A rule that can be switched off.
    Rule,
    /// A choice of how ballots are written or spaced.
    Display,
    /// A mistake of a released version, which stored runs may depend on.
    Erratum,
}

impl Setting {
    pub fn all() -> impl Iterator<Item = Setting> {
        <Setting as strum::VariantArray>::VARIANTS.iter().copied()
    }

    pub fn of_kind(kind: SettingKind) -> impl Iterator<Item = Setting> {
        Self::all().filter(move |setting| setting.kind() == kind)
    }

    pub fn key(self) -> &'static str {
        self.into()
    }

    /// Whether the setting is a field of [`Switches`](super::Switches). Every format omits these at their defaults, so
    /// that older versions can read it.
    pub fn is_switch(self) -> bool {
        self.kind() != SettingKind::Basic && self != Setting::Adoption
    }
}

impl Config {
    /// The name of a setting's selected option.
    pub fn option(&self, setting: Setting) -> &'static str {
        setting.options()[self.code(setting)]
    }

    /// Selects an option by name.
    pub fn select(&mut self, setting: Setting, name: &str) -> Result<(), SettingError> {
        self.set_code(setting, option(setting.options(), name)?)
    }

    pub fn is_changed(&self, setting: Setting) -> bool {
        self.code(setting) != 0
    }

    /// The switches that differ from their defaults.
    pub fn changed_switches(&self) -> impl Iterator<Item = Setting> {
        Setting::all().filter(|&setting| setting.is_switch() && self.is_changed(setting))
    }

    /// A setting's key and selected option.
    pub fn entry(&self, setting: Setting) -> (&'static str, String) {
        (setting.key(), self.option(setting).to_owned())
    }

    /// Whether a rule is switched off in a way that is unsafe on its own.
    pub(super) fn is_unsafe(&self, rule: Setting) -> bool {
        match rule {
            Setting::Repeats => false,
            Setting::Accepting => self.switches.accepting == Accepting::KeepsLast,
            _ => self.is_changed(rule),
        }
    }
}
