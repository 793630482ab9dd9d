//! Turns what the user picks or drags on the diagram into changes. The diagram may show a replay, but a change always refers
//! to the original run.

use super::{Change, Past};
use crate::diagram::{Diagram, Pick};
use crate::{Point, View};
use sim::replay::Fate;
use sim::{MsgId, Packet};
use text::say;

/// What happens if a dragged arrival is let go.
#[derive(Clone, Debug, PartialEq)]
pub enum Landing {
    Unchanged,
    Changed(Change),
    Refused(String),
}

/// A gap between two events on the receiver's lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Destination {
    pub mark: Point,
    /// It takes the pointer up to this x coordinate.
    pub until: f32,
    pub landing: Landing,
}

/// An arrival that can be moved, in terms of the original run.
struct Movable<'a> {
    packet: &'a Packet,
    change: fn(MsgId, usize) -> Change,
    /// The receiver's other steps. Gap `n` lies before the one with index `n`.
    others: Vec<usize>,
    gap: usize,
    last_step: usize,
}

impl Movable<'_> {
    /// Returns `None` if there is no such gap after the message was sent.
    fn to_gap(&self, gap: usize) -> Option<Change> {
        let after = self.others.get(gap).map_or(self.last_step, |next| next - 1);
        // Later means just after the step that it now waits for, as earlier means just before the one that it overtakes.
        let after = if gap > self.gap { *self.others.get(gap - 1)? } else { after };
        (after >= self.packet.sent_at as usize).then(|| (self.change)(self.packet.id, after))
    }
}

impl Past {
    /// Lists the changes that a pick offers, each with its label. One that is not possible here has none.
    pub fn options(&self, pick: &Pick) -> Vec<(String, Option<Change>)> {
        let options = match *pick {
            Pick::Message(id) => self.message_options(id),
            Pick::Round(ref messages) => {
                let journeys = || messages.iter().filter_map(|&id| self.shown().journey(id));
                let sending = journeys()
                    .next()
                    .and_then(|(packet, _)| self.restated(Change::Omit(packet.sent_at as usize)));
                let lost: Vec<MsgId> = journeys().map(|(packet, _)| packet.id).collect();
                let losing = Some(lost)
                    .filter(|lost| !lost.is_empty())
                    .and_then(|lost| self.restated(Change::Lose(lost)));
                let [earlier, later] = self.round_moves(messages);
                vec![
                    ("pick-earlier", earlier),
                    ("pick-later", later),
                    ("pick-lose-all", losing),
                    ("pick-unsend", sending),
                ]
            }
            Pick::Lane(node, after) => vec![
                ("pick-crash", self.restated(Change::Crash(node, after))),
                ("pick-reboot", self.restated(Change::Reboot(node, after))),
                ("pick-wipe", self.restated(Change::Wipe(node, after))),
                ("pick-isolate", self.restated(Change::Isolate(node, after))),
            ],
            Pick::Step(position) => vec![("pick-omit", self.restated(Change::Omit(position)))],
        };
        let applies = |change: &Change| self.changes.with(change).cluster(self.run()).is_some();
        options.into_iter().map(|(key, change)| (say(key, &[]), change.filter(applies))).collect()
    }

    /// The step of the shown run that a pick stands for.
    pub fn step_of(&self, pick: &Pick) -> Option<usize> {
        match *pick {
            Pick::Message(id) => self.shown().journey(id)?.1,
            Pick::Round(ref messages) => {
                messages.iter().find_map(|&id| Some(self.shown().journey(id)?.0.sent_at as usize))
            }
            Pick::Lane(_, position) | Pick::Step(position) => Some(position),
        }
    }

    fn message_options(&self, id: MsgId) -> Vec<(&'static str, Option<Change>)> {
        let shown = self.shown();
        let Some((packet, end)) = shown.journey(id) else { return vec![("pick-cut", None)] };
        let Some(movable) = self.movable(id) else { return vec![("pick-new", None)] };
        let after = end.unwrap_or(shown.position());
        if end.is_some() && !shown.steps_at(packet.to).any(|position| position == after) {
            // A node that is down can receive it only after its restart.
            let is_up = |position: &usize| !shown.at(*position).world.is_down(packet.to);
            let before_crash = || (packet.sent_at as usize..after).rfind(is_up);
            let moment = (after..=shown.position()).find(is_up).or_else(before_crash);
            return vec![("pick-deliver", moment.and_then(|after| self.restated(Change::Move(id, after))))];
        }
        vec![
            ("pick-earlier", movable.gap.checked_sub(1).and_then(|gap| movable.to_gap(gap))),
            ("pick-later", movable.to_gap(movable.gap + 1)),
            ("pick-lose", self.restated(Change::Lose(vec![id]))),
            ("pick-duplicate", self.restated(Change::Duplicate(id, after))),
        ]
    }

