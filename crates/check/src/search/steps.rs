//! Successor computation on interned states. A test checks the state counts against a search of plain simulator states.

use super::code::EncodedState;
use super::interner::{Cause, Interner, Kind, NEVER, Reaction, Successor};
use protocol::{Link, NodeId, Observation};
use sim::{Event, LeaseChange, MsgId, World, fingerprint_of, packet_fingerprint};

impl Interner {
    /// Fills `causes` with the transitions from a state, in a fixed order: local actions, deliveries, then other
    /// events. Identical messages count once, and deliveries to crashed nodes are skipped.
    pub(super) fn causes(&self, code: &EncodedState, causes: &mut Vec<Cause>) {
        causes.clear();
        let states = || code.nodes.iter().map(|&state| &self.states[state as usize]);
        let event = |&event_id: &u32| Cause::new(Kind::Event, event_id);
        causes.extend(states().flat_map(|state| &state.acts).map(event));
        let is_first = |(index, message): &(usize, &u32)| !code.messages[..*index].contains(message);
        let messages = || code.messages.iter().enumerate().filter(is_first).map(|(_, message)| *message);
        let is_up = |message: &u32| {
            let to = self.messages[*message as usize].packet.to;
            !self.states[code.nodes[to.index()] as usize].is_down
        };
        causes.extend(messages().filter(is_up).map(|message| Cause::new(Kind::Arrival, message)));
        causes.extend(states().flat_map(|state| &state.others).map(event));
        for (kind, max) in [(Kind::Loss, self.bounds.drops), (Kind::Copy, self.bounds.duplicates)] {
            if max > 0 {
                causes.extend(messages().map(|message| Cause::new(kind, message)));
            }
        }
        causes.extend(self.cuts[code.cuts as usize].changes.iter().map(event));
    }

    /// Returns the result of a transition, if it is possible. `spent` is the budget spent afterwards.
    #[inline]
    pub(super) fn after(&mut self, code: &EncodedState, cause: Cause, spent: u32) -> Option<Successor> {
        let budget_delta =
            self.spent[spent as usize].fingerprint.wrapping_sub(self.spent[code.spent as usize].fingerprint);
        let same = Successor {
            fingerprint: code.fingerprint.wrapping_add(budget_delta),
            ledger: code.ledger,
            cuts: code.cuts,
            leases: code.leases,
            spent,
            reaction: None,
        };
        match cause.kind() {
            Kind::Loss => Some(Successor {
                fingerprint: same.fingerprint.wrapping_sub(self.messages[cause.index()].fingerprint),
                ..same
            }),
            Kind::Copy => Some(Successor {
                fingerprint: same.fingerprint.wrapping_add(self.messages[cause.index()].fingerprint),
                ..same
            }),
            Kind::Arrival => self.react(code, cause, self.messages[cause.index()].packet.to, same),
            Kind::Event => match self.events[cause.index()].node {
                Some(node) => self.react(code, cause, node, same),
                None => self.change_links(code, cause, same),
            },
        }
    }

    #[inline]
    fn react(
        &mut self,
        code: &EncodedState,
        cause: Cause,
        node: NodeId,
        same: Successor,
    ) -> Option<Successor> {
        let state = code.nodes[node.index()];
        let key = pair(state, cause.0);
        let number = match self.reaction_ids.get(key) {
            Some(known) => known,
            None => self.simulate(code, cause, node),
        };
        let reaction = self.reactions.get(number as usize)?;
        let mut fingerprint = same.fingerprint.wrapping_add(reaction.fingerprint_delta);
        if code.cuts != 0 || !self.cuts[0].links.is_empty() {
            let lost = reaction.sends.iter().filter(|&&message| self.is_lost(code.cuts, message));
            let lost = lost.map(|&message| self.messages[message as usize].fingerprint);
            fingerprint = lost.fold(fingerprint, u64::wrapping_sub);
        }
        let (updates_ledger, lease) = (reaction.updates_ledger, reaction.lease);
        let mut leases = code.leases;
        if let Some(change) = lease {
            leases = self.lease_orders.after(code.leases, node, change)?;
            let [old, new] = [code.leases, leases].map(|order| self.lease_orders.fingerprint(order));
            fingerprint = fingerprint.wrapping_sub(old).wrapping_add(new);
        }
        let mut ledger = code.ledger;
        if updates_ledger {
            let key = pair(code.ledger, number);
            ledger = self.ledger_updates.get(key).or_else(|| {
                self.simulate(code, cause, node);
                self.ledger_updates.get(key)
            })?;
            let [old, new] = [code.ledger, ledger].map(|ledger| self.ledgers[ledger as usize].fingerprint);
            fingerprint = fingerprint.wrapping_sub(old).wrapping_add(new);
        }
        Some(Successor { fingerprint, ledger, leases, reaction: Some(number), ..same })
    }

