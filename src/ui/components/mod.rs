//! The components that pages are built from.

pub mod diagram;
pub mod common;
pub mod companion;
pub mod lab;
pub mod lesson;
pub mod panels;
pub mod sandbox;
pub mod shell;
pub mod stage;
pub mod transport;
pub mod node_view;
