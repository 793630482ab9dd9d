//! Properties, the search and the TLA+ specification.

mod ballots;
mod choosable;
mod commit_search;
mod every_search;
mod experiments;
mod abstraction;
mod abstraction_anywhere;
mod lab;
mod lab_mutants;
mod ladder_search;
mod linear;
mod livelock;
mod matrix;
mod numbers;
mod pmmc_experiments;
mod pmmc_abstraction;
mod pmmc_linear;
mod presets;
mod quorums;
mod random;
mod reach;
mod refinement;
mod search;
mod spec_search;
mod spec_sets;
mod stuck;
