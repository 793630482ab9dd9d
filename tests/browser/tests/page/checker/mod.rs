//! The model checker and its related pages.

pub mod check;
pub mod lab;
pub mod optimized_build;
pub mod reach;
pub mod search;
pub mod specification;
