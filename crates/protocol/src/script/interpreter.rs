//! What the lab needs from an interpreter. The crate `interpreter` has one, which a program may register.

use super::{Cause, LabStage, LostChange, Misspelling, ScriptError, limits};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

pub use super::call::{Call, Effect, Input, Reaction, State};
pub use super::cluster::Size;
pub use super::message::Payload;
pub use super::wire::ORDERINGS;

/// Compiles the code of a stage.
pub struct Compiler(pub fn(&str, LabStage) -> Compiled);

pub type Compiled = Result<Box<dyn Script>, ScriptError>;

inventory::collect!(Compiler);

/// Compiled code that has every handler which its stage does not supply.
pub trait Script {
    fn analysis(&self) -> Analysis;

    /// Returns the fields that only accumulate, and that neither the script nor a supplied handler reads.
    fn write_only_fields(&self, stage: LabStage) -> BTreeSet<String>;

    fn run(&self, call: &Call) -> Reaction;
}

/// What the source shows without running it.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Analysis {
    /// The keys of each map literal, in source order.
    pub literals: Vec<Vec<String>>,
    pub misspellings: Vec<Misspelling>,
    pub lost_changes: Vec<LostChange>,
}

pub(super) fn is_linked() -> bool {
    inventory::iter::<Compiler>().next().is_some()
}

pub(super) fn compile(source: &str, stage: LabStage) -> Compiled {
    let error = |cause| Err(ScriptError::at(None, cause));
    match inventory::iter::<Compiler>().next() {
        _ if source.len() > limits::SOURCE => error(Cause::TooLong),
        Some(Compiler(compile)) => compile(source, stage),
        None => error(Cause::Other("scripts need the Cargo feature `full`".to_owned())),
    }
}
