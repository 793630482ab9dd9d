//! Parses a lesson's front matter: its title, other metadata and cluster settings.

use super::source::Placed;
use super::{Deck, LessonError, decks, yaml};
use crate::protocol::synod::{
    Adoption, BallotNotation, Config, Layout, Learning, Learns, ProposerConfig, Rejections, Setting, Switches,
};
use crate::protocol::{ConfigError, Map, Member, Numbering, Setup, Value, is_letter, is_name};
use crate::text::Terms;

/// What the head of a lesson says.
pub(super) struct Front {
    pub title: String,
    pub deck: Option<&'static Deck>,
    pub chapter: Option<String>,
    pub summary: String,
    /// The cluster, with its nodes in the order in which they are listed.
    pub setup: Setup,
    pub terms: Terms,
    pub beside: Option<String>,
    /// Where the head ends and the lesson proper begins, in bytes.
    pub end: usize,
}

/// The keys that may stand in the head of any lesson.
const COMMON: [&str; 7] = ["title", "deck", "chapter", "summary", "protocol", "terms", "beside"];

/// Those that set up single-decree Paxos with roles apart.
const APART: [&str; 9] = [
    "proposers",
    "acceptors",
    "learners",
    "numbers",
    "rejections",
    "learning",
    "adoption",
    "quorums",
    "eager",
];

/// The pages of the region Space–time that a lesson can open, each with its key.
const BESIDE: [(&str, Option<&str>); 8] = [
    ("auto", None),
    ("costs", Some("costs")),
    ("diagram", Some("diagram")),
    ("ballots", Some("grid")),
    ("grid", Some("grid")),
    ("log", Some("log")),
    ("rules", Some("rules")),
    ("specification", Some("spec")),
];

/// Which value a proposer proposes.
const ADOPTION: [(&str, Adoption); 4] = [
    ("highest", Adoption::Highest),
    ("own", Adoption::Own),
    ("first", Adoption::First),
    ("most-frequent", Adoption::MostFrequent),
];

/// Reads the head of a lesson: lines `key: value` between two lines `---`.
pub(super) fn parse(source: &str, warnings: &mut Vec<LessonError>) -> Result<Front, LessonError> {
    let (pairs, end) = yaml::read(source)?;
    let mut entries = Entries::new(Placed::within(source, 0..0), &pairs)?;
    let in_words = entries.protocol()?;
    entries.drop_unknown(in_words.as_ref(), warnings);
    entries.check_separators(warnings);
    entries.check_names(warnings);
    let title = entries.require("title")?.text.to_owned();
    let summary = entries.get("summary").map(|summary| summary.text.to_owned()).unwrap_or_default();
    let setup = match in_words {
        None => Setup::Synod(entries.config()?),
        Some(usual) => entries.set_up(usual)?,
    };
    Ok(Front {
        title,
        deck: entries.deck()?,
        chapter: entries.get("chapter").map(|chapter| chapter.text.to_owned()),
        summary,
        setup,
        terms: entries.choose("terms", Terms::ALL)?,
        beside: entries.choose("beside", BESIDE)?.map(str::to_owned),
        end,
    })
}

struct Entries<'a> {
    start: Placed<'a>,
    /// Each key, where it stands, and its value.
    values: Map<&'a str, (Placed<'a>, Placed<'a>)>,
}

impl<'a> Entries<'a> {
    fn new(start: Placed<'a>, pairs: &'a [yaml::Pair]) -> Result<Self, LessonError> {
        let mut values = Map::default();
        for pair in pairs {
            let (key, value) = (
                Placed { text: &pair.key, place: pair.key_place },
                Placed { text: &pair.value, place: pair.value_place },
            );
            if values.insert(key.text, (key, value)).is_some() {
                return Err(key.complaint("lesson-key-twice"));
            }
        }
        Ok(Entries { start, values })
    }

