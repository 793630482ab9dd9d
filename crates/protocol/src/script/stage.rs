//! The stages of the exercise. Links name a stage, so what it supplies must never change.

use super::Handler;
use crate::Role;
use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr, VariantArray};

/// A stage of the exercise. It supplies the handlers that the student does not write yet.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    VariantArray,
    strum::VariantNames,
)]
#[strum(serialize_all = "kebab-case")]
#[serde(rename_all = "kebab-case")]
pub enum LabStage {
    /// Write `on_prepare`.
    Promise,
    /// Write `on_accept`.
    Accept,
    /// Write `on_promise`.
    Choose,
    /// Write `on_accepted`.
    Decide,
    /// Move an acceptor's state to its disk.
    Crash,
    /// Write everything, on a blank page.
    #[default]
    Whole,
}

impl LabStage {
    /// Returns the stages in order.
    pub fn all() -> impl Iterator<Item = LabStage> {
        Self::VARIANTS.iter().copied()
    }

    /// The stage's name in addresses, file names and the text catalogue.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// The stage's position, from 1.
    pub fn number(self) -> u32 {
        self as u32 + 1
    }

    /// The stage after this one, if any.
    pub fn next(self) -> Option<LabStage> {
        Self::all().find(|stage| *stage > self)
    }

    /// Whether a supplied handler runs if the student's code has none of that name.
    pub fn supplies(self, handler: Handler) -> bool {
        let is_proposers = handler.role() == Role::Proposer;
        match self {
            _ if handler.is_optional() => true,
            LabStage::Promise => is_proposers || handler == Handler::OnAccept,
            LabStage::Accept | LabStage::Crash => is_proposers,
            LabStage::Choose => !is_proposers || handler == Handler::OnAccepted,
            LabStage::Decide => !is_proposers,
            LabStage::Whole => false,
        }
    }

    /// The code that the stage starts with.
    pub fn starting_code(self) -> &'static str {
        match self {
            LabStage::Promise => include_str!("../../../../static/lab/promise.rhai"),
            LabStage::Accept => include_str!("../../../../static/lab/accept.rhai"),
            LabStage::Choose => include_str!("../../../../static/lab/choose.rhai"),
            LabStage::Decide => include_str!("../../../../static/lab/decide.rhai"),
            LabStage::Crash => include_str!("../../../../static/lab/crash.rhai"),
            LabStage::Whole => "",
        }
    }

    /// The reference solution, without the handlers that the stage supplies.
    pub fn solution(self) -> String {
        // Blank lines separate the functions. The only helper belongs to the proposer.
        let is_needed = |function: &&str| {
            let handler =
                Handler::all().find(|handler| function.contains(&format!("fn {}(", handler.name())));
            !self.supplies(handler.unwrap_or(Handler::OnPromise))
        };
        let reference = include_str!("../../../../static/lab/reference.rhai").replace('\r', "");
        reference.trim_end().split("\n\n").filter(is_needed).collect::<Vec<_>>().join("\n\n") + "\n"
    }
}
