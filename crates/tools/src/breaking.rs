//! Runs the search for a run that a *What if…* change breaks.

use super::frame;
use super::message::{Reply, write_reply};
use check::breaking::{Breakage, BreakingRun, BreakingSearch, Conclusion};
use lesson::share::{LinkError, Run, RunError, parse_packed, write_packed};
use serde::{Deserialize, Serialize};
use text::Terms;

/// The parameters of the search, apart from the replay.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct BreakingPlan {
    /// The replay's position after its last change.
    pub changed_at: usize,
    /// Whether to end with the standard check, which makes sense only if the rules have changed.
    pub tries_other_clusters: bool,
}

pub(super) struct BreakingJob {
    id: u32,
    terms: Terms,
    search: BreakingSearch,
    conclusion: Option<Conclusion>,
}

/// The head of the final reply. The run that was found follows it.
#[derive(Serialize, Deserialize)]
enum Head {
    Found(Breakage),
    AtLimit(u64),
}

impl BreakingJob {
    pub fn begin(id: u32, plan: BreakingPlan, replay: &str) -> Result<Self, String> {
        let run = parse_packed(replay).map_err(LinkError::words)?;
        let replay = run.history().map_err(RunError::words)?;
        let search = BreakingSearch::new(&replay, plan.changed_at, plan.tries_other_clusters);
        Ok(BreakingJob { id, terms: run.terms, search, conclusion: None })
    }

    /// Expands about this many states. Returns whether there is more work to do.
    pub fn advance(&mut self, states: u32) -> bool {
        if self.conclusion.is_none() {
            self.conclusion = self.search.advance(states);
        }
        self.conclusion.is_none()
    }

    pub fn report(&self) -> String {
        let text = match &self.conclusion {
            None => return write_reply(Reply::Progress(self.id, "")),
            Some(Conclusion::AtLimit(runs)) => frame::write(&Head::AtLimit(*runs), &[]),
            Some(Conclusion::Found(found)) => {
                let run = write_packed(&Run::of_line(&found.run, self.terms, None));
                frame::write(&Head::Found(found.breakage), &[&run])
            }
        };
        write_reply(Reply::Done(self.id, &text))
    }
}

/// Decodes the final reply.
pub fn parse_conclusion(reply: &str) -> Option<Conclusion> {
    let (head, texts) = frame::parse(reply)?;
    Some(match head {
        Head::AtLimit(runs) => Conclusion::AtLimit(runs),
        Head::Found(breakage) => {
            let run = parse_packed(texts.first()?).ok()?.history().ok()?;
            Conclusion::Found(Box::new(BreakingRun { run, breakage }))
        }
    })
}
