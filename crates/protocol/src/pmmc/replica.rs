//! A replica proposes commands for slots, executes decisions in slot order, and responds to clients (paper, figure 1).

use super::acceptor::SHOWN_MAX;
use super::{Command, Config, Context, Logged, Message, Out, Rule, Snapshot, field};
use crate::store::{Application, Operation, Store};
use crate::{
    Act, Ballot, Bug, Cluster, Field, FieldKey, FieldValue, Map, NodeId, Observation, Role, Sequence,
    SlotEntry, Timer, Value,
};

/// A replica's state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    /// `slot_in`: the next slot with neither a proposal from this replica nor a known decision.
    pub slot_in: u32,
    /// `slot_out`: the next slot to execute.
    pub slot_out: u32,
    /// `requests`: the commands that are neither proposed nor decided.
    pub requests: Vec<Command>,
    /// `proposals`: the outstanding proposals, by slot.
    pub proposals: Map<u32, Command>,
    /// `decisions`: the known decisions, by slot.
    pub decisions: Logged<Command>,
    /// The executed commands, without duplicates.
    pub executed: Sequence,
    /// The state of the application.
    pub store: Store,
    /// The last response to each client: the number of its command, and the result.
    pub answers: Map<NodeId, (u32, Value)>,
    /// Each configuration with the slot at which it takes effect.
    pub configurations: Vec<(u32, u8)>,
    /// Whether the retransmission timer is set.
    pub retransmits: bool,
    /// The number of direct requests that the replica has numbered, kept on stable storage.
    pub(super) numbered: u32,
}

impl Replica {
    pub(super) fn start(config: &Config) -> Self {
        Replica {
            slot_in: config.first_slot,
            slot_out: config.first_slot,
            requests: Vec::new(),
            proposals: Map::default(),
            decisions: Logged::default(),
            executed: Sequence::default(),
            store: Store::default(),
            answers: Map::default(),
            configurations: vec![(config.first_slot, 0)],
            retransmits: false,
            numbered: 0,
        }
    }

    /// A replica may propose while the window is open and it has a request or a slot to fill.
    pub(super) fn acts(&self, ctx: Context<'_>) -> Vec<Act> {
        let is_open = self.slot_in < self.slot_out + ctx.config.window;
        let has_work = !self.requests.is_empty() || self.slot_in < self.first_of_configuration();
        (is_open && has_work).then_some(Act::Propose { place: 0 }).into_iter().collect()
    }

    /// The next command to propose.
    pub(super) fn next_request(&self) -> Option<&Value> {
        self.requests.first().map(|command| &command.value)
    }

    /// The first slot of the latest configuration, which takes effect only once all earlier slots are filled.
    fn first_of_configuration(&self) -> u32 {
        self.configurations.last().map_or(0, |(slot, _)| *slot)
    }

    /// The configuration that decides a slot.
    pub(super) fn configuration(&self, slot: u32) -> u8 {
        let mut latest = self.configurations.iter().rev();
        latest.find(|(first, _)| *first <= slot).map_or(0, |(_, configuration)| *configuration)
    }

    pub(super) fn on_start(&mut self, ctx: Context<'_>, out: &mut Out) {
        // A restarted replica catches up. At the start of a run there is nothing to catch up on.
        if self.retransmits {
            self.retransmits = false;
            self.catch_up(ctx, out);
            self.update_timer(ctx, out);
        }
    }

