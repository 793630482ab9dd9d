//! State abstraction for goals about what is chosen, learned, promised or proposed in single-decree Paxos. The search
//! may start from any state, including the middle of a manual run.
//!
//! **Irrelevant messages are omitted**: those that will be rejected, are stale or only announce a choice. Relevance
//! depends on the nodes' current state and what they may still lose in a crash, never on how the run began. Acceptors
//! are only counted, so they are symmetric, together with their cut links.
//!
//! **Steps that enable nothing are skipped**: uncounted promises, crashes that lose nothing relevant, and partitions.
//! Whatever can follow them can happen without them, so no shortest run contains one. A proposer's crash can enable new
//! behaviour, because it loses manually requested values and the ballots learned from rejections.
//!
//! **A promise sent during the search can be delivered immediately.** A promise only enables its proposer's phase 2, so
//! a shortest run counts every promise it sends: removing an uncounted one would shorten the run. Until the promise is
//! counted, the proposer does nothing in that ballot but count other promises. Delivering it first therefore preserves
//! the run's length, provided that:
//!
//! - the order of reports is irrelevant, which holds when adopting the highest report if each ballot has one value,
//!   when adopting the first report once there is one, and when there is no report;
//! - the proposer keeps its ballot in the meantime;
//! - messages sent immediately after the last promise still arrive if sent earlier, so no cut link may heal.
//!
//! This argument does not cover promises already in flight when the search starts. They cost the run no step and may be
//! delayed forever, which lets a proposer form a quorum that is unaware of another acceptor's vote.

use super::canonical::proposer;
use crate::interface::abstraction::{Abstraction, Reducible, Reduction, hash_of, sum};
use crate::{Bounds, Goal, Property, Spent};
use protocol::synod::{
    Accepting, Adoption, Choice, Config, Counting, Layout, Learning, Learns, Message, Node, Promises,
    Rejections, Repeats, Setting,
};
use protocol::{Ballot, NodeId, NodeSet, Numbering, Phase, Proposal, Role, Value};
use sim::{Event, Packet, World};
use std::rc::Rc;

/// The information that the goals depend on, besides the chosen values.
#[derive(Clone, Copy, Debug, Default)]
struct Interest {
    /// Whether the goals depend on learned values.
    learners: bool,
    /// Whether the goals depend on the promises made.
    promises: bool,
    /// Whether the goals depend on all past proposals and votes.
    votes: bool,
    /// The number of steps taken before the search began.
    start_step: u32,
}

impl Interest {
    /// Returns the information that these goals need, or `None` if the abstraction is unsound for them.
    fn of(config: &Config, root: &World, goals: &[Goal]) -> Option<Self> {
        // With rejections enabled, an uncounted promise can still reveal its ballot to another proposer.
        let promises = config.rejections == Rejections::Answered;
        let mut interest = Interest { promises, start_step: root.steps(), ..Interest::default() };
        for goal in goals {
            match goal {
                Goal::Chosen(_) | Goal::Breaks(Property::Agreement) => {}
                // The abstraction omits the votes that proposers count, which is sound only if they count correctly.
                Goal::Breaks(Property::LearnedIsChosen) if miscounts_votes(config) => return None,
                Goal::Breaks(Property::LearnedIsChosen) => interest.learners = !config.learners.is_empty(),
                Goal::Breaks(Property::PromisesKept) => interest.promises = true,
                Goal::Breaks(Property::Validity | Property::OneValue | Property::SafeProposals) => {
                    interest.votes = true;
                }
                _ => return None,
            }
        }
        let is_plain = config.layout == Layout::Apart
            && !(interest.learners && config.learning == Learning::ViaProposer);
        (is_plain && !goals.is_empty()).then_some(interest)
    }
}

fn miscounts_votes(config: &Config) -> bool {
    config.switches.learns != Learns::Quorum
        || config.switches.counting == Counting::Messages
        || config.switches.choice == Choice::Values
}

impl Reducible for Config {
    fn reduction(&self, root: &World, _: &Bounds, goals: &[Goal]) -> Option<Rc<dyn Reduction>> {
        Some(Rc::new(Reducer { config: self.clone(), interest: Interest::of(self, root, goals)? }))
    }
}

struct Reducer {
    config: Config,
    interest: Interest,
}

impl Reduction for Reducer {
    fn read<'a>(
        &'a self,
        world: &'a World,
        bounds: &'a Bounds,
        spent: &'a Spent,
    ) -> Box<dyn Abstraction + 'a> {
        Box::new(State { world, config: &self.config, interest: self.interest, bounds, spent })
    }
}

