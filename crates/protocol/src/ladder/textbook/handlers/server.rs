//! A server's inputs and timers.

use super::commit::BATCH;
use super::{Message, Out};
use crate::ladder::variants::{acceptor, leader, learner};
use crate::ladder::{self, Accepted, Context, Request, Rule, Server};
use crate::{Act, Bug, Input, NodeId, Observation, Timer};

impl Server {
    pub(super) fn handle(&mut self, ctx: Context<'_>, input: Input<'_>, out: &mut Out) {
        let was_leader = self.leads() && !matches!(input, Input::Start);
        match input {
            Input::Crash => return self.on_crash(),
            Input::Message(..) if self.has_retired(ctx) => return out.rule(Rule::IgnoreRetired {}),
            Input::Start if self.leads() => {}
            Input::Start => out.set_timer(Timer::Detector),
            Input::Act(act) => self.on_step(ctx, act, out),
            Input::Timer(timer) => self.on_timeout(ctx, timer, out),
            Input::Request(value) => {
                out.observe(ctx.config.invocation(value.clone()));
                self.on_command(ctx, Request { value, client: None }, out);
            }
            Input::Message(from, crate::Message::Ladder(message)) => {
                self.on_rung_message(ctx, from, message, out);
            }
            Input::Message(from, crate::Message::Textbook(message)) => {
                self.on_own_message(ctx, from, message, out);
            }
            Input::Message(..) => {}
        }
        self.keep_timers(ctx, was_leader, out);
    }

    /// Runs one of the rung's handlers, and adds the commit index to the accepts that it sends.
    fn on_rung(&mut self, out: &mut Out, handler: impl FnOnce(&mut Server, &mut ladder::Out)) {
        let mut effects = ladder::Out::default();
        handler(self, &mut effects);
        for (to, message) in std::mem::take(&mut effects.sends) {
            let message = match message {
                ladder::Message::Accept(ballot, request, slot) => {
                    Message::Accept { ballot, request, slot, commit: self.commit_index() }.into()
                }
                other => other.into(),
            };
            out.send(to, message);
        }
        out.absorb(effects);
    }

    fn on_step(&mut self, ctx: Context<'_>, act: Act, out: &mut Out) {
        let slot = self.resend.keys().next().copied().unwrap_or_else(|| self.next_slot(ctx));
        match act {
            Act::Prepare { round } => {
                self.on_rung(out, |server, out| leader::take_over(server, ctx, ctx.config.round(round), out));
                out.set_timer(Timer::Detector);
            }
            Act::Propose { place } => {
                self.on_rung(out, |server, out| leader::propose(server, ctx, place as usize, out));
                self.commit_if_chosen(ctx, slot, out);
            }
            Act::Resend { place } => {
                self.on_rung(out, |server, out| leader::propose_again(server, ctx, place as usize, out));
                self.commit_if_chosen(ctx, slot, out);
            }
            Act::Execute { .. } => self.execute_next(ctx, out),
            Act::Reply { place } => self.on_rung(out, |server, out| server.reply(ctx, place as usize, out)),
            _ => {}
        }
    }

    fn on_rung_message(&mut self, ctx: Context<'_>, from: NodeId, message: &ladder::Message, out: &mut Out) {
        match message {
            ladder::Message::Request(request) => self.on_command(ctx, request.clone(), out),
            ladder::Message::Prepare(ballot) => {
                self.on_rung(out, |server, out| acceptor::on_prepare(server, ctx, from, *ballot, out));
                if *ballot == self.round {
                    out.set_timer(Timer::Detector);
                }
                self.hand_over_on_prepare(ctx, *ballot, out);
            }
            // A follower that lags behind catches up by asking, so a late promise is of no use.
            ladder::Message::Promise(..) if self.leads() => out.rule(Rule::LatePromise { from }),
            ladder::Message::Promise(ballot, report) => {
                self.on_rung(out, |server, out| {
                    leader::on_promise(server, ctx, from, *ballot, report.as_ref(), out);
                });
            }
            ladder::Message::Learn(_, _, slot) if self.knows_chosen(*slot) => {
                out.rule(Rule::KnowSlot { slot: *slot });
            }
            ladder::Message::Learn(ballot, request, slot) => {
                self.on_rung(out, |server, out| {
                    learner::on_learn(server, ctx, from, *slot, *ballot, request, out);
                });
                self.commit_if_chosen(ctx, *slot, out);
            }
            ladder::Message::Commit(ballot, request, slot) => self.on_commit(*ballot, request, *slot, out),
            ladder::Message::Accept(..) | ladder::Message::Reply(..) => {}
        }
    }

    fn on_own_message(&mut self, ctx: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        let (ballot, commit) = match message {
            Message::Accept { ballot, request, slot, commit } => {
                let proposal = Accepted { round: *ballot, by: from, request: request.clone() };
                self.on_rung(out, |server, out| acceptor::on_accept(server, ctx, *slot, &proposal, out));
                (*ballot, *commit)
            }
            Message::Heartbeat { ballot, commit } => {
                self.on_heartbeat(*ballot, out);
                self.hand_over_on_heartbeat(ctx, *ballot, *commit, out);
                (*ballot, *commit)
            }
            Message::Inquire(slots) => return self.on_inquiry(from, slots, out),
            // `Reader` handles these.
            Message::Confirm { .. } | Message::Confirmed { .. } => return,
        };
        if ballot == self.round {
            self.on_commit_index(ctx, from, commit, out);
            out.set_timer(Timer::Detector);
        }
    }

