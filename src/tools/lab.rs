//! Checks a student's code in slices and reports the verdicts so far.

use super::message::{Reply, write_reply};
use crate::check::lab::{CodeCheck, LabReport};
use crate::share::{LinkError, Run, parse_packed, write_packed};
use crate::text::{Terms, say};

pub(super) struct LabJob {
    id: u32,
    check: CodeCheck,
}

impl LabJob {
    pub fn begin(id: u32, run: &str) -> Result<Self, String> {
        let run = parse_packed(run).map_err(LinkError::words)?;
        Ok(LabJob { id, check: CodeCheck::new(&run.setup).ok_or_else(|| say("problem-tools-other", &[]))? })
    }

    pub fn advance(&mut self, states: u32) -> bool {
        // The starter page checks no code, and so need not compile these searches.
        !cfg!(starter) && !self.check.advance(states)
    }

    pub fn report(&self) -> String {
        let report = self.check.report();
        let packed = report.map(|history| Some(write_packed(&Run::of_line(history, Terms::Standard, None))));
        let text = serde_json::to_string(&packed).expect("a report is serializable");
        write_reply(if report.grade().is_some() {
            Reply::Done(self.id, &text)
        } else {
            Reply::Progress(self.id, &text)
        })
    }
}

/// Decodes a report, whose runs are still packed.
pub(crate) fn parse_report(text: &str) -> Option<LabReport<String>> {
    serde_json::from_str(text).ok()
}
