//! A table of logs, and its text form: `1:x 1:y / 1:x - / - 2:z`.

use super::LogTarget;
use crate::protocols::synod::reach::parse::{Renumbering, cells, votes};
use crate::typed_table::{split_at_slashes, written};
use crate::{LastVote, ReachError};
use protocol::synod::Config;
use protocol::{NodeId, Quorums};
use std::fmt;

/// Each acceptor's last vote in every slot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogTable(pub(super) Vec<Vec<Option<LastVote>>>);

impl LogTable {
    /// Whether a text lists logs, and not one vote per acceptor.
    pub fn is_meant(text: &str) -> bool {
        has_braces(text) || split_at_slashes(text).len() > 1
    }

    /// Parses logs that are separated by slashes. Each has a cell per slot, or is written as in an
    /// expectation: `{1:(1,x), 3:(2,y)}`.
    pub fn parse(text: &str) -> Result<(Self, Renumbering), ReachError> {
        let mut rows = split_at_slashes(text);
        if rows.last().is_some_and(|row| row.trim().is_empty()) {
            return Err(ReachError::TrailingSeparator);
        }
        if has_braces(text) {
            rows = rows.iter().flat_map(|row| row.trim().split_inclusive('}')).collect();
        }
        let mut rows: Vec<Vec<String>> = rows.into_iter().map(row_cells).collect::<Result<_, _>>()?;
        let slots = rows.iter().map(Vec::len).fold(1, usize::max);
        if rows.len() > Config::ACCEPTORS_MAX {
            return Err(ReachError::Acceptors(rows.len()));
        }
        for row in &mut rows {
            row.resize(slots, String::new());
        }
        let (votes, renumbered) = votes(&rows.concat(), rows.len())?;
        if slots > LogTarget::SLOTS_MAX
            || votes.iter().flatten().any(|vote| vote.ballot > LogTarget::BALLOT_MAX)
        {
            return Err(ReachError::LogTooLarge);
        }
        Ok((LogTable(votes.chunks(slots).map(<[_]>::to_vec).collect()), renumbered))
    }

    /// Rewrites one log with a single space between its cells. Text that cannot be split into cells stays as it is.
    pub fn normalized_row(text: &str) -> String {
        let Ok(mut cells) = row_cells(text) else { return text.to_owned() };
        cells.resize(cells.len().max(1), String::new());
        cells.iter().map(|cell| if cell.is_empty() { "-" } else { cell }).collect::<Vec<_>>().join(" ")
    }

    /// The cells as text, by acceptor and slot.
    pub fn cells(&self) -> Vec<Vec<String>> {
        let cell = |vote: &Option<LastVote>| vote.as_ref().map_or("-".to_owned(), LastVote::to_string);
        self.0.iter().map(|row| row.iter().map(cell).collect()).collect()
    }

    pub fn target(&self) -> LogTarget {
        let mut target = LogTarget::new(Quorums::majority((0..).map(NodeId).take(self.0.len()).collect()));
        for (acceptor, row) in self.0.iter().enumerate() {
            for (slot, vote) in row.iter().enumerate().filter_map(|(slot, vote)| Some((slot, vote.clone()?)))
            {
                target.add(slot, acceptor, vote);
            }
        }
        target
    }
}

fn has_braces(text: &str) -> bool {
    text.trim_start_matches(|c: char| c.is_whitespace() || "-/".contains(c)).starts_with('{')
}

fn row_cells(row: &str) -> Result<Vec<String>, ReachError> {
    if row.contains('{') { numbered_cells(row) } else { cells(row) }
}

/// Converts `{1:(1,x), 3:(2,y)}` to a cell for each slot.
fn numbered_cells(list: &str) -> Result<Vec<String>, ReachError> {
    let list = list.trim_start_matches(|c: char| c.is_whitespace() || "/,;".contains(c));
    let invalid = |text: &str| ReachError::Cell(text.trim().chars().take(40).collect());
    let entries =
        list.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')).ok_or_else(|| invalid(list))?;
    let mut row = Vec::new();
    for entry in entries
        .split_inclusive(')')
        .map(|entry| entry.trim().trim_start_matches(','))
        .filter(|entry| !entry.is_empty())
    {
        let (slot, vote) = entry.split_once(':').ok_or_else(|| invalid(entry))?;
        let slot: usize = slot.trim().parse().ok().filter(|&slot| slot > 0).ok_or_else(|| invalid(entry))?;
        if slot > LogTarget::SLOTS_MAX {
            return Err(ReachError::LogTooLarge);
        }
        row.resize(row.len().max(slot), String::new());
        match &cells(vote)?[..] {
            [cell] if row[slot - 1].is_empty() => row[slot - 1].clone_from(cell),
            _ => return Err(invalid(entry)),
        }
    }
    Ok(row)
}

impl fmt::Display for LogTable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&written(&self.cells()))
    }
}
