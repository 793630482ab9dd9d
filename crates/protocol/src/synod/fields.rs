//! The state of acceptors and proposers as named fields, for display.

use super::{Acceptor, Config, Context, Proposer};
use crate::{Ballot, Count, Field, FieldKey, FieldValue};

impl Acceptor {
    pub(super) fn fields(&self, config: &Config) -> Vec<Field> {
        vec![
            Field {
                key: FieldKey::Promised,
                value: FieldValue::Ballot(self.promised),
                stable: !config.switches.promised.is_volatile(),
            },
            Field {
                key: FieldKey::Accepted,
                value: FieldValue::Proposal(self.accepted.clone()),
                stable: !config.switches.accepted.is_volatile(),
            },
        ]
    }
}

impl Proposer {
    pub(super) fn fields(&self, ctx: Context<'_>) -> Vec<Field> {
        let of = ctx.config.acceptor_count();
        let ballot = self.last.map(|round| Ballot { round, proposer: ctx.me });
        let promises = Count { have: self.promises.len(), need: ctx.config.promise_quorum(), of };
        let acceptances = Count { have: self.acceptances.len(), need: ctx.config.accept_quorum(), of };
        let proposing = self.proposal.as_ref().map(|proposal| proposal.value.clone());
        vec![
            Field { key: FieldKey::Wants, value: FieldValue::Value(self.wants.clone()), stable: false },
            Field {
                key: FieldKey::Number,
                value: FieldValue::Ballot(ballot),
                stable: !ctx.config.switches.last_ballot.is_volatile(),
            },
            Field { key: FieldKey::Phase, value: FieldValue::Phase(self.phase), stable: false },
            Field { key: FieldKey::Promises, value: FieldValue::Count(promises), stable: false },
            Field {
                key: FieldKey::Reported,
                value: FieldValue::Proposal(self.reported.clone()),
                stable: false,
            },
            Field { key: FieldKey::Proposing, value: FieldValue::Value(proposing), stable: false },
            Field { key: FieldKey::Acceptances, value: FieldValue::Count(acceptances), stable: false },
        ]
    }
}
