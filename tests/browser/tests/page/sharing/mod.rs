//! Links, files, exports and embedding.

pub mod dialog;
pub mod embed;
pub mod share;
pub mod tools;
