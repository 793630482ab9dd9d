//! Reading a trace: which events lead from state to state.

use super::{CONTENTS, spelled, tagged, variable, variables};
use crate::protocol::{Act, Link, NodeId, NodeSet, Role, Setup, Value};
use crate::share::file::read_setup;
use crate::share::json::{NotJson, as_list, as_number, parse};
use crate::share::words::{event_key, read_event, read_terms};
use crate::share::{FILE_MAX, FileError, Run, RunError};
use crate::sim::{Event, MomentId, World};
use serde_json::Value as Json;
use std::rc::Rc;

/// The most states that are read.
pub const STATES_MAX: usize = 20_000;

/// The most work that is spent on explaining a trace: events tried, each with the messages in flight.
const WORK_MAX: usize = 20_000_000;

/// Why a trace can't be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TraceError {
    /// It has this many bytes, more than [`FILE_MAX`].
    TooLarge(usize),
    /// It has this many states, more than [`STATES_MAX`].
    TooManyStates(usize),
    /// It is not JSON.
    NotJson(NotJson),
    /// It is JSON, but no trace: it has no list of states.
    NotItf,
    /// There is no cluster in it, or it is wrong.
    Cluster(FileError),
    /// The state of this index shows none of the variables that this page knows.
    Unknown(usize),
    /// No event leads to the state of this index from the one before; of index 0: it is not the start.
    Unexplained(usize),
    /// From the state of this index on, it takes too long to find out what happened.
    TooHard(usize),
    /// What happened makes no run.
    Run(RunError),
}

/// Reads a trace: one that this page wrote, or any other that has a cluster, as file has it, in `#meta` or in a variable
/// `cluster`, and states with some of our variables.
pub fn parse_itf(text: &str) -> Result<Run, TraceError> {
    if text.len() > FILE_MAX {
        return Err(TraceError::TooLarge(text.len()));
    }
    let json = parse(text).map_err(TraceError::NotJson)?;
    let states = json.get("states").and_then(as_list).ok_or(TraceError::NotItf)?;
    if states.len() > STATES_MAX {
        return Err(TraceError::TooManyStates(states.len()));
    }
    let first = states.first().ok_or(TraceError::NotItf)?;
    let heads = [Some(&json), json.get("#meta")].into_iter().flatten();
    let head = canonical(heads.clone().find(|head| head.get("cluster").is_some()).unwrap_or(first));
    let setup = Rc::new(read_setup(&head).map_err(TraceError::Cluster)?);
    let terms = read_terms(&head).map_err(|bad| TraceError::Cluster(bad.into()))?;
    let mut reader = Explainer { world: World::new(Rc::clone(&setup)), events: Vec::new(), work: 0 };
    if !shows(reader.world.setup(), &standard(first), 0)?(&reader.world) {
        return Err(TraceError::Unexplained(0));
    }
    let events = json.get("events").and_then(as_list).unwrap_or_default();
    for (index, state) in states.iter().enumerate().skip(1) {
        let told = events.get(index - 1).or_else(|| state.get("action"));
        let told = told.and_then(|event| read_event(&canonical(event), &setup).ok());
        reader.explain(index, &standard(state), told)?;
    }
    let end = MomentId(u32::try_from(reader.events.len()).unwrap_or(u32::MAX));
    let events = (0..).map(MomentId).zip(reader.events).collect();
    let run = Run { setup, terms, schedule: None, events, names: Vec::new(), cursor: end, end };
    run.history().map_err(TraceError::Run)?;
    Ok(run)
}

/// Whether a world is what a state shows, in all variables that we know.
fn shows<'a>(
    setup: &Setup,
    state: &'a Json,
    index: usize,
) -> Result<impl Fn(&World) -> bool + use<'a>, TraceError> {
    let known: Vec<(&str, &Json)> =
        variables(setup).into_iter().filter_map(|name| Some((name, state.get(name)?))).collect();
    let known: Vec<(&str, &Json)> = known.into_iter().filter(|(_, shown)| !is_older(setup, shown)).collect();
    if known.is_empty() {
        return Err(TraceError::Unknown(index));
    }
    Ok(move |world: &World| known.iter().all(|(name, shown)| standard(&variable(world, name)) == **shown))
}

