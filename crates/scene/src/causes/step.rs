//! The causes of each kind of step.

use super::Tracer;
use super::record::{reports_of, value_of};
use crate::View;
use crate::narration::description;
use crate::protocols::{Achievement, achievements, depiction};
use crate::stage::refusals::{Ground, ground};
use crate::summary::names;
use protocol::{Ballot, Bug, MessageKind, NodeId, NodeSet, Role, Value};
use sim::{Choice, Event, Notice, Packet};

/// One step can propose or choose many slots, and a promise can report many. The causes are those of the last few.
const SLOTS_MAX: usize = 2;

impl<'a> Tracer<'a> {
    /// Adds the causes of everything that happens in a step.
    pub(super) fn all_of_step(&mut self, step: usize) {
        if step == 0 {
            return;
        }
        self.step(step);
        for (packet, proposal) in self.record.proposals(step).iter().rev().take(SLOTS_MAX) {
            self.proposal(step, packet.message.slot(), proposal);
        }
        let choices = self.record.choices(step).take_while(|choice| choice.step as usize == step);
        for choice in choices.take(SLOTS_MAX) {
            self.choice(choice);
        }
    }

    /// Explains the most telling thing that happens in a step.
    pub(super) fn step(&mut self, step: usize) {
        self.add(step);
        let record = self.record;
        let Some(node) = record.node(step) else { return self.network_step(step) };
        let consumed = record.consumed(step);
        if let Some(ground) = record.step(step).and_then(|taken| ground(record.setup(), taken)) {
            self.refusal(step, node, ground);
        } else if let Some((slot, value)) = record.result(step) {
            self.result(step, node, slot, &value);
        } else if self.answers_read(step) && record.result(step).is_none() {
            self.say_rule(step);
            self.support(step, node);
            self.what_it_sends(step, node);
        } else if record.is_elected(step) {
            self.election(step, node);
        } else if record.decides(step) {
            self.decision(step, node);
        } else if let Some((packet, _)) = record.proposals(step).pop() {
            self.value_in(step, packet.message.slot());
        } else if let Some(accept) = consumed.filter(|packet| is_proposal(packet)) {
            self.value_in(step, accept.message.slot());
        } else if let Some(reply) = consumed.filter(|packet| is_reply(packet)) {
            self.reply(step, reply);
        } else {
            self.say_rule(step);
            self.what_it_sends(step, node);
        }
        if self.sentences.is_empty() {
            self.say_rule(step);
        }
    }

    /// Says what the step's main rule is.
    pub(super) fn say_rule(&mut self, step: usize) {
        let history = self.record.history;
        let Some(taken) = self.record.step(step) else { return };
        // The rule says only that a reply is counted, and not why it should not be.
        if let Some(&bug) = self.record.report(step).bugs.iter().find(|bug| is_miscount(**bug)) {
            return self.say_bug(step, bug);
        }
        let protocol = depiction(self.record.setup());
        let refusal = taken
            .rules
            .iter()
            .find(|(_, rule)| protocol.refusal(rule).is_some_and(|refusal| refusal.denies()));
        let main = || taken.rules.iter().rfind(|(_, rule)| !protocol.is_aftereffect(rule));
        match refusal.or_else(main).or(taken.rules.last()) {
            Some((node, rule)) => self.say_with(|notation| notation.rule(*node, rule)),
            None => self.say_with(|notation| {
                description(&View::at(history, history.line()[step], notation.terms))
                    .trim_end_matches('.')
                    .to_owned()
            }),
        }
    }

    /// A message that reaches a node while it is down is lost because of the crash.
    fn network_step(&mut self, step: usize) {
        self.say_rule(step);
        let record = self.record;
        let Some(taken) = record.step(step).filter(|taken| taken.notice == Some(Notice::LostAtCrashedNode))
        else {
            return;
        };
        let Some(packet) = &taken.consumed else { return };
        let is_crash =
            |earlier| record.step(earlier).is_some_and(|earlier| earlier.event == Event::Crash(packet.to));
        self.causes.steps.extend(record.latest(step, is_crash));
    }

