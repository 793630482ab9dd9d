//! Loading, addresses, offline use and robustness.

pub mod course_sites;
mod downloads;
pub mod loading;
pub mod mistakes;
pub mod monkey;
pub mod offline;
mod offline_course;
mod old_browsers;
pub mod places;
pub mod reading;
mod single;
pub mod storage;
