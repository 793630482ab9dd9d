//! The reducer.

mod author;
mod challenges;
mod checking;
mod requests;
mod presentation;
mod announcements;
mod course;
mod exam;
mod scores;
mod tasks;
mod home;
mod motion;
mod opening;
mod reducer;
mod run_to;
mod saved;
mod tour;
mod tab;
mod verdicts;
mod layout;
mod location;
mod monkey;
mod rounds;
mod long_runs;
