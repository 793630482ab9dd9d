//! Searches for the leaders that bring about a table of logs.
//!
//! A server's term only rises, so any run can be reordered term by term. Once the leaders' logs are fixed,
//! the followers are independent of each other. A state therefore holds the *set* of logs that each server
//! may have, its *options*, and every combination of them can occur. A step chooses only the next leader, its
//! log and its voters. The table is reachable if, in some state, each server's final log is an option.
//!
//! More options never prevent a step, so the search skips a state that an expanded one *covers*. It also
//! skips a state that misses the table even by an optimistic bound, or that has lost one of its entries.
//!
//! Leaders create only entries that are in the table. An entry that is later overwritten everywhere could
//! matter only by displacing others. That this loses no table is tested, not proved: `cross_checks.rs`
//! compares the verdicts with an enumeration that includes such entries.

use super::prefixes::{EMPTY_LOG, Prefix, Prefixes};
use super::tree::{Span, Tree};
use protocol::raft::Term;
use protocol::{NodeId, NodeSet, saturating_u32};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Most elections lead nowhere new, so this many count as one table of the budget.
const ELECTIONS_PER_TABLE: usize = 5;

/// The search has used up its budget.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooHard;

/// One leader's term in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reign {
    pub term: Term,
    pub leader: NodeId,
    /// The majority that elects it, including itself.
    pub voters: NodeSet,
    /// The other servers whose logs it changes.
    pub followers: NodeSet,
    /// Every server's log at the end of the term.
    pub logs: Vec<Vec<Term>>,
}

/// How much of a leader's earlier entries a follower gets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Repair {
    Partial,
    Whole,
}

/// The logs that each server may have.
type Options = Vec<Prefixes>;

#[derive(Clone, Copy)]
struct Election {
    leader: NodeId,
    voters: NodeSet,
    span: Span,
}

impl Election {
    /// Returns those of a server's options that fit its role in this election.
    fn restrict(self, options: &Options, server: NodeId) -> Prefixes {
        let logs = options[server.index()];
        if server == self.leader {
            Prefixes::only(self.span.start)
        } else if self.voters.contains(server) {
            logs.intersection(Prefixes::at_most(self.span.start))
        } else {
            logs
        }
    }
}

struct State {
    options: Options,
    /// The last term that has passed.
    term: Term,
    /// The index of the previous state.
    parent: Option<usize>,
    /// The election in `term`, if that term had a leader.
    election: Option<Election>,
}

/// Supersets of the logs that can occur from some state on.
struct UpperBound {
    options: Options,
    /// The logs with which leaders may be elected.
    leader_logs: Prefixes,
}

pub(super) struct Search<'a> {
    tree: &'a Tree,
    repair: Repair,
    majority: usize,
    states: Vec<State>,
    seen: BTreeSet<(Term, Options)>,
    /// For each term, the expanded states that no other covers.
    widest: BTreeMap<Term, Vec<Options>>,
    queue: VecDeque<usize>,
}

impl<'a> Search<'a> {
    pub fn new(tree: &'a Tree, repair: Repair) -> Self {
        Search {
            tree,
            repair,
            majority: tree.logs.len() / 2 + 1,
            states: Vec::new(),
            seen: BTreeSet::new(),
            widest: BTreeMap::new(),
            queue: VecDeque::new(),
        }
    }

    /// Returns a run, if there is one. Runs with few leaders that leave no entry are tried first.
    pub fn plan(mut self, budget: &mut u32) -> Result<Option<Vec<Reign>>, TooHard> {
        let options = vec![Prefixes::only(EMPTY_LOG); self.tree.logs.len()];
        self.push(State { options, term: 0, parent: None, election: None });
        while let Some(at) = self.next() {
            let State { ref options, term, .. } = self.states[at];
            if self.allows_table(options) {
                return Ok(Some(self.reigns(at)));
            }
            if self.allows_table(&self.upper_bound(options, term).options) {
                self.expand(at, self.tree.leaves(term + 1), budget)?;
            }
        }
        Ok(None)
    }

    /// Returns the longest prefix that all leaders after the table's state have.
    pub fn safe_prefix(mut self, budget: &mut u32) -> Result<Prefix, TooHard> {
        let options = self.tree.logs.iter().copied().map(Prefixes::only).collect();
        self.push(State { options, term: self.tree.last_term(), parent: None, election: None });
        let mut safe = Prefixes::ALL;
        while let Some(at) = self.next() {
            let State { ref options, term, .. } = self.states[at];
            safe = safe.intersection(self.tree.common_prefixes(self.electable(options)));
            // Only a leader that lacks one of these prefixes can change the answer.
            let leader_logs = self.upper_bound(options, term).leader_logs;
            if !safe.is_subset(self.tree.common_prefixes(leader_logs)) {
                self.expand(at, Prefixes::NONE, budget)?;
            }
        }
        Ok(safe.highest().unwrap_or(EMPTY_LOG))
    }

