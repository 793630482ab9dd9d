//! Enumerates the transactions of a node. They depend only on its state, its inbox, the budget and whether its lease
//! timer may expire, so each combination is computed once.

use crate::search::code::EncodedState;
use crate::search::interner::{Cause, Interner, Kind};
use crate::search::memo::Memo;
use protocol::NodeId;
use sim::fingerprint_of;
use std::ops::Range;

/// If silent steps lead to more states than this, the node takes single steps instead.
const CLOSURE_MAX: usize = 256;

/// The transactions found so far, by id.
#[derive(Default)]
pub(super) struct Transactions {
    causes: Vec<Vec<Cause>>,
    groups: Vec<Range<u32>>,
    /// The index in `groups` for each combination of state, inbox and budget.
    known: Memo,
}

/// A sequence of steps at one node.
#[derive(Clone)]
struct Path {
    causes: Vec<Cause>,
    end: EncodedState,
    /// The messages remaining in the node's inbox, sorted.
    inbox: Vec<u32>,
    /// The output of the path's visible step, if it has one, and the budget spent after that step.
    output: Option<(Option<u64>, u32)>,
}

impl Transactions {
    pub(super) fn causes(&self, id: u32) -> &[Cause] {
        &self.causes[id as usize]
    }

    pub(super) fn bytes(&self) -> usize {
        const BYTES_PER_TRANSACTION: usize = 64;
        self.causes.len() * BYTES_PER_TRANSACTION + self.known.bytes()
    }

    /// Returns the transactions of all nodes, then the network's faults.
    pub(super) fn enabled(&mut self, interner: &mut Interner, code: &EncodedState) -> Vec<u32> {
        let mut inboxes = [interner.spent[code.spent as usize].fingerprint; u32::BITS as usize];
        for message in code.messages.iter().map(|&id| &interner.messages[id as usize]) {
            let inbox = &mut inboxes[message.packet.to.index()];
            *inbox = inbox.wrapping_add(message.fingerprint);
        }
        let mut ids = Vec::with_capacity(inboxes.len());
        for (&state, inbox) in code.nodes.iter().zip(inboxes) {
            let state = &interner.states[state as usize];
            let node = state.id;
            let may_expire = interner.lease_orders.may_expire(code.leases, node);
            let key = inbox.wrapping_add(state.fingerprint).wrapping_add(may_expire.into());
            ids.extend(self.group(key, || Local { interner, node }.transactions(code)));
        }
        let copies = code
            .messages
            .iter()
            .filter(|_| interner.bounds.duplicates > 0)
            .map(|&id| Cause::new(Kind::Copy, id));
        let links = interner.cuts[code.cuts as usize].changes.iter().map(|&id| Cause::new(Kind::Event, id));
        for cause in copies.chain(links) {
            ids.extend(self.group(fingerprint_of(&cause.0), || vec![vec![cause]]));
        }
        ids
    }

    fn group(&mut self, key: u64, compute: impl FnOnce() -> Vec<Vec<Cause>>) -> Range<u32> {
        if let Some(group) = self.known.get(key) {
            return self.groups[group as usize].clone();
        }
        let id = |count: usize| u32::try_from(count).expect("bounded by the memory limit");
        let first = id(self.causes.len());
        self.causes.extend(compute());
        let ids = first..id(self.causes.len());
        self.known.insert(key, id(self.groups.len()));
        self.groups.push(ids.clone());
        ids
    }
}

/// Explores the steps of a single node.
struct Local<'a> {
    interner: &'a mut Interner,
    node: NodeId,
}

impl Local<'_> {
    fn transactions(&mut self, code: &EncodedState) -> Vec<Vec<Cause>> {
        let mut inbox = code.messages.clone();
        inbox.retain(|&id| self.interner.messages[id as usize].packet.to == self.node);
        inbox.sort_unstable();
        let start = Path { causes: Vec::new(), end: code.clone(), inbox, output: None };
        let (silent, candidates) = self.closure(start.clone());
        if silent.len() > CLOSURE_MAX {
            return self.moves(&start).into_iter().map(|cause| vec![cause]).collect();
        }
        let mut kept = Vec::new();
        let mut covered = Vec::new();
        for path in candidates {
            if !covered.iter().any(|other| self.dominates(other, &path)) {
                kept.push(path.causes.clone());
                covered.extend(self.closure(path).0);
            }
        }
        kept
    }

    /// Returns the extensions of a path by silent steps, and by silent steps and a visible one. Both are sorted by
    /// length.
    fn closure(&mut self, start: Path) -> (Vec<Path>, Vec<Path>) {
        let mut silent = vec![start];
        let mut visible = Vec::new();
        let mut next = 0;
        while next < silent.len() && silent.len() <= CLOSURE_MAX {
            for cause in self.moves(&silent[next]) {
                match self.extend(&silent[next], cause) {
                    Some(path) if path.output != silent[next].output => visible.push(path),
                    Some(path) if !silent.iter().any(|other| self.dominates(other, &path)) => {
                        silent.push(path);
                    }
                    _ => {}
                }
            }
            next += 1;
        }
        (silent, visible)
    }

    fn moves(&self, path: &Path) -> Vec<Cause> {
        let state = &self.interner.states[path.end.nodes[self.node.index()] as usize];
        let event = |&id: &u32| Cause::new(Kind::Event, id);
        let arrivals = path.inbox.iter().filter(|_| !state.is_down).map(|&id| Cause::new(Kind::Arrival, id));
        state.acts.iter().map(event).chain(arrivals).chain(state.others.iter().map(event)).collect()
    }

    /// Appends a step, unless it is impossible or would be the path's second visible one.
    fn extend(&mut self, path: &Path, cause: Cause) -> Option<Path> {
        let mut end = EncodedState::default();
        let after = self.interner.take(&path.end, cause, &mut end)?;
        let output = (self.interner.reactions[after.reaction? as usize].output, after.spent);
        let output = match path.output {
            _ if output == (None, path.end.spent) => path.output,
            None => Some(output),
            Some(_) => return None,
        };
        let mut inbox = path.inbox.clone();
        if let Some(position) = inbox.iter().position(|&id| Cause::new(Kind::Arrival, id) == cause) {
            inbox.remove(position);
        }
        Some(Path { causes: [&path.causes[..], &[cause]].concat(), end, inbox, output })
    }

    /// Whether `better` has the same result as `worse`, in no more steps and with no other messages.
    fn dominates(&self, better: &Path, worse: &Path) -> bool {
        let result = |path: &Path| (path.output, path.end.nodes[self.node.index()]);
        let mut left = better.inbox.iter();
        result(better) == result(worse)
            && better.causes.len() <= worse.causes.len()
            && worse.inbox.iter().all(|message| left.any(|other| other == message))
    }
}