/// The abstract view of a state.
struct State<'a> {
    world: &'a World,
    config: &'a Config,
    interest: Interest,
    bounds: &'a Bounds,
    spent: &'a Spent,
}

/// The part of a reported proposal that a proposer uses.
type Report<'a> = Option<(Option<Ballot>, &'a Value)>;

impl Abstraction for State<'_> {
    fn is_free(&self, event: &Event) -> bool {
        matches!(event, Event::Deliver(id)
            if self.world.packet(*id).is_some_and(|packet| self.can_deliver_immediately(packet)))
    }

    fn is_relevant(&self, event: &Event) -> bool {
        match event {
            Event::Deliver(id) => self.world.packet(*id).is_some_and(|packet| self.is_live(packet)),
            Event::Duplicate(id) => {
                self.world.packet(*id).is_some_and(|packet| self.is_live(packet) && self.counts_twice(packet))
            }
            Event::Crash(node) => match self.world.setup().cluster().role(*node) {
                Role::Acceptor => {
                    self.config.switches.promised.is_volatile() || self.config.switches.accepted.is_volatile()
                }
                Role::Proposer => self.may_retry(*node) && self.crash_changes_behaviour(*node),
                _ => false,
            },
            Event::Drop(_) | Event::Partition(_) => false,
            _ => true,
        }
    }

    fn fingerprint(&self) -> u64 {
        let offset = self.config.acceptor_ids().next().map_or(0, NodeId::index);
        let mut messages_of = vec![0_u64; self.config.acceptors.len()];
        for packet in self.world.in_flight().iter().filter(|packet| self.is_live(packet)) {
            let protocol::Message::Synod(message) = &packet.message else { continue };
            let (acceptor, fingerprint) = match message {
                Message::Prepare(_) | Message::Accept(_) => (packet.to, hash_of(message)),
                Message::Promise(n, accepted) => (
                    packet.from,
                    hash_of(&(packet.to, n, self.report(accepted.as_ref()), self.is_sent_in_search(packet))),
                ),
                _ => (packet.from, hash_of(&(packet.to, message))),
            };
            if let Some(sum) = messages_of.get_mut(acceptor.index() - offset) {
                *sum = sum.wrapping_add(fingerprint);
            }
        }
        let acceptors = self.config.acceptor_ids().zip(messages_of);
        let acceptors = sum(acceptors.map(|(id, messages)| hash_of(&(self.acceptor(id), messages))));
        let proposers: Vec<u64> = self.config.proposer_ids().map(|id| self.proposer(id)).collect();
        let timers = self.world.timers().iter().filter(|_| self.spent.timers < self.bounds.timers);
        let timers = sum(timers.map(|timer| hash_of(&(timer.node, timer.timer))));
        let learners =
            self.config.learner_ids().filter(|&id| self.interest.learners && self.world.is_down(id));
        let silent: NodeSet = learners.collect();
        let ledger = self.world.ledger();
        let issued = if self.interest.votes { sum(ledger.issued.proposals.iter().map(hash_of)) } else { 0 };
        hash_of(&(acceptors, proposers, timers, ledger.chosen_values(), issued, silent, self.spent))
    }
}

