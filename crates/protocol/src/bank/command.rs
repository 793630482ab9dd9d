//! The commands that clients send to the bank.

use super::Value;

/// A client's command to the bank.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// Withdraws this many dollars, if the balance covers them.
    Withdraw(u32),
    /// Deposits this many dollars.
    Deposit(u32),
}

impl Command {
    /// The largest amount in one command. A larger one would not fit on a node's card.
    pub const AMOUNT_MAX: u32 = 9_999;

    /// Parses a command such as `Withdraw $20` or `Deposit $50`. Returns `None` for any other value.
    pub fn parse(value: &Value) -> Option<Command> {
        let (verb, amount) = value.as_str().split_once(" $")?;
        let amount = dollars(amount)?;
        match &*verb.to_ascii_lowercase() {
            "withdraw" => Some(Command::Withdraw(amount)),
            "deposit" => Some(Command::Deposit(amount)),
            _ => None,
        }
    }

    /// Returns the balance after the command, or `None` if funds are insufficient.
    pub fn apply(self, balance: u32) -> Option<u32> {
        match self {
            Command::Withdraw(amount) => balance.checked_sub(amount),
            Command::Deposit(amount) => Some(balance.saturating_add(amount)),
        }
    }
}

/// Parses an unsigned dollar amount of at most [`Command::AMOUNT_MAX`].
pub(super) fn dollars(text: &str) -> Option<u32> {
    let is_number = text.chars().all(|c| c.is_ascii_digit());
    text.parse().ok().filter(|amount| is_number && *amount <= Command::AMOUNT_MAX)
}
