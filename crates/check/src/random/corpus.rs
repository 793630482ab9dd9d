//! The saved states from which walks start.
//!
//! States are grouped by their rarest node summary. Every group is picked equally often and keeps its shallowest
//! states, so an unusual node state gets as many walks as a common one.

use super::path::Path;
use sim::{SeededRng, World};
use std::collections::BTreeMap;

const GROUP_SIZE: usize = 8;
/// These limits keep a corpus within a few tens of megabytes.
const GROUPS_MAX: usize = 1_000;
const SUMMARIES_MAX: usize = 200_000;
/// The maximum depth of a saved state. Longer runs are slow to shrink and hard to read.
const DEPTH_MAX: usize = 200;

pub(super) struct Corpus {
    /// The slot that the summaries describe, if there is a log.
    pub slot: Option<u32>,
    /// The first group holds only the root.
    groups: Vec<Vec<Saved>>,
    /// The number of times each group has been picked.
    picks: Vec<u32>,
    /// The fewest steps in which each summary was reached.
    depths: BTreeMap<u64, usize>,
    node_summaries: BTreeMap<u64, NodeSummary>,
    root_depth: usize,
}

struct Saved {
    summary: u64,
    world: World,
    path: Path,
}

#[derive(Default)]
struct NodeSummary {
    /// The number of distinct state summaries that contain this node summary.
    occurrences: u32,
    group: Option<usize>,
}

impl Corpus {
    /// Creates a corpus with a single state and the path to it.
    pub fn new(world: World, mut path: Path, slot: Option<u32>) -> Self {
        let path = path.share();
        Corpus {
            slot,
            root_depth: path.len(),
            groups: vec![vec![Saved { summary: 0, world, path }]],
            picks: vec![0],
            depths: BTreeMap::new(),
            node_summaries: BTreeMap::new(),
        }
    }

    /// Picks a random state from the least-picked group, so that a new group catches up immediately.
    pub fn pick(&mut self, rng: &mut SeededRng) -> (World, Path) {
        let group = (0..self.picks.len()).min_by_key(|&group| self.picks[group]).unwrap_or(0);
        self.picks[group] += 1;
        let saved = rng.pick(&self.groups[group]).expect("no group is empty");
        (saved.world.clone(), saved.path.clone())
    }

    /// Saves a state if its multiset of node summaries is new or was last reached in more steps.
    pub fn offer(&mut self, nodes: &[u64], world: &World, path: &mut Path) {
        let summary = nodes.iter().copied().fold(0, u64::wrapping_add);
        let known = self.depths.get(&summary).copied();
        let is_better = known.map_or(self.depths.len() < SUMMARIES_MAX, |depth| path.len() < depth);
        if !is_better || path.len() > self.root_depth + DEPTH_MAX {
            return;
        }
        self.depths.insert(summary, path.len());
        for node in nodes.iter().filter(|_| known.is_none()) {
            self.node_summaries.entry(*node).or_default().occurrences += 1;
        }
        let Some(group) = self.group_of(nodes) else { return };
        group.retain(|saved| saved.summary != summary);
        let index = group.partition_point(|saved| saved.path.len() < path.len());
        if index < GROUP_SIZE {
            group.insert(index, Saved { summary, world: world.clone(), path: path.share() });
            group.truncate(GROUP_SIZE);
        }
    }

    /// Returns the group of the rarest of these node summaries, or `None` if the group limit is reached.
    fn group_of(&mut self, nodes: &[u64]) -> Option<&mut Vec<Saved>> {
        let rarest = nodes.iter().min_by_key(|node| self.node_summaries[node].occurrences)?;
        let group = &mut self.node_summaries.get_mut(rarest)?.group;
        if group.is_none() && self.groups.len() < GROUPS_MAX {
            *group = Some(self.groups.len());
            self.groups.push(Vec::new());
            self.picks.push(0);
        }
        self.groups.get_mut((*group)?)
    }
}
