//! The labels of a table's servers, such as `S1:`, and its header.

use super::syntax::{EMPTY, LayoutError, SEPARATORS, cells, fields, split, without_outer_bars};
use std::mem::discriminant;

type Rows = Vec<Vec<String>>;

/// The words that a numbered label starts with. Each may be shortened to its first letter.
const ROLES: [&str; 8] =
    ["server", "acceptor", "node", "replica", "follower", "process", "akzeptor", "knoten"];

/// Words that may follow a label without changing what its row means, as in `S1 log:`.
const QUALIFIERS: [&str; 5] = ["log", "accepted", "leader", "follower", "candidate"];

/// The words that head a line of slot numbers.
const SLOT_TITLES: [&str; 6] = ["slot", "index", "idx", "position", "entry", "instance"];

/// What a label calls its server.
#[derive(Clone, Copy, PartialEq)]
enum Name {
    /// `S1`, `A₂` or `Server 3`.
    Number(u32),
    /// `A:`, `(b)` or `Server C:`.
    Letter,
    /// `Leader:`, which may stand among servers with any other kind of name.
    Leader,
    /// Any other word.
    Word,
}

/// A server's cells, and the number in its label if that has one.
struct Labelled {
    number: Option<u32>,
    cells: Vec<String>,
}

impl Name {
    fn of(label: &str, rest: &str) -> Option<Self> {
        if let Some(number) = number_of(label) {
            return Some(Name::Number(number));
        }
        // Without the space, `x:1` is a vote that is written backwards.
        let has_colon =
            rest.strip_prefix(':').is_some_and(|after| after.is_empty() || after.starts_with([' ', '\t']));
        let word = if has_colon { label } else { label.trim_start_matches('(').strip_suffix(')')? };
        let word = word.to_lowercase();
        let word =
            word.split_once(' ').filter(|(role, _)| ROLES.contains(role)).map_or(&*word, |(_, name)| name);
        is_word(word).then_some(match word {
            "leader" => Name::Leader,
            _ if word.chars().count() == 1 => Name::Letter,
            _ => Name::Word,
        })
    }

    fn number(self) -> Option<u32> {
        if let Name::Number(number) = self { Some(number) } else { None }
    }
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && text.chars().all(char::is_alphabetic)
}

/// Returns the number of a label such as `S1`, `A₂` or `Server 3`.
fn number_of(label: &str) -> Option<u32> {
    let label = label.trim_end_matches(':').to_lowercase();
    let digit = label.chars().last()?;
    let role = label.strip_suffix(digit)?.trim_end_matches([' ', '_']);
    let subscript = || (0..).zip('₀'..='₉').find(|(_, symbol)| *symbol == digit).map(|(number, _)| number);
    let is_role = ROLES.iter().any(|known| role == *known || role == &known[..1]);
    digit.to_digit(10).or_else(subscript).filter(|_| is_role)
}

/// Splits a leading label from a row.
fn split_label(row: &str) -> Option<(Name, &str)> {
    const LENGTH_MAX: usize = 12;
    let ends = row.char_indices().take(LENGTH_MAX).filter(|(_, c)| !c.is_alphanumeric()).map(|(at, _)| at);
    ends.chain([row.len()]).find_map(|end| {
        let (label, rest) = row.split_at(end);
        Name::of(label, rest).map(|name| (name, after_label(rest)))
    })
}

/// Skips what stands between a label and the first cell, such as `(leader):` or a lesson's `log =`.
fn after_label(rest: &str) -> &str {
    let is_remark =
        |text: &str| text.strip_prefix('(').and_then(|inner| inner.strip_suffix(')')).is_some_and(is_word);
    let rest = match rest.split_once(':') {
        Some((remark, after)) if is_remark(remark.trim()) => after,
        _ => rest,
    };
    let rest = QUALIFIERS.into_iter().fold(rest.trim_start_matches([':', ' ']), str::trim_start_matches);
    let rest = rest.trim_start_matches([':', '=', ' ']);
    // A bar stays, as the start of a Markdown row.
    rest.strip_prefix(['\t', ';', ',']).unwrap_or(rest)
}

pub fn without_label(row: &str) -> &str {
    split_label(row).map_or(row, |(_, rest)| rest)
}

/// Removes the bullet of a Markdown list from a labelled row. Before a cell, a dash may be an empty one.
pub(super) fn without_bullet(line: &str) -> &str {
    let item = line.trim_start().strip_prefix(['-', '*']).and_then(|rest| rest.strip_prefix(' '));
    item.filter(|item| split_label(item).is_some()).unwrap_or(line)
}

