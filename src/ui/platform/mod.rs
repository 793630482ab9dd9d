//! Thin wrappers around browser APIs.

pub mod beside;
pub mod browser;
pub mod files;
pub mod storage;
pub mod worker;
