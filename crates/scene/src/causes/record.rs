//! Finds the steps in which something happened, according to the handlers' reports and the messages that they sent.

use crate::protocols::synod::state::adopted;
use crate::protocols::{Achievement, achievements, depiction};
use protocol::{Ballot, Content, MessageKind, NodeId, Observation, Phase, Proposal, Setup, Value};
use sim::{Choice, Event, History, Packet, Report, Step};

/// A history's line, up to its cursor. Every search goes backwards from a step, and includes that step.
#[derive(Clone, Copy)]
pub(crate) struct Record<'a> {
    pub history: &'a History,
}

/// A promise that a proposer has counted.
#[derive(Clone, Copy)]
pub(super) struct Promise<'a> {
    pub from: NodeId,
    /// The step in which the proposer counted it.
    pub counted: usize,
    /// A server's promise to itself has no message.
    pub packet: Option<&'a Packet>,
}

impl<'a> Record<'a> {
    pub fn new(history: &'a History) -> Self {
        Record { history }
    }

    pub fn setup(self) -> &'a Setup {
        self.history.world().setup()
    }

    pub fn step(self, position: usize) -> Option<&'a Step> {
        self.history.at(position).step.as_deref()
    }

    pub fn report(self, position: usize) -> &'a Report {
        self.history.report_at(position)
    }

    pub fn node(self, position: usize) -> Option<NodeId> {
        self.step(position)?.place()
    }

    pub fn consumed(self, position: usize) -> Option<&'a Packet> {
        self.step(position)?.consumed.as_deref()
    }

    /// The messages that a node sent in a step, even if they met a cut link.
    pub fn sent(self, position: usize) -> impl Iterator<Item = &'a Packet> {
        let step = self.step(position).filter(|step| step.place().is_some());
        step.into_iter().flat_map(|step| step.sent.iter().chain(&step.lost)).map(AsRef::as_ref)
    }

    pub(super) fn achievements(self, position: usize) -> impl Iterator<Item = Achievement> + 'a {
        self.step(position).into_iter().flat_map(move |step| achievements(self.setup(), step))
    }

    /// The step in which a message left its sender. For a duplicate, that is the original's.
    pub fn sending(self, mut packet: &'a Packet) -> usize {
        loop {
            let position = packet.sent_at as usize;
            match self.step(position).map(|step| &step.event) {
                Some(&Event::Duplicate(id))
                    if let Some(original) = self.history.at(position - 1).world.packet(id) =>
                {
                    packet = original;
                }
                _ => return position,
            }
        }
    }

    pub fn latest(self, until: usize, is_wanted: impl Fn(usize) -> bool) -> Option<usize> {
        (1..=until.min(self.history.position())).rev().find(|&position| is_wanted(position))
    }

    pub fn latest_at(self, node: NodeId, until: usize, is_wanted: impl Fn(usize) -> bool) -> Option<usize> {
        self.latest(until, |position| self.node(position) == Some(node) && is_wanted(position))
    }

    /// The vote that a proposer must adopt after counting a promise, and its own ballot. It has yet to propose.
    pub(super) fn about_to_adopt(self, position: usize) -> Option<(&'a Proposal, Ballot)> {
        let promise =
            self.consumed(position).filter(|packet| packet.message.kind() == MessageKind::Promise)?;
        let world = &self.history.at(position).world;
        let proposer = world.node(promise.to);
        let vote = adopted(world, promise.to).filter(|_| proposer.phase() == Phase::Preparing)?;
        Some((vote, proposer.last_ballot(promise.to)?))
    }

    /// The ballot that a step promises.
    pub fn promised(self, position: usize) -> Option<Ballot> {
        let observed = self.report(position).observations.iter().find_map(|observation| match observation {
            Observation::Promised(ballot) => Some(*ballot),
            _ => None,
        });
        observed.or_else(|| {
            self.achievements(position).find_map(|achievement| match achievement {
                Achievement::Promised(ballot) => Some(ballot),
                _ => None,
            })
        })
    }

    /// The last slot that a step stores, in a protocol that repeats its votes.
    pub(super) fn stored(self, position: usize) -> Option<(u32, Value)> {
        self.achievements(position).find_map(|achievement| match achievement {
            Achievement::Stored { slot, value } => Some((slot, value)),
            _ => None,
        })
    }

    /// Whether a step casts a vote that its node did not hold before.
    pub fn votes_anew(self, position: usize) -> bool {
        if depiction(self.setup()).repeats_votes() {
            self.stored(position).is_some()
        } else {
            self.report(position).votes().next().is_some()
        }
    }

    /// Whether a step reports this vote.
    pub fn casts(self, position: usize, slot: Option<u32>, vote: &Proposal) -> bool {
        self.report(position)
            .votes()
            .any(|(other_slot, other)| other_slot == slot && self.is_same(other, vote))
    }

    /// The ledger does not keep the owner of a plain ballot, so only the protocol's order can compare two.
    pub(super) fn is_same_ballot(self, one: Ballot, other: Ballot) -> bool {
        self.setup().numbering().compare(one, other).is_eq()
    }

    pub(super) fn is_same(self, one: &Proposal, other: &Proposal) -> bool {
        one.value == other.value && self.is_same_ballot(one.ballot, other.ballot)
    }

    /// The step in which a node cast a vote. One that merely confirms it counts only if there is no other.
    pub fn vote(self, node: NodeId, slot: Option<u32>, vote: &Proposal, until: usize) -> Option<usize> {
        let latest = self.latest_at(node, until, |position| self.casts(position, slot, vote))?;
        let first = self.latest_at(node, latest, |position| {
            self.casts(position, slot, vote) && self.votes_anew(position)
        });
        first.or(Some(latest))
    }

    /// A node's latest vote in a slot, with its step.
    pub fn latest_vote(self, node: NodeId, slot: Option<u32>, until: usize) -> Option<(usize, &'a Proposal)> {
        let vote_in = |position| self.report(position).votes().rfind(|(other, _)| *other == slot);
        let position = self.latest_at(node, until, |position| vote_in(position).is_some())?;
        Some((position, vote_in(position)?.1))
    }

    /// What a step asks others to accept, each with one of its messages.
    pub(super) fn proposals(self, position: usize) -> Vec<(&'a Packet, Proposal)> {
        let mut proposals: Vec<(&Packet, Proposal)> = Vec::new();
        for packet in self.sent(position).filter(|packet| packet.message.kind() == MessageKind::Accept) {
            let is_new = proposals.iter().all(|(other, _)| other.message.slot() != packet.message.slot());
            proposals.extend(proposal_of(packet).filter(|_| is_new).map(|proposal| (packet, proposal)));
        }
        proposals
    }

    /// The step that first issued a proposal. A later one that sends it again only retransmits it.
    pub(super) fn issuing(self, slot: Option<u32>, proposal: &Proposal, until: usize) -> Option<usize> {
        let issues_it = |observation: &Observation| matches!(observation, Observation::Issued(other_slot, other) if *other_slot == slot && self.is_same(other, proposal));
        self.latest(until, |position| self.report(position).observations.iter().any(issues_it))
    }

    /// The promises that a node had counted for a ballot when it went on, the latest first.
    pub(super) fn promises(self, node: NodeId, ballot: Ballot, until: usize) -> Vec<Promise<'a>> {
        let mut promises: Vec<Promise<'a>> = Vec::new();
        for position in (1..=until).rev().filter(|&position| self.node(position) == Some(node)) {
            if self.step(position).is_some_and(|step| step.event == Event::Crash(node)) {
                break;
            }
            if self.is_elected(position) {
                // Promises that arrived after the election were not needed.
                promises.clear();
            }
            let packet = self.consumed(position);
            if let Some(packet) = packet.filter(|packet| self.is_counted(position, packet, ballot)) {
                promises.retain(|promise| promise.from != packet.from);
                promises.push(Promise { from: packet.from, counted: position, packet: Some(packet) });
            }
            let prepares = self.sent(position).any(|packet| packet.message.kind() == MessageKind::Prepare);
            if prepares
                && self.promised(position).is_some_and(|promised| self.is_same_ballot(promised, ballot))
            {
                promises.push(Promise { from: node, counted: position, packet: None });
                break;
            }
            let is_older = |packet: &Packet| {
                packet.message.ballot().is_some_and(|other| !self.is_same_ballot(other, ballot))
            };
            if prepares && self.sent(position).any(is_older) {
                break;
            }
        }
        promises
    }

    fn is_counted(self, position: usize, packet: &Packet, ballot: Ballot) -> bool {
        let is_ignored =
            |step: &Step| step.rules.iter().any(|(_, rule)| depiction(self.setup()).refusal(rule).is_some());
        let is_miscounted = !self.report(position).bugs.is_empty();
        packet.message.kind() == MessageKind::Promise
            && (is_miscounted
                || packet.message.ballot().is_some_and(|other| self.is_same_ballot(other, ballot)))
            && !self.step(position).is_some_and(is_ignored)
    }

    pub(super) fn is_elected(self, position: usize) -> bool {
        // A leader of single-decree Paxos starts a new phase 1 for each proposal, so its election changes nothing.
        self.setup().first_slot().is_some()
            && self.achievements(position).any(|achievement| achievement == Achievement::Elected)
    }

    /// The ballot in which a step makes its node the leader. With a bug, the deciding reply may belong to another.
    pub(super) fn ballot_won(self, step: usize) -> Option<Ballot> {
        let reported = self.report(step).observations.iter().find_map(|observation| match observation {
            Observation::Led(ballot, _) => Some(*ballot),
            _ => None,
        });
        reported.or_else(|| self.consumed(step)?.message.ballot())
    }

    /// The choices up to a step, the latest first.
    pub(super) fn choices(self, until: usize) -> impl Iterator<Item = &'a Choice> {
        self.history.at(until).world.ledger().choices().iter().rev()
    }

    /// What a step learns or executes, with its slot if it reports one.
    pub fn result(self, position: usize) -> Option<(Option<u32>, Value)> {
        let mut observations = self.report(position).observations.iter().rev();
        let observed = observations.find_map(|observation| match observation {
            Observation::Learned(value) => Some((None, value.clone())),
            Observation::LearnedIn(slot, value) => Some((Some(*slot), value.clone())),
            _ => None,
        });
        observed.or_else(|| {
            self.achievements(position).find(|achievement| *achievement == Achievement::Executed)?;
            let executed = self.history.at(position).world.node(self.node(position)?).executed()?;
            Some((None, executed.latest_first().next()?.clone()))
        })
    }

    pub fn decides(self, position: usize) -> bool {
        self.report(position)
            .observations
            .iter()
            .any(|observation| matches!(observation, Observation::Decided(_)))
    }

    /// Whether a node acts in a step, rather than ignoring a surplus message.
    pub(super) fn has_effect(self, position: usize) -> bool {
        let acts = |rule| depiction(self.setup()).refusal(rule).is_none_or(|refusal| refusal.denies());
        self.step(position).is_some_and(|step| step.rules.iter().any(|(_, rule)| acts(rule)))
    }

    /// Whether a step is worth a question: a node votes, refuses, proposes or concludes something.
    pub(super) fn is_eventful(self, position: usize) -> bool {
        let refuses = |step: &Step| {
            step.rules
                .iter()
                .filter_map(|(_, rule)| depiction(self.setup()).refusal(rule))
                .any(|refusal| refusal.denies())
        };
        self.promised(position).is_some()
            || self.votes_anew(position)
            || !self.proposals(position).is_empty()
            || self.result(position).is_some()
            || self.decides(position)
            || self.is_elected(position)
            || self.step(position).is_some_and(refuses)
    }
}

/// The value that a message is about.
pub(crate) fn value_of(packet: &Packet) -> Option<&Value> {
    match packet.message.content() {
        Content::Found(value) => value,
        _ => packet.message.proposal().map(|proposal| &proposal.value).or(packet.message.request()),
    }
}

/// The ballot and value of an accept.
pub(crate) fn proposal_of(packet: &Packet) -> Option<Proposal> {
    let ballot = packet.message.ballot().unwrap_or(Ballot::UNNUMBERED);
    Some(Proposal { ballot, value: value_of(packet)?.clone() })
}

/// The votes that a promise reports, in the order of their slots. Returns `None` if such promises carry no reports.
pub(crate) fn reports_of(packet: &Packet) -> Option<Vec<(Option<u32>, Proposal)>> {
    match packet.message.content() {
        Content::Report(_, vote) => Some(vote.into_iter().map(|vote| (None, vote.clone())).collect()),
        Content::Reports(_, votes) => {
            let vote = |(slot, ballot, value): (u32, Ballot, &Value)| {
                (Some(slot), Proposal { ballot, value: value.clone() })
            };
            Some(votes.into_iter().map(vote).collect())
        }
        _ => None,
    }
}