/// Whether these are messages as they were written until 2026-12-20, when only those that hold something had a member for it. The
/// other variables explain such a trace.
fn is_older(setup: &Setup, shown: &Json) -> bool {
    let messages = shown.get("#set").and_then(as_list).unwrap_or_default();
    let is_older = |json: &Json| {
        json.get("copy_of").is_some() && CONTENTS.into_iter().any(|key| json.get(key).is_none())
    };
    setup.apart().is_none() && messages.iter().any(is_older)
}

/// Finds the events that lead from state to state.
struct Explainer {
    world: World,
    events: Vec<Event>,
    work: usize,
}

impl Explainer {
    fn explain(&mut self, index: usize, state: &Json, told: Option<Event>) -> Result<(), TraceError> {
        let fits = shows(self.world.setup(), state, index)?;
        if let Some(event) = told
            && self.tries(&event, index, &fits)?
        {
            return Ok(());
        }
        // A state may stand there again: TLA+ allows steps in which nothing happens.
        if fits(&self.world) {
            return Ok(());
        }
        // Several may lead there: a timer that fires, and the same done by hand. The variable `action` tells them apart.
        let action = state.get("action").and_then(Json::as_str);
        let mut candidates = self.candidates(state);
        candidates.sort_by_key(|event| action != Some(event_key(event)));
        for event in candidates {
            if self.tries(&event, index, &fits)? {
                return Ok(());
            }
        }
        Err(TraceError::Unexplained(index))
    }

    /// Lets an event happen if it leads to the state.
    fn tries(
        &mut self,
        event: &Event,
        index: usize,
        fits: &impl Fn(&World) -> bool,
    ) -> Result<bool, TraceError> {
        self.work += 1 + self.world.in_flight().len();
        if self.work > WORK_MAX {
            return Err(TraceError::TooHard(index));
        }
        let Ok((next, _)) = self.world.step(event) else { return Ok(false) };
        let is_it = fits(&next);
        if is_it {
            self.world = next;
            self.events.push(event.clone());
        }
        Ok(is_it)
    }

    /// What may have happened: what is enabled, and of what there is no end, that which the next state suggests.
    fn candidates(&self, state: &Json) -> Vec<Event> {
        let mut events = self.world.enabled();
        let setup = &**self.world.setup();
        let field = |node: NodeId, key: &str| {
            let entries = state.get("proposers")?.get("#map")?.as_array()?;
            let is_it = |entry: &&[Json]| entry.first().and_then(Json::as_str) == Some(setup.name(node));
            entries
                .iter()
                .filter_map(as_list)
                .find(is_it)?
                .get(1)?
                .get(key)?
                .get("#set")?
                .as_array()?
                .first()
                .cloned()
        };
        for node in setup.with_role(Role::Proposer) {
            let wants = field(node, "wants");
            events.extend(
                wants.as_ref().and_then(Json::as_str).map(|text| Event::Request(node, Value::new(text))),
            );
            let round = field(node, "number").and_then(|number| as_number(&number["round"]));
            events.extend(round.map(|round| Event::Act(node, Act::Prepare { round })));
        }
        events.extend(partition(setup, state));
        events
    }
}

/// The partition that cuts the links that are cut in a state: nodes that a link connects are together.
fn partition(setup: &Setup, state: &Json) -> Option<Event> {
    let cut = |pair: &Json| match as_list(pair)? {
        [a, b] => Some(Link::new(setup.node_named(a.as_str()?)?, setup.node_named(b.as_str()?)?)),
        _ => None,
    };
    let cuts: Vec<Link> = state.get("cut")?.get("#set")?.as_array()?.iter().filter_map(cut).collect();
    let mut groups: Vec<NodeSet> = setup.nodes().map(|node| [node].into_iter().collect()).collect();
    for link in setup.links().into_iter().filter(|link| !cuts.contains(link)) {
        let low = groups.iter().position(|group| group.contains(link.low))?;
        let high = groups.iter().position(|group| group.contains(link.high))?;
        if low != high {
            let joined = groups[low].iter().chain(groups[high].iter()).collect();
            groups[low.min(high)] = joined;
            groups.remove(low.max(high));
        }
    }
    Some(Event::Partition(groups))
}

/// What a state shows, in one form of all in which it may be written.
fn standard(json: &Json) -> Json {
    canonical(&spelled(json.clone()))
}

/// The same JSON, in one form of those that mean the same: sets and maps sorted, members sorted, tuples as lists, large
/// numbers as numbers, and without remarks.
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
