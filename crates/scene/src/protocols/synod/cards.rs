//! The state of proposers, acceptors, learners and servers as lines of text. The diagram shows them at the end of a lane, and
//! the stage on the cards of servers that have no ballots.

use crate::stage::card::{CardBuilder, Dots, Line, vote_pill};
use protocol::{Ballot, FieldKey, FieldValue, Phase, Proposal};
use text::{Arg, say};

impl CardBuilder<'_> {
    pub(crate) fn proposer_lines(&self) -> Vec<Line> {
        let notation = self.view.notation();
        let ballot = self.field(FieldKey::Number).map_or_default(|value| notation.value(value));

        let phase = match self.field(FieldKey::Phase) {
            Some(FieldValue::Phase(phase)) => *phase,
            _ => Phase::Idle,
        };
        let line = self.line(FieldKey::Number, self.label("card-number"));
        let mut lines = vec![match self.proposal() {
            Some(proposal) => Line {
                label: self.label("card-proposal"),
                value: Some(vote_pill(self.view, &proposal)),
                ..line
            },
            None => Line { text: ballot, ..line },
        }];
        let (key, label) = match phase {
            Phase::Idle => return lines,
            Phase::Preparing => (FieldKey::Promises, self.view.terms.field(FieldKey::Promises)),
            Phase::Accepting | Phase::Chosen => {
                (FieldKey::Acceptances, self.view.terms.kind(protocol::MessageKind::Accepted))
            }
        };
        lines.push(Line { dots: self.dots(key), ..self.line(key, label) });
        lines
    }

    /// What a proposer has asked the acceptors to accept.
    fn proposal(&self) -> Option<Proposal> {
        let FieldValue::Value(Some(value)) = self.field(FieldKey::Proposing)? else { return None };
        let ballot = match self.field(FieldKey::Number) {
            Some(FieldValue::Ballot(Some(ballot))) => *ballot,
            _ => Ballot::UNNUMBERED,
        };
        Some(Proposal { ballot, value: value.clone() })
    }

    pub(crate) fn acceptor_lines(&self) -> Vec<Line> {
        let notation = self.view.notation();
        let promised = self.field(FieldKey::Promised).map_or_default(|value| notation.value(value));
        let accepted = match self.field(FieldKey::Accepted) {
            Some(FieldValue::Proposal(Some(proposal))) => Some(proposal),
            _ => None,
        };
        vec![
            Line { text: promised, ..self.line(FieldKey::Promised, self.label("card-promised")) },
            Line {
                text: if accepted.is_some() { String::new() } else { self.view.terms.nothing() },
                value: accepted.map(|proposal| vote_pill(self.view, proposal)),
                ..self.line(FieldKey::Accepted, self.label("card-accepted"))
            },
        ]
    }

    pub(crate) fn learner_lines(&self) -> Vec<Line> {
        let learned = match self.field(FieldKey::Learned) {
            Some(FieldValue::Value(Some(value))) => Some(self.pill(value)),
            _ => None,
        };
        let text = if learned.is_some() { String::new() } else { self.view.terms.nothing() };
        let mut lines = vec![Line {
            text,
            value: learned.clone(),
            ..self.line(FieldKey::Learned, self.view.terms.field(FieldKey::Learned))
        }];
        if let (None, Some(FieldValue::Tally(tally))) = (learned, self.field(FieldKey::Votes)) {
            // Show the entry that matters most to the audience: the highest-numbered proposal.
            lines.extend(tally.last().map(|(proposal, count)| Line {
                dots: Some(Dots { have: count.have, need: count.need, of: count.of }),
                value: Some(vote_pill(self.view, proposal)),
                ..self.line(FieldKey::Votes, self.label("card-votes-for"))
            }));
        }
        lines
    }

    /// Returns the lines for a server's current proposal, if any, and its acceptor state.
    pub(crate) fn server_lines(&self) -> Vec<Line> {
        let mut lines: Vec<Line> = self.silence_line().into_iter().chain(self.proposing_line()).collect();
        for (key, label) in [(FieldKey::Promised, "card-promised"), (FieldKey::Accepted, "card-accepted")] {
            if let Some(value) = self.field(key) {
                lines.push(self.plain_line(key, self.label(label), value));
            }
        }
        lines
    }

    /// Returns a server's headline: a value that another server has announced, the value that it wants to propose, or
    /// else whether it leads.
    pub(crate) fn server_headline(&self) -> String {
        if let Some(FieldValue::Value(Some(value))) = self.field(FieldKey::Learned)
            && self.field(FieldKey::Phase) != Some(&FieldValue::Phase(Phase::Chosen))
        {
            return format!("{} {value}", self.view.terms.field(FieldKey::Learned));
        }
        match self.field(FieldKey::Wants) {
            Some(FieldValue::Value(Some(_))) => self.wants(),
            _ if self.leads() => self.label("card-leads"),
            _ => String::new(),
        }
    }

    /// Returns the line for the time since a process last received a message from a higher-ranked one.
    fn silence_line(&self) -> Option<Line> {
        let dots = self.dots(FieldKey::Silence)?;
        let has_value = matches!(self.field(FieldKey::Wants), Some(FieldValue::Value(Some(_))));
        let line = self.line(
            FieldKey::Silence,
            self.label(if has_value && self.leads() { "card-leads" } else { "card-silence" }),
        );
        Some(Line {
            dots: Some(dots),
            is_changed: line.is_changed || self.is_changed(FieldKey::Leads),
            ..line
        })
    }

    /// Returns one line for the current proposal: its ballot, value and replies.
    fn proposing_line(&self) -> Option<Line> {
        let Some(FieldValue::Phase(phase)) = self.field(FieldKey::Phase) else { return None };
        let (counts, label) = match phase {
            Phase::Idle => return None,
            Phase::Preparing if self.field(FieldKey::Answers).is_some() => (FieldKey::Answers, "card-checks"),
            Phase::Preparing => (FieldKey::Promises, "card-prepares"),
            Phase::Accepting | Phase::Chosen => (FieldKey::Acceptances, "card-prepares"),
        };
        let ballot = self.field(FieldKey::Number).map(|ballot| self.view.notation().value(ballot));
        let value = self.proposal().map(|proposal| vote_pill(self.view, &proposal));
        let label = say(if value.is_some() { "card-votes-for" } else { label }, &[]);
        Some(Line {
            text: ballot.filter(|_| value.is_none()).unwrap_or_default(),
            value,
            dots: self.dots(counts),
            ..self.line(counts, label)
        })
    }

    pub(crate) fn wants(&self) -> String {
        match self.field(FieldKey::Wants) {
            Some(FieldValue::Value(Some(value))) => {
                say("card-wants", &[("value", Arg::from(value.as_str()))])
            }
            _ => say("card-wants-nothing", &[]),
        }
    }
}
