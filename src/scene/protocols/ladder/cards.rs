//! The cards of clients, and of servers on the ladder. A server's log is in the log grid.

use crate::protocol::ladder::{Config, Takeover};
use crate::protocol::{Context, FieldKey, FieldValue, NodeState, Setup};
use crate::scene::stage::card::{CardBuilder, Dots, Line};
use crate::text::{say, state_word};

/// The maximum number of commands to show. A longer state is summarized by its length.
const COMMANDS_SHOWN: u32 = 3;

/// Whether servers count replies towards a majority, for which their cards have a third line.
pub(super) fn counts_votes(config: &Config) -> bool {
    config.waits_for_learn && config.servers > 2 || config.takeover == Takeover::Prepare
}

impl CardBuilder<'_> {
    /// Returns a server's role, or an empty string for a follower.
    pub(crate) fn role_headline(&self) -> String {
        match self.field(FieldKey::State) {
            Some(FieldValue::State(state)) if *state != NodeState::Follower => state_word(*state),
            _ => String::new(),
        }
    }

    /// Returns a server's round (or its state, if there are no rounds), its pending requests, and the replies that it counts.
    pub(crate) fn ladder_lines(&self) -> Vec<Line> {
        let state = || match self.field(FieldKey::Sigma)? {
            state @ FieldValue::Sequence(it) if it.len() <= COMMANDS_SHOWN => {
                Some(self.plain_line(FieldKey::Sigma, String::new(), state))
            }
            _ => None,
        };
        let first = self.labelled(FieldKey::Round, "card-round").or_else(state);
        [first, self.pending_line(), self.promises_line().or_else(|| self.learns_line())]
            .into_iter()
            .flatten()
            .collect()
    }

    /// Returns the count of promises, up to and including the step that completes the quorum.
    fn promises_line(&self) -> Option<Line> {
        let dots =
            self.dots(FieldKey::Promises).filter(|dots| dots.have > 0 && !self.role_headline().is_empty())?;
        self.labelled(FieldKey::Promises, "card-promises")
            .filter(|line| dots.have < dots.need || line.is_changed)
    }

    /// Returns the count of votes for the server's next slot.
    fn learns_line(&self) -> Option<Line> {
        let Setup::Ladder(config) = self.view.setup() else { return None };
        let context = Context { config, me: self.node };
        let server = self.view.world.node(self.node).server().filter(|_| counts_votes(config))?;
        let (slot, have) = (server.done + 1, server.next_tally(context)?);
        let dots = Dots { have, need: config.majority(), of: u32::from(config.servers) };
        let label = format!("{}:", self.view.notation().slot(slot));
        Some(Line { dots: Some(dots), ..self.line(FieldKey::Learns, label) })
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
