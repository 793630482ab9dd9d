//! Lists the enabled events in a fixed order, and gives a typed reason when an event is not enabled.
//!
//! Requests and partitions can be enabled but are not listed, because there are too many. Nor is the loss of a disk, which
//! is outside the fault model.

use crate::{Event, MsgId, NotEnabled, Packet, World};
use protocol::{NodeId, NodeSet, Value};
use std::rc::Rc;

impl World {
    /// Returns the enabled events in a fixed order: the events of [`World::progress`]; drop, duplicate, and hold or
    /// release for each message; crashes and restarts; link changes; heal. Requests and partitions are omitted, because
    /// there are too many.
    pub fn enabled(&self) -> Vec<Event> {
        let mut events = self.progress();
        for packet in self.in_flight() {
            let hold = if packet.is_held { Event::Release(packet.id) } else { Event::Hold(packet.id) };
            events.extend([Event::Drop(packet.id), Event::Duplicate(packet.id), hold]);
        }
        for node in self.setup().nodes() {
            events.push(if self.is_down(node) { Event::Restart(node) } else { Event::Crash(node) });
        }
        for link in self.setup().links() {
            events.push(if self.cuts().contains(&link) { Event::Mend(link) } else { Event::Cut(link) });
        }
        if !self.cuts().is_empty() {
            events.push(Event::Heal);
        }
        events
    }

    /// Returns the enabled events that are not faults: local steps, deliveries and timeouts.
    pub fn progress(&self) -> Vec<Event> {
        let acts = self
            .setup()
            .nodes()
            .flat_map(|node| self.acts(node).into_iter().map(move |a| Event::Act(node, a)));
        let mut events: Vec<Event> = acts.collect();
        events.extend(self.in_flight().iter().map(|packet| Event::Deliver(packet.id)));
        events.extend(self.timers().iter().map(|pending| Event::Fire(pending.node, pending.timer)));
        events
    }

    /// Checks that an event is enabled.
    pub fn check(&self, event: &Event) -> Result<(), NotEnabled> {
        match event {
            Event::Request(node, value) => self.check_request(*node, value),
            Event::Act(node, act) => {
                self.check_up(*node)?;
                let allowed = self.node(*node).allows(self.setup(), *node, *act);
                refuse_unless(allowed, NotEnabled::ActNotAllowed)
            }
            Event::Fire(node, timer) => {
                self.check_up(*node)?;
                let is_set = self.timers().iter().any(|t| (t.node, t.timer) == (*node, *timer));
                refuse_unless(is_set, NotEnabled::TimerNotSet)
            }
            Event::Crash(node) => self.check_up(*node),
            Event::Restart(node) | Event::Wipe(node) => self.check_down(*node),
            Event::Clock(clock) => {
                refuse_unless(self.allows_clock_event(clock), NotEnabled::TimerNotSet)?;
                event.timestamp().map_or(Ok(()), |_| self.check(event.bare()))
            }
            Event::Deliver(id) | Event::Drop(id) | Event::Duplicate(id) => {
                self.check_message(*id).map(|_| ())
            }
            Event::Hold(id) => refuse_unless(!self.check_message(*id)?.is_held, NotEnabled::IsHeld),
            Event::Release(id) => refuse_unless(self.check_message(*id)?.is_held, NotEnabled::IsNotHeld),
            Event::Cut(link) => {
                refuse_unless(self.setup().links().contains(link), NotEnabled::NoSuchLink)?;
                refuse_unless(!self.cuts().contains(link), NotEnabled::LinkIsCut)
            }
            Event::Mend(link) => {
                refuse_unless(self.setup().links().contains(link), NotEnabled::NoSuchLink)?;
                refuse_unless(self.cuts().contains(link), NotEnabled::LinkIsWhole)
            }
            Event::Partition(groups) => self.check_groups(groups),
            Event::Heal => refuse_unless(!self.cuts().is_empty(), NotEnabled::NothingIsCut),
        }
    }

    fn check_node(&self, node: NodeId) -> Result<(), NotEnabled> {
        refuse_unless(node.index() < self.setup().size(), NotEnabled::NoSuchNode)
    }

    fn check_up(&self, node: NodeId) -> Result<(), NotEnabled> {
        self.check_node(node)?;
        refuse_unless(!self.is_down(node), NotEnabled::NodeIsDown)
    }

    fn check_down(&self, node: NodeId) -> Result<(), NotEnabled> {
        self.check_node(node)?;
        refuse_unless(self.is_down(node), NotEnabled::NodeIsUp)
    }

    fn check_request(&self, node: NodeId, value: &Value) -> Result<(), NotEnabled> {
        self.check_up(node)?;
        refuse_unless(self.node(node).takes_requests(), NotEnabled::TakesNoRequests)?;
        let may_number = |(client, _)| {
            self.setup().cluster().numbers_requests()
                && (client == node || self.retryable_at(node).any(|request| request == value))
        };
        refuse_unless(value.is_sound() && value.request_id().is_none_or(may_number), NotEnabled::BadValue)?;
        refuse_unless(self.node(node).understands(value), NotEnabled::NoVote)
    }

    fn check_message(&self, id: MsgId) -> Result<&Rc<Packet>, NotEnabled> {
        self.packet(id).ok_or(NotEnabled::NoSuchMessage)
    }

    fn check_groups(&self, groups: &[NodeSet]) -> Result<(), NotEnabled> {
        let required: NodeSet = self.setup().splittable().collect();
        let members: u32 = groups.iter().map(|group| group.len()).sum();
        let union = groups.iter().copied().fold(NodeSet::default(), NodeSet::union);
        let splits = groups.len() >= 2 && groups.iter().all(|group| !group.is_empty());
        let covers = required.is_subset(union) && union.is_subset(self.setup().nodes().collect());
        refuse_unless(splits && covers && members == union.len(), NotEnabled::BadGroups)
    }
}

fn refuse_unless(condition: bool, reason: NotEnabled) -> Result<(), NotEnabled> {
    if condition { Ok(()) } else { Err(reason) }
}
