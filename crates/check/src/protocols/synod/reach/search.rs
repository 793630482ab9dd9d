//! The search over tables.
//!
//! An acceptor promises and votes in ascending ballot order, so every run can be reordered ballot by ballot. A ballot
//! then maps one table to the next: a quorum reports its votes, which fixes the value or leaves it free, and some
//! acceptors vote. A ballot is *visible* if the target shows it, and *hidden* if all its votes are overwritten.
//!
//! Three observations keep the search small without losing a run:
//!
//! - A vote that is overwritten matters only as the highest report of a later ballot. Without it, its acceptor would
//!   report something lower. So hidden ballots carry only values that a later visible ballot needs.
//! - The vote of a ballot that stays available longest can stand in for all the others. So a hidden ballot has one
//!   voter. A visible one needs an extra voter only if the target limits what its own voters may promise.
//! - Only the order of the votes matters, and a vote that is highest in no quorum never becomes so. Of two tables
//!   that are equal in this sense, the one that leaves more ballots unused is kept.

use super::obstacle::{Impossibility, Obstacle};
use super::table::{LastVote, ReachError, VoteTable};
use protocol::saturating_u32;
use protocol::{Set, Value};
use std::collections::{BTreeMap, VecDeque};

type Votes = Vec<Option<LastVote>>;

/// The state to reach, by acceptor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Target {
    pub votes: Votes,
    /// The promised ballots, where they are prescribed. 0 means no promise.
    pub promises: Vec<Option<u32>>,
    pub promise_quorum: usize,
    pub accept_quorum: usize,
}

/// One ballot of a run.
#[derive(Clone)]
pub struct PlannedBallot {
    pub vote: LastVote,
    pub quorum: Vec<usize>,
    pub voters: Vec<usize>,
}

/// Returns the ballots that lead to the target, or the obstacle. Plans with few hidden ballots are tried first.
pub(crate) fn plan(target: &Target) -> Result<Result<Vec<PlannedBallot>, Obstacle>, ReachError> {
    plan_within(target, &mut { VoteTable::STATES_MAX })
}

/// Like `plan`, but gives up after `budget` tables, and subtracts those that it visits.
pub fn plan_within(
    target: &Target,
    budget: &mut u32,
) -> Result<Result<Vec<PlannedBallot>, Obstacle>, ReachError> {
    let limit = *budget;
    let visible: Set<&LastVote> = target.votes.iter().flatten().collect();
    let visible: Vec<&LastVote> = visible.iter().copied().collect();
    // Each plan is queued with the number of visible ballots that it has done.
    let mut queue = VecDeque::from([(0, Vec::<PlannedBallot>::new())]);
    // The lowest ballot with which each canonical table has been reached.
    let mut seen = BTreeMap::new();
    let mut furthest = 0;
    while let Some((done, plan)) = queue.pop_front() {
        let Some(&next) = visible.get(done) else { return Ok(Ok(plan)) };
        furthest = furthest.max(done);
        if let Some(cause) = target.evident_cause(next) {
            return Ok(Err(target.obstacle(next, cause)));
        }
        let votes = target.after(&plan);
        let unused = plan.last().map_or(1, |last| last.vote.ballot + 1);
        for ballot in target.successors(&votes, unused, &visible[done..]) {
            let number = ballot.vote.ballot;
            let is_visible = ballot.vote == *next;
            let done = done + usize::from(is_visible);
            let mut votes = votes.clone();
            ballot.apply(&mut votes);
            let lowest = seen.entry((done, canonical(&votes, target.promise_quorum))).or_insert(u32::MAX);
            if number < *lowest {
                *lowest = number;
                let longer = (done, plan.iter().cloned().chain([ballot]).collect());
                if is_visible { queue.push_front(longer) } else { queue.push_back(longer) }
            }
        }
        *budget = limit.saturating_sub(saturating_u32(seen.len()));
        if seen.len() > limit as usize {
            return Err(ReachError::TooHard);
        }
    }
    Ok(Err(target.obstacle(visible[furthest], Impossibility::NoQuorum)))
}

impl PlannedBallot {
    fn apply(&self, votes: &mut Votes) {
        for &voter in &self.voters {
            votes[voter] = Some(self.vote.clone());
        }
    }
}

impl Target {
    pub fn with_majorities(votes: Votes) -> Self {
        let majority = votes.len() / 2 + 1;
        Target { promises: vec![None; votes.len()], votes, promise_quorum: majority, accept_quorum: majority }
    }

    /// Whether this many votes choose a value, and meet every promise quorum.
    fn is_decisive(&self, votes: usize) -> bool {
        votes >= self.accept_quorum && votes + self.promise_quorum > self.votes.len()
    }

