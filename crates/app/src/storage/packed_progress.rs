//! The packed format of `paxoscope.progress.1`, which the page reads but no longer writes.

use super::progress::{Progress, Reached, Theme};
use lesson::share::{Alphabet, decode, encode};

/// Settings are stored after the challenges, under keys that no challenge uses, so that older versions ignore them.
const TOURED: &str = "~tour";
const TABLES: &str = "~tables";
const NO_LETTERS: &str = "~no-letters";

impl Progress {
    /// Writes the packed format. Integers are LEB128, and strings and lists are length-prefixed.
    pub fn to_text(&self) -> String {
        let mut bytes = Vec::new();
        write_number(&mut bytes, self.lessons.len());
        for (slug, reached) in self.lessons.iter() {
            write_text(&mut bytes, slug);
            write_number(&mut bytes, reached.stop);
            bytes.push(u8::from(reached.is_done));
        }
        bytes.push(u8::from(self.latest.is_some()));
        if let Some((slug, stop)) = &self.latest {
            write_text(&mut bytes, slug);
            write_number(&mut bytes, *stop);
        }
        bytes.push(self.theme as u8);
        for (key, steps) in self.solved.iter() {
            write_text(&mut bytes, key);
            write_number(&mut bytes, *steps as usize);
        }
        let settings =
            [(TOURED, self.has_toured), (TABLES, self.reads_tables), (NO_LETTERS, self.lacks_letters)];
        for (key, is_set) in settings {
            if is_set {
                write_text(&mut bytes, key);
                write_number(&mut bytes, 1);
            }
        }
        encode(&bytes, Alphabet::Usual)
    }

    /// Parses the output of [`Progress::to_text`]. Returns `None` for invalid input.
    pub fn from_text(text: &str) -> Option<Self> {
        let bytes = decode(text, Alphabet::Usual)?;
        let mut reader = Reader(&bytes);
        let mut progress = Progress::default();
        for _ in 0..reader.number()? {
            let slug = reader.text()?;
            progress.lessons.insert(slug, Reached { stop: reader.number()?, is_done: reader.flag()? });
        }
        progress.latest = if reader.flag()? { Some((reader.text()?, reader.number()?)) } else { None };
        progress.theme = *[Theme::System, Theme::Light, Theme::Dark].get(reader.number()?)?;
        // Data from older versions ends here.
        while !reader.0.is_empty() {
            progress.solved.insert(reader.text()?, u32::try_from(reader.number()?).ok()?);
        }
        progress.has_toured = progress.solved.remove(TOURED).is_some();
        progress.reads_tables = progress.solved.remove(TABLES).is_some();
        progress.lacks_letters = progress.solved.remove(NO_LETTERS).is_some();
        Some(progress)
    }
}

fn write_number(bytes: &mut Vec<u8>, number: usize) {
    leb128::write::unsigned(bytes, number as u64).expect("writing to memory cannot fail");
}

fn write_text(bytes: &mut Vec<u8>, text: &str) {
    write_number(bytes, text.len());
    bytes.extend(text.as_bytes());
}

/// The unread input.
struct Reader<'a>(&'a [u8]);

impl Reader<'_> {
    fn number(&mut self) -> Option<usize> {
        leb128::read::unsigned(&mut self.0).ok()?.try_into().ok()
    }

    fn flag(&mut self) -> Option<bool> {
        self.number().filter(|&number| number < 2).map(|number| number == 1)
    }

    fn text(&mut self) -> Option<String> {
        let length = self.number()?;
        let (text, rest) = self.0.split_at_checked(length)?;
        self.0 = rest;
        String::from_utf8(text.to_vec()).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_round_trips() {
        let mut progress = Progress { theme: Theme::Dark, ..Progress::default() };
        progress.record("duel", 7, 40);
        progress.record("agents", 12, 12);
        progress.solved.insert("two-truths".to_owned(), 300);
        progress.solved.insert("underdog".to_owned(), 0);
        progress.has_toured = true;
        progress.reads_tables = true;
        progress.lacks_letters = true;
        assert_eq!(Progress::from_text(&progress.to_text()), Some(progress));
    }

    #[test]
    fn invalid_text_is_rejected() {
        for text in ["", "!", "AAAA====", "{\"theme\":\"dark\"}", "/////////w", "not base64!"] {
            assert_eq!(Progress::from_text(text), None, "{text}");
        }
    }

    /// Every later version must be able to read stored progress.
    #[test]
    fn progress_encoding_is_stable() {
        let mut progress = Progress { theme: Theme::Light, ..Progress::default() };
        progress.record("duel", 7, 40);
        assert_eq!(progress.to_text(), "AQRkdWVsBwABBGR1ZWwHAQ");
    }
}
