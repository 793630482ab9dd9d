//! The moves of the nodes other than the observer: which there are, in which order they are tried, and which are made.

use super::Question;
use super::answer::{has_proposed, proposals};
use super::clues::{current_ballot, executed_in};
use super::search::{Attempt, Votes};
use crate::protocols::ladder::asked_in;
use protocol::ladder::{Request, Server};
use protocol::{Act, Ballot, MessageKind, Node, NodeId, Phase, Premise, Proposal, Role, Timer, Value};
use sim::{Envelope, Event, NodeEvent, Step, World};
use std::rc::Rc;

/// Why a move is tried. Within a ballot, the moves are tried in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Purpose {
    /// Gives a node a value that it must propose, or a client one that it must send.
    Supply,
    Act,
    Start,
    Deliver,
    /// A timeout or a second delivery, which may send a message that is due.
    Repeat,
}

struct Move {
    ballot: Option<Ballot>,
    purpose: Purpose,
    /// Lower ranks go first.
    rank: u32,
    event: NodeEvent,
}

impl Move {
    fn local(ballot: Option<Ballot>, purpose: Purpose, event: Event) -> Self {
        Move { ballot, purpose, rank: 0, event: NodeEvent::Local(event) }
    }
}

enum Decision {
    Make,
    /// It may be right later.
    Postpone,
    /// The message is never delivered.
    GiveUp,
}

/// The attempt is stuck unless it gives up some caution.
#[derive(Clone, Copy, PartialEq)]
enum Pass {
    Careful,
    /// A message may be sent before the one that is due, and prepares that nobody needs are delivered.
    LastResort,
}

