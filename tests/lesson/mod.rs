//! Parsing and running lessons.

mod answers;
mod ballots;
mod consequences;
mod constructions;
mod errors;
mod exams;
mod files;
mod lessons;
mod markdown;
mod misreads;
mod notation;
mod notes;
mod practice;
mod properties;
mod record;
mod starts;
mod starts_tried;
mod tasks;
mod verdicts;
