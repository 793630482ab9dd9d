//! `reach`: decides whether the acceptors can end up with the given last votes.

use crate::arguments::Reach;
use anyhow::{Error, Result};
use paxoscope::scene::reach_view;
use paxoscope::share::{Run, write_link};
use paxoscope::text::Terms;

pub fn run(options: &Reach) -> Result<()> {
    let view = reach_view(&options.cells.join(" ")).map_err(Error::msg)?;
    let mut lines = view.explanation;
    if let Some(run) = &view.run {
        lines.extend(
            view.quorums
                .iter()
                .map(|(quorum, value)| format!("With promises from {quorum}, a new proposer sends {value}")),
        );
        let link = write_link(&Run::of_line(run, Terms::Standard, None));
        lines.push(link.unwrap_or_else(|_| "The run is too long for a link.".to_owned()));
    }
    lines.push(if view.run.is_some() { "reachable\n" } else { "unreachable\n" }.to_owned());
    crate::files::write("-".as_ref(), &lines.join("\n"))
}
