//! Finds the rows and cells of a table, as people type it or paste it from Markdown or a spreadsheet.
//!
//! A wrong guess would give the opposite verdict, so a text with two plausible readings is refused.

mod labels;
pub mod fields;
pub mod pairs;
mod syntax;

pub use labels::without_label;
pub use syntax::{EMPTY, LayoutError, cells, split_at_slashes, written};
use syntax::{loosest_separator, split, without_outer_bars, words};

#[derive(Debug, PartialEq, Eq)]
pub enum Layout {
    /// The cells of each server.
    Rows(Vec<Vec<String>>),
    /// One line of single cells, which only the protocol's notation can tell from one server's log.
    List(Vec<String>),
}

impl Layout {
    pub fn of(text: &str) -> Result<Self, LayoutError> {
        let text = text.replace("\r\n", "\n").replace('\r', "\n").replace('\u{a0}', " ");
        let text = text.replace('\u{feff}', "").replace("**", "");
        let lines = text.lines().filter(|line| !line.trim().starts_with("```"));
        let lines = lines.map(|line| unquoted(labels::without_bullet(line)));
        let text = lines.collect::<Vec<_>>().join("\n").replace('`', "");
        let mut lines: Vec<&str> = text
            .trim_end_matches([' ', '\n'])
            .lines()
            .skip_while(|line| line.trim_matches(' ').is_empty())
            .collect();
        let has_rule = has_rule(&lines);
        if has_rule {
            lines.remove(1);
        }
        if lines.len() > 1 {
            if let Some(rows) = labels::columns(&lines)? {
                return Ok(Layout::Rows(rows));
            }
            if labels::is_header(&lines, has_rule) {
                labels::check_columns(lines[0])?;
                let has_names = labels::heads_names(lines.remove(0));
                if has_names {
                    return labels::named_by_first_cell(&lines).map(Layout::Rows);
                }
            }
        }
        check_spacing(&lines)?;
        if let Some(rows) = labels::rows(&lines)? {
            return Ok(Layout::Rows(rows));
        }
        match lines[..] {
            [] => Ok(Layout::List(Vec::new())),
            [line] => Self::of_line(line),
            _ => Self::of_lines(&lines),
        }
    }

    fn of_lines(lines: &[&str]) -> Result<Self, LayoutError> {
        // Unless all lines start with a bar, one that does starts with an empty cell.
        let is_markdown = lines.iter().all(|line| line.trim_start().starts_with('|'));
        let padded = |line: &&str| {
            if !is_markdown && line.trim_start().starts_with('|') {
                format!("{EMPTY}{line}")
            } else {
                (*line).to_owned()
            }
        };
        let has_bullets = lines.iter().all(|line| line.trim_start().starts_with("- "));
        let lines: Vec<String> = lines.iter().map(padded).collect();
        let rows = lines.iter().flat_map(|line| split_at_slashes(line.trim_end_matches([' ', '/'])));
        let mut rows: Vec<Vec<String>> = rows.map(cells).collect();
        if rows.iter().any(Vec::is_empty) {
            // A blank line may be a server with an empty log.
            let with_blanks = written(&rows);
            rows.retain(|row| !row.is_empty());
            return Err(LayoutError::Ambiguous(written(&rows), with_blanks));
        }
        if let Some(height) = possible_header(&rows, is_markdown) {
            return Err(LayoutError::Ambiguous(written(&rows[height..]), written(&rows)));
        }
        let has_numbers = rows.len() > 2 && counts_up(rows.iter().map(|row| &row[0]));
        if (has_bullets || has_numbers) && rows.iter().all(|row| row.len() > 1) {
            return Err(LayoutError::first_column(&rows));
        }
        Ok(Layout::Rows(rows))
    }

