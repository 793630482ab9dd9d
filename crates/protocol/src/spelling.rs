//! Finds the name for a "Did you mean …?". It is in the lowest layer because the lab's interpreter needs it too.

/// Comparing takes quadratic time, and a longer text is hardly a name.
const LENGTH_MAX: usize = 80;

/// How far a name may be from its suggestion. An edit adds, removes or replaces a letter, or swaps two.
#[derive(Clone, Copy, Debug)]
pub enum Tolerance {
    /// One edit, for places where an unknown name is usually intended.
    OneEdit,
    /// Two edits, or one in a name of up to four letters.
    Typo,
    /// An edit for every three letters, for a name that is certainly wrong.
    Loose,
    /// One edit, or else the candidate with the most letter pairs in common. This finds a title from a part of it.
    Any,
}

/// Returns the candidate that `name` is probably a misspelling of, and never `name` itself. Letter case is ignored.
pub fn suggestion<'a>(
    name: &str,
    candidates: impl IntoIterator<Item = &'a str>,
    tolerance: Tolerance,
) -> Option<&'a str> {
    let written = name.chars().take(LENGTH_MAX).collect::<String>().to_lowercase();
    let length = written.chars().count();
    let edits_max = match tolerance {
        Tolerance::Typo if length > 4 => 2,
        Tolerance::Typo | Tolerance::OneEdit | Tolerance::Any => 1,
        Tolerance::Loose => length.div_ceil(3),
    };
    let others: Vec<&str> = candidates.into_iter().filter(|candidate| *candidate != name).collect();
    let has_similar_length = |other: &&str| other.chars().count().abs_diff(length) <= edits_max;
    let with_edits = |other: &'a str| (strsim::osa_distance(&written, &other.to_lowercase()), other);
    let nearest = others.iter().copied().filter(has_similar_length).map(with_edits).min();
    let likeness = |other: &str| strsim::sorensen_dice(&written, &other.to_lowercase());
    match (nearest, tolerance) {
        (Some((edits, candidate)), _) if edits <= edits_max => Some(candidate),
        (_, Tolerance::Any) => others.into_iter().max_by(|a, b| likeness(a).total_cmp(&likeness(b))),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::{Tolerance, suggestion};

    #[test]
    fn tolerance_limits_the_distance_to_a_suggestion() {
        for (name, tolerance, expected) in [
            ("rnu", Tolerance::OneEdit, Some("run")),
            ("RUN", Tolerance::OneEdit, Some("run")),
            ("run", Tolerance::Loose, None),
            ("rust", Tolerance::Typo, None),
            ("aceptor", Tolerance::OneEdit, None),
            ("aceptor", Tolerance::Typo, Some("acceptors")),
            ("acepter", Tolerance::Typo, None),
            ("acepter", Tolerance::Loose, Some("acceptors")),
            ("duel", Tolerance::Loose, None),
            ("duel", Tolerance::Any, Some("A duel of two")),
        ] {
            assert_eq!(
                suggestion(name, ["run", "A duel of two", "acceptors"], tolerance),
                expected,
                "{name}"
            );
        }
    }
}
