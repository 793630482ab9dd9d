//! The encoding of a cluster in a link. A default value takes one bit, and every option reserves codes for future
//! values.

use super::bits::{BitReader, BitWriter};
use crate::share::address::cluster::{default_synod, format_settings, parse_as_listed};
use crate::share::keys::{TERMS, Table, index_and_name};
use crate::share::{ClusterError, LinkError, NAME_MAX, Run};
use protocol::errata::Corrections;
use protocol::synod::{Config, ProposerConfig, Setting};
use protocol::{Cluster, Setup, Value, script};
use sim::{Latency, RandomSchedule, Schedule};
use text::Terms;

/// The header of a link, which precedes the events.
pub(crate) struct Head {
    /// The cluster, with its nodes in the stored order.
    pub setup: Setup,
    /// The mark that the events were recorded under.
    pub mark: Corrections,
    /// The terminology to display.
    pub terms: Terms,
    /// The scheduler, if included.
    pub schedule: Option<Schedule>,
}

/// The binary encoding of single-decree Paxos with separate roles.
const SYNOD: u64 = 0;
/// Any other protocol, with its settings as a URL query. Older links use this encoding.
const URL_QUERY: u64 = 1;
/// Like [`URL_QUERY`], but shorter: it omits the `protocol=` prefix and most escaping.
const COMPACT_QUERY: u64 = 2;
/// Like [`COMPACT_QUERY`], marked with [`Corrections::First`]. [`SYNOD`] needs no mark, because no correction changes the
/// meaning of its events.
const CORRECTED: u64 = 3;
/// A student's code: the other settings as in [`COMPACT_QUERY`], then the deflated source.
const SCRIPT: u64 = 4;
/// Like [`COMPACT_QUERY`], marked with [`Corrections::Second`].
const CORRECTED_TWICE: u64 = 5;
/// The maximum length of a query, in characters.
const QUERY_MAX: usize = 1200;

/// Writes the cluster, terminology and scheduler of a run.
pub(crate) fn write_cluster(bits: &mut BitWriter, run: &Run, mark: Corrections) {
    if let Some(config) = run.setup.apart() {
        write_synod(bits, config);
    } else if let Some(config) = run.setup.script() {
        write_script(bits, config);
    } else {
        let encoding = match mark {
            Corrections::Unmarked => COMPACT_QUERY,
            Corrections::First => CORRECTED,
            Corrections::Second => CORRECTED_TWICE,
        };
        bits.number(encoding, 0);
        bits.mixed(&format_settings(&run.setup, |value| value.replace('%', "%25").replace('&', "%26")));
    }
    bits.number(index_and_name(&TERMS, &run.terms).0 as u64, 0);
    write_schedule(bits, run.schedule.as_ref());
}

fn write_script(bits: &mut BitWriter, config: &script::Config) {
    bits.number(SCRIPT, 0);
    let settings = config.settings().into_iter().filter(|(key, _)| *key != script::Config::CODE);
    bits.mixed(&settings.map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join("&"));
    let source = miniz_oxide::deflate::compress_to_vec(config.program().source().as_bytes(), 9);
    bits.number(source.len() as u64, 8);
    for byte in source {
        bits.bits(byte.into(), 8);
    }
}

fn read_script(bits: &mut BitReader<'_>) -> Result<Setup, LinkError> {
    let mut setup = parse_query(&format!("protocol={}&{}", script::Config::KEY, bits.mixed(QUERY_MAX)?))?;
    let packed = (0..bits.number(8)?)
        .map(|_| Ok(bits.bits(8)?.to_le_bytes()[0]))
        .collect::<Result<Vec<u8>, LinkError>>()?;
    let source = miniz_oxide::inflate::decompress_to_vec_with_limit(&packed, script::limits::SOURCE).ok();
    let source = source.and_then(|bytes| String::from_utf8(bytes).ok()).ok_or(LinkError::Damaged)?;
    setup.cluster_mut().set(script::Config::CODE, &source).map_err(|_| LinkError::Damaged)?;
    Ok(setup)
}

