//! Parses a lesson's front matter: its title, other metadata and cluster settings.

use super::{comments, lint, structure, yaml};
use crate::Beside;
use crate::source::{Place, Span};
use crate::{Deck, Lesson, LessonError, decks};
use protocol::spelling::{Tolerance, suggestion};
use protocol::synod::{BallotNotation, Config, Layout, Learning, ProposerConfig, Setting};
use protocol::{ConfigError, Map, Member, Setup, Value, is_letter, is_name};
use sim::TimingKey;
use std::cell::LazyCell;
use std::collections::BTreeSet;
use text::Terms;
use text::has;

/// A lesson's parsed front matter.
pub(crate) struct Front {
    /// The key `title`, or else the first heading.
    pub title: Option<String>,
    pub deck: Option<&'static Deck>,
    pub chapter: Option<String>,
    pub summary: String,
    /// The cluster, with its nodes in the order in which they are listed.
    pub setup: Setup,
    pub terms: Terms,
    pub beside: Option<Beside>,
    /// The byte offset at which the front matter ends and the body begins.
    pub end: usize,
    /// Whether the front matter describes no cluster, so that `setup` is only a placeholder.
    pub is_note: bool,
    /// The entries that have a meaning here, as `key: value` lines.
    pub known: String,
    /// The settings of the clock. There are none if time is off.
    pub timing: Vec<TimingEntry>,
}

/// A setting of the clock, as written. It names nodes, so it is read once the cluster is final.
pub(crate) struct TimingEntry {
    pub key: TimingKey,
    pub value: String,
    pub place: Place,
}

/// The keys that are valid for every protocol.
const COMMON: [&str; 7] = ["title", "deck", "chapter", "summary", "protocol", "terms", "beside"];

/// The keys of single-decree Paxos with separate roles, besides those of [`Setting`].
const SYNOD_KEYS: [&str; 4] = ["proposers", "acceptors", "learners", "quorums"];

/// The keys that describe a cluster.
const CLUSTER_KEYS: [&str; 3] = ["protocol", "proposers", "acceptors"];

/// Keys of Jekyll, Hugo, Obsidian and Pandoc, and a lecture's marker, which a note may have without a warning.
const FOREIGN_KEYS: &str = "alias aliases author authors categories category comments created cssclass cssclasses date draft \
    excerpt grand-parent has-children keywords lang layout math mathjax modified nav-exclude nav-order order parent paxoscope-lecture permalink \
    publish published slug subtitle tag tags toc updated weight";

/// The values of `beside`.
const BESIDE: [(&str, Option<Beside>); 8] = [
    ("auto", None),
    ("costs", Some(Beside::Costs)),
    ("diagram", Some(Beside::Diagram)),
    ("ballots", Some(Beside::Grid)),
    ("grid", Some(Beside::Grid)),
    ("log", Some(Beside::Log)),
    ("rules", Some(Beside::Rules)),
    ("specification", Some(Beside::Spec)),
];

