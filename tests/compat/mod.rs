//! Data that earlier releases stored still opens with the same meaning. Never regenerate these fixtures.

mod runs;
mod storage;
