//! A leader: its proposals, its scout and its commanders (paper, figures 6 and 7).

use super::acceptor::SHOWN_MAX;
use super::election::Rival;
use super::garbage::ReplicaProgress;
use super::{
    Answers, Command, Commander, Config, Context, ElectionPolicy, Guard, Logged, Message, Out, Pvalues, Rule,
    Scout, field,
};
use crate::synod::Adoption;
use crate::{
    Act, Ballot, Bug, Count, Field, FieldKey, FieldValue, LearnEntry, Map, NodeId, NodeSet, Observation,
    Phase, SlotEntry, Timer,
};

/// A leader with its scout and its commanders.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leader {
    /// `active`: whether the leader is elected and has not been preempted since.
    pub is_active: bool,
    /// `ballot_num`: the leader's current ballot.
    pub ballot: Ballot,
    /// Whether a scout has been started with `ballot`.
    pub is_ballot_used: bool,
    /// The higher ballot that preempted the leader. Cleared when phase 1 starts again.
    pub seen: Option<Ballot>,
    /// `proposals`: the proposed command for each slot.
    pub proposals: Logged<Proposal>,
    /// The running scout, if any.
    pub scout: Option<Scout>,
    /// The running commanders, by slot.
    pub commanders: Map<u32, Commander>,
    /// The backoff state after a preemption.
    pub rival: Rival,
    /// The replicas' execution progress, for garbage collection.
    pub progress: ReplicaProgress,
    /// Whether the retransmission timer is set.
    pub retransmits: bool,
}

/// A command that a leader proposes for a slot.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposal {
    /// The proposed command.
    pub command: Command,
    /// Whether one of the leader's commanders has reached a quorum for the command.
    pub is_decided: bool,
}

impl Leader {
    pub(super) fn start(me: NodeId) -> Self {
        Leader {
            is_active: false,
            ballot: Ballot { round: 0, proposer: me },
            is_ballot_used: false,
            seen: None,
            proposals: Logged::default(),
            scout: None,
            commanders: Map::default(),
            rival: Rival::default(),
            progress: ReplicaProgress::default(),
            retransmits: false,
        }
    }

    pub(super) fn acts(&self, ctx: Context<'_>) -> Vec<Act> {
        let is_needed = !ctx.config.elects_per_slot || self.undecided().next().is_some();
        let runs = is_needed && !self.is_active && self.scout.is_none();
        runs.then(|| Act::Prepare { round: self.next_ballot(ctx).round }).into_iter().collect()
    }

    /// Returns the ballot for the next phase 1. This is the current ballot, unless it has been used or preempted.
    pub(super) fn next_ballot(&self, ctx: Context<'_>) -> Ballot {
        let is_free = !self.is_ballot_used && self.seen.is_none_or(|seen| seen < self.ballot);
        let above = self.seen.map_or(self.ballot, |seen| seen.max(self.ballot));
        if is_free { self.ballot } else { Config::ballot_above(ctx.me, above) }
    }

    pub(super) fn phase(&self) -> Phase {
        match (&self.scout, self.is_active) {
            (Some(_), _) => Phase::Preparing,
            (None, true) => Phase::Accepting,
            _ if self.is_waiting() => Phase::Preparing,
            _ => Phase::Idle,
        }
    }

