//! Protocol rules, tested individually and in random runs.

mod attempts;
mod bank;
mod commit;
mod election;
mod errata;
mod ladder;
mod pmmc;
mod raft;
mod registry;
mod script;
mod synod;
mod termination;
