//! The JSON representation of clusters, schedules and events.

use super::json::{as_list, as_number};
use crate::share::NAME_MAX;
use crate::share::address::cluster::default_synod;
use crate::share::keys::{TERMS, Table, index_and_name, named};
use protocol::synod::{Config, ProposerConfig, Setting};
use protocol::{Act, Link, NodeId, NodeSet, Setup, Timer, Value};
use serde_json::{Value as Json, json};
use sim::{ClockEvent, Event, Latency, MsgId, RandomSchedule, Schedule, Time, Timing};
use text::Terms;

/// A missing or invalid member of a JSON object.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("missing or invalid member {key:?}")]
pub struct BadMember {
    /// The member's name.
    pub key: &'static str,
    /// The truncated value, or `None` if the member is missing.
    pub found: Option<String>,
}

/// The maximum number of characters of an invalid value that an error quotes.
const FOUND_MAX: usize = 60;

impl BadMember {
    /// Creates the error for a missing or invalid member of an object.
    pub(crate) fn of(object: &Json, key: &'static str) -> Self {
        let preview = |value: &Json| match value {
            Json::String(text) => text.chars().take(FOUND_MAX).collect(),
            Json::Array(_) => "[…]".to_owned(),
            Json::Object(_) => "{…}".to_owned(),
            _ => value.to_string(),
        };
        BadMember { key, found: object.get(key).map(preview) }
    }
}

/// Reads a required member with `read`.
pub(crate) fn member<'a, T>(
    object: &'a Json,
    key: &'static str,
    read: impl FnOnce(&'a Json) -> Option<T>,
) -> Result<T, BadMember> {
    object.get(key).and_then(read).ok_or_else(|| BadMember::of(object, key))
}

/// Like [`member`], for a member that may be absent or null.
pub(crate) fn optional<'a, T>(
    object: &'a Json,
    key: &'static str,
    read: impl FnOnce(&'a Json) -> Option<T>,
) -> Result<Option<T>, BadMember> {
    match object.get(key) {
        None | Some(Json::Null) => Ok(None),
        Some(_) => member(object, key, read).map(Some),
    }
}

/// Reads an option by name, using the default if it is absent.
fn choice<T: Copy, const N: usize>(
    object: &Json,
    key: &'static str,
    table: &Table<T, N>,
) -> Result<T, BadMember> {
    let chosen = optional(object, key, |value| named(table, value.as_str()?))?;
    Ok(chosen.unwrap_or(table[0].1))
}

/// Reads a string of 1 to `length_max` characters.
pub(crate) fn short_text(value: &Json, length_max: usize) -> Option<String> {
    let text = value.as_str()?;
    (1..=length_max).contains(&text.chars().take(length_max + 1).count()).then(|| text.to_owned())
}

/// Writes a cluster, listing every option.
pub(crate) fn cluster_json(setup: &Setup) -> Json {
    let Some(config) = setup.apart() else {
        return [("protocol", setup.key().to_owned())]
            .into_iter()
            .chain(setup.cluster().settings())
            .collect();
    };
    let proposer = |ProposerConfig { name, wants, first }: &ProposerConfig| {
        let wants = wants.as_ref().map(Value::as_str);
        json!({ "name": name, "wants": wants, "first": first })
    };
    let proposers: Json = config.proposers.iter().map(proposer).collect();
    let mut json = json!({
        "protocol": setup.key(),
        "proposers": proposers,
        "acceptors": config.acceptors,
        "learners": config.learners,
    });
    for setting in [Setting::Numbers, Setting::Rejections, Setting::Learning, Setting::Adoption] {
        json[setting.key()] = json!(config.option(setting));
    }
    json["promise_quorum"] = json!(config.promise_quorum);
    json["accept_quorum"] = json!(config.accept_quorum);
    json["eager"] = json!(config.eager);
    for setting in config.changed_switches() {
        json[setting.key()] = json!(config.option(setting));
    }
    json
}

/// Reads a cluster. The caller must validate it with [`protocol::Cluster::validate`].
pub(crate) fn read_cluster(json: &Json) -> Result<Setup, BadMember> {
    match json.get("protocol").and_then(Json::as_str) {
        Some("synod") => read_synod(json).map(Setup::Synod),
        key => {
            let setup = key.and_then(Setup::usual).ok_or_else(|| BadMember::of(json, "protocol"))?;
            read_settings(json, setup)
        }
    }
}

