//! A server's state and the dispatch to its handlers.

use super::variants::{acceptor, commit, leader, learner, replica};
use super::{Config, Context, Executes, Leaders, Message, Out, ReadState, Request, Takeover};
use crate::saturating_u32;
use crate::{
    Act, Ballot, Count, Field, FieldKey, FieldValue, LearnEntry, Map, NodeId, NodeSet, NodeState, Sequence,
    SlotEntry, Slots, Timer, Value,
};

/// The maximum number of log entries that a server displays.
const SHOWN_MAX: usize = 8;

/// A server, which acts as leader or follower.
///
/// Its round, accepted entries and executed requests are on stable storage. The deck assumes crash-stop failures, so
/// restarting a server can break a rung that relies on that assumption.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// The server's current role: leader, follower or alone.
    pub duty: NodeState,
    /// The highest round that the server has adopted.
    pub round: Ballot,
    /// The servers that have promised `round` since this server started phase 1.
    pub promises: NodeSet,
    /// The entry with the highest round for each slot, among the promises and this server's own log.
    pub reports: Slots<Accepted>,
    /// The highest slot that every server in `promises` has executed.
    pub reported_done: u32,
    /// The requests to resend before any new one, by slot.
    pub resend: Map<u32, Request>,
    /// The requests received but not executed, in arrival order.
    pub pending: Vec<Request>,
    /// The requests accepted but not executed, in order, on rungs without slots.
    pub queue: Vec<Request>,
    /// The number of accepts sent, which serves as the sequence number on rungs without slots.
    pub ordered: u32,
    /// The accepted entries by slot, including those that this server ordered.
    pub accepted: Slots<Accepted>,
    /// The learns received, by slot.
    pub learns: Slots<Vec<Learned>>,
    /// The commits received, by slot.
    pub commits: Slots<Accepted>,
    /// The highest slot for which a commit has been sent.
    pub told_until: u32,
    /// The highest executed slot.
    pub done: u32,
    /// The executed requests, in order.
    pub executed: Sequence,
    /// The replies to send: each request with the server's state after executing it.
    pub owed: Vec<(Request, Sequence)>,
    /// The slot up to which enough other servers have learned the entries that this server ordered in its round.
    pub learned_to: u32,
    /// Like `learned_to`, but for all other servers.
    pub settled_to: u32,
    /// Whether the retransmission timer is set.
    pub retransmits: bool,
    /// The state for reads, if the leader answers them without the log.
    pub(super) reads: Option<Box<ReadState>>,
}

/// A request that a server has accepted.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Accepted {
    /// The round in which the request was accepted.
    pub round: Ballot,
    /// The leader that ordered the request.
    pub by: NodeId,
    /// The accepted request.
    pub request: Request,
}

/// The learns that a server has received for one slot and round.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Learned {
    /// The round in which the request was accepted.
    pub round: Ballot,
    /// The accepted request.
    pub request: Request,
    /// The servers that have accepted the request.
    pub by: NodeSet,
}

impl Server {
    /// Returns a server's initial state.
    pub(super) fn start(config: &Config, me: NodeId) -> Server {
        let leads = config.has_leader && config.begins_led && me == NodeId(0);
        let duty = if leads { NodeState::Leader } else { NodeState::Follower };
        let reads = config.has_leader_reads().then(Box::default);
        Server { duty, reads, round: config.first_round(), ..Server::blank() }
    }

    /// Whether the server considers itself leader. A server running alone is not a leader.
    pub(super) fn leads(&self) -> bool {
        self.duty == NodeState::Leader
    }

    pub(super) fn acts(&self, ctx: Context<'_>) -> Vec<Act> {
        let indices = |count: usize| 0..saturating_u32(count);
        let is_due = self.resend.keys().next().is_some_and(|&slot| self.may_propose(ctx, slot));
        let resends = indices(is_due.into()).map(|place| Act::Resend { place });
        let proposals = indices(leader::proposable(self, ctx).len()).map(|place| Act::Propose { place });
        let executions = indices(replica::executable(self, ctx).len()).map(|place| Act::Execute { place });
        let commit = commit::due(self, ctx).map(|_| Act::SendCommit);
        let replies = indices(self.owed.len()).map(|place| Act::Reply { place });
        resends.chain(proposals).chain(executions).chain(commit).chain(replies).collect()
    }

