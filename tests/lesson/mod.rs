//! Parsing and running lessons.

mod consequences;
mod errors;
mod files;
mod lessons;
mod markdown;
mod practice;
mod record;
mod starts;
mod starts_tried;
mod verdicts;
