//! Judges the sentences of a *What if…* verdict.

use super::heading::{Messages, Runs};
use super::onwards::Help;
use super::parts;
use super::trace::{Trace, is_unsafe, result};
use paxoscope::protocol::{Act, MessageKind, NodeId, Role, Timer};
use paxoscope::sim::{Event, Step, Time, World};

/// Sentences that describe the replayer's assumptions about added nodes, and not the run.
const ABOUT_NEW_NODES: [&str; 4] =
    ["A message that did not reach everyone", "New nodes", "That is only because", "With those, the result"];

pub fn is_time(time: Time, milliseconds: &str) -> bool {
    Time::parse(&milliseconds.replace(',', "")).is_ok_and(|stated| stated.0.abs_diff(time.0) < Time::ms(1).0)
}

/// Splits a text into sentences without their full stops. A label such as "accept no. 1" ends none.
pub fn sentences(text: &str) -> Vec<&str> {
    let starts = text
        .match_indices(". ")
        .map(|(at, _)| at + 2)
        .filter(|&at| !text[at..].starts_with(char::is_numeric));
    let bounds: Vec<usize> = [0].into_iter().chain(starts).chain([text.len()]).collect();
    bounds.windows(2).map(|ends| text[ends[0]..ends[1]].trim_end_matches(['.', ' '])).collect()
}

/// Returns the nodes that are the subject of a sentence, if it ends with one of these predicates.
fn subject<'a>(sentence: &'a str, predicates: &[&str]) -> Option<&'a str> {
    predicates.iter().find_map(|predicate| sentence.strip_suffix(predicate)?.strip_suffix(' '))
}

fn sends(step: &Step, kind: MessageKind) -> bool {
    step.sent.iter().chain(&step.lost).any(|packet| packet.message.kind() == kind)
}

fn starts_ballot(step: &Step) -> bool {
    step.consumed.is_none() && sends(step, MessageKind::Prepare)
}

fn times_out(step: &Step) -> bool {
    matches!(step.event, Event::Fire(..)) && !(step.sent.is_empty() && step.lost.is_empty())
}

fn retransmits(step: &Step) -> bool {
    let is_heartbeat = matches!(step.event, Event::Fire(_, Timer::Heartbeat));
    let sends_command = step.sent.iter().chain(&step.lost).any(|packet| packet.message.request().is_some());
    matches!(step.event, Event::Fire(_, Timer::Retransmit)) && times_out(step)
        || is_heartbeat && sends_command
}

fn times_out_otherwise(step: &Step) -> bool {
    times_out(step)
        && !starts_ballot(step)
        && !matches!(step.event, Event::Fire(_, Timer::Heartbeat | Timer::Retransmit))
}

/// The predicates of the sentences about retries, and the steps that they count.
type Retry = (&'static [&'static str], fn(&Step) -> bool);

const RETRIES: [Retry; 4] = [
    (&["starts a new ballot", "start new ballots", "starts an election", "start elections"], starts_ballot),
    (&["sends its request again", "send their requests again"], times_out),
    (&["retransmits", "retransmit"], retransmits),
    (&["times out", "time out"], times_out_otherwise),
];

impl Trace {
    fn count(&self, name: &str, is_counted: fn(&Step) -> bool) -> usize {
        let nodes = self.nodes(name);
        self.positions(|step| step.place().is_some_and(|node| nodes.contains(&node)) && is_counted(step))
            .len()
    }

    /// The positions at which a node becomes leader.
    fn elections(&self) -> Vec<usize> {
        let is_new = |position: usize, node| !self.world(position - 1).leaders().contains(node);
        (1..=self.0.position())
            .filter(|&position| self.world(position).leaders().iter().any(|node| is_new(position, node)))
            .collect()
    }
}

impl Runs {
    /// Whether a sentence of the verdict is true.
    pub fn bears_out(&self, sentence: &str) -> bool {
        let judges = [
            Self::outcome,
            Self::tolerance,
            Self::difference,
            Self::ending,
            Self::retry,
            Self::contention,
            Self::remark,
        ];
        judges.iter().find_map(|judge| judge(self, sentence)).unwrap_or(false)
    }

    fn results(&self) -> [Vec<String>; 2] {
        [&self.original, &self.changed].map(|trace| result(trace.end()))
    }