fn write_synod(bits: &mut BitWriter, config: &Config) {
    bits.number(SYNOD, 0);
    bits.number(config.proposers.len() as u64 - 1, 1);
    bits.number(config.acceptors.len() as u64 - 1, 1);
    bits.number(config.learners.len() as u64, 1);
    for (index, proposer) in config.proposers.iter().enumerate() {
        write_proposer(bits, proposer, &Config::usual_proposer(index));
    }
    write_names(bits, &config.acceptors, &Config::acceptor_names(config.acceptors.len()));
    write_names(bits, &config.learners, &Config::learner_names(config.learners.len()));
    write_options(bits, config);
}

/// Reads the output of [`write_cluster`].
pub(crate) fn read_cluster(bits: &mut BitReader<'_>) -> Result<Head, LinkError> {
    let encoding = bits.number(0)?;
    let mark = match encoding {
        CORRECTED => Corrections::First,
        CORRECTED_TWICE => Corrections::Second,
        _ => Corrections::Unmarked,
    };
    let setup = match encoding {
        SYNOD => Setup::Synod(read_synod(bits)?),
        URL_QUERY => parse_query(&bits.text(QUERY_MAX)?)?,
        COMPACT_QUERY | CORRECTED | CORRECTED_TWICE => {
            parse_query(&["protocol=", &bits.mixed(QUERY_MAX)?].concat())?
        }
        SCRIPT => read_script(bits)?,
        _ => return Err(LinkError::Newer),
    };
    let terms = choose(bits, &TERMS)?;
    Ok(Head { setup, mark, terms, schedule: read_schedule(bits)? })
}

/// Parses named settings. An unknown protocol or setting is attributed to a newer version.
fn parse_query(query: &str) -> Result<Setup, LinkError> {
    parse_as_listed(query).map_err(|error| match error {
        ClusterError::Protocol(_) | ClusterError::Setting(_) => LinkError::Newer,
        ClusterError::Value { .. } | ClusterError::OutOfRange { .. } => LinkError::Damaged,
        ClusterError::Config(error) => LinkError::Cluster(error),
    })
}

fn read_synod(bits: &mut BitReader<'_>) -> Result<Config, LinkError> {
    let proposers = read_count(bits, Config::PROPOSERS_MAX - 1)? + 1;
    let acceptors = read_count(bits, Config::ACCEPTORS_MAX - 1)? + 1;
    let learners = read_count(bits, Config::LEARNERS_MAX)?;
    let mut config = Config {
        proposers: (0..proposers)
            .map(|index| read_proposer(bits, Config::usual_proposer(index)))
            .collect::<Result<_, _>>()?,
        acceptors: read_names(bits, Config::acceptor_names(acceptors))?,
        learners: read_names(bits, Config::learner_names(learners))?,
        ..default_synod()
    };
    read_options(bits, &mut config)?;
    config.validate().map_err(LinkError::Cluster)?;
    Ok(config)
}

fn read_count(bits: &mut BitReader<'_>, max: usize) -> Result<usize, LinkError> {
    usize::try_from(bits.number(1)?).ok().filter(|&count| count <= max).ok_or(LinkError::Newer)
}

fn write_proposer(bits: &mut BitWriter, proposer: &ProposerConfig, usual: &ProposerConfig) {
    bits.bit(proposer != usual);
    if proposer == usual {
        return;
    }
    write_name(bits, &proposer.name, &usual.name);
    bits.bit(proposer.wants.is_some());
    if let Some(wants) = &proposer.wants {
        bits.text(wants.as_str());
    }
    bits.number(proposer.first.into(), 3);
}

fn read_proposer(bits: &mut BitReader<'_>, usual: ProposerConfig) -> Result<ProposerConfig, LinkError> {
    if !bits.bit()? {
        return Ok(usual);
    }
    let name = read_name(bits, usual.name)?;
    let wants = if bits.bit()? { Some(Value::new(&bits.text(Value::LENGTH_MAX)?)) } else { None };
    let first = u32::try_from(bits.number(3)?).map_err(|_| LinkError::Damaged)?;
    Ok(ProposerConfig { name, wants, first })
}

