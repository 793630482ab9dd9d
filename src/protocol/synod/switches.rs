//! Rules of single-decree Paxos that can be switched off to show their purpose. `check/protocols/synod/experiments.rs`
//! lists the consequences.

use super::{BallotNotation, Counting, Learns, ServerBallots, Ties};
use crate::protocol::SettingError;
use crate::protocol::settings::option;
use strum::{FromRepr, IntoStaticStr, VariantNames};

/// A rule that can be switched off. [`Switch::options`] lists the alternatives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Switch {
    /// The phases in which an acceptor honours its promise: both (`keep`), phase 1 only (`prepare-only`, so it accepts
    /// lower ballots), or neither (`none`).
    Promises = 0,
    /// The effect of accepting a proposal on the acceptor.
    ///
    /// - `promises`: accepting also raises the promised ballot.
    /// - `keeps-highest`: the promise is unchanged, and the acceptor reports its highest accepted proposal. This is the
    ///   rule in *Paxos Made Simple* §2.2, and it is safe: each promise reports a proposal at least as high as any
    ///   accepted earlier, so P2c follows by induction over time.
    /// - `keeps-last`: the promise is unchanged, and the acceptor reports its latest accepted proposal. That may be
    ///   lower than an earlier one, so a chosen value can be forgotten.
    Accepting = 1,
    /// Whether a prepare for the ballot already promised is `ignored` or `promised` again. Promising again is safe as
    /// long as no two proposers share a ballot.
    Repeats = 2,
    /// Whether a proposer waits for a quorum of promises.
    Waits = 3,
    /// Whether votes are counted per proposal (`proposals`) or per value across ballots (`values`).
    Choice = 4,
    /// Whether an acceptor's promise is on stable storage (§2.5).
    KeepPromise = 5,
    /// Whether an acceptor's accepted proposal is on stable storage (§2.5).
    KeepAcceptance = 6,
    /// Whether a proposer's last ballot is on stable storage (§2.5).
    KeepNumber = 7,
}

/// The options of [`Switch::Promises`]. The discriminants are link codes.
#[derive(Clone, Copy, PartialEq, Eq, FromRepr, VariantNames)]
pub(crate) enum Promises {
    #[strum(serialize = "keep")]
    Kept = 0,
    #[strum(serialize = "prepare-only")]
    KeptInPhase1 = 1,
    #[strum(serialize = "none")]
    Ignored = 2,
}

/// The options of [`Switch::Accepting`]. The discriminants are link codes.
#[derive(Clone, Copy, PartialEq, Eq, FromRepr, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Accepting {
    #[strum(serialize = "promises")]
    RaisesPromise = 0,
    KeepsHighest = 1,
    KeepsLast = 2,
}

const COUNT: usize = 8;
const YES_NO: [&str; 2] = ["yes", "no"];

impl Switch {
    /// Every switch. Links encode switches by index, so add new ones at the end.
    pub const ALL: [Switch; COUNT] = [
        Switch::Promises,
        Switch::Accepting,
        Switch::Repeats,
        Switch::Waits,
        Switch::Choice,
        Switch::KeepPromise,
        Switch::KeepAcceptance,
        Switch::KeepNumber,
    ];

    /// The switch's key in settings.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// The switch with this key.
    pub fn named(key: &str) -> Option<Self> {
        Switch::ALL.into_iter().find(|switch| switch.key() == key)
    }

    /// The switch's options, with the Paxos rule first. Links encode options by index.
    pub fn options(self) -> &'static [&'static str] {
        match self {
            Switch::Promises => Promises::VARIANTS,
            Switch::Accepting => Accepting::VARIANTS,
            Switch::Repeats => &["ignored", "promised"],
            Switch::Choice => &["proposals", "values"],
            Switch::Waits | Switch::KeepPromise | Switch::KeepAcceptance | Switch::KeepNumber => &YES_NO,
        }
    }
}

/// The selected option of each switch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Switches {
    codes: [u8; COUNT],
    pub(crate) counting: Counting,
    pub(crate) learns: Learns,
    pub(crate) notation: BallotNotation,
    pub(crate) server_ballots: ServerBallots,
    pub(crate) ties: Ties,
}

impl Switches {
    pub(crate) fn promises(self) -> Promises {
        Promises::from_repr(self.place(Switch::Promises).into()).expect("`turn` stores valid codes")
    }

    pub(crate) fn accepting(self) -> Accepting {
        Accepting::from_repr(self.place(Switch::Accepting).into()).expect("`turn` stores valid codes")
    }

    /// The index of the selected option; 0 is the Paxos rule.
    pub fn place(self, switch: Switch) -> u8 {
        self.codes[switch as usize]
    }

    /// Whether this rule departs from the default.
    pub fn is_off(self, switch: Switch) -> bool {
        self.place(switch) != 0
    }

    /// The name of the selected option.
    pub fn word(self, switch: Switch) -> &'static str {
        switch.options()[usize::from(self.place(switch))]
    }

    /// Selects an option by name.
    pub fn turn(&mut self, switch: Switch, word: &str) -> Result<(), SettingError> {
        let place = option(switch.options(), word)?;
        self.codes[switch as usize] = u8::try_from(place).map_err(|_| SettingError::Bad)?;
        Ok(())
    }

    /// The switches that are off.
    pub fn off(self) -> impl Iterator<Item = Switch> {
        Switch::ALL.into_iter().filter(move |&switch| self.is_off(switch))
    }

    /// The switches whose current setting is unsafe on its own.
    pub(super) fn unsafe_switches(self) -> impl Iterator<Item = Switch> {
        self.off().filter(move |&switch| match switch {
            Switch::Repeats => false,
            Switch::Accepting => self.accepting() == Accepting::KeepsLast,
            _ => true,
        })
    }
}
