//! An acceptor adopts ballots and accepts pvalues (paper, figure 4).

use super::{Command, Context, Guard, Message, Out, Pvalues, Rule, Vote, field};
use crate::{Ballot, Bug, Field, FieldKey, FieldValue, NodeId, Observation, Proposal, SlotEntry};

/// The maximum number of pvalues or log entries shown on a card or in a list.
pub(super) const SHOWN_MAX: usize = 8;

/// An acceptor's state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Acceptor {
    /// `ballot_num`: the highest adopted ballot.
    pub ballot: Option<Ballot>,
    /// `accepted`: the accepted pvalues.
    pub accepted: Pvalues,
    /// The garbage collection boundary. All replicas have executed the lower slots, so their pvalues are discarded.
    pub collected: u32,
}

impl Acceptor {
    pub(super) fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        match message {
            Message::P1a(ballot) => self.on_p1a(ctx, from, *ballot, out),
            Message::P2a(ballot, slot, command) => self.on_p2a(ctx, from, *ballot, *slot, command, out),
            Message::Collect(slot) => self.collect(*slot, out),
            _ => {}
        }
    }

    /// Figure 4, `p1a`: adopts a higher ballot, and always answers with its own ballot and pvalues.
    fn on_p1a(&mut self, ctx: Context<'_>, from: NodeId, ballot: Ballot, out: &mut Out) {
        match self.ballot {
            // Deliberate bug: `ballot_num` must only grow.
            Some(adopted) if adopted > ballot && ctx.config.adopts_every => {
                self.adopt(ballot, out);
                out.bug(Bug::PromisesLower);
                out.rule(Rule::AdoptLower { ballot, adopted });
            }
            Some(adopted) if adopted >= ballot => out.rule(Rule::KeepBallot { ballot, adopted }),
            _ => {
                self.adopt(ballot, out);
                out.rule(Rule::AdoptBallot { ballot });
            }
        }
        let adopted = self.ballot.unwrap_or(ballot);
        out.send(from, Message::P1b(adopted, self.accepted.clone(), self.collected));
    }

    fn adopt(&mut self, ballot: Ballot, out: &mut Out) {
        self.ballot = Some(ballot);
        out.write();
        out.observe(Observation::Promised(ballot));
    }

    /// Figure 4, `p2a`: accepts a pvalue of the adopted ballot, and answers with that ballot.
    fn on_p2a(
        &mut self,
        ctx: Context<'_>,
        from: NodeId,
        ballot: Ballot,
        slot: u32,
        command: &Command,
        out: &mut Out,
    ) {
        // A vote in a lower ballot would be missing from a `p1b` already sent. `Any` is that deliberate bug.
        let is_accepted = match ctx.config.guard {
            Guard::Equal => self.ballot == Some(ballot),
            Guard::AtLeast => self.ballot.is_none_or(|adopted| ballot >= adopted),
            Guard::Any => true,
        };
        if !is_accepted {
            match self.ballot {
                Some(adopted) => {
                    out.rule(Rule::RefusePvalue { ballot, adopted });
                    out.send(from, Message::P2b(adopted, slot, ballot));
                }
                // Without an adopted ballot the acceptor cannot reply, so the commander keeps waiting.
                None => out.rule(Rule::RefuseUnadopted { ballot }),
            }
            return;
        }
        if self.ballot.is_none_or(|adopted| ballot > adopted) {
            self.adopt(ballot, out);
        }
        if self.ballot != Some(ballot) {
            out.bug(Bug::AcceptsLower);
        }
        self.accept(ctx, ballot, slot, command, out);
        // An acceptor that accepts any ballot never preempts a commander.
        let answer = if ctx.config.guard == Guard::Any { ballot } else { self.ballot.unwrap_or(ballot) };
        out.send(from, Message::P2b(answer, slot, ballot));
    }

    fn accept(&mut self, ctx: Context<'_>, ballot: Ballot, slot: u32, command: &Command, out: &mut Out) {
        if slot < self.collected {
            return out.rule(Rule::KnowCollected { slot });
        }
        let vote = Vote { ballot, command: command.clone() };
        if self.accepted.insert(slot, vote, ctx.config.keeps_latest) {
            out.write();
            out.rule(Rule::AcceptPvalue { ballot, slot, command: command.value.clone() });
            let proposal = Proposal { ballot, value: command.value.clone() };
            out.observe(Observation::AcceptedIn(slot, proposal));
        } else {
            out.rule(Rule::KnowPvalue { ballot, slot, command: command.value.clone() });
        }
    }

    /// Section 4.2: discards pvalues. Each `p1b` reports the boundary, so no leader takes those slots for
    /// free.
    fn collect(&mut self, slot: u32, out: &mut Out) {
        if slot > self.collected {
            self.collected = slot;
            self.accepted.forget_below(slot);
            out.write();
            out.rule(Rule::ForgetPvalues { slot });
        }
    }

    /// Forgetting either field is a deliberate bug, because leaders rely on past promises and votes.
    pub(super) fn on_crash(&mut self, ctx: Context<'_>) {
        let keeps = ctx.config.keeps;
        if !keeps.ballot_num {
            self.ballot = None;
        }
        if !keeps.accepted {
            self.accepted = Pvalues::default();
        }
    }

    pub(super) fn bugs_in_crash(&self, ctx: Context<'_>) -> Vec<Bug> {
        let loses_promise = self.ballot.is_some() && !ctx.config.keeps.ballot_num;
        let loses_vote = self.accepted.iter().next().is_some() && !ctx.config.keeps.accepted;
        let bugs = [loses_promise.then_some(Bug::ForgetsPromise), loses_vote.then_some(Bug::ForgetsVote)];
        bugs.into_iter().flatten().collect()
    }

    pub(super) fn fields(&self, ctx: Context<'_>) -> Vec<Field> {
        let keeps = ctx.config.keeps;
        let entry = |(slot, vote): (u32, &Vote)| SlotEntry {
            slot,
            round: vote.ballot,
            value: vote.command.value.clone(),
        };
        let mut latest: Vec<SlotEntry> = self.accepted.iter().rev().take(SHOWN_MAX).map(entry).collect();
        latest.reverse();
        let mut fields = vec![
            field(FieldKey::Promised, FieldValue::Ballot(self.ballot), keeps.ballot_num),
            field(FieldKey::Pvalues, FieldValue::Pvalues(latest), keeps.accepted),
        ];
        if ctx.config.collects {
            fields.push(field(FieldKey::Collected, FieldValue::Number(self.collected), true));
        }
        fields
    }
}
