//! Imports a trace by searching for the events that connect its states.

use super::{CONTENTS, tagged, to_itf, variable, variables};
use crate::share::file::json::{NotJson, as_list, as_number, parse};
use crate::share::file::schema::{event_key, read_event, read_terms};
use crate::share::file::{is_unsent, read_setup};
use crate::share::{FILE_MAX, FileError, Run, RunError};
use protocol::errata::Corrections;
use protocol::{Act, Link, NodeSet, Role, Setup, Value};
use serde_json::Value as Json;
use sim::{Event, MomentId, World};
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The maximum number of states in an imported trace.
pub const STATES_MAX: usize = 20_000;

/// The work limit for importing a trace: events tried, weighted by the messages in flight.
const WORK_MAX: usize = 20_000_000;

/// An error from importing a trace.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.words())]
pub enum TraceError {
    /// The size in bytes exceeds [`FILE_MAX`].
    TooLarge(usize),
    /// The number of states exceeds [`STATES_MAX`].
    TooManyStates(usize),
    /// The input is not valid JSON.
    NotJson(NotJson),
    /// The JSON has no list of states.
    NotItf,
    /// The cluster is missing or invalid.
    Cluster(FileError),
    /// The state at this index has no known variables.
    Unknown(usize),
    /// No event leads to the state at this index. For index 0, it differs from the initial state.
    Unexplained(usize),
    /// The search reached its work limit at this state index.
    TooHard(usize),
    /// The reconstructed events do not form a valid run.
    Run(RunError),
}

/// Imports an ITF trace. It must describe a cluster in run file format, in `#meta` or a `cluster` variable, and its
/// states must include some of the variables that Paxoscope exports.
pub fn parse_itf(text: &str) -> Result<Run, TraceError> {
    if text.len() > FILE_MAX {
        return Err(TraceError::TooLarge(text.len()));
    }
    crate::share::file::check_density(text).map_err(|_| TraceError::NotItf)?;
    let json = parse(text).map_err(TraceError::NotJson)?;
    let states = json.get("states").and_then(as_list).ok_or(TraceError::NotItf)?;
    if states.len() > STATES_MAX {
        return Err(TraceError::TooManyStates(states.len()));
    }
    let first = states.first().ok_or(TraceError::NotItf)?;
    let heads = [Some(&json), json.get("#meta")].into_iter().flatten();
    let head = heads.clone().find(|head| head.get("cluster").is_some()).unwrap_or(first);
    // Converting the whole head could copy the whole trace.
    let head =
        ["cluster", "terms"].into_iter().filter_map(|key| Some((key, canonical(head.get(key)?)))).collect();
    let listed = read_setup(&head).map_err(TraceError::Cluster)?;
    let terms = read_terms(&head).map_err(|bad| TraceError::Cluster(bad.into()))?;
    let recorded = json.get("events").and_then(as_list).unwrap_or_default();
    let explain = |setup: Setup| {
        let setup = Rc::new(setup);
        let start = World::new(Rc::clone(&setup));
        if !state_matcher(&setup, &normalized(first), 0)?(&start) {
            return Err(TraceError::Unexplained(0));
        }
        Ok((setup, Explainer { states, recorded, work: 0, hints: OnceCell::new() }.explain(start)?))
    };
    // The states may be possible only under a rule that has since been corrected.
    let (setup, events) = explain(listed.clone().ranked()).or_else(|error| {
        listed
            .earlier_rules(Corrections::Unmarked)
            .into_iter()
            .find_map(|earlier| explain(earlier).ok())
            .ok_or(error)
    })?;
    let moments = (1..).map(MomentId).zip(&events);
    let unsent = moments.filter(|(_, found)| found.is_unsent).map(|(id, _)| id).collect();
    let events = (0..).map(MomentId).zip(events.into_iter().map(|found| found.event)).collect();
    let run = Run { unsent, ..Run::new(setup, terms, events) };
    run.history().map_err(TraceError::Run)?;
    Ok(run)
}

/// Returns a predicate that checks whether a simulator state matches a trace state in every known variable.
fn state_matcher<'a>(
    setup: &Setup,
    state: &'a Json,
    index: usize,
) -> Result<impl Fn(&World) -> bool + use<'a>, TraceError> {
    let known: Vec<(&str, &Json)> =
        variables(setup).into_iter().filter_map(|name| Some((name, state.get(name)?))).collect();
    let known: Vec<(&str, &Json)> = known.into_iter().filter(|(_, value)| !is_older(setup, value)).collect();
    if known.is_empty() {
        return Err(TraceError::Unknown(index));
    }
    Ok(move |world: &World| known.iter().all(|(name, value)| normalized(&variable(world, name)) == **value))
}