fn write_names(bits: &mut BitWriter, names: &[String], usual: &[String]) {
    bits.bit(names != usual);
    if names != usual {
        for (name, usual) in names.iter().zip(usual) {
            write_name(bits, name, usual);
        }
    }
}

fn read_names(bits: &mut BitReader<'_>, usual: Vec<String>) -> Result<Vec<String>, LinkError> {
    if bits.bit()? { usual.into_iter().map(|usual| read_name(bits, usual)).collect() } else { Ok(usual) }
}

fn write_name(bits: &mut BitWriter, name: &str, usual: &str) {
    bits.bit(name != usual);
    if name != usual {
        bits.text(name);
    }
}

fn read_name(bits: &mut BitReader<'_>, usual: String) -> Result<String, LinkError> {
    if bits.bit()? { Ok(bits.text(NAME_MAX)?) } else { Ok(usual) }
}

/// The settings before the quorum sizes.
const FIRST: [Setting; 4] = [Setting::Numbers, Setting::Rejections, Setting::Learning, Setting::Adoption];

/// The switches, in the groups in which versions added them. A new switch needs a new group.
const SWITCHES: [&[Setting]; 4] = [
    &[
        Setting::Promises,
        Setting::Accepting,
        Setting::Repeats,
        Setting::Waits,
        Setting::Choice,
        Setting::KeepPromise,
        Setting::KeepAcceptance,
        Setting::KeepNumber,
    ],
    &[Setting::Counting, Setting::Learns, Setting::Notation],
    &[Setting::ServerBallots, Setting::Ties],
    &[Setting::Stride],
];

/// Writes the options, in one bit if all have their default values. A set bit precedes each group of switches, up to the
/// last group with a changed switch.
fn write_options(bits: &mut BitWriter, config: &Config) {
    let quorums = [config.promise_quorum, config.accept_quorum].map(|size| u64::from(size.unwrap_or(0)));
    let is_unusual = quorums != [0, 0] || Setting::all().any(|setting| config.is_changed(setting));
    bits.bit(is_unusual);
    if !is_unusual {
        return;
    }
    let write = |bits: &mut BitWriter, settings: &[Setting]| {
        for &setting in settings {
            bits.number(config.code(setting) as u64, 0);
        }
    };
    write(bits, &FIRST);
    for size in quorums {
        bits.number(size, 0);
    }
    write(bits, &[Setting::Eager]);
    let last = SWITCHES.iter().rposition(|group| group.iter().any(|&setting| config.is_changed(setting)));
    for group in &SWITCHES[..last.map_or(0, |last| last + 1)] {
        bits.bit(true);
        write(bits, group);
    }
    bits.bit(false);
}

fn read_options(bits: &mut BitReader<'_>, config: &mut Config) -> Result<(), LinkError> {
    if !bits.bit()? {
        return Ok(());
    }
    read_settings(bits, config, &FIRST)?;
    config.promise_quorum = read_quorum(bits)?;
    config.accept_quorum = read_quorum(bits)?;
    read_settings(bits, config, &[Setting::Eager])?;
    let mut groups = SWITCHES.into_iter();
    while bits.bit()? {
        read_settings(bits, config, groups.next().ok_or(LinkError::Newer)?)?;
    }
    Ok(())
}

fn read_settings(
    bits: &mut BitReader<'_>,
    config: &mut Config,
    settings: &[Setting],
) -> Result<(), LinkError> {
    for &setting in settings {
        let code = usize::try_from(bits.number(0)?).unwrap_or(usize::MAX);
        config.set_code(setting, code).map_err(|_| LinkError::Newer)?;
    }
    Ok(())
}

/// Reads a table entry by its index. Tables only grow, so an index past the end comes from a newer version.
fn choose<T: Copy, const N: usize>(bits: &mut BitReader<'_>, table: &Table<T, N>) -> Result<T, LinkError> {
    let index = usize::try_from(bits.number(0)?).unwrap_or(usize::MAX);
    table.get(index).map(|(_, entry)| *entry).ok_or(LinkError::Newer)
}

