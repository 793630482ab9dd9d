//! Judges the clauses of a *What if…* heading.

use super::parts;
use super::trace::Trace;
use paxoscope::protocol::NodeId;
use paxoscope::scene::what_if::Change;
use paxoscope::share::write_cluster;
use paxoscope::sim::{Event, Packet, Step, World};

/// What a heading is about.
pub struct Runs {
    pub original: Trace,
    pub changed: Trace,
    /// The steps that a change leaves out.
    pub omitted: Vec<Event>,
}

/// Messages, as in "accept (1, x) from A to X, Y".
pub struct Messages<'a> {
    pub name: &'a str,
    pub from: &'a str,
    pub to: &'a str,
}

impl<'a> Messages<'a> {
    pub fn parse(text: &'a str) -> Option<Self> {
        let (name, ends) = text.rsplit_once(" from ")?;
        let (from, to) = ends.split_once(" to ")?;
        Some(Messages { name, from, to })
    }

    pub fn include(&self, trace: &Trace, packet: &Packet) -> bool {
        trace.nodes(self.from).contains(&packet.from)
            && trace.nodes(self.to).contains(&packet.to)
            && trace.is_called(packet, self.name)
    }

    fn deliveries(&self, trace: &Trace, node: NodeId) -> Vec<usize> {
        let is_one = |step: &Step| {
            step.consumed.as_ref().is_some_and(|packet| packet.to == node && self.include(trace, packet))
        };
        trace.positions(|step| matches!(step.event, Event::Deliver(_)) && is_one(step))
    }
}

/// Whether a step, with the state after it, shows the fault that a clause's verb names.
type Fault = fn(&Step, &World, NodeId) -> bool;

const FAULTS: [(&str, Fault); 4] = [
    ("crashed and restarted", |step, _, node| step.event == Event::Restart(node)),
    ("crashed", |step, _, node| step.event == Event::Crash(node)),
    ("lost its disk", |step, _, node| step.event == Event::Wipe(node)),
    ("cut off", |_, world, node| {
        let mut own = world.setup().links().into_iter().filter(|link| link.low == node || link.high == node);
        own.all(|link| world.cuts().contains(&link))
    }),
];

impl Runs {
    /// `explanation` may say that a lost message is never sent.
    pub fn shows(&self, clause: &str, change: &Change, explanation: &str) -> bool {
        let changed = &self.changed;
        if let Change::Settings(settings) = change {
            return self.has_settings(clause, settings);
        }
        if let Some(lost) = clause.strip_suffix(" had been lost") {
            return explanation.contains(&format!(" sends {lost}"))
                || Messages::parse(lost).is_some_and(|lost| self.loses(&lost));
        }
        if let Some([name, from, to, moment]) = clause.strip_prefix("a duplicate of ").and_then(arrival) {
            let messages = Messages { name, from, to };
            let is_copied =
                changed.sent().any(|packet| packet.copy_of.is_some() && messages.include(changed, packet));
            return is_copied && self.arrives(&messages, moment);
        }
        if let Some([name, from, to, moment]) = arrival(clause) {
            return self.arrives(&Messages { name, from, to }, moment);
        }
        if let Some([event]) = parts(clause, "{} had not happened") {
            return changed.steps_called(event, None).is_empty();
        }
        if let Some([event, step]) = parts(clause, "{} had not happened in step {}") {
            return self
                .original
                .steps_called(event, None)
                .iter()
                .any(|position| position.to_string() == step);
        }
        match change {
            Change::Timing(_) => {
                changed.worlds().find_map(|world| world.timing())
                    != self.original.worlds().find_map(|world| world.timing())
            }
            _ => self.has_fault(clause),
        }
    }

