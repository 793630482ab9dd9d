//! Words changes as a question. The words describe the replay, whose messages and steps may differ from the original's.

use super::options::{option_name, setting_name};
use crate::controls::rounds::round_name;
use crate::{View, event_words, rule_name};
use protocol::{NodeId, NodeSet, Setup};
use sim::replay::{Arrival, Change, Changes, Obstacle, Order, Replay, SIZE};
use sim::{History, MsgId, Packet};
use std::mem::discriminant;
use std::rc::Rc;
use text::{Arg, Label as _, Terms, milliseconds, plural_role, say};

pub fn question(clauses: &[String]) -> String {
    format!("{} {}?", say("what-if-question", &[]), clauses.join(&conjunction()))
}

fn conjunction() -> String {
    format!(" {} ", say("what-if-and", &[]))
}

/// A run and its replay, for wording the changes between them.
pub(super) struct Heading<'a> {
    pub run: &'a History,
    pub replay: &'a Replay,
    /// The replay, with its cursor at the end of the continuation.
    pub whole: &'a History,
    pub changes: &'a Changes,
    pub terms: Terms,
}

impl Heading<'_> {
    /// Words a change, as in "A had crashed before prepare 2 from B".
    pub fn clause(&self, change: &Change) -> String {
        let fault = |key, node, after| {
            let moment = self.fault_moment(change, node, after);
            say(key, &[("node", self.name(node).into()), ("moment", moment.into())])
        };
        match change {
            Change::Lose(messages) => say("what-if-lost", &self.message_words(&self.lost(messages))),
            &Change::Crash(node, after) => fault("what-if-crashed", node, after),
            &Change::Reboot(node, after) => fault("what-if-rebooted", node, after),
            &Change::Wipe(node, after) => fault("what-if-wiped", node, after),
            &Change::Isolate(node, after) => fault("what-if-isolated", node, after),
            Change::Move(..) | Change::MoveRound(..) => self.arrival_clause("what-if-moved", change),
            Change::Duplicate(..) => self.arrival_clause("what-if-duplicated", change),
            &Change::Omit(position) => self.omission_clause(position),
            Change::Timing(retiming) => say(&format!("what-if-{}", <&str>::from(retiming)), &[]),
            Change::SameBallot => say("what-if-same-ballot", &[]),
            Change::Settings(settings) => {
                let setup = self.run.world().setup();
                let clauses = settings.iter().map(|(key, value)| setting_clause(setup, key, value));
                clauses.collect::<Vec<_>>().join(&conjunction())
            }
        }
    }

    /// Says why the replay cannot play a change.
    pub fn refusal(&self, change: &Change, obstacle: Obstacle) -> String {
        let reason = match obstacle {
            Obstacle::NeverSent => say("what-if-obstacle-unsent", &[]),
            Obstacle::CutOff => say("what-if-obstacle-cut", &[]),
            Obstacle::Down(node) => say("what-if-obstacle-down", &[("node", self.name(node).into())]),
            Obstacle::SentTooLate => say("what-if-obstacle-late", &[]),
            Obstacle::NeverHappens(step) => {
                say("what-if-obstacle-depends", &[("event", step_name(self.run, self.terms, step).into())])
            }
        };
        say("what-if-impossible", &[("change", self.clause(change).into()), ("reason", reason.into())])
    }

    /// Names the losses that make no difference, because the replay never sends their messages.
    pub fn idle_losses(&self) -> impl Iterator<Item = String> {
        let is_among =
            |id: MsgId, packets: &[Rc<Packet>]| packets.iter().any(|packet| self.looks_like(packet, id));
        let steps = || self.whole.steps().map(|(_, step)| step);
        let is_lost = move |&id: &MsgId| {
            self.replay.counterpart(id).is_some() || steps().any(|step| is_among(id, &step.lost))
        };
        let has_twin = move |&id: &MsgId| steps().any(|step| is_among(id, &step.sent));
        self.changes.iter().filter_map(move |change| {
            let Change::Lose(messages) = change else { return None };
            let lost = self.lost(messages);
            let key = if lost.iter().any(has_twin) { "what-if-not-sent-again" } else { "what-if-not-sent" };
            (!lost.is_empty() && !lost.iter().any(is_lost)).then(|| say(key, &self.message_words(&lost)))
        })
    }

    /// Says why losses and duplicates do no harm, where the replay shows that.
    pub fn absorbed_changes(&self) -> impl Iterator<Item = String> {
        let losses = self.changes.iter().filter_map(|change| {
            let Change::Lose(messages) = change else { return None };
            let lost = self.lost(messages);
            let is_replaced = !lost.is_empty() && lost.iter().all(|&id| self.has_later_copy(id));
            is_replaced.then(|| say("what-if-later-copy", &self.message_words(&lost)))
        });
        let duplicates =
            self.replay.arrivals.iter().filter(|arrival| arrival.is_copy).filter_map(|arrival| {
                let position = arrival.position?;
                let node = self.whole.at(position).step.as_ref()?.place()?;
                let [before, after] = [position - 1, position].map(|at| self.whole.at(at).world.node(node));
                let name = View::of(self.whole, self.terms).notation().node(node);
                (before == after).then(|| say("what-if-idle-duplicate", &[("node", name.into())]))
            });
        losses.chain(duplicates)
    }

    /// Whether the sender of a lost message sends the same one later, and that arrives.
    fn has_later_copy(&self, original: MsgId) -> bool {
        let Some((lost, _)) = self.replay.counterpart(original).and_then(|id| self.whole.journey(id)) else {
            return false;
        };
        let is_copy = |packet: &Packet| {
            packet.sent_at > lost.sent_at
                && (packet.from, packet.to, &packet.message) == (lost.from, lost.to, &lost.message)
        };
        self.whole
            .steps()
            .any(|(_, step)| step.place().is_some() && step.consumed.as_deref().is_some_and(is_copy))
    }

    /// Whether a message of the replay has the name and the ends of an original one.
    fn looks_like(&self, packet: &Packet, original: MsgId) -> bool {
        let words = |history: &History, packet: &Packet| {
            let view = View::of(history, self.terms);
            [view.notation().node(packet.from), view.notation().node(packet.to), round_name(&view, &[packet])]
        };
        self.run.journey(original).is_some_and(|(original, _)| {
            packet.message.kind() == original.message.kind()
                && words(self.whole, packet) == words(self.run, original)
        })
    }

    fn name(&self, node: NodeId) -> String {
        View::of(self.run, self.terms).notation().node(node)
    }

    fn lost(&self, messages: &[MsgId]) -> Vec<MsgId> {
        messages.iter().copied().filter(|&id| self.changes.loses(id)).collect()
    }

    /// Places a fault by the step that it forestalls or, if another change has moved that, by the one that it follows.
    fn fault_moment(&self, change: &Change, node: NodeId, after: usize) -> String {
        let played = self.replay.fault_position(change);
        if after == self.run.position() {
            return "now".to_owned();
        }
        let replayed_time = played.and_then(|position| self.whole.at(position).world.time());
        if let Some(time) = self.run.at(after).world.time().max(replayed_time) {
            return say("what-if-when-time", &[("time", milliseconds(time.0).into())]);
        }
        let is_still_to_come = |&next: &usize| {
            !self.changes.has(&Change::Omit(next))
                && self.replayed_at(next).zip(played).is_none_or(|(at, fault)| at > fault)
        };
        if let Some(next) =
            self.run.steps_at(node).find(|&position| position > after).filter(is_still_to_come)
        {
            return say("what-if-when-before", &[("event", self.replayed_name(next).into())]);
        }
        let same = self.whole.world().setup().node_named(self.run.world().setup().name(node));
        let last = match same.zip(played) {
            Some((same, fault)) => {
                let last = self.whole.steps_at(same).take_while(|&position| position <= fault).last();
                last.map(|position| step_name(self.whole, self.terms, position))
            }
            None => {
                self.run.steps_at(node).next_back().map(|position| step_name(self.run, self.terms, position))
            }
        };
        match last {
            Some(event) => say("what-if-when-after", &[("event", event.into())]),
            None => say("what-if-when-start", &[]),
        }
    }

    /// The position at which the replay delivers the message of an original step.
    fn replayed_at(&self, original: usize) -> Option<usize> {
        let id = self.replay.counterpart(self.run.at(original).step.as_ref()?.consumed.as_ref()?.id)?;
        let end = self.whole.journey(id)?.1?;
        self.whole.at(end).step.as_ref()?.place().map(|_| end)
    }

    /// Names an original step as it is in the replay, where its message may carry another value.
    fn replayed_name(&self, original: usize) -> String {
        match self.replayed_at(original) {
            Some(position) => step_name(self.whole, self.terms, position),
            None => step_name(self.run, self.terms, original),
        }
    }

    /// Names some original messages of one round, their senders and their receivers, as they are in the replay.
    fn message_words(&self, messages: &[MsgId]) -> Vec<(&'static str, Arg)> {
        let replayed = |&id: &MsgId| Some(self.whole.journey(self.replay.counterpart(id)?)?.0);
        let replayed: Vec<&Packet> = messages.iter().filter_map(replayed).collect();
        let (history, packets) = if replayed.is_empty() {
            (self.run, messages.iter().filter_map(|&id| Some(self.run.journey(id)?.0)).collect())
        } else {
            (self.whole, replayed)
        };
        let view = View::of(history, self.terms);
        let names = |nodes: NodeSet| view.notation().nodes(nodes.iter()).into();
        vec![
            ("message", round_name(&view, &packets).into()),
            ("from", names(packets.iter().map(|packet| packet.from).collect())),
            ("to", names(packets.iter().map(|packet| packet.to).collect())),
        ]
    }

    fn arrival_clause(&self, key: &str, change: &Change) -> String {
        let mut arrivals: Vec<&Arrival> = self.replay.arrivals_of(change).collect();
        // Of a round, name only the messages that do arrive.
        if self.replay.obstacle(self.run, change).is_none() {
            arrivals.retain(|arrival| self.replay.obstacle_to(self.run, arrival).is_none());
        }
        let Some(first) = arrivals.first() else { return String::new() };
        let relative = |key, original| {
            let event = match first.named_step_at {
                Some(position) => step_name(self.whole, self.terms, position),
                None => step_name(self.run, self.terms, original),
            };
            say(key, &[("event", event.into())])
        };
        let moment = match first.order {
            Order::Before(step) => relative("what-if-when-before", step),
            Order::After(step) => relative("what-if-when-after", step),
            Order::AfterAll => say("what-if-when-after-all", &[]),
            Order::AsWell if !first.is_copy => say("what-if-when-elsewhere", &[]),
            Order::AsWell => say("what-if-when-as-well", &[]),
        };
        let messages: Vec<MsgId> = arrivals.iter().map(|arrival| arrival.original).collect();
        let mut args = self.message_words(&messages);
        args.push(("moment", moment.into()));
        say(key, &args)
    }

    /// The same event may happen at another point of the replay, as when a timer fires again.
    fn omission_clause(&self, position: usize) -> String {
        let event = step_name(self.run, self.terms, position);
        let kind = |history: &History, at: usize| Some(discriminant(&history.at(at).step.as_ref()?.event));
        let is_same = |at: usize| {
            kind(self.whole, at) == kind(self.run, position) && step_name(self.whole, self.terms, at) == event
        };
        let key =
            if (1..=self.whole.position()).any(is_same) { "what-if-without-once" } else { "what-if-without" };
        say(key, &[("event", event.into()), ("step", position.to_string().into())])
    }
}

