//! The causes of a violation: the two sides that contradict each other.

use super::Tracer;
use super::fault::weak_point;
use crate::View;
use crate::narration::{operation_of, operation_text};
use crate::panels::safety::reason;
use check::{Verdict, first_violation, judge};
use protocol::store::Operation;
use protocol::{Ballot, Fact, NodeId, Observation, Proposal, Sequence, Value};
use sim::{Call, NumberBreach};

impl Tracer<'_> {
    pub(super) fn violation(&mut self) {
        let history = self.record.history;
        let Some(property) = first_violation(history.world()) else { return };
        let verdict = judge(property, history.world());
        self.causes.is_surprising = true;
        self.say_with(|notation| reason(&View::of(history, notation.terms), property, &verdict));
        let statement = std::mem::take(&mut self.sentences);
        self.sides(&verdict);
        let details = std::mem::replace(&mut self.sentences, statement);
        self.faults();
        for detail in details {
            self.say_with(|_| detail);
        }
        if let Some(&last) = self.causes.steps.last().filter(|_| self.sentences.len() == 1) {
            self.say_rule(last);
        }
    }

    fn sides(&mut self, verdict: &Verdict) {
        let history = self.record.history;
        let now = history.position();
        match verdict {
            Verdict::TwoChosen(first, second) => self.rivals(None, first, second),
            Verdict::Replaced(first, second) => self.rivals(None, &first.proposal, &second.proposal),
            Verdict::SlotBroken(breach) => self.rivals(Some(breach.slot), &breach.chosen, &breach.accepted),
            Verdict::TwoValues(NumberBreach { slot, proposal, other }) => self.rivals(*slot, proposal, other),
            Verdict::Unsafe(NumberBreach { slot, proposal, other }) => self.rivals(*slot, other, proposal),
            &Verdict::PromiseBroken(node, promised, accepted) => {
                self.broken_promise(node, promised, accepted);
            }
            Verdict::LearnedUnchosen(node, value) => self.executions(*node, value, 1),
            Verdict::NeverProposed(value) => {
                let votes_for_it =
                    |&step: &usize| self.record.report(step).votes().any(|(_, vote)| vote.value == *value);
                let vote = (1..=now).find(votes_for_it);
                self.add_all(vote);
            }
            Verdict::Split(first, second) => {
                for decision in [second, first] {
                    self.add(decision.step as usize);
                    self.decision(decision.step as usize, decision.node);
                }
            }
            Verdict::CommitWithoutYes(decision, missing) => {
                self.add(decision.step as usize);
                let vote = history.world().ledger().votes.iter().find(|vote| vote.node == *missing);
                self.add_all(vote.map(|vote| vote.step as usize));
            }
            Verdict::NoPrefix((first, one), (second, other)) => {
                self.divergence([(*one, first), (*other, second)]);
            }
            &Verdict::Diverged(one, other, _) => {
                let state = |node| Some((node, history.world().node(node).executed()?));
                if let Some(sides) = state(one).zip(state(other)) {
                    self.divergence(sides.into());
                }
            }
            Verdict::NoOrder(index) => self.impossible_result(*index),
            Verdict::ExecutedTwice(node, value) => self.executions(*node, value, 2),
            Verdict::Violated(facts) => self.named_by(facts),
            _ => {}
        }
        if self.causes.steps.is_empty() {
            self.add(now);
        }
    }

    /// Adds the votes for two proposals that conflict, and the reason for the second one's value.
    fn rivals(&mut self, slot: Option<u32>, first: &Proposal, second: &Proposal) {
        let record = self.record;
        let now = record.history.position();
        for proposal in [first, second] {
            let choice = record
                .choices(now)
                .find(|choice| choice.slot == slot && record.is_same(&choice.proposal, proposal));
            let voters = choice.map_or_else(|| record.setup().nodes().collect(), |choice| choice.quorum);
            self.votes(voters, slot, proposal, choice.map_or(now, |choice| choice.step as usize));
        }
        self.weak_point = weak_point(record, slot, [first, second]);
        let issuing = |proposal| record.issuing(slot, proposal, now);
        self.causes.steps.extend(issuing(first));
        match (issuing(second), (1..=now).find(|&step| record.casts(step, slot, second))) {
            (Some(step), _) => self.proposal(step, slot, second),
            (None, Some(vote)) => self.proposal_behind(vote, slot, second),
            (None, None) => {}
        }
    }

    fn broken_promise(&mut self, node: NodeId, promised: Ballot, accepted: Ballot) {
        let record = self.record;
        let now = record.history.position();
        let votes_in = |step, ballot| {
            record.report(step).votes().any(|(_, vote)| record.is_same_ballot(vote.ballot, ballot))
        };
        let Some(vote) = record.latest_at(node, now, |step| votes_in(step, accepted)) else { return };
        self.add(vote);
        let binds = |step| {
            record.promised(step).is_some_and(|other| record.is_same_ballot(other, promised))
                || votes_in(step, promised)
        };
        if let Some(promise) = record.latest_at(node, vote, binds) {
            self.add_wait(promise, vote);
        }
    }

    /// Adds the last steps in which a node learned or executed a value.
    fn executions(&mut self, node: NodeId, value: &Value, count: usize) {
        let record = self.record;
        let mut until = record.history.position();
        for _ in 0..count {
            let Some(step) = self.execution(node, value, until) else { return };
            self.add(step);
            if let Some((slot, _)) = record.result(step) {
                self.result(step, node, slot, value);
            }
            until = step - 1;
        }
    }

    /// One step may execute several commands, and its result is only the last.
    fn execution(&self, node: NodeId, value: &Value, until: usize) -> Option<usize> {
        let record = self.record;
        let is_learned = |observation: &Observation| matches!(observation, Observation::LearnedIn(_, other) if other == value);
        record.latest_at(node, until, |step| {
            record.report(step).observations.iter().any(is_learned)
                || record.result(step).is_some_and(|(_, other)| other == *value)
        })
    }

    /// Adds the steps in which two states first differed. A client's state is the one that a server sent it.
    fn divergence(&mut self, sides: [(NodeId, &Sequence); 2]) {
        let record = self.record;
        let now = record.history.position();
        let [first, second] = sides.map(|(_, state)| state.values());
        let Some((one, other)) = first.into_iter().zip(second).find(|(one, other)| one != other) else {
            return;
        };
        for ((node, state), command) in sides.into_iter().zip([one, other]) {
            let saw = Observation::Saw(state.clone());
            let sight = record.latest_at(node, now, |step| record.report(step).observations.contains(&saw));
            let reply = sight.and_then(|step| record.consumed(step));
            self.add_all(sight);
            let server = reply.map_or(node, |reply| reply.from);
            if let Some(step) = self.execution(server, command, sight.unwrap_or(now)) {
                self.add(step);
                if let Some(reply) = reply {
                    self.add_wait(step, record.sending(reply));
                }
                self.say_rule(step);
                if let Some((Some(slot), _)) = record.result(step) {
                    self.silently(|tracer| tracer.result(step, server, Some(slot), command));
                }
            }
        }
    }

    /// Adds an operation whose result fits no order, and the last other one that ended before it began.
    fn impossible_result(&mut self, index: usize) {
        let calls = &self.record.history.world().ledger().calls;
        let Some(call) = calls.get(index) else { return };
        let end = |call: &Call| call.answer.as_ref().map(|(_, step)| *step as usize);
        let before = calls.iter().filter(|other| end(other).is_some_and(|end| end < call.asked as usize));
        let is_read =
            |call: &Call| matches!(operation_of(self.record.setup(), &call.command), Operation::Get(_));
        // A read changes nothing, so it matters only if there is no write to blame.
        let earlier = before.max_by_key(|other| (!is_read(other), end(other)));
        for call in earlier.into_iter().chain([call]) {
            self.causes.steps.insert(call.asked as usize);
            self.add_all(end(call));
        }
        if let Some(earlier) = earlier {
            let setup = self.record.setup();
            let args = [
                ("client", self.notation.node(earlier.client).into()),
                ("earlier", operation_text(setup, &earlier.command).into()),
                ("command", operation_text(setup, &call.command).into()),
            ];
            self.say("cause-ended-before", &args);
            let now = self.record.history.position();
            if let Some(choice) =
                self.record.choices(now).find(|choice| choice.proposal.value == earlier.command)
            {
                self.votes(choice.quorum, choice.slot, &choice.proposal, choice.step as usize);
            }
        }
    }

    /// Adds the elections, entries and executions that the description of a violation names.
    fn named_by(&mut self, facts: &[(&str, Fact)]) {
        let record = self.record;
        let now = record.history.position();
        let nodes =
            facts.iter().filter_map(|(_, fact)| if let Fact::Node(node) = fact { Some(*node) } else { None });
        let values: Vec<&Value> = facts
            .iter()
            .filter_map(|(_, fact)| if let Fact::Value(value) = fact { Some(value) } else { None })
            .collect();
        let count = |name| {
            facts.iter().find_map(|(other, fact)| match fact {
                Fact::Count(count) if *other == name => Some(*count),
                _ => None,
            })
        };
        for (side, node) in nodes.enumerate() {
            let is_in_term = |step| record.ballot_won(step).map(|ballot| ballot.round) == count("term");
            let election = record.latest_at(node, now, |step| record.is_elected(step) && is_in_term(step));
            let execution = || self.execution(node, values.get(side)?, now);
            match election
                .or_else(execution)
                .or_else(|| record.latest_at(node, now, |step| record.votes_anew(step)))
            {
                Some(step) if election.is_some() => self.election(step, node),
                Some(step) => self.add(step),
                None => {}
            }
        }
        for value in values {
            let voters =
                record.setup().nodes().filter_map(|node| record.latest_vote(node, count("index"), now));
            let stores_it = |step| record.stored(step).is_some_and(|(_, other)| other == *value);
            let stores = record.setup().nodes().filter_map(|node| record.latest_at(node, now, stores_it));
            let steps: Vec<usize> =
                stores.chain(voters.filter(|(_, vote)| vote.value == *value).map(|(step, _)| step)).collect();
            self.causes.steps.extend(steps.into_iter().filter(|&step| record.votes_anew(step)));
        }
    }
}
