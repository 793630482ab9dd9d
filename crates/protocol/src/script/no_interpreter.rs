//! Replaces `interpreter/` without the feature `full`, so that the library and the starter page do not depend on Rhai.
//! No script compiles.

use super::call::{Call, Reaction};
use super::{Cause, LabStage, LostChange, Misspelling, ScriptError};
use std::collections::BTreeSet;

pub(super) enum Script {}

impl Script {
    pub fn compile(_: &str, _: LabStage) -> Result<Self, ScriptError> {
        Err(ScriptError::at(None, Cause::Other("scripts need the Cargo feature `full`".to_owned())))
    }

    pub fn literals(&self) -> &[Vec<String>] {
        match *self {}
    }

    pub fn misspellings(&self) -> &[Misspelling] {
        match *self {}
    }

    pub fn lost_changes(&self) -> &[LostChange] {
        match *self {}
    }

    pub fn write_only_fields(&self, _: LabStage) -> BTreeSet<String> {
        match *self {}
    }

    pub fn run(&self, _: &Call) -> Reaction {
        match *self {}
    }
}
