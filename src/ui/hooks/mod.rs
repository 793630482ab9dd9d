//! Hooks that connect the state to the address, keyboard, clock, storage and other windows.

pub mod address;
pub mod class;
pub mod deferred;
pub mod double_click;
pub mod dropping;
pub mod focus;
pub mod keys;
pub mod lectures;
pub mod motion;
pub mod playback;
pub mod pointer;
pub mod remote;
pub mod reveal;
pub mod persistence;
pub mod saving;
pub mod size;
pub mod tools;
