//! Compares names and student numbers, which people and systems write in different ways.

use unicode_normalization::UnicodeNormalization;

#[derive(Clone, Debug, Default)]
pub struct Name {
    /// The words in lower case, with the given names first.
    exact: Vec<String>,
    /// The words as written, reduced to ASCII.
    loose: Vec<String>,
    /// `loose` as one word.
    letters: String,
}

impl Name {
    pub fn new(name: &str) -> Self {
        let lower = name.nfkc().collect::<String>().to_lowercase();
        let (family, given) = lower.split_once(',').unwrap_or((&lower, ""));
        let words = [given, family].into_iter().flat_map(|part| part.split([' ', '-', '_']));
        // Moodle removes these from file names.
        let exact =
            words.map(|word| word.replace(['\'', '’', '.'], "")).filter(|word| !word.is_empty()).collect();
        // "Müller" is often typed as "Mueller".
        let ascii = slug::slugify(&lower).replace("ae", "a").replace("oe", "o").replace("ue", "u");
        let loose: Vec<String> = ascii.split_terminator('-').map(str::to_owned).collect();
        Name { exact, letters: loose.concat(), loose }
    }

    /// Whether at least two words have more than an initial.
    pub fn has_two_words(&self) -> bool {
        self.loose.iter().filter(|word| word.len() > 1).count() >= 2
    }

    /// Whether two names are the same, apart from case and punctuation. Li Yang is not Yang Li.
    pub fn equals(&self, other: &Name) -> bool {
        !self.exact.is_empty() && self.exact == other.exact
    }

    /// Whether two names could be one person's. One may lack a middle name or be shortened, but a shared surname is not enough.
    /// This can support a match by id or number, but is never one itself.
    pub fn resembles(&self, other: &Name) -> bool {
        self.equals(other) || self.is_found_in(other) || other.is_found_in(self)
    }

    /// Canvas writes "Doe, Jane" as `doejane`, so this looks for letters and not for words.
    fn is_found_in(&self, other: &Name) -> bool {
        let mut found = self.loose.iter().filter(|word| word.len() > 1 && other.letters.contains(*word));
        let Some(first) = found.next() else { return false };
        let is_initial = |word: &String| {
            word.len() == 1 && other.letters.splitn(2, first).any(|rest| rest.starts_with(word))
        };
        self.loose.len() == 1 || found.next().is_some() || self.loose.iter().any(is_initial)
    }
}

/// A student number without case, spaces, punctuation and leading zeros.
pub fn normal_number(number: &str) -> String {
    let id = paxoscope::app::homework::Student::new("", number).id();
    let digits = id.trim_start_matches('0');
    if digits.is_empty() { id } else { digits.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_case_punctuation_and_normalization_leave_a_name_equal() {
        let equal = |(a, b)| Name::new(a).equals(&Name::new(b));
        assert_eq!([("Li, Yang", "yang LI"), ("Zoë O'Neil", "Zoe\u{308} ONeil")].map(equal), [true; 2]);
        let others =
            [("Li Yang", "Yang Li"), ("李洋", "李阳"), ("Lê An", "Lệ An"), ("Jia Nan", "Jian An"), ("", "")];
        assert_eq!(others.map(equal), [false; 5]);
    }

    #[test]
    fn spellings_of_one_name_resemble_each_other_and_relatives_do_not() {
        let resemble = |a, b| Name::new(a).resembles(&Name::new(b));
        for other in
            ["Müller, Zoë", "mullerzoe", "Zoe Mueller", "Zoë Maria Müller", "Zoë", "Z. Müller", "Zoë M"]
        {
            assert!(resemble("Zoë Müller", other), "{other}");
        }
        for other in ["Bob Müller", "mullerbob", "B. Müller", "Zoë Ng", ""] {
            assert!(!resemble("Zoë Müller", other), "{other}");
        }
    }
}
