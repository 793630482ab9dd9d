//! The oracle for "What could be true": all runs of a small cluster, grouped by what one node has seen.

use paxoscope::check::possible::{Case, Question};
use paxoscope::protocol::{NodeId, Setup};
use paxoscope::sim::{Event, LocalHistory, NodeEvent, World, world_fingerprint};
use std::collections::BTreeSet;
use std::rc::Rc;

/// A local history, and the cases of all runs that have it.
pub struct Sighting {
    pub local: LocalHistory,
    pub question: Option<Question>,
    pub cases: BTreeSet<Case>,
    /// The histories that have one more event.
    next: Vec<(NodeEvent, usize)>,
}

impl Sighting {
    fn new(local: LocalHistory) -> Self {
        Sighting { question: Question::of(&local.view()), local, cases: BTreeSet::new(), next: Vec::new() }
    }
}

/// Enumerates every run of the allowed events. A message that never arrives is as good as lost.
pub fn enumerate(setup: &Rc<Setup>, node: NodeId, allows: fn(&World, &Event) -> bool) -> Vec<Sighting> {
    let mut sightings =
        vec![Sighting::new(LocalHistory { setup: Rc::clone(setup), node, events: Vec::new() })];
    let mut visited = BTreeSet::new();
    let mut stack = vec![(World::new(Rc::clone(setup)), 0)];
    while let Some((world, seen)) = stack.pop() {
        let sighting: &mut Sighting = &mut sightings[seen];
        sighting.cases.extend(sighting.question.as_ref().and_then(|question| question.case(&world)));
        for event in world.progress().into_iter().filter(|event| allows(&world, event)) {
            let (after, step) = world.step(&event).expect("an enabled event");
            let own = NodeEvent::of(&step).filter(|own| own.node() == node);
            let seen = own.map_or(seen, |own| extend(&mut sightings, seen, own));
            if visited.insert((world_fingerprint(&after), seen)) {
                stack.push((after, seen));
            }
        }
    }
    sightings
}

fn extend(sightings: &mut Vec<Sighting>, seen: usize, event: NodeEvent) -> usize {
    if let Some((_, known)) = sightings[seen].next.iter().find(|(other, _)| *other == event) {
        return *known;
    }
    let mut local = sightings[seen].local.clone();
    local.events.push(event.clone());
    let index = sightings.len();
    sightings[seen].next.push((event, index));
    sightings.push(Sighting::new(local));
    index
}
