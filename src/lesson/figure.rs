//! Parses `figure` blocks, which name an illustration for `scene` to draw.

use super::LessonError;
use super::source::Span;

/// An illustration in a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Figure {
    /// Two majorities of this many nodes, and their intersection.
    Majorities(u32),
    /// This many nodes, half of which fail after a majority has accepted a value.
    Failures(u32),
    /// The lesson's cluster and the messages between its roles. With a log, its clients, logs and state machines.
    Roles,
    /// A chart of the ballots needed to reach a decision, with and without waiting before a retry.
    Office,
}

impl Figure {
    /// Formats the figure as the content of a `figure` block.
    pub fn words(self) -> String {
        match self {
            Figure::Majorities(nodes) => format!("majorities {nodes}"),
            Figure::Failures(nodes) => format!("failures {nodes}"),
            Figure::Roles => "roles".to_owned(),
            Figure::Office => "office".to_owned(),
        }
    }
}

/// The most nodes that are legible in the lesson panel. The number must be odd: 2f + 1 nodes tolerate f failures.
const NODES_MAX: u32 = 9;

/// Parses the content of a `figure` block.
pub(super) fn parse(block: Span<'_>) -> Result<Figure, LessonError> {
    let line = block.without_comment().trim();
    let (name, rest) = line.word();
    let nodes = || {
        let number = rest.text.parse().ok();
        let fits = |number: &u32| (3..=NODES_MAX).contains(number) && number % 2 == 1;
        number.filter(fits).ok_or_else(|| rest.error("lesson-figure-nodes", &[("max", NODES_MAX.into())]))
    };
    match (&*name.text.to_lowercase(), rest.text) {
        ("majorities", _) => nodes().map(Figure::Majorities),
        ("failures", _) => nodes().map(Figure::Failures),
        ("roles", "") => Ok(Figure::Roles),
        ("office", "") => Ok(Figure::Office),
        _ => Err(line.quoting_error("lesson-unknown-figure")),
    }
}

#[cfg(test)]
mod tests {
    use super::{Figure, Span, parse};

    #[test]
    fn only_odd_sizes_are_read_back() {
        for figure in [Figure::Majorities, Figure::Failures] {
            let read_back = |words: String| parse(Span::within(&words, 0..words.len())).ok();
            let read: Vec<_> = (0..12).filter_map(|nodes| read_back(figure(nodes).words())).collect();
            assert_eq!(read, [3, 5, 7, 9].map(figure));
        }
    }
}
