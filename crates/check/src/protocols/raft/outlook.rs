//! Rules out futures of a Raft run by argument, because terms can rise for ever and no search could.
//!
//! Each argument is sound but incomplete: what it does not rule out may still be impossible.

use super::{server, servers};
use protocol::raft::{Body, Bug, Config, Entry, EntryId, Index, Log, Message, Rpc, Server, State, Term};
use protocol::{Link, MessageKind, NodeId, NodeSet, Setup, saturating_u32};
use sim::{Packet, World, is_client_waiting};

/// The calls and replies in flight.
fn rpcs(world: &World) -> impl Iterator<Item = (&Packet, &Rpc)> {
    world.in_flight().iter().filter_map(|packet| match &packet.message {
        protocol::Message::Raft(Message::Rpc(rpc)) => Some((&**packet, rpc)),
        _ => None,
    })
}

fn has_entries(rpc: &Rpc) -> bool {
    matches!(&rpc.body, Body::AppendEntries { entries, .. } if !entries.is_empty())
}

/// Returns a bound on a server's commit index, if no new command arrives, no server restarts and no link heals.
pub(super) fn commit_ceiling(world: &World, id: NodeId) -> Index {
    let mut connected = NodeSet::from_iter([id]);
    // Each pass follows one more link, and no path has more links than there are servers.
    for _ in servers(world) {
        let is_linked = |other| {
            connected
                .iter()
                .any(|member| member == other || !world.cuts().contains(&Link::new(member, other)))
        };
        let running = servers(world).map(|(other, _)| other).filter(|&other| !world.is_down(other));
        connected = running.filter(|&other| is_linked(other)).collect();
    }
    commit_ceiling_among(world, connected)
}

/// Returns a bound on the commit indexes of these servers, if no new command arrives and no other server sends anything.
pub fn commit_ceiling_among(world: &World, group: NodeSet) -> Index {
    let has_request = world.in_flight().iter().any(|packet| packet.message.kind() == MessageKind::Request);
    let Setup::Raft(config) = &**world.setup() else { return Index::MAX };
    if has_request || is_client_waiting(world) || config.has(Bug::CommitsOldTerms) {
        return Index::MAX;
    }
    let own = servers(world).filter(|(id, _)| group.contains(*id)).map(|(id, server)| {
        let last = server.log.last();
        // A leader counts replicas only for entries of its own term (Raft, section 5.4.2).
        let may_commit = last.term == server.current_term && may_be_confirmed(world, config, id, group);
        if may_commit { last.index.max(server.commit_index) } else { server.commit_index }
    });
    let announced = rpcs(world).filter_map(|(packet, rpc)| match rpc.body {
        Body::AppendEntries { leader_commit, .. } if group.contains(packet.to) => Some(leader_commit),
        _ => None,
    });
    own.chain(announced).max().unwrap_or(0)
}

/// Whether a server leads, and a majority may yet confirm one of its uncommitted entries.
fn may_be_confirmed(world: &World, config: &Config, id: NodeId, group: NodeSet) -> bool {
    let Some(leader @ Server { state: State::Leader { followers }, .. }) = server(world.node(id)) else {
        return false;
    };
    let may_confirm = |&(other, follower): &(NodeId, &Server)| {
        let is_success = |(packet, _): (&Packet, _)| {
            packet.from == other && packet.message.kind() == MessageKind::Accepted
        };
        group.contains(other) && follower.current_term <= leader.current_term
            || followers.get(&other).is_some_and(|progress| progress.match_index > leader.commit_index)
            || rpcs(world).any(is_success)
    };
    saturating_u32(servers(world).filter(may_confirm).count()) >= config.majority()
}

/// The futures of a state in which servers may also restart, links may heal, and leaders may get new commands.
pub struct Outlook<'a> {
    world: &'a World,
    config: &'a Config,
}

impl<'a> Outlook<'a> {
    /// Returns `None` unless the run follows Raft's rules for votes and logs.
    pub fn of(world: &'a World) -> Option<Self> {
        let Setup::Raft(config) = &**world.setup() else { return None };
        let bugs = [
            Bug::IgnoresLogs,
            Bug::ComparesLengths,
            Bug::ForgetsVote,
            Bug::AlwaysTruncates,
            Bug::CountsOldReplies,
        ];
        (!bugs.into_iter().any(|bug| config.has(bug))).then_some(Outlook { world, config })
    }

    /// Whether a server leads in a term, or may come to.
    pub fn may_lead(&self, id: NodeId, term: Term) -> bool {
        // Only the leader of an earlier term can change a log before the vote.
        let highest = self.highest_term();
        let mut last_writer = None;
        // The terms after `highest + 1` cannot change the answer. `may_win` holds in that term for the server
        // with the most up-to-date log, because every server is free to vote and none objects. `last_writer` is
        // then above every server's term, so no log counts as fixed, just as with any later writer.
        for earlier in 1..term.min(highest.saturating_add(2)) {
            let is_append = |(_, rpc): (_, &Rpc)| rpc.term == earlier && has_entries(rpc);
            let has_leader = self.config.server_ids().any(|id| self.may_win(id, earlier, last_writer));
            if has_leader || rpcs(self.world).any(is_append) {
                last_writer = Some(earlier);
            }
        }
        self.may_win(id, term, last_writer)
    }