    /// Runs the simulator to memoize a transition's effect on a node and the ledger. Returns the reaction's id.
    #[cold]
    fn simulate(&mut self, code: &EncodedState, cause: Cause, id: NodeId) -> u32 {
        let before = self.world(code);
        let state = code.nodes[id.index()];
        let Ok((after, step)) = before.step(&self.event(cause, &before)) else {
            // An event that the simulator rejects has no successor.
            self.reaction_ids.insert(pair(state, cause.0), NEVER);
            return NEVER;
        };
        // The ledger is copy-on-write and `before` still holds it, so an update changes the pointer.
        let updates_ledger = !std::ptr::eq(before.ledger(), after.ledger());
        let parts = after.clone().into_parts();
        let number = self.reaction_ids.get(pair(state, cause.0)).unwrap_or_else(|| {
            let mut sent: Vec<_> = step.sent.iter().chain(&step.lost).collect();
            sent.sort_by_key(|packet| packet.id);
            let sends: Vec<u32> = sent.into_iter().map(|packet| self.message(packet)).collect();
            let next = self.state(&after, id, &parts.nodes[id.index()]);
            let fingerprint =
                |interner: &Interner, message: u32| interner.messages[message as usize].fingerprint;
            let mut fingerprint_delta =
                sends.iter().map(|&message| fingerprint(self, message)).fold(0, u64::wrapping_add);
            if cause.kind() == Kind::Arrival {
                fingerprint_delta = fingerprint_delta.wrapping_sub(self.messages[cause.index()].fingerprint);
            }
            let [old, new] = [state, next].map(|state| self.states[state as usize].fingerprint);
            let fingerprint_delta = fingerprint_delta.wrapping_sub(old).wrapping_add(new);
            let number = u32::try_from(self.reactions.len()).unwrap_or(NEVER);
            let mut observations = before.observations(id, &step.event);
            // No property depends on the ledger's record of elections.
            observations.retain(|observation| !matches!(observation, Observation::Led(..)));
            let [old, new] = [state, next].map(|state| self.states[state as usize].visible);
            let lease = LeaseChange::of(&step, id, &after);
            let is_silent = sends.is_empty() && observations.is_empty() && old == new && lease.is_none();
            let output = (!is_silent).then(|| fingerprint_of(&(&sends, observations, new, lease)));
            self.reactions.push(Reaction {
                id,
                state: next,
                sends,
                fingerprint_delta,
                updates_ledger,
                lease,
                output,
            });
            self.reaction_ids.insert(pair(state, cause.0), number);
            number
        });
        if updates_ledger && self.ledger_updates.get(pair(code.ledger, number)).is_none() {
            let ledger = self.ledger(&after, &parts.ledger);
            self.ledger_updates.insert(pair(code.ledger, number), ledger);
        }
        number
    }