/// Removes a byte order mark, converts line endings to `\n`, and repairs the marks at the start of a line.
pub(crate) fn normalize(source: &str) -> String {
    let source = source.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
    if !source.contains(['\u{a0}', '\u{2007}', '\u{202f}', '\u{3000}', '\u{200b}', '\u{feff}', '\t']) {
        return source;
    }
    let regex = |pattern| regex_lite::Regex::new(pattern).expect("the pattern is valid");
    // Pasted and concatenated text may have invisible characters before a heading.
    let source = regex("(?m)^[\u{200b}\u{feff}]+#").replace_all(&source, "#");
    // A list that is pasted from Word has a bullet and a tab.
    let source = regex("(?m)^([ \t]*)[•◦▪●·o\u{f0a7}\u{f0b7}]\t").replace_all(&source, "$1- ");
    // Many keyboards type a no-break space while Alt is still down from the mark.
    let mark = regex("(?m)^([ \t\u{a0}]*(?:#+|[-*+>]|[0-9]+[.)]|[a-z-]+:))[ \u{a0}\u{2007}\u{202f}\u{3000}]");
    mark.replace_all(&source, |found: &regex_lite::Captures<'_>| found[1].replace('\u{a0}', " ") + " ")
        .into_owned()
}

/// Parses the front matter: `key: value` lines between two `---` lines. A note without a script needs none.
pub(crate) fn parse(source: &str, warnings: &mut Vec<LessonError>) -> Result<Front, LessonError> {
    let start = Span::within(source, 0..0);
    if source.trim().is_empty() {
        return Err(start.error("lesson-empty", &[]));
    }
    let (mut pairs, end) = yaml::read(source)?;
    let body = LazyCell::new(|| comments::remove(Span::within(source, end..source.len()), &mut Vec::new()));
    let has_key = |key: &str| pairs.iter().any(|pair| pair.key == key);
    let mentions_cluster = CLUSTER_KEYS.into_iter().any(has_key);
    let defines_cluster = has_key("protocol") || (has_key("proposers") && has_key("acceptors"));
    let is_note = !mentions_cluster && !structure::has_script(&body);
    if is_note {
        adapt_note_keys(&mut pairs);
    } else if end == 0 {
        return Err(start.error("lesson-no-head", &[]));
    } else if !defines_cluster {
        lift_cluster(&mut pairs, warnings);
    }

    let mut entries = Entries::new(start, &pairs)?;
    let default_setup = entries.protocol()?;
    let timing_keys = entries.timing_keys(default_setup.as_ref(), is_note, warnings);
    entries.drop_unknown(default_setup.as_ref(), &timing_keys, warnings);
    if let Some(pair) = pairs.iter().find(|pair| pair.value.is_none() && entries.get(&pair.key).is_some()) {
        return Err(pair.key_place.error("lesson-bad-structure", &[("key", pair.key.as_str().into())]));
    }
    warnings.extend(lint::front_matter(|key| entries.get(key)));

    // The clock's settings belong in `known`, so it is written before they are taken out.
    let known = entries.values.values().map(|(key, value)| entry_line(key.text, *value)).collect();
    let timing = timing_keys.into_iter().filter_map(|key| entries.take_timing(key)).collect();
    let title = entries.get("title").map(|title| title.text.to_owned()).or_else(|| structure::title(&body));
    let summary = entries.get("summary").map_or_default(|summary| summary.text.to_owned());
    let setup = match default_setup {
        None if is_note => Lesson::placeholder_setup(),
        None => Setup::Synod(entries.config()?),
        Some(usual) => entries.apply_settings(usual)?,
    };
    if let (Some(config), Some(proposers)) = (setup.apart(), entries.get("proposers")) {
        warnings.extend(lint::overlapping_ballots(config, proposers));
    }
    Ok(Front {
        title,
        is_note,
        known,
        timing,
        deck: entries.deck()?,
        chapter: entries.get("chapter").map(|chapter| chapter.text.to_owned()),
        summary,
        setup,
        terms: entries.choose("terms", Terms::ALL)?,
        beside: entries.choose("beside", BESIDE)?,
        end,
    })
}

/// Adapts front matter that was written for another tool. A `description` stands in for a missing `summary`.
fn adapt_note_keys(pairs: &mut Vec<yaml::Pair>) {
    pairs.retain(|pair| FOREIGN_KEYS.split(' ').all(|key| key != pair.key));
    // As in Jekyll, the last of two entries with the same key counts.
    let mut seen = BTreeSet::new();
    pairs.reverse();
    pairs.retain(|pair| seen.insert(pair.key.clone()));
    let has_summary = pairs.iter().any(|pair| pair.key == "summary");
    if !has_summary && let Some(description) = pairs.iter_mut().find(|pair| pair.key == "description") {
        "summary".clone_into(&mut description.key);
    }
}

/// Writes an entry as a `key: "value"` line. It omits the value's comments, unless one of them is unclosed.
fn entry_line(key: &str, value: Span<'_>) -> String {
    let mut unclosed = Vec::new();
    let public = comments::remove(value, &mut unclosed);
    let text = if unclosed.is_empty() { &public } else { value.text };
    let quoted = serde_json::json!(text);
    format!("{key}: {quoted}\n")
}

/// Reads a cluster that is nested under another key, as format version 1 did. The lesson would otherwise have none.
fn lift_cluster(pairs: &mut Vec<yaml::Pair>, warnings: &mut Vec<LessonError>) {
    let holds_cluster =
        |pair: &yaml::Pair| pair.children.iter().any(|child| CLUSTER_KEYS.contains(&&*child.key));
    let Some(mut parent) = pairs.iter().position(holds_cluster).map(|at| pairs.remove(at)) else { return };
    warnings.push(parent.key_place.error("lesson-nested-cluster", &[("key", parent.key.into())]));
    parent
        .children
        .retain(|child| child.value.as_deref() != Some("") && pairs.iter().all(|pair| pair.key != child.key));
    pairs.append(&mut parent.children);
}

struct Entries<'a> {
    start: Span<'a>,
    /// The key and value of each entry with their positions, by key.
    values: Map<&'a str, (Span<'a>, Span<'a>)>,
    /// The unknown keys that resemble a known one, by that known key.
    misspellings: Map<&'static str, Span<'a>>,
}

