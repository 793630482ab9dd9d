//! A run as one node has experienced it. Two runs with the same local history are indistinguishable to that node
//! (Halpern and Moses, *Knowledge and Common Knowledge in a Distributed Environment*, 1990).

use crate::{Event, History, Packet, Step, World};
use protocol::{Message, NodeId, Setup};
use std::rc::Rc;

/// A message without its identity in a run. Its receiver cannot tell it from a copy.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Envelope {
    pub from: NodeId,
    pub to: NodeId,
    pub message: Message,
}

impl Envelope {
    pub fn of(packet: &Packet) -> Self {
        Envelope { from: packet.from, to: packet.to, message: packet.message.clone() }
    }
}

/// An event at a node, in a form that means the same in every run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeEvent {
    /// A request, a local step, a timeout, a crash or a restart.
    Local(Event),
    Receive(Rc<Envelope>),
}

impl NodeEvent {
    /// Returns `None` for an event in the network.
    pub fn of(step: &Step) -> Option<Self> {
        step.place()?;
        Some(match &step.consumed {
            Some(packet) => NodeEvent::Receive(Rc::new(Envelope::of(packet))),
            None => NodeEvent::Local(step.event.clone()),
        })
    }

    pub fn node(&self) -> NodeId {
        match self {
            NodeEvent::Local(event) => event.node().expect("a local event has a node"),
            NodeEvent::Receive(envelope) => envelope.to,
        }
    }

    pub fn envelope(&self) -> Option<&Rc<Envelope>> {
        if let NodeEvent::Receive(envelope) = self { Some(envelope) } else { None }
    }

    fn erases_memory(&self) -> bool {
        matches!(self, NodeEvent::Local(Event::Crash(_) | Event::Wipe(_)))
    }
}

/// The events at one node, in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LocalHistory {
    pub setup: Rc<Setup>,
    pub node: NodeId,
    pub events: Vec<NodeEvent>,
}

impl LocalHistory {
    /// Returns a node's events up to a history's cursor.
    pub fn of(history: &History, node: NodeId) -> Self {
        let steps = history.steps().map(|(_, step)| step).filter(|step| step.place() == Some(node));
        let events = steps.filter_map(NodeEvent::of).collect();
        LocalHistory { setup: Rc::clone(history.world().setup()), node, events }
    }

    /// The number of events up to and including the latest crash.
    fn forgotten(&self) -> usize {
        self.events.iter().rposition(NodeEvent::erases_memory).map_or(0, |crash| crash + 1)
    }

    /// Returns the state after some of the node's events, or `None` if one is not enabled.
    fn state_after<'a>(&self, events: impl IntoIterator<Item = &'a NodeEvent>) -> Option<World> {
        let mut world = World::new(Rc::clone(&self.setup));
        events.into_iter().try_for_each(|event| world.apply_at_node(event).map(drop))?;
        Some(world)
    }

    /// Returns the run as the node sees it. It starts at the latest crash, and has only this node's steps.
    pub fn view(&self) -> History {
        let (forgotten, remembered) = self.events.split_at(self.forgotten());
        let mut start = self.state_after(forgotten).expect("a node's steps depend only on its inputs");
        start.observe_from(self.node);
        let mut view = History::from_world(start);
        extend(&mut view, remembered);
        view
    }

    /// Like [`Self::view`], but continues the view of an earlier history if it can.
    pub fn view_after(&self, earlier: &LocalHistory, view: &History) -> History {
        let is_same_node = (&self.setup, self.node) == (&earlier.setup, earlier.node);
        match self.events.strip_prefix(&earlier.events[..]) {
            Some(news) if is_same_node && !news.iter().any(NodeEvent::erases_memory) => {
                let mut view = view.clone();
                extend(&mut view, news);
                view
            }
            _ => self.view(),
        }
    }

    /// Returns the history without the events before the latest crash that have left no trace on the disk.
    #[must_use]
    pub fn without_forgotten(&self) -> Self {
        let (before, since) = self.events.split_at(self.forgotten());
        let disk = |events: &[NodeEvent]| Some(self.state_after(events)?.node(self.node).clone());
        let actual = disk(before);
        let mut kept = before.to_vec();
        for index in (0..before.len().saturating_sub(1)).rev() {
            let event = kept.remove(index);
            if disk(&kept) != actual {
                kept.insert(index, event);
            }
        }
        LocalHistory { events: [&kept, since].concat(), ..self.clone() }
    }
}

fn extend(view: &mut History, events: &[NodeEvent]) {
    for event in events {
        let mut before = World::clone(view.world());
        let event = before.stage_event(event);
        let (mut world, step, report) =
            before.step_reporting(&event).expect("a node's steps depend only on its inputs");
        world.discard_messages();
        if let Some(packet) = &step.consumed {
            world.hear(packet);
        }
        view.push(world, step, report);
    }
}