    fn refusal(&mut self, step: usize, node: NodeId, ground: Ground) {
        let record = self.record;
        let slot = record.consumed(step).and_then(|packet| packet.message.slot());
        let earlier = match ground {
            Ground::Ballot(ballot) => self.first_in_ballot(node, step, |other| other == ballot),
            Ground::Term(term) => self.first_in_ballot(node, step, |other| other.round == term),
            Ground::Promise => record.latest_at(node, step - 1, |earlier| record.promised(earlier).is_some()),
            Ground::Vote => record.latest_vote(node, slot, step - 1).map(|(vote, _)| vote),
            Ground::Log => record.latest_at(node, step - 1, |earlier| record.votes_anew(earlier)),
            Ground::Grant => {
                record.history.at(step).world.lease_timer(node).map(|timer| timer.set_at as usize)
            }
            Ground::Other => None,
        };
        self.causes.is_surprising = true;
        let promise = earlier.and_then(|earlier| record.promised(earlier));
        match (ground, promise, record.consumed(step)) {
            (Ground::Ballot(_), Some(ballot), Some(packet)) => self.say_with(|notation| {
                let args = [
                    ("node", notation.node(node).into()),
                    ("ballot", notation.ballot(ballot).into()),
                    ("message", notation.describe(&packet.message).into()),
                    ("from", notation.node(packet.from).into()),
                ];
                notation.say("cause-promised", &args)
            }),
            _ => self.say_rule(step),
        }
        if let Some(earlier) = earlier {
            self.add_wait(earlier, step);
        }
    }

    /// The step in which a node promised a ballot, or else the one in which it first heard of it.
    fn first_in_ballot(
        &self,
        node: NodeId,
        until: usize,
        is_meant: impl Fn(Ballot) -> bool,
    ) -> Option<usize> {
        let record = self.record;
        let hears = |&step: &usize| {
            let ballot = || record.consumed(step)?.message.ballot();
            record.node(step) == Some(node) && ballot().is_some_and(&is_meant)
        };
        let promise = record.latest_at(node, until - 1, |step| record.promised(step).is_some_and(&is_meant));
        promise.or_else(|| (1..until).find(hears))
    }

    /// A node learns or executes a value because a quorum has voted for it, or else on some message's word.
    pub(super) fn result(&mut self, step: usize, node: NodeId, slot: Option<u32>, value: &Value) {
        let record = self.record;
        self.say_rule(step);
        self.causes.slots.extend(slot);
        let is_its =
            |choice: &&Choice| choice.proposal.value == *value && (slot.is_none() || choice.slot == slot);
        // A later ballot may have chosen the value again, and the message then says which one is meant.
        let ballot = record.consumed(step).and_then(|packet| packet.message.ballot());
        let named = record
            .choices(step)
            .filter(is_its)
            .find(|choice| ballot.is_none_or(|ballot| record.is_same_ballot(ballot, choice.proposal.ballot)));
        if let Some(choice) = named.or_else(|| record.choices(step).find(is_its)) {
            return self.choice(choice);
        }
        let votes = record.setup().nodes().filter_map(|voter| record.latest_vote(voter, slot, step));
        let votes: Vec<usize> =
            votes.filter(|(_, vote)| vote.value == *value).map(|(vote, _)| vote).collect();
        if record.setup().quorums().is_some() && (slot.is_some() || record.setup().first_slot().is_none()) {
            let args = [("value", value.as_str().into()), ("slot", self.in_slot(slot))];
            self.say("cause-unchosen", &args);
            self.causes.is_surprising = true;
            self.add_all(votes);
        } else if record.setup().role(node) != Role::Client {
            self.provenance(step, value);
        }
    }

    pub(super) fn election(&mut self, step: usize, node: NodeId) {
        self.say_rule(step);
        let Some(ballot) = self.record.ballot_won(step) else { return };
        let promises = self.record.promises(node, ballot, step);
        for &promise in &promises {
            self.add_promise(promise, step);
        }
        let nodes: NodeSet = promises.iter().map(|promise| promise.from).collect();
        if !nodes.is_empty() {
            self.say("cause-elected", &[("nodes", names(&self.notation, nodes).into())]);
        }
    }

