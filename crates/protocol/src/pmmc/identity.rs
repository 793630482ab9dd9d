//! Command identity. Each request is a distinct command, and a replica executes it exactly once.
//!
//! A client numbers its commands. A replica that is given a request directly numbers it in the same way, with one
//! exception: a name such as `A` that is new to the replica stands for the same command at every replica. That is how the
//! deck gives one command to two replicas.

use super::{Command, Config, Context, Replica};
use crate::Value;
use crate::store::Operation;

/// Only an operation that is spelt as in `Put k v` is not a name. Stored runs depend on that.
fn is_name(text: &str) -> bool {
    let mut verb = text.trim_start().chars().take_while(char::is_ascii_alphabetic);
    let is_capitalized = verb.next().is_some_and(char::is_uppercase) && verb.all(char::is_lowercase);
    !is_capitalized || Operation::parse(text) == Operation::Plain
}

impl Replica {
    /// The command for a request that is given to this replica directly.
    pub(super) fn identify(&mut self, ctx: Context<'_>, value: Value) -> Command {
        let mut command = Command::by_hand(value);
        let is_name = is_name(command.value.as_str());
        if ctx.config.merges_commands
            || command.is_nothing()
            || (is_name && !self.knows(ctx.config, &command))
        {
            return command;
        }
        let mut number = self.numbered;
        loop {
            number += 1;
            command.asked_by = Some((ctx.me, number));
            if !self.knows(ctx.config, &command) {
                self.numbered = number;
                return command;
            }
        }
    }

    /// Whether this exact command has been executed. A client's commands can be decided in any order.
    pub(super) fn has_executed(&self, config: &Config, command: &Command) -> bool {
        match command.asked_by {
            _ if command.is_nothing() && command.asked_by.is_none() => false,
            id if !config.merges_commands => self.executed.contains_command(&command.value, id),
            Some((client, number)) => self.answers.get(&client).is_some_and(|(last, _)| *last >= number),
            None => self.executed.contains(&command.value),
        }
    }

    /// Whether the command is waiting to be proposed or decided.
    pub(super) fn is_pending(&self, command: &Command) -> bool {
        self.requests.contains(command) || self.proposals.values().any(|known| known == command)
    }

    /// Whether the replica holds a command that has yet to be executed.
    pub fn has_backlog(&self, config: &Config) -> bool {
        let mut commands = self.requests.iter().chain(self.proposals.values());
        commands.any(|command| !command.is_nothing() && !self.has_executed(config, command))
    }

    /// Whether the replica has already received this value, so that another request would create a second command.
    pub(crate) fn has_been_given(&self, config: &Config, value: &Value) -> bool {
        let has_value = |command: &Command| command.value == *value;
        self.executed.contains(value)
            || self.requests.iter().chain(self.proposals.values()).any(has_value)
            || self.knows(config, &Command::by_hand(value.clone()))
    }

    fn knows(&self, config: &Config, command: &Command) -> bool {
        let is_decided = |slot| self.decisions.get(slot) == Some(command);
        self.has_executed(config, command)
            || self.is_pending(command)
            || (self.slot_out..self.decisions.end()).any(is_decided)
    }
}

#[cfg(test)]
mod tests {
    use super::is_name;

    #[test]
    fn operation_in_another_letter_case_remains_a_name() {
        assert_eq!(
            ["A", "put a 1", "PUT a 1", "Put a 1", "Deposit $5"].map(is_name),
            [true, true, true, false, false]
        );
    }
}
