//! Follows a value back: from a choice to its votes, from a vote to its proposal, and from there to a report or a request.

use super::Tracer;
use super::record::{Promise, proposal_of, value_of};
use super::reports::Reported;
use crate::narration::choice_text;
use crate::summary::names;
use protocol::{MessageKind, NodeId, NodeSet, Proposal, Value};
use sim::{Choice, Event};
use text::{Arg, say};

/// A value that has travelled further is traced only this far.
const HOPS_MAX: usize = 6;

impl<'a> Tracer<'a> {
    /// Explains the value that a step proposes or accepts in a slot.
    pub(super) fn value_in(&mut self, step: usize, slot: Option<u32>) {
        self.add(step);
        let proposals = self.record.proposals(step);
        if let Some((_, proposal)) = proposals.iter().find(|(packet, _)| packet.message.slot() == slot) {
            // The sentences about promises end with the proposal, and the one about a request does not.
            if self.record.counted_reports(step, slot, proposal).is_none() {
                self.say_rule(step);
            }
            return self.proposal(step, slot, proposal);
        }
        if let Some((vote, ballot)) = self.record.about_to_adopt(step) {
            return self.proposal(step, slot, &Proposal { ballot, value: vote.value.clone() });
        }
        let Some((accept, proposal)) =
            self.record.consumed(step).and_then(|packet| Some((packet, proposal_of(packet)?)))
        else {
            return self.step(step);
        };
        self.causes.slots.extend(slot);
        self.say_rule(step);
        if self.goes_to_origin() {
            self.proposal(self.record.sending(accept), accept.message.slot(), &proposal);
        }
    }

    /// Explains the choice that a step completes in a slot.
    pub(super) fn choice_in(&mut self, step: usize, slot: Option<u32>) {
        let mut choices = self.record.choices(step).take_while(|choice| choice.step as usize == step);
        match choices.find(|choice| choice.slot == slot) {
            Some(choice) => self.choice(choice),
            None => self.step(step),
        }
    }

    /// Adds the votes of a quorum.
    pub(super) fn choice(&mut self, choice: &Choice) {
        let Choice { slot, proposal, .. } = choice;
        self.say_with(|notation| choice_text(notation, choice));
        self.votes(choice.quorum, *slot, proposal, choice.step as usize);
        if self.goes_to_origin() {
            self.proposal_behind(choice.step as usize, *slot, proposal);
        }
    }

    pub(super) fn votes(&mut self, voters: NodeSet, slot: Option<u32>, proposal: &Proposal, until: usize) {
        self.causes.slots.extend(slot);
        for node in voters.iter() {
            if let Some(vote) = self.record.vote(node, slot, proposal, until) {
                self.add(vote);
            }
        }
    }

    /// Explains the proposal that a step has voted for.
    pub(super) fn proposal_behind(&mut self, vote: usize, slot: Option<u32>, proposal: &Proposal) {
        let is_accept = |packet: &&_| value_of(packet).is_some();
        let accept = self
            .record
            .consumed(vote)
            .filter(is_accept)
            .filter(|packet| packet.message.kind() == MessageKind::Accept);
        self.proposal(accept.map_or(vote, |accept| self.record.sending(accept)), slot, proposal);
    }

    /// Explains why a step sends a proposal.
    pub(super) fn proposal(&mut self, step: usize, slot: Option<u32>, proposal: &Proposal) {
        self.causes.steps.insert(step);
        self.causes.slots.extend(slot);
        let is_retransmission =
            matches!(self.record.step(step).map(|step| &step.event), Some(Event::Fire(..)));
        if is_retransmission
            && self.goes_to_origin()
            && let Some(first) = self.record.issuing(slot, proposal, step).filter(|&first| first < step)
        {
            self.add_wait(first, step);
            return self.proposal(first, slot, proposal);
        }
        match self.record.counted_reports(step, slot, proposal) {
            Some(promises) => self.pick_among(&promises, step, slot, proposal),
            None => self.provenance(step, &proposal.value),
        }
    }