/// Whether these messages use the older format, which omits empty members. Such a trace is matched on its other
/// variables.
fn is_older(setup: &Setup, value: &Json) -> bool {
    let messages = value.get("#set").and_then(as_list).unwrap_or_default();
    let is_older = |json: &Json| {
        json.get("copy_of").is_some() && CONTENTS.into_iter().any(|key| json.get(key).is_none())
    };
    setup.apart().is_none() && messages.iter().any(is_older)
}

/// Finds the events that connect the states of a trace. A trace state is incomplete, so the search backtracks when a
/// later state contradicts a guess.
struct Explainer<'a> {
    states: &'a [Json],
    recorded: &'a [Json],
    work: usize,
    /// Hints from the whole trace, because a requested value may first appear many states later.
    hints: OnceCell<Hints<'a>>,
}

/// A search position: the simulator state before trace state `index`, reached by the first `events` events.
struct Position {
    index: usize,
    world: World,
    events: usize,
    /// The number of candidates already tried at this position.
    tried: usize,
}

struct FoundEvent {
    event: Event,
    is_unsent: bool,
}

impl Explainer<'_> {
    fn explain(&mut self, start: World) -> Result<Vec<FoundEvent>, TraceError> {
        let mut stack = vec![Position { index: 1, world: start, events: 0, tried: 0 }];
        let mut events = Vec::new();
        let mut dead_end = 0;
        while let Some(at) = stack.pop() {
            events.truncate(at.events);
            let Some(written) = self.states.get(at.index) else { return Ok(events) };
            let index = at.index;
            let state = normalized(written);
            let setup = Rc::clone(at.world.setup());
            let is_match = state_matcher(&setup, &state, index)?;
            let after = |event: &Event| at.world.step(event).ok().map(|(world, _)| world).filter(&is_match);
            let recorded = self.recorded.get(index - 1).or_else(|| written.get("action"));
            let is_marked = recorded.is_some_and(is_unsent);
            let recorded = recorded.and_then(|event| read_event(&canonical(event), &setup).ok());
            let cost = 1 + at.world.in_flight().len();
            let too_hard = if index <= dead_end {
                TraceError::Unexplained(dead_end)
            } else {
                TraceError::TooHard(index)
            };
            self.spend(cost, &too_hard)?;
            let mut found = recorded.and_then(|event| Some((after(&event)?, Some(event))));
            let is_unsent = is_marked && found.is_some();
            if found.is_none() {
                for (tried, event) in (1..).zip(self.candidates(&at.world, &state)).skip(at.tried) {
                    self.spend(cost, &too_hard)?;
                    if let Some(world) =
                        event.as_ref().map_or_else(|| Some(at.world.clone()).filter(&is_match), after)
                    {
                        found = Some((world, event));
                        stack.push(Position { tried, ..at });
                        break;
                    }
                }
            }
            match found {
                Some((world, event)) => {
                    events.extend(event.map(|event| FoundEvent { event, is_unsent }));
                    stack.push(Position { index: index + 1, world, events: events.len(), tried: 0 });
                }
                None => dead_end = dead_end.max(index),
            }
        }
        Err(TraceError::Unexplained(dead_end))
    }

    fn spend(&mut self, work: usize, error: &TraceError) -> Result<(), TraceError> {
        self.work += work;
        if self.work > WORK_MAX { Err(error.clone()) } else { Ok(()) }
    }

    /// Returns the events that may lead to a state, starting with those that its `action` names. `None` is a stuttering
    /// step.
    fn candidates(&self, world: &World, state: &Json) -> Vec<Option<Event>> {
        /// Requests that may never appear in a trace: a vote, and a bank command that is still in flight at the end.
        const UNSEEN: [&str; 3] = ["yes", "no", "Deposit $0"];
        let setup = &**world.setup();
        let mut hints = Hints::default();
        for name in variables(setup) {
            if state[name] != normalized(&variable(world, name)) {
                hints.collect(&state[name]);
            }
        }
        let later = self.hints.get_or_init(|| {
            let mut hints = Hints::default();
            self.states.iter().for_each(|state| hints.collect(state));
            hints
        });
        let mut events = world.enabled();
        for value in hints
            .texts
            .iter()
            .chain(later.texts.difference(&hints.texts))
            .copied()
            .chain(UNSEEN)
            .map(Value::new)
        {
            let recipients = setup
                .nodes()
                .filter(|&node| world.node(node).takes_requests() && world.node(node).understands(&value));
            for node in recipients {
                let new = world.new_request(node, value.as_str());
                let unnumbered = Some(Event::Request(node, value.clone())).filter(|event| *event != new);
                events.extend([new].into_iter().chain(unnumbered));
            }
        }
        for round in hints.rounds {
            events.extend(setup.nodes().map(|node| Event::Act(node, Act::Prepare { round })));
        }
        events.extend(partition(setup, state));
        events.extend(world.down().iter().map(Event::Wipe));
        let action = state.get("action").and_then(Json::as_str);
        let (named, others): (Vec<_>, Vec<_>) =
            events.into_iter().partition(|event| action == Some(event_key(event)));
        named.into_iter().map(Some).chain([None]).chain(others.into_iter().map(Some)).collect()
    }
}