    fn has_settings(&self, clause: &str, settings: &[(String, String)]) -> bool {
        let setup = self.changed.setup();
        if let Some([count, _]) = parts(clause, "there were {} {}") {
            return setup.nodes().any(|node| setup.with_role(setup.role(node)).count().to_string() == count);
        }
        // A link leaves out the usual value of a setting.
        let cluster = write_cluster(setup);
        settings.iter().all(|(key, value)| {
            cluster.contains(&format!("{key}={value}"))
                || !cluster.contains(&format!("{key}=")) && cluster != write_cluster(self.original.setup())
        })
    }

    fn loses(&self, messages: &Messages<'_>) -> bool {
        let changed = &self.changed;
        let lost = changed.steps().flat_map(|(_, step)| {
            let dropped = step.consumed.iter().filter(|_| step.place().is_none());
            dropped.chain(&step.lost)
        });
        lost.into_iter().any(|packet| messages.include(changed, packet))
    }

    fn arrives(&self, messages: &Messages<'_>, moment: &str) -> bool {
        let changed = &self.changed;
        let receivers = changed.nodes(messages.to);
        let arrivals: Vec<usize> =
            receivers.iter().flat_map(|&node| messages.deliveries(changed, node)).collect();
        let reaches_all = receivers.iter().all(|&node| !messages.deliveries(changed, node).is_empty());
        let place = receivers.first().copied().filter(|_| receivers.len() == 1);
        reaches_all
            && (["after all", "as well", "at another time"].contains(&moment) && !arrivals.is_empty()
                || arrivals.iter().any(|&position| self.is_at(position, moment, place)))
    }

    fn has_fault(&self, clause: &str) -> bool {
        let changed = &self.changed;
        let Some((before, moment, is_fault)) = FAULTS.iter().find_map(|&(verb, is_fault)| {
            clause.split_once(&format!(" {verb} ")).map(|(before, moment)| (before, moment, is_fault))
        }) else {
            return false;
        };
        let name =
            [" had been", " had", " were"].iter().find_map(|end| before.strip_suffix(end)).unwrap_or(before);
        let [node] = changed.nodes(name)[..] else { return false };
        let mut faults =
            changed.steps().filter(|&(position, step)| is_fault(step, changed.world(position), node));
        faults.any(|(position, _)| moment == "now" || self.is_at(position, moment, Some(node)))
    }

    /// Whether a position of the changed run fits words such as "before prepare 2 from B".
    fn is_at(&self, position: usize, moment: &str, node: Option<NodeId>) -> bool {
        let changed = &self.changed;
        let others =
            |event| changed.steps_called(event, node).into_iter().filter(move |&other| other != position);
        if moment == "before its first step" {
            let is_own = |step: &Step| {
                step.place() == node
                    && !matches!(step.event, Event::Crash(_) | Event::Restart(_) | Event::Wipe(_))
            };
            return changed.positions(is_own).iter().all(|&other| other > position);
        }
        if let Some([time]) = parts(moment, "at {} ms") {
            return changed.world(position).time().is_some_and(|now| super::verdict::is_time(now, time));
        }
        if let Some([event]) = parts(moment, "after {}") {
            return others(event).any(|other| other < position);
        }
        // A fault may prevent the step that it precedes. If the original has several such steps, it may precede any.
        let Some([event]) = parts(moment, "before {}") else { return false };
        let same = node.and_then(|node| self.original.setup().node_named(changed.setup().name(node)));
        let earlier = others(event).filter(|&other| other < position).count();
        others(event).any(|other| other > position)
            || earlier < self.original.steps_called(event, same).len().max(1)
    }
}

/// Splits "accept (1, x) from A had reached X, Y before …" into the message, its ends and the moment.
fn arrival(clause: &str) -> Option<[&str; 4]> {
    let (message, rest) = clause.split_once(" had reached ")?;
    let (name, from) = message.rsplit_once(" from ")?;
    let start = [" before ", " after ", " as well", " at another time"]
        .iter()
        .filter_map(|word| rest.find(word))
        .min()?;
    Some([name, from, &rest[..start], &rest[start + 1..]])
}
