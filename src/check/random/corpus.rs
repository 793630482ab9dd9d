//! The saved states from which walks start.
//!
//! States are grouped by their rarest node summary. Every group is picked equally often and keeps its shallowest states,
//! so a node in an unusual state gets as much attention as all the ordinary ones together.

use crate::sim::{Chance, Event, World};
use std::collections::BTreeMap;
use std::rc::Rc;

const GROUP_SIZE: usize = 8;
/// These limits keep a corpus within a few tens of megabytes.
const GROUPS_MAX: usize = 1_000;
const SUMMARIES_MAX: usize = 200_000;
/// Longer runs are slow to shrink, and too long to follow.
const DEPTH_MAX: usize = 200;

pub(super) struct Corpus {
    /// The first group holds only the root.
    groups: Vec<Vec<Saved>>,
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
    /// The number of distinct summaries that contain it.
    occurrences: u32,
    group: Option<usize>,
}

/// The events from the start of the search. Copies share their past.
#[derive(Clone, Default)]
pub(super) struct Path {
    shared: Option<Rc<Path>>,
    recent: Vec<Event>,
    len: usize,
}

impl Corpus {
    /// A corpus of one state, which these events lead to.
    pub fn new(world: World, events: Vec<Event>) -> Self {
        let path = Path { shared: None, len: events.len(), recent: events }.share();
        Corpus {
            root_depth: path.len,
            groups: vec![vec![Saved { summary: 0, world, path }]],
            depths: BTreeMap::new(),
            node_summaries: BTreeMap::new(),
        }
    }

    pub fn pick(&self, chance: &mut Chance) -> (World, Path) {
        let saved =
            chance.pick(&self.groups).and_then(|group| chance.pick(group)).expect("no group is empty");
        (saved.world.clone(), saved.path.clone())
    }

    /// Saves a state if its multiset of node summaries is new or was last reached in more steps.
    pub fn offer(&mut self, nodes: &[u64], world: &World, path: &mut Path) {
        let summary = nodes.iter().copied().fold(0, u64::wrapping_add);
        let known = self.depths.get(&summary).copied();
        let is_better = known.map_or(self.depths.len() < SUMMARIES_MAX, |depth| path.len < depth);
        if !is_better || path.len > self.root_depth + DEPTH_MAX {
            return;
        }
        self.depths.insert(summary, path.len);
        for node in nodes.iter().filter(|_| known.is_none()) {
            self.node_summaries.entry(*node).or_default().occurrences += 1;
        }
        let Some(group) = self.group_of(nodes) else { return };
        group.retain(|saved| saved.summary != summary);
        let place = group.partition_point(|saved| saved.path.len < path.len);
        if place < GROUP_SIZE {
            group.insert(place, Saved { summary, world: world.clone(), path: path.share() });
            group.truncate(GROUP_SIZE);
        }
    }

    /// The group of the rarest of these node summaries; `None` if there is no room for it.
    fn group_of(&mut self, nodes: &[u64]) -> Option<&mut Vec<Saved>> {
        let rarest = nodes.iter().min_by_key(|node| self.node_summaries[node].occurrences)?;
        let group = &mut self.node_summaries.get_mut(rarest)?.group;
        if group.is_none() && self.groups.len() < GROUPS_MAX {
            *group = Some(self.groups.len());
            self.groups.push(Vec::new());
        }
        self.groups.get_mut((*group)?)
    }
}

impl Path {
    pub fn push(&mut self, event: Event) {
        self.recent.push(event);
        self.len += 1;
    }

    pub fn events(&self) -> Vec<Event> {
        let mut parts: Vec<&Path> =
            std::iter::successors(Some(self), |path| path.shared.as_deref()).collect();
        parts.reverse();
        parts.into_iter().flat_map(|part| &part.recent).cloned().collect()
    }

    /// A copy that owns no events.
    fn share(&mut self) -> Path {
        let len = self.len;
        *self = Path { shared: Some(Rc::new(std::mem::take(self))), recent: Vec::new(), len };
        self.clone()
    }
}