    pub(super) fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        match message {
            Message::Propose(slot, command) => self.on_propose(ctx, from, *slot, command, out),
            Message::P1b(ballot, accepted, collected) => {
                self.on_p1b(ctx, from, *ballot, accepted, *collected, out);
            }
            // This reply is for a commander of an earlier ballot, which has exited.
            Message::P2b(_, slot, asked) if *asked != self.ballot => {
                out.rule(Rule::CommanderGone { from, slot: *slot });
            }
            Message::P2b(ballot, slot, _) => self.on_p2b(ctx, from, *ballot, *slot, out),
            // Section 3: a leader answers pings.
            Message::Ping => {
                out.rule(Rule::AnswerPing { from });
                out.send(from, Message::Pong);
            }
            Message::Pong => self.on_pong(from, out),
            Message::Executed(slot) => self.on_executed(ctx, from, *slot, out),
            _ => {}
        }
        self.update_timer(out);
    }

    pub(super) fn on_timer(&mut self, ctx: Context<'_>, timer: Timer, out: &mut Out) {
        match timer {
            Timer::Retransmit => {
                self.retransmits = false;
                self.retransmit(ctx, out);
            }
            Timer::Detector => self.run(ctx, out),
            Timer::Heartbeat => self.on_tick(ctx, out),
            _ => {}
        }
        self.update_timer(out);
    }

    /// Starts phase 1 by spawning a scout with the next ballot (figures 6 and 7).
    pub(super) fn run(&mut self, ctx: Context<'_>, out: &mut Out) {
        if self.is_active || self.scout.is_some() {
            return;
        }
        self.ballot = self.next_ballot(ctx);
        self.is_ballot_used = true;
        self.seen = None;
        self.stop_waiting(out);
        if ctx.config.keeps.leader_ballot {
            out.write();
        }
        self.scout = Some(Scout::default());
        out.rule(Rule::Run { ballot: self.ballot });
        out.broadcast(ctx.config.acceptors_of(ctx.me), &Message::P1a(self.ballot));
        self.update_timer(out);
    }

    /// Figure 7, `propose`: only the first proposal for a slot counts, so a ballot has one command per slot.
    fn on_propose(&mut self, ctx: Context<'_>, from: NodeId, slot: u32, command: &Command, out: &mut Out) {
        if slot < self.progress.collected {
            return out.rule(Rule::KnowCollected { slot });
        }
        match self.proposals.get(slot) {
            // Our addition: the decision may have been lost.
            Some(known) if known.is_decided => {
                out.rule(Rule::TellDecided { slot, command: known.command.value.clone() });
                out.send(from, Message::Decision(slot, known.command.clone()));
            }
            Some(known) if known.command == *command => {
                out.rule(Rule::KnowProposal { slot, command: command.value.clone() });
            }
            Some(known) => {
                let command = command.value.clone();
                let holds = known.command.value.clone();
                out.rule(Rule::SlotTaken { slot, command, holds });
            }
            None => {
                self.proposals.set(slot, Proposal { command: command.clone(), is_decided: false });
                let command = command.value.clone();
                if self.is_active && !ctx.config.elects_per_slot {
                    out.rule(Rule::Command { slot, command });
                    self.send_commander(ctx, slot, out);
                } else {
                    out.rule(Rule::NoteProposal { slot, command });
                    self.run_for_slot(ctx, out);
                }
            }
        }
    }

    /// Starts phase 1 for the next undecided slot, if every slot has its own election.
    pub(super) fn run_for_slot(&mut self, ctx: Context<'_>, out: &mut Out) {
        let is_idle = !self.is_active && self.scout.is_none() && !self.is_waiting() && self.seen.is_none();
        if ctx.config.elects_per_slot && is_idle && self.undecided().next().is_some() {
            self.run(ctx, out);
        }
    }

    /// The slots of the proposals not known to be decided.
    fn undecided(&self) -> impl Iterator<Item = u32> {
        self.proposals.iter().filter(|(_, proposal)| !proposal.is_decided).map(|(slot, _)| slot)
    }

    /// Figure 7, `spawn(Commander)`: starts phase 2 for a slot.
    fn send_commander(&mut self, ctx: Context<'_>, slot: u32, out: &mut Out) {
        let Some(proposal) = self.proposals.get(slot) else { return };
        let message = Message::P2a(self.ballot, slot, proposal.command.clone());
        let value = proposal.command.value.clone();
        out.observe(Observation::Issued(Some(slot), crate::Proposal { ballot: self.ballot, value }));
        self.commanders.insert(slot, Commander::default());
        out.broadcast(ctx.config.acceptors_of(ctx.me), &message);
    }

    /// Figure 6, `p1b`: the scout waits for a majority, unless a higher ballot preempts it.
    fn on_p1b(
        &mut self,
        ctx: Context<'_>,
        from: NodeId,
        ballot: Ballot,
        accepted: &Pvalues,
        collected: u32,
        out: &mut Out,
    ) {
        // A reply with a lower ballot promises nothing about this one.
        let Some(scout) = self.scout.as_mut().filter(|_| ballot >= self.ballot) else {
            return out.rule(Rule::ScoutGone { from });
        };
        if ballot > self.ballot {
            self.scout = None;
            return self.preempt(ctx, ballot, true, out);
        }
        scout.heard.insert(from);
        scout.collected = scout.collected.max(collected);
        scout.record_promise(from, accepted, ctx.config, out);
        let need = if ctx.config.waits { ctx.config.promise_quorum() } else { 1 };
        let have = scout.heard.len();
        out.rule(Rule::CountAdoption { from, have, need });
        if have >= need {
            if have < ctx.config.promise_quorum() {
                out.bug(Bug::ProposesEarly);
            }
            self.adopted(ctx, out);
        }
    }

    /// Handles `adopted`: a majority has adopted the leader's ballot (figure 7).
    fn adopted(&mut self, ctx: Context<'_>, out: &mut Out) {
        let Some(scout) = self.scout.take() else { return };
        self.is_active = true;
        out.observe(Observation::Led(self.ballot, scout.heard));
        out.rule(Rule::Adopted { ballot: self.ballot });
        self.progress.collected = self.progress.collected.max(scout.collected);
        self.proposals.forget_below(self.progress.collected);
        // `pmax`: if a lower ballot can have chosen a command, it is the one reported with the highest
        // ballot.
        for (slot, vote) in scout.pvalues.iter().filter(|(slot, _)| *slot >= self.progress.collected) {
            let known = self.proposals.get(slot);
            let is_kept = |known: &Proposal| known.is_decided || ctx.config.adoption == Adoption::Own;
            if known.is_none_or(|known| known.command != vote.command && !is_kept(known)) {
                self.proposals.set(slot, Proposal { command: vote.command.clone(), is_decided: false });
                out.rule(Rule::TakeOverPvalue { slot, command: vote.command.value.clone() });
            } else if known.is_some_and(|known| known.command != vote.command && !known.is_decided) {
                out.bug(Bug::IgnoresReport);
            }
        }
        if ctx.config.fills_gaps {
            // No acceptor of the quorum voted in these slots, so any command is safe (Paxos Made Simple §3).
            for slot in self.progress.collected.max(ctx.config.first_slot)..scout.pvalues.end() {
                if self.proposals.get(slot).is_none() {
                    self.proposals.set(slot, Proposal { command: Command::nothing(), is_decided: false });
                }
            }
        }
        if ctx.config.elects_per_slot && self.undecided().next().is_none() {
            // With no undecided slot, a per-slot term ends as soon as it is won.
            self.is_active = false;
        }
        let slots = if ctx.config.elects_per_slot { 1 } else { usize::MAX };
        for slot in self.undecided().take(slots).collect::<Vec<_>>() {
            let Some(proposal) = self.proposals.get(slot) else { continue };
            let heard = scout.reporters_of(slot, &proposal.command);
            out.rule(Rule::Command { slot, command: proposal.command.value.clone() });
            self.send_commander(ctx, slot, out);
            if !heard.is_empty() {
                let have = heard.len();
                let need = ctx.config.accept_quorum();
                let reported = scout.pvalues.get(slot).map_or(self.ballot, |vote| vote.ballot);
                out.bug(Bug::CountsOtherVote(reported));
                out.rule(Rule::CountEqual { slot, have, need });
                self.count(ctx, slot, Commander { heard }, out);
            }
        }
    }

    /// The paper's commander, `p2b`: waits for a majority. Only a reply with its own ballot shows a vote, and
    /// a higher ballot preempts it.
    fn on_p2b(&mut self, ctx: Context<'_>, from: NodeId, ballot: Ballot, slot: u32, out: &mut Out) {
        let counts = ballot == self.ballot || (ctx.config.answers == Answers::Any && ballot > self.ballot);
        let Some(mut commander) = self.commanders.get(&slot).copied() else {
            return out.rule(Rule::CommanderGone { from, slot });
        };
        if ballot < self.ballot {
            return out.rule(Rule::LowerP2b { from, slot, ballot });
        }
        if !counts {
            return self.preempt(ctx, ballot, false, out);
        }
        if ballot != self.ballot {
            out.bug(Bug::CountsOtherVote(ballot));
        }
        commander.heard.insert(from);
        let have = commander.heard.len();
        let need = ctx.config.accept_quorum();
        out.rule(Rule::CountAcceptance { from, slot, have, need });
        self.count(ctx, slot, commander, out);
    }

    /// Decides a slot if its commander has a quorum. Otherwise the commander keeps waiting.
    fn count(&mut self, ctx: Context<'_>, slot: u32, commander: Commander, out: &mut Out) {
        if commander.heard.len() < ctx.config.accept_quorum() {
            self.commanders.insert(slot, commander);
            return;
        }
        self.commanders.remove(&slot);
        self.decide(ctx, slot, out);
    }

    /// Deck, "Op1 is A": a majority has accepted the pvalue, so the commander tells the replicas.
    fn decide(&mut self, ctx: Context<'_>, slot: u32, out: &mut Out) {
        let Some(proposal) = self.proposals.get(slot).cloned() else { return };
        self.proposals.set(slot, Proposal { is_decided: true, ..proposal.clone() });
        out.rule(Rule::Decide { slot, command: proposal.command.value.clone() });
        out.broadcast(ctx.config.replica_ids(), &Message::Decision(slot, proposal.command));
        self.rival.on_decision();
        if ctx.config.elects_per_slot {
            self.is_active = false;
            self.run_for_slot(ctx, out);
        }
    }

    /// Handles `preempted`: an acceptor has adopted a higher ballot (figure 7). If the scout reports this,
    /// the leader picks its next ballot immediately. If a commander does, it picks one when it restarts
    /// phase 1. The deck shows both cases.
    fn preempt(&mut self, ctx: Context<'_>, by: Ballot, from_scout: bool, out: &mut Out) {
        self.is_active = false;
        self.commanders = Map::default();
        out.rule(Rule::Preempted { by });
        if from_scout {
            self.ballot = Config::ballot_above(ctx.me, by);
            self.is_ballot_used = false;
        }
        self.seen = Some(by);
        self.wait(ctx, by, out);
    }

    /// Retransmits to the acceptors that have not replied. This is our addition: the paper assumes reliable
    /// delivery.
    fn retransmit(&mut self, ctx: Context<'_>, out: &mut Out) {
        if let Some(scout) = &self.scout {
            out.rule(Rule::ScoutAgain { ballot: self.ballot });
            let missing = ctx.config.acceptors_of(ctx.me).filter(|&node| !scout.heard.contains(node));
            out.broadcast(missing, &Message::P1a(self.ballot));
        }
        // An acceptor that missed the p1a can accept only after it has adopted the ballot.
        if self.scout.is_none() && ctx.config.guard == Guard::Equal {
            let is_missing =
                |node: &NodeId| self.commanders.values().any(|commander| !commander.heard.contains(*node));
            let missing = ctx.config.acceptors_of(ctx.me).filter(is_missing);
            out.broadcast(missing, &Message::P1a(self.ballot));
        }
        for (slot, commander) in self.commanders.iter() {
            let Some(proposal) = self.proposals.get(*slot) else { continue };
            out.rule(Rule::CommandAgain { slot: *slot });
            let missing = ctx.config.acceptors_of(ctx.me).filter(|&node| !commander.heard.contains(node));
            out.broadcast(missing, &Message::P2a(self.ballot, *slot, proposal.command.clone()));
        }
    }

    /// Keeps the retransmission timer set exactly while a scout or a commander is waiting.
    pub(super) fn update_timer(&mut self, out: &mut Out) {
        let is_needed = self.scout.is_some() || !self.commanders.is_empty();
        out.keep_timer(Timer::Retransmit, &mut self.retransmits, is_needed);
    }

    /// Keeps what the settings put on stable storage. A leader that forgets its ballot may use it again.
    pub(super) fn on_crash(&mut self, ctx: Context<'_>) {
        let keeps = ctx.config.keeps;
        let fresh = Leader::start(ctx.me);
        let kept = std::mem::replace(self, fresh);
        if keeps.leader_ballot {
            (self.ballot, self.is_ballot_used, self.seen) = (kept.ballot, kept.is_ballot_used, kept.seen);
        }
        if keeps.leader_proposals {
            self.proposals = kept.proposals;
            self.progress.collected = kept.progress.collected;
        }
    }

    pub(super) fn fields(&self, ctx: Context<'_>) -> Vec<Field> {
        let config = ctx.config;
        let entry = |(slot, proposal): (u32, &Proposal)| SlotEntry {
            slot,
            round: Ballot::UNNUMBERED,
            value: proposal.command.value.clone(),
        };
        let mut latest: Vec<SlotEntry> = self.proposals.iter().rev().take(SHOWN_MAX).map(entry).collect();
        latest.reverse();
        let missing = |heard: NodeSet| {
            config.acceptors_of(ctx.me).filter(|&node| !heard.contains(node)).collect::<NodeSet>()
        };
        let waits = |(slot, commander): (&u32, &Commander)| LearnEntry {
            slot: *slot,
            round: Ballot::UNNUMBERED,
            by: missing(commander.heard),
        };
        let commanders = self.commanders.iter().take(SHOWN_MAX).map(waits).collect();
        let scout = self.scout.as_ref().map(|scout| missing(scout.heard));
        let mut fields = vec![
            field(FieldKey::Leads, FieldValue::Flag(self.is_active), false),
            field(FieldKey::Promised, FieldValue::Ballot(Some(self.ballot)), config.keeps.leader_ballot),
            field(FieldKey::Proposals, FieldValue::Pvalues(latest), config.keeps.leader_proposals),
            field(FieldKey::Scout, FieldValue::Nodes(scout), false),
            field(FieldKey::Commanders, FieldValue::Learns(commanders), false),
        ];
        if config.office == ElectionPolicy::Ping {
            let have = self.rival.silence;
            let need = self.rival.patience();
            let silence = FieldValue::Count(Count { have, need, of: need });
            fields.push(field(FieldKey::Silence, silence, false));
        }
        fields
    }
}
