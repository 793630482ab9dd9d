//! A state of the simulator, with the events that led to it.

use crate::checks;
use crate::interface::driver::{BallotDriver, BallotRun, Start};
use protocol::{MessageKind, NodeId, NodeSet, Setup};
use rpds::List;
use sim::{Event, MsgId, Packet, Step, World};
use std::rc::Rc;

/// A run of the ballot search. Clones share their common past.
#[derive(Clone)]
pub(crate) struct SearchRun {
    pub world: World,
    latest_first: List<Event>,
    /// The proposers that have decided at any time.
    pub(super) deciders: NodeSet,
}

pub(super) fn driver(setup: &Setup) -> &dyn BallotDriver {
    checks(setup).ballots.expect("the cluster came from a driver")
}

impl SearchRun {
    pub(super) fn new(root: &World) -> Self {
        SearchRun { world: root.clone(), latest_first: List::new(), deciders: NodeSet::default() }
    }

    /// Replays events on the simulator, with every message still in flight. Returns `None` if one is not enabled.
    pub(super) fn replay(root: &World, events: &[Event]) -> Option<Self> {
        let mut run = SearchRun::new(root);
        events.iter().try_for_each(|event| run.apply(event.clone()).map(drop)).map(|()| run)
    }

    pub(super) fn events(&self) -> Vec<Event> {
        let mut events: Vec<Event> = self.latest_first.iter().cloned().collect();
        events.reverse();
        events
    }

    /// Starts a ballot. The messages of earlier ballots are never delivered.
    pub(super) fn begin(&mut self, start: &Start) -> Option<()> {
        self.world.discard_messages();
        driver(&Rc::clone(self.world.setup())).begin(self, start)?;
        self.continue_ballot(start);
        Some(())
    }

    /// Delivers a message. If the proposer receives it, it then takes the local steps of its ballot.
    pub(super) fn deliver(&mut self, id: MsgId, start: &Start) -> Vec<Rc<Packet>> {
        let step = self.apply(Event::Deliver(id)).expect("the message is in flight");
        if step.place() == Some(start.proposer) {
            self.continue_ballot(start);
        }
        step.sent
    }

    /// Delivers a request of this kind to an acceptor, if one is in flight. Returns the replies to the proposer.
    pub(super) fn ask(&mut self, kind: MessageKind, acceptor: NodeId, start: &Start) -> Vec<MsgId> {
        let request = self.waiting(kind, acceptor).map(|packet| packet.id);
        let sent = request.map_or_default(|id| self.deliver(id, start));
        sent.iter().filter(|packet| packet.to == start.proposer).map(|packet| packet.id).collect()
    }

    fn continue_ballot(&mut self, start: &Start) {
        /// No protocol has more local steps in a row. A bug may enable one forever.
        const ACTS_MAX: usize = 4;
        for _ in 0..ACTS_MAX {
            let Some(act) = driver(self.world.setup()).next_act(&self.world, start) else { return };
            self.apply(Event::Act(start.proposer, act));
        }
    }
}

impl BallotRun for SearchRun {
    fn world(&self) -> &World {
        &self.world
    }

    fn apply(&mut self, event: Event) -> Option<Step> {
        let step = self.world.apply(&event).ok()?;
        self.latest_first.push_front_mut(event);
        if let Some(node) = step.place()
            && driver(self.world.setup()).has_decided(&self.world, node)
        {
            self.deciders.insert(node);
        }
        Some(step)
    }

    fn discard_messages(&mut self) {
        self.world.discard_messages();
    }
}
