//! CSV files for spreadsheet programs.

/// Writes rows of equal length as CSV. The byte order mark makes Excel read the file as UTF-8, and an apostrophe keeps a
/// cell from being evaluated as a formula.
pub fn write_csv(rows: impl IntoIterator<Item = Vec<String>>) -> String {
    let mut writer = csv::WriterBuilder::new()
        .terminator(csv::Terminator::CRLF)
        .quote_style(csv::QuoteStyle::Always)
        .from_writer(Vec::from("\u{feff}"));
    for row in rows {
        writer.write_record(row.iter().map(|cell| as_text(cell))).expect("the rows have the same length");
    }
    String::from_utf8_lossy(&writer.into_inner().expect("writing to memory cannot fail")).into_owned()
}

/// Where the list separator is a semicolon, Excel starts a cell after each one, even inside quotes.
fn as_text(cell: &str) -> String {
    let is_formula = |part: &str| {
        part.trim_start_matches(|c: char| c.is_whitespace() || c == '"')
            .starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠'])
    };
    let parts = cell.split_inclusive([';', '\t', '\r', '\n']);
    parts.flat_map(|part| [if is_formula(part) { "'" } else { "" }, part]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accents_survive_and_formulas_become_text() {
        let row = ["Zoë, \"A₂\"", "=1+1", " @x", "a;-b", "1-2"].map(String::from).to_vec();
        assert_eq!(write_csv([row]), "\u{feff}\"Zoë, \"\"A₂\"\"\",\"'=1+1\",\"' @x\",\"a;'-b\",\"1-2\"\r\n");
    }
}
