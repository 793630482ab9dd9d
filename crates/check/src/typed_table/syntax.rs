//! Splits a line into cells and writes cells back. Also defines the errors for a table that is unclear.

/// The cell that stands for no vote or entry.
pub const EMPTY: &str = "-";

/// The separators, from the one that binds loosest. Spaces bind tighter than any.
pub(super) const SEPARATORS: [char; 4] = ['|', '\t', ';', ','];

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LayoutError {
    /// Both readings, each written so that it is unambiguous.
    Ambiguous(String, String),
    /// Some servers have a label and others none, or a number is missing or repeated.
    Labels,
    /// This line gives several servers one row, as in `A1, A2: 1:x`.
    SharedRow(String),
    TrailingSeparator,
    /// The header has this column besides the log.
    Column(String),
    /// In a table with a column for each server, this label does not name the next slot.
    Row(String),
    /// This row seems to leave a cell empty by its spacing alone.
    Spacing(String),
}

impl LayoutError {
    /// The first cell of each row may be an entry, or else a bullet or the server's number.
    pub(super) fn first_column(rows: &[Vec<String>]) -> Self {
        let shortened: Vec<Vec<String>> = rows.iter().map(|row| row[1..].to_vec()).collect();
        LayoutError::Ambiguous(written(&shortened), written(rows))
    }

    /// The key and arguments of the message for the user.
    pub fn reason(&self) -> (&'static str, Vec<(&'static str, &str)>) {
        match self {
            LayoutError::Ambiguous(first, second) => {
                ("table-ambiguous", vec![("first", first), ("second", second)])
            }
            LayoutError::Column(name) => ("table-column", vec![("name", name)]),
            LayoutError::Row(name) => ("table-row", vec![("name", name)]),
            LayoutError::Spacing(row) => ("table-spacing", vec![("row", row)]),
            LayoutError::SharedRow(row) => ("table-shared-row", vec![("row", row)]),
            LayoutError::Labels => ("table-labels", Vec::new()),
            LayoutError::TrailingSeparator => ("reach-trailing", Vec::new()),
        }
    }
}

/// Writes rows with slashes between them.
pub fn written(rows: &[Vec<String>]) -> String {
    let row = |cells: &Vec<String>| if cells.is_empty() { EMPTY.to_owned() } else { cells.join(" ") };
    rows.iter().map(row).collect::<Vec<_>>().join(" / ")
}

pub(super) fn without_outer_bars(line: &str) -> &str {
    let line = line.trim_matches(' ');
    line.strip_prefix('|').map_or(line, |row| row.strip_suffix('|').unwrap_or(row))
}

/// Splits a line at each slash that is not inside a value such as `1:a/b` or `1:1/2`.
pub fn split_at_slashes(line: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut start = 0;
    for (at, _) in line.match_indices('/') {
        let before = line[start..at].rsplit(' ').next().unwrap_or_default();
        let after = &line[at + 1..];
        let starts_vote = after.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.').starts_with(':');
        let is_in_value = before.contains(|c: char| c == ':' || c.is_alphabetic())
            && before != "none"
            && after.starts_with(char::is_alphanumeric)
            && !starts_vote;
        if !is_in_value {
            parts.push(&line[start..at]);
            start = at + 1;
        }
    }
    parts.push(&line[start..]);
    parts
}

/// Splits a text at the separators outside brackets.
pub(super) fn split(text: &str, is_separator: impl Fn(char) -> bool) -> Vec<&str> {
    let mut depth = 0_usize;
    let ends_part = |c: char| {
        match c {
            '(' | '[' | '{' | '⟨' | '<' => depth += 1,
            ')' | ']' | '}' | '⟩' | '>' => depth = depth.saturating_sub(1),
            _ => {}
        }
        depth == 0 && is_separator(c)
    };
    text.split(ends_part).collect()
}

pub(super) fn loosest_separator(text: &str) -> Option<char> {
    SEPARATORS.into_iter().find(|&separator| split(text, |c| c == separator).len() > 1)
}

/// Splits a line at its loosest separator, or else at its spaces.
pub(super) fn fields(line: &str) -> Vec<&str> {
    let line = without_outer_bars(line);
    match loosest_separator(line) {
        Some(separator) => split(line, |c| c == separator).into_iter().map(str::trim).collect(),
        None => split(line, char::is_whitespace).into_iter().filter(|word| !word.is_empty()).collect(),
    }
}

/// Splits a text at its spaces, except those around the colon of a vote.
pub(super) fn words(text: &str) -> Vec<String> {
    let text = text.split(':').map(str::trim).collect::<Vec<_>>().join(":");
    split(&text, char::is_whitespace).into_iter().filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

/// Splits a row into cells. Spaces only separate, but two other separators enclose an empty cell.
pub fn cells(line: &str) -> Vec<String> {
    let row = without_outer_bars(line);
    if loosest_separator(row).is_none() {
        return words(row);
    }
    let of_field = |field: &str| if field.is_empty() { vec![EMPTY.to_owned()] } else { cells(field) };
    fields(line).into_iter().flat_map(of_field).collect()
}