impl State<'_> {
    /// Whether a node may still lose, in a crash, the state that this switch keeps on stable storage.
    fn may_forget(&self, id: NodeId, switch: Setting) -> bool {
        self.config.is_changed(switch) && (self.spent.crashes < self.bounds.crashes || self.world.is_down(id))
    }

    /// Whether a proposer may start another ballot.
    fn may_retry(&self, id: NodeId) -> bool {
        self.spent.proposals(id) < self.bounds.proposals || self.spent.timers < self.bounds.timers
    }

    /// Whether a crash would enable new behaviour for a proposer.
    fn crash_changes_behaviour(&self, id: NodeId) -> bool {
        let configured = self.config.proposers.get(id.index()).and_then(|own| own.wants.as_ref());
        self.config.switches.last_ballot.is_volatile()
            || proposer(self.world, id).is_some_and(|own| {
                own.wants.as_ref() != configured
                    || self.next_round(id, 0) != self.config.next_round(id, own.last.unwrap_or(0))
            })
    }

    /// Whether a message in flight can still affect the goals.
    fn is_live(&self, packet: &Packet) -> bool {
        let protocol::Message::Synod(message) = &packet.message else { return false };
        let from = packet.from;
        let to = packet.to;
        match message {
            Message::Prepare(n) => {
                let is_promised = self.config.is_above(*n, self.world.node(to).promised())
                    || self.config.switches.repeats == Repeats::Promised && !self.is_below_promise(to, *n)
                    || self.config.switches.promises == Promises::Ignored
                    || self.may_forget(to, Setting::KeepPromise);
                is_promised && (self.interest.promises || self.is_counted(from, to, *n))
                    || self.reacts_to_rejection(from, *n)
            }
            Message::Accept(proposal) => {
                !self.is_below_promise(to, proposal.ballot)
                    || self.config.switches.promises != Promises::Kept
                    || self.may_forget(to, Setting::KeepPromise)
                    || self.reacts_to_rejection(from, proposal.ballot)
            }
            Message::Promise(n, _) => self.is_counted(to, from, *n),
            Message::Reject(n, promised) => {
                let next = |seen: u32| self.next_round(to, seen);
                self.reacts_to_rejection(to, *n)
                    && (self.may_reuse_ballot(to, *n) || next(promised.round) != next(0))
            }
            // Learning a chosen value never violates a property.
            Message::Accepted(proposal) => {
                let is_to_learner = self.config.learner_ids().any(|learner| learner == to);
                self.interest.learners && is_to_learner && self.is_unchosen(&proposal.value)
            }
            Message::Success(_) => false,
        }
    }

    fn is_below_promise(&self, id: NodeId, n: Ballot) -> bool {
        self.world.node(id).promised().is_some_and(|promised| self.config.is_above(promised, Some(n)))
    }

    /// Whether a rejection can still change a proposer's next ballot.
    fn reacts_to_rejection(&self, id: NodeId, n: Ballot) -> bool {
        let is_current = || {
            proposer(self.world, id).is_some_and(|own| own.phase != Phase::Idle && own.last == Some(n.round))
        };
        self.config.rejections == Rejections::Answered
            && self.may_retry(id)
            && (is_current() || self.may_reuse_ballot(id, n))
    }

    /// Whether a proposer may reuse a ballot, because it has lost it in a crash or may still do so.
    fn may_reuse_ballot(&self, id: NodeId, n: Ballot) -> bool {
        let last = proposer(self.world, id).and_then(|proposer| proposer.last);
        self.may_retry(id) && (self.may_forget(id, Setting::KeepNumber) || last.unwrap_or(0) < n.round)
    }

    /// Returns the proposer's next round after it learns of round `seen`.
    fn next_round(&self, id: NodeId, seen: u32) -> Option<u32> {
        let proposer = proposer(self.world, id)?;
        self.config.next_round(id, proposer.last.unwrap_or(0).max(proposer.heard).max(seen))
    }

    /// Whether a proposer would count an acceptor's promise, now or once it uses the ballot again.
    fn is_counted(&self, id: NodeId, acceptor: NodeId, n: Ballot) -> bool {
        self.is_counted_now(id, acceptor, n)
            || self.may_reuse_ballot(id, n)
            || self.config.switches.counting == Counting::Stale && self.may_retry(id)
    }

    fn is_counted_now(&self, id: NodeId, acceptor: NodeId, n: Ballot) -> bool {
        proposer(self.world, id).is_some_and(|proposer| {
            proposer.phase == Phase::Preparing
                && (proposer.last == Some(n.round) || self.config.switches.counting == Counting::Stale)
                && (!proposer.promises.contains(acceptor)
                    || self.config.switches.counting == Counting::Messages)
        })
    }

    /// Whether delivering this message a second time can have an effect.
    fn counts_twice(&self, packet: &Packet) -> bool {
        let protocol::Message::Synod(message) = &packet.message else { return false };
        let forgets = |switch| self.may_forget(packet.to, switch);
        match message {
            Message::Promise(..) | Message::Reject(..) => {
                forgets(Setting::KeepNumber) || self.config.switches.counting != Counting::Senders
            }
            Message::Accepted(_) | Message::Success(_) => false,
            Message::Prepare(n) | Message::Accept(Proposal { ballot: n, .. }) => {
                forgets(Setting::KeepPromise)
                    || forgets(Setting::KeepAcceptance)
                    || [Setting::Promises, Setting::Accepting, Setting::Repeats]
                        .into_iter()
                        .any(|switch| self.config.is_changed(switch))
                    || self.reacts_to_rejection(packet.from, *n)
            }
        }
    }

    /// Whether a message was first sent during the search, rather than earlier or as a duplicate.
    fn is_sent_in_search(&self, packet: &Packet) -> bool {
        packet.sent_at > self.interest.start_step && packet.copy_of.is_none()
    }

    /// Whether this is a promise that can be delivered immediately. If the goal concerns promises, one may be made only
    /// to be violated and need not arrive.
    fn can_deliver_immediately(&self, packet: &Packet) -> bool {
        let protocol::Message::Synod(Message::Promise(n, accepted)) = &packet.message else { return false };
        let has_report =
            || proposer(self.world, packet.to).is_some_and(|recipient| recipient.reported.is_some());
        let changes_nothing = match self.config.adoption {
            // A forgotten ballot may be reused with another value.
            Adoption::Highest => {
                self.config.numbering == Numbering::Pairs && !self.config.switches.last_ballot.is_volatile()
            }
            Adoption::First => has_report(),
            Adoption::Own => true,
            Adoption::MostFrequent => false,
        };
        !self.interest.promises
            && self.config.switches.counting == Counting::Senders
            && self.is_sent_in_search(packet)
            && (accepted.is_none() || changes_nothing)
            && self.is_counted_now(packet.to, packet.from, *n)
            && !self.world.is_down(packet.to)
            && !self.may_forget(packet.to, Setting::KeepNumber)
            && (!self.config.eager || self.world.cuts().is_empty())
    }

    fn report<'b>(&self, accepted: Option<&'b Proposal>) -> Report<'b> {
        let accepted = accepted?;
        match self.config.adoption {
            Adoption::Highest => Some((Some(accepted.ballot), &accepted.value)),
            Adoption::Own => None,
            Adoption::First | Adoption::MostFrequent => Some((None, &accepted.value)),
        }
    }

    fn acceptor(&self, id: NodeId) -> u64 {
        let node = self.world.node(id);
        let accepted = if self.config.switches.accepting == Accepting::KeepsHighest {
            node.accepted().map(|accepted| (Some(accepted.ballot), &accepted.value))
        } else {
            self.report(node.accepted())
        };
        let has_counted = |&other: &NodeId| {
            proposer(self.world, other)
                .is_some_and(|rival| rival.phase == Phase::Preparing && rival.promises.contains(id))
        };
        let counted: NodeSet = self.config.proposer_ids().filter(has_counted).collect();
        let ever = self.world.ledger().promised.get(&id).filter(|_| self.interest.promises);
        let ends = self.world.cuts().iter().filter(|link| link.low == id || link.high == id);
        // The other ends of the links that are cut.
        let cut: NodeSet = ends.map(|link| if link.low == id { link.high } else { link.low }).collect();
        let own = (node.promised(), accepted, ever, self.world.is_down(id), cut);
        hash_of(&(own, counted, self.voted(id), self.learner_votes(id)))
    }

    /// Whether a value is not chosen yet.
    fn is_unchosen(&self, value: &Value) -> bool {
        !self.world.ledger().chosen.iter().any(|choice| choice.proposal.value == *value)
    }

    /// Fingerprints an acceptor's past votes, only for unchosen values unless the goals need all votes.
    fn voted(&self, id: NodeId) -> u64 {
        let votes = self.world.ledger().acceptances.iter().filter(|(proposal, nodes)| {
            nodes.contains(id) && (self.interest.votes || self.is_unchosen(&proposal.value))
        });
        sum(votes.map(|(proposal, _)| hash_of(proposal)))
    }

    /// Fingerprints this acceptor's votes for unchosen values, as received by learners.
    fn learner_votes(&self, id: NodeId) -> u64 {
        let learners = self.config.learner_ids().filter(|_| self.interest.learners);
        sum(learners.map(|learner| match self.world.node(learner) {
            protocol::Node::Synod(Node::Learner(own)) => {
                let received = own
                    .votes
                    .iter()
                    .filter(|(proposal, nodes)| nodes.contains(id) && self.is_unchosen(&proposal.value));
                sum(received.map(|(proposal, _)| hash_of(&(learner, proposal))))
            }
            _ => 0,
        }))
    }

    fn proposer(&self, id: NodeId) -> u64 {
        let Some(proposer) = proposer(self.world, id) else { return 0 };
        let is_preparing = proposer.phase == Phase::Preparing;
        let may_retry = self.may_retry(id);
        let handles_rejections =
            self.config.rejections == Rejections::Answered && proposer.phase != Phase::Idle;
        let needs_last = is_preparing || handles_rejections || self.config.switches.last_ballot.is_volatile();
        let last = proposer.last.filter(|_| needs_last);
        let next = may_retry.then(|| self.next_round(id, 0));
        let wants = proposer.wants.as_ref().filter(|_| is_preparing || may_retry);
        let values: Vec<&Value> = proposer.reports.iter().map(|report| &report.value).collect();
        let reported =
            is_preparing.then(|| (self.report(proposer.reported.as_ref()), values, proposer.promises.len()));
        hash_of(&(self.world.is_down(id), is_preparing, last, next, wants, reported))
    }
}
