//! A log of terms for each server, and its notation.

use crate::typed_table::{EMPTY, Layout, LayoutError};
use protocol::raft::{Config, Term};
use protocol::{NodeId, NodeSet, Set};
use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TermTable {
    pub logs: Vec<Vec<Term>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TableError {
    /// This text is not a log.
    Log(String),
    TooLarge,
    Layout(LayoutError),
    /// These cells may be the terms of one log, or a log each.
    LogOrServers(Vec<String>),
}

impl TermTable {
    pub const SERVERS_MAX: usize = Config::SERVERS_MAX;
    /// All entries together must fit the search's bit sets.
    pub const LENGTH_MAX: usize = 18;
    pub const TERM_MAX: Term = 30;

    /// Parses `111 1222 -`, `1 1 1 / 1 2 2 2 / -`, a JSON array, or a table with a row for each server.
    pub fn parse(text: &str) -> Result<Self, TableError> {
        let arrays = without_brackets(text).filter(|inner| inner.trim_start().starts_with('['));
        let text = &arrays.unwrap_or(text).replace("][", "] [");
        let logs = match Layout::of(text.trim_end_matches([';', ' '])).map_err(TableError::Layout)? {
            // A final semicolon ends a single log.
            Layout::List(cells) if text.matches(';').count() == 1 && text.ends_with(';') => {
                vec![cells.join(" ")]
            }
            Layout::List(cells) => Self::logs_in_list(text, cells)?,
            Layout::Rows(rows) => rows.iter().map(|cells| Self::log_in_row(cells)).collect(),
        };
        if logs.is_empty() {
            return Err(TableError::Log(String::new()));
        }
        let table = Self::new(logs.iter().map(|log| Self::parse_log(log)).collect::<Result<_, _>>()?)?;
        match logs.iter().find(|log| table.may_be_one_term(log, &logs)) {
            Some(log) => Err(TableError::Layout(LayoutError::Ambiguous(
                format!("[{log}]"),
                format!("{:?}", Self::parse_log(log)?),
            ))),
            None => Ok(table),
        }
    }

    /// `12` is two entries, but not evidently so if other logs separate their terms or have long ones.
    fn may_be_one_term(&self, log: &str, logs: &[String]) -> bool {
        let Ok(number @ 10..) = log.parse::<Term>() else { return false };
        let is_long = |terms: &&Vec<Term>| terms.iter().any(|&term| term > 9);
        if !self.logs.iter().any(|terms| is_long(&terms)) {
            return number < 100 && logs.iter().any(|other| other.contains([' ', ',']));
        }
        // Stored links separate only the logs with long terms, as in `[1,1,12] 11`.
        let first = log.chars().next().and_then(|digit| digit.to_digit(10));
        let begins_alike = self.logs.iter().filter(is_long).any(|terms| terms.first().copied() == first);
        !begins_alike || self.terms().contains(&number)
    }

    /// Joins a row's cells, without the empty ones that pad it.
    fn log_in_row(cells: &[String]) -> String {
        let is_entry = |cell: &String| Self::parse_log(cell) != Ok(Vec::new());
        cells[..cells.iter().rposition(is_entry).map_or(0, |last| last + 1)].join(" ")
    }

    /// Takes each cell for a log, unless the cells could as well be the terms of one.
    fn logs_in_list(text: &str, cells: Vec<String>) -> Result<Vec<String>, TableError> {
        let highest = if text.contains(',') && !text.contains(' ') { Self::TERM_MAX } else { 9 };
        let are_terms = cells.iter().all(|cell| cell.parse().is_ok_and(|term| (1..=highest).contains(&term)));
        if are_terms && cells.len() > 1 && !text.contains(';') {
            return Err(TableError::LogOrServers(cells));
        }
        Ok(cells)
    }

    /// The terms as text, by server and index.
    pub fn cells(&self) -> Vec<Vec<String>> {
        let row = |log: &Vec<Term>| {
            if log.is_empty() { vec![EMPTY.to_owned()] } else { log.iter().map(Term::to_string).collect() }
        };
        self.logs.iter().map(row).collect()
    }

    /// Parses `112`, `1 1 2`, `[1, 1, 12]`, or `-` for an empty log.
    pub fn parse_log(text: &str) -> Result<Vec<Term>, TableError> {
        let inner = without_brackets(text).unwrap_or(text).trim();
        if ["", "-", "–", "—", "none", "∅"].contains(&inner) {
            return Ok(Vec::new());
        }
        let is_separator = |symbol: char| symbol == ',' || symbol.is_whitespace();
        let terms: Option<Vec<Term>> = if inner.contains(is_separator) || text.contains('[') {
            inner.split(is_separator).filter(|word| !word.is_empty()).map(|word| word.parse().ok()).collect()
        } else {
            inner.chars().map(|digit| digit.to_digit(10)).collect()
        };
        terms.filter(|terms| !terms.contains(&0)).ok_or_else(|| TableError::Log(text.trim().to_owned()))
    }

    pub fn new(logs: Vec<Vec<Term>>) -> Result<Self, TableError> {
        let fits =
            |log: &Vec<Term>| log.len() <= Self::LENGTH_MAX && log.iter().all(|&term| term <= Self::TERM_MAX);
        let is_small = logs.len() <= Self::SERVERS_MAX && logs.iter().all(fits);
        is_small.then_some(TermTable { logs }).ok_or(TableError::TooLarge)
    }

    /// Formats a log for [`Self::parse_log`], without spaces.
    pub fn write_log(log: &[Term]) -> String {
        match log {
            [] => "-".to_owned(),
            _ if log.iter().all(|&term| term < 10) => log.iter().map(Term::to_string).collect(),
            _ => bracketed(log),
        }
    }

    pub fn servers(&self) -> impl Iterator<Item = (NodeId, &Vec<Term>)> + Clone {
        (0..=u8::MAX).map(NodeId).zip(&self.logs)
    }

    pub fn majority(&self) -> usize {
        self.logs.len() / 2 + 1
    }

    /// The terms that occur, in ascending order.
    pub(super) fn terms(&self) -> Vec<Term> {
        self.logs.iter().flatten().copied().collect::<Set<_>>().iter().copied().collect()
    }

    /// Returns the table without the entries of later terms.
    pub(super) fn up_to(&self, last: Term) -> Self {
        let earlier = |log: &Vec<Term>| log.iter().copied().filter(|&term| term <= last).collect();
        TermTable { logs: self.logs.iter().map(earlier).collect() }
    }

    /// Returns the servers whose logs are more up-to-date than this one.
    fn ahead_of(&self, log: &[Term]) -> NodeSet {
        self.servers()
            .filter(|(_, other)| (other.last(), other.len()) > (log.last(), log.len()))
            .map(|(server, _)| server)
            .collect()
    }

    /// Returns the log with which a term's leader was elected.
    pub fn leader_log(&self, term: Term) -> Vec<Term> {
        let holder = self.logs.iter().find(|log| log.contains(&term));
        holder.into_iter().flatten().copied().take_while(|&earlier| earlier < term).collect()
    }

    /// Returns the servers whose entries from earlier terms make them refuse a term's leader.
    pub fn objectors(&self, term: Term) -> NodeSet {
        self.up_to(term - 1).ahead_of(&self.leader_log(term))
    }

    /// Whether a majority remains without these servers.
    pub fn has_majority_without(&self, servers: NodeSet) -> bool {
        self.logs.len() - servers.len() as usize >= self.majority()
    }

    /// Returns the servers that can win the next election.
    pub fn electable(&self) -> NodeSet {
        self.servers()
            .filter(|(_, log)| self.has_majority_without(self.ahead_of(log)))
            .map(|(server, _)| server)
            .collect()
    }
}

fn bracketed(log: &[Term]) -> String {
    format!("[{}]", log.iter().map(Term::to_string).collect::<Vec<_>>().join(","))
}

fn without_brackets(text: &str) -> Option<&str> {
    text.trim().strip_prefix('[')?.strip_suffix(']')
}

impl fmt::Display for TermTable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let has_long_terms = self.logs.iter().flatten().any(|&term| term > 9);
        let write = |log: &Vec<Term>| {
            if has_long_terms && log.len() > 1 { bracketed(log) } else { Self::write_log(log) }
        };
        let logs: Vec<String> = self.logs.iter().map(write).collect();
        let needs_slashes =
            logs.iter().any(|log| log.contains('[')) || self.logs.iter().all(|log| log.len() == 1);
        f.write_str(&logs.join(if needs_slashes { " / " } else { " " }))
    }
}
