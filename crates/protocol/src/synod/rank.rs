//! The order of proposers, which breaks ties between ballots of the same round.

use super::{Config, Layout, Ties};
use crate::{Numbering, Set};

/// The rank that a name suggests to a reader.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// The 5 of `P5`, which is also how round.server writes that proposer.
    Number(u64),
    /// A single letter.
    Letter(char),
}

impl Config {
    /// Sorts the proposers if all their names are numbered or all are single letters. Other names keep their order.
    pub(crate) fn rank_proposers(&mut self) {
        let ranks: Set<Rank> =
            self.proposers.iter().filter_map(|proposer| Rank::of(&proposer.name)).collect();
        let letters = ranks.iter().filter(|rank| matches!(rank, Rank::Letter(_))).count();
        let has_order = ranks.len() == self.proposers.len() && (letters == 0 || letters == ranks.len());
        if has_order && self.numbering == Numbering::Pairs && self.switches.ties == Ties::Names {
            self.proposers.sort_by_key(|proposer| Rank::of(&proposer.name));
            if self.layout == Layout::Together {
                self.acceptors = self.proposers.iter().map(|proposer| proposer.name.clone()).collect();
            }
        }
    }
}

impl Rank {
    fn of(name: &str) -> Option<Self> {
        let number = name.trim_start_matches(|c: char| !c.is_ascii_digit()).parse().ok();
        let letter = name.parse::<char>().ok().filter(char::is_ascii_alphabetic);
        number.map(Rank::Number).or(letter.map(|letter| Rank::Letter(letter.to_ascii_uppercase())))
    }
}
