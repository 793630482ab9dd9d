//! The results of a measurement, as a table and as a chart.

mod chart;

pub use chart::Chart;
pub use chart::ChartPoint;

use protocol::{Role, Setup};
use sim::{
    Cutoff, Distribution, Finish, IN_FLIGHT_MAX, Measurement, NetworkPreset, RetryPolicy, Sample,
    TIMED_STEPS_MAX, Timing, TimingKey,
};
use strum::VariantArray as _;
use text::{grouped, milliseconds, say, tenths};

/// The figures of one timing.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The settings in which the timing differs from the others.
    pub label: String,
    pub median: Figure,
    pub percentile_99: Figure,
    pub slowest: Figure,
    pub mean: String,
    pub unfinished: String,
    /// The mean number of messages.
    pub messages: String,
}

/// A time, and the seed of a run that took it.
#[derive(Clone, Debug, PartialEq)]
pub struct Figure {
    pub text: String,
    pub seed: Option<u64>,
}

const UNKNOWN: &str = "–";

impl Row {
    /// The columns' titles, in the order of the fields.
    pub fn titles() -> [String; 7] {
        [
            "measure-setting",
            "measure-median",
            "measure-percentile",
            "measure-slowest",
            "measure-mean",
            "measure-unfinished",
            "measure-messages",
        ]
        .map(|key| say(key, &[]))
    }

    pub fn cells(&self) -> [&str; 7] {
        [
            &self.label,
            &self.median.text,
            &self.percentile_99.text,
            &self.slowest.text,
            &self.mean,
            &self.unfinished,
            &self.messages,
        ]
    }
}

/// Returns a row for each timing. One without a distribution has only its label.
pub fn rows(measurement: &Measurement, results: &[Distribution]) -> Vec<Row> {
    let empty = Distribution::default();
    let row = |(index, timing)| {
        let distribution = results.get(index).unwrap_or(&empty);
        let figure = |percent| {
            let sample = distribution.percentile(percent);
            Figure {
                text: sample.map_or(UNKNOWN.to_owned(), time_text),
                seed: sample.map(|sample| sample.seed),
            }
        };
        let unfinished = (distribution.runs() > 0).then(|| grouped(distribution.unfinished().into()));
        let or_unknown = |text: Option<String>| text.unwrap_or(UNKNOWN.to_owned());
        Row {
            label: label(measurement, timing),
            median: figure(50),
            percentile_99: figure(99),
            slowest: figure(100),
            mean: or_unknown(distribution.mean().map(|time| milliseconds(time.0))),
            unfinished: or_unknown(unfinished),
            messages: or_unknown(distribution.mean_messages_in_tenths().map(tenths)),
        }
    };
    measurement.timings.iter().enumerate().map(row).collect()
}

/// Says for each timing which runs had nothing to measure, and what stopped the unfinished ones.
pub fn remarks(measurement: &Measurement, results: &[Distribution]) -> Vec<String> {
    let about = |(timing, distribution): (&Timing, &Distribution)| {
        let unmeasured = distribution.runs() - distribution.measured();
        let key = match measurement.finish(timing) {
            Finish::Election => "measure-leader-survives",
            Finish::Decision => "measure-nothing-to-decide",
        };
        let unmeasured = (unmeasured > 0).then(|| say(key, &[("runs", runs_text(unmeasured).into())]));
        let stopped = distribution.cutoffs().iter().map(|(&cutoff, &count)| {
            let reason = cutoff_text(cutoff, measurement, timing);
            say("measure-stopped", &[("runs", runs_text(count).into()), ("reason", reason.into())])
        });
        let sentences = unmeasured.into_iter().chain(stopped).collect::<Vec<_>>().join(" ");
        match measurement.timings.len() {
            _ if sentences.is_empty() => None,
            1 => Some(sentences),
            _ => Some(format!("{}: {sentences}", label(measurement, timing))),
        }
    };
    measurement.timings.iter().zip(results).filter_map(about).collect()
}

fn runs_text(count: u32) -> String {
    say("measure-runs", &[("count", count.into()), ("number", grouped(count.into()).into())])
}

fn cutoff_text(cutoff: Cutoff, measurement: &Measurement, timing: &Timing) -> String {
    let limit = match cutoff {
        Cutoff::Time => milliseconds(measurement.limit(timing).0),
        Cutoff::Steps => grouped(TIMED_STEPS_MAX.into()),
        Cutoff::Messages => grouped(IN_FLIGHT_MAX.into()),
        Cutoff::Standstill => String::new(),
    };
    say("cutoff", &[("kind", <&str>::from(cutoff).into()), ("limit", limit.into())])
}

pub fn time_text(sample: Sample) -> String {
    sample.time.map_or_else(|| say("measure-not-finished", &[]), |time| milliseconds(time.0))
}

/// The question that a measurement answers.
pub fn question(measurement: &Measurement) -> String {
    let is_duel = measurement.setup().first_slot().is_none() && measurement.setup().proposers().count() > 1;
    let key = match measurement.common_finish() {
        Some(Finish::Election) => "measure-election",
        Some(Finish::Decision) if is_duel => "measure-duel",
        Some(Finish::Decision) => "measure-decision",
        None => "measure-mixed",
    };
    say(key, &[])
}

