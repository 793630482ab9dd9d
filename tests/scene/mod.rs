//! View models.

mod diagram;
mod figures;
mod knowledge;
mod ladder;
mod predictions;
mod prospects;
mod specification;
mod stability;
mod stage;
mod table;
mod geometry;
mod grid;
