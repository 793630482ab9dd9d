//! The bit-level reader and writer for links.

/// The compact alphabet, whose characters take five bits each.
const ALPHABET: &[u8; 32] = b"abcdefghijklmnopqrstuvwxyz -1234";

/// A read error: the input ended early, or a decoded value is out of range.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BadBits;

/// A writer that fills each byte from its most significant bit.
#[derive(Debug, Default)]
pub struct BitWriter {
    bytes: Vec<u8>,
    length: usize,
}

impl BitWriter {
    /// Writes one bit.
    pub fn bit(&mut self, bit: bool) {
        if self.length.is_multiple_of(8) {
            self.bytes.push(0);
        }
        if bit && let Some(last) = self.bytes.last_mut() {
            *last |= 0x80 >> (self.length % 8);
        }
        self.length += 1;
    }

    /// Writes a number in `width` bits.
    pub fn bits(&mut self, number: u64, width: u32) {
        for at in (0..width).rev() {
            self.bit(number >> at & 1 == 1);
        }
    }

    /// Writes a number below `bound`, in the fewest bits that fit every such number. A bound of 1 takes no bits.
    pub fn below(&mut self, number: usize, bound: usize) {
        assert!(number < bound, "{number} is below {bound}");
        self.bits(number as u64, width(bound));
    }

    /// Writes a number in the exponential Golomb code, in which smaller numbers are shorter. Numbers below `2^order`
    /// take `order + 1` bits.
    pub fn number(&mut self, number: u64, order: u32) {
        let shifted = u128::from(number) + (1 << order);
        let width = shifted.bit_width();
        for _ in order + 1..width {
            self.bit(false);
        }
        for at in (0..width).rev() {
            self.bit(shifted >> at & 1 == 1);
        }
    }

    /// Writes a length-prefixed string: five bits per character if all are in the compact alphabet, otherwise UTF-8.
    pub fn text(&mut self, text: &str) {
        let plain: Option<Vec<usize>> =
            text.bytes().map(|byte| ALPHABET.iter().position(|&b| b == byte)).collect();
        self.bit(plain.is_none());
        self.number(text.len() as u64, 2);
        match plain {
            Some(indices) => indices.into_iter().for_each(|index| self.below(index, ALPHABET.len())),
            None => text.bytes().for_each(|byte| self.bits(byte.into(), 8)),
        }
    }

    /// Writes a length-prefixed string: six bits per character of the compact alphabet, nine for any other byte.
    pub fn mixed(&mut self, text: &str) {
        self.number(text.len() as u64, 2);
        for byte in text.bytes() {
            let index = ALPHABET.iter().position(|&plain| plain == byte);
            self.bit(index.is_none());
            match index {
                Some(index) => self.below(index, ALPHABET.len()),
                None => self.bits(byte.into(), 8),
            }
        }
    }

    /// Appends the bits of another writer.
    pub fn append(&mut self, other: &BitWriter) {
        for at in 0..other.length {
            self.bit(other.bytes[at / 8] & (0x80 >> (at % 8)) != 0);
        }
    }

    /// Returns the bytes, with the last one padded with zeros.
    pub fn finish(self) -> Vec<u8> {
        self.bytes
    }
}

/// A reader for the output of [`BitWriter`].
#[derive(Clone, Debug)]
pub struct BitReader<'a> {
    bytes: &'a [u8],
    at: usize,
}

impl<'a> BitReader<'a> {
    /// Creates a reader at the first bit.
    pub fn new(bytes: &'a [u8]) -> Self {
        BitReader { bytes, at: 0 }
    }

    /// Resumes reading at bit `at`, and advances `at` past the bits that were read.
    pub fn resume<T>(bytes: &'a [u8], at: &mut usize, read: impl FnOnce(&mut Self) -> T) -> T {
        let mut bits = BitReader { bytes, at: *at };
        let result = read(&mut bits);
        *at = bits.at;
        result
    }

    /// Reads one bit.
    pub fn bit(&mut self) -> Result<bool, BadBits> {
        let byte = self.bytes.get(self.at / 8).ok_or(BadBits)?;
        let bit = byte & (0x80 >> (self.at % 8)) != 0;
        self.at += 1;
        Ok(bit)
    }

    /// Reads a number of `width` bits, at most 64.
    pub fn bits(&mut self, width: u32) -> Result<u64, BadBits> {
        let mut number = 0;
        for _ in 0..width {
            number = number << 1 | u64::from(self.bit()?);
        }
        Ok(number)
    }

    /// Reads a number below `bound`.
    pub fn below(&mut self, bound: usize) -> Result<usize, BadBits> {
        let number = usize::try_from(self.bits(width(bound))?).map_err(|_| BadBits)?;
        if number < bound { Ok(number) } else { Err(BadBits) }
    }

    /// Reads a number written by [`BitWriter::number`].
    pub fn number(&mut self, order: u32) -> Result<u64, BadBits> {
        let mut more = 0;
        while !self.bit()? {
            more += 1;
            if order + more > u64::BITS {
                return Err(BadBits);
            }
        }
        let mut shifted: u128 = 1;
        for _ in 0..order + more {
            shifted = shifted << 1 | u128::from(self.bit()?);
        }
        u64::try_from(shifted - (1 << order)).map_err(|_| BadBits)
    }

