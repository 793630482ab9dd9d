//! Writes a run as a Mermaid sequence diagram.

use super::Theme;
use crate::protocol::FieldKey;
use crate::scene::{Band, Diagram, End, Flight, Happening, Span, SpanKind};
use crate::text::{Terms, grouped, say};
use std::collections::{BTreeMap, BTreeSet};

/// Writes a range of steps as a `sequenceDiagram`. Each message appears at the step that delivered or lost it, local
/// events and state changes appear as notes, and messages still in flight come last.
pub fn mermaid(diagram: &Diagram, terms: Terms, theme: Theme, title: &str) -> String {
    sequence_diagram(diagram, &|field| terms.field(field), theme, title, &[])
}

/// Like [`mermaid`], with the given names for the nodes' fields, and notes at the end.
pub(super) fn sequence_diagram(
    diagram: &Diagram,
    field_name: &dyn Fn(FieldKey) -> String,
    theme: Theme,
    title: &str,
    notes: &[String],
) -> String {
    let mut script = Script { diagram, field_name, text: String::new() };
    if theme == Theme::Dark {
        script.text += "%%{init: {\"theme\": \"dark\"}}%%\n";
    }
    script.text += "sequenceDiagram\n";
    script.line(&format!("title: {}", escape(title)));
    for (index, lane) in diagram.lanes.iter().enumerate() {
        script.line(&format!("participant n{index} as {}", escape(&lane.name)));
    }
    for (at, step) in by_step(diagram).range(diagram.from..=diagram.to) {
        script.step(*at, step);
    }
    for flight in diagram.flights.iter().filter(|flight| is_in_flight(flight, diagram.to)) {
        script.message(flight, "--)", if flight.is_held { "picture-held" } else { "picture-pending" });
    }
    for note in notes {
        script.note_all(note);
    }
    script.text
}

/// Whether a message is still in flight after step `to`.
fn is_in_flight(flight: &Flight, to: usize) -> bool {
    flight.sent <= to && (flight.end == End::Open || flight.end.at().is_some_and(|at| at > to))
}

/// Everything that begins or ends in one step.
#[derive(Default)]
struct Step<'a> {
    bands: Vec<&'a Band>,
    happenings: Vec<&'a Happening>,
    flights: Vec<&'a Flight>,
    spans: Vec<&'a Span>,
}

fn by_step(diagram: &Diagram) -> BTreeMap<usize, Step<'_>> {
    let mut steps: BTreeMap<usize, Step<'_>> = BTreeMap::new();
    for band in &diagram.bands {
        for at in BTreeSet::from([band.from, band.to]) {
            steps.entry(at).or_default().bands.push(band);
        }
    }
    for happening in &diagram.happenings {
        steps.entry(happening.at).or_default().happenings.push(happening);
    }
    for flight in diagram.flights.iter().filter(|flight| flight.end != End::Open) {
        steps.entry(flight.end.at().unwrap_or(flight.sent)).or_default().flights.push(flight);
    }
    for span in diagram.spans.iter().filter(|span| span.begins) {
        steps.entry(span.from).or_default().spans.push(span);
    }
    steps
}

struct Script<'a> {
    diagram: &'a Diagram,
    field_name: &'a dyn Fn(FieldKey) -> String,
    text: String,
}

impl Script<'_> {
    fn line(&mut self, line: &str) {
        self.text.push_str("    ");
        self.text.push_str(line);
        self.text.push('\n');
    }

    fn note(&mut self, lane: usize, text: &str) {
        self.line(&format!("Note over n{lane}: {}", escape(text)));
    }

    fn note_all(&mut self, text: &str) {
        match self.diagram.lanes.len() {
            0 => (),
            1 => self.note(0, text),
            lanes => self.line(&format!("Note over n0,n{}: {}", lanes - 1, escape(text))),
        }
    }

    fn step(&mut self, at: usize, step: &Step<'_>) {
        // A band also ends when other links are cut or healed. The next one then says what has changed.
        match step.bands.iter().find(|band| band.from == at) {
            Some(band) => self.note_all(&band.label),
            None if !step.bands.is_empty() && at < self.diagram.to => {
                self.note_all(&say("picture-band-over", &[]));
            }
            None => {}
        }
        for sign in step.happenings.iter().filter(|sign| sign.value.is_none()) {
            self.note(sign.lane, &sign.label);
        }
        for flight in &step.flights {
            match flight.end {
                End::Arrived(_) => self.message(flight, "->>", ""),
                _ => self.message(flight, "-x", "picture-lost"),
            }
        }
        for span in &step.spans {
            self.span(span);
        }
        for outcome in step.happenings.iter().filter(|outcome| outcome.value.is_some()) {
            if outcome.is_choice {
                self.note_all(&outcome.label);
            } else {
                self.note(outcome.lane, &outcome.label);
            }
        }
    }

    fn span(&mut self, span: &Span) {
        let (field, value) = match &span.kind {
            SpanKind::Promised { ballot, .. } => (FieldKey::Promised, ballot),
            SpanKind::Accepted { proposal, .. } => (FieldKey::Accepted, proposal),
            SpanKind::Down => return,
        };
        self.note(span.lane, &format!("{} = {value}", (self.field_name)(field)));
    }

    /// Writes a message arrow. `key` is the catalogue key for the message's outcome, or empty if it arrived.
    fn message(&mut self, flight: &Flight, arrow: &str, key: &str) {
        let mut text = flight.label.clone();
        if flight.is_copy {
            text = say("picture-copy", &[("message", text.into())]);
        }
        if !key.is_empty() {
            text = say(key, &[("message", text.into())]);
        }
        self.line(&format!("n{}{arrow}n{}: {}", flight.from, flight.to, escape(&text)));
    }
}

/// Returns a warning if a diagram is longer than Mermaid renders with its default `maxTextSize`.
#[doc(hidden)]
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
