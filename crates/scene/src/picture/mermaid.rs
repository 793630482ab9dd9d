//! Writes a run as a Mermaid sequence diagram.

use super::{Subject, Theme, warning::warning};
use crate::Stretch;
use crate::sequence::{Arrow, SequenceLine, sequence};
use protocol::NodeId;
use text::{Notation, grouped, say};

/// Writes a range of steps as a `sequenceDiagram`.
pub(super) fn mermaid(subject: Subject<'_>, stretch: Stretch, theme: Theme, title: &str) -> String {
    let Subject { history, terms, .. } = subject;
    let notation = Notation { setup: history.world().setup(), terms };
    let lanes = subject.lanes.on_diagram(notation.setup).into_iter();
    let shown: Vec<NodeId> = lanes.filter_map(|(node, is_shown)| is_shown.then_some(node)).collect();
    let participant = |(index, &node)| format!("participant n{index} as {}", escape(&notation.node(node)));
    let warning = warning(history, terms, stretch.to).map(SequenceLine::SharedNote);
    let steps = sequence(history, terms, stretch).into_iter().chain(warning);

    let mut statements = vec!["sequenceDiagram".to_owned(), format!("title: {}", escape(title))];
    statements.extend(shown.iter().enumerate().map(participant));
    statements.extend(steps.filter_map(|line| statement(line, &shown)));
    let theme = if theme == Theme::Dark { "%%{init: {\"theme\": \"dark\"}}%%\n" } else { "" };
    format!("{theme}{}\n", statements.join("\n    "))
}

/// Returns `None` if the line concerns a hidden node.
fn statement(line: SequenceLine, shown: &[NodeId]) -> Option<String> {
    let index = |node| shown.iter().position(|&other| other == node);
    Some(match line {
        SequenceLine::Note(node, text) => format!("Note over n{}: {}", index(node)?, escape(&text)),
        SequenceLine::SharedNote(text) => match shown.len().checked_sub(1)? {
            0 => format!("Note over n0: {}", escape(&text)),
            last => format!("Note over n0,n{last}: {}", escape(&text)),
        },
        SequenceLine::Message { from, to, label, arrow } => {
            let arrow = match arrow {
                Arrow::Delivered => "->>",
                Arrow::Lost => "-x",
                Arrow::InFlight => "--)",
            };
            format!("n{}{arrow}n{}: {}", index(from)?, index(to)?, escape(&label))
        }
    })
}

/// Returns a warning if a diagram is longer than Mermaid renders with its default `maxTextSize`.
pub fn mermaid_warning(diagram: &str) -> Option<String> {
    const TEXT_MAX: u64 = 50_000;
    // Mermaid measures a JavaScript string.
    let length = diagram.encode_utf16().count() as u64;
    let sizes = [("length", grouped(length).into()), ("limit", grouped(TEXT_MAX).into())];
    (length > TEXT_MAX).then(|| say("export-mermaid-too-long", &sizes))
}

/// Escapes text for Mermaid. Characters other than letters, digits and safe punctuation become numeric entities.
fn escape(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            c if c.is_whitespace() => safe.push(' '),
            c if c.is_control() => safe.push('\u{fffd}'),
            c if c.is_alphanumeric() || " ()=,./–’≤×…".contains(c) => safe.push(c),
            c => safe.extend(["#", &u32::from(c).to_string(), ";"]),
        }
    }
    safe
}

#[cfg(test)]
mod tests {
    use super::escape;

    #[test]
    fn syntax_characters_are_escaped() {
        for (text, safe) in [
            ("accept (1,A) foo", "accept (1,A) foo"),
            ("a;b#c:d", "a#59;b#35;c#58;d"),
            ("A₂\nend", "A₂ end"),
            ("<b>%%", "#60;b#62;#37;#37;"),
        ] {
            assert_eq!(escape(text), safe);
        }
    }
}
