//! Writes ITF traces. Every state lists whole logs, so a trace can grow with the square of the run's length.

use super::types::Type;
use super::{STATES_MAX, state_json, to_itf, variable, variables};
use crate::share::file::json::{Document, compact};
use crate::share::file::schema::{cluster_json, event_key, terms_json, write_event};
use crate::share::file::with_mark;
use crate::share::{FILE_MAX, Run};
use serde_json::{Value as Json, json};
use sim::World;
use std::io;
use std::rc::Rc;
use text::{grouped, say};

/// Exports the current branch as an ITF trace. The `action` variable summarizes each transition, and `events`, beside
/// the states, records them in full. Apalache requires `varTypes`; `itf-rs` accepts only strings in `#meta`.
pub fn write_itf(run: &Run) -> String {
    let mut bytes = Vec::new();
    stream_itf(run, &mut bytes).expect("writing to memory cannot fail");
    String::from_utf8(bytes).expect("JSON is UTF-8")
}

/// Like [`write_itf`], but holds only one state at a time. It plays the run twice, because the types come first.
pub fn stream_itf(run: &Run, out: &mut dyn io::Write) -> io::Result<()> {
    let names: Vec<&str> = variables(&run.setup).into_iter().chain(["action"]).collect();
    let mut types = vec![Type::Open; names.len() - 1];
    types.push(Type::Str);
    let mut infer = |world: &World| {
        for (known, name) in types.iter_mut().zip(&names).filter(|(known, _)| known.is_open()) {
            known.refine(&to_itf(variable(world, name)));
        }
    };
    let path = run.path();
    let mut events = Vec::new();
    infer(&World::new(Rc::clone(&run.setup)));
    run.play(|world, step| {
        infer(world);
        let event = write_event(json!({}), &run.setup, world.event_of(step));
        events.push(compact(&with_mark(event, run.unsent.contains(&path[events.len()]))));
    });
    let types: Json = names.iter().zip(types).map(|(name, known)| (*name, known.to_string())).collect();
    let meta = json!({
        "format": "ITF",
        "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
        "source": "Paxoscope",
        "varTypes": types,
    });
    Document::default()
        .member("#meta", &meta)
        .member("cluster", &cluster_json(&run.setup))
        .member("terms", &terms_json(run.terms))
        .lines("events", events)
        .member("vars", &names)
        .stream("states", states(run).map(|state| compact(&state)), out)
}

/// Whether the run's trace is within the limits of [`parse_itf`](super::parse_itf).
pub fn can_reopen_itf(run: &Run) -> bool {
    run.line().unwrap_or_default().len() < STATES_MAX
        && !itf_states_exceed(run, FILE_MAX)
        && write_itf(run).len() <= FILE_MAX
}

/// The warning for a trace that is too large to reopen.
pub fn itf_warning() -> String {
    let megabytes = (FILE_MAX / 1_000_000).to_string();
    say(
        "export-itf-unreadable",
        &[("megabytes", megabytes.into()), ("states", grouped(STATES_MAX as u64).into())],
    )
}

/// Whether the states alone exceed this many bytes. Stops as soon as the limit is passed.
pub fn itf_states_exceed(run: &Run, bytes: usize) -> bool {
    states(run).try_fold(bytes, |left, state| left.checked_sub(compact(&state).len())).is_none()
}

fn states(run: &Run) -> impl Iterator<Item = Json> {
    let mut world = World::new(Rc::clone(&run.setup));
    let first = state_json(&world, 0, "start");
    let rest = run.line().unwrap_or_default().into_iter().zip(1..).map_while(move |(event, index)| {
        world.apply(event).ok()?;
        Some(state_json(&world, index, event_key(event)))
    });
    [first].into_iter().chain(rest)
}
