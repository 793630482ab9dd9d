//! Finds `expect no …` lines that hold only because their pattern cannot match any message.

use crate::lesson::script::expect::Wish;
use crate::lesson::script::line::Order;
use crate::lesson::script::names::normalized;
use crate::lesson::script::pattern::Pattern;
use crate::lesson::source::Place;
use crate::lesson::{Item, Lesson, LessonError, Run};
use crate::protocol::{MessageKind, Role, Setup, Value};
use crate::sim::{Event, World};
use crate::text::{Notation, in_english};
use std::collections::BTreeSet;
use std::rc::Rc;

/// Returns a failure for each such line.
pub(super) fn check(lesson: &Lesson, run: &Run) -> Vec<LessonError> {
    let lines = lesson.parts.iter().flat_map(|part| &part.items).flat_map(Item::lines);
    let absent = lines.filter_map(|line| match &line.order {
        Order::Expect(it) if let Wish::Absent(patterns) = &it.wish => Some((it.place, patterns)),
        _ => None,
    });
    let absent: Vec<_> = absent.collect();
    if absent.is_empty() {
        return Vec::new();
    }
    let notation = Notation { setup: &lesson.setup, terms: lesson.terms };
    let traffic = in_english(|| Traffic::of(lesson, run, &notation));
    let first = |(place, patterns): (Place, &Vec<Pattern>)| {
        patterns.iter().find_map(|pattern| traffic.objection(&notation, pattern, place))
    };
    absent.into_iter().filter_map(first).collect()
}

/// What a run's messages show about the messages that are possible.
#[derive(Default)]
struct Traffic {
    /// Each kind of message, with the roles of its sender and receiver.
    routes: Vec<(MessageKind, Role, Role)>,
    /// The normalized values and labels.
    contents: BTreeSet<String>,
}

impl Traffic {
    fn of(lesson: &Lesson, run: &Run, notation: &Notation<'_>) -> Self {
        let (setup, mut traffic) = (&lesson.setup, Traffic::default());
        traffic.contents.extend(setup.cluster().values().iter().map(|value| normalized(value.as_str())));
        let mut world = World::new(Rc::clone(setup));
        let mut packets = world.in_flight().to_vec();
        for event in &run.events {
            if let Event::Request(_, value) = event {
                traffic.contents.insert(normalized(value.as_str()));
            }
            packets.extend(world.apply(event).expect("the lesson has just been played").sent);
        }
        for packet in packets {
            let message = &packet.message;
            let route = (message.kind(), setup.role(packet.from), setup.role(packet.to));
            if !traffic.routes.contains(&route) {
                traffic.routes.push(route);
            }
            traffic
                .contents
                .extend([notation.message(message), notation.content(message)].map(|it| normalized(&it)));
            traffic.contents.extend(message.request().map(|value| normalized(value.as_str())));
        }
        traffic
    }

    fn objection(&self, notation: &Notation<'_>, pattern: &Pattern, place: Place) -> Option<LessonError> {
        let setup = notation.setup;
        // Clients name their requests themselves, and may not have sent this one yet.
        let may_be_request = |text: &str| {
            setup.with_role(Role::Client).next().is_some() && text.chars().all(char::is_alphanumeric)
        };
        if let Some(text) = pattern.request.as_ref().map(Value::as_str)
            && !may_be_request(text)
            && ![normalized(text), pattern.label(notation)].iter().any(|it| self.contents.contains(it))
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

    /// Whether the sender may send this kind to the receiver. Outside single-decree Paxos, only a reversed arrow is found.
    fn is_route(&self, setup: &Setup, pattern: &Pattern) -> bool {
        use {
            MessageKind as Kind,
            Role::{Acceptor, Learner, Proposer},
        };
        let (kind, from, to) = (pattern.kind, setup.role(pattern.from), setup.role(pattern.to));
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
            !self.routes.contains(&(kind, to, from))
        }
    }
}
