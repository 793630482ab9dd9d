//! Text in pictures: its width in our font, its shorter forms, and a place where it covers nothing.

mod font;
mod placer;
mod short_forms;

pub use font::{Font, Weight};
pub(crate) use placer::Placer;
pub use short_forms::{ShortForms, abbreviated, distinct_abbreviation, elided};

/// Converts a small count to a factor for lengths.
pub fn count(number: usize) -> f32 {
    f32::from(u16::try_from(number).unwrap_or(u16::MAX))
}
