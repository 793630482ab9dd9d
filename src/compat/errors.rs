//! Converts errors and downloads to the released enums, which have no variants for them.

use crate::app::{Alert, Download, ExportFormat, Problem};

impl From<Alert> for Problem {
    fn from(alert: Alert) -> Self {
        Problem::Refused(alert.words().into())
    }
}

impl From<Download> for ExportFormat {
    fn from(download: Download) -> Self {
        match download {
            Download::Lesson | Download::Code => ExportFormat::Lesson,
            Download::Backup | Download::HandIn => ExportFormat::Run,
        }
    }
}
