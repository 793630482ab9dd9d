//! Finds expectations that cannot fail: `no` with a message that is never sent, and `cannot` with an event that does not exist.

use crate::script::expect::Condition;
use crate::script::line::Order;
use crate::script::names::normalized;
use crate::script::pattern::Pattern;
use crate::source::Place;
use crate::{Command, Expectation, Item, Lesson, LessonError, LessonRun};
use protocol::{Act, MessageKind, Role, Setup, Value};
use sim::{Event, NotEnabled, Packet, World};
use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::rc::Rc;
use text::{Notation, in_english};

/// Returns a failure for each such expectation.
pub(super) fn check(lesson: &Lesson, run: &LessonRun) -> Vec<LessonError> {
    let notation = Notation { setup: &lesson.setup, terms: lesson.terms };
    let traffic = LazyCell::new(|| in_english(|| Traffic::of(lesson, run, &notation)));
    let start = LazyCell::new(|| World::new(Rc::clone(&lesson.setup)));
    let objection = |expectation: &Expectation| match &expectation.condition {
        Condition::Absent(patterns) => {
            patterns.iter().find_map(|pattern| traffic.objection(&notation, pattern, expectation.place))
        }
        Condition::Refused(commands) if !commands.iter().all(|command| exists(&start, command)) => {
            let event = expectation.text.split_once(':').unwrap_or_default().1.trim();
            Some(expectation.place.error(
                "lesson-never-event",
                &[("text", event.into()), ("protocol", lesson.setup.key().into())],
            ))
        }
        _ => None,
    };
    lesson
        .parts
        .iter()
        .flat_map(|part| &part.items)
        .flat_map(expectations)
        .flat_map(facts)
        .filter_map(objection)
        .collect()
}

/// Returns the expectations of a script, a question or a task.
fn expectations(item: &Item) -> Vec<&Expectation> {
    if let Item::Ask(question) = item {
        return question.choices.iter().flat_map(|choice| &choice.facts).collect();
    }
    if let Some(task) = item.task() {
        return task.goal.iter().chain(task.dead_ends.iter().flat_map(|dead_end| &dead_end.facts)).collect();
    }
    item.lines()
        .iter()
        .filter_map(
            |line| if let Order::Expect(expectation) = &line.order { Some(expectation) } else { None },
        )
        .collect()
}

/// Returns the facts after `possible` or `impossible`, or else the expectation itself.
fn facts(expectation: &Expectation) -> &[Expectation] {
    match &expectation.condition {
        Condition::Claim(crate::Claim::Possible(facts, _)) => facts,
        _ => std::slice::from_ref(expectation),
    }
}

/// Whether the cluster has such an event, in any state.
fn exists(start: &World, command: &Command) -> bool {
    let setup = start.setup();
    match command {
        Command::Multicast(command, _) | Command::Sending(command, ..) => exists(start, command),
        Command::PrepareNext(node) => setup.has_act(*node, Act::Prepare { round: 1 }),
        Command::Act(node, about, value) => setup.has_act(*node, about.act()) && value.is_sound(),
        Command::Happen(Event::Act(node, act)) => setup.has_act(*node, *act),
        Command::Happen(Event::Fire(node, timer)) => setup.has_timer(*node, *timer),
        Command::Happen(event) => match (event, start.check(event)) {
            // A server may take requests once it leads.
            (Event::Request(node, _), Err(NotEnabled::TakesNoRequests)) => {
                setup.role(*node) == Role::Server && setup.first_slot().is_some()
            }
            (
                _,
                Err(
                    NotEnabled::NoSuchLink
                    | NotEnabled::BadGroups
                    | NotEnabled::BadValue
                    | NotEnabled::NoVote,
                ),
            ) => false,
            _ => true,
        },
        _ => true,
    }
}

/// What a run's messages show about the messages that are possible.
#[derive(Default)]
struct Traffic {
    /// Each kind of message, with the roles of its sender and receiver.
    routes: Vec<(MessageKind, Role, Role)>,
    /// The normalized values and labels.
    contents: BTreeSet<String>,
    packets: Vec<Rc<Packet>>,
}

