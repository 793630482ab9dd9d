//! Runs a student's code: the calls for steps on the stage, and whole checks in slices.

use super::message::{Reply, write_reply};
use check::lab::{CodeCheck, LabReport};
use lesson::share::{LinkError, Run, parse_link, parse_packed, write_packed};
use protocol::script::remote::Missing;
use text::{Terms, say};

/// Makes the calls that the page lacks, and encodes their results.
pub(super) fn answer_calls(calls: &str) -> Result<String, String> {
    let missing: Missing = serde_json::from_str(calls).map_err(|_| say("problem-tools-other", &[]))?;
    // The page reports a run that does not replay.
    let results = missing.answer(|run| drop(parse_link(run).or_else(|_| parse_packed(run))));
    Ok(serde_json::to_string(&results).expect("results are plain data"))
}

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
        !self.check.advance(states)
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
pub fn parse_report(text: &str) -> Option<LabReport<String>> {
    serde_json::from_str(text).ok()
}
