//! The state of a leader's scout and commanders (paper, figure 6).

use super::{Command, Config, Logged, Out, Pvalues, Vote};
use crate::synod::Adoption;
use crate::{Bug, NodeId, NodeSet};

/// The replies that a commander counts towards its quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answers {
    /// Replies with the commander's own ballot.
    Matching = 0,
    /// Deliberate bug: replies with a higher ballot also count, so the commander ignores preemption.
    Any = 1,
    /// Deliberate bug: acceptors that reported the same command to the scout also count, whatever its ballot. Equal
    /// commands are not equal pvalues.
    Command = 2,
}

/// A scout, which runs phase 1 for a leader.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Scout {
    /// The acceptors that have adopted the scout's ballot.
    pub heard: NodeSet,
    /// The reported pvalue with the highest ballot for each slot.
    pub pvalues: Logged<Vote>,
    /// The highest reported garbage collection boundary. All replicas have executed the lower slots.
    pub collected: u32,
    /// Every reported command with its slot. Recorded only for [`Adoption::MostFrequent`] and [`Answers::Command`]; the
    /// latter also records the acceptor.
    pub told: Vec<(u32, Command, Option<NodeId>)>,
}

impl Scout {
    /// Records the pvalues that an acceptor reports. Section 2.4, `pmax`: the highest ballot wins each slot.
    /// The other choices are deliberate bugs.
    pub(super) fn record_promise(
        &mut self,
        from: NodeId,
        accepted: &Pvalues,
        config: &Config,
        out: &mut Out,
    ) {
        let by = (config.answers == Answers::Command).then_some(from);
        for (slot, vote) in accepted.highest() {
            if by.is_some() || config.adoption == Adoption::MostFrequent {
                self.told.push((slot, vote.command.clone(), by));
            }
            let times = |command: &Command| self.reports_of(slot, command).count();
            let counts = self.pvalues.get(slot).is_none_or(|known| match config.adoption {
                Adoption::Highest | Adoption::Own => known.ballot < vote.ballot,
                Adoption::First => false,
                Adoption::MostFrequent => times(&known.command) < times(&vote.command),
            });
            let is_highest = |known: &Vote| known.ballot < vote.ballot;
            if self.pvalues.get(slot).is_some_and(|known| counts != is_highest(known)) {
                out.bug(Bug::PicksOtherReport);
            }
            if counts {
                self.pvalues.set(slot, vote.clone());
            }
        }
    }

    /// The acceptors that reported this command for a slot. Empty except with [`Answers::Command`].
    pub(super) fn reporters_of(&self, slot: u32, command: &Command) -> NodeSet {
        self.reports_of(slot, command).flatten().collect()
    }

    /// Iterates over the reports of this command for a slot, yielding each sender if it was recorded.
    fn reports_of(&self, slot: u32, command: &Command) -> impl Iterator<Item = Option<NodeId>> {
        self.told.iter().filter(move |report| report.0 == slot && report.1 == *command).map(|report| report.2)
    }
}

/// A commander, which runs phase 2 for one pvalue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Commander {
    /// The acceptors that have accepted the pvalue.
    pub heard: NodeSet,
}