    /// Explains a proposal by what the promises reported.
    fn pick_among(&mut self, promises: &[Promise<'a>], step: usize, slot: Option<u32>, proposal: &Proposal) {
        let Some(node) = self.record.node(step) else { return };
        let reports = self.record.reports(promises, slot);
        let mut args = vec![
            ("node", Arg::from(self.notation.node(node))),
            ("value", proposal.value.as_str().into()),
            ("slot", self.in_slot(slot)),
        ];
        let Some(highest) = reports.last() else {
            for &promise in promises {
                self.add_promise(promise, step);
            }
            let is_filler = self.record.setup().cluster().is_filler(&proposal.value);
            self.causes.is_surprising |= is_filler;
            args.push((
                "nodes",
                names(&self.notation, promises.iter().map(|promise| promise.from).collect()).into(),
            ));
            return self.say(if is_filler { "cause-no-op" } else { "cause-no-report" }, &args);
        };
        self.causes.is_surprising = true;
        let vote = self.report(highest, slot, step);
        // The other promises show that this report is the highest.
        for promise in promises {
            self.causes.background.insert(promise.counted);
            self.causes.background.extend(promise.packet.map(|packet| self.record.sending(packet)));
        }
        if highest.vote.value != proposal.value {
            self.say("cause-not-adopted", &args);
            if let Some(picked) = reports.iter().rfind(|report| report.vote.value == proposal.value) {
                self.report(picked, slot, step);
            }
            return;
        }
        let is_ahead = self.record.about_to_adopt(step).is_some();
        self.say(if is_ahead { "cause-must-adopt" } else { "cause-adopted" }, &args);
        if let Some(vote) = vote.filter(|_| self.goes_to_origin()) {
            self.origin(vote, slot, &proposal.value);
        }
    }

    /// Adds the thread from a vote through its promise to the step that uses it. Returns the vote's step.
    fn report(
        &mut self,
        Reported { promise, vote }: &Reported<'a>,
        slot: Option<u32>,
        user: usize,
    ) -> Option<usize> {
        let promising = self.add_promise(*promise, user);
        let args = [
            ("node", Arg::from(self.notation.node(promise.from))),
            ("value", vote.value.as_str().into()),
            ("ballot", self.notation.ballot(vote.ballot).into()),
            ("slot", self.in_slot(slot)),
        ];
        self.say(if promise.packet.is_some() { "cause-reported" } else { "cause-own-vote" }, &args);
        let voting = self.record.vote(promise.from, slot, vote, promising)?;
        self.add_wait(voting, promising);
        Some(voting)
    }

    /// Adds the thread from a promise to the step that uses it. Returns the step that made the promise.
    pub(super) fn add_promise(&mut self, promise: Promise<'a>, user: usize) -> usize {
        self.add_wait(promise.counted, user);
        self.record.making(promise)
    }

    /// Adds the first proposal of an adopted value, if that is older than the reported vote's.
    fn origin(&mut self, vote: usize, slot: Option<u32>, value: &Value) {
        let proposes_it = |step: &usize| {
            let mut proposals = self.record.proposals(*step).into_iter();
            proposals.any(|(packet, proposal)| packet.message.slot() == slot && proposal.value == *value)
        };
        let Some((first, node)) =
            (1..=vote).find(proposes_it).and_then(|first| Some((first, self.record.node(first)?)))
        else {
            return;
        };
        if self.causes.steps.insert(first) {
            self.say(
                "cause-first-proposed",
                &[("node", self.notation.node(node).into()), ("value", value.as_str().into())],
            );
        }
    }

    /// Follows a value from node to node, back to its request. The direct cause is the first hop.
    pub(super) fn provenance(&mut self, mut step: usize, value: &Value) {
        for _ in 0..if self.goes_to_origin() { HOPS_MAX } else { 1 } {
            let Some(node) = self.record.node(step) else { return };
            let Some(source) = self.record.latest_at(node, step, |earlier| self.brings(earlier, node, value))
            else {
                return;
            };
            self.add_wait(source, step);
            let Some(packet) = self.record.consumed(source) else {
                let args = [("node", self.notation.node(node).into()), ("value", value.as_str().into())];
                return self.say("cause-requested", &args);
            };
            step = self.record.sending(packet);
        }
    }

    /// Whether a step gives its node a value, in a request or from another node.
    fn brings(&self, position: usize, node: NodeId, value: &Value) -> bool {
        let Some(step) = self.record.step(position) else { return false };
        match (&step.event, step.consumed.as_deref()) {
            (Event::Request(_, requested), _) if requested == value => true,
            // A reply only hands back what the node has sent.
            (_, Some(packet)) => {
                let is_reply = packet.message.kind() == MessageKind::Accepted
                    || packet.message.kind() == MessageKind::Reply;
                !is_reply && packet.from != node && value_of(packet) == Some(value)
            }
            (Event::Fire(..), None) => false,
            _ => self.record.sent(position).any(|packet| {
                packet.message.kind() == MessageKind::Request && value_of(packet) == Some(value)
            }),
        }
    }

    /// Returns " in slot 2", or nothing.
    pub(super) fn in_slot(&self, slot: Option<u32>) -> Arg {
        let words = slot.filter(|_| self.goes_to_origin()).map(|slot| self.notation.slot(slot));
        words.map_or_default(|slot| format!(" {}", say("cause-in-slot", &[("slot", slot.into())]))).into()
    }
}
