//! The integers that a search stores: fingerprints or bit-packed states.

use std::ops::{BitOr, Shl, Shr};

/// An integer that holds a packed state or a fingerprint.
pub trait PackedState:
    Copy + Ord + From<u32> + BitOr<Output = Self> + Shl<u32, Output = Self> + Shr<u32, Output = Self>
{
    /// The value with no bits set.
    const ZERO: Self;
    /// The value with only the lowest bit set.
    const ONE: Self;
    /// A 64-bit hash whose upper half selects the slot in the visited set.
    fn spread(self) -> u64;
    /// The lowest 32 bits.
    fn low(self) -> u32;
}

/// 2⁶⁴ divided by the golden ratio (Knuth, volume 3, 6.4). Multiplying by it spreads keys that differ in only a few
/// bits.
const GOLDEN: u64 = 0x9e37_79b9_7f4a_7c15;

impl PackedState for u32 {
    const ZERO: Self = 0;
    const ONE: Self = 1;

    #[inline]
    fn spread(self) -> u64 {
        u64::from(self).wrapping_mul(GOLDEN)
    }

    #[inline]
    fn low(self) -> u32 {
        self
    }
}

#[expect(clippy::cast_possible_truncation, reason = "truncation is intended")]
impl PackedState for u64 {
    const ZERO: Self = 0;
    const ONE: Self = 1;

    #[inline]
    fn spread(self) -> u64 {
        (self ^ (self >> 32)).wrapping_mul(GOLDEN)
    }

    #[inline]
    fn low(self) -> u32 {
        self as u32
    }
}

#[expect(clippy::cast_possible_truncation, reason = "truncation is intended")]
impl PackedState for u128 {
    const ZERO: Self = 0;
    const ONE: Self = 1;

    #[inline]
    fn spread(self) -> u64 {
        ((self as u64) ^ ((self >> 64) as u64).wrapping_mul(GOLDEN)).spread()
    }

    #[inline]
    fn low(self) -> u32 {
        self as u32
    }
}
