//! A timing as keys and values, which lessons, links, files, the page and the command all use.

use super::time::fixed_point;
use super::{BorrowedDraws, Mistake, Path, Table, Time, TimeRange, Timing, TimingError, Victim};
use protocol::{Link, NodeId, Setup};
use strum::VariantArray as _;

/// The value of a time that follows from other settings.
const AUTO: &str = "auto";
/// The value of an empty table.
const NONE: &str = "none";
const LEADER: &str = "leader";
/// The key of [`Timing::draws`]. It is not a [`TimingKey`], because no form shows it.
const DRAWS: &str = "draws";

/// The name of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr, strum::VariantArray)]
#[strum(serialize_all = "kebab-case", ascii_case_insensitive)]
pub enum TimingKey {
    Delays,
    Timeouts,
    Heartbeat,
    Loss,
    Retry,
    Backoff,
    Starts,
    Crashes,
    Seed,
    Lease,
}

impl TimingKey {
    pub fn all() -> impl Iterator<Item = TimingKey> + Clone {
        Self::VARIANTS.iter().copied()
    }

    /// Whether the setting has an effect on this cluster.
    pub fn applies_to(self, setup: &Setup) -> bool {
        self != TimingKey::Lease || setup.cluster().has_leases()
    }

    pub fn name(self) -> &'static str {
        self.into()
    }
}

impl Timing {
    /// Changes one setting. A list of links or nodes leaves the others as they are, unless it has a default. After an
    /// error, the timing is unchanged.
    pub fn set(&mut self, setup: &Setup, key: TimingKey, value: &str) -> Result<(), TimingError> {
        if !setup.can_be_timed() {
            return Err(Mistake::Protocol.in_text(setup.key()));
        }
        let value = value.trim();
        let node = |name: &str| setup.node_named(name).ok_or_else(|| Mistake::UnknownNode.in_text(name));
        let optional = || (value != AUTO).then(|| Time::parse_duration(value)).transpose();
        match key {
            TimingKey::Delays => self.set_delays(durations(value, |name| path(setup, name))?),
            TimingKey::Timeouts => self.timeouts.edit(durations(value, node)?),
            TimingKey::Heartbeat => self.heartbeat = optional()?,
            TimingKey::Lease => self.leases.edit(lease_durations(value, node)?),
            TimingKey::Loss => self.loss = thousandths(value).ok_or_else(|| Mistake::Loss.in_text(value))?,
            TimingKey::Retry => self.retry = value.parse().map_err(|_| Mistake::Policy.in_text(value))?,
            TimingKey::Backoff => self.backoff = optional()?,
            TimingKey::Starts => self.starts.edit(table(value, node)?),
            TimingKey::Crashes => {
                let crashes = table(value, |name| victim(setup, name))?;
                if crashes.entries.default.is_some() {
                    return Err(Mistake::NeedsNode.in_text(value));
                }
                self.crashes.edit(crashes);
            }
            TimingKey::Seed => self.seed = value.parse().map_err(|_| Mistake::Seed.in_text(value))?,
        }
        Ok(())
    }

    /// A link's new delay also replaces the old delays of its two directions.
    fn set_delays(&mut self, delays: Edit<Path>) {
        let is_replaced = |path: &Path| delays.entries.exceptions.get(&Path::BothWays(path.link())).is_some();
        self.delays.exceptions.retain(|path| !is_replaced(path));
        self.delays.edit(delays);
    }

    /// Returns a setting in the form that [`Timing::set`] reads.
    pub fn get(&self, setup: &Setup, key: TimingKey) -> String {
        let node = |node: NodeId| setup.name(node).to_owned();
        let optional = |time: Option<Time>| time.map_or(AUTO.to_owned(), |time| time.to_string());
        match key {
            TimingKey::Delays => written(&self.delays, |path| match path {
                Path::BothWays(link) => [node(link.low), node(link.high)].join("-"),
                Path::OneWay { from, to } => [node(from), node(to)].join("->"),
            }),
            TimingKey::Timeouts => written(&self.timeouts, node),
            TimingKey::Heartbeat => optional(self.heartbeat),
            TimingKey::Lease => match (self.leases.default, self.leases.exceptions.is_empty()) {
                (Some(_), _) => written(&self.leases, node),
                (None, true) => AUTO.to_owned(),
                (None, false) => format!("{AUTO}; {}", written(&self.leases, node)),
            },
            // Like a time, the percentage has one decimal.
            TimingKey::Loss => format!("{}%", Time(self.loss.into())),
            TimingKey::Retry => <&str>::from(self.retry).to_owned(),
            TimingKey::Backoff => optional(self.backoff),
            TimingKey::Starts => written(&self.starts, node),
            TimingKey::Crashes => written(&self.crashes, |victim| match victim {
                Victim::Node(id) => node(id),
                Victim::Leader => LEADER.to_owned(),
            }),
            TimingKey::Seed => self.seed.to_string(),
        }
    }