/// Names a step by what the diagram shows of it.
fn step_name(run: &History, terms: Terms, position: usize) -> String {
    let view = View::of(run, terms);
    let Some(step) = &run.at(position).step else { return String::new() };
    match step.consumed.as_deref() {
        Some(packet) => say(
            "round-from",
            &[
                ("message", round_name(&view, &[packet]).into()),
                ("node", view.notation().node(packet.from).into()),
            ],
        ),
        None => say(
            "what-if-quoted",
            &[("event", event_words(&run.at(position - 1).world, terms, &step.event).into())],
        ),
    }
}

fn setting_clause(setup: &Setup, key: &str, value: &str) -> String {
    if key == SIZE {
        let role = setup.replicated_role();
        let nodes = if value == "1" { role.label() } else { plural_role(role) };
        return say("what-if-sized", &[("count", value.into()), ("nodes", nodes.into())]);
    }
    let options = setup.cluster().options(key);
    let text_key = match rule_name(setup, key) {
        Some(_) if options.len() > 2 && options[0] != value => "what-if-replaced",
        Some(_) => "what-if-switched",
        None if key == "promise-quorum" => "what-if-promise-quorum",
        None if key == "accept-quorum" => "what-if-accept-quorum",
        None => "what-if-set",
    };
    say(
        text_key,
        &[("setting", setting_name(setup, key).into()), ("option", option_name(setup, key, value).into())],
    )
}
