//! The cards of Paxos Made Moderately Complex. Pvalues, proposals and decisions are the slots of their rows.

use crate::stage::card::{CardBuilder, Dots, Line};
use protocol::{FieldKey, FieldValue, NodeSet, Setup};
use text::say;

impl CardBuilder<'_> {
    /// Returns the lines for a replica's next slots and its application state.
    pub(crate) fn log_lines(&self) -> Vec<Line> {
        let number = |key| self.field(key).map_or_default(|value| self.view.notation().value(value));
        let text = say(
            "card-slots",
            &[("in", number(FieldKey::SlotIn).into()), ("out", number(FieldKey::SlotOut).into())],
        );
        let slots = Line { text, ..self.line(FieldKey::SlotOut, String::new()) };
        [slots]
            .into_iter()
            .chain(self.store_line())
            .chain(self.labelled(FieldKey::Balance, "card-balance"))
            .collect()
    }

    fn store_line(&self) -> Option<Line> {
        let FieldValue::Pairs(pairs) = self.field(FieldKey::Store)? else { return None };
        let text = match &pairs[..] {
            [] => return None,
            [(key, value)] => format!("{key} = {value}"),
            _ => say("card-keys", &[("count", pairs.len().to_string().into())]),
        };
        Some(Line { text, ..self.line(FieldKey::Store, String::new()) })
    }

    /// Returns an acceptor's ballot. Its row has only one line.
    pub(crate) fn acceptor_ballot(&self) -> String {
        self.field(FieldKey::Promised).map_or_default(|ballot| self.view.notation().value(ballot))
    }

    /// Returns the headline that marks an active leader, or an empty string.
    pub(crate) fn leader_status(&self) -> String {
        if self.leads() { self.label("card-active") } else { String::new() }
    }

    pub(crate) fn leader_lines(&self) -> Vec<Line> {
        let ballot = self.labelled(FieldKey::Promised, "grid-ballot");
        [ballot, self.replies_line(), self.labelled(FieldKey::Silence, "card-silence")]
            .into_iter()
            .flatten()
            .collect()
    }

    /// Returns the line that counts the replies to a leader's scout or oldest commander.
    fn replies_line(&self) -> Option<Line> {
        let Setup::Pmmc(config) = self.view.setup() else { return None };
        let of = u32::from(config.acceptors);
        let line = |key, label, missing: NodeSet, need| Line {
            dots: Some(Dots { have: of - missing.len(), need, of }),
            ..self.line(key, label)
        };
        if let FieldValue::Nodes(Some(missing)) = self.field(FieldKey::Scout)? {
            return Some(line(FieldKey::Scout, self.label("card-scout"), *missing, config.promise_quorum()));
        }
        let FieldValue::Learns(commanders) = self.field(FieldKey::Commanders)? else { return None };
        let oldest = commanders.first()?;
        let label = format!("{}:", self.view.notation().slot(oldest.slot));
        Some(line(FieldKey::Commanders, label, oldest.by, self.view.setup().quorums()?.accept))
    }
}
