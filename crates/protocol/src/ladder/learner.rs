//! The learner of Multi-Paxos. A command is chosen for a slot once a majority has voted for it in one round.

use super::{Accepted, Context, Learned, Out, Request, Rule, Server};
use crate::{Ballot, NodeId, NodeSet};

impl Server {
    /// Counts another server's vote (slide 86).
    pub(super) fn on_learn(
        &mut self,
        ctx: Context<'_>,
        from: NodeId,
        slot: u32,
        round: Ballot,
        request: &Request,
        out: &mut Out,
    ) {
        self.count_vote(slot, round, request, from);
        let have = self.voters(slot, round).len();
        let need = ctx.config.majority();
        out.rule(Rule::NoteLearn { value: request.value.clone(), from, have, need });
    }

    pub(super) fn count_vote(&mut self, slot: u32, round: Ballot, request: &Request, voter: NodeId) {
        let mut tallies = self.learns.get(slot).cloned().unwrap_or_default();
        match tallies.iter_mut().find(|tally| tally.round == round) {
            Some(tally) => {
                tally.by.insert(voter);
            }
            None => {
                tallies.push(Learned { round, request: request.clone(), by: [voter].into_iter().collect() });
            }
        }
        self.learns.set(slot, tallies);
    }

    /// Counts the leader's vote for its own proposal. Where only the leader gets learns, it counts the others alone.
    pub(super) fn count_own_vote(&mut self, ctx: Context<'_>, slot: u32, request: &Request) {
        if ctx.config.learns_from_all() {
            self.count_vote(slot, self.round, request, ctx.me);
        }
    }

    /// The servers known to have voted for a slot in a round.
    pub(super) fn voters(&self, slot: u32, round: Ballot) -> NodeSet {
        let mut tallies = self.learns.get(slot).into_iter().flatten();
        tallies.find(|tally| tally.round == round).map_or_default(|tally| tally.by)
    }

    /// The number of [`Server::voters`] besides this server.
    pub(super) fn other_votes(&self, ctx: Context<'_>, slot: u32, round: Ballot) -> u32 {
        let mut voters = self.voters(slot, round);
        voters.remove(ctx.me);
        voters.len()
    }

    /// The proposal that a majority is known to have voted for in a slot.
    pub(super) fn chosen(&self, ctx: Context<'_>, slot: u32) -> Option<Accepted> {
        let tally = self.learns.get(slot)?.iter().find(|tally| tally.by.len() >= ctx.config.majority())?;
        Some(Accepted { round: tally.round, by: tally.round.proposer, request: tally.request.clone() })
    }

    /// The proposal of the first unexecuted slot, if `chosen` shows that it is chosen.
    ///
    /// The leader proposes one command at a time, so a later slot chosen in the round of this server's vote also proves
    /// it. Learns that were lost in a crash or in transit therefore do no harm.
    pub(super) fn next_chosen(&self, chosen: impl Fn(u32) -> Option<Accepted>) -> Option<Accepted> {
        let slot = self.done + 1;
        chosen(slot).or_else(|| {
            let vote = self.accepted.get(slot)?;
            let later =
                (slot + 1..=self.learns.highest().max(self.commits.highest())).rev().find_map(&chosen)?;
            (later.round == vote.round).then(|| vote.clone())
        })
    }

    /// Counts the votes in the log again after a crash. Each shows that this server and the round's leader voted.
    pub(super) fn recount_votes(&mut self, ctx: Context<'_>) {
        let votes = self.accepted.clone();
        let done = self.done;
        for (slot, vote) in votes.iter().filter(|(slot, _)| *slot > done) {
            self.count_vote(slot, vote.round, &vote.request, ctx.me);
            self.count_vote(slot, vote.round, &vote.request, vote.by);
        }
    }
}
