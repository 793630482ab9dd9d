//! Data that earlier releases stored still opens with the same meaning. Never regenerate these fixtures.

mod deprecated;
mod runs;
mod storage;
mod stage;
