//! Warnings about members of a run file that are ignored, usually because they are misspelt.

use super::schema::{cluster_json, schedule_json};
use crate::share::{Run, shortened};
use protocol::spelling::{Tolerance, suggestion};
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Value;
use std::collections::BTreeMap;
use text::say;

const MEMBERS: [&str; 9] =
    ["paxoscope", "corrected", "cluster", "terms", "schedule", "events", "names", "cursor", "end"];
const WARNINGS_MAX: usize = 10;

#[derive(Default, Deserialize)]
#[serde(default)]
struct Settings {
    cluster: Value,
    schedule: Value,
}

/// Returns one warning for each setting in `text` that was ignored when it was parsed as `run`.
pub fn ignored_settings(text: &str, run: &Run) -> Vec<String> {
    #[expect(clippy::zero_sized_map_values, reason = "reads the keys of an object and skips its values")]
    let members: BTreeMap<String, IgnoredAny> = serde_json::from_str(text).unwrap_or_default();
    let Settings { cluster, schedule } = serde_json::from_str(text).unwrap_or_default();
    let mut warnings = Vec::new();
    let mut check = |found: Vec<&str>, known: &[&str]| {
        let unknown = found.into_iter().filter(|key| !known.contains(key));
        warnings
            .extend(unknown.take(WARNINGS_MAX - warnings.len()).map(|key| warning(&shortened(key), known)));
    };
    // Other tools may add arbitrary members to a trace, so only run files are checked.
    if members.contains_key("paxoscope") {
        check(members.keys().map(String::as_str).collect(), &MEMBERS);
    }
    let written = cluster_json(&run.setup);
    let mut known = keys(&written);
    // With separate roles, quorum sizes are spelt with an underscore.
    let rules = run.setup.cluster().rules().into_iter().map(|(key, _)| key);
    known.extend(rules.filter(|key| written.get(key.replace('-', "_")).is_none()));
    known.extend(run.setup.errata_keys().map(|key| key as &str));
    check(keys(&cluster), &known);
    for proposer in cluster["proposers"].as_array().into_iter().flatten() {
        check(keys(proposer), &keys(&written["proposers"][0]));
    }
    if let Some(written) = run.schedule.as_ref().map(schedule_json) {
        check(keys(&schedule), &keys(&written));
    }
    warnings
}

fn keys(object: &Value) -> Vec<&str> {
    object.as_object().into_iter().flat_map(|members| members.keys()).map(String::as_str).collect()
}

fn warning(key: &str, known: &[&str]) -> String {
    match suggestion(key, known.iter().copied(), Tolerance::Loose) {
        Some(nearest) => say("warning-misspelt-setting", &[("key", key.into()), ("nearest", nearest.into())]),
        None => say("warning-unknown-setting", &[("key", key.into())]),
    }
}
