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
    /// `exact`, reduced to ASCII.
    words: Vec<Spelling>,
    /// `words` as one word, since "Xiao Ming" is also written "Xiaoming".
    joined: Spelling,
}

/// How well two names agree, from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fit {
    Different,
    /// Middle names are added or spelled out.
    Extended,
    /// Words are left out, reordered or reduced to initials.
    Partial,
    /// Only accents, spaces or lost letters differ.
    Respelled,
    Equal,
}

/// Excel saves this in place of each letter that its code page lacks.
pub const LOST_LETTER: &str = "?";

/// Lower-case ASCII text that may have lost letters.
#[derive(Clone, Debug, Default)]
struct Spelling {
    plain: String,
    without_umlauts: String,
}

impl Spelling {
    fn new(plain: &str) -> Self {
        Spelling { plain: plain.to_owned(), without_umlauts: without_umlauts(plain) }
    }

    fn matches(&self, other: &Spelling) -> bool {
        let is_lost = |letter| LOST_LETTER.as_bytes() == [letter];
        let mut pairs = self.plain.bytes().zip(other.plain.bytes());
        let is_as_long = self.plain.len() == other.plain.len();
        self.without_umlauts == other.without_umlauts
            || (is_as_long && pairs.all(|(own, theirs)| own == theirs || is_lost(own) || is_lost(theirs)))
    }

    /// A longer prefix may be a name of its own: Jing is not Jingyi.
    fn is_initial_of(&self, other: &Spelling) -> bool {
        self.plain.len() == 1 && other.plain.starts_with(&self.plain)
    }
}

/// "Müller" is often typed as "Mueller".
fn without_umlauts(ascii: &str) -> String {
    ascii.replace("ae", "a").replace("oe", "o").replace("ue", "u")
}

/// Reduces a word to ASCII and keeps its lost letters. Syllables of Chinese come out separated by hyphens.
fn transliterate(word: &str) -> String {
    word.split(LOST_LETTER).map(slug::slugify).collect::<Vec<_>>().join(LOST_LETTER)
}

impl Name {
    pub fn new(name: &str) -> Self {
        let lower = name.nfkc().collect::<String>().to_lowercase();
        let (family, given) = lower.split_once(',').unwrap_or((&lower, ""));
        let words = [given, family].into_iter().flat_map(|part| part.split([' ', '-', '_']));
        // Moodle removes these from file names.
        let exact: Vec<String> =
            words.map(|word| word.replace(['\'', '’', '.'], "")).filter(|word| !word.is_empty()).collect();
        let ascii = without_umlauts(&slug::slugify(&lower));
        let loose: Vec<String> = ascii.split_terminator('-').map(str::to_owned).collect();
        let transliterated: Vec<String> = exact.iter().map(|word| transliterate(word)).collect();
        let parts: Vec<&str> = transliterated.iter().flat_map(|word| word.split_terminator('-')).collect();
        let joined = Spelling::new(&parts.concat());
        let words = parts.into_iter().map(Spelling::new).collect();
        Name { exact, letters: loose.concat(), loose, words, joined }
    }

    /// Whether at least two words have more than an initial.
    pub fn has_two_words(&self) -> bool {
        self.loose.iter().filter(|word| word.len() > 1).count() >= 2
    }

    /// What [`Name::equals`] compares. A name without words equals none.
    pub fn key(&self) -> Option<&[String]> {
        Some(&self.exact[..]).filter(|words| !words.is_empty())
    }

    /// Whether two names are the same, apart from case and punctuation. Li Yang is not Yang Li.
    pub fn equals(&self, other: &Name) -> bool {
        self.key().is_some() && self.key() == other.key()
    }

    /// How well a typed name agrees with this one from a sheet. The order matters: a student may leave out any
    /// word, but add only middle names.
    pub fn fit(&self, typed: &Name) -> Fit {
        if self.equals(typed) {
            Fit::Equal
        } else if self.words.is_empty() || typed.words.is_empty() {
            Fit::Different
        } else if self.joined.matches(&typed.joined) || self.letters == typed.letters {
            Fit::Respelled
        } else if self.has_all(&typed.words) {
            Fit::Partial
        } else if let [first, _, .., last] = &typed.words[..]
            && self.has_all([first, last])
            && typed.has_all(&self.words)
        {
            Fit::Extended
        } else {
            Fit::Different
        }
    }

    /// Whether each typed word begins a word of this name, as "Ben" does "Benjamin".
    pub fn shortens_to(&self, typed: &Name) -> bool {
        typed.words.iter().all(|word| self.words.iter().any(|own| own.plain.starts_with(&word.plain)))
    }

    /// Whether each of the words stands for a different word of this name.
    fn has_all<'a>(&self, words: impl IntoIterator<Item = &'a Spelling>) -> bool {
        let mut unused: Vec<&Spelling> = self.words.iter().collect();
        words.into_iter().all(|word| {
            let whole = unused.iter().position(|own| own.matches(word));
            let by_initial = || unused.iter().position(|own| word.is_initial_of(own));
            whole.or_else(by_initial).map(|index| unused.remove(index)).is_some()
        })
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
    let id = app::homework::Student::new("", number).id();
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
    fn fit_ranks_spellings_above_short_forms() {
        for (listed, typed, expected) in [
            ("Müller, Zoë", "zoë müller", Fit::Equal),
            ("Müller, Zoë", "Zoe Mueller", Fit::Respelled),
            ("Nguy?n Th? Hu?", "Nguyễn Thị Huệ", Fit::Respelled),
            ("Wang, Xiao Ming", "Xiaoming Wang", Fit::Respelled),
            ("Alexander J. Ng", "Ng A.", Fit::Partial),
            ("Jingyi Chen", "Jing Chen", Fit::Different),
            ("Kim, Min-jun", "Kim Minjun", Fit::Respelled),
            ("Ana R. Costa", "Ana Rita Costa", Fit::Extended),
            ("Ana Rita Costa", "Ana Sofia Costa", Fit::Different),
            ("Daniel Rossi", "Daniela Rossi", Fit::Different),
            ("Ahmed Hassan", "Omar Ahmed Hassan", Fit::Different),
            ("李明", "李明华", Fit::Different),
            ("Li Na", "Li Li", Fit::Different),
            ("Jan van Dijk", "Eva van Dijk", Fit::Different),
            ("Ada Ng", "", Fit::Different),
        ] {
            assert_eq!(Name::new(listed).fit(&Name::new(typed)), expected, "{listed}, {typed}");
        }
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
