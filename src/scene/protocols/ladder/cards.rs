//! The cards of clients, and of servers on the ladder. A server's log is in the log grid.

use crate::protocol::{FieldKey, FieldValue, NodeState};
use crate::scene::stage::card::{CardBuilder, Line};
use crate::text::{say, state_word};

/// The maximum number of commands to show. A longer state is summarized by its length.
const COMMANDS_SHOWN: u32 = 3;

impl CardBuilder<'_> {
    /// Returns a server's role, or an empty string for a follower.
    pub(crate) fn role_headline(&self) -> String {
        match self.field(FieldKey::State) {
            Some(FieldValue::State(state)) if *state != NodeState::Follower => state_word(*state),
            _ => String::new(),
        }
    }

    /// Returns a server's round (or its state, if there are no rounds), followed by its promises or pending requests.
    pub(crate) fn ladder_lines(&self) -> Vec<Line> {
        let state = || match self.field(FieldKey::Sigma)? {
            state @ FieldValue::Sequence(it) if it.len() <= COMMANDS_SHOWN => {
                Some(self.plain_line(FieldKey::Sigma, String::new(), state))
            }
            _ => None,
        };
        let is_campaigning =
            self.dots(FieldKey::Promises).is_some_and(|dots| (1..dots.need).contains(&dots.have))
                && !self.role_headline().is_empty();
        let waiting = if is_campaigning {
            self.labelled(FieldKey::Promises, "card-promises")
        } else {
            self.pending_line()
        };
        self.labelled(FieldKey::Round, "card-round").or_else(state).into_iter().chain(waiting).collect()
    }

    fn pending_line(&self) -> Option<Line> {
        let FieldValue::Values(requests) = self.field(FieldKey::Pending)? else { return None };
        let text = match &requests[..] {
            [] => return None,
            [only] => only.to_string(),
            [first, second] => format!("{first}, {second}"),
            [first, rest @ ..] => format!("{first} +{}", rest.len()),
        };
        Some(Line { text, ..self.line(FieldKey::Pending, self.label("card-pending")) })
    }

    /// Returns a client's outstanding request and its most recent replies.
    pub(crate) fn client_lines(&self) -> Vec<Line> {
        let mut lines = Vec::new();
        if let Some(FieldValue::Value(Some(_))) = self.field(FieldKey::WaitsFor) {
            lines.extend(self.labelled(FieldKey::WaitsFor, "card-waits-for"));
        }
        if let Some(FieldValue::Seen(seen)) = self.field(FieldKey::Seen) {
            for observation in &seen[seen.len().saturating_sub(2 - lines.len())..] {
                let text = if observation.0.len() <= COMMANDS_SHOWN {
                    self.view.notation().value(&FieldValue::Seen(vec![observation.clone()]))
                } else {
                    say("card-done", &[("count", observation.0.len().into())])
                };
                lines.push(Line { text, ..self.line(FieldKey::Seen, self.view.terms.field(FieldKey::Seen)) });
            }
        }
        if let Some(FieldValue::Pairs(results)) = self.field(FieldKey::Results)
            && let Some((_, result)) = results.last()
        {
            lines.push(Line {
                text: result.to_string(),
                ..self.line(FieldKey::Results, self.label("card-result"))
            });
        }
        lines
    }
}