    /// Returns the timing with some settings changed: `retry: random, backoff: 80`. Lines separate them as well as commas.
    pub fn changed(&self, setup: &Setup, settings: &str) -> Result<Timing, TimingError> {
        let mut timing = self.clone();
        let mut seen = Vec::new();
        for (name, value) in keys_and_values(settings) {
            if name.trim() == DRAWS {
                timing.draws = BorrowedDraws::parse(value).ok_or_else(|| Mistake::Draws.in_text(value))?;
                continue;
            }
            let key = name.trim().parse().map_err(|_| Mistake::UnknownKey.in_text(name))?;
            if seen.contains(&key) {
                return Err(Mistake::Repeated.in_text(name));
            }
            seen.push(key);
            timing.set(setup, key, value)?;
        }
        Ok(timing)
    }

    /// Returns the timing with the defaults of the settings that a text names.
    pub fn reset(&self, setup: &Setup, settings: &str) -> Result<Timing, TimingError> {
        let mut timing = self.clone();
        for key in keys_and_values(settings).filter_map(|(name, _)| name.trim().parse().ok()) {
            timing.set(setup, key, &Timing::default().get(setup, key))?;
        }
        Ok(timing)
    }

    /// Writes the settings that differ from another timing's, in the form that [`Timing::changed`] reads.
    pub fn changes_from(&self, other: &Timing, setup: &Setup) -> String {
        let setting = |key: TimingKey| {
            let value = self.get(setup, key);
            let mut edited = other.clone();
            let keeps_others = edited.set(setup, key, &value).is_ok() && edited.get(setup, key) != value;
            let value = if keeps_others { format!("{NONE}; {value}") } else { value };
            format!("{}: {value}", key.name())
        };
        let changed = TimingKey::all().filter(|&key| self.get(setup, key) != other.get(setup, key));
        let draws = (self.draws != other.draws).then(|| format!("{DRAWS}: {}", self.draws));
        changed.map(setting).chain(draws).collect::<Vec<_>>().join(", ")
    }
}

/// New entries for a table.
struct Edit<K> {
    entries: Table<K>,
    /// Whether the text has a default, which may be `none`.
    replaces_all: bool,
}

impl<K: Ord + Copy> Table<K> {
    fn edit(&mut self, edit: Edit<K>) {
        if edit.replaces_all {
            *self = edit.entries;
        } else {
            self.exceptions.extend(edit.entries.exceptions.iter().map(|(key, range)| (*key, *range)));
        }
    }
}

fn keys_and_values(settings: &str) -> impl Iterator<Item = (&str, &str)> {
    let settings = split_settings(settings).into_iter().filter(|setting| !setting.trim().is_empty());
    settings.map(|setting| setting.split_once([':', '=']).unwrap_or((setting, "")))
}

/// Splits text at its line breaks and commas. A comma before a digit, as in `1,5`, is left for the value's parser to refuse.
fn split_settings(text: &str) -> Vec<&str> {
    let mut settings = Vec::new();
    let mut start = 0;
    for (at, separator) in text.match_indices([',', '\n']) {
        let precedes_digit = text[at + 1..].trim_start_matches(' ').starts_with(|c: char| c.is_ascii_digit());
        if separator == "\n" || !precedes_digit {
            settings.push(&text[start..at]);
            start = at + 1;
        }
    }
    settings.push(&text[start..]);
    settings
}

/// Parses `10; S2-S3 40; S4-S5 5..15`: a default, and then exceptions.
fn table<K: Ord + Copy>(
    text: &str,
    named: impl Fn(&str) -> Result<K, TimingError>,
) -> Result<Edit<K>, TimingError> {
    let mut entries = Table::of(None);
    let mut has_default = false;
    for entry in text.trim_end_matches(';').split(';').map(str::trim) {
        let is_repeated = match split_name(entry) {
            (None, range) => {
                entries.default = (range != NONE).then(|| TimeRange::parse(range)).transpose()?;
                std::mem::replace(&mut has_default, true)
            }
            (Some(name), range) => {
                entries.exceptions.insert(named(name)?, TimeRange::parse(range)?).is_some()
            }
        };
        if is_repeated {
            return Err(Mistake::Repeated.in_text(entry));
        }
    }
    Ok(Edit { entries, replaces_all: has_default })
}

