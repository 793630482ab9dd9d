//! Exported pictures.

mod export;
