//! Thin wrappers around browser APIs. If the browser denies one, such as storage in a private window, only that
//! feature is lost.

pub mod beside;
pub mod document;
pub mod dom;
pub mod downloads;
pub mod dropped;
pub mod files;
pub mod geometry;
pub mod network;
pub mod optimized_build;
pub mod picture_database;
pub mod opening;
pub mod pictures;
pub mod saved;
pub mod storage;
pub mod system;
pub mod url;
pub mod windows;
pub mod worker;
pub mod worker_module;

pub fn window() -> web_sys::Window {
    web_sys::window().expect("a page has a window")
}
