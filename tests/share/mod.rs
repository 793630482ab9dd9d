//! Links, run files and traces.

mod code;
mod files;
mod fuzz;
mod links;
mod mangled;
mod migration;
mod settings_golden;
mod switches;
mod traces;
