//! Reads a date as Jekyll does, with Ruby's `Time.parse`. Where that is ambiguous, it returns the latest time that may be meant.

use jiff::Timestamp;
use jiff::civil::{Date, Time};
use jiff::tz::{Offset, TimeZone};
use regex_lite::{Captures, Regex};
use std::sync::LazyLock;

const MONTHS: [&str; 12] =
    ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
const WEEKDAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/// The zone in which a time of day comes last.
const LAST_ZONE: TimeZone = TimeZone::fixed(Offset::constant(-12));

static CLOCK: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r"(?x) (?:t|\b) (?<hour>\d{1,2})
        (?: :(?<minute>\d\d) (?: :(?<second>\d\d) (?:\.\d+)? )? \s* (?<half>[ap]m\b)? | \s* (?<bare_half>[ap]m\b) )
        \s* (?: (?:utc|gmt)? (?<sign>[+-]) (?<hours>\d\d?) :? (?<minutes>\d\d)? | (?<zone>[a-z]{1,4})\b )?";
    Regex::new(pattern).expect("a valid expression")
});

pub fn zone_named(name: &str) -> TimeZone {
    TimeZone::get(name).unwrap_or(LAST_ZONE)
}

/// Returns `None` for a form that we do not know. `local` is the zone of a date that names none.
pub fn parse(text: &str, local: &TimeZone) -> Option<Timestamp> {
    let text = text.to_lowercase();
    let date = calendar_date(&CLOCK.replace(&text, " "))?;
    let Some(clock) = CLOCK.captures(&text) else { return local.to_timestamp(date.into()).ok() };
    let time = date.to_datetime(time_of_day(&clock)?);
    let zones = match (clock.name("sign"), clock.name("zone").map(|name| name.as_str())) {
        (Some(sign), _) => {
            let seconds =
                i32::from(number(&clock, "hours")) * 3600 + i32::from(number(&clock, "minutes")) * 60;
            let offset = Offset::from_seconds(if sign.as_str() == "-" { -seconds } else { seconds }).ok()?;
            vec![TimeZone::fixed(offset)]
        }
        (None, Some("z" | "utc" | "gmt")) => vec![TimeZone::UTC],
        (None, Some(_)) => vec![LAST_ZONE],
        // YAML reads a time with seconds as UTC, unless it is in quotes.
        (None, None) if clock.name("second").is_some() => vec![TimeZone::UTC, local.clone()],
        (None, None) => vec![local.clone()],
    };
    zones.iter().filter_map(|zone| zone.to_timestamp(time).ok()).max()
}

fn number(clock: &Captures<'_>, name: &str) -> i8 {
    clock.name(name).and_then(|digits| digits.as_str().parse().ok()).unwrap_or(0)
}

fn time_of_day(clock: &Captures<'_>) -> Option<Time> {
    let hour = number(clock, "hour");
    let hour = match clock.name("half").or_else(|| clock.name("bare_half")).map(|half| half.as_str()) {
        Some("am") => hour % 12,
        Some(_) => hour % 12 + 12,
        None => hour,
    };
    Time::new(hour, number(clock, "minute"), number(clock, "second"), 0).ok()
}

fn calendar_date(text: &str) -> Option<Date> {
    let mut numbers = Vec::new();
    let mut named_month = None;
    for word in text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()) {
        let ordinal = ["st", "nd", "rd", "th"].iter().find_map(|ending| word.strip_suffix(ending));
        let digits = ordinal.unwrap_or(word);
        if digits.chars().all(|c| c.is_ascii_digit()) {
            numbers.push(digits);
        } else if let Some(index) = MONTHS.iter().position(|month| word.starts_with(month)) {
            named_month = Some((index + 1).to_string());
        } else if !["at", "of"].contains(&word) && !WEEKDAYS.iter().any(|day| word.starts_with(day)) {
            return None;
        }
    }
    let [year, month, day] = match (named_month.as_deref(), &numbers[..]) {
        (None, &[packed]) if packed.len() == 8 => [&packed[..4], &packed[4..6], &packed[6..]],
        (None, &[day, month, year]) if year.len() == 4 => [year, month, day],
        (Some(month), &[year]) if year.len() == 4 => [year, month, "1"],
        (Some(month), &[year, day]) if year.len() == 4 => [year, month, day],
        (None, &[year, month, day]) | (Some(month), &[day, year]) => [year, month, day],
        _ => return None,
    };
    let year = match year.parse().ok()? {
        short @ 0..69 => short + 2000,
        short @ 69..100 => short + 1900,
        year => year,
    };
    Date::new(year, month.parse().ok()?, day.parse().ok()?).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_are_read_as_ruby_reads_them() {
        let local = TimeZone::fixed(Offset::constant(1));
        for (written, expected) in [
            ("2031-1-5", "2031-01-04T23:00:00Z"),
            ("31-01-05", "2031-01-04T23:00:00Z"),
            ("20310105", "2031-01-04T23:00:00Z"),
            ("05/01/2031", "2031-01-04T23:00:00Z"),
            ("Sunday, January 5th, 2031", "2031-01-04T23:00:00Z"),
            ("5 Aug 31 10pm", "2031-08-05T21:00:00Z"),
            ("2031-01-05 10:30", "2031-01-05T09:30:00Z"),
            ("2031-01-05 10:30:00", "2031-01-05T10:30:00Z"),
            ("2031-01-05T10:30:00.5Z", "2031-01-05T10:30:00Z"),
            ("2031-01-05 12:30 AM -0530", "2031-01-05T06:00:00Z"),
            ("Sun, 5 Jan 2031 10:00:00 EST", "2031-01-05T22:00:00Z"),
        ] {
            assert_eq!(parse(written, &local), expected.parse().ok(), "{written}");
        }
        for unknown in ["", "soon", "Dec 31", "23:00", "2031-13-01", "H43.01.05"] {
            assert_eq!(parse(unknown, &local), None, "{unknown}");
        }
    }
}
