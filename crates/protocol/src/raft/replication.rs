//! Log replication and repair (§5.3), and commitment (§5.4.2).

use super::server::Progress;
use super::{Body, Bug, Context, Entry, EntryId, Index, Out, Rule, Server, State};
use crate::{NodeId, Observation, Proposal, Timer, saturating_u32};

/// The leader's side.
impl Server {
    /// §5.3: the leader appends a command to its own log, and then replicates it.
    pub(super) fn append_command(&mut self, ctx: Context<'_>, entry: Entry, out: &mut Out) {
        let index = self.log.last().index + 1;
        out.rule(Rule::AppendCommand { value: entry.command.clone(), index, term: entry.term });
        self.log.append(entry);
        out.write();
        self.report_replicated(ctx.me, index, out);
        self.send_heartbeats(ctx, out);
        self.advance_commit_index(ctx, out);
    }

    /// Sends every follower the entries that it lacks, or none (§5.2, §5.3).
    pub(super) fn send_heartbeats(&mut self, ctx: Context<'_>, out: &mut Out) {
        for follower in ctx.config.others(ctx.me) {
            self.send_entries(ctx, follower, out);
        }
        out.set_timer(Timer::Heartbeat);
    }

    fn send_entries(&mut self, ctx: Context<'_>, follower: NodeId, out: &mut Out) {
        let Some(&mut Progress { next_index, .. }) = self.progress(follower) else { return };
        let entries = self.log.entries_from(next_index).take(ctx.config.batch.into()).cloned().collect();
        let prev_log = self.log.id(next_index - 1);
        let leader_commit = self.commit_index;
        self.call(ctx, follower, Body::AppendEntries { prev_log, entries, leader_commit }, out);
    }

    fn progress(&mut self, follower: NodeId) -> Option<&mut Progress> {
        if let State::Leader { followers } = &mut self.state { followers.get_mut(&follower) } else { None }
    }

    /// §5.3: records how far a follower's log matches. Replies may be reordered, so the indices only grow.
    pub(super) fn on_append_success(
        &mut self,
        ctx: Context<'_>,
        from: NodeId,
        prev_log_index: Index,
        entries: u32,
        out: &mut Out,
    ) {
        let index = prev_log_index + entries;
        let last = self.log.last().index;
        let Some(progress) = self.progress(from) else { return out.rule(Rule::IgnoreLateReply { from }) };
        let before = *progress;
        progress.next_index = before.next_index.max(index.min(last) + 1);
        progress.match_index = before.match_index.max(index.min(last));
        if *progress == before {
            return out.rule(Rule::NoteNoProgress { from });
        }
        out.rule(Rule::NoteMatch { from, index });
        self.advance_commit_index(ctx, out);
        if entries == u32::from(ctx.config.batch) && index < last {
            self.send_entries(ctx, from, out);
        }
    }

    /// §5.3: after a failed consistency check, the leader retries from one entry earlier.
    pub(super) fn on_append_failure(
        &mut self,
        ctx: Context<'_>,
        from: NodeId,
        prev_log_index: Index,
        out: &mut Out,
    ) {
        match self.progress(from) {
            // A reply to any other call is outdated.
            Some(progress) if prev_log_index > 0 && prev_log_index == progress.next_index - 1 => {
                progress.next_index -= 1;
                out.rule(Rule::BackUp { from, index: progress.next_index });
                self.send_entries(ctx, from, out);
            }
            _ => out.rule(Rule::IgnoreLateReply { from }),
        }
    }