impl<'a> Entries<'a> {
    fn new(start: Span<'a>, pairs: &'a [yaml::Pair]) -> Result<Self, LessonError> {
        let mut values = Map::default();
        for pair in pairs {
            let key = Span { text: &pair.key, place: pair.key_place };
            let value = Span { text: pair.value.as_deref().unwrap_or_default(), place: pair.value_place };
            if values.insert(key.text, (key, value)).is_some() {
                return Err(key.quoting_error("lesson-key-twice"));
            }
        }
        Ok(Entries { start, values, misspellings: Map::default() })
    }

    fn get(&self, key: &str) -> Option<Span<'a>> {
        self.values.get(key).map(|(_, value)| *value)
    }

    fn require(&self, key: &str) -> Result<Span<'a>, LessonError> {
        // Only the default protocol has required keys, so a misspelt `protocol` may also be the cause.
        let misspelling = self.misspellings.get(key).or_else(|| self.misspellings.get("protocol"));
        let place = misspelling.unwrap_or(&self.start);
        self.get(key).ok_or_else(|| place.error("lesson-key-missing", &[("key", key.into())]))
    }

    /// Parses a value that must be one of `options`. The first option is the default.
    fn choose<T>(
        &self,
        key: &str,
        options: impl IntoIterator<Item = (&'static str, T)>,
    ) -> Result<T, LessonError> {
        let options: Vec<_> = options.into_iter().collect();
        let allowed = options.iter().map(|(word, _)| *word).collect::<Vec<_>>().join(", ");
        let mut options = options.into_iter();
        let Some(value) = self.get(key) else {
            return Ok(options.next().expect("there is at least one option").1);
        };
        let chosen = options.find(|(word, _)| value.is(word));
        chosen.map(|(_, option)| option).ok_or_else(|| {
            value.error("lesson-bad-choice", &[("text", value.text.into()), ("words", allowed.into())])
        })
    }

    fn deck(&self) -> Result<Option<&'static Deck>, LessonError> {
        let Some(key) = self.get("deck").filter(|key| !key.is("none")) else {
            return Ok(None);
        };
        let deck = decks().iter().find(|deck| key.is(deck.key));
        deck.map(Some).ok_or_else(|| {
            let keys: Vec<&str> = decks().iter().map(|deck| deck.key).collect();
            let args = [("text", key.text.into()), ("words", keys.join(", ").into())];
            key.error("lesson-bad-choice", &args)
        })
    }

    /// Returns the protocol's default cluster, or `None` for `synod`, whose nodes are listed by role.
    fn protocol(&self) -> Result<Option<Setup>, LessonError> {
        let key = self.choose("protocol", Setup::KEYS.into_iter().map(|key| (key, key)))?;
        Ok(Setup::usual(key).filter(|setup| setup.apart().is_none()))
    }

    /// Applies the key–value settings to a cluster and validates it.
    fn apply_settings(&self, mut setup: Setup) -> Result<Setup, LessonError> {
        for (key, (_, value)) in self.values.iter().filter(|(key, _)| !COMMON.contains(key)) {
            let allowed = setup.cluster().options(key).join(", ");
            let usual =
                setup.all_settings().into_iter().find(|(other, default)| other == key && !default.is_empty());
            let outcome = setup.cluster_mut().set(key, value.text);
            outcome.map_err(|_| {
                if let Some((least, most)) =
                    setup.range_of(key).filter(|_| value.text.parse::<i128>().is_ok())
                {
                    let [least, most] = [least, most].map(|bound| bound.to_string().into());
                    value.error(
                        "problem-range",
                        &[("setting", key.to_string().into()), ("least", least), ("most", most)],
                    )
                } else if let Some((_, usual)) = usual.filter(|_| allowed.is_empty()) {
                    value.error("lesson-bad-form", &[("text", value.text.into()), ("usual", usual.into())])
                } else if allowed.is_empty() {
                    value.quoting_error("lesson-bad-setting")
                } else {
                    let args = [("text", value.text.into()), ("words", allowed.as_str().into())];
                    value.error("lesson-bad-choice", &args)
                }
            })?;
        }
        match setup.cluster().validate() {
            Ok(_) => Ok(setup),
            Err(error) => Err(self.config_error(error)),
        }
    }

    /// Returns the keys that describe the clock. If time is off or impossible, it drops them with a warning instead.
    fn timing_keys(
        &mut self,
        setup: Option<&Setup>,
        is_note: bool,
        warnings: &mut Vec<LessonError>,
    ) -> Vec<TimingKey> {
        // Raft's `timeouts` may also be `random` or `equal`, which do not turn time on.
        let is_option = |key: TimingKey, value: Span<'_>| {
            let has_options = setup.is_some_and(|setup| !setup.cluster().options(key.name()).is_empty());
            has_options && !value.text.contains(|c: char| c.is_ascii_digit())
        };
        let is_listed = |&key: &TimingKey| self.get(key.name()).is_some_and(|value| !is_option(key, value));
        let keys: Vec<TimingKey> = TimingKey::all().filter(is_listed).filter(|_| !is_note).collect();
        let is_on = keys.contains(&TimingKey::Delays) || keys.contains(&TimingKey::Timeouts);
        let untimed = setup.filter(|setup| !setup.can_be_timed());
        if is_on && untimed.is_none() {
            return keys;
        }
        for (key, _) in keys.iter().filter_map(|key| self.values.remove(&key.name())) {
            warnings.push(match untimed {
                Some(setup) => key.error("timing-protocol", &[("text", setup.key().into())]),
                None => key.quoting_error("lesson-timing-unused"),
            });
        }
        Vec::new()
    }

    fn take_timing(&mut self, key: TimingKey) -> Option<TimingEntry> {
        let (_, value) = self.values.remove(&key.name())?;
        Some(TimingEntry { key, value: value.text.to_owned(), place: value.place })
    }

    fn drop_unknown(&mut self, setup: Option<&Setup>, timing: &[TimingKey], warnings: &mut Vec<LessonError>) {
        let mut known = COMMON.to_vec();
        known.extend(timing.iter().map(|key| key.name()));
        match setup {
            Some(setup) => {
                known.extend(setup.all_settings().into_iter().map(|(key, _)| key).chain(setup.errata_keys()));
                known.extend(setup.cluster().conditional_rules());
            }
            None => known.extend(SYNOD_KEYS.into_iter().chain(Setting::all().map(Setting::key))),
        }
        let unknown: Vec<_> =
            self.values.values().map(|(key, _)| *key).filter(|key| !known.contains(&key.text)).collect();
        for key in unknown {
            let candidates = known.iter().copied().chain(TimingKey::all().map(TimingKey::name));
            warnings.push(match suggestion(key.text, candidates, Tolerance::Loose) {
                Some(nearest) => {
                    self.misspellings.insert(nearest, key);
                    key.error(
                        "lesson-misspelt-key",
                        &[("text", key.text.into()), ("nearest", nearest.into())],
                    )
                }
                None => key.quoting_error("lesson-unknown-key"),
            });
            self.values.remove(key.text);
        }
    }

    /// If the proposers are among the acceptors, all nodes are servers that play both roles.
    fn combine_roles(&self, config: &mut Config) -> Result<(), LessonError> {
        let proposer_named = |name: &String| config.proposers.iter().find(|proposer| proposer.name == *name);
        let shared = config.acceptors.iter().filter_map(proposer_named).count();
        if shared == 0 {
            return Ok(());
        }
        let proposers = self.require("proposers")?;
        let has_first = config
            .proposers
            .iter()
            .zip(1..)
            .any(|(proposer, position)| ![1, position].contains(&proposer.first));
        let has_own_ballots = has_first || config.is_changed(Setting::Stride);
        if shared != config.proposers.len() || !config.learners.is_empty() || has_own_ballots {
            return Err(proposers.error("lesson-both-roles", &[]));
        }
        if let Some(learning) = self.get("learning").filter(|_| config.learning != Learning::ViaProposer) {
            return Err(learning.error(
                "lesson-bad-choice",
                &[("text", learning.text.into()), ("words", "proposer".into())],
            ));
        }
        let members = config.acceptors.iter().map(|name| Member {
            name: name.clone(),
            wants: proposer_named(name).and_then(|proposer| proposer.wants.clone()),
        });
        config.set_servers(&members.collect::<Vec<_>>());
        (config.layout, config.learning) = (Layout::Together, Learning::ViaProposer);
        if self.get("notation").is_none() && self.get("terms").is_none() {
            config.switches.notation = BallotNotation::RoundServer;
        }
        Ok(())
    }

    fn config(&self) -> Result<Config, LessonError> {
        let (promise_quorum, accept_quorum) = self.quorums()?;
        let mut config = Config {
            proposers: self.proposers()?,
            acceptors: names_or_none(self.require("acceptors")?)?,
            learners: self.get("learners").map_or(Ok(Vec::new()), names_or_none)?,
            // Lessons follow the decks, in which the proposer notifies the learners.
            learning: Learning::ViaProposer,
            promise_quorum,
            accept_quorum,
            ..Config::apart(0, 0, 0)
        };
        for setting in Setting::all() {
            let Some(value) = self.get(setting.key()) else { continue };
            let mut options = setting.options().to_vec();
            options.rotate_left(config.code(setting)); // the default comes first
            options.extend((setting == Setting::Learning).then_some("first-vote"));
            config.set_rule(setting.key(), value.text).map_err(|_| {
                let args = [("text", value.text.into()), ("words", options.join(", ").into())];
                value.error("lesson-bad-choice", &args)
            })?;
        }
        self.combine_roles(&mut config)?;
        match config.validate() {
            Ok(_) => Ok(config),
            Err(error) => Err(self.config_error(error)),
        }
    }

    fn proposers(&self) -> Result<Vec<ProposerConfig>, LessonError> {
        let entries =
            self.require("proposers")?.split(';').into_iter().filter(|entry| !entry.text.is_empty());
        entries.zip(1..).map(|(entry, position)| proposer(entry, position)).collect()
    }

    /// Parses `quorums`: `majority`, one size for both phases, or the required numbers of promises and acceptances.
    fn quorums(&self) -> Result<(Option<u32>, Option<u32>), LessonError> {
        let Some(value) = self.get("quorums") else {
            return Ok((None, None));
        };
        let (promises, acceptances) =
            value.split_once(";").or_else(|| value.split_once(",")).unwrap_or_else(|| value.word());
        let acceptances = if acceptances.text.is_empty() { promises } else { acceptances };
        let size = |word: Span<'_>| (!word.is("majority")).then(|| word.number()).transpose();
        Ok((size(promises)?, size(acceptances)?))
    }

    /// Returns the key of the list that contains the first duplicate node name.
    fn duplicate_name_key(&self) -> &'static str {
        let text = |key: &str| self.get(key).map_or("", |value| value.text);
        let proposers = text("proposers").split(';').filter_map(|entry| entry.split_whitespace().next());
        let named = |key: &'static str| {
            self.get(key).into_iter().flat_map(Span::items).map(move |name| (key, name.text))
        };
        let others = ["acceptors", "learners"].into_iter().flat_map(named);
        let all: Vec<(&str, &str)> = proposers.map(|name| ("proposers", name)).chain(others).collect();
        let is_taken = |index: &usize| all[..*index].iter().any(|(_, other)| *other == all[*index].1);
        (0..all.len()).find(is_taken).map_or("proposers", |index| all[index].0)
    }

    /// Converts a configuration error into an error at the line that caused it.
    fn config_error(&self, error: ConfigError) -> LessonError {
        let (key, message) = match error {
            ConfigError::Proposers(_) => ("proposers", "lesson-proposers"),
            ConfigError::Acceptors(_) => ("acceptors", "lesson-acceptors"),
            ConfigError::Learners(_) => ("learners", "lesson-learners"),
            ConfigError::Members(_) if self.get("participants").is_some() => {
                ("participants", "lesson-members")
            }
            ConfigError::Members(_) => ("servers", "lesson-members"),
            ConfigError::Quorum(_) => ("quorums", "lesson-quorum"),
            ConfigError::Names => (self.duplicate_name_key(), "lesson-names"),
            ConfigError::FirstNumber => ("proposers", "lesson-first-number"),
            ConfigError::Value => ("proposers", "lesson-value"),
            ConfigError::Switches(key) => {
                let own = format!("config-conflict-{key}");
                if has(&own) {
                    return self.get(key).unwrap_or(self.start).error(&own, &[]);
                }
                (key, "lesson-switches")
            }
        };
        let maximum = match error {
            ConfigError::Proposers(_) => Config::PROPOSERS_MAX,
            ConfigError::Acceptors(_) | ConfigError::Members(_) => Config::ACCEPTORS_MAX,
            ConfigError::Learners(_) => Config::LEARNERS_MAX,
            _ => Value::LENGTH_MAX,
        };
        let maximum = u32::try_from(maximum).expect("the limits are small");
        // One of these settings lists the protocol's nodes.
        let nodes = || ["servers", "replicas"].into_iter().find_map(|key| self.get(key));
        self.get(key).or_else(nodes).unwrap_or(self.start).error(message, &[("max", maximum.into())])
    }
}

