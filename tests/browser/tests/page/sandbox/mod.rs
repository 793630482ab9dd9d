//! Acting on a run by hand.

pub mod branches;
pub mod cluster;
pub mod crashes;
pub mod ladder;
pub mod links;
pub mod messages;
pub mod nodes;
pub mod playing;
pub mod pmmc;
pub mod runs;
pub mod same_run;