    /// The request that a local action applies to.
    pub(super) fn act_value(&self, ctx: Context<'_>, act: Act) -> Option<Value> {
        let request = match act {
            Act::Propose { place } => leader::proposable(self, ctx).into_iter().nth(place as usize),
            Act::Execute { place } => replica::executable(self, ctx).into_iter().nth(place as usize),
            Act::Resend { place } => {
                let (slot, reported) = self.resends(ctx).nth(place as usize)?;
                leader::replacement(self, ctx, slot).or(Some(reported))
            }
            Act::Reply { place } => self.owed.get(place as usize).map(|(request, _)| request.clone()),
            _ => None,
        };
        request.map(|request| request.value)
    }

    /// Performs a local action from [`Server::acts`].
    pub(super) fn on_act(&mut self, ctx: Context<'_>, act: Act, out: &mut Out) {
        match act {
            Act::Propose { place } => leader::propose(self, ctx, place as usize, out),
            Act::Resend { place } => leader::propose_again(self, ctx, place as usize, out),
            Act::Execute { place } => replica::execute(self, ctx, place as usize, out),
            Act::Reply { place } => self.reply(ctx, place as usize, out),
            Act::SendCommit => commit::send(self, ctx, out),
            _ => {}
        }
        self.update_timers(ctx, out);
    }

