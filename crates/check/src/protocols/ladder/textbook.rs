//! The properties, standard check and experiments of textbook Multi-Paxos.

use super::reads;
use crate::definitions::experiment::Experiments;
use crate::interface::checks::Checks;
use crate::interface::standstill::NeededQuorum;
use crate::{Bounds, Goal, Preset, Property, Verdict};
use protocol::ladder::Config;
use protocol::ladder::textbook::RECONFIGURE;
use protocol::{Cluster, NodeId, NodeSet, Set, Setup, Timer};
use sim::{Event, World};

/// The last one is listed only if there are operations, or reads that skip the log.
const PROPERTIES: [Property; 8] = [
    Property::SlotAgreement,
    Property::ServersAgree,
    Property::ExecutedIsChosen,
    Property::ExecutedOnce,
    Property::OneValue,
    Property::SafeProposals,
    Property::Validity,
    Property::Linearizable,
];

pub fn checks<'a>(config: &Config, of_rung: &Checks<'a>) -> Checks<'a> {
    let checks_results = config.has_operations() || config.reads_locally() || config.has_leader_reads();
    Checks {
        properties: &PROPERTIES[..PROPERTIES.len() - usize::from(!checks_results)],
        needed_quorum: NeededQuorum::Among(current_members),
        experiments: &Experiments::NONE,
        ..*of_rung
    }
}

/// The members of the first slot that no running server has executed, except those that have retired.
fn current_members(world: &World) -> NodeSet {
    let Setup::Ladder(config) = &**world.setup() else { return NodeSet::default() };
    let members = world.current_quorums().map_or_default(|quorums| quorums.voters);
    members.intersection(super::backlog::active_servers(config, world).map(|(id, _)| id).collect())
}

pub(crate) fn executed_once(world: &World) -> Verdict {
    let repeated = |node: NodeId| {
        let mut seen = Set::default();
        let request = world.node(node).executed()?.latest_first().find(|&command| !seen.insert(command))?;
        Some(Verdict::ExecutedTwice(node, request.clone()))
    };
    world.setup().nodes().find_map(repeated).unwrap_or(Verdict::Holds)
}

/// Returns a cluster and bounds that exercise the rule that is switched off, or else a leader change with two slots in flight.
pub(super) fn preset(config: &Config) -> Preset {
    let cluster = |size: [&str; 2], settings: &[(&str, &str)]| {
        let size = [("servers", size[0]), ("new-servers", size[1])];
        let sized = config.with(if can_resize(config) { &size } else { &[] });
        Preset::new(Setup::Ladder(sized.with(&[("clients", "0"), ("requests", "1")]).with(settings)))
    };
    let timers = |timers| Bounds { timers, ..Bounds::default() };
    let small = ["3", "0"];
    let led = ("begins", "first");
    if config.is_set("duplicates", "executed") {
        cluster(small, &[led, ("clients", "1")]).within(timers(1))
    } else if config.is_set("reads", "local") {
        let settings = [led, ("clients", "2"), ("operations", "Put k new; Get k")];
        cluster(small, &settings).within(timers(1))
    } else if let Some(risk) = reads::Risk::of(config) {
        let preset = cluster(small, &reads::Risk::SETTINGS).within(risk.bounds(config));
        let Setup::Ladder(resized) = &preset.setup else { unreachable!("it is made from this cluster") };
        Preset { opening: risk.opening(resized), ..preset }
    } else if config.is_set("no-ops", "no") {
        let mut preset =
            cluster(small, &[led]).requesting(&[(0, "x"), (0, "y"), (1, "y")]).seeking(Goal::Stuck);
        let propose = Event::Act(NodeId(0), protocol::Act::Propose { place: 0 });
        preset.opening.extend([propose.clone(), propose, Event::Crash(NodeId(0))]);
        // Every accept for x must be lost, however many servers there are.
        preset.within(Bounds { drops: 8, ..timers(0) })
    } else if config.is_set("retire", "early") {
        let preset = cluster(["5", "2"], &[led, ("window", "1")]).requesting(&[(0, RECONFIGURE)]);
        preset.within(Bounds { drops: 1, ..timers(0) }).seeking(Goal::Stuck)
    } else if config.new_servers() > 0 {
        // With more than four servers, a takeover in the new configuration would exhaust the memory.
        let (size, takeovers) = if config.servers <= 4 { (["4", "1"], 1) } else { (["5", "2"], 0) };
        cluster(size, &[led, ("window", "1")])
            .requesting(&[(0, RECONFIGURE), (1, "x")])
            .within(timers(takeovers))
    } else {
        // S1 can leave a gap, and S2's second accept can carry a commit index. A leader that adopts nothing needs z.
        let requests = &[(0, "x"), (0, "y"), (1, "z")][..2 + usize::from(!config.adopts_reports())];
        let mut preset = cluster(small, &[]).requesting(requests);
        let candidates = (u8::from(config.begins_led)..2).map(NodeId);
        preset.opening.extend(candidates.map(|server| Event::Fire(server, Timer::Detector)));
        preset
    }
}

/// Returns the clusters of the random search: five servers, an even number with clients, and three that change members.
/// Their configurations share one server of three, two of three, and four of five. Reads without the log need clients,
/// and allow no change of members.
pub(super) fn larger_clusters(config: &Config) -> Vec<Setup> {
    let operations = [("operations", "Put k new; Get k; Put k newer")];
    let cluster = |(servers, clients, new_servers): (&str, &str, &str)| {
        let base = config.with(if config.has_operations() || clients == "0" { &[] } else { &operations });
        let size = [("servers", servers), ("new-servers", new_servers)];
        let sized = base.with(if can_resize(config) { &size } else { &[] });
        Setup::Ladder(sized.with(&[("clients", clients), ("requests", "2")]))
    };
    if config.has_leader_reads() {
        return [("3", "2", "0"), ("4", "2", "0"), ("5", "3", "0")].map(cluster).to_vec();
    }
    let mut clusters = [("5", "0", "0"), ("4", "2", "0"), ("5", "0", "2"), ("4", "0", "1"), ("6", "0", "1")]
        .map(cluster)
        .to_vec();
    if !can_resize(config) {
        clusters.truncate(2);
    }
    clusters
}

/// Whether no quorum has a fixed size, so that the rules mean the same with more or fewer servers.
pub(super) fn can_resize(config: &Config) -> bool {
    config.settings().iter().all(|(key, value)| !key.ends_with("-quorum") || value.is_empty())
}