    pub(super) fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        match message {
            Message::Request(command) if ctx.config.is_local_read(command) => {
                self.read_locally(ctx, command, out);
            }
            Message::Request(command) => self.on_request(ctx, command, out),
            Message::Decision(slot, command) => self.on_decision(ctx, *slot, command, out),
            Message::CatchUp(slot) => self.on_catch_up(from, *slot, out),
            Message::State(snapshot) => self.on_state(ctx, snapshot, out),
            // Section 4.2: discards decisions, but never one that is still to be executed here.
            Message::Collect(slot) => {
                self.decisions.forget_below((*slot).min(self.slot_out));
                out.rule(Rule::ForgetDecisions { slot: *slot });
            }
            _ => {}
        }
        self.update_timer(ctx, out);
    }

    /// Handles a request from a client or from the user (figure 1).
    pub(super) fn on_request(&mut self, ctx: Context<'_>, command: &Command, out: &mut Out) {
        let value = command.value.clone();
        if self.has_executed(ctx.config, command) {
            match self.cached_result(command) {
                // Our addition: the first response may have been lost.
                Some(result) => {
                    out.rule(Rule::RespondAgain { command: value, result: result.clone() });
                    Self::respond(ctx, command, result, out);
                }
                None => out.rule(Rule::KnowExecuted { command: value }),
            }
        } else if self.is_pending(command) {
            out.rule(Rule::KnowRequest { command: value });
        } else {
            self.requests.push(command.clone());
            out.rule(Rule::HearRequest { command: value });
            if ctx.config.keeps.requests {
                out.write();
            }
        }
    }

    /// Bug: answering a read without ordering it in the log.
    fn read_locally(&mut self, ctx: Context<'_>, command: &Command, out: &mut Out) {
        let result = self.store.apply(&ctx.config.operation(&command.value));
        out.bug(Bug::ReadsLocally);
        out.rule(Rule::ReadLocally { command: ctx.config.in_full(&command.value), result: result.clone() });
        Self::respond(ctx, command, result, out);
    }

    /// Proposes the oldest request for the next free slot, or a no-op if a slot must be filled (figure 1,
    /// `propose`).
    pub(super) fn propose_next(&mut self, ctx: Context<'_>, out: &mut Out) {
        // Executed slots are not free, even if their decisions have been discarded.
        let slot = self.slot_in.max(self.slot_out);
        self.slot_in = slot;
        if self.decisions.get(slot).is_some() || self.proposals.get(&slot).is_some() {
            self.slot_in += 1;
            return out.rule(Rule::SlotDecided { slot });
        }
        let command = if self.requests.is_empty() { Command::nothing() } else { self.requests.remove(0) };
        if self.has_executed(ctx.config, &command) {
            return out.rule(Rule::DropExecuted { command: command.value });
        }
        self.slot_in += 1;
        out.rule(Rule::Propose { slot, command: command.value.clone() });
        self.send_proposal(ctx, slot, &command, out);
        self.proposals.insert(slot, command);
        if ctx.config.keeps.requests {
            out.write();
        }
        self.update_timer(ctx, out);
    }

    fn send_proposal(&self, ctx: Context<'_>, slot: u32, command: &Command, out: &mut Out) {
        let leaders = ctx.config.leader_ids(self.configuration(slot));
        out.broadcast(leaders, &Message::Propose(slot, command.clone()));
    }

    /// Figure 1, `decision`: records a decision. Executing in slot order keeps all replicas' states the same.
    fn on_decision(&mut self, ctx: Context<'_>, slot: u32, command: &Command, out: &mut Out) {
        let value = command.value.clone();
        if slot < self.slot_out || self.decisions.get(slot).is_some() {
            return out.rule(Rule::KnowDecision { slot, command: value });
        }
        self.decisions.set(slot, command.clone());
        out.observe(Observation::LearnedIn(slot, value.clone()));
        if ctx.config.keeps.decisions {
            out.write();
        }
        out.rule(Rule::NoteDecision { slot, command: value });
        let before = self.slot_out;
        self.perform_decided(ctx, out);
        if self.slot_out == before {
            out.rule(Rule::AwaitSlot { slot: self.slot_out });
        } else {
            self.report_progress(ctx, out);
        }
    }

    /// Executes decisions up to the first undecided slot.
    fn perform_decided(&mut self, ctx: Context<'_>, out: &mut Out) {
        while let Some(decided) = self.decisions.get(self.slot_out).cloned() {
            self.requeue_displaced(&decided, out);
            self.perform(ctx, &decided, out);
        }
    }

    /// Requeues the replica's own proposal if another command won its slot (figure 1).
    fn requeue_displaced(&mut self, decided: &Command, out: &mut Out) {
        if let Some(own) = self.proposals.remove(&self.slot_out)
            && own != *decided
            && !own.is_nothing()
        {
            out.rule(Rule::TakeBack { slot: self.slot_out, command: own.value.clone() });
            self.requests.push(own);
        }
    }

    /// `perform`: executes the next slot's command, unless it was already executed in an earlier slot (figure
    /// 1).
    fn perform(&mut self, ctx: Context<'_>, command: &Command, out: &mut Out) {
        let slot = self.slot_out;
        self.slot_out += 1;
        let value = command.value.clone();
        if command.is_nothing() {
            return out.rule(Rule::SkipNothing { slot });
        }
        if self.has_executed(ctx.config, command) {
            return out.rule(Rule::SkipExecuted { slot, command: value });
        }
        self.executed = self.executed.then_command(value.clone(), command.asked_by);
        let operation = ctx.config.operation(&command.value);
        let result = if let Operation::Reconfigure(configuration) = operation {
            self.reconfigure(ctx, slot, configuration, out)
        } else {
            let result = self.store.apply(&operation);
            let command = ctx.config.in_full(&value);
            out.rule(Rule::Execute { slot, command, result: result.clone() });
            result
        };
        if let Some((client, number)) = Self::client_of(ctx, command)
            && self.answers.get(&client).is_none_or(|(last, _)| *last < number)
        {
            self.answers.insert(client, (number, result.clone()));
        }
        Self::respond(ctx, command, result, out);
    }

    /// Schedules a reconfiguration for WINDOW slots later, because replicas may already have proposed for
    /// earlier slots (section 2).
    fn reconfigure(&mut self, ctx: Context<'_>, slot: u32, configuration: u8, out: &mut Out) -> Value {
        if ctx.config.refuses(&Operation::Reconfigure(configuration)) {
            out.rule(Rule::NoConfiguration { slot });
            return Value::new("no");
        }
        let from = slot + ctx.config.window;
        self.configurations.push((from, configuration - 1));
        out.rule(Rule::Reconfigure { configuration: u32::from(configuration), slot: from });
        Value::new("ok")
    }

    fn respond(ctx: Context<'_>, command: &Command, result: Value, out: &mut Out) {
        if let Some((client, _)) = Self::client_of(ctx, command) {
            out.send(client, Message::Response(command.clone(), result));
        }
    }

    /// The client that waits for a command's result, and its number for the command.
    fn client_of(ctx: Context<'_>, command: &Command) -> Option<(NodeId, u32)> {
        command.asked_by.filter(|(node, _)| ctx.config.role(*node) == Role::Client)
    }

    fn cached_result(&self, command: &Command) -> Option<Value> {
        let (client, number) = command.asked_by?;
        let (last, result) = self.answers.get(&client)?;
        (*last == number).then(|| result.clone())
    }

    fn report_progress(&self, ctx: Context<'_>, out: &mut Out) {
        if ctx.config.collects {
            let leaders = ctx.config.leader_ids(self.configuration(self.slot_out));
            out.broadcast(leaders, &Message::Executed(self.slot_out));
        }
    }

    /// Repeats the outstanding proposals. This is our addition: the paper assumes reliable delivery.
    pub(super) fn on_timer(&mut self, ctx: Context<'_>, out: &mut Out) {
        self.retransmits = false;
        // A replica that has lost its decisions does not know the configuration of slots beyond the window.
        let until = self.slot_out + ctx.config.window;
        for (slot, command) in self.proposals.iter().filter(|(slot, _)| **slot < until) {
            out.rule(Rule::ProposeAgain { slot: *slot, command: command.value.clone() });
            self.send_proposal(ctx, *slot, command, out);
        }
        if self.has_gap(ctx) {
            self.catch_up(ctx, out);
        }
        self.update_timer(ctx, out);
    }

    /// Whether a missing decision blocks a later slot. After a crash, `slot_in` may be the only sign of that.
    fn has_gap(&self, ctx: Context<'_>) -> bool {
        let has_forgotten = || self.slot_in > self.slot_out && self.proposals.get(&self.slot_out).is_none();
        self.decisions.end() > self.slot_out || ctx.config.asks_for_forgotten_slots() && has_forgotten()
    }

    /// Asks the other replicas for their state (section 4.2). If the replica has no proposal for a missing
    /// slot, it also proposes a no-op. The leaders then either report the decision or fill the slot.
    fn catch_up(&mut self, ctx: Context<'_>, out: &mut Out) {
        let slot = self.slot_out;
        out.rule(Rule::CatchUp { slot });
        out.broadcast(ctx.config.replica_ids().filter(|&other| other != ctx.me), &Message::CatchUp(slot));
        if self.has_gap(ctx) && self.proposals.get(&slot).is_none() {
            self.send_proposal(ctx, slot, &Command::nothing(), out);
        }
    }

    /// Section 4.2: sends the state to a replica that lags behind.
    fn on_catch_up(&mut self, from: NodeId, slot: u32, out: &mut Out) {
        if self.slot_out <= slot {
            return out.rule(Rule::NoLead { from });
        }
        out.rule(Rule::HelpUp { from });
        let snapshot = Snapshot {
            slot_out: self.slot_out,
            executed: self.executed.clone(),
            store: self.store.clone(),
            answers: self.answers.clone(),
            configurations: self.configurations.clone(),
        };
        out.send(from, Message::State(Box::new(snapshot)));
    }

    /// Section 4.2: takes a later state. All replicas execute the same log, so it extends this replica's own.
    fn on_state(&mut self, ctx: Context<'_>, state: &Snapshot, out: &mut Out) {
        if state.slot_out <= self.slot_out {
            return out.rule(Rule::KnowState { slot: state.slot_out });
        }
        for slot in self.slot_out..state.slot_out {
            if let Some(own) = self.proposals.remove(&slot).filter(|own| !own.is_nothing()) {
                self.requests.push(own);
            }
        }
        self.slot_out = state.slot_out;
        self.slot_in = self.slot_in.max(state.slot_out);
        self.executed = state.executed.clone();
        self.store = state.store.clone();
        self.answers = state.answers.clone();
        self.configurations.clone_from(&state.configurations);
        self.requests = std::mem::take(&mut self.requests)
            .into_iter()
            .filter(|command| !self.has_executed(ctx.config, command))
            .collect();
        if ctx.config.keeps.decisions {
            out.write();
        }
        out.rule(Rule::TakeState { slot: state.slot_out });
        self.perform_decided(ctx, out);
        self.report_progress(ctx, out);
    }

    /// Keeps the retransmission timer set exactly while a proposal is outstanding or the log has a gap.
    fn update_timer(&mut self, ctx: Context<'_>, out: &mut Out) {
        let is_needed = !self.proposals.is_empty() || self.has_gap(ctx);
        out.keep_timer(Timer::Retransmit, &mut self.retransmits, is_needed);
    }

    /// Keeps what the settings put on stable storage. The replica catches up when it restarts (section 4.2).
    pub(super) fn on_crash(&mut self, ctx: Context<'_>) {
        let keeps = ctx.config.keeps;
        let kept = std::mem::replace(self, Replica::start(ctx.config));
        self.numbered = kept.numbered;
        if keeps.decisions {
            *self = Replica {
                slot_out: kept.slot_out,
                slot_in: kept.slot_out,
                requests: Vec::new(),
                proposals: Map::default(),
                ..kept.clone()
            };
        }
        if keeps.requests {
            self.requests = kept.requests;
            self.proposals = kept.proposals;
            self.slot_in = kept.slot_in;
        }
        // Tells `on_start` that this is a restart.
        self.retransmits = true;
    }

    pub(super) fn fields(&self, ctx: Context<'_>) -> Vec<Field> {
        let config = ctx.config;
        let keeps = config.keeps;
        let entry = |slot: u32, command: &Command| SlotEntry {
            slot,
            round: Ballot::UNNUMBERED,
            value: command.value.clone(),
        };
        let mut decisions: Vec<SlotEntry> =
            self.decisions.iter().rev().take(SHOWN_MAX).map(|(slot, c)| entry(slot, c)).collect();
        decisions.reverse();
        let proposals = self.proposals.iter().take(SHOWN_MAX).map(|(slot, c)| entry(*slot, c)).collect();
        let requests = self.requests.iter().take(SHOWN_MAX).map(|command| command.value.clone()).collect();
        let mut executed: Vec<Value> = self.executed.latest_first().take(SHOWN_MAX).cloned().collect();
        executed.reverse();
        let mut fields = vec![
            field(FieldKey::SlotIn, FieldValue::Number(self.slot_in), keeps.requests),
            field(FieldKey::SlotOut, FieldValue::Number(self.slot_out), keeps.decisions),
            field(FieldKey::Requests, FieldValue::List(requests), keeps.requests),
            field(FieldKey::Proposals, FieldValue::Slots(proposals), keeps.requests),
            field(FieldKey::Decisions, FieldValue::Slots(decisions), keeps.decisions),
            field(FieldKey::Executed, FieldValue::List(executed), keeps.decisions),
        ];
        match config.application {
            Application::Nothing => {}
            Application::Store => {
                fields.push(field(FieldKey::Store, FieldValue::Pairs(self.store.pairs()), keeps.decisions));
            }
            Application::Bank => {
                let balance = FieldValue::Money(self.store.balance);
                fields.push(field(FieldKey::Balance, balance, keeps.decisions));
            }
        }
        if config.configurations > 1 {
            let number = u32::from(self.configuration(self.slot_in)) + 1;
            fields.push(field(FieldKey::Configuration, FieldValue::Number(number), keeps.decisions));
        }
        fields
    }
}