    /// Like [`Self::may_lead`], given the last earlier term whose leader can still change logs.
    fn may_win(&self, id: NodeId, term: Term, last_writer: Option<Term>) -> bool {
        let Some(candidate) = server(self.world.node(id)) else { return false };
        let counted = match candidate.state {
            _ if candidate.current_term < term => NodeSet::default(),
            State::Leader { .. } if candidate.current_term == term => return true,
            State::Candidate { votes } if candidate.current_term == term => votes,
            // A timeout would start a later term.
            _ => return false,
        };
        // A server rejects entries from a term below its own.
        let has_fixed_log = |server: &Server| last_writer.is_none_or(|writer| writer < server.current_term);
        let is_in_flight = |kind, from, to| {
            rpcs(self.world).any(|(packet, rpc)| {
                (packet.message.kind(), packet.from, packet.to, rpc.term) == (kind, from, to, term)
            })
        };
        let may_vote = |&(other, voter): &(NodeId, &Server)| {
            // A candidate asks only once.
            let is_asked = candidate.current_term < term || is_in_flight(MessageKind::Prepare, id, other);
            let is_free = voter.current_term < term
                || voter.current_term == term && voter.voted_for.is_none_or(|choice| choice == id);
            let objects =
                has_fixed_log(voter) && has_fixed_log(candidate) && voter.log.last() > candidate.log.last();
            counted.contains(other)
                || is_in_flight(MessageKind::Promise, other, id)
                || is_asked && is_free && !objects
        };
        saturating_u32(servers(self.world).filter(may_vote).count()) >= self.config.majority()
    }

    /// Whether a server can know an index to be committed while its term is at most this one.
    pub fn may_commit_by(&self, index: Index, term: Term) -> bool {
        let announces = |(_, rpc): (_, &Rpc)| match rpc.body {
            Body::AppendEntries { leader_commit, .. } => leader_commit >= index,
            _ => false,
        };
        if servers(self.world).any(|(_, server)| server.commit_index >= index)
            || rpcs(self.world).any(announces)
        {
            return true;
        }
        // Otherwise a leader of such a term must count a majority, and a server in a later term confirms nothing more.
        let votes = self.world.ledger().slots.page(index).into_iter().flat_map(|page| &page.votes);
        let past = votes.filter(|(vote, _)| vote.ballot.round <= term).flat_map(|(_, voters)| voters.iter());
        let future = servers(self.world).filter(|(_, server)| server.current_term <= term).map(|(id, _)| id);
        let confirmers: NodeSet = past.chain(future).collect();
        let highest = self.highest_term();
        let may_have_leader = |term| self.config.server_ids().any(|id| self.may_lead(id, term));
        confirmers.len() >= self.config.majority() && (term > highest || (1..=term).any(may_have_leader))
    }

    /// The terms of the entries that a server keeps for ever. They were committed no later than its own term, so every
    /// leader that it can still follow has them (Leader Completeness).
    pub fn final_terms(&self, id: NodeId) -> Vec<Term> {
        let Some(server) = server(self.world.node(id)) else { return Vec::new() };
        let book = &self.world.ledger().slots.terms;
        let is_final =
            |&(index, entry): &(Index, &Entry)| book.committed_by(index, server.current_term) == Some(entry);
        (1..).zip(server.log.entries_from(1)).take_while(is_final).map(|(_, entry)| entry.term).collect()
    }

    /// Whether a command that is not committed at an index can never be, unless it is requested again.
    pub fn is_lost(&self, index: Index, is_command: impl Fn(&Entry) -> bool) -> bool {
        let logs = servers(self.world).map(|(_, server)| &server.log);
        let best_holder = logs.filter(|log| log.get(index).is_some_and(&is_command)).map(Log::last).max();
        !is_client_waiting(self.world)
            && self.is_quiet()
            && best_holder.is_none_or(|last| self.are_leaders_ahead_of(last))
    }

    /// Whether every present and future leader has a more up-to-date log than one with this last entry.
    ///
    /// The servers that are ahead of such a log refuse it their votes. If they block a majority, every new leader is ahead
    /// too, and they stay ahead as long as a repair copies that leader's whole log.
    pub fn are_leaders_ahead_of(&self, last: EntryId) -> bool {
        let all = || servers(self.world).map(|(_, server)| server);
        let supporters = || all().filter(|server| server.log.last() <= last);
        self.is_quiet()
            && all().all(|server| server.log.last().index <= self.config.batch.into())
            && saturating_u32(supporters().count()) < self.config.majority()
            && supporters().all(|server| matches!(server.state, State::Follower { .. }))
    }

    fn highest_term(&self) -> Term {
        servers(self.world).map(|(_, server)| server.current_term).max().unwrap_or(0)
    }

    /// Whether no command is in flight.
    fn is_quiet(&self) -> bool {
        self.world.in_flight().iter().all(|packet| packet.message.kind() != MessageKind::Request)
            && !rpcs(self.world).any(|(_, rpc)| has_entries(rpc))
    }
}
