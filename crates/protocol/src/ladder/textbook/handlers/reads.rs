//! Reads that the leader answers from its own state, without a slot (Ongaro's dissertation, §6.4).
//!
//! The answer must reflect every write that was complete when the read arrived. A write has one of three origins:
//!
//! - A lower ballot chose it. Phase 1 has then found it, so the leader first executes all that it recovered.
//! - The leader's own ballot chose it. The commit index then covers it, so the leader executes up to that index.
//! - A higher ballot chose it. A quorum would have had to promise that ballot first, so the leader hears from an accept
//!   quorum that has not. With a lease, it has their word in advance (`lease.rs`).

use super::{Message, Out};
use crate::ladder::textbook::reads::{LeaderReads, Read};
use crate::ladder::textbook::{ReadState, Reads};
use crate::ladder::{self, Context, Request, Rule, Server};
use crate::{Ballot, Bug, Input, NodeId, Timer};

/// A server with its state for reads, during one step.
pub(super) struct Reader<'a> {
    pub server: &'a mut Server,
    pub state: &'a mut ReadState,
    pub ctx: Context<'a>,
    pub out: &'a mut Out,
}

impl Reader<'_> {
    pub(super) fn handle(&mut self, input: Input<'_>) {
        let led_before = self.led_ballot();
        match input {
            Input::Crash => return self.on_crash(),
            Input::Start => return self.on_start(),
            _ => self.dispatch(input),
        }
        if self.led_ballot() != led_before {
            // Reads and replies belong to one ballot. The clients ask again.
            let last_recovered = self.server.resend.keys().copied().max().unwrap_or(0);
            self.state.leader = LeaderReads { last_recovered, ..LeaderReads::default() };
        }
        self.keep_lease();
        self.answer_due_reads();
    }

    fn dispatch(&mut self, input: Input<'_>) {
        use crate::Message::{Ladder, Textbook};
        let was_leader = self.server.leads();
        match input {
            Input::Message(_, Ladder(ladder::Message::Request(request)))
                if self.ctx.config.is_read(&request.value) =>
            {
                self.on_read(request);
            }
            Input::Message(from, &Textbook(Message::Confirm { ballot, round })) => {
                self.on_confirm(from, ballot, round);
            }
            Input::Message(from, &Textbook(Message::Confirmed { ballot, round })) => {
                self.on_confirmed(from, ballot, round);
            }
            Input::Message(_, &Ladder(ladder::Message::Prepare(ballot))) if self.is_barred(ballot) => {
                return self.on_barred_prepare(ballot, input);
            }
            Input::Timer(Timer::Detector) if self.state.grant.is_some() => self.wait_for_grant(),
            Input::Timer(Timer::Lease) => self.on_expiry(),
            Input::Timer(Timer::Renewal) => self.on_renewal(),
            _ => return self.server.handle(self.ctx, input, self.out),
        }
        self.server.keep_timers(self.ctx, was_leader, self.out);
    }

    fn led_ballot(&self) -> Option<Ballot> {
        self.server.leads().then_some(self.server.round)
    }

    pub(super) fn has_leases(&self) -> bool {
        self.ctx.config.reads() == Reads::Lease
    }

    /// Notes the commit index for a read. Without a lease, a new round must then confirm the ballot.
    fn on_read(&mut self, request: &Request) {
        let value = request.value.clone();
        if !self.server.leads() {
            return self.out.rule(Rule::IgnoreRead { value });
        }
        let leader = &mut self.state.leader;
        if leader.waiting.iter().any(|read| read.request == *request) {
            self.out.rule(Rule::KnowRequest { value });
        } else {
            let commit_index = self.server.commit_index();
            self.out.rule(Rule::NoteRead { value: value.clone(), commit: commit_index });
            leader.waiting.push(Read {
                request: request.clone(),
                commit_index,
                first_round: leader.round + 1,
            });
            if self.server.done < leader.last_recovered && !self.ctx.config.textbook().skips_recovery {
                self.out.rule(Rule::AwaitRecovery { value, slot: leader.last_recovered });
            }
        }
        // A repeated read asks again too, because the replies may have been lost.
        if !self.has_leases() {
            self.out.rule(Rule::AskToConfirm { ballot: self.server.round });
            self.begin_round();
        }
    }

    pub(super) fn begin_round(&mut self) {
        self.state.leader.round += 1;
        let question = Message::Confirm { ballot: self.server.round, round: self.state.leader.round };
        self.out.broadcast(self.server.peers(self.ctx), &question.into());
    }

    /// Confirms a ballot, or grants it a lease, unless a higher one has been promised.
    fn on_confirm(&mut self, leader: NodeId, ballot: Ballot, round: u32) {
        if ballot < self.server.round {
            return self.out.rule(Rule::RefuseToConfirm { ballot, promised: self.server.round });
        }
        if ballot > self.server.round {
            self.server.adopt_round(ballot);
        }
        if self.has_leases() {
            self.grant(leader);
        } else {
            self.out.rule(Rule::Confirm { ballot });
        }
        self.out.send(leader, Message::Confirmed { ballot, round }.into());
        self.out.set_timer(Timer::Detector);
    }

    /// Counts a reply. It vouches only for the time since its own round began.
    fn on_confirmed(&mut self, from: NodeId, ballot: Ballot, round: u32) {
        let Some(first_needed) = self.first_needed_round().filter(|_| self.led_ballot() == Some(ballot))
        else {
            return self.out.rule(Rule::IgnoreUnneeded { from });
        };
        let latest = self.state.leader.round;
        let is_old = round < first_needed;
        let counted_round = match (is_old, self.ctx.config.textbook().counts_old_rounds) {
            (false, _) => round,
            (true, false) => return self.out.rule(Rule::IgnoreOldRound { from, round, latest }),
            (true, true) => {
                self.out.bug(Bug::CountsOldRound);
                latest
            }
        };
        let held_lease = self.state.holds_lease(self.ctx);
        let replied = self.state.leader.replies.get_or_insert(from, counted_round);
        *replied = counted_round.max(*replied);
        let have = self.state.supporters(self.ctx.me, first_needed).len();
        let need = self.ctx.config.accept_quorum();
        if self.has_leases() {
            self.out.rule(Rule::CountGrant { from, have, need });
        } else {
            self.out.rule(Rule::CountConfirmation { from, have, need });
        }
        if self.state.holds_lease(self.ctx) && !held_lease {
            self.begin_lease();
        }
    }

    /// The earliest round whose replies are still of use.
    fn first_needed_round(&self) -> Option<u32> {
        if self.has_leases() {
            Some(self.state.first_counted_round(self.ctx))
        } else {
            self.state.leader.waiting.iter().map(|read| read.first_round).min()
        }
    }

    fn answer_due_reads(&mut self) {
        let waiting = std::mem::take(&mut self.state.leader.waiting);
        let (due, rest): (Vec<Read>, Vec<Read>) = waiting.into_iter().partition(|read| self.is_due(read));
        self.state.leader.waiting = rest;
        for read in due {
            self.answer(read.request);
        }
    }

    fn is_due(&self, read: &Read) -> bool {
        let is_undisputed = if self.has_leases() {
            self.state.holds_lease(self.ctx)
        } else {
            self.state.supporters(self.ctx.me, read.first_round).len() >= self.ctx.config.accept_quorum()
        };
        let has_recovered = self.has_recovered() || self.ctx.config.textbook().skips_recovery;
        is_undisputed && has_recovered && self.server.done >= read.commit_index
    }

    fn has_recovered(&self) -> bool {
        self.server.done >= self.state.leader.last_recovered
    }

    fn answer(&mut self, Request { value, client }: Request) {
        let state = self.server.executed.then(value.clone());
        let result = self.ctx.config.result(&state);
        if !self.has_recovered() {
            self.out.bug(Bug::AnswersBeforeRecovery);
        }
        self.out.rule(if self.has_leases() {
            Rule::AnswerUnderLease { value, result }
        } else {
            Rule::AnswerConfirmed { value, result }
        });
        self.out.broadcast(client.into_iter(), &ladder::Message::Reply(state, self.ctx.me).into());
    }
}
