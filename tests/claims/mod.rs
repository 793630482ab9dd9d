//! Compares what the page says with the run that it describes.
//!
//! The judges here read only a run's exported trace. They use neither the replayer nor the handlers' reports, and a sentence
//! that they do not know counts as false.

mod cases;
mod heading;
mod onwards;
mod trace;
mod verdict;
mod views;
mod what_if;

use crate::common::fault_profile::Rng;

/// Matches text against a pattern in which each `{}` stands for any text, and returns those parts.
fn parts<'a, const N: usize>(text: &'a str, pattern: &str) -> Option<[&'a str; N]> {
    let mut literals = pattern.split("{}");
    let mut rest = text.strip_prefix(literals.next()?)?;
    let mut found = Vec::new();
    for (index, literal) in literals.enumerate() {
        let is_last = index + 1 == N;
        let (part, after) =
            if is_last { (rest.strip_suffix(literal)?, "") } else { rest.split_once(literal)? };
        found.push(part);
        rest = after;
    }
    found.try_into().ok()
}

fn pick<T>(rng: &mut Rng, items: impl IntoIterator<Item = T>) -> Option<T> {
    let mut items: Vec<T> = items.into_iter().collect();
    let index = usize::try_from(rng.below(items.len().max(1) as u64)).expect("an index");
    (!items.is_empty()).then(|| items.swap_remove(index))
}