    fn servers(&self) -> impl Iterator<Item = NodeId> {
        (0..=u8::MAX).map(NodeId).take(self.tree.logs.len())
    }

    fn allows_table(&self, options: &Options) -> bool {
        options.iter().zip(&self.tree.logs).all(|(logs, &final_log)| logs.contains(final_log))
    }

    /// Adds the states after the next term in which the `kept` logs survive.
    fn expand(&mut self, at: usize, kept: Prefixes, budget: &mut u32) -> Result<(), TooHard> {
        let options = self.states[at].options.clone();
        let term = self.states[at].term + 1;
        let parent = Some(at);
        let spans = if let Some(span) = self.tree.span(term) {
            vec![span]
        } else {
            // A term without entries has no leader, or one that only spreads older entries.
            self.push(State { options: options.clone(), term, parent, election: None });
            self.electable(&options).iter().rev().map(Span::without_entries).collect()
        };
        let elections: Vec<_> = spans.into_iter().flat_map(|span| self.elections(&options, span)).collect();
        let cost = saturating_u32(elections.len().div_ceil(ELECTIONS_PER_TABLE));
        *budget = budget.checked_sub(cost).ok_or(TooHard)?;
        for election in elections {
            let state =
                State { options: self.after(&options, election), term, parent, election: Some(election) };
            if can_hold_all(&state.options, kept) && !self.is_covered(&state) {
                self.push(state);
            }
        }
        Ok(())
    }

    /// Returns a key that equivalent states share. Servers with the same final log are interchangeable. So
    /// are all terms after the table's last, which makes the search finite.
    fn canonical(&self, state: &State) -> (Term, Options) {
        let mut servers: Vec<_> = self.tree.logs.iter().copied().zip(state.options.iter().copied()).collect();
        servers.sort_unstable();
        let options = servers.into_iter().map(|(_final_log, logs)| logs).collect();
        (state.term.min(self.tree.last_term()), options)
    }

    /// Whether an expanded state includes this one's options, so that it can lead to nothing new.
    fn is_covered(&self, state: &State) -> bool {
        let (term, options) = self.canonical(state);
        self.widest.get(&term).is_some_and(|widest| widest.iter().rev().any(|other| covers(other, &options)))
    }

    /// Returns the next state to expand.
    fn next(&mut self) -> Option<usize> {
        loop {
            let at = self.queue.pop_front()?;
            if !self.is_covered(&self.states[at]) {
                let (term, options) = self.canonical(&self.states[at]);
                let widest = self.widest.entry(term).or_default();
                widest.retain(|other| !covers(&options, other));
                widest.push(options);
                return Some(at);
            }
        }
    }

    /// Queues a state if it is new. A leader without entries makes a run hard to follow, so it is tried last.
    fn push(&mut self, state: State) {
        if !self.seen.insert(self.canonical(&state)) {
            return;
        }
        let at = self.states.len();
        if state.election.is_some_and(|election| !election.span.has_entries()) {
            self.queue.push_back(at);
        } else {
            self.queue.push_front(at);
        }
        self.states.push(state);
    }

    /// Returns the logs with which some server can win the next election.
    fn electable(&self, options: &Options) -> Prefixes {
        // A candidate does best if every voter has its least up-to-date option.
        let mut lowest: Vec<Prefix> = options.iter().copied().map(Prefixes::lowest).collect();
        lowest.sort_unstable();
        let winning = Prefixes::at_least(lowest[self.majority - 1]);
        let held = options.iter().copied().fold(Prefixes::NONE, Prefixes::union);
        held.intersection(winning)
    }

    /// Returns the ways to elect a leader with this span.
    fn elections(&self, options: &Options, span: Span) -> Vec<Election> {
        let servers_where = |test: &dyn Fn(Prefixes) -> bool| -> NodeSet {
            self.servers().filter(|server| test(options[server.index()])).collect()
        };
        let candidates = servers_where(&|logs| logs.contains(span.start));
        // A server votes only for a log that is at least as up-to-date as its own (Raft, section 5.4.1).
        let voter_logs = Prefixes::at_most(span.start);
        let can_vote = servers_where(&|logs| !logs.intersection(voter_logs).is_empty());
        // Voting rules out none of these servers' options, so there is no need to try without them.
        let always_vote = servers_where(&|logs| logs.is_subset(voter_logs));

        let mut elections = Vec::new();
        for leader in candidates.iter() {
            let mut required = always_vote;
            required.insert(leader);
            // Any other voter loses options, so only as many vote as a majority needs.
            let size = self.majority.max(required.len() as usize);
            let voter_sets = can_vote.subsets().filter(|&voters| required.is_subset(voters));
            let quorums = voter_sets.filter(|voters| voters.len() as usize == size);
            elections.extend(quorums.map(|voters| Election { leader, voters, span }));
        }
        // A leader that keeps its entries makes the most natural run. It goes last, so that `push` leaves it at
        // the front of the queue if the term has entries.
        elections.reverse();
        elections.sort_by_cached_key(|election| {
            let final_log = self.tree.logs[election.leader.index()];
            self.tree.path(final_log).contains(span.end)
        });
        elections
    }

