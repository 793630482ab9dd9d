//! Formats coordinates identically on every platform.
//!
//! Numbers are rounded to whole hundredths, which avoids the large code for formatting and parsing floats.

/// Formats a length with at most two decimal places.
pub fn number(value: f32) -> String {
    decimal(value, 2)
}

/// Formats a number with at most `places` decimal places. Values that do not fit in 64 bits saturate.
pub fn decimal(value: f32, places: usize) -> String {
    let power = [1.0, 10.0, 100.0, 1000.0][places.min(3)];
    #[expect(
        clippy::cast_possible_truncation,
        reason = "a drawing's lengths are small, and a cast saturates"
    )]
    let scaled = (value * power).round() as i64;
    let digits = format!("{:0>width$}", scaled.unsigned_abs(), width = places + 1);
    let (whole, fraction) = digits.split_at(digits.len() - places);
    let fraction = fraction.trim_end_matches('0');
    let sign = if scaled < 0 { "-" } else { "" };
    if fraction.is_empty() { format!("{sign}{whole}") } else { format!("{sign}{whole}.{fraction}") }
}

#[cfg(test)]
mod tests {
    use super::{decimal, number};

    #[test]
    fn numbers_have_no_trailing_zeros() {
        for (value, text) in [
            (0.0, "0"),
            (-0.0, "0"),
            (-0.001, "0"),
            (10.0, "10"),
            (2.5, "2.5"),
            (0.05, "0.05"),
            (1.0 / 3.0, "0.33"),
            (-7.25, "-7.25"),
            (1999.996, "2000"),
        ] {
            assert_eq!(number(value), text);
        }
        assert_eq!((decimal(0.2345, 3), decimal(1.5, 0)), ("0.235".to_owned(), "2".to_owned()));
    }
}