/// Reads a protocol's named settings, using defaults for absent ones.
fn read_settings(json: &Json, mut setup: Setup) -> Result<Setup, BadMember> {
    let mut defaults = setup.cluster().settings();
    defaults.extend(setup.cluster().rules());
    for (key, default) in defaults {
        let value = optional(json, key, Json::as_str)?.unwrap_or(&default);
        setup.cluster_mut().set(key, value).map_err(|_| BadMember::of(json, key))?;
    }
    let optional_keys = setup.cluster().optional_settings().into_iter().map(|(key, _)| key);
    let optional_keys = optional_keys.chain(setup.cluster().conditional_rules());
    for key in optional_keys.chain(setup.errata_keys()).collect::<Vec<_>>() {
        optional(json, key, |value| setup.cluster_mut().set(key, value.as_str()?).ok())?;
    }
    Ok(setup)
}

fn read_synod(json: &Json) -> Result<Config, BadMember> {
    let name = |value: &Json| short_text(value, NAME_MAX);
    let names = |value: &Json| value.as_array()?.iter().map(name).collect::<Option<Vec<_>>>();
    let proposers = member(json, "proposers", as_list)?.iter().map(|proposer| {
        let wants = optional(proposer, "wants", |value| short_text(value, Value::LENGTH_MAX))?;
        Ok(ProposerConfig {
            name: member(proposer, "name", name)?,
            wants: wants.map(|text| Value::new(&text)),
            first: member(proposer, "first", as_number)?,
        })
    });
    let mut config = Config {
        proposers: proposers.collect::<Result<_, _>>()?,
        acceptors: member(json, "acceptors", names)?,
        learners: member(json, "learners", names)?,
        promise_quorum: optional(json, "promise_quorum", as_number)?,
        accept_quorum: optional(json, "accept_quorum", as_number)?,
        eager: optional(json, "eager", Json::as_bool)?.unwrap_or(false),
        ..default_synod()
    };
    for setting in Setting::all().filter(|&setting| setting != Setting::Eager) {
        optional(json, setting.key(), |value| config.select(setting, value.as_str()?).ok())?;
    }
    Ok(config)
}

/// Writes the terminology.
pub(crate) fn terms_json(terms: Terms) -> Json {
    json!(index_and_name(&TERMS, &terms).1)
}

/// Reads the terminology from the `terms` member.
pub(crate) fn read_terms(json: &Json) -> Result<Terms, BadMember> {
    choice(json, "terms", &TERMS)
}

pub(crate) fn schedule_json(schedule: &Schedule) -> Json {
    let play = |word: &str| json!({ "play": word });
    match schedule {
        Schedule::InOrder => play("in-order"),
        Schedule::Duel => play("duel"),
        Schedule::Synchronous => play("synchronous"),
        Schedule::RoundRobin => play("round-robin"),
        Schedule::Random(random) => {
            let mut json = json!({ "play": "random", "seed": random.seed, "latency": random.latency.key() });
            let mut random = random.clone();
            for (key, rate) in rates(&mut random) {
                json[key] = json!(rate);
            }
            json
        }
    }
}

