//! Suggestions for misspelt names.

/// Returns the candidate that `name` is probably a misspelling of.
pub fn similar<'a>(name: &str, candidates: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let name = Some(name).filter(|name| name.len() < 40)?;
    let limit = if name.len() > 4 { 2 } else { 1 };
    let close = candidates.filter(|other| *other != name && other.len().abs_diff(name.len()) <= limit);
    let (distance, nearest) = close
        .map(|other| (strsim::osa_distance(&name.to_lowercase(), &other.to_lowercase()), other))
        .min()?;
    (distance <= limit).then_some(nearest)
}
