//! View models.

mod ballots;
mod cards;
mod causes;
mod marks;
pub mod diagram;
mod exhibits;
mod figures;
mod gestures;
mod node_view;
mod ladder;
mod logs;
mod motion;
mod predictions;
mod prospects;
mod specification;
mod stability;
mod stage;
mod steadiness;
mod table;
mod takeover;
mod tokens;
pub(crate) mod unscripted;
mod geometry;
mod grid;
mod instances;
