//! What a protocol supplies to the searches. Start at [`checks::Checks`], which collects the traits of the other files.

pub(crate) mod abstraction;
pub(crate) mod backlog;
pub(crate) mod canonical;
pub mod checks;
pub(crate) mod driver;
pub(crate) mod standstill;
pub(crate) mod workload;
