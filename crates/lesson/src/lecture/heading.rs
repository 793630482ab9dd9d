//! An item's heading, such as `## The duel (7 min, optional) {#31}`, and the item numbers in a lecture's addresses.

use super::read::heading_text;
use super::{Lecture, LectureItem};
use std::collections::BTreeSet;

const OPTIONAL: &str = "optional";
const UNITS: [&str; 6] = ["min", "min.", "mins", "minute", "minutes", "minuten"];

impl LectureItem {
    pub(super) fn read_heading(&mut self, block: &[&str]) {
        let heading = heading_text(block);
        let (rest, number) = split_number(&heading).unzip();
        self.number = number;
        rest.unwrap_or(&heading).clone_into(&mut self.title);
        if let Some((title, minutes, is_optional)) = split_remarks(&self.title) {
            (self.title, self.minutes, self.is_optional) = (title.to_owned(), minutes, is_optional);
        }
    }

    pub(super) fn heading(&self) -> String {
        let time = self.minutes.map(|minutes| format!("{minutes} min"));
        let remarks: Vec<String> =
            time.into_iter().chain(self.is_optional.then(|| OPTIONAL.to_owned())).collect();
        let remarks = if remarks.is_empty() { String::new() } else { format!(" ({})", remarks.join(", ")) };
        let number = self.number.map_or_default(|number| format!(" {{#{number}}}"));
        format!("{}{remarks}{number}", self.title)
    }
}

fn split_number(heading: &str) -> Option<(&str, usize)> {
    let (rest, digits) = heading.strip_suffix('}')?.rsplit_once("{#")?;
    let number: u16 = digits.trim().parse().ok()?;
    (number > 0).then(|| (rest.trim_end(), number.into()))
}

/// Returns the title, the minutes and whether the item is optional. Any other words in brackets are part of the title.
fn split_remarks(heading: &str) -> Option<(&str, Option<u32>, bool)> {
    let (title, remarks) = heading.strip_suffix(')')?.rsplit_once('(')?;
    let mut minutes = None;
    let mut is_optional = false;
    for remark in remarks.to_lowercase().split(',').map(str::trim) {
        if remark == OPTIONAL && !is_optional {
            is_optional = true;
        } else if minutes.is_none() {
            let number: u16 = UNITS.iter().find_map(|unit| remark.strip_suffix(unit))?.trim().parse().ok()?;
            minutes = Some(number.into());
        } else {
            return None;
        }
    }
    Some((title.trim(), minutes, is_optional))
}

impl Lecture {
    /// Returns each item's number. An item that states none, or one that an earlier item has stated, takes the lowest free
    /// number. So a new item with an unused number changes no other address.
    pub fn numbers(&self) -> Vec<usize> {
        let mut taken = BTreeSet::new();
        let mut claim = |item: &LectureItem| item.number.filter(|&number| taken.insert(number));
        let stated: Vec<Option<usize>> = self.items.iter().map(&mut claim).collect();
        let mut free = (1..).filter(|number| !taken.contains(number));
        stated.into_iter().filter_map(|number| number.or_else(|| free.next())).collect()
    }

    /// The whole time, if every item states its own.
    pub fn stated_minutes(&self) -> Option<u32> {
        self.items.iter().map(|item| item.minutes).sum::<Option<u32>>().filter(|&minutes| minutes > 0)
    }

    /// The time without the optional items, if there are any and every other item states its time.
    pub fn short_minutes(&self) -> Option<u32> {
        let required = self.items.iter().filter(|item| !item.is_optional);
        required.map(|item| item.minutes).sum::<Option<u32>>().filter(|_| self.has_short_route())
    }

    pub fn has_short_route(&self) -> bool {
        self.items.iter().any(|item| item.is_optional)
    }
}
