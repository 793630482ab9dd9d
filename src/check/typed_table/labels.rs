//! The labels of a table's servers, such as `S1:`, and its header.

use super::{EMPTY, LayoutError, SEPARATORS, cells, fields, split, without_outer_bars};

type Rows = Vec<Vec<String>>;

/// The words that a numbered label starts with. Each may be shortened to its first letter.
const ROLES: [&str; 8] =
    ["server", "acceptor", "node", "replica", "follower", "process", "akzeptor", "knoten"];

/// A server's cells, and the number in its label if that has one.
struct Labelled {
    number: Option<u32>,
    cells: Vec<String>,
}

/// Returns the number of a label such as `S1`, `A₂` or `Server 3`.
fn number_of(label: &str) -> Option<u32> {
    let label = label.trim_end_matches(':').to_lowercase();
    let digit = label.chars().last()?;
    let role = label.strip_suffix(digit)?.trim_end_matches([' ', '_']);
    let subscript = || (0..).zip('₀'..='₉').find(|(_, it)| *it == digit).map(|(number, _)| number);
    let is_role = ROLES.iter().any(|known| role == *known || role == &known[..1]);
    digit.to_digit(10).or_else(subscript).filter(|_| is_role)
}

/// Splits a leading label from a row. A label without a number needs a colon or parentheses: `Leader:`, `(a)`.
fn split_label(row: &str) -> Option<(Option<u32>, &str)> {
    const LENGTH_MAX: usize = 12;
    let ends = row.char_indices().take(LENGTH_MAX).filter(|(_, c)| !c.is_alphanumeric()).map(|(at, _)| at);
    ends.chain([row.len()]).find_map(|end| {
        let (label, rest) = row.split_at(end);
        let is_word = |text: &str| !text.is_empty() && text.chars().all(char::is_alphabetic);
        // `x:1` is a vote that is written backwards.
        let is_name = is_word(label)
            && rest.strip_prefix(':').is_some_and(|it| it.is_empty() || it.starts_with([' ', '\t']))
            || label.trim_start_matches('(').strip_suffix(')').is_some_and(is_word);
        let number = number_of(label);
        (is_name || number.is_some()).then(|| (number, after_label(rest)))
    })
}

/// Skips what stands between a label and the first cell, including a lesson's `log =`.
fn after_label(rest: &str) -> &str {
    let rest =
        ["log", "accepted"].into_iter().fold(rest.trim_start_matches([':', ' ']), str::trim_start_matches);
    let rest = rest.trim_start_matches(['=', ' ']);
    // A bar stays, as the start of a Markdown row.
    rest.strip_prefix(['\t', ';', ',']).unwrap_or(rest)
}

#[cfg(feature = "ui")]
pub(crate) fn without_label(row: &str) -> &str {
    split_label(row).map_or(row, |(_, rest)| rest)
}

/// Splits a line before each label but its first.
fn split_at_labels(line: &str) -> Vec<&str> {
    let is_separator = |c: char| c == ' ' || c == '/' || SEPARATORS.contains(&c);
    let mut parts = Vec::new();
    let mut start = 0;
    let mut at = 0;
    for word in split(line, is_separator) {
        // In `1: a1`, the last word is a value.
        let is_value = line[..at].trim_end().ends_with(':') && !word.ends_with(':');
        if at > 0 && !word.is_empty() && !is_value && split_label(&line[at..]).is_some() {
            parts.push(&line[start..at]);
            start = at;
        }
        at += word.len() + 1;
    }
    parts.push(&line[start..]);
    parts
        .into_iter()
        .map(|part| part.trim_end_matches(is_separator))
        .filter(|part| !part.is_empty())
        .collect()
}

/// Returns the rows of a table whose servers have labels, or `None` if none has.
pub(super) fn rows(lines: &[&str]) -> Result<Option<Rows>, LayoutError> {
    let parts = lines.iter().flat_map(|line| split_at_labels(without_outer_bars(line).trim()));
    let labelled = |part| split_label(part).map(|(number, rest)| Labelled { number, cells: cells(rest) });
    let rows: Vec<Option<Labelled>> = parts.map(labelled).collect();
    if rows.iter().all(Option::is_none) {
        return Ok(None);
    }
    in_order(rows.into_iter().collect::<Option<_>>().ok_or(LayoutError::Labels)?).map(Some)
}

