//! The reducer.

mod author;
mod challenges;
mod checking;
mod errands;
mod fetching;
mod hall;
mod heard;
mod home;
mod reducer;
mod rest;
mod run_to;
mod saved;
mod tour;
