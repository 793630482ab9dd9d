//! Exported pictures.

mod export;
mod mermaid;
mod warnings;