/// Parses `A`, `A wants foo`, `A from 8` or `A wants foo from 8`. The first ballot defaults to the proposer's position,
/// which keeps the proposers' ballots disjoint.
fn proposer(entry: Span<'_>, position: u32) -> Result<ProposerConfig, LessonError> {
    let (name, rest) = entry.word();
    if name.text.ends_with(',') {
        return Err(entry.quoting_error("lesson-separator"));
    }
    let (request, first) = match rest.rsplit_at_word("from") {
        // In `wants pizza from Rome`, `from Rome` is part of the value.
        Some((request, number)) if request.text.is_empty() || !number.text.starts_with(is_letter) => {
            (request, number.number()?)
        }
        _ => (rest, position),
    };
    let request = Some(request).filter(|request| !request.text.is_empty());
    let value = |request: Span<'_>| {
        let value = request.strip_prefix("wants ");
        value.map_or_else(|| Err(request.quoting_error("lesson-bad-proposer")), |v| Ok(Value::new(v.text)))
    };
    Ok(ProposerConfig { name: self::name(name)?, wants: request.map(value).transpose()?, first })
}

fn names_or_none(value: Span<'_>) -> Result<Vec<String>, LessonError> {
    if ["none", "[]"].contains(&value.text) { Ok(Vec::new()) } else { value.items().map(name).collect() }
}

/// Parses a node name. It must fit on a node's card and must not look like a number, a list or an arrow.
fn name(word: Span<'_>) -> Result<String, LessonError> {
    if is_name(word.text) { Ok(word.text.to_owned()) } else { Err(word.quoting_error("lesson-bad-name")) }
}
