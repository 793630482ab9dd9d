//! Compares names and student numbers, which people and systems write in different ways.

/// A name's words in lower-case ASCII.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Name(Vec<String>);

impl Name {
    pub fn new(name: &str) -> Self {
        Name(slug::slugify(name).split('-').filter(|word| !word.is_empty()).map(str::to_owned).collect())
    }

    /// Whether two names are equal, apart from the order of their words or the spaces between them. Canvas writes
    /// "Doe, Jane" as `doejane`.
    pub fn equals(&self, other: &Name) -> bool {
        let sorted = |name: &Name| {
            let mut words = name.0.clone();
            words.sort();
            words
        };
        !self.0.is_empty() && (self.0.concat() == other.0.concat() || sorted(self) == sorted(other))
    }

    /// Whether two names could be one person's. One may lack a middle name or be shortened, but a shared surname is not enough.
    pub fn resembles(&self, other: &Name) -> bool {
        self.equals(other) || self.is_found_in(other) || other.is_found_in(self)
    }

    fn is_found_in(&self, other: &Name) -> bool {
        // Moodle's "Müller" is often typed as "Mueller".
        let folded = |word: &str| word.replace("ae", "a").replace("oe", "o").replace("ue", "u");
        let letters: String = other.0.iter().map(|word| folded(word)).collect();
        let words = self.0.iter().filter(|word| word.len() > 1);
        let found = words.filter(|word| letters.contains(&folded(word))).count();
        found > 0 && found >= self.0.len().min(2)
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
    fn spellings_of_one_name_resemble_each_other_and_relatives_do_not() {
        let resemble = |a, b| Name::new(a).resembles(&Name::new(b));
        for other in ["Müller, Zoë", "mullerzoe", "Zoe Mueller", "Zoë Maria Müller", "Zoë"] {
            assert!(resemble("Zoë Müller", other), "{other}");
        }
        for other in ["Bob Müller", "mullerbob", "B. Müller", "Zoë Ng", ""] {
            assert!(!resemble("Zoë Müller", other), "{other}");
        }
    }
}