    /// Commits the highest entry that a majority has, if it is from the current term (§5.3, §5.4.2).
    fn advance_commit_index(&mut self, ctx: Context<'_>, out: &mut Out) {
        let State::Leader { followers } = &self.state else { return };
        let mut matched: Vec<Index> = followers.values().map(|progress| progress.match_index).collect();
        matched.push(self.log.last().index);
        matched.sort_unstable();
        let EntryId { index, term } = self.log.id(matched[matched.len() - ctx.config.majority() as usize]);
        if index <= self.commit_index {
            return;
        }
        // An entry from an older term can be overwritten even if a majority has it, because a candidate
        // without it may have a later last term and win.
        if term == self.current_term {
            out.rule(Rule::Commit { index });
        } else if ctx.config.has(Bug::CommitsOldTerms) {
            out.bug(crate::Bug::LearnsEarly);
            out.rule(Rule::CommitOldTerm { index, term });
        } else {
            return out.rule(Rule::WaitForOwnTerm { index, term, current: self.current_term });
        }
        self.commit_index = index;
    }
}

/// The follower's side.
impl Server {
    /// §5.3: stores the leader's entries if the log contains the entry before them.
    pub(super) fn on_append_entries(
        &mut self,
        ctx: Context<'_>,
        leader: NodeId,
        prev_log: EntryId,
        entries: &[Entry],
        leader_commit: Index,
        out: &mut Out,
    ) {
        // Log Matching: two logs with an entry of the same index and term are identical up to that entry.
        let success = self.log.contains(prev_log);
        let count = saturating_u32(entries.len());
        let last_new = prev_log.index + count;
        if success {
            self.store(ctx, leader, prev_log.index, entries, out);
            self.report_replicated(leader, last_new, out);
            // Entries after `last_new` may differ from the leader's, so this call cannot commit them.
            if leader_commit.min(last_new) > self.commit_index {
                self.commit_index = leader_commit.min(last_new);
                out.rule(Rule::FollowCommit { index: self.commit_index });
            }
        } else {
            let EntryId { index, term } = prev_log;
            out.rule(match self.log.get(index) {
                Some(own) => Rule::OtherEntry { index, term, own: own.term },
                None => Rule::MissingEntry { index },
            });
        }
        self.reply(
            leader,
            Body::AppendReply { success, prev_log_index: prev_log.index, entries: count },
            out,
        );
    }

    /// Stores entries after an index. Only a conflict deletes entries: the call may be older than the log.
    fn store(&mut self, ctx: Context<'_>, leader: NodeId, after: Index, entries: &[Entry], out: &mut Out) {
        let is_held =
            |&(index, entry): &(Index, &Entry)| self.log.contains(EntryId { term: entry.term, index });
        let held = (after + 1..).zip(entries).take_while(is_held).count();
        let index = after + 1 + saturating_u32(held);
        let new = &entries[held..];
        let deletes =
            index <= self.log.last().index && (!new.is_empty() || ctx.config.has(Bug::AlwaysTruncates));
        if deletes {
            out.rule(if new.is_empty() {
                Rule::DeleteBlindly { index }
            } else {
                Rule::DeleteConflict { index }
            });
            if new.is_empty() {
                out.bug(crate::Bug::DestroysEntry);
            }
            self.log.delete_from(index);
        }
        for entry in new {
            self.log.append(entry.clone());
        }
        if deletes || !new.is_empty() {
            out.write();
        }
        out.rule(match new.last() {
            Some(entry) => {
                let count = saturating_u32(new.len());
                let last = self.log.last().index;
                Rule::StoreEntries { value: entry.command.clone(), count, index, last }
            }
            None => Rule::FollowLeader { leader },
        });
    }

    /// Tells the checker that this log matches the leader's up to an index. As in §5.4.2, that counts towards commitment
    /// only if the entry there is from the leader's term, and then for all earlier entries too.
    fn report_replicated(&self, leader: NodeId, index: Index, out: &mut Out) {
        if self.log.id(index).term == self.current_term {
            for (index, entry) in
                (self.commit_index + 1..=index).zip(self.log.entries_from(self.commit_index + 1))
            {
                let proposal = Proposal { ballot: self.ballot(leader), value: entry.command.clone() };
                out.observe(Observation::AcceptedIn(index, proposal));
            }
        }
    }
}
