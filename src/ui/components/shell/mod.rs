//! The parts that surround every page: the banner, dialogs and notices.

pub mod announcement;
pub mod backup;
pub mod banner;
pub mod class;
pub mod crash;
pub mod downloads;
pub mod help;
mod menu;
pub mod offline;
pub mod preview;
pub mod problem;
pub mod rules;
pub mod share;
pub mod tour;
