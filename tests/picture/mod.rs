//! Exported pictures.

mod export;
mod warnings;
