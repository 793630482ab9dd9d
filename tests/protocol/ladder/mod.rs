//! The protocols that lead from one server to Multi-Paxos.

mod leader_rules;
mod progress;
mod rules;
mod safety;
mod textbook;