    fn outcome(&self, sentence: &str) -> Option<bool> {
        let [before, after] = self.results();
        let unsafe_runs = || [&self.original, &self.changed].map(Trace::is_ever_unsafe);
        Some(match sentence {
            "In this run, the outcome is the same" | "The outcome is the same after a retry" => {
                before == after && !is_unsafe(self.changed.end())
            }
            "Unsafe: this run violates a safety property" => unsafe_runs() == [false, true],
            "Unsafe, with or without the change" => unsafe_runs() == [true, true],
            "Another outcome: the violation does not occur in this run" => unsafe_runs() == [true, false],
            "The changed run looks safe at first, but its messages in flight can arrive in the order shown here" => {
                unsafe_runs() == [true, true]
            }
            "Its messages in flight can arrive in too many orders to try them all" => {
                unsafe_runs() == [true, false]
            }
            "That is still safe: every safety property holds in this run" => !self.changed.is_ever_unsafe(),
            "Another outcome: the cluster now finishes its work" | "That is so without the change, too" => {
                before == after
            }
            _ => return None,
        })
    }

    fn tolerance(&self, sentence: &str) -> Option<bool> {
        let [need, voters, tolerated] = parts(sentence, "A quorum is now {} of {}, so {} tolerated")?;
        let [before, after] = [&self.original, &self.changed].map(|trace| {
            let quorums = trace.setup().quorums().expect("the protocol has voters");
            let need = quorums.promise.max(quorums.accept);
            (need, quorums.voters.len() - need)
        });
        let crashes = match after.1 {
            0 => "no crash is".to_owned(),
            1 => "only one crash is".to_owned(),
            count => format!("{count} crashes are"),
        };
        let expected = format!("{} {crashes}", if before.1 == after.1 { "still" } else { "now" });
        Some(
            [need, voters] == [after.0, after.0 + after.1].map(|count| count.to_string())
                && tolerated == expected,
        )
    }

    fn difference(&self, sentence: &str) -> Option<bool> {
        let [before, after] = self.results();
        let lists = |result: &[String], values: &str| {
            values.split(", ").all(|value| value == "…" || result.iter().any(|other| other == value))
        };
        if let Some([now, then]) = parts(sentence, "Another leader: {} instead of {}") {
            let leads = |trace: &Trace, names| {
                trace.nodes(names).iter().all(|&node| trace.end().leaders().contains(node))
            };
            return Some(now != then && leads(&self.changed, now) && leads(&self.original, then));
        }
        if let Some([values]) = parts(sentence, "Another outcome: the cluster now agrees on {}") {
            return Some(lists(&after, values) && after.len() > before.len());
        }
        if let Some([values]) = parts(sentence, "Another outcome: the cluster goes on without {}") {
            return Some(lists(&before, values) && after.len() < before.len());
        }
        let [_, now, then] = parts(sentence, "Another {}: {} instead of {}")?;
        Some(before != after && lists(&after, now) && lists(&before, then))
    }

    fn retry(&self, sentence: &str) -> Option<bool> {
        if let Some([values]) = parts(sentence, "The leader has to be given {}, as by a client that retries")
        {
            let requests = |trace: &Trace, value: &str| {
                let steps = trace.steps().filter_map(|(_, step)| match &step.event {
                    Event::Request(node, command) if command.as_str() == value => {
                        Some(trace.setup().name(*node).to_owned())
                    }
                    _ => None,
                });
                steps.collect::<Vec<_>>()
            };
            return Some(values.split(", ").all(|value| {
                value == "…" || requests(&self.changed, value) != requests(&self.original, value)
            }));
        }
        let (names, is_retry) = RETRIES
            .iter()
            .find_map(|&(predicates, is_retry)| Some((subject(sentence, predicates)?, is_retry)))?;
        Some(
            names
                .split(", ")
                .all(|name| self.changed.count(name, is_retry) > self.original.count(name, is_retry)),
        )
    }

    fn ending(&self, sentence: &str) -> Option<bool> {
        let end = self.changed.end();
        if let Some([time]) = parts(sentence, "Decided at {} ms") {
            let first = self.changed.worlds().find(|world| result(world).len() == result(end).len());
            return Some(first.and_then(World::time).is_some_and(|first| is_time(first, time)));
        }
        if let Some([state, _]) = parts(sentence, "Still un{} {}") {
            return Some(result(end).is_empty() == (state == "decided"));
        }
        if sentence == "Blocked: no node can get any further" {
            return Some(!self.can_finish(Help::Ballots));
        }
        let [remedy] = parts(sentence, "Blocked until {}")?;
        let help = if remedy.ends_with("a new ballot") { Help::None } else { Help::Ballots };
        Some(
            !self.can_finish(help)
                && self.remedies(remedy)?.iter().all(|events| self.is_unblocked_by(events)),
        )
    }

