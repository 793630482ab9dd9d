//! Keyboard, touch, screen readers, system settings and languages.

pub mod access;
pub mod announcements;
pub mod keyboard;
pub mod language;
pub mod modes;
pub mod table;
pub mod touch;