/// Returns the numeric parameters of a random schedule with their keys.
fn rates(random: &mut RandomSchedule) -> [(&'static str, &mut u32); 11] {
    [
        ("latency_min", &mut random.latency_min),
        ("latency_max", &mut random.latency_max),
        ("reordering", &mut random.reordering),
        ("loss", &mut random.loss),
        ("duplication", &mut random.duplication),
        ("crash", &mut random.crash),
        ("restart", &mut random.restart),
        ("crashed_max", &mut random.crashed_max),
        ("cut", &mut random.cut),
        ("mend", &mut random.mend),
        ("patience", &mut random.patience),
    ]
}

/// Reads a schedule. A seeded schedule defaults to the calm fault profile.
pub(crate) fn read_schedule(json: &Json) -> Result<Schedule, BadMember> {
    match json.get("play").and_then(Json::as_str) {
        Some("in-order") => Ok(Schedule::InOrder),
        Some("duel") => Ok(Schedule::Duel),
        Some("synchronous") => Ok(Schedule::Synchronous),
        Some("round-robin") => Ok(Schedule::RoundRobin),
        Some("random") => {
            let mut random = RandomSchedule::calm(member(json, "seed", as_number)?);
            let latency = |value: &Json| {
                let key = value.as_str()?;
                Latency::ALL.into_iter().find(|latency| latency.key() == key)
            };
            random.latency = optional(json, "latency", latency)?.unwrap_or(random.latency);
            for (key, rate) in rates(&mut random) {
                *rate = optional(json, key, as_number)?.unwrap_or(*rate);
            }
            Ok(Schedule::Random(random))
        }
        _ => Err(BadMember::of(json, "play")),
    }
}

/// Adds an event's kind and arguments to an object.
pub fn write_event(mut json: Json, setup: &Setup, event: &Event) -> Json {
    let node = |id: NodeId| json!(setup.name(id));
    json["event"] = json!(event_key(event));
    if let Some(id) = event.node() {
        json["node"] = node(id);
    }
    if let Some(time) = event.timestamp() {
        json["ticks"] = json!(time.0);
    }
    let event = event.bare();
    if let Event::Request(receiver, value) = event
        && let Some((issuer, number)) = value.request_id()
    {
        json["sequence"] = json!(number);
        if issuer != *receiver {
            json["issuer"] = node(issuer);
        }
    }
    let (key, value) = match event {
        Event::Request(_, value) => ("value", json!(value.as_str())),
        Event::Act(_, Act::Prepare { round }) => ("number", json!(round)),
        Event::Act(
            _,
            Act::Propose { place } | Act::Resend { place } | Act::Execute { place } | Act::Reply { place },
        ) => ("place", json!(place)),
        Event::Act(_, Act::AskAt { server }) => ("to", node(*server)),
        Event::Fire(_, timer) => ("timer", json!(timer.stored().key())),
        Event::Deliver(id)
        | Event::Drop(id)
        | Event::Duplicate(id)
        | Event::Hold(id)
        | Event::Release(id) => ("message", json!(id.0)),
        Event::Cut(link) | Event::Mend(link) => ("link", json!([node(link.low), node(link.high)])),
        Event::Partition(groups) => {
            ("groups", groups.iter().map(|group| group.iter().map(node).collect::<Json>()).collect())
        }
        Event::Act(..) | Event::Crash(_) | Event::Restart(_) | Event::Heal | Event::Wipe(_) => return json,
        Event::Clock(event) => match event {
            ClockEvent::Set(timing) => ("timing", json!(timing.changes_from(&Timing::default(), setup))),
            ClockEvent::Wait(duration) => ("duration", json!(format!("{duration} ms"))),
            ClockEvent::Stop | ClockEvent::At(..) => return json,
        },
    };
    json[key] = value;
    json
}

/// Returns the name of an event's kind in files and traces.
pub(crate) fn event_key(event: &Event) -> &'static str {
    match event {
        Event::Request(..) => "request",
        Event::Act(_, Act::Prepare { .. }) => "prepare",
        Event::Act(_, Act::SendAccept) => "send-accept",
        Event::Act(_, Act::SendSuccess) => "send-success",
        Event::Act(_, Act::SendCheck) => "send-check",
        Event::Act(_, Act::Begin) => "begin",
        Event::Act(_, Act::SendCommit) => "send-commit",
        Event::Act(_, Act::SendAbort) => "send-abort",
        Event::Act(_, Act::Ask | Act::AskAt { .. }) => "ask",
        Event::Act(_, Act::Propose { .. }) => "propose",
        Event::Act(_, Act::Resend { .. }) => "resend",
        Event::Act(_, Act::Execute { .. }) => "execute",
        Event::Act(_, Act::Reply { .. }) => "reply",
        Event::Deliver(_) => "deliver",
        Event::Drop(_) => "drop",
        Event::Duplicate(_) => "duplicate",
        Event::Hold(_) => "hold",
        Event::Release(_) => "release",
        Event::Fire(..) => "fire",
        Event::Crash(_) => "crash",
        Event::Restart(_) => "restart",
        Event::Cut(_) => "cut",
        Event::Mend(_) => "mend",
        Event::Partition(_) => "partition",
        Event::Heal => "heal",
        Event::Wipe(_) => "wipe",
        Event::Clock(event) => match event {
            ClockEvent::Set(_) => "set-timing",
            ClockEvent::Wait(_) => "wait",
            ClockEvent::Stop => "stop-clock",
            ClockEvent::At(_, event) => event_key(event),
        },
    }
}