/// The strings and round numbers that occur in a state.
#[derive(Default)]
struct Hints<'a> {
    texts: BTreeSet<&'a str>,
    rounds: BTreeSet<u32>,
}

impl<'a> Hints<'a> {
    fn collect(&mut self, json: &'a Json) {
        /// More hints than this could not be tried within [`WORK_MAX`].
        const HINTS_MAX: usize = 20_000;
        if self.texts.len() + self.rounds.len() >= HINTS_MAX {
            return;
        }
        self.texts.extend(json.as_str());
        self.rounds.extend(as_number::<u32>(&json["round"]));
        let members = json.as_object().into_iter().flat_map(|members| members.values());
        json.as_array().into_iter().flatten().chain(members).for_each(|inner| self.collect(inner));
    }
}

/// Returns the partition that matches a state's cut links: nodes joined by an intact link share a group.
fn partition(setup: &Setup, state: &Json) -> Option<Event> {
    let cut = |pair: &Json| match as_list(pair)? {
        [a, b] => Some(Link::new(setup.node_named(a.as_str()?)?, setup.node_named(b.as_str()?)?)),
        _ => None,
    };
    let cuts: Vec<Link> = state.get("cut")?.get("#set")?.as_array()?.iter().filter_map(cut).collect();
    let mut groups: Vec<NodeSet> = setup.splittable().map(|node| [node].into_iter().collect()).collect();
    for link in setup.links().into_iter().filter(|link| !cuts.contains(link)) {
        let group_of = |node| groups.iter().position(|group| group.contains(node));
        if let (Some(low), Some(high)) = (group_of(link.low), group_of(link.high))
            && low != high
        {
            let joined = groups[low].iter().chain(groups[high].iter()).collect();
            groups[low.min(high)] = joined;
            groups.remove(low.max(high));
        }
    }
    // A client with a cut link belongs to the group that it can still reach, or else to its own.
    let is_cut = |a, b| cuts.contains(&Link::new(a, b));
    for client in setup.with_role(Role::Client).filter(|&id| setup.nodes().any(|node| is_cut(id, node))) {
        let reaches = |node| setup.cluster().talk(client, node) && !is_cut(client, node);
        match groups.iter_mut().find(|group| group.iter().any(reaches)) {
            Some(group) => drop(group.insert(client)),
            None => groups.push([client].into_iter().collect()),
        }
    }
    Some(Event::Partition(groups))
}

/// Converts a value to ITF's conventions and then to canonical form, so that values can be compared.
fn normalized(json: &Json) -> Json {
    canonical(&to_itf(json.clone()))
}

/// Returns the canonical form of a JSON value: sets, maps and members are sorted, tuples become lists, big integers
/// become numbers, and `#meta` is removed.
fn canonical(json: &Json) -> Json {
    match json {
        Json::Array(items) => items.iter().map(canonical).collect::<Json>(),
        Json::Object(members) => match tagged(members) {
            Some(("#bigint", Json::String(digits))) => {
                digits.parse::<u64>().map_or_else(|_| json.clone(), Json::from)
            }
            Some(("#tup", items)) => canonical(items),
            Some((tag @ ("#set" | "#map"), Json::Array(items))) => {
                let mut items: Vec<Json> = items.iter().map(canonical).collect();
                items.sort_by_cached_key(Json::to_string);
                items.dedup();
                [(tag, items)].into_iter().collect()
            }
            _ => {
                let members = members.iter().filter(|(key, _)| *key != "#meta");
                let mut members: serde_json::Map<_, _> =
                    members.map(|(key, value)| (key.clone(), canonical(value))).collect();
                members.sort_keys();
                Json::Object(members)
            }
        },
        _ => json.clone(),
    }
}
