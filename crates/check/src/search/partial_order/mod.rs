//! Partial-order reduction for every protocol.
//!
//! A step is *silent* if it changes only the private state of its node: it sends nothing, reports nothing to the
//! ledger, spends no budget, leaves its lease timer alone and changes nothing that a goal reads. Counting the first promise
//! of a quorum is an example. The search takes silent steps only as part of a *transaction*: silent steps at one node, followed at once by
//! a visible step at that node (Lipton, "Reduction", CACM 1975).
//!
//! This preserves the verdict and the length of the shortest run, because any run to a safety goal can be rewritten,
//! without making it longer, into one that the search explores:
//!
//! 1. Remove its drops. The messages stay in flight instead.
//! 2. Remove the deliveries of obsolete messages (see `Obsolescence`) and the steps that change nothing.
//! 3. Postpone each silent step until just before its node's next visible step, or remove it if there is none. Steps in
//!    between cannot notice, and its message can wait because the network keeps no order.
//! 4. If a shorter transaction has the same output, and silent steps lead from there to the same node state within the
//!    same total length and using no other messages, substitute those. Continue with the rest of the run.
//!
//! A transaction costs as many steps as it contains, and states are expanded in order of that distance (Dijkstra's
//! algorithm with a bucket queue). Goals about progress depend on the messages in flight and are not supported.
//!
//! Obsolete messages, including those to crashed nodes, are discarded only if no node can restart. Symmetry
//! is not used. The tests compare the distance to every visible state with that in an unreduced search.

#[cfg(test)]
mod cross_checks;
mod transactions;

use super::code::{EncodedState, Frontier};
use super::coverage::Coverage;
use super::interner::Interner;
use super::memo::Memo;
use super::outcome::{Outcome, SearchProgress};
use super::steps::pair;
use super::strategy::{Strategy, exhausted};
use super::visited::VisitedSet;
use crate::{Bounds, Goal, Spent, checks};
use protocol::saturating_u32;
use sim::{Event, World};
use std::collections::VecDeque;
use transactions::Transactions;

pub(super) struct PartialOrderSearch {
    root: World,
    interner: Interner,
    transactions: Transactions,
    /// Whether a message is obsolete, by its receiver's state.
    obsolete: Memo,
    expanded: VisitedSet<u64>,
    /// The parent and transaction of each queued state.
    origins: Vec<(u32, u32)>,
    /// The states at the current depth, at the next one, and so on.
    queue: VecDeque<Bucket>,
    /// Reused buffers: the current state, its successor and an intermediate one.
    codes: [EncodedState; 3],
    progress: SearchProgress,
    coverage: Coverage,
}

#[derive(Default)]
struct Bucket {
    states: Frontier,
    members: VisitedSet<u64>,
}

impl PartialOrderSearch {
    pub(super) fn supports(goals: &[Goal]) -> bool {
        !goals.is_empty() && goals.iter().all(Goal::is_safety)
    }

    pub(super) fn new(spent: Spent, root: World, bounds: Bounds, goals: Vec<Goal>) -> Self {
        let (interner, code) = Interner::new(&root, bounds, spent, goals);
        let mut search = PartialOrderSearch {
            coverage: Coverage::new(root.setup()),
            root,
            interner,
            transactions: Transactions::default(),
            obsolete: Memo::default(),
            expanded: VisitedSet::default(),
            origins: Vec::new(),
            queue: VecDeque::new(),
            codes: std::array::from_fn(|_| code.clone()),
            progress: SearchProgress::default(),
        };
        search.enqueue(&code, (0, 0), 0);
        search
    }

    fn enqueue(&mut self, code: &EncodedState, origin: (u32, u32), steps: usize) {
        self.progress.generated += 1;
        if self.queue.len() <= steps {
            self.queue.resize_with(steps + 1, Bucket::default);
        }
        let bucket = &mut self.queue[steps];
        if bucket.members.insert(code.fingerprint) {
            bucket.states.push(saturating_u32(self.origins.len()), code);
            self.origins.push(origin);
        }
    }

