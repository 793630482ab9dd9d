//! Parses `figure` blocks, which name an illustration for `scene` to draw.

use super::LessonError;
use super::source::Span;
use protocol::{NodeId, Setup};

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
    /// The run as this node sees it.
    View(NodeId),
}

/// The most nodes that are legible in the lesson panel. The number must be odd: 2f + 1 nodes tolerate f failures.
const NODES_MAX: u32 = 9;

/// Parses the content of a `figure` block.
pub(super) fn parse(setup: &Setup, block: Span<'_>) -> Result<Figure, LessonError> {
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
        ("see", _)
            if let (word, name) = rest.word()
                && word.is("as") =>
        {
            let unknown = || name.error("view-unknown-node", &[("name", name.text.into())]);
            setup.node_named(name.text).map(Figure::View).ok_or_else(unknown)
        }
        _ => Err(line.quoting_error("lesson-unknown-figure")),
    }
}

#[cfg(test)]
mod tests {
    use super::{Figure, Span, parse};

    #[test]
    fn only_odd_sizes_are_read() {
        let setup = protocol::Setup::usual("synod").expect("a protocol");
        let read = |words: String| parse(&setup, Span::within(&words, 0..words.len())).ok();
        let read: Vec<_> = (0..12).filter_map(|nodes| read(format!("majorities {nodes}"))).collect();
        assert_eq!(read, [3, 5, 7, 9].map(Figure::Majorities));
    }
}