    fn of_line(line: &str) -> Result<Self, LayoutError> {
        let parts = split_at_slashes(line);
        if parts.len() > 1 {
            let is_open = parts.last().is_some_and(|part| part.trim().is_empty());
            return if is_open {
                Err(LayoutError::TrailingSeparator)
            } else {
                Ok(Layout::Rows(parts.into_iter().map(cells).collect()))
            };
        }
        let line = without_outer_bars(line);
        let Some(separator) = loosest_separator(line) else { return Ok(Layout::List(cells(line))) };
        let fields = split(line.trim_end_matches([';', ',']), |c| c == separator);
        let rows: Vec<Vec<String>> = fields.iter().map(|field| cells(field)).collect();
        if rows.iter().all(|row| row.len() <= 1) {
            return Ok(Layout::List(cells(line)));
        }
        // A list of votes may merely lack a comma.
        if separator == ','
            && line.contains([':', '('])
            && rows.iter().filter(|row| row.len() > 1).count() == 1
        {
            return Err(LayoutError::Ambiguous(rows.concat().join(" "), written(&rows)));
        }
        // Without a space after it, a comma may bind tighter than the spaces, as in `1,2 1,3`.
        if separator == ',' && fields[1..].iter().any(|field| !field.starts_with(' ')) {
            let by_spaces: Vec<Vec<String>> = words(line).iter().map(|word| cells(word)).collect();
            let is_evident = by_spaces.iter().all(|row| row.len() > 1 || *row == [EMPTY]);
            return if is_evident {
                Ok(Layout::Rows(by_spaces))
            } else {
                Err(LayoutError::Ambiguous(written(&rows), written(&by_spaces)))
            };
        }
        Ok(Layout::Rows(rows))
    }
}

/// Returns the number of leading rows that could be a header of indexes as well as logs.
fn possible_header(rows: &[Vec<String>], is_markdown: bool) -> Option<usize> {
    let [first, second, ..] = rows else { return None };
    if !counts_up(first) || rows.iter().any(|row| row.len() > first.len()) {
        return None;
    }
    if is_markdown && rows.len() > 2 && second.iter().all(|cell| cell == EMPTY) {
        return Some(2);
    }
    // Without its first row, the cluster would have the usual odd size.
    (first.len() > 2 && rows.len().is_multiple_of(2)).then_some(1)
}

fn counts_up<'a>(cells: impl IntoIterator<Item = &'a String>) -> bool {
    cells.into_iter().zip(1_usize..).all(|(cell, index)| cell.parse() == Ok(index))
}

/// Rewrites a CSV line that has quoted fields with tabs between them.
fn unquoted(line: &str) -> String {
    if !line.starts_with('"') && !line.contains(",\"") && !line.contains(";\"") {
        return line.to_owned();
    }
    let is_quoted = [false, true].into_iter().cycle();
    let part = |(text, is_quoted): (&str, bool)| {
        if is_quoted { text.to_owned() } else { text.replace([',', ';'], "\t") }
    };
    line.split('"').zip(is_quoted).map(part).collect()
}

/// Whether the second line is the rule below a Markdown table's header. `|-|-|` may be a row of empty cells instead.
fn has_rule(lines: &[&str]) -> bool {
    let [header, rule, first_row, ..] = lines else { return false };
    let is_evident = rule.contains("--") || rule.contains(':');
    let is_markdown = rule.contains("|-") || rule.trim_start().starts_with("| -");
    // A row of indexes could also be a Raft log, but not above votes.
    let has_votes = first_row.contains([':', '(']);
    let has_header = labels::names_columns(header) || labels::is_header(&[header, first_row], has_votes);
    rule.chars().all(|c| "|-:+ ".contains(c)) && (is_evident || is_markdown && has_header)
}

/// Refuses a row whose last cell stands below a later cell of the longest row.
fn check_spacing(lines: &[&str]) -> Result<(), LayoutError> {
    let starts = |line: &str| -> Vec<usize> {
        let pairs = " ".chars().chain(line.chars()).zip(line.chars());
        pairs
            .enumerate()
            .filter(|(_, (before, c))| *before == ' ' && *c != ' ')
            .map(|(column, _)| column)
            .collect()
    };
    let longest = lines.iter().map(|line| starts(line)).max_by_key(Vec::len).unwrap_or_default();
    let skips_cell = |line: &&&str| {
        let own = starts(line);
        line.contains("    ")
            && loosest_separator(line).is_none()
            && longest.get(own.len()).is_some_and(|next| own.last() >= Some(next))
    };
    lines.iter().find(skips_cell).map_or(Ok(()), |line| Err(LayoutError::Spacing(line.trim().to_owned())))
}