    /// Queues a command for the log (*Paxos Made Simple* §3).
    fn on_command(&mut self, ctx: Context<'_>, request: Request, out: &mut Out) {
        match request.client {
            // Deliberate bug: a read from the local state may be stale (*Paxos Made Live* §5.2).
            Some(client) if ctx.config.reads_locally() && ctx.config.is_read(&request.value) => {
                let state = self.executed.then(request.value.clone());
                out.bug(Bug::ReadsLocally);
                out.rule(Rule::ReadOwnState { value: request.value, result: ctx.config.result(&state) });
                out.send(client, ladder::Message::Reply(state, ctx.me).into());
            }
            _ => self.on_rung(out, |server, out| server.on_request(ctx, request, out)),
        }
    }

    /// Timeouts select one leader (*Paxos Made Simple* §2.4) and recover from lost messages.
    fn on_timeout(&mut self, ctx: Context<'_>, timer: Timer, out: &mut Out) {
        match timer {
            Timer::Heartbeat => self.send_heartbeats(ctx, out),
            Timer::Retransmit => {
                self.retransmits = false;
                self.on_rung(out, |server, out| server.resend_accepts(ctx, out));
            }
            Timer::Detector if self.members(ctx).contains(ctx.me) => {
                self.on_rung(out, |server, out| leader::on_suspicion(server, ctx, out));
            }
            // A server outside the configuration cannot take over, but the log may have changed that.
            Timer::Detector => {
                let slot = self.commit_index() + 1;
                out.rule(Rule::AskEveryone { slot });
                out.broadcast(ctx.config.others(ctx.me), &Message::Inquire(vec![slot]).into());
                out.set_timer(Timer::Detector);
            }
            // `Reader` handles the timers of leases.
            Timer::Lease | Timer::Renewal | Timer::Retry | Timer::Timeout => {}
        }
    }

    /// The leader's proposals that it does not know to be chosen.
    fn open_proposals(&self) -> impl Iterator<Item = (u32, &Accepted)> {
        let slots = (self.done + 1..=self.accepted.highest()).filter(|&slot| !self.knows_chosen(slot));
        let votes = slots.filter_map(|slot| Some((slot, self.accepted.get(slot)?)));
        votes.filter(|(_, vote)| self.leads() && vote.round == self.round)
    }

    /// Slide 19: retransmits each open proposal to the servers whose votes are missing.
    fn resend_accepts(&self, ctx: Context<'_>, out: &mut ladder::Out) {
        for (slot, vote) in self.open_proposals().take(BATCH) {
            let voters = self.voters(slot, vote.round);
            out.rule(Rule::Retransmit { value: vote.request.value.clone(), slot });
            let accept = ladder::Message::Accept(vote.round, vote.request.clone(), slot);
            out.broadcast(self.peers(ctx).filter(|&peer| !voters.contains(peer)), &accept);
        }
    }

    /// *Paxos Made Simple* §3: executes the chosen commands in slot order.
    fn execute_next(&mut self, ctx: Context<'_>, out: &mut Out) {
        let Some(chosen) = self.commits.get(self.done + 1).cloned() else { return };
        let members = self.members(ctx);
        let was_scheduled = self.first_new_slot(ctx).is_some();
        self.decide(ctx, chosen.clone());
        self.on_rung(out, |server, out| {
            server.apply(ctx, chosen.request, |value, _| Rule::ExecuteChosen { value }, out);
        });
        if let Some(slot) = self.first_new_slot(ctx).filter(|_| !was_scheduled) {
            out.rule(Rule::ScheduleMembers { slot });
        }
        if self.members(ctx) != members {
            self.change_members(ctx, out);
        }
    }

    /// Ends the old configuration (*Paxos Made Simple* §3). Its promises say nothing about the new one's
    /// votes, so a new phase 1 is needed.
    fn change_members(&mut self, ctx: Context<'_>, out: &mut Out) {
        out.rule(Rule::ChangeMembers { slot: self.done + 1 });
        if self.leads() {
            self.send_heartbeats(ctx, out);
            out.rule(Rule::StepDown {});
        }
        self.adopt_round(self.round);
        if self.has_retired(ctx) {
            out.bug(Bug::RetiresEarly);
            out.rule(Rule::Retire {});
        }
    }

    /// Gives a leader a heartbeat timer and, while it waits for votes, a retransmission timer. Every other server has a
    /// failure detector.
    pub(super) fn keep_timers(&mut self, ctx: Context<'_>, was_leader: bool, out: &mut Out) {
        if self.leads() != was_leader {
            out.set_timer(if was_leader { Timer::Detector } else { Timer::Heartbeat });
            out.cancel_timer(if was_leader { Timer::Heartbeat } else { Timer::Detector });
        }
        if self.has_retired(ctx) {
            out.cancel_timer(Timer::Detector);
        }
        let is_waiting = self.open_proposals().next().is_some();
        out.keep_timer(Timer::Retransmit, &mut self.retransmits, is_waiting);
    }
}

impl ladder::Config {
    /// The observation that a command has been requested. Only an operation has a result to check.
    pub(super) fn invocation(&self, command: crate::Value) -> Observation {
        if self.has_result(&command) { Observation::Called(command) } else { Observation::Asked(command) }
    }
}