    fn holders(&self, vote: &LastVote) -> Vec<usize> {
        (0..self.votes.len()).filter(|&index| self.votes[index].as_ref() == Some(vote)).collect()
    }

    fn may_promise(&self, acceptor: usize, ballot: u32) -> bool {
        self.promises[acceptor].is_none_or(|promised| ballot <= promised)
    }

    fn obstacle(&self, vote: &LastVote, cause: Impossibility) -> Obstacle {
        Obstacle { acceptor: self.holders(vote)[0], cause }
    }

    fn evident_cause(&self, vote: &LastVote) -> Option<Impossibility> {
        let rivals = self.votes.iter().flatten().filter(|other| *other < vote && other.value != vote.value);
        for rival in rivals {
            let holders = self.holders(rival);
            if rival.ballot == vote.ballot {
                return Some(Impossibility::SameBallot(holders[0]));
            }
            if self.is_decisive(holders.len()) {
                return Some(Impossibility::AlreadyChosen(rival.clone()));
            }
        }
        None
    }

    fn after(&self, plan: &[PlannedBallot]) -> Votes {
        let mut votes = vec![None; self.votes.len()];
        for ballot in plan {
            ballot.apply(&mut votes);
        }
        votes
    }

    /// Returns the next visible ballot, and the hidden ones that could come before it.
    fn successors(&self, votes: &Votes, unused: u32, remaining: &[&LastVote]) -> Vec<PlannedBallot> {
        let next = remaining[0];
        let mut ballots = self.visible_ballots(votes, next);
        if unused >= next.ballot {
            return ballots;
        }
        // A hidden ballot takes the lowest unused number, which leaves the most room for others.
        let values: Set<&Value> = remaining.iter().map(|vote| &vote.value).collect();
        for &value in values.iter() {
            let vote = LastVote { ballot: unused, value: value.clone() };
            let Some(quorum) = self.quorum(votes, &vote) else { continue };
            ballots.extend(self.voting_later(unused).map(|voter| PlannedBallot {
                vote: vote.clone(),
                quorum: quorum.clone(),
                voters: vec![voter],
            }));
        }
        ballots
    }

    /// Returns the ways to cast a vote that the target shows.
    fn visible_ballots(&self, votes: &Votes, vote: &LastVote) -> Vec<PlannedBallot> {
        let holders = self.holders(vote);
        let Some(quorum) = self.quorum(votes, vote) else { return Vec::new() };
        if !holders.iter().all(|&holder| self.may_promise(holder, vote.ballot)) {
            return Vec::new();
        }
        let with_voter = |extra: Option<usize>| PlannedBallot {
            vote: vote.clone(),
            quorum: quorum.clone(),
            voters: holders.iter().copied().chain(extra).collect(),
        };
        let mut ballots = Vec::new();
        // A holder without a prescribed promise could report the vote to every later ballot by itself.
        if holders.iter().all(|&holder| self.promises[holder].is_some()) {
            ballots.extend(self.voting_later(vote.ballot).map(|extra| with_voter(Some(extra))));
        }
        ballots.push(with_voter(None));
        ballots
    }

    /// Returns the acceptors whose last vote would overwrite one in this ballot.
    fn voting_later(&self, ballot: u32) -> impl Iterator<Item = usize> {
        (0..self.votes.len())
            .filter(move |&acceptor| self.votes[acceptor].as_ref().is_some_and(|last| last.ballot > ballot))
    }

    /// Returns a quorum whose promises allow the proposal: it reports nothing, or its highest report has that value.
    fn quorum(&self, votes: &Votes, proposal: &LastVote) -> Option<Vec<usize>> {
        let mut ascending: Vec<_> =
            (0..votes.len()).filter(|&acceptor| self.may_promise(acceptor, proposal.ballot)).collect();
        ascending.sort_by_key(|&index| &votes[index]);
        // Only the highest report matters, so the other members may as well have the lowest votes.
        let (lower, higher) = ascending.split_at_checked(self.promise_quorum - 1)?;
        let highest = higher
            .iter()
            .find(|&&index| votes[index].as_ref().is_none_or(|vote| vote.value == proposal.value))?;
        Some([lower, &[*highest]].concat())
    }
}

/// Returns the rank and value of each vote that is highest in some quorum.
fn canonical(votes: &Votes, quorum: usize) -> Vec<Option<(usize, Value)>> {
    let ranked = |vote: &Option<LastVote>| {
        let rank = votes.iter().filter(|other| *other <= vote).count();
        vote.as_ref().filter(|_| rank >= quorum).map(|vote| (rank, vote.value.clone()))
    };
    votes.iter().map(ranked).collect()
}