/// Splits a line before each label but its first.
fn split_at_labels(line: &str) -> Vec<&str> {
    let is_separator = |c: char| c == ' ' || c == '/' || SEPARATORS.contains(&c);
    let mut parts = Vec::new();
    let mut start = 0;
    let mut label_end = 0;
    let mut at = 0;
    for word in split(line, is_separator) {
        // In `1: a1`, the last word is a value.
        let is_value = line[..at].trim_end().ends_with(':') && !word.ends_with(':');
        if at >= label_end
            && !word.is_empty()
            && !is_value
            && let Some((_, rest)) = split_label(&line[at..])
        {
            parts.push(&line[start..at]);
            start = at;
            label_end = line.len() - rest.len();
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

/// Whether a line lists servers, and does not give each of them cells of its own.
fn shares_row(line: &str) -> bool {
    let parts = split_at_labels(without_outer_bars(line).trim());
    let is_bare = |part: &&str| {
        let Some((_, rest)) = split_label(part).filter(|_| !part.contains(':')) else { return false };
        // In `A1 - A2: 1:x`, the dash makes a range.
        rest.is_empty() || !rest.contains(char::is_alphanumeric) && line.contains(": ")
    };
    parts.len() > 1 && parts.iter().any(is_bare)
}

/// Returns the rows of a table whose servers have labels, or `None` if none has.
pub(super) fn rows(lines: &[&str]) -> Result<Option<Rows>, LayoutError> {
    if let Some(line) = lines.iter().find(|line| shares_row(line)) {
        return Err(LayoutError::SharedRow(line.trim().to_owned()));
    }
    let parts: Vec<&str> =
        lines.iter().flat_map(|line| split_at_labels(without_outer_bars(line).trim())).collect();
    let labels: Vec<(Name, &str)> = parts.iter().filter_map(|part| split_label(part)).collect();
    if labels.is_empty() {
        return Ok(None);
    }
    // A label of another kind, such as `term:` among `S1:` and `S2:`, would count as one more server.
    let mut kinds: Vec<_> =
        labels.iter().filter(|(name, _)| *name != Name::Leader).map(|(name, _)| discriminant(name)).collect();
    kinds.dedup();
    let is_heading =
        |&(name, rest): &(Name, &str)| rest.is_empty() && matches!(name, Name::Word | Name::Leader);
    if labels.len() < parts.len() || kinds.len() > 1 || labels.iter().any(is_heading) {
        return Err(LayoutError::Labels);
    }
    let labelled = |&(name, rest): &(Name, &str)| Labelled { number: name.number(), cells: cells(rest) };
    let rows = in_order(labels.iter().map(labelled).collect())?;
    // In `A1 - 1:x`, the dash may stand for a colon or for an empty slot.
    let has_dash = |(part, (_, rest)): (&&str, &(Name, &str))| {
        rest.starts_with("- ") && !part[..part.len() - rest.len()].contains([':', '=', '\t'])
    };
    if parts.iter().zip(&labels).all(has_dash) {
        return Err(LayoutError::first_column(&rows));
    }
    Ok(Some(rows))
}

/// Whether a header has a column for each server.
pub(super) fn names_columns(header: &str) -> bool {
    let names = fields(header);
    // The first column may hold the slot numbers.
    names.len() > 1 && names[1..].iter().all(|name| number_of(name).is_some())
}

/// Returns the rows of a table that has a column for each server, or `None` if its first line does not name them.
pub(super) fn columns(lines: &[&str]) -> Result<Option<Rows>, LayoutError> {
    let header = fields(lines[0]);
    let first = usize::from(header.first().is_some_and(|corner| number_of(corner).is_none()));
    if header.len() < first + 2 || !names_columns(lines[0]) {
        return Ok(None);
    }
    let body: Vec<Vec<&str>> = lines[1..].iter().map(|line| fields(line)).collect();
    if body.iter().any(|line| line.len() != header.len()) {
        return Err(LayoutError::Labels);
    }
    if first == 1 {
        check_rows(header[0], &body)?;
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

/// Refuses rows that are not the slots in order, such as *promised* or one for each ballot.
fn check_rows(corner: &str, body: &[Vec<&str>]) -> Result<(), LayoutError> {
    if let [row] = body
        && QUALIFIERS.contains(&row[0].to_lowercase().as_str())
    {
        return Ok(());
    }
    let is_about_slots = |text: &str| {
        let word: String = text.to_lowercase().chars().filter(|c| c.is_alphabetic()).collect();
        word.is_empty() || SLOT_TITLES.iter().any(|title| word.contains(title))
    };
    let is_slot = |label: &str, slot: usize| {
        let digits: String = label.chars().filter(char::is_ascii_digit).collect();
        is_about_slots(label) && digits.parse() == Ok(slot)
    };
    let misplaced = body.iter().zip(1..).find(|(row, slot)| !is_slot(row[0], *slot)).map(|(row, _)| row[0]);
    let other_corner = Some(corner).filter(|corner| !is_about_slots(corner) && !heads_names(corner));
    misplaced.or(other_corner).map_or(Ok(()), |label| Err(LayoutError::Row(label.to_owned())))
}

/// Whether the first line is a header. Some people put their first row above a Markdown rule, so that is no proof.
pub(super) fn is_header(lines: &[&str], has_rule: bool) -> bool {
    let has_label = |line: &str| {
        split_label(without_outer_bars(line).trim()).is_some_and(|(name, _)| name.number().is_some())
    };
    let header = lines[0].to_lowercase();
    let numbers = header.split(|c: char| !c.is_ascii_digit()).filter_map(|digits| digits.parse::<u32>().ok());
    let counts_up = numbers.zip(1..).all(|(number, slot)| number == slot);
    let has_title = SLOT_TITLES.iter().any(|title| header.contains(title))
        || heads_names(&header) && !header.contains(':');
    let is_data = header.contains([':', '(']) || header.trim() == EMPTY;
    counts_up && !has_label(lines[0]) && (has_title || !is_data && (has_rule || has_label(lines[1])))
}

/// Refuses a header with a column such as *Term*, whose cells would be taken for entries.
pub(super) fn check_columns(header: &str) -> Result<(), LayoutError> {
    let columns: Vec<&str> = fields(header).into_iter().skip(1).filter(|name| !name.is_empty()).collect();
    let is_other = |name: &&&str| {
        !name.ends_with(|c: char| c.is_ascii_digit())
            && !["log", "slot", "index"].contains(&name.to_lowercase().trim_end_matches(':'))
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
        rows.sort_by_cached_key(|row| row.number);
        let counts_from = |first| rows.iter().zip(first..).all(|(row, number)| row.number == Some(number));
        if !counts_from(0) && !counts_from(1) {
            return Err(LayoutError::Labels);
        }
    }
    Ok(rows.into_iter().map(|row| row.cells).collect())
}
