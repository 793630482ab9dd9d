//! A replica of the account.

use super::{Command, Config, Message, Order, Rule};
use crate::log_entry::Entry;
use crate::{Act, Field, FieldKey, FieldValue, NodeId, Sequence, Value};

type Context<'a> = crate::Context<'a, Config>;
type Out = crate::Out<Message, Rule>;

/// A replica of the account. All of its state is on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    /// The log entries received so far, indexed by slot.
    pub entries: Vec<Option<Value>>,
    /// The executed commands in execution order, including refused withdrawals.
    pub executed: Sequence,
    /// The account balance, in dollars.
    pub balance: u32,
    /// The next free slot. Only the sequencer uses it.
    pub next: u32,
}

impl Replica {
    /// Returns the initial state of each replica.
    pub fn start(config: &Config) -> Vec<Replica> {
        let fresh =
            Replica { entries: Vec::new(), executed: Sequence::default(), balance: config.balance, next: 0 };
        vec![fresh; config.replicas]
    }

    /// Appends a command to the log (Helwer, slide 6). The single sequencer is our stand-in for Paxos.
    fn assign_slot(&mut self, ctx: Context<'_>, command: &Value, out: &mut Out) {
        let index = self.next;
        self.next += 1;
        out.rule(Rule::NumberCommand { command: command.clone(), index });
        out.broadcast(ctx.config.ids(), &Message::Learn(index, command.clone()));
    }

    /// Helwer, slide 6: every replica keeps the log. A duplicate is ignored, so no slot is executed twice.
    fn learn(&mut self, ctx: Context<'_>, index: u32, command: &Value, out: &mut Out) {
        let slot = index as usize;
        if self.entries.len() <= slot {
            self.entries.resize(slot + 1, None);
        }
        if self.entries[slot].is_some() {
            return out.rule(Rule::KnowEntry { index });
        }
        self.entries[slot] = Some(command.clone());
        out.rule(Rule::LogEntry { command: command.clone(), index });
        match ctx.config.order {
            Order::Arrival => self.execute(command.clone(), out),
            Order::Log => self.execute_in_order(out),
        }
    }

    /// Executes log entries up to the first gap (Helwer, slide 6).
    fn execute_in_order(&mut self, out: &mut Out) {
        while let Some(Some(command)) = self.entries.get(self.executed.len() as usize).cloned() {
            self.execute(command, out);
        }
        if (self.executed.len() as usize) < self.entries.len() {
            let missing = self.executed.len();
            out.rule(Rule::AwaitEntry { missing });
        }
    }

    /// One step of the state machine (Helwer, slide 6). Refusing overdrafts is our addition.
    fn execute(&mut self, command: Value, out: &mut Out) {
        let parsed = Command::parse(&command).expect("only valid commands are assigned slots");
        match parsed.apply(self.balance) {
            Some(balance) => {
                self.balance = balance;
                out.rule(Rule::ExecuteCommand { command: command.clone(), balance });
            }
            None => {
                out.rule(Rule::RefuseWithdrawal { command: command.clone(), balance: self.balance });
            }
        }
        self.executed = self.executed.then(command);
    }
}

impl crate::Actor for Replica {
    type Config = Config;
    type Message = Message;
    type Rule = Rule;

    fn acts(&self, _: Context<'_>) -> Vec<Act> {
        Vec::new()
    }

    fn on_act(&mut self, _: Context<'_>, _: Act, _: &mut Out) {}

    fn takes_requests(&self) -> bool {
        true
    }

    /// Passes a client's command to the sequencer (Helwer, slide 5).
    fn on_request(&mut self, ctx: Context<'_>, value: Value, out: &mut Out) {
        let to = Config::FIRST;
        if Command::parse(&value).is_none() {
            out.rule(Rule::NotACommand { value });
        } else if ctx.me == to {
            self.assign_slot(ctx, &value, out);
        } else {
            out.rule(Rule::ForwardCommand { command: value.clone(), to });
            out.send(to, Message::Forward(value));
        }
    }

    /// A duplicated forward gets two slots: the deck does not deduplicate client requests.
    fn on_message(&mut self, ctx: Context<'_>, _: NodeId, message: &Message, out: &mut Out) {
        match message {
            Message::Forward(command) => self.assign_slot(ctx, command, out),
            Message::Learn(index, command) => self.learn(ctx, *index, command, out),
        }
    }

    /// Does nothing, because all state is on stable storage.
    fn on_crash(&mut self, _: Context<'_>) {}

    fn fields(&self, _: Context<'_>) -> Vec<Field> {
        let stable = |key, value| Field { key, value, stable: true };
        vec![
            stable(FieldKey::Balance, FieldValue::Money(self.balance)),
            stable(FieldKey::Log, FieldValue::Log(self.entries.clone())),
            stable(
                FieldKey::Executed,
                FieldValue::Log(self.executed.values().into_iter().cloned().map(Some).collect()),
            ),
        ]
    }

    fn executed(&self) -> Option<&Sequence> {
        Some(&self.executed)
    }

    fn log_entry(&self, ctx: Context<'_>, slot: u32) -> Option<Entry> {
        if ctx.config.order == Order::Arrival {
            return Entry::executed(&self.executed, slot);
        }
        Some(Entry::decided(slot < self.executed.len(), self.entries.get(slot as usize)?.as_ref()?))
    }

    fn last_slot(&self) -> u32 {
        crate::saturating_u32(self.entries.len()).saturating_sub(1)
    }
}
