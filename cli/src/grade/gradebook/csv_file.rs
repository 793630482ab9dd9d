//! A CSV file. It is read as a spreadsheet may have saved it, and written as both importers expect it.

use crate::grade::work::shortened;
use anstream::eprintln;
use anyhow::{Context, Result, ensure};
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use paxoscope::share::EncodingError;
use std::path::Path;

const BYTE_ORDER_MARK: &str = "\u{feff}";

pub struct CsvFile {
    /// The first row has the titles, and all rows have its length.
    pub rows: Vec<Vec<String>>,
    has_byte_order_mark: bool,
}

impl CsvFile {
    pub fn read(file: &Path) -> Result<Self> {
        let is_workbook =
            ["xlsx", "xls", "ods"].iter().any(|extension| crate::files::has_extension(file, extension));
        ensure!(
            !is_workbook,
            "{} is a workbook; export the grades as CSV (plain text) instead",
            file.display()
        );
        let bytes = crate::files::read_bytes(file)?;
        let text = decode(file, &bytes).with_context(|| format!("cannot read {}", file.display()))?;
        let text = without_separator_hint(&text);
        let reader = |separator| {
            csv::ReaderBuilder::new()
                .has_headers(false)
                .flexible(true)
                .delimiter(separator)
                .from_reader(text.as_bytes())
        };
        let count_titles =
            |&separator: &u8| reader(separator).records().next().and_then(Result::ok).map(|row| row.len());
        let separator = b":\t;,".iter().copied().max_by_key(count_titles).unwrap_or(b',');
        let rows = reader(separator).into_records().map(|row| Ok(row?.iter().map(str::to_owned).collect()));
        let mut rows: Vec<Vec<String>> = rows.collect::<Result<_>>()?;
        rows.retain(|row| row.iter().any(|cell| !cell.trim().is_empty()));
        let width = rows.first().with_context(|| format!("{} is empty", file.display()))?.len();
        for row in &mut rows {
            let fits = row.iter().skip(width).all(String::is_empty);
            ensure!(
                fits,
                "{}: the row that starts with {:?} has more cells than the first, which must have the columns' titles",
                file.display(),
                shortened(&row[0])
            );
            row.resize(width, String::new());
        }
        let has_byte_order_mark = bytes.starts_with(BYTE_ORDER_MARK.as_bytes());
        Ok(CsvFile { rows, has_byte_order_mark })
    }

    pub fn titles(&self) -> &[String] {
        &self.rows[0]
    }

    /// Adds an empty column, and returns its index.
    pub fn add_column(&mut self, title: &str) -> usize {
        self.rows[0].push(title.to_owned());
        self.rows[1..].iter_mut().for_each(|row| row.push(String::new()));
        self.titles().len() - 1
    }

    /// The first column with one of these titles.
    pub fn find(&self, titles: &[&str]) -> Option<usize> {
        self.titles().iter().position(|own| titles.iter().any(|title| own.trim().eq_ignore_ascii_case(title)))
    }

    /// Writes other rows. Canvas reads no tabs, and Moodle expects commas and UTF-8 unless it is told otherwise.
    pub fn write_like(&self, rows: &[Vec<String>]) -> Result<String> {
        let start = if self.has_byte_order_mark { BYTE_ORDER_MARK } else { "" };
        let mut writer = csv::Writer::from_writer(Vec::from(start));
        rows.iter().try_for_each(|row| writer.write_record(row))?;
        Ok(String::from_utf8(writer.into_inner()?)?)
    }
}

/// Excel's plain "CSV" is in the system's code page.
fn decode(file: &Path, bytes: &[u8]) -> Result<String> {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    let (text, encoding, is_malformed) = detector.guess(None, Utf8Detection::Allow).decode(bytes);
    EncodingError::check(&text, is_malformed)?;
    if encoding.output_encoding() != encoding_rs::UTF_8 {
        eprintln!(
            "warning: {} was read as {}. If names look wrong, save it as \"CSV UTF-8\".",
            file.display(),
            encoding.name()
        );
    }
    Ok(text.into_owned())
}

/// Removes a first line such as `sep=;`, which only Excel reads.
fn without_separator_hint(text: &str) -> &str {
    text.strip_prefix("sep=").and_then(|rest| rest.split_once('\n')).map_or(text, |(_, rest)| rest)
}