    /// Moves a round's arrivals before the previous event on each of their lanes, and after the next.
    fn round_moves(&self, messages: &[MsgId]) -> [Option<Change>; 2] {
        let shown = self.shown();
        let has_arrived = |id: &&MsgId| {
            shown.journey(**id).and_then(|(_, end)| shown.at(end?).step.as_ref()?.place()).is_some()
        };
        let movables: Vec<_> =
            messages.iter().filter(has_arrived).filter_map(|&id| self.movable(id)).collect();
        let ids: Vec<MsgId> = movables.iter().map(|movable| movable.packet.id).collect();
        let own: Vec<usize> = ids.iter().filter_map(|&id| self.run().journey(id)?.1).collect();
        let is_other = |position: &&usize| !own.contains(position);
        let previous =
            movables.iter().filter_map(|movable| movable.others[..movable.gap].iter().rfind(is_other));
        let next = movables.iter().filter_map(|movable| movable.others[movable.gap..].iter().find(is_other));
        let sent = movables.iter().map(|movable| movable.packet.sent_at as usize).max().unwrap_or_default();
        let earlier = previous.map(|position| position - 1).filter(|&after| after >= sent).min();
        [earlier, next.max().copied()].map(|after| Some(Change::MoveRound(ids.clone(), after?)))
    }

    fn restated(&self, change: Change) -> Option<Change> {
        match self.replay() {
            Some(replay) => replay.restated(&change, self.shown(), self.run()),
            None => Some(change),
        }
    }

    fn movable(&self, id: MsgId) -> Option<Movable<'_>> {
        let run = self.run();
        let arrival = self
            .replay()
            .and_then(|replay| replay.arrivals.iter().find(|arrival| arrival.message == Some(id)));
        let original = match (arrival, self.replay()) {
            (Some(arrival), _) => arrival.original,
            (None, Some(replay)) => *replay.originals.get(&id)?,
            (None, None) => id,
        };
        let (packet, end) = run.journey(original)?;
        let after = arrival.map(|arrival| arrival.after).or(end).unwrap_or(run.position());
        let others: Vec<usize> = run.steps_at(packet.to).filter(|&position| Some(position) != end).collect();
        let change =
            if arrival.is_some_and(|arrival| arrival.is_copy) { Change::Duplicate } else { Change::Move };
        Some(Movable {
            packet,
            change,
            gap: others.partition_point(|&position| position <= after),
            others,
            last_step: run.position(),
        })
    }

    /// Lists the gaps that an arrival can be dragged to, from left to right.
    pub fn destinations(&self, id: MsgId, diagram: &Diagram) -> Vec<Destination> {
        let Some((movable, (shown, _))) = self.movable(id).zip(self.shown().journey(id)) else {
            return Vec::new();
        };
        let sender = View::of(self.shown(), self.terms).notation().node(shown.from);
        let landing = |gap| match movable.to_gap(gap) {
            _ if gap == movable.gap => Landing::Unchanged,
            Some(change) => Landing::Changed(change),
            None => Landing::Refused(say("pick-not-sent", &[("node", sender.as_str().into())])),
        };
        let drawn = movable.others.iter().enumerate().filter_map(|(gap, &original)| {
            let replayed = self.replay().map(|replay| replay.steps[original - 1]);
            let step = replayed
                .map_or(Some(original), |step| (step.fate == Fate::Taken).then_some(step.position))?;
            Some((
                gap,
                diagram.landmarks.iter().find(|mark| mark.node == shown.to && mark.step == step)?.rect,
            ))
        });
        let drawn: Vec<_> = drawn.collect();
        let margin = diagram.font_size();
        let before = drawn.iter().map(|&(gap, rect)| Destination {
            mark: Point { x: rect.x - margin, ..rect.centre() },
            until: rect.centre().x,
            landing: landing(gap),
        });
        let after = drawn.last().map(|&(gap, rect)| Destination {
            mark: Point { x: rect.right() + margin, ..rect.centre() },
            until: f32::INFINITY,
            landing: landing(gap + 1),
        });
        let mut destinations: Vec<_> = before.chain(after).collect();
        // Replies that converge have no room between them.
        destinations.dedup_by_key(|destination| destination.until);
        destinations
    }
}
