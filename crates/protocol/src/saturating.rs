//! Narrowing of counts, which are `u32` wherever they are hashed, stored or shown.

/// Converts an unsigned number, or returns `u32::MAX` if it is larger.
pub fn saturating_u32(number: impl TryInto<u32>) -> u32 {
    number.try_into().unwrap_or(u32::MAX)
}
