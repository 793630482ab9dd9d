//! Hooks that connect the state to the address, keyboard, clock, storage and other windows.

pub mod address;
pub mod deferred;
pub mod focus;
pub mod keys;
pub mod playback;
pub mod remote;
pub mod saving;
pub mod tools;
