//! The node cards for atomic commitment.

use crate::outcome_slot;
use crate::stage::card::{CardBuilder, Dots, Line, ValuePill};
use protocol::{FieldKey, FieldValue, NodeState};
use text::state_word;

impl CardBuilder<'_> {
    /// Returns the line for a node's commit state. A decision is drawn as a pill because it is final.
    pub(crate) fn state_line(&self) -> Line {
        let line = self.line(FieldKey::State, self.view.terms.field(FieldKey::State));
        match self.field(FieldKey::State) {
            Some(FieldValue::State(state)) => match state.outcome() {
                Some(outcome) => {
                    let value = ValuePill { text: state_word(*state), slot: outcome_slot(outcome) };
                    Line { value: Some(value), ..line }
                }
                None => Line { text: state_word(*state), ..line },
            },
            _ => line,
        }
    }

    /// Returns the coordinator's state and the replies to its latest request: votes, or acknowledgements after a
    /// pre-commit.
    pub(crate) fn coordinator_lines(&self) -> Vec<Line> {
        let has_acks = matches!(self.field(FieldKey::Acks), Some(FieldValue::Count(count)) if count.have > 0);
        let is_pre_committed =
            self.field(FieldKey::State) == Some(&FieldValue::State(NodeState::PreCommit)) || has_acks;
        let key = if is_pre_committed { FieldKey::Acks } else { FieldKey::YesVotes };
        let answers = Line { dots: self.dots(key), ..self.line(key, self.view.terms.field(key)) };
        vec![self.state_line(), answers]
    }

    /// Returns a participant's state and vote. Once it has polled for the decision, the number of undecided peers
    /// replaces the vote.
    pub(crate) fn participant_lines(&self) -> Vec<Line> {
        let has_undecided_peers =
            matches!(self.field(FieldKey::Undecided), Some(FieldValue::Count(count)) if count.have > 0);
        let key = if has_undecided_peers { FieldKey::Undecided } else { FieldKey::Vote };
        // Use text, because a participant has no colour in which to draw dots.
        let vote = || self.field(key).map(|value| self.view.notation().value(value));
        let text = self.dots(key).map(Dots::tally).or_else(vote).unwrap_or_default();
        vec![self.state_line(), Line { text, ..self.line(key, self.view.terms.field(key)) }]
    }
}
