//! A table of logs, and its text form: `1:x 1:y / 1:x - / - 2:z`.

use super::LogTarget;
use crate::check::protocols::synod::reach::parse::{Renumbering, cells, votes};
use crate::check::{LastVote, ReachError};
use crate::protocol::synod::Config;
use crate::protocol::{NodeId, Quorums};
use std::fmt;

/// Each acceptor's last vote in every slot.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogTable(pub(super) Vec<Vec<Option<LastVote>>>);

impl LogTable {
    /// Whether a text lists logs, and not one vote per acceptor.
    pub(crate) fn is_meant(text: &str) -> bool {
        text.trim_start().starts_with('{') || text.split_whitespace().any(|word| word == "/")
    }

    /// Parses logs that are separated by slashes, or each written as in an expectation: `{1:(1,x), 3:(2,y)}`.
    pub(crate) fn parse(text: &str) -> Result<(Self, Renumbering), ReachError> {
        let mut rows: Vec<Vec<String>> = if text.trim_start().starts_with('{') {
            text.trim().split_inclusive('}').map(numbered_cells).collect::<Result<_, _>>()?
        } else {
            let text = format!("{text} ").replace("/ ", " / ").replace(" /", " / ");
            let words: Vec<&str> = text.split_whitespace().collect();
            words.split(|word| *word == "/").map(|row| cells(&row.join(" "))).collect::<Result<_, _>>()?
        };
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
    #[cfg(feature = "ui")]
    pub(crate) fn normalized_row(text: &str) -> String {
        let cells =
            if text.trim_start().starts_with('{') { numbered_cells(text.trim()) } else { cells(text) };
        let Ok(mut cells) = cells else { return text.to_owned() };
        cells.resize(cells.len().max(1), String::new());
        cells.iter().map(|cell| if cell.is_empty() { "-" } else { cell }).collect::<Vec<_>>().join(" ")
    }

    /// The cells as text, by acceptor and slot.
    pub(crate) fn cells(&self) -> Vec<Vec<String>> {
        let cell = |vote: &Option<LastVote>| vote.as_ref().map_or("-".to_owned(), LastVote::to_string);
        self.0.iter().map(|row| row.iter().map(cell).collect()).collect()
    }

    pub(crate) fn target(&self) -> LogTarget {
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

/// Converts `{1:(1,x), 3:(2,y)}` to a cell for each slot.
fn numbered_cells(list: &str) -> Result<Vec<String>, ReachError> {
    let list = list.trim_start_matches(|c: char| c.is_whitespace() || "/,;".contains(c));
    let invalid = |text: &str| ReachError::Cell(text.trim().chars().take(40).collect());
    let entries = list.strip_prefix('{').and_then(|it| it.strip_suffix('}')).ok_or_else(|| invalid(list))?;
    let mut row = Vec::new();
    for entry in
        entries.split_inclusive(')').map(|it| it.trim().trim_start_matches(',')).filter(|it| !it.is_empty())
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
        f.write_str(&self.cells().iter().map(|row| row.join(" ")).collect::<Vec<_>>().join(" / "))
    }
}
