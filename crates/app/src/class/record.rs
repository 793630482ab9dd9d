//! The questions that a class was asked, and its votes.

use super::wire::{Phase, Poll};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::rc::Rc;

/// These keep a question within the relay's size limit.
const TEXT_CHARS_MAX: usize = 2_000;
const OPTION_CHARS_MAX: usize = 400;

/// Where a question comes from.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum Origin {
    Lesson { slug: String, part: usize, item: usize },
    Prediction,
}

/// A question's text, in the current language, and its answer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Wording {
    /// The lesson's title.
    pub title: String,
    pub text: String,
    pub options: Vec<String>,
    pub right: Option<usize>,
}

/// One vote on a question.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Round {
    pub id: u64,
    pub is_open: bool,
    /// Each phone's option, by pseudonym. After a restart the relay reports only the phones that have reconnected, so
    /// counts alone could not be merged.
    ballots: Option<Rc<BTreeMap<u64, usize>>>,
    /// The number of phones and of raised hands for each option.
    pub phones: Vec<u16>,
    pub hands: Vec<u16>,
}

impl Round {
    pub(crate) fn open(id: u64, options: usize) -> Self {
        Round {
            id,
            is_open: true,
            ballots: Some(Rc::default()),
            phones: vec![0; options],
            hands: vec![0; options],
        }
    }

    pub(crate) fn merge(&mut self, ballots: &BTreeMap<u64, usize>) {
        let Some(known) = &mut self.ballots else { return };
        Rc::make_mut(known).extend(ballots);
        for (option, count) in self.phones.iter_mut().enumerate() {
            *count =
                known.values().filter(|&&choice| choice == option).count().try_into().unwrap_or(u16::MAX);
        }
    }

    /// Drops the ballots of a round that the relay no longer reports. The counts stay.
    pub(crate) fn compact(&mut self) {
        self.ballots = None;
    }

    pub(crate) fn counts(&self) -> Vec<u16> {
        self.phones.iter().zip(&self.hands).map(|(phones, hands)| phones.saturating_add(*hands)).collect()
    }

    pub(crate) fn total(&self) -> usize {
        self.counts().into_iter().map(usize::from).sum()
    }

    /// The rounded share of an option.
    pub(crate) fn percent(&self, option: usize) -> usize {
        let count = self.counts().get(option).map_or(0, |&count| usize::from(count));
        (200 * count + self.total()).checked_div(2 * self.total()).unwrap_or(0)
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct AskedQuestion {
    pub origin: Origin,
    pub wording: Wording,
    /// The URL fragment of its step.
    pub link: Option<String>,
    pub rounds: Vec<Round>,
    pub is_revealed: bool,
    /// Whether the most popular wrong answer has been played.
    pub is_watched: bool,
    /// Whether it was asked under an earlier room code. Its counts are kept, but it is asked afresh.
    #[serde(default)]
    pub is_retired: bool,
}

impl AskedQuestion {
    pub(crate) fn has_votes(&self) -> bool {
        self.rounds.iter().any(|round| round.total() > 0)
    }

    pub(crate) fn open_round(&self) -> Option<&Round> {
        self.rounds.last().filter(|round| round.is_open)
    }

    /// The closed rounds in which somebody voted.
    pub(crate) fn results(&self) -> impl DoubleEndedIterator<Item = &Round> {
        self.rounds.iter().filter(|round| !round.is_open && round.total() > 0)
    }

    /// The round that a raised hand counts towards.
    pub(crate) fn current_round_mut(&mut self) -> Option<&mut Round> {
        let index = self.rounds.iter().rposition(|round| round.is_open || round.total() > 0);
        let index = index.or(self.rounds.len().checked_sub(1))?;
        self.rounds.get_mut(index)
    }

    /// The counts that the audience may see. While the vote is open, these are only the raised hands.
    pub(crate) fn public_counts(&self) -> Vec<u16> {
        let result = || self.results().next_back().map(Round::counts);
        self.open_round()
            .map(|round| round.hands.clone())
            .or_else(result)
            .unwrap_or_else(|| vec![0; self.wording.options.len()])
    }

    pub(crate) fn poll(&self) -> Option<Poll> {
        let round = self.rounds.last()?;
        let clipped = |text: &String, limit| text.chars().take(limit).collect();
        Some(Poll {
            id: round.id,
            round: 1 + self.results().filter(|earlier| earlier.id != round.id).count(),
            text: clipped(&self.wording.text, TEXT_CHARS_MAX),
            options: self.wording.options.iter().map(|option| clipped(option, OPTION_CHARS_MAX)).collect(),
            phase: match (round.is_open, self.is_revealed) {
                (true, _) => Phase::Open,
                (false, false) => Phase::Closed,
                (false, true) => Phase::Revealed { right: self.wording.right, link: self.link.clone() },
            },
        })
    }
}
