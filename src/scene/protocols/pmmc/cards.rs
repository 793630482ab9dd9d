//! The cards of Paxos Made Moderately Complex. Proposals and decisions are in the log grid.

use crate::protocol::{FieldKey, FieldValue, NodeSet, Role, Setup};
use crate::scene::stage::card::{CardBuilder, Dots, Line};
use crate::text::say;

/// The number of pvalues on an acceptor's card. More would make the type too small, and the log grid has them all.
pub(super) fn pvalues_shown(setup: &Setup) -> u8 {
    match setup.nodes().filter(|&node| setup.role(node) == Role::Acceptor).count() {
        0..=3 => 2,
        4..=5 => 1,
        _ => 0,
    }
}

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

    /// Returns an acceptor's ballot and its last accepted pvalues, each as a slot, a ballot and a command.
    pub(crate) fn pvalue_lines(&self) -> Vec<Line> {
        let mut lines: Vec<Line> = self.labelled(FieldKey::Promised, "grid-ballot").into_iter().collect();
        let shown = pvalues_shown(self.view.setup());
        let Some(FieldValue::Pvalues(pvalues)) = self.field(FieldKey::Pvalues).filter(|_| shown > 0) else {
            return lines;
        };
        let hidden = pvalues.len().saturating_sub(shown.into());
        for pvalue in &pvalues[hidden..] {
            let line = self.line(FieldKey::Pvalues, format!("{}:", pvalue.slot));
            let text = self.view.notation().ballot(pvalue.round);
            lines.push(Line { text, value: Some(self.pill(&pvalue.value)), ..line });
        }
        lines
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