    pub(super) fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        match message {
            Message::Request(request) => replica::on_request(self, ctx, request.clone(), out),
            Message::Accept(round, request, slot) => {
                let proposal = Accepted { round: *round, by: from, request: request.clone() };
                acceptor::on_accept(self, ctx, *slot, &proposal, out);
            }
            Message::Learn(round, request, slot) => {
                learner::on_learn(self, ctx, from, *slot, *round, request, out);
            }
            Message::Commit(round, request, slot) => {
                commit::on_commit(self, from, *round, request, *slot, out);
            }
            Message::Prepare(round) => acceptor::on_prepare(self, ctx, from, *round, out),
            Message::Promise(round, reports) => {
                leader::on_promise(self, ctx, from, *round, reports.as_ref(), out);
            }
            Message::Reply(..) => {}
        }
        self.reset_detector(ctx, message, out);
        self.update_timers(ctx, out);
    }

    pub(super) fn on_timer(&mut self, ctx: Context<'_>, timer: Timer, out: &mut Out) {
        match timer {
            Timer::Retransmit => {
                self.retransmits = false;
                self.retransmit(ctx, out);
            }
            Timer::Detector => leader::on_suspicion(self, ctx, out),
            _ => {}
        }
        self.update_timers(ctx, out);
    }

    /// Restarts the failure detector on a message from the leader or, at the leader, on a reply from a follower.
    fn reset_detector(&self, ctx: Context<'_>, message: &Message, out: &mut Out) {
        let is_alive = match message {
            Message::Accept(round, ..) | Message::Commit(round, ..) | Message::Prepare(round) => {
                *round == self.round
            }
            Message::Learn(..) | Message::Promise(..) => self.leads(),
            Message::Request(_) | Message::Reply(..) => false,
        };
        if is_alive && self.duty != NodeState::Alone && ctx.config.takeover != Takeover::Never {
            out.set_timer(Timer::Detector);
        }
    }

    /// Whether the failure detector would be right to fire, given the reachable nodes and the current leaders.
    pub(super) fn suspects(&self, ctx: Context<'_>, reachable: NodeSet, leaders: NodeSet) -> bool {
        match ctx.config.takeover {
            Takeover::Never => false,
            Takeover::Alone => ctx.config.others(ctx.me).any(|node| !reachable.contains(node)),
            Takeover::Lead | Takeover::Prepare => !self.leads() && reachable.intersection(leaders).is_empty(),
        }
    }

    /// Keeps the retransmission timer set exactly while a learn or a promise is missing.
    fn update_timers(&mut self, ctx: Context<'_>, out: &mut Out) {
        self.update_learn_progress(ctx);
        let is_needed = self.unlearned(ctx).is_some() || !self.unpromised(ctx).is_empty();
        out.keep_timer(Timer::Retransmit, &mut self.retransmits, is_needed);
    }

    /// The entry of a slot that this server has learned to be chosen.
    pub(crate) fn learned_entry(&self, ctx: Context<'_>, slot: u32) -> Option<Accepted> {
        learner::learned_entry(self, ctx, slot)
    }

    /// Whether this server has executed a slot, or holds a commit for it.
    pub fn knows_chosen(&self, slot: u32) -> bool {
        slot <= self.done || self.commits.get(slot).is_some()
    }

    /// The highest slot up to which this server [knows](Server::knows_chosen) every chosen command.
    pub fn commit_index(&self) -> u32 {
        self.commits.free_from(self.done + 1) - 1
    }

    /// Discards all state that is not on stable storage. Restarting is our addition to the deck.
    pub(super) fn on_crash(&mut self) {
        let kept = Server {
            round: self.round,
            accepted: self.accepted.clone(),
            done: self.done,
            executed: self.executed.clone(),
            ordered: self.ordered,
            told_until: self.told_until,
            reads: self.reads.as_ref().map(|_| Box::default()),
            duty: NodeState::Follower,
            ..Server::blank()
        };
        *self = kept;
    }

    pub(super) fn fields(&self, ctx: Context<'_>) -> Vec<Field> {
        let config = ctx.config;
        let volatile = |key, value| Field { key, value, stable: false };
        let stable = |key, value| Field { key, value, stable: true };
        let mut fields = Vec::new();
        if config.has_leader {
            fields.push(volatile(FieldKey::State, FieldValue::State(self.duty)));
        }
        if config.leaders != Leaders::Alike {
            let round = Some(self.round)
                .filter(|round| *round != Ballot::UNNUMBERED || !config.elects_first_leader());
            fields.push(stable(FieldKey::Round, FieldValue::Ballot(round)));
        }
        fields.push(stable(FieldKey::Sigma, FieldValue::Sequence(self.executed.clone())));
        let requests = |requests: &[Request]| {
            FieldValue::Values(requests.iter().map(|request| request.value.clone()).collect())
        };
        fields.push(volatile(FieldKey::Pending, requests(&self.pending)));
        if config.has_leader && !config.keeps_slots() {
            fields.push(volatile(FieldKey::Queue, requests(&self.queue)));
        }
        if config.keeps_slots() {
            fields.push(stable(FieldKey::Slots, FieldValue::Slots(shown(&self.accepted))));
        }
        if config.has_learns {
            fields.push(volatile(FieldKey::Learns, FieldValue::Learns(self.shown_learns())));
        }
        if config.executes == Executes::OnCommit {
            fields.push(volatile(FieldKey::Commits, FieldValue::Slots(shown(&self.commits))));
        }
        if config.takeover == Takeover::Prepare {
            let of = config.first_members().len();
            let count = Count { have: self.promises.len(), need: config.promise_quorum(), of };
            fields.push(volatile(FieldKey::Promises, FieldValue::Count(count)));
        }
        if config.promise_carries {
            let entry = |(slot, request): (u32, Request)| SlotEntry {
                slot,
                round: Ballot::UNNUMBERED,
                value: request.value,
            };
            let entries = self.resends(ctx).take(SHOWN_MAX).map(entry).collect();
            fields.push(volatile(FieldKey::Resend, FieldValue::Slots(entries)));
        }
        if config.new_servers() > 0 {
            fields.push(stable(FieldKey::Configuration, FieldValue::Nodes(Some(self.members(ctx)))));
        }
        fields.extend(self.reads.iter().flat_map(|state| state.fields(ctx)));
        fields
    }

    fn shown_learns(&self) -> Vec<LearnEntry> {
        let slot_entries = |(slot, learns): (u32, &Vec<Learned>)| {
            let entry = move |learned: &Learned| LearnEntry { slot, round: learned.round, by: learned.by };
            learns.iter().map(entry).collect::<Vec<_>>()
        };
        let mut latest: Vec<LearnEntry> = self
            .learns
            .iter()
            .rev()
            .flat_map(|entry| slot_entries(entry).into_iter().rev())
            .take(SHOWN_MAX)
            .collect();
        latest.reverse();
        latest
    }

    fn blank() -> Server {
        Server {
            duty: NodeState::Follower,
            round: Ballot::UNNUMBERED,
            promises: NodeSet::default(),
            reports: Slots::default(),
            reported_done: 0,
            resend: Map::default(),
            pending: Vec::new(),
            queue: Vec::new(),
            ordered: 0,
            accepted: Slots::default(),
            learns: Slots::default(),
            commits: Slots::default(),
            told_until: 0,
            done: 0,
            executed: Sequence::default(),
            owed: Vec::new(),
            learned_to: 0,
            settled_to: 0,
            retransmits: false,
            reads: None,
        }
    }
}

/// Returns the latest entries of a log, for display.
fn shown(entries: &Slots<Accepted>) -> Vec<SlotEntry> {
    let entry = |(slot, entry): (u32, &Accepted)| SlotEntry {
        slot,
        round: entry.round,
        value: entry.request.value.clone(),
    };
    let mut latest: Vec<SlotEntry> = entries.iter().rev().map(entry).take(SHOWN_MAX).collect();
    latest.reverse();
    latest
}