    /// Returns the alternatives that a remedy offers, each as its events.
    fn remedies(&self, remedy: &str) -> Option<Vec<Vec<Event>>> {
        let end = self.changed.end();
        let restarts = |names| self.changed.nodes(names).into_iter().map(Event::Restart);
        if let Some([other]) = parts(remedy, "the network heals or {}") {
            return Some([vec![vec![Event::Heal]], self.remedies(other)?].concat());
        }
        if let Some([other]) = parts(remedy, "the network heals and {}") {
            return Some(
                self.remedies(other)?
                    .into_iter()
                    .map(|events| [vec![Event::Heal], events].concat())
                    .collect(),
            );
        }
        if let Some(names) = subject(remedy, &["starts a new ballot"]) {
            let nodes = self.changed.nodes(names.trim_start_matches("one of "));
            let is_prepare =
                |event: &Event, node| matches!(event, Event::Act(by, Act::Prepare { .. }) if *by == node);
            let prepare = |node| end.progress().into_iter().find(|event| is_prepare(event, node));
            return nodes.into_iter().map(|node| Some(vec![prepare(node)?])).collect();
        }
        let Some(names) = subject(remedy, &["restarts", "restart"]) else {
            let held = end.in_flight().iter().filter(|packet| packet.is_held);
            let recipients =
                end.setup().nodes().filter(|&node| end.node(node).takes_requests() && !end.is_down(node));
            return Some(vec![match remedy {
                "the network heals" => vec![Event::Heal],
                "the held messages are released" => held.map(|packet| Event::Release(packet.id)).collect(),
                "a new request arrives" => recipients.map(|node| end.new_request(node, "new")).collect(),
                _ => return None,
            }]);
        };
        Some(match parts(names, "{} of {}") {
            Some(["one", names]) => restarts(names).map(|restart| vec![restart]).collect(),
            Some([count, names]) => restarts(names)
                .collect::<Vec<_>>()
                .windows(count.parse().ok()?)
                .map(<[Event]>::to_vec)
                .collect(),
            None => vec![restarts(names).collect()],
        })
    }

    fn contention(&self, sentence: &str) -> Option<bool> {
        let changed = &self.changed;
        if let Some(names) = subject(sentence, &["keep starting new ballots"]) {
            return Some(names.split(", ").all(|name| changed.count(name, starts_ballot) > 1));
        }
        if let Some([count, _]) = parts(sentence, "Leaders do not last: {} {}") {
            return Some(changed.elections().len().to_string() == count);
        }
        let [count, _] = parts(sentence, "None of the last {} {}")?;
        let ballots = changed.positions(starts_ballot);
        let first = ballots.iter().rev().nth(count.parse::<usize>().ok()? - 1);
        Some(first.is_some_and(|first| changed.elections().last() < Some(first)))
    }

    fn remark(&self, sentence: &str) -> Option<bool> {
        let changed = &self.changed;
        let end = changed.end();
        let each = |names: &str, holds: &dyn Fn(NodeId) -> bool| {
            let nodes = changed.nodes(names);
            Some(nodes.len() == names.split(", ").count() && nodes.into_iter().all(holds))
        };
        let is_sent = |text| {
            Messages::parse(text)
                .map(|messages| changed.sent().any(|packet| messages.include(changed, packet)))
        };
        if let Some([messages]) = parts(sentence, "The replay never sends {}") {
            return is_sent(messages).map(|is_sent| !is_sent);
        }
        if let Some([messages, _]) = parts(sentence, "The replay sends {} at another point{}") {
            return is_sent(messages);
        }
        if let Some([text]) = parts(sentence, "A later copy of {} arrives") {
            let messages = Messages::parse(text)?;
            let positions = |is_arrival: bool| {
                changed.positions(|step| {
                    let is_named =
                        step.consumed.as_deref().is_some_and(|packet| messages.include(changed, packet));
                    is_named && step.place().is_some() == is_arrival
                })
            };
            return Some(!positions(false).is_empty() && !positions(true).is_empty());
        }
        if let Some([name]) = parts(sentence, "The duplicate leaves {} as it was") {
            let copies = changed
                .positions(|step| step.consumed.as_ref().is_some_and(|packet| packet.copy_of.is_some()));
            return each(name, &|node| {
                copies.iter().any(|&at| changed.world(at - 1).node(node) == changed.world(at).node(node))
            });
        }
        if let Some([names]) = parts(sentence, "The leader is now {}") {
            return each(names, &|node| end.leaders().contains(node));
        }
        if let Some([names]) = parts(sentence, "Still waiting: {}") {
            return each(names, &|node| !end.is_down(node) && end.setup().role(node) != Role::Acceptor);
        }
        if let Some(names) = sentence
            .strip_prefix("But ")
            .and_then(|rest| subject(rest, &["does not learn it", "do not learn it"]))
        {
            return each(names, &|node| end.ledger().learned.iter().all(|learning| learning.node != node));
        }
        if let Some([names]) = parts(sentence, "Nobody takes over the part of {}") {
            return Some(changed.nodes(names).is_empty() && !self.original.nodes(names).is_empty());
        }
        let is_about_new_nodes = ABOUT_NEW_NODES.iter().any(|start| sentence.starts_with(start));
        is_about_new_nodes.then(|| changed.setup().size() > self.original.setup().size())
    }
}