    /// Reads a string of at most `length_max` characters, written by [`BitWriter::text`].
    pub fn text(&mut self, length_max: usize) -> Result<String, BadBits> {
        let is_utf8 = self.bit()?;
        self.characters(length_max, |bits| bits.byte(is_utf8))
    }

    /// Reads a string of at most `length_max` characters, written by [`BitWriter::mixed`].
    pub fn mixed(&mut self, length_max: usize) -> Result<String, BadBits> {
        self.characters(length_max, |bits| {
            let is_other = bits.bit()?;
            bits.byte(is_other)
        })
    }

    fn characters(
        &mut self,
        length_max: usize,
        mut byte: impl FnMut(&mut Self) -> Result<u8, BadBits>,
    ) -> Result<String, BadBits> {
        // A character takes up to four bytes. The length is checked before anything is allocated.
        let length = usize::try_from(self.number(2)?).ok().filter(|&length| length <= 4 * length_max);
        let bytes: Result<Vec<u8>, BadBits> = (0..length.ok_or(BadBits)?).map(|_| byte(self)).collect();
        let text = String::from_utf8(bytes?).map_err(|_| BadBits)?;
        if text.chars().count() <= length_max { Ok(text) } else { Err(BadBits) }
    }

    /// Reads one byte of a string, either in full or as an index into the compact alphabet.
    fn byte(&mut self, is_whole: bool) -> Result<u8, BadBits> {
        let byte = if is_whole { self.bits(8)? } else { ALPHABET[self.below(ALPHABET.len())?].into() };
        u8::try_from(byte).map_err(|_| BadBits)
    }

    /// The number of unread bits.
    pub fn left(&self) -> usize {
        self.bytes.len() * 8 - self.at
    }

    /// Whether only the zero padding of the last byte remains.
    pub fn is_at_end(&mut self) -> bool {
        let left = self.left();
        left < 8 && self.bits(u32::try_from(left).unwrap_or(0)) == Ok(0)
    }
}

/// Returns the number of bits needed for any number below `bound`.
fn width(bound: usize) -> u32 {
    bound.saturating_sub(1).bit_width()
}

/// Computes the 24-bit CRC of `OpenPGP` (RFC 4880 §6.1). It detects every burst error of up to 24 bits, and misses one
/// in sixteen million other errors.
pub fn crc24(bytes: &[u8]) -> u32 {
    static CRC: crc::Crc<u32> = crc::Crc::<u32>::new(&crc::CRC_24_OPENPGP);
    CRC.checksum(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_round_trip() {
        let numbers = [0, 1, 2, 3, 7, 8, 9, 1000, u64::from(u32::MAX), u64::MAX - 1, u64::MAX];
        let mut writer = BitWriter::default();
        for number in numbers {
            for order in [0, 1, 3, 6] {
                writer.number(number, order);
            }
            writer.bits(number, 64);
        }
        writer.below(4, 5);
        writer.below(0, 1);
        writer.bit(true);
        let bytes = writer.finish();
        let mut reader = BitReader::new(&bytes);
        for number in numbers {
            for order in [0, 1, 3, 6] {
                assert_eq!(reader.number(order), Ok(number), "order {order}");
            }
            assert_eq!(reader.bits(64), Ok(number));
        }
        assert_eq!((reader.below(5), reader.below(1), reader.bit()), (Ok(4), Ok(0), Ok(true)));
        assert!(reader.is_at_end());
    }

    #[test]
    fn strings_round_trip() {
        let texts = ["", "mid", "Mid", "größer \u{1d11e}", "\0", &"x".repeat(24)];
        let mut writer = BitWriter::default();
        for text in texts {
            writer.text(text);
            writer.mixed(text);
        }
        let mut whole = BitWriter::default();
        whole.bit(true);
        whole.append(&writer);
        let bytes = whole.finish();
        let mut reader = BitReader::new(&bytes);
        assert_eq!(reader.bit(), Ok(true));
        for text in texts {
            assert_eq!(reader.text(24).as_deref(), Ok(text));
            assert_eq!(reader.mixed(24).as_deref(), Ok(text));
        }
        let mut long = BitWriter::default();
        long.text(&"x".repeat(25));
        assert_eq!(BitReader::new(&long.finish()).text(24), Err(BadBits));
    }

    #[test]
    fn small_numbers_are_short() {
        let length = |number, order| {
            let mut writer = BitWriter::default();
            writer.number(number, order);
            writer.length
        };
        assert_eq!([length(0, 0), length(1, 0), length(2, 0), length(3, 0)], [1, 3, 3, 5]);
        assert_eq!([length(0, 3), length(7, 3), length(8, 3)], [4, 4, 6]);
    }

    #[test]
    fn truncated_or_out_of_range_input_is_rejected() {
        assert_eq!(BitReader::new(&[0; 20]).number(0), Err(BadBits));
        assert_eq!(BitReader::new(&[]).bit(), Err(BadBits));
        assert_eq!(BitReader::new(&[0b1110_0000]).below(5), Err(BadBits));
        assert_eq!(BitReader::new(&[1]).number(0), Err(BadBits));
        assert!(!BitReader::new(&[1]).is_at_end());
        assert!(!BitReader::new(&[0, 0]).is_at_end());
    }

    /// Uses the published check value of CRC-24/OPENPGP.
    #[test]
    fn crc24_matches_the_published_check_value() {
        assert_eq!(crc24(b"123456789"), 0x0021_cf02);
        assert_ne!(crc24(b"123456788"), crc24(b"123456789"));
    }
}