fn read_quorum(bits: &mut BitReader<'_>) -> Result<Option<u32>, LinkError> {
    let quorum = u32::try_from(bits.number(0)?).map_err(|_| LinkError::Damaged)?;
    Ok((quorum > 0).then_some(quorum))
}

/// The codes of schedulers. As with events, a code never changes its meaning.
mod scheduler {
    pub const NONE: u64 = 0;
    pub const IN_ORDER: u64 = 1;
    pub const DUEL: u64 = 2;
    pub const CALM: u64 = 3;
    pub const STORMY: u64 = 4;
    pub const OTHER: u64 = 5;
    pub const SYNCHRONOUS: u64 = 6;
    pub const ROUND_ROBIN: u64 = 7;
}

fn write_schedule(bits: &mut BitWriter, schedule: Option<&Schedule>) {
    let random = match schedule {
        None => return bits.number(scheduler::NONE, 0),
        Some(Schedule::InOrder) => return bits.number(scheduler::IN_ORDER, 0),
        Some(Schedule::Duel) => return bits.number(scheduler::DUEL, 0),
        Some(Schedule::Synchronous) => return bits.number(scheduler::SYNCHRONOUS, 0),
        Some(Schedule::RoundRobin) => return bits.number(scheduler::ROUND_ROBIN, 0),
        Some(Schedule::Random(random)) => random,
    };
    let is_calm = *random == RandomSchedule::calm(random.seed);
    let is_stormy = *random == RandomSchedule::stormy(random.seed);
    let kind = match (is_calm, is_stormy) {
        (true, _) => scheduler::CALM,
        (_, true) => scheduler::STORMY,
        _ => scheduler::OTHER,
    };
    bits.number(kind, 0);
    bits.number(random.seed, 8);
    if kind == scheduler::OTHER {
        let latency = Latency::ALL.iter().position(|latency| *latency == random.latency).unwrap_or_default();
        bits.number(latency as u64, 0);
        for number in [
            random.reordering,
            random.cut,
            random.mend,
            random.latency_min,
            random.latency_max,
            random.loss,
            random.duplication,
            random.crash,
            random.restart,
            random.crashed_max,
            random.patience,
        ] {
            bits.number(number.into(), 4);
        }
    }
}

fn read_schedule(bits: &mut BitReader<'_>) -> Result<Option<Schedule>, LinkError> {
    let random = match bits.number(0)? {
        scheduler::NONE => return Ok(None),
        scheduler::IN_ORDER => return Ok(Some(Schedule::InOrder)),
        scheduler::DUEL => return Ok(Some(Schedule::Duel)),
        scheduler::SYNCHRONOUS => return Ok(Some(Schedule::Synchronous)),
        scheduler::ROUND_ROBIN => return Ok(Some(Schedule::RoundRobin)),
        scheduler::CALM => RandomSchedule::calm(bits.number(8)?),
        scheduler::STORMY => RandomSchedule::stormy(bits.number(8)?),
        scheduler::OTHER => {
            let seed = bits.number(8)?;
            let latency = usize::try_from(bits.number(0)?).unwrap_or(usize::MAX);
            let latency = *Latency::ALL.get(latency).ok_or(LinkError::Newer)?;
            let mut number = || u32::try_from(bits.number(4)?).map_err(|_| LinkError::Damaged);
            RandomSchedule {
                seed,
                latency,
                reordering: number()?,
                cut: number()?,
                mend: number()?,
                latency_min: number()?,
                latency_max: number()?,
                loss: number()?,
                duplication: number()?,
                crash: number()?,
                restart: number()?,
                crashed_max: number()?,
                patience: number()?,
            }
        }
        _ => return Err(LinkError::Newer),
    };
    Ok(Some(Schedule::Random(random)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_store_every_switch() {
        assert_eq!(
            SWITCHES.concat(),
            Setting::all().filter(|setting| setting.is_switch()).collect::<Vec<_>>()
        );
    }
}
