//! Data stored in format version 1 still opens with the same meaning. Never regenerate these fixtures.

mod deprecated;
mod runs;
mod storage;
mod stage;