impl Attempt<'_> {
    /// Makes the first move that is of use and contradicts no clue. Returns whether there was one.
    pub(super) fn make_move(&mut self) -> bool {
        let moves = self.moves();
        for pass in [Pass::Careful, Pass::LastResort] {
            for candidate in &moves {
                let Some((world, step)) = self.try_step(&candidate.event) else { continue };
                match self.decide(candidate, &world, &step, pass) {
                    Decision::Make => {
                        self.take(candidate.event.clone(), world, &step);
                        return true;
                    }
                    Decision::Postpone => {}
                    Decision::GiveUp => {
                        self.pending.retain(|other| Some(other) != candidate.event.envelope());
                    }
                }
            }
        }
        false
    }

    fn moves(&mut self) -> Vec<Move> {
        let setup = Rc::clone(self.world.setup());
        let mut moves = Vec::new();
        for envelope in self.pending.clone() {
            let rank = self.rank(&envelope);
            let ballot = envelope.message.ballot();
            moves.push(Move { ballot, purpose: Purpose::Deliver, rank, event: NodeEvent::Receive(envelope) });
        }
        for node in setup.nodes().filter(|&node| node != self.search.local.node) {
            let ballot = current_ballot(&self.world, node);
            let acts = self.world.acts(node).into_iter().chain(self.world.optional_acts(node));
            let acts =
                acts.filter(|act| !matches!(act, Act::Prepare { .. } | Act::Reply { .. }) && !act.is_ask());
            moves.extend(acts.map(|act| Move::local(ballot, Purpose::Act, Event::Act(node, act))));
            moves.extend(
                self.supplies(node).into_iter().map(|event| Move::local(ballot, Purpose::Supply, event)),
            );
            moves.extend(self.start(node));
            // A failure detector fires only to start a ballot, when it is that ballot's turn.
            let is_useful = |timer: &Timer| *timer != Timer::Detector && self.may_need_timers(node);
            let timers = self.world.timers_of(node).into_iter().filter(is_useful);
            moves.extend(timers.map(|timer| Move::local(ballot, Purpose::Repeat, Event::Fire(node, timer))));
        }
        let is_answered = |envelope: &&Rc<Envelope>| {
            let answers = |due: &Rc<Envelope>| {
                due.from == envelope.to && due.message.ballot() == envelope.message.ballot()
            };
            self.due.iter().any(answers) && !self.pending.contains(envelope)
        };
        moves.extend(self.sent.iter().filter(is_answered).map(|envelope| Move {
            ballot: envelope.message.ballot(),
            purpose: Purpose::Repeat,
            rank: 0,
            event: NodeEvent::Receive(Rc::clone(envelope)),
        }));
        // If promises are broken, the order of the ballots explains nothing.
        if self.policy.votes == Votes::Random && !setup.cluster().upholds(Premise::KeptPromises) {
            self.rng.shuffle(&mut moves);
            return moves;
        }
        let numbering = setup.numbering();
        moves.sort_by(|a, b| {
            let by_ballot = a.ballot.zip(b.ballot).map(|(a, b)| numbering.compare(a, b));
            let by_ballot = by_ballot.unwrap_or_else(|| a.ballot.is_some().cmp(&b.ballot.is_some()));
            by_ballot.then((a.purpose, a.rank).cmp(&(b.purpose, b.rank)))
        });
        moves
    }

    fn owes(&self, node: NodeId) -> bool {
        self.due.iter().any(|due| due.from == node)
    }

    fn may_need_timers(&self, node: NodeId) -> bool {
        self.owes(node) || self.world.node(node).leads() || self.world.setup().role(node) == Role::Coordinator
    }

    /// A quorum of promises should report the value that its ballot is known to propose. It should also leave alone the
    /// acceptors of which the observer has not heard, so that they stay free to do either thing.
    fn rank(&mut self, Envelope { to, message, .. }: &Envelope) -> u32 {
        let Some(ballot) = message.ballot().filter(|_| message.kind() == MessageKind::Prepare) else {
            // Either of two rival accepts may arrive first.
            return if matches!(self.search.question, Question::Tie { .. }) { self.rng.up_to(9) } else { 0 };
        };
        let fit = |(slot, value): (Option<u32>, &Value)| match self.world.known_vote(*to, slot) {
            Some(vote) if vote.value == *value => 0,
            None => 1,
            Some(_) => 2,
        };
        let fit = self.search.clues.values_of(ballot).map(fit).max().unwrap_or(0);
        let fit = if self.policy.votes == Votes::Random { self.rng.up_to(2) } else { fit };
        1 + 100 * fit + 10 * u32::from(!self.owes(*to)) + self.rng.up_to(9)
    }

    /// Returns the start of a node's next ballot, once it has made the known proposals of its last.
    fn start(&self, node: NodeId) -> Option<Move> {
        let has_no_ballot =
            |due: &Rc<Envelope>| due.message.kind() == MessageKind::Accept && due.message.ballot().is_none();
        if !self.world.node(node).leads() && self.due.iter().any(|due| due.from == node && has_no_ballot(due))
        {
            return Some(Move::local(None, Purpose::Start, Event::Fire(node, Timer::Detector)));
        }
        let numbering = self.world.setup().numbering();
        let last = current_ballot(&self.world, node);
        let is_next = |ballot: &&Ballot| {
            ballot.proposer == node && last.is_none_or(|last| numbering.compare(**ballot, last).is_gt())
        };
        let next = *self.ballots.iter().filter(is_next).min_by_key(|ballot| ballot.round)?;
        if last.is_some_and(|last| last.proposer == node && !self.has_proposed_all(last)) {
            return None;
        }
        let prepare = Event::Act(node, Act::Prepare { round: next.round });
        // On the deck's rungs, only a timeout starts a ballot.
        let event =
            if self.world.check(&prepare).is_ok() { prepare } else { Event::Fire(node, Timer::Detector) };
        Some(Move::local(Some(next), Purpose::Start, event))
    }

    fn has_proposed_all(&self, ballot: Ballot) -> bool {
        self.search.clues.values_of(ballot).all(|(slot, _)| has_proposed(&self.world, slot, ballot))
    }

    /// Whether a ballot is to make a proposal for a slot.
    fn proposes(&self, ballot: Ballot, slot: Option<u32>) -> bool {
        let clues = &self.search.clues;
        let Some(slot) = slot else { return self.policy.has_secrets || clues.value(None, ballot).is_some() };
        slot <= clues.last_slot(ballot)
            || self.policy.has_secrets && Some(slot) <= self.search.question.slot()
    }

    /// Returns the request that a leader needs for its next slot.
    fn wanted_request(&self, leader: NodeId) -> Option<Request> {
        let node = self.world.node(leader);
        let server = node.server().filter(|_| node.leads())?;
        let clues = &self.search.clues;
        let unless_pending = |value: &Value| {
            server.pending.iter().all(|request| request.value != *value).then(|| clues.request(value))
        };
        // Without adoption, a request can take the place of a reported command.
        if let Some((&slot, reported)) = server.resend.iter().next() {
            return unless_pending(
                clues.value(Some(slot), server.round).filter(|&own| *own != reported.value)?,
            );
        }
        let slot = Some(node.last_slot() + 1).filter(|&slot| self.proposes(server.round, Some(slot)))?;
        // A later ballot's no-op shows that it found no vote, and not that anyone asked for one.
        let is_request = |value: &&Value| !self.world.setup().cluster().is_filler(value);
        let later = || clues.later_values(&self.world, Some(slot), server.round).find(is_request);
        let Some(value) = clues.value(Some(slot), server.round).or_else(later) else {
            let has_other = server.pending.iter().any(|request| !holds(node, &request.value));
            return (!has_other).then(|| clues.request(&self.world.unused_command()));
        };
        unless_pending(value)
    }

    /// Returns the events that could bring a node the value that it must propose, or make it send a request that is due.
    fn supplies(&self, node: NodeId) -> Vec<Event> {
        let clues = &self.search.clues;
        if let Node::Synod(state) = self.world.node(node) {
            let proposer = state.proposer().filter(|proposer| proposer.phase == Phase::Preparing);
            let value = current_ballot(&self.world, node).and_then(|ballot| clues.value(None, ballot));
            let is_configured = |value| self.world.setup().cluster().values().contains(&value);
            let value = value.filter(|&value| self.policy.changes_wishes || !is_configured(value));
            let value =
                value.filter(|&value| proposer.is_some_and(|state| state.wants.as_ref() != Some(value)));
            return Vec::from_iter(value.map(|value| Event::Request(node, value.clone())));
        }
        let is_due = |due: &&Rc<Envelope>| due.from == node && due.message.kind() == MessageKind::Request;
        let due = self
            .due
            .iter()
            .filter(is_due)
            .filter_map(|due| Some((clues.request(due.message.request()?), due.to)));
        let wanted = due.chain(self.wanted_request(node).map(|request| (request, node)));
        let ways = |(Request { value, client }, server): (Request, NodeId)| {
            let is_sent = |to: Option<NodeId>| {
                self.sent.iter().any(|sent| {
                    let is_request = sent.message.kind() == MessageKind::Request && Some(sent.from) == client;
                    is_request && sent.message.request() == Some(&value) && to.is_none_or(|to| sent.to == to)
                })
            };
            let Some(client) = client else {
                let is_new = self
                    .world
                    .node(node)
                    .server()
                    .is_some_and(|own| own.pending.iter().all(|other| other.value != value));
                return Vec::from_iter(is_new.then_some(Event::Request(node, value)));
            };
            let asks = self.world.node(client).act_value(self.world.setup(), client, Act::Ask);
            match (is_sent(Some(server)), self.world.node(client).unanswered_request()) {
                (true, _) => Vec::new(),
                (false, Some(waiting)) if is_sent(None) && *waiting == value => {
                    vec![Event::Fire(client, Timer::Retry)]
                }
                _ if asks.as_ref() == Some(&value) => {
                    vec![
                        Event::Act(client, Act::AskAt { server }),
                        Event::Act(client, Act::Ask),
                        Event::Request(client, value),
                    ]
                }
                _ => vec![Event::Request(client, value)],
            }
        };
        wanted.flat_map(ways).collect()
    }

    fn decide(&mut self, candidate: &Move, after: &World, step: &Step, pass: Pass) -> Decision {
        let node = candidate.event.node();
        let sent: Vec<Envelope> = step.sent.iter().map(|packet| Envelope::of(packet)).collect();
        let sends_due = sent.iter().any(|envelope| self.due.iter().any(|due| **due == *envelope));
        let has_effect = after.node(node) != self.world.node(node);
        let is_news = sent.iter().any(|envelope| !self.sent.contains(envelope));
        let is_early = pass == Pass::Careful && self.answers_inquiry_early(&candidate.event);
        if is_early || self.contradicts(after, step) || !sends_due && self.preempts(&sent, pass) {
            return Decision::Postpone;
        }
        let is_wanted = match (candidate.purpose, &candidate.event) {
            _ if sends_due => true,
            (Purpose::Supply, _) => has_effect || is_news,
            (Purpose::Start, _) => {
                has_effect
                    && current_ballot(after, node)
                        .zip(candidate.ballot)
                        .is_none_or(|(own, next)| own.round <= next.round)
            }
            (_, NodeEvent::Local(Event::Act(_, Act::Execute { .. }))) => self.may_execute(node, pass),
            (Purpose::Act, _) => has_effect && self.is_planned(&sent),
            (Purpose::Deliver, NodeEvent::Receive(envelope)) => {
                let answers_inquiry = envelope.message.kind() == MessageKind::Inquire && is_news;
                let is_of_use = has_effect || answers_inquiry && self.world.setup().first_slot().is_some();
                // It may be answered as the observer has heard once its receiver has moved on.
                let unused = if self.owes(node) { Decision::Postpone } else { Decision::GiveUp };
                return if is_of_use { self.decide_delivery(envelope, pass) } else { unused };
            }
            (_, NodeEvent::Local(Event::Fire(_, Timer::Heartbeat | Timer::Retransmit))) => {
                is_news && self.due.iter().any(|due| executed_in(&due.message) > Some(0))
            }
            // A coordinator may give up on the votes.
            (_, NodeEvent::Local(Event::Fire(_, Timer::Timeout))) => {
                pass == Pass::LastResort && self.is_explained()
            }
            _ => false,
        };
        if is_wanted { Decision::Make } else { Decision::Postpone }
    }

    /// Whether a step sends the observer another message in place of one that is due. A retransmission may make up for that.
    fn preempts(&self, sent: &[Envelope], pass: Pass) -> bool {
        let subject = |Envelope { from, to, message }: &Envelope| {
            (*from, *to, message.kind(), message.ballot(), message.slot())
        };
        let is_final =
            |envelope: &&Envelope| pass == Pass::Careful || envelope.message.kind() == MessageKind::Promise;
        sent.iter()
            .filter(is_final)
            .any(|envelope| self.due.iter().any(|due| subject(due) == subject(envelope)))
    }

    /// Whether an accept would reach a follower that has yet to ask its sender for that slot.
    fn answers_inquiry_early(&self, event: &NodeEvent) -> bool {
        let accept = event.envelope().filter(|envelope| envelope.message.kind() == MessageKind::Accept);
        accept.filter(|_| self.policy.misses_accepts).is_some_and(|accept| {
            let mut inquiries = self.due.iter().filter(|due| (due.from, due.to) == (accept.to, accept.from));
            inquiries
                .any(|due| accept.message.slot().is_some_and(|slot| asked_in(&due.message).contains(&slot)))
        })
    }

    /// A later leader proposes a slot again only if the servers that it hears from have not all executed it.
    fn may_execute(&self, server: NodeId, pass: Pass) -> bool {
        let slot = self.world.node(server).last_executed_slot() + 1;
        let is_shown = |due: &Rc<Envelope>| {
            let committed = due.message.slot().filter(|_| due.message.kind() == MessageKind::Commit);
            due.from == server && executed_in(&due.message).or(committed) >= Some(slot)
        };
        let is_reproposed = self
            .search
            .clues
            .ballots_in(Some(slot))
            .any(|ballot| !has_proposed(&self.world, Some(slot), ballot));
        !is_reproposed || pass == Pass::LastResort && self.due.iter().any(is_shown)
    }

    /// Whether a local step makes only proposals that the attempt wants. An announcement is of use only if it is due.
    fn is_planned(&self, sent: &[Envelope]) -> bool {
        sent.iter().all(|Envelope { message, .. }| match message.kind() {
            MessageKind::Accept => message.proposals().iter().all(|(slot, proposal)| {
                let clues = &self.search.clues;
                let later = clues.later_values(&self.world, *slot, proposal.ballot).next();
                let is_known = clues.value(*slot, proposal.ballot).is_some();
                let fits_later = slot.is_none()
                    || is_known
                    || self.policy.has_secrets
                    || later.is_none_or(|value| *value == proposal.value);
                self.proposes(proposal.ballot, *slot) && fits_later
            }),
            MessageKind::Commit => self.world.setup().first_slot().is_some(),
            MessageKind::Success | MessageKind::Abort => false,
            _ => true,
        })
    }

    fn decide_delivery(&mut self, envelope: &Envelope, pass: Pass) -> Decision {
        let Envelope { to, message, .. } = envelope;
        let has_log = self.world.setup().first_slot().is_some();
        let is_wanted = match (message.kind(), message.ballot()) {
            (MessageKind::Prepare, Some(ballot)) => {
                let is_reported =
                    self.due.iter().any(|due| due.from == *to && due.message.promised() == Some(ballot));
                is_reported || self.lacks_promises(ballot) || pass == Pass::LastResort && self.is_explained()
            }
            (MessageKind::Accept, _) => {
                let votes = message.proposals();
                let is_cast = votes.iter().all(|(slot, proposal)| self.casts_vote(*to, *slot, proposal));
                return if is_cast { Decision::Make } else { Decision::GiveUp };
            }
            // A report of another value is of use only if a higher one outweighs it.
            (MessageKind::Promise, Some(ballot)) if !has_log && pass == Pass::Careful => {
                let known = self.search.clues.value(None, ballot);
                message.proposal().zip(known).is_none_or(|(report, known)| report.value == *known)
            }
            (MessageKind::Request, _) => {
                self.wanted_request(*to).is_some_and(|request| Some(&request.value) == message.request())
            }
            (MessageKind::Vote, _) => self.policy.votes != Votes::Fewest,
            (MessageKind::Accepted | MessageKind::Reject | MessageKind::Success, _) if !has_log => {
                self.owes(*to)
            }
            (MessageKind::Reply | MessageKind::State | MessageKind::Inquire, _) if !has_log => false,
            _ => true,
        };
        if is_wanted { Decision::Make } else { Decision::Postpone }
    }

    /// Whether another node's ballot is still in phase 1, and has a use for a quorum.
    fn lacks_promises(&self, ballot: Ballot) -> bool {
        let owner = ballot.proposer;
        let has_use = self.proposes(ballot, self.search.question.slot().map(|_| 1))
            || self.due.iter().any(|due| due.from == owner && due.message.ballot() == Some(ballot));
        let node = self.world.node(owner);
        let is_preparing = node.server().map_or(node.phase() == Phase::Preparing, Server::is_candidate);
        let is_collecting = is_preparing && current_ballot(&self.world, owner) == Some(ballot);
        owner != self.search.local.node && has_use && is_collecting
    }

    fn casts_vote(&mut self, voter: NodeId, slot: Option<u32>, proposal: &Proposal) -> bool {
        let clues = &self.search.clues;
        let mut shown =
            self.due.iter().filter(|due| due.from == voter).flat_map(|due| due.message.proposals());
        // Without ballots, two leaders share one, and a server's first vote is its last.
        if let Some((_, own)) = shown.find(|(at, own)| *at == slot && own.ballot == proposal.ballot) {
            return own == *proposal;
        }
        let later: Vec<&Value> = clues.later_values(&self.world, slot, proposal.ballot).collect();
        let is_in_question = slot == self.search.question.slot();
        match self.policy.votes {
            Votes::Random => self.rng.occurs(500),
            Votes::Fewest if is_in_question => {
                let mut all = proposals(&self.world, slot).into_iter();
                let has_vote = all.any(|(other, voters)| other.value == proposal.value && !voters.is_empty());
                let is_reported = |due: &Rc<Envelope>| {
                    due.message.kind() != MessageKind::Accept
                        && due.message.proposals().contains(&(slot, proposal.clone()))
                };
                later.contains(&&proposal.value) && !has_vote && !self.due.iter().any(is_reported)
            }
            Votes::Fewest | Votes::Most => later.iter().all(|value| **value == proposal.value),
        }
    }
}

/// Whether a server has a command in its log.
fn holds(server: &Node, command: &Value) -> bool {
    (1..=server.last_slot()).any(|slot| server.accepted_in(slot).is_some_and(|vote| vote.value == *command))
}
