//! The local steps that are offered to the user. Their plain ballots are kept unique.

use crate::{Event, World};
use protocol::{Act, Ballot, Context, Node, NodeId, Numbering, Role, Setup};

impl World {
    /// Moves a prepare to a higher ballot if another proposer may have used its ballot. That happens when the
    /// proposers' sequences overlap, or after a script has chosen ballots. Proposers with the same first ballot share
    /// ballots on purpose.
    pub fn with_unused_ballot(&self, event: Event) -> Event {
        let (Setup::Synod(config), &Event::Act(me, Act::Prepare { round })) = (&**self.setup(), &event)
        else {
            return event;
        };
        let first = |node: NodeId| config.first_round(node);
        let competitors = || self.setup().proposers().filter(|&other| first(other) != first(me));
        let last = |node: NodeId| self.node(node).last_ballot(node).map_or(0, |ballot| ballot.round);
        let ledger = self.ledger();
        let may_have_used = |other: NodeId| {
            let sent = self.in_flight().iter().filter_map(|packet| packet.message.ballot());
            let accepted = ledger.acceptances.keys().map(|proposal| &proposal.ballot);
            let mut seen =
                ledger.promised.values().chain(ledger.led.keys()).chain(accepted).copied().chain(sent);
            (last(other) >= round && (config.owns(other, round) || !config.owns(other, last(other))))
                || seen.any(|ballot| (ballot.round, ballot.proposer) == (round, other))
        };
        if config.numbering != Numbering::Plain || !competitors().any(may_have_used) {
            return event;
        }
        let highest = competitors().map(last).fold(round, u32::max);
        config.next_round(me, highest).map_or(event, |round| Event::Act(me, Act::Prepare { round }))
    }

    /// Returns the same proposer's lowest prepare above a ballot, if this event is a prepare that is not above it.
    pub fn raised_above(&self, event: &Event, ballot: Ballot) -> Option<Event> {
        let (Setup::Synod(config), &Event::Act(proposer, Act::Prepare { round })) = (&**self.setup(), event)
        else {
            return None;
        };
        let is_low = !config.is_above(Ballot { round, proposer }, Some(ballot));
        let round = config.next_round(proposer, ballot.round).filter(|_| is_low)?;
        Some(Event::Act(proposer, Act::Prepare { round }))
    }

    /// Whether a node still acts as the leader, although another has won a higher ballot or term.
    pub fn is_deposed(&self, node: NodeId) -> bool {
        let Some(own) = self.node(node).promised().filter(|_| self.node(node).leads()) else { return false };
        let leading = self.leaders().iter().filter_map(|leader| self.node(leader).promised());
        let mut won = self.ledger().led.keys().copied().chain(leading);
        won.any(|other| self.setup().numbering().compare(own, other).is_lt())
    }

    /// Returns the node's local steps, as offered to the user.
    pub fn offered_acts(&self, node: NodeId) -> impl Iterator<Item = Act> {
        self.acts(node).into_iter().map(move |act| match self.with_unused_ballot(Event::Act(node, act)) {
            Event::Act(_, offered) => offered,
            _ => act,
        })
    }

    /// Returns the steps that a node takes only when it is told to. No scheduler or search takes them.
    pub fn optional_acts(&self, node: NodeId) -> Vec<Act> {
        match (self.node(node), &**self.setup()) {
            (_, setup) if setup.role(node) == Role::Client => {
                let may_ask = self.check(&Event::Act(node, Act::Ask)).is_ok();
                (may_ask && self.acts(node).is_empty()).then_some(Act::Ask).into_iter().collect()
            }
            (Node::Synod(state), Setup::Synod(config)) if !self.is_down(node) => {
                state.optional_acts(Context { config, me: node })
            }
            (state, Setup::Ladder(config)) if !self.is_down(node) => {
                let next = state.server().and_then(|server| config.next_round(node, server.round));
                let prepare = next.map(|ballot| Act::Prepare { round: ballot.round });
                prepare.filter(|&act| self.node(node).allows(self.setup(), node, act)).into_iter().collect()
            }
            _ => Vec::new(),
        }
    }
}
