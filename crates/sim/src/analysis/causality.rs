//! Vector clocks along a run (Lamport, *Time, Clocks, and the Ordering of Events* (1978); Mattern, *Virtual Time and
//! Global States of Distributed Systems* (1989)). Exported traces use these clocks.
//!
//! A node's causal past holds its own events and the causal past of each message it received. A crash is an ordinary
//! event: it erases volatile state but does not shrink the causal past.

use crate::{History, MsgId, Step};
use protocol::{Map, NodeId, Setup};
use std::rc::Rc;

/// A vector clock: for each node, the number of its events in an event's causal past, including that event.
type Clock = Rc<[u32]>;

/// The vector clocks of a path of steps.
#[derive(Clone, Debug)]
pub struct Causality {
    /// For each node, its clock after the last step.
    clocks: Vec<Clock>,
    /// For each node, the numbers of its steps, in order.
    events: Vec<Vec<u32>>,
    /// For each step, its node and that node's clock after the step.
    steps: Vec<Option<(NodeId, Clock)>>,
}

impl Causality {
    /// Computes the clocks of a path from the start of a run.
    pub fn of<'a>(setup: &Setup, steps: impl IntoIterator<Item = &'a Step>) -> Self {
        let zero: Clock = vec![0; setup.size()].into();
        let mut causality = Causality {
            clocks: vec![zero; setup.size()],
            events: vec![Vec::new(); setup.size()],
            steps: Vec::new(),
        };
        let mut carried = Map::default();
        for step in steps {
            causality.add(step, &mut carried);
        }
        causality
    }

    /// Computes the clocks of the steps up to a history's cursor.
    pub fn at(history: &History) -> Self {
        let steps = history.steps().map(|(_, step)| step);
        Self::of(history.world().setup(), steps)
    }

    fn add(&mut self, step: &Step, carried: &mut Map<MsgId, Clock>) {
        let place = step.place();
        let number = u32::try_from(self.steps.len() + 1).expect("fewer than four billion steps");
        let received = step.consumed.as_ref().and_then(|packet| carried.remove(&packet.id));
        if let Some(node) = place {
            let mut clock = self.clocks[node.index()].to_vec();
            for (mine, theirs) in clock.iter_mut().zip(received.iter().flat_map(|clock| clock.iter())) {
                *mine = (*mine).max(*theirs);
            }
            clock[node.index()] += 1;
            self.clocks[node.index()] = clock.into();
            self.events[node.index()].push(number);
        }
        for packet in &step.sent {
            // A duplicate carries the original's clock. Any other message carries its sender's current clock.
            let original = packet.copy_of.and_then(|original| carried.get(&original)).cloned();
            let clock = original.unwrap_or_else(|| Rc::clone(&self.clocks[packet.from.index()]));
            carried.insert(packet.id, clock);
        }
        self.steps.push(place.map(|node| (node, Rc::clone(&self.clocks[node.index()]))));
    }

    /// Returns the node at which a step (counted from 1) happened, or `None` for a network event such as a drop or a
    /// cut.
    pub fn place(&self, step: u32) -> Option<NodeId> {
        self.entry(step).map(|(node, _)| *node)
    }

    /// Returns the vector clock of a step (counted from 1): for each node, the number of its events in the step's
    /// causal past, including the step itself.
    pub fn clock(&self, step: u32) -> Option<&[u32]> {
        self.entry(step).map(|(_, clock)| &**clock)
    }

    fn entry(&self, step: u32) -> Option<&(NodeId, Clock)> {
        self.steps.get((step as usize).checked_sub(1)?)?.as_ref()
    }

    /// Whether `earlier` happened before `later`, or is the same step.
    pub fn precedes(&self, earlier: u32, later: u32) -> bool {
        let (Some((node, own)), Some((_, clock))) = (self.entry(earlier), self.entry(later)) else {
            return false;
        };
        own[node.index()] <= clock[node.index()]
    }

    /// Returns the frontier of a node's causal past after the last step. For each node, it holds the latest step
    /// (counted from 1) in that past, or 0 if there is none. All of that node's earlier steps are also in the causal
    /// past.
    pub fn knows(&self, node: NodeId) -> Vec<u32> {
        let latest = |(events, &count): (&Vec<u32>, &u32)| {
            (count as usize).checked_sub(1).map_or(0, |index| events[index])
        };
        self.events.iter().zip(self.clocks[node.index()].iter()).map(latest).collect()
    }
}
