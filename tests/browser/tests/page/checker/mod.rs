//! The model checker and its related pages.

pub mod check;
pub mod lab;
pub mod reach;
pub mod search;
pub mod specification;
