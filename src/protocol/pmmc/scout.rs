//! The state of a leader's scout and commanders (paper, figure 6).

use super::{Command, Config, Logged, Pvalues, Vote};
use crate::protocol::synod::Adoption;
use crate::protocol::{NodeId, NodeSet};

/// What commanders count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answers {
    /// Answers on their own ballot.
    Matching = 0,
    /// Every answer, whatever ballot it names. Not the deck's rule: they ignore preemption.
    Any = 1,
    /// Answers on their own ballot, and who has told the scout of the same command, on whatever ballot that was accepted.
    /// Not the deck's rule: equal commands are not equal pvalues.
    Command = 2,
}

/// A scout: it asks for promises.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Scout {
    /// The acceptors that have adopted its ballot.
    pub heard: NodeSet,
    /// What they have accepted: the pvalue with the highest ballot for each slot.
    pub pvalues: Logged<Vote>,
    /// Slots below this one are executed by all replicas.
    pub collected: u32,
    /// All commands that it was told of, with their slots, where the most frequent one counts or who has accepted an equal one;
    /// then also by whom.
    pub told: Vec<(u32, Command, Option<NodeId>)>,
}

impl Scout {
    /// Hears what an acceptor has accepted.
    pub(super) fn hear(&mut self, from: NodeId, accepted: &Pvalues, config: &Config) {
        let by = Some(from).filter(|_| config.answers == Answers::Command);
        for (slot, vote) in accepted.highest() {
            if by.is_some() || config.adoption == Adoption::MostFrequent {
                self.told.push((slot, vote.command.clone(), by));
            }
            let times = |command: &Command| self.of(slot, command).count();
            let counts = self.pvalues.get(slot).is_none_or(|known| match config.adoption {
                Adoption::Highest | Adoption::Own => known.ballot < vote.ballot,
                Adoption::First => false,
                Adoption::MostFrequent => times(&known.command) < times(&vote.command),
            });
            if counts {
                self.pvalues.set(slot, vote.clone());
            }
        }
    }

    /// Who has told it of this command for a slot, where that counts.
    pub(super) fn tellers(&self, slot: u32, command: &Command) -> NodeSet {
        self.of(slot, command).flatten().collect()
    }

    /// By whom it was told of this command for a slot, each time.
    fn of(&self, slot: u32, command: &Command) -> impl Iterator<Item = Option<NodeId>> {
        self.told.iter().filter(move |told| told.0 == slot && told.1 == *command).map(|told| told.2)
    }
}

/// A commander: it asks to accept one pvalue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Commander {
    /// The acceptors that have accepted it.
    pub heard: NodeSet,
}
