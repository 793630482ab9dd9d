//! Single-decree Paxos.

mod marshall;
mod properties;
mod rules;
mod rules_phases;
mod rules_progress;
mod switches;