/// Reads an event without checking that it is enabled.
pub fn read_event(json: &Json, setup: &Setup) -> Result<Event, BadMember> {
    let event = read_bare_event(json, setup)?;
    Ok(match optional(json, "ticks", as_number)? {
        Some(ticks) => event.stamped(Time(ticks)),
        None => event,
    })
}

fn read_bare_event(json: &Json, setup: &Setup) -> Result<Event, BadMember> {
    let named = |value: &Json| setup.node_named(value.as_str()?);
    let node = || member(json, "node", named);
    let message = || member(json, "message", as_number).map(MsgId);
    let place = || member(json, "place", as_number);
    let link = || {
        member(json, "link", |value| match as_list(value)? {
            [a, b] => Some(Link::new(named(a)?, named(b)?)),
            _ => None,
        })
    };
    Ok(match json.get("event").and_then(Json::as_str).unwrap_or_default() {
        "request" => {
            let value = member(json, "value", |value| short_text(value, Value::LENGTH_MAX))?;
            let issuer = optional(json, "issuer", named)?.unwrap_or(node()?);
            Event::Request(node()?, Value::issued_by(issuer, optional(json, "sequence", as_number)?, &value))
        }
        "prepare" => Event::Act(node()?, Act::Prepare { round: member(json, "number", as_number)? }),
        "send-accept" => Event::Act(node()?, Act::SendAccept),
        "send-success" => Event::Act(node()?, Act::SendSuccess),
        "send-check" => Event::Act(node()?, Act::SendCheck),
        "begin" => Event::Act(node()?, Act::Begin),
        "send-commit" => Event::Act(node()?, Act::SendCommit),
        "send-abort" => Event::Act(node()?, Act::SendAbort),
        "ask" => {
            Event::Act(node()?, optional(json, "to", named)?.map_or(Act::Ask, |server| Act::AskAt { server }))
        }
        "propose" => Event::Act(node()?, Act::Propose { place: place()? }),
        "resend" => Event::Act(node()?, Act::Resend { place: place()? }),
        "execute" => Event::Act(node()?, Act::Execute { place: place()? }),
        "reply" => Event::Act(node()?, Act::Reply { place: place()? }),
        "deliver" => Event::Deliver(message()?),
        "drop" => Event::Drop(message()?),
        "duplicate" => Event::Duplicate(message()?),
        "hold" => Event::Hold(message()?),
        "release" => Event::Release(message()?),
        "fire" => {
            let timer = |value: &Json| value.as_str().and_then(Timer::named);
            Event::Fire(node()?, setup.timer_stored_as(member(json, "timer", timer)?))
        }
        "crash" => Event::Crash(node()?),
        "restart" => Event::Restart(node()?),
        "wipe" => Event::Wipe(node()?),
        "set-timing" => {
            let timing =
                member(json, "timing", |text| Timing::default().changed(setup, text.as_str()?).ok())?;
            Event::Clock(ClockEvent::Set(timing.into()))
        }
        "wait" => Event::Clock(ClockEvent::Wait(member(json, "duration", |text| {
            Time::parse_duration(text.as_str()?).ok()
        })?)),
        "stop-clock" => Event::Clock(ClockEvent::Stop),
        "cut" => Event::Cut(link()?),
        "mend" => Event::Mend(link()?),
        "partition" => {
            let group = |group: &Json| group.as_array()?.iter().map(named).collect::<Option<NodeSet>>();
            let groups = |value: &Json| value.as_array()?.iter().map(group).collect();
            Event::Partition(member(json, "groups", groups)?)
        }
        "heal" => Event::Heal,
        _ => return Err(BadMember::of(json, "event")),
    })
}