/// Splits an entry before the first word that begins like a number. No node's name does.
fn split_name(entry: &str) -> (Option<&str>, &str) {
    let begins_number =
        |text: &str| text.trim_start_matches(['-', '−', '.']).starts_with(|c: char| c.is_ascii_digit());
    let word_starts = entry.match_indices([' ', '\t', ':', '=']).map(|(at, _)| at + 1);
    match word_starts.filter(|_| !begins_number(entry)).find(|&at| begins_number(&entry[at..])) {
        Some(at) => (Some(entry[..at].trim_end_matches([' ', '\t', ':', '='])), &entry[at..]),
        None => (None, entry),
    }
}

/// Parses a table in which every link or node must have a time above zero.
fn durations<K: Ord + Copy>(
    text: &str,
    named: impl Fn(&str) -> Result<K, TimingError>,
) -> Result<Edit<K>, TimingError> {
    let edit = table(text, named)?;
    let removes_default = edit.replaces_all && edit.entries.default.is_none();
    if removes_default || edit.entries.ranges().any(|range| range.min == Time::ZERO) {
        return Err(Mistake::Zero.in_text(text));
    }
    Ok(edit)
}

/// Like [`durations`], but the default may be `auto`.
fn lease_durations(
    text: &str,
    named: impl Fn(&str) -> Result<NodeId, TimingError>,
) -> Result<Edit<NodeId>, TimingError> {
    let (first, exceptions) = text.split_once(';').unwrap_or((text, ""));
    if !first.trim().eq_ignore_ascii_case(AUTO) {
        return durations(text, named);
    }
    let entries =
        if exceptions.trim().is_empty() { Table::of(None) } else { durations(exceptions, named)?.entries };
    if entries.default.is_some() {
        return Err(Mistake::Repeated.in_text(exceptions));
    }
    Ok(Edit { entries, replaces_all: true })
}

/// Parses two nodes with a dash or an arrow between them. Their names may contain dashes too.
fn path(setup: &Setup, text: &str) -> Result<Path, TimingError> {
    const SPLITS_MAX: usize = 24;
    let node = |name: &str| setup.node_named(name.trim());
    let ends = |(at, sign): (usize, &str)| node(&text[..at]).zip(node(&text[at + sign.len()..]));
    let around = |sign| text.match_indices(sign).take(SPLITS_MAX).filter_map(ends);
    let both_ways = ["-", "–", "<->", "↔"].into_iter().flat_map(around);
    let both_ways = both_ways.map(|(a, b)| Path::BothWays(Link::new(a, b)));
    let one_way = ["->", "→"].into_iter().flat_map(around).map(|(from, to)| Path::OneWay { from, to });
    let found = both_ways.chain(one_way).find(|path| setup.links().contains(&path.link()));
    found.ok_or_else(|| Mistake::UnknownLink.in_text(text))
}

fn victim(setup: &Setup, name: &str) -> Result<Victim, TimingError> {
    match setup.node_named(name) {
        Some(node) => Ok(Victim::Node(node)),
        None if !name.eq_ignore_ascii_case(LEADER) => Err(Mistake::UnknownNode.in_text(name)),
        None if setup.cluster().elects() => Ok(Victim::Leader),
        None => Err(Mistake::NoLeader.in_text(name)),
    }
}

/// Parses a percentage. A bare number is refused, because 0.5 could mean half of all messages or one in 200.
fn thousandths(text: &str) -> Option<u32> {
    let number = text.strip_suffix('%').or((text == "0").then_some(text))?;
    u32::try_from(fixed_point(number.trim_end(), 1).ok()?).ok().filter(|&share| share <= 1000)
}

fn written<K: Ord + Copy>(table: &Table<K>, name: impl Fn(K) -> String) -> String {
    let default = table.default.map(|range| range.to_string());
    let exceptions = table.exceptions.iter().map(|(key, range)| format!("{} {range}", name(*key)));
    let entries: Vec<String> = default.into_iter().chain(exceptions).collect();
    if entries.is_empty() { NONE.to_owned() } else { entries.join("; ") }
}
