//! The replicated applications (a key–value store and Helwer's bank account) and the naming of their commands.

use super::{Value, bank};

/// The application that a cluster's replicas run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Application {
    /// No application: commands are ordered but have no effect.
    Nothing = 0,
    /// A key–value store.
    Store = 1,
    /// A bank account.
    Bank = 2,
}

impl Application {
    /// The default operations, assigned in turn to the commands A, B, C and so on.
    fn default_operations(self) -> &'static str {
        match self {
            Application::Nothing => "",
            // The first operation is the deck's: A = "Put k1 v1".
            Application::Store => "Put k1 v1; Append k1 x; Get k1; Put k2 v2; Swap k1 v1x v3; Get k2",
            Application::Bank => "Deposit $50; Withdraw $20; Withdraw $90; Deposit $30",
        }
    }
}

/// An operation of the replicated state machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Operation {
    /// A command that occupies a slot but has no effect.
    Plain,
    /// Sets a key to a value.
    Put(String, String),
    /// Reads a key's value.
    Get(String),
    /// Appends to a key's value.
    Append(String, String),
    /// Compare-and-swap, with the key, the expected value and the new value.
    Swap(String, String, String),
    /// A deposit or a withdrawal.
    Bank(bank::Command),
    /// Switches to another configuration, counted from 1.
    Reconfigure(u8),
}

impl Operation {
    /// Parses `Put k v`, `Get k`, `Append k v`, `Swap k old new`, `Deposit $50`, `Withdraw $20` or `Reconfigure 2`. Any
    /// other text is [`Operation::Plain`].
    pub fn parse(text: &str) -> Operation {
        let own = str::to_owned;
        let words: Vec<&str> = text.split_whitespace().collect();
        let is = |verb: &str| words[0].eq_ignore_ascii_case(verb);
        match words[..] {
            [_, key, value] if is("Put") => Operation::Put(own(key), own(value)),
            [_, key] if is("Get") => Operation::Get(own(key)),
            [_, key, value] if is("Append") => Operation::Append(own(key), own(value)),
            [_, key, old, new] if is("Swap") => Operation::Swap(own(key), own(old), own(new)),
            // Accepting another spelling would change which messages a stored run sends.
            ["Reconfigure", number] => number.parse().map_or(Operation::Plain, Operation::Reconfigure),
            _ => bank::Command::parse(&Value::new(text)).map_or(Operation::Plain, Operation::Bank),
        }
    }
}

/// The application state. A replica applies operations to it in log order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Store {
    values: Vec<(String, String)>,
    /// The account balance, in dollars.
    pub balance: u32,
}

impl Default for Store {
    fn default() -> Self {
        Store { values: Vec::new(), balance: Self::BALANCE }
    }
}

impl Store {
    /// The initial balance in dollars, as in Helwer's deck.
    pub const BALANCE: u32 = 100;
    /// The maximum length of a stored value, in characters. Longer values are truncated to fit on a card.
    const LENGTH_MAX: usize = Value::LENGTH_MAX;

    fn get(&self, key: &str) -> Option<&str> {
        self.values.iter().find(|(other, _)| other == key).map(|(_, value)| value.as_str())
    }

    fn set(&mut self, key: &str, value: &str) {
        let value: String = value.chars().take(Self::LENGTH_MAX).collect();
        match self.values.binary_search_by(|(other, _)| other.as_str().cmp(key)) {
            Ok(at) => self.values[at].1 = value,
            Err(at) => self.values.insert(at, (key.to_owned(), value)),
        }
    }

    /// The key–value pairs, in key order.
    pub fn pairs(&self) -> Vec<(Value, Value)> {
        self.values.iter().map(|(key, value)| (Value::new(key), Value::new(value))).collect()
    }

    /// Applies an operation and returns its result: `ok`, `no`, a value, a balance or `refused`.
    pub fn apply(&mut self, operation: &Operation) -> Value {
        match operation {
            Operation::Plain | Operation::Reconfigure(_) => Value::new("ok"),
            Operation::Put(key, value) => {
                self.set(key, value);
                Value::new("ok")
            }
            Operation::Get(key) => Value::new(self.get(key).unwrap_or("none")),
            Operation::Append(key, value) => {
                let appended = format!("{}{value}", self.get(key).unwrap_or_default());
                self.set(key, &appended);
                Value::new("ok")
            }
            Operation::Swap(key, old, new) => {
                let is_match = self.get(key) == Some(old);
                if is_match {
                    self.set(key, new);
                }
                Value::new(if is_match { "ok" } else { "no" })
            }
            Operation::Bank(command) => match command.apply(self.balance) {
                Some(balance) => {
                    self.balance = balance;
                    Value::new(&format!("${balance}"))
                }
                None => Value::new("refused"),
            },
        }
    }
}

/// Returns the name for a command's index among all clients' commands, counted from 0: A, B, …, Z, A2, B2, ….
pub fn command_name(index: u32) -> Value {
    let letter = char::from(b'A' + u8::try_from(index % 26).expect("below 26"));
    match index / 26 {
        0 => Value::new(&letter.to_string()),
        round => Value::new(&format!("{letter}{}", round + 1)),
    }
}

/// Returns the index for a command name, or `None` if `name` is not one.
fn index_of(name: &str) -> Option<u32> {
    let mut letters = name.chars();
    let letter = letters.next().filter(char::is_ascii_uppercase)?;
    let rest = letters.as_str();
    let round =
        if rest.is_empty() { 1 } else { rest.parse().ok().filter(|round| (2..100_000).contains(round))? };
    Some((round - 1) * 26 + (u32::from(letter) - u32::from('A')))
}

/// Returns the text of the operation that a command name denotes, cycling through the list. Returns `None` if the
/// command is not a name or there are no operations.
pub fn written<'a>(application: Application, list: &'a str, command: &Value) -> Option<&'a str> {
    let list = if list.is_empty() { application.default_operations() } else { list };
    let index = index_of(command.as_str()).filter(|_| !list.is_empty())?;
    let operations: Vec<&str> = list.split(';').collect();
    Some(operations[index as usize % operations.len()].trim())
}

/// Returns a command's operation. A command that is not a name is parsed as an operation.
pub fn operation(application: Application, list: &str, command: &Value) -> Operation {
    Operation::parse(written(application, list, command).unwrap_or(command.as_str()))
}