/// States the settings, rules and first steps that all runs share, and when a run counts as unfinished.
pub fn conditions(measurement: &Measurement) -> String {
    let first = &measurement.timings[0];
    let is_notable = |key: TimingKey| {
        let is_default =
            first.get(measurement.setup(), key) == Timing::default().get(measurement.setup(), key);
        key != TimingKey::Seed && (!is_default || [TimingKey::Delays, TimingKey::Timeouts].contains(&key))
    };
    let labelled = labelled_keys(measurement);
    let shared = TimingKey::all().filter(|key| !labelled.contains(key) && is_notable(*key));
    let shared = describe_all(measurement.setup(), first, &shared.collect::<Vec<_>>());
    let has_crash = measurement.timings.iter().any(|timing| timing.crashes.ranges().next().is_some());
    let mut limits: Vec<String> =
        measurement.timings.iter().map(|timing| milliseconds(measurement.limit(timing).0)).collect();
    if limits.iter().all(|limit| *limit == limits[0]) {
        limits.truncate(1);
    }
    let limit = [("limit", limits.join(" / ").into())];
    let limit = say(if has_crash { "measure-limit-after-crash" } else { "measure-limit" }, &limit);
    let mut sentences = vec![shared.join(" · "), super::changed_rules(measurement.setup())];
    if measurement.opening_steps() > 0 {
        sentences.push(say("measure-opening", &[("count", measurement.opening_steps().into())]));
    }
    sentences.push(limit);
    sentences.retain(|sentence| !sentence.is_empty());
    sentences.iter().map(|sentence| sentence.trim_end_matches('.')).collect::<Vec<_>>().join(". ") + "."
}

/// The settings that tell the timings apart. If there are none, the timeouts name them.
fn labelled_keys(measurement: &Measurement) -> Vec<TimingKey> {
    let value = |timing: &Timing, key| timing.get(measurement.setup(), key);
    let differs = |&key: &TimingKey| {
        measurement.timings.windows(2).any(|pair| value(&pair[0], key) != value(&pair[1], key))
    };
    let keys: Vec<TimingKey> = TimingKey::all().filter(differs).collect();
    if keys.is_empty() { vec![TimingKey::Timeouts] } else { keys }
}

fn label(measurement: &Measurement, timing: &Timing) -> String {
    let parts = describe_network(measurement.setup(), timing, labelled_keys(measurement));
    let setting = if parts.is_empty() { retry_text(timing.retry) } else { parts.join(", ") };
    match measurement.finish(timing) {
        _ if measurement.common_finish().is_some() => setting,
        Finish::Election => say("measure-until-election", &[("setting", setting.into())]),
        Finish::Decision => say("measure-until-decision", &[("setting", setting.into())]),
    }
}

/// Describes the settings in which a timing differs from the previous one.
pub(super) fn changes(setup: &Setup, old: &Timing, new: &Timing) -> String {
    let changed = TimingKey::all().filter(|&key| old.get(setup, key) != new.get(setup, key));
    describe_network(setup, new, changed.collect()).join(", ")
}

/// Like [`describe_all`], but a preset's name stands for the settings that it fixes.
fn describe_network(setup: &Setup, timing: &Timing, mut keys: Vec<TimingKey>) -> Vec<String> {
    use TimingKey::{Backoff, Delays, Heartbeat, Loss, Timeouts};
    let preset = NetworkPreset::VARIANTS.iter().find(|&&preset| timing.on(preset, setup) == *timing);
    let mut parts = Vec::new();
    if let Some(&preset) = preset.filter(|_| keys.contains(&Delays)) {
        parts.push(preset_text(preset));
        keys.retain(|key| ![Delays, Timeouts, Heartbeat, Loss, Backoff].contains(key));
    }
    parts.extend(describe_all(setup, timing, &keys));
    parts
}

pub fn preset_text(preset: NetworkPreset) -> String {
    say(&format!("network-preset.{}", <&str>::from(preset)), &[])
}

fn describe_all(setup: &Setup, timing: &Timing, keys: &[TimingKey]) -> Vec<String> {
    // The description of a backoff names its policy.
    let has_backoff = keys.contains(&TimingKey::Backoff) && timing.retry != RetryPolicy::Fixed;
    let keys = keys.iter().filter(|&&key| !(has_backoff && key == TimingKey::Retry));
    keys.filter_map(|&key| describe(setup, timing, key)).collect()
}

/// Describes one setting briefly, unless it has no effect.
fn describe(setup: &Setup, timing: &Timing, key: TimingKey) -> Option<String> {
    const ENTRIES_MAX: usize = 3;
    let has_starters = setup.first_slot().is_none() || setup.with_role(Role::Client).next().is_some();
    let value = match key {
        TimingKey::Starts if !has_starters => return None,
        TimingKey::Lease if !setup.cluster().has_leases() => return None,
        TimingKey::Lease if timing.leases.default.is_none() && timing.leases.exceptions.is_empty() => {
            timing.usual_lease(setup).to_string()
        }
        TimingKey::Backoff if timing.retry == RetryPolicy::Fixed => return None,
        TimingKey::Crashes if timing.crashes.exceptions.is_empty() => {
            return Some(say("measure-no-crash", &[]));
        }
        TimingKey::Retry => return Some(retry_text(timing.retry)),
        TimingKey::Heartbeat => timing.heartbeat().to_string(),
        TimingKey::Backoff => timing.backoff().to_string(),
        _ => timing.get(setup, key).replace("..", "–"),
    };
    let entries: Vec<&str> = value.split("; ").collect();
    let value = if entries.len() > ENTRIES_MAX {
        format!("{}; …", entries[..ENTRIES_MAX].join("; "))
    } else {
        value
    };
    let arguments = [("value", value.into()), ("policy", retry_text(timing.retry).into())];
    Some(say(&format!("measure-key-{}", key.name()), &arguments))
}

pub fn retry_text(policy: RetryPolicy) -> String {
    say(&format!("retry-policy.{}", <&str>::from(policy)), &[])
}