    fn get(&self, key: &str) -> Option<Placed<'a>> {
        self.values.get(key).map(|(_, value)| *value)
    }

    fn require(&self, key: &str) -> Result<Placed<'a>, LessonError> {
        self.get(key).ok_or_else(|| self.start.error("lesson-key-missing", &[("key", key.into())]))
    }

    /// One of a few words. The first is meant where the key is left out.
    fn choose<T, const N: usize>(&self, key: &str, options: [(&str, T); N]) -> Result<T, LessonError> {
        let words = options.each_ref().map(|(word, _)| *word).join(", ");
        let mut options = options.into_iter();
        let Some(value) = self.get(key) else {
            return Ok(options.next().expect("there is something to choose from").1);
        };
        let chosen = options.find(|(word, _)| means(value, word));
        chosen.map(|(_, option)| option).ok_or_else(|| {
            value.error("lesson-bad-choice", &[("text", value.text.into()), ("words", words.into())])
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

    /// The protocol's default cluster; `None` for `synod`, whose nodes are listed by role.
    fn protocol(&self) -> Result<Option<Setup>, LessonError> {
        let key = self.choose("protocol", Setup::KEYS.map(|key| (key, key)))?;
        Ok(Setup::usual(key).filter(|setup| setup.apart().is_none()))
    }

    /// Applies the settings in words.
    fn set_up(&self, mut setup: Setup) -> Result<Setup, LessonError> {
        for (key, (_, value)) in self.values.iter().filter(|(key, _)| !COMMON.contains(key)) {
            let words = setup.cluster().options(key).join(", ");
            let word = option(*value, setup.cluster().options(key));
            setup.cluster_mut().set(key, word).map_err(|_| {
                if words.is_empty() {
                    value.complaint("lesson-bad-setting")
                } else {
                    let args = [("text", value.text.into()), ("words", words.as_str().into())];
                    value.error("lesson-bad-choice", &args)
                }
            })?;
        }
        match setup.cluster().validate() {
            Ok(_) => Ok(setup),
            Err(error) => Err(self.refuse(error)),
        }
    }

    fn drop_unknown(&mut self, setup: Option<&Setup>, warnings: &mut Vec<LessonError>) {
        let mut known = COMMON.to_vec();
        match setup {
            Some(setup) => {
                known.extend(setup.all_settings().into_iter().map(|(key, _)| key).chain(setup.errata_keys()));
            }
            None => known.extend(APART.into_iter().chain(Setting::all().map(Setting::key))),
        }
        let unknown: Vec<_> =
            self.values.values().map(|(key, _)| *key).filter(|key| !known.contains(&key.text)).collect();
        for key in unknown {
            let distances = known.iter().map(|other| (strsim::osa_distance(key.text, other), *other));
            warnings.push(
                match distances.min().filter(|(distance, _)| *distance <= key.text.len().div_ceil(3)) {
                    Some((_, nearest)) => key.error(
                        "lesson-misspelt-key",
                        &[("text", key.text.into()), ("nearest", nearest.into())],
                    ),
                    None => key.complaint("lesson-unknown-key"),
                },
            );
            self.values.remove(key.text);
        }
    }

    /// Values may contain commas, so `A wants x, B wants y` is one node. That is rarely intended.
    fn check_separators(&self, warnings: &mut Vec<LessonError>) {
        let is_numbered_name =
            |it: &Placed<'_>| is_name(it.text) && it.text.ends_with(|c: char| c.is_ascii_digit());
        let entries = ["proposers", "servers", "participants"]
            .into_iter()
            .filter_map(|key| self.get(key))
            .flat_map(|list| list.split(';'));
        warnings.extend(
            entries
                .filter(|it| {
                    it.text.matches(" wants ").count() > 1
                        || it.split(',').iter().skip(1).any(is_numbered_name)
                })
                .map(|it| it.complaint("lesson-separator")),
        );
    }

    /// Warns about valid node names that were probably meant as something else, such as `and` or `A1-A5`.
    fn check_names(&self, warnings: &mut Vec<LessonError>) {
        let is_numbered = |text: &str| text.ends_with(|c: char| c.is_ascii_digit());
        let is_suspect = |name: &Placed<'_>| {
            let is_range = name
                .text
                .split_once('-')
                .is_some_and(|(first, last)| is_numbered(first) && is_numbered(last));
            is_range || (name.text != "none" && ["and", "none", "wants"].iter().any(|word| name.is(word)))
        };
        let listed =
            ["acceptors", "learners"].into_iter().filter_map(|key| self.get(key)).flat_map(Placed::items);
        let proposers =
            self.get("proposers").into_iter().flat_map(|list| list.split(';')).map(|entry| entry.word().0);
        warnings.extend(
            listed.chain(proposers).filter(is_suspect).map(|name| name.complaint("lesson-suspect-name")),
        );
    }

    /// If the proposers are among the acceptors, all nodes are servers that play both roles.
    fn combine_roles(&self, config: &mut Config) -> Result<(), LessonError> {
        let wish = |name: &String| config.proposers.iter().find(|proposer| proposer.name == *name);
        let shared = config.acceptors.iter().filter_map(wish).count();
        if shared == 0 {
            return Ok(());
        }
        let proposers = self.require("proposers")?;
        let has_first =
            config.proposers.iter().zip(1..).any(|(it, position)| ![1, position].contains(&it.first));
        if shared != config.proposers.len() || !config.learners.is_empty() || has_first {
            return Err(proposers.error("lesson-both-roles", &[]));
        }
        if let Some(learning) = self.get("learning").filter(|_| config.learning != Learning::ViaProposer) {
            return Err(learning.error(
                "lesson-bad-choice",
                &[("text", learning.text.into()), ("words", "proposer".into())],
            ));
        }
        let members = config
            .acceptors
            .iter()
            .map(|name| Member { name: name.clone(), wants: wish(name).and_then(|it| it.wants.clone()) });
        config.set_servers(&members.collect::<Vec<_>>());
        (config.layout, config.learning) = (Layout::Together, Learning::ViaProposer);
        if self.get("notation").is_none() && self.get("terms").is_none() {
            config.switches.notation = BallotNotation::RoundServer;
        }
        Ok(())
    }

    fn config(&self) -> Result<Config, LessonError> {
        let (promise_quorum, accept_quorum) = self.quorums()?.unzip();
        let is_first_vote = self.get("learning").is_some_and(|value| value.is("first-vote"));
        let mut config = Config {
            layout: Layout::Apart,
            proposers: self.proposers()?,
            acceptors: names_or_none(self.require("acceptors")?)?,
            learners: self.get("learners").map_or(Ok(Vec::new()), names_or_none)?,
            numbering: self.choose("numbers", [("pairs", Numbering::Pairs), ("plain", Numbering::Plain)])?,
            rejections: self
                .choose("rejections", [("silent", Rejections::Silent), ("answered", Rejections::Answered)])?,
            learning: self.choose(
                "learning",
                [
                    ("proposer", Learning::ViaProposer),
                    ("direct", Learning::Direct),
                    ("first-vote", Learning::Direct),
                ],
            )?,
            adoption: self.choose("adoption", ADOPTION)?,
            switches: self.switches()?,
            promise_quorum,
            accept_quorum,
            eager: self.choose("eager", [("no", false), ("yes", true)])?,
        };
        if is_first_vote {
            config.switches.learns = Learns::FirstVote;
        }
        self.combine_roles(&mut config)?;
        match config.validate() {
            Ok(_) => Ok(config),
            Err(error) => Err(self.refuse(error)),
        }
    }

    /// The rules that are switched off.
    fn switches(&self) -> Result<Switches, LessonError> {
        let mut switches = Switches::default();
        for switch in Setting::all() {
            let Some(value) = self.get(switch.key()) else { continue };
            switches.set(switch, option(value, switch.options())).map_err(|_| {
                let words = switch.options().join(", ");
                value.error("lesson-bad-choice", &[("text", value.text.into()), ("words", words.into())])
            })?;
        }
        Ok(switches)
    }

    fn proposers(&self) -> Result<Vec<ProposerConfig>, LessonError> {
        let entries =
            self.require("proposers")?.split(';').into_iter().filter(|entry| !entry.text.is_empty());
        entries.zip(1..).map(|(entry, position)| proposer(entry, position)).collect()
    }

    /// `majority`, or how many promises and how many acceptances.
    fn quorums(&self) -> Result<Option<(u32, u32)>, LessonError> {
        let Some(value) = self.get("quorums").filter(|value| !value.is("majority")) else {
            return Ok(None);
        };
        let (promises, acceptances) =
            value.split_once(";").or_else(|| value.split_once(",")).unwrap_or_else(|| value.word());
        Ok(Some((promises.number()?, acceptances.number()?)))
    }

    /// The key under which a name stands that another node has.
    fn taken_name(&self) -> &'static str {
        let text = |key: &str| self.get(key).map_or("", |value| value.text);
        let proposers = text("proposers").split(';').filter_map(|entry| entry.split_whitespace().next());
        let named = |key: &'static str| {
            self.get(key).into_iter().flat_map(Placed::items).map(move |name| (key, name.text))
        };
        let others = ["acceptors", "learners"].into_iter().flat_map(named);
        let all: Vec<(&str, &str)> = proposers.map(|name| ("proposers", name)).chain(others).collect();
        let is_taken = |index: &usize| all[..*index].iter().any(|(_, other)| *other == all[*index].1);
        (0..all.len()).find(is_taken).map_or("proposers", |index| all[index].0)
    }

    /// Says at the right line why the cluster can't be built.
    fn refuse(&self, error: ConfigError) -> LessonError {
        let (key, message) = match error {
            ConfigError::Proposers(_) => ("proposers", "lesson-proposers"),
            ConfigError::Acceptors(_) => ("acceptors", "lesson-acceptors"),
            ConfigError::Learners(_) => ("learners", "lesson-learners"),
            ConfigError::Members(_) if self.get("participants").is_some() => {
                ("participants", "lesson-members")
            }
            ConfigError::Members(_) => ("servers", "lesson-members"),
            ConfigError::Quorum(_) => ("quorums", "lesson-quorum"),
            ConfigError::Names => (self.taken_name(), "lesson-names"),
            ConfigError::FirstNumber => ("proposers", "lesson-first-number"),
            ConfigError::Value => ("proposers", "lesson-value"),
            ConfigError::Switches(key) => (key, "lesson-switches"),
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

/// Reads `A`, `A wants foo`, `A from 8` or `A wants foo from 8`. Numbers start at the proposer's position if nothing
/// else is said, which keeps the sequences apart.
fn proposer(entry: Placed<'_>, position: u32) -> Result<ProposerConfig, LessonError> {
    let (name, rest) = entry.word();
    if name.text.ends_with(',') {
        return Err(entry.complaint("lesson-separator"));
    }
    let (wish, first) = match rest.rsplit_at_word("from") {
        // In `wants pizza from Rome`, all of it is the value.
        Some((wish, number)) if wish.text.is_empty() || !number.text.starts_with(is_letter) => {
            (wish, number.number()?)
        }
        _ => (rest, position),
    };
    let wish = Some(wish).filter(|wish| !wish.text.is_empty());
    let value = |wish: Placed<'_>| {
        let value = wish.strip_prefix("wants ");
        value.map_or_else(|| Err(wish.complaint("lesson-bad-proposer")), |v| Ok(Value::new(v.text)))
    };
    Ok(ProposerConfig { name: self::name(name)?, wants: wish.map(value).transpose()?, first })
}

fn names_or_none(value: Placed<'_>) -> Result<Vec<String>, LessonError> {
    if ["none", "[]"].contains(&value.text) { Ok(Vec::new()) } else { value.items().map(name).collect() }
}

/// Whether a value stands for an option. YAML's booleans mean yes and no.
fn means(value: Placed<'_>, option: &str) -> bool {
    value.is(option)
        || [("true", "yes"), ("on", "yes"), ("false", "no"), ("off", "no")]
            .iter()
            .any(|(word, it)| value.is(word) && *it == option)
}

fn option<'a>(value: Placed<'a>, options: &[&'a str]) -> &'a str {
    options.iter().copied().find(|option| means(value, option)).unwrap_or(value.text)
}

/// A name that can't be taken for a number, a list or an arrow, and that fits on a node's card.
fn name(word: Placed<'_>) -> Result<String, LessonError> {
    if is_name(word.text) { Ok(word.text.to_owned()) } else { Err(word.complaint("lesson-bad-name")) }
}