impl Traffic {
    fn of(lesson: &Lesson, run: &LessonRun, notation: &Notation<'_>) -> Self {
        let setup = &lesson.setup;
        let mut traffic = Traffic::default();
        traffic.contents.extend(setup.cluster().values().iter().map(|value| normalized(value.as_str())));
        let mut world = World::new(Rc::clone(setup));
        let mut packets = world.in_flight().to_vec();
        for event in &run.events {
            if let Event::Request(_, value) = event {
                traffic.contents.insert(normalized(value.as_str()));
            }
            packets.extend(world.apply(event).expect("the lesson has just been played").sent);
        }
        for packet in &packets {
            let message = &packet.message;
            let route = (message.kind(), setup.role(packet.from), setup.role(packet.to));
            if !traffic.routes.contains(&route) {
                traffic.routes.push(route);
            }
            traffic.contents.extend(
                [notation.message(message), notation.content(message)].map(|wording| normalized(&wording)),
            );
            traffic.contents.extend(message.request().map(|value| normalized(value.as_str())));
        }
        Traffic { packets, ..traffic }
    }

    fn objection(&self, notation: &Notation<'_>, pattern: &Pattern, place: Place) -> Option<LessonError> {
        let setup = notation.setup;
        // Clients name their requests themselves, and may not have sent this one yet.
        let may_be_request = |text: &str| {
            setup.with_role(Role::Client).next().is_some() && text.chars().all(char::is_alphanumeric)
        };
        if let Some(text) = pattern.request.as_ref().map(Value::as_str)
            && !may_be_request(text)
            && !self.knows_arguments(notation, pattern)
            && ![normalized(text), pattern.label(notation)]
                .iter()
                .any(|wording| self.contents.contains(wording))
        {
            return Some(place.error("lesson-never-content", &[("text", text.into())]));
        }
        let args = [
            ("kind", in_english(|| notation.kind(pattern.kind)).into()),
            ("from", setup.name(pattern.from).into()),
            ("to", setup.name(pattern.to).into()),
        ];
        (!self.is_route(setup, pattern)).then(|| place.error("lesson-never-route", &args))
    }

    /// Whether a message is written with arguments in a form that we can read, and with the run's nodes and values.
    fn knows_arguments(&self, notation: &Notation<'_>, pattern: &Pattern) -> bool {
        let Some(arguments) = pattern.arguments(notation) else { return false };
        let is_known = |name: &str| self.contents.contains(name) || notation.setup.node_named(name).is_some();
        let alike: Vec<_> =
            self.packets.iter().filter(|packet| packet.message.kind() == pattern.kind).collect();
        in_english(|| {
            let is_readable = alike.is_empty() || alike.iter().any(|packet| arguments.fit(notation, packet));
            is_readable && arguments.names().all(is_known)
                || alike.iter().any(|packet| arguments.describe(notation, packet))
        })
    }

    /// Whether the sender may send this kind to the receiver. Outside single-decree Paxos, only a reversed arrow or a
    /// foreign kind is found.
    fn is_route(&self, setup: &Setup, pattern: &Pattern) -> bool {
        use {
            MessageKind as Kind,
            Role::{Acceptor, Learner, Proposer},
        };
        let kind = pattern.kind;
        let from = setup.role(pattern.from);
        let to = setup.role(pattern.to);
        if self.routes.contains(&(kind, from, to)) {
            true
        } else if setup.apart().is_some() {
            matches!(
                (kind, from, to),
                (Kind::Prepare | Kind::Accept, Proposer, Acceptor)
                    | (Kind::Promise | Kind::Reject | Kind::Accepted, Acceptor, Proposer)
                    | (Kind::Accepted, Acceptor, Learner)
                    | (Kind::Success, Proposer, Learner | Acceptor | Proposer)
            )
        } else {
            // Servers may reject and announce, although their cluster does not list these kinds.
            let is_optional = matches!(setup, Setup::Synod(_) | Setup::Election(_))
                && matches!(kind, Kind::Reject | Kind::Success);
            (is_optional || setup.cluster().kinds().contains(&kind))
                && !self.routes.contains(&(kind, to, from))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{library, run};

    #[test]
    fn every_step_and_timer_that_a_lesson_enables_exists() {
        let mut missing = BTreeSet::new();
        for lesson in library().iter() {
            let start = World::new(Rc::clone(&lesson.setup));
            let mut world = start.clone();
            for event in run(lesson).expect("the lesson holds").events {
                world.apply(&event).expect("the event is enabled");
                let acts = |node| {
                    [world.acts(node), world.optional_acts(node)]
                        .concat()
                        .into_iter()
                        .map(move |act| Event::Act(node, act))
                };
                let timers = world.timers().iter().map(|pending| Event::Fire(pending.node, pending.timer));
                let events = lesson.setup.nodes().flat_map(acts).chain(timers).chain([event]);
                let strays = events.filter(|event| !exists(&start, &Command::Happen(event.clone())));
                missing.extend(strays.map(|event| format!("{}: {event:?}", lesson.setup.key())));
            }
        }
        assert_eq!(missing, BTreeSet::new());
    }
}