    fn change_links(&mut self, code: &EncodedState, cause: Cause, same: Successor) -> Option<Successor> {
        let world = self.world(code);
        let (after, _) = world.step(&self.events[cause.index()].event).ok()?;
        let cuts = self.cuts(&after);
        let [old, new] = [code.cuts, cuts].map(|cuts| self.cuts[cuts as usize].fingerprint);
        Some(Successor { fingerprint: same.fingerprint.wrapping_sub(old).wrapping_add(new), cuts, ..same })
    }

    fn is_lost(&self, cuts: u32, message: u32) -> bool {
        let packet = &self.messages[message as usize].packet;
        self.cuts[cuts as usize].links.contains(&Link::new(packet.from, packet.to))
    }

    /// Returns the budget spent after a transition, or `None` if the bounds forbid it.
    #[inline]
    pub(super) fn pay(&mut self, spent: u32, cause: Cause) -> Option<u32> {
        // The cost does not depend on which message is dropped or duplicated.
        let label = match cause.kind() {
            Kind::Arrival => return Some(spent),
            Kind::Event if self.events[cause.index()].is_free => return Some(spent),
            Kind::Event => cause,
            kind => Cause::new(kind, 0),
        };
        let key = pair(spent, label.0);
        let after = self.budget_updates.get(key).unwrap_or_else(|| {
            let event = match cause.kind() {
                Kind::Event => self.events[cause.index()].event.clone(),
                Kind::Copy => Event::Duplicate(MsgId(0)),
                _ => Event::Drop(MsgId(0)),
            };
            let after = self.spent[spent as usize].spent.after(&event, &self.bounds);
            let after = after.map_or(NEVER, |after| self.spent(after));
            self.budget_updates.insert(key, after);
            after
        });
        (after != NEVER).then_some(after)
    }

    /// Takes a transition, if it is possible within the bounds, and encodes the successor into `next`.
    pub(super) fn take(
        &mut self,
        code: &EncodedState,
        cause: Cause,
        next: &mut EncodedState,
    ) -> Option<Successor> {
        let spent = self.pay(code.spent, cause)?;
        let after = self.after(code, cause, spent)?;
        self.next(code, cause, &after, next);
        Some(after)
    }

    /// Encodes the successor state into `next`.
    pub(super) fn next(&self, code: &EncodedState, cause: Cause, after: &Successor, next: &mut EncodedState) {
        next.nodes.clone_from(&code.nodes);
        next.messages.clone_from(&code.messages);
        (next.fingerprint, next.ledger, next.cuts, next.spent) =
            (after.fingerprint, after.ledger, after.cuts, after.spent);
        next.leases = after.leases;
        next.leaders = code.leaders;
        let message = cause.0 >> 2;
        match cause.kind() {
            Kind::Arrival | Kind::Loss => {
                let index = next.messages.iter().position(|other| *other == message);
                next.messages.remove(index.expect("the message is in flight"));
            }
            Kind::Copy => next.messages.push(message),
            Kind::Event => {}
        }
        if let Some(number) = after.reaction {
            let reaction = &self.reactions[number as usize];
            next.nodes[reaction.id.index()] = reaction.state;
            next.leaders.0 |= self.states[reaction.state as usize].leader.0;
            let arrives = |message: &&u32| !self.is_lost(code.cuts, **message);
            next.messages.extend(reaction.sends.iter().filter(arrives));
        }
    }

    /// Converts a transition label to an event in `world`.
    pub(super) fn event(&self, cause: Cause, world: &World) -> Event {
        let id = || {
            let fingerprint = self.messages[cause.index()].fingerprint;
            let packet = world.in_flight().iter().find(|packet| packet_fingerprint(packet) == fingerprint);
            packet.expect("the message is in flight").id
        };
        match cause.kind() {
            Kind::Event => self.events[cause.index()].event.clone(),
            Kind::Arrival => Event::Deliver(id()),
            Kind::Loss => Event::Drop(id()),
            Kind::Copy => Event::Duplicate(id()),
        }
    }
}

pub(super) fn pair(high: u32, low: u32) -> u64 {
    u64::from(high) << 32 | u64::from(low)
}
