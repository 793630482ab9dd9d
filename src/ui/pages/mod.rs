//! One component per page.

pub mod glossary;
pub mod home;
pub mod ladder;
pub mod presentation;
pub mod print;
pub mod run;
