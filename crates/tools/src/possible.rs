//! The search for the runs that a node cannot tell apart.

use super::frame;
use check::possible::{Case, PossibleRuns, possible_runs};
use lesson::share::{Run, RunError, parse_packed, write_packed};
use protocol::NodeId;
use sim::{History, LocalHistory};

/// The case of each run, and the position from which the run with a broken rule differs. That run comes last.
type Head = (Vec<Case>, Option<usize>);

pub(super) fn answer(run: &Run, node: NodeId) -> Result<String, String> {
    let history = run.history().map_err(RunError::words)?;
    let PossibleRuns { runs, broken } = possible_runs(&LocalHistory::of(&history, node));
    let head: Head = (runs.iter().map(|(case, _)| *case).collect(), broken.as_ref().map(|(_, start)| *start));
    let histories =
        runs.iter().map(|(_, history)| history).chain(broken.as_ref().map(|(history, _)| history));
    let packed: Vec<String> =
        histories.map(|history| write_packed(&Run::of_line(history, run.terms, None))).collect();
    Ok(frame::write(&head, &packed.iter().map(String::as_str).collect::<Vec<_>>()))
}

pub fn parse_reply(reply: &str) -> Option<PossibleRuns> {
    let ((cases, start), texts): (Head, _) = frame::parse(reply)?;
    let unpack = |text: &&str| parse_packed(text).ok()?.history().ok();
    let histories = texts.iter().map(unpack).collect::<Option<Vec<History>>>()?;
    let broken = histories.last().cloned().zip(start);
    Some(PossibleRuns { runs: cases.into_iter().zip(histories).collect(), broken })
}