    /// A node decides a transaction on another's order, or on the answers to its last question.
    pub(super) fn decision(&mut self, step: usize, node: NodeId) {
        self.say_rule(step);
        let record = self.record;
        if let Some(order) = record.consumed(step).filter(|packet| !packet.message.kind().is_answer()) {
            let sending = record.sending(order);
            if self.goes_to_origin() && record.decides(sending) {
                self.decision(sending, order.from);
            }
            return;
        }
        self.answers(step, node);
    }

    /// Adds the answers that a node has received since it last asked something.
    fn answers(&mut self, step: usize, node: NodeId) {
        let record = self.record;
        let asks = |earlier| record.sent(earlier).any(|packet| !packet.message.kind().is_answer());
        let asking = record.latest_at(node, step - 1, asks).unwrap_or(step);
        for earlier in (asking + 1..=step).filter(|&earlier| record.node(earlier) == Some(node)) {
            if record.consumed(earlier).is_some_and(|packet| packet.message.kind().is_answer()) {
                self.add_wait(earlier, step);
            }
        }
    }

    fn answers_read(&self, step: usize) -> bool {
        let is_read = |achievement| matches!(achievement, Achievement::AnswersRead { .. });
        self.record.step(step).is_some_and(|taken| achievements(self.record.setup(), taken).any(is_read))
    }

    /// Adds the confirmations or grants that a leader has received since it last asked for any.
    fn support(&mut self, step: usize, node: NodeId) {
        let record = self.record;
        let is_about_reads = |packet: &Packet| packet.message.read_round().is_some();
        let Some(asking) = record.latest_at(node, step, |earlier| record.sent(earlier).any(is_about_reads))
        else {
            return;
        };
        self.add(asking);
        for earlier in (asking + 1..=step).filter(|&earlier| record.node(earlier) == Some(node)) {
            if record.consumed(earlier).is_some_and(is_about_reads) {
                self.add_wait(earlier, step);
            }
        }
    }

    /// A reply is explained by the step that sent it.
    fn reply(&mut self, step: usize, reply: &'a Packet) {
        let sending = self.record.sending(reply);
        if reply.message.kind() == MessageKind::Accepted && !self.goes_to_origin() || sending == 0 {
            return;
        }
        if self.record.report(sending).bugs.contains(&Bug::ReadsLocally) {
            self.causes.is_surprising = true;
        }
        self.say_rule(step);
        self.step(sending);
    }

    /// Explains the promise or the reply to a client that a step sends.
    fn what_it_sends(&mut self, step: usize, node: NodeId) {
        let record = self.record;
        for packet in record.sent(step) {
            for (slot, vote) in reports_of(packet).unwrap_or_default().iter().rev().take(SLOTS_MAX) {
                if let Some(voting) = record.vote(node, *slot, vote, step) {
                    self.causes.slots.extend(*slot);
                    self.add_wait(voting, step);
                }
            }
        }
        let reply = record.sent(step).find(|packet| packet.message.kind() == MessageKind::Reply);
        let Some(command) = reply.and_then(value_of) else { return };
        let executes_it = |earlier| record.result(earlier).is_some_and(|(_, value)| value == *command);
        let is_local = record.report(step).bugs.contains(&Bug::ReadsLocally) || self.answers_read(step);
        // A read without the log answers from whatever the server executed last.
        let execution = record.latest_at(node, step, |earlier| {
            if is_local { record.result(earlier).is_some() } else { executes_it(earlier) }
        });
        let Some(execution) = execution else { return };
        self.causes.steps.insert(execution);
        self.causes.waits.insert((execution, step));
        if self.goes_to_origin() {
            self.step(execution);
        }
    }
}

fn is_miscount(bug: Bug) -> bool {
    use Bug::{CountsOtherPromise, CountsOtherVote, CountsPromiseTwice, CountsVoteTwice};
    matches!(bug, CountsPromiseTwice(_) | CountsVoteTwice(_) | CountsOtherPromise(_) | CountsOtherVote(_))
}

fn is_proposal(packet: &Packet) -> bool {
    packet.message.kind() == MessageKind::Accept && value_of(packet).is_some()
}

fn is_reply(packet: &Packet) -> bool {
    packet.message.kind().is_answer() || packet.message.kind() == MessageKind::Reply
}