    /// Returns the options at the end of the elected leader's term.
    fn after(&self, options: &Options, election: Election) -> Options {
        let logs_of = |server: NodeId| {
            if server == election.leader {
                return Prefixes::only(election.span.end);
            }
            // Messages may be lost, so a follower may also keep its log.
            let before = election.restrict(options, server);
            before.union(self.received(before, election.span))
        };
        self.servers().map(logs_of).collect()
    }

    /// Returns the logs that a leader can turn these into: any prefix of its own that the follower lacks.
    fn received(&self, logs: Prefixes, span: Span) -> Prefixes {
        let sent = match self.repair {
            Repair::Partial => self.tree.path(span.end),
            Repair::Whole => self.tree.path(span.end).intersection(Prefixes::at_least(span.start)),
        };
        // A follower truncates only at a conflict, so a prefix that it has changes nothing (section 5.3).
        sent.difference(self.tree.common_prefixes(logs))
    }

    /// Bounds the logs after the term `passed`, by assuming that voting and leading rule out no option, and
    /// that all possible leaders of a term act. Both assumptions only add logs.
    fn upper_bound(&self, options: &Options, passed: Term) -> UpperBound {
        let mut options = options.clone();
        let mut leader_logs = Prefixes::NONE;
        for term in passed + 1.. {
            let before = options.clone();
            let electable = self.electable(&options);
            let spans = match self.tree.span(term) {
                Some(span) if electable.contains(span.start) => vec![span],
                Some(_) => Vec::new(),
                None => electable.iter().map(Span::without_entries).collect(),
            };
            for (logs, &held) in options.iter_mut().zip(&before) {
                for &span in &spans {
                    *logs = logs.union(self.received(held, span));
                }
            }
            leader_logs = leader_logs.union(electable);
            // The terms after the table's last are alike: if one adds nothing, no later one does.
            if term > self.tree.last_term() && options == before {
                break;
            }
        }
        UpperBound { options, leader_logs }
    }

    /// Returns the run to a state that allows the table, by picking each server's logs backwards from there.
    fn reigns(&self, at: usize) -> Vec<Reign> {
        let mut state = &self.states[at];
        let mut logs = self.tree.logs.clone();
        let mut reigns = Vec::new();
        while let Some(parent) = state.parent {
            let previous = &self.states[parent];
            if let Some(election) = state.election {
                let earlier_log = |server: NodeId| {
                    let options = election.restrict(&previous.options, server);
                    self.log_before(logs[server.index()], options, election.span)
                };
                let before: Vec<Prefix> = self.servers().map(earlier_log).collect();
                reigns.push(self.reign(state.term, election, &before, &logs));
                logs = before;
            }
            state = previous;
        }
        reigns.reverse();
        reigns
    }

    /// Picks an option from which a server gets to `log` in one term. The longest prefix of `log` is best,
    /// because the server then gets its entries early, and few others.
    fn log_before(&self, log: Prefix, options: Prefixes, span: Span) -> Prefix {
        if let Some(prefix) = options.intersection(self.tree.path(log)).highest() {
            return prefix;
        }
        let can_become_log = |&option: &Prefix| self.received(Prefixes::only(option), span).contains(log);
        options.iter().find(can_become_log).expect("the log was an option")
    }

    /// Describes a term, given every server's log before and after it.
    fn reign(&self, term: Term, election: Election, before: &[Prefix], after: &[Prefix]) -> Reign {
        let leader = election.leader;
        let followers: NodeSet =
            self.servers().filter(|&id| id != leader && before[id.index()] != after[id.index()]).collect();
        // A bare majority suffices. The leader comes first, then the servers that it must reach anyway.
        let mut voters: Vec<NodeId> = election.voters.iter().collect();
        voters.sort_by_key(|&id| (id != leader, !followers.contains(id)));
        let voters = voters.into_iter().take(self.majority).collect();
        let logs = after.iter().map(|&log| self.tree.terms(log)).collect();
        Reign { term, leader, voters, followers, logs }
    }
}

fn covers(wider: &Options, narrower: &Options) -> bool {
    narrower.iter().zip(wider).all(|(narrow, &wide)| narrow.is_subset(wide))
}

/// Whether each of these logs can be on a different server. An entry that no server holds is gone for good,
/// so a run to the table keeps every branch of the tree somewhere at all times.
fn can_hold_all(servers: &[Prefixes], logs: Prefixes) -> bool {
    let Some((first, others)) = servers.split_first() else { return logs.is_empty() };
    if logs.len() > servers.len() {
        return false;
    }
    // The first server holds one of the logs, or none.
    first.intersection(logs).iter().any(|log| can_hold_all(others, logs.without(log)))
        || can_hold_all(others, logs)
}