    /// Removes the nearest unexpanded state from the queue.
    fn dequeue(&mut self, code: &mut EncodedState) -> Option<u32> {
        let mut depth = self.progress.depth;
        loop {
            match self.queue.front_mut()?.states.pop(code) {
                Some(index) if self.expanded.insert(code.fingerprint) => {
                    self.progress.depth = depth;
                    return Some(index);
                }
                Some(_) => {}
                None => {
                    self.queue.pop_front();
                    depth += 1;
                }
            }
        }
    }

    fn expand(&mut self, index: u32, [code, next, before]: &mut [EncodedState; 3]) {
        for id in self.transactions.enabled(&mut self.interner, code) {
            let causes = self.transactions.causes(id);
            let steps = causes.len();
            let is_possible = causes.iter().enumerate().all(|(position, &cause)| {
                std::mem::swap(next, before);
                self.interner.take(if position == 0 { code } else { before }, cause, next).is_some()
            });
            if is_possible {
                self.discard_obsolete(next);
                if !is_only_loss(code, next) {
                    self.enqueue(next, (index, id), steps);
                }
            }
        }
    }

    fn discard_obsolete(&mut self, code: &mut EncodedState) {
        let Interner { setup, bounds, states, messages, .. } = &self.interner;
        if bounds.restarts > 0 {
            return;
        }
        code.messages.retain(|&id| {
            let message = &messages[id as usize];
            let state = code.nodes[message.packet.to.index()];
            let known = self.obsolete.get(pair(state, id)).map(|flag| flag != 0);
            let is_obsolete = known.unwrap_or_else(|| {
                let receiver = &states[state as usize];
                let is_obsolete = receiver.is_down
                    || checks(setup).obsolescence.is_some_and(|rules| {
                        rules.is_obsolete(&message.packet, &receiver.node, &self.root, bounds)
                    });
                self.obsolete.insert(pair(state, id), is_obsolete.into());
                is_obsolete
            });
            if is_obsolete {
                code.fingerprint = code.fingerprint.wrapping_sub(message.fingerprint);
            }
            !is_obsolete
        });
    }

    fn run_to(&self, mut index: u32) -> Vec<Event> {
        let mut causes = Vec::new();
        while index != 0 {
            let (parent, transaction) = self.origins[index as usize];
            causes.extend(self.transactions.causes(transaction).iter().rev());
            index = parent;
        }
        self.interner.replay(&self.root, causes.into_iter().rev())
    }
}

/// Whether a transition only removed messages or spent budget.
fn is_only_loss(before: &EncodedState, after: &EncodedState) -> bool {
    let mut earlier = before.messages.iter();
    (before.ledger, before.cuts, before.leases, &before.nodes)
        == (after.ledger, after.cuts, after.leases, &after.nodes)
        && after.messages.iter().all(|message| earlier.any(|other| other == message))
}

impl Strategy for PartialOrderSearch {
    fn step(&mut self) -> Option<Outcome> {
        let mut codes = std::mem::take(&mut self.codes);
        let Some(index) = self.dequeue(&mut codes[0]) else { return Some(exhausted(false)) };
        if self.progress.depth > self.interner.bounds.depth {
            self.progress.depth = self.interner.bounds.depth;
            return Some(exhausted(true));
        }
        self.interner.cover(&codes[0], &mut self.coverage);
        if let Some(goal) = self.interner.reached(&codes[0]) {
            return Some(Outcome::Found(goal, self.run_to(index)));
        }
        self.expand(index, &mut codes);
        self.codes = codes;
        None
    }

    fn progress(&self) -> SearchProgress {
        let queue: usize =
            self.queue.iter().map(|bucket| bucket.states.bytes() + bucket.members.bytes()).sum();
        let memos = self.interner.bytes() + self.transactions.bytes() + self.obsolete.bytes();
        let visited = self.expanded.bytes() + self.origins.capacity() * size_of::<(u32, u32)>();
        SearchProgress {
            states: self.expanded.len() as u64,
            frontier: self.queue.iter().map(|bucket| bucket.states.len() as u64).sum(),
            bytes: (queue + memos + visited) as u64,
            ..self.progress
        }
    }

    fn coverage(&self) -> Coverage {
        self.coverage
    }
}