/// Returns the rows of a table that has a column for each server, or `None` if its first line does not name them.
pub(super) fn columns(lines: &[&str]) -> Result<Option<Rows>, LayoutError> {
    let header = fields(lines[0]);
    // The first column may hold the slot numbers.
    let first = usize::from(header.first().is_some_and(|corner| number_of(corner).is_none()));
    if header.len() < first + 2 || header[first..].iter().any(|name| number_of(name).is_none()) {
        return Ok(None);
    }
    let body: Vec<Vec<&str>> = lines[1..].iter().map(|line| fields(line)).collect();
    if body.iter().any(|line| line.len() != header.len()) {
        return Err(LayoutError::Labels);
    }
    let column = |at: usize| Labelled {
        number: number_of(header[at]),
        cells: body
            .iter()
            .flat_map(|line| cells(if line[at].is_empty() { EMPTY } else { line[at] }))
            .collect(),
    };
    in_order((first..header.len()).map(column).collect()).map(Some)
}

/// Whether the first line is a header. Some people put their first row above a Markdown rule, so that is no proof.
pub(super) fn is_header(lines: &[&str], has_rule: bool) -> bool {
    let has_label =
        |line: &str| split_label(without_outer_bars(line).trim()).is_some_and(|(number, _)| number.is_some());
    let header = lines[0].to_lowercase();
    let numbers = header.split(|c: char| !c.is_ascii_digit()).filter_map(|digits| digits.parse::<u32>().ok());
    let counts_up = numbers.zip(1..).all(|(number, slot)| number == slot);
    let has_title = ["slot", "index"].iter().any(|title| header.contains(title)) || heads_names(&header);
    let is_data = header.contains([':', '(']) || header.trim() == EMPTY;
    counts_up && !has_label(lines[0]) && (has_title || !is_data && (has_rule || has_label(lines[1])))
}

/// Refuses a header with a column such as *Term*, whose cells would be taken for entries.
pub(super) fn check_columns(header: &str) -> Result<(), LayoutError> {
    let columns: Vec<&str> = fields(header).into_iter().skip(1).filter(|name| !name.is_empty()).collect();
    let is_other = |name: &&&str| {
        !name.ends_with(|c: char| c.is_ascii_digit())
            && !["log", "slot", "index"].contains(&name.to_lowercase().as_str())
    };
    let other = columns.iter().find(is_other).filter(|_| columns.len() > 1);
    other.map_or(Ok(()), |name| Err(LayoutError::Column((*name).to_owned())))
}

/// Whether a header says that the first column names the servers.
pub(super) fn heads_names(header: &str) -> bool {
    fields(header).first().is_some_and(|corner| ROLES.contains(&corner.to_lowercase().as_str()))
}

pub(super) fn named_by_first_cell(lines: &[&str]) -> Result<Rows, LayoutError> {
    let row = |line: &&str| {
        let fields = fields(line);
        let (name, rest) = fields.split_first()?;
        let cells = rest.iter().flat_map(|field| cells(if field.is_empty() { EMPTY } else { field }));
        Some(Labelled { number: name.parse().ok().or(number_of(name)), cells: cells.collect() })
    };
    in_order(lines.iter().filter_map(row).collect())
}

/// Sorts numbered servers. A missing number may be a server with an empty log or a slip, and the majority depends on it.
fn in_order(mut rows: Vec<Labelled>) -> Result<Rows, LayoutError> {
    if rows.iter().all(|row| row.number.is_some()) {
        rows.sort_by_key(|row| row.number);
        let counts_from = |first| rows.iter().zip(first..).all(|(row, number)| row.number == Some(number));
        if !counts_from(0) && !counts_from(1) {
            return Err(LayoutError::Labels);
        }
    }
    Ok(rows.into_iter().map(|row| row.cells).collect())
}
