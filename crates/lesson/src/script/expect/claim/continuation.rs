//! A seeded search for a continuation of a run in which some expectations hold. It can find one, but cannot rule one out.

use super::facts::expected_terms;
use super::protocols::proofs;
use super::{Condition, Evidence, Expectation, takeovers};
use protocol::{Act, NodeId};
use sim::{Event, MsgId, SeededRng, Step, World};

/// The number of random continuations.
pub(super) const WALKS: u32 = 400;
/// The maximum length of each.
const STEPS_MAX: usize = 80;

/// Whether the facts hold now, or after some deliveries, local steps, timeouts, restarts and healed links. In Raft
/// and textbook Multi-Paxos, a leader may also reboot or get new commands.
pub(super) fn exists(start: &Evidence<'_>, facts: &[Expectation]) -> bool {
    let hold = |evidence: &Evidence<'_>| facts.iter().all(|fact| fact.holds(evidence));
    // Comparing fields is slow, and only a step at their node changes them.
    let may_change = |fact: &Expectation, step: &Step| !matches!(fact.condition, Condition::Fields(node, _) if step.place() != Some(node));
    let is_goal = |world: &World, step: Step| {
        facts.iter().any(|fact| may_change(fact, &step))
            && hold(&Evidence { world, steps: &[step], notation: start.notation })
    };
    let walk = |seed| {
        let mut rng = SeededRng::for_exercise(seed);
        let mut world = start.world.clone();
        let slow = Slow::draw(start.world, &mut rng);
        (0..STEPS_MAX).any(|_| {
            let step = next_event(&world, &slow, &mut rng).and_then(|event| world.apply(&event).ok());
            step.is_some_and(|step| is_goal(&world, step))
        })
    };
    let has_takeovers = proofs(start.world.setup()).is_some();
    let term = expected_terms(facts).map(|(_, term)| term).max();
    hold(start)
        || (0..WALKS)
            .any(|seed| walk(seed) || has_takeovers && takeovers::reach(start.world, seed, term, &is_goal))
}

/// The messages and the node that one walk delays. Most outcomes need a message to stay in flight for long.
struct Slow {
    messages: Vec<MsgId>,
    node: Option<NodeId>,
}

impl Slow {
    fn draw(world: &World, rng: &mut SeededRng) -> Self {
        let share = rng.up_to(2);
        let messages =
            world.in_flight().iter().map(|packet| packet.id).filter(|_| rng.up_to(1) < share).collect();
        let nodes: Vec<NodeId> = world.setup().nodes().collect();
        Slow { messages, node: rng.pick(&nodes).copied().filter(|_| rng.up_to(1) == 0) }
    }

    fn delays(&self, world: &World, event: &Event) -> bool {
        match event {
            Event::Deliver(id) => {
                self.messages.contains(id)
                    || world.packet(*id).is_some_and(|packet| Some(packet.to) == self.node)
            }
            // Each of these interrupts the work in progress.
            Event::Fire(..) | Event::Act(_, Act::Prepare { .. }) => true,
            _ => false,
        }
    }
}

fn next_event(world: &World, slow: &Slow, rng: &mut SeededRng) -> Option<Event> {
    let mut events = world.progress();
    events.retain(|event| world.keeps_lease_order(event));
    events.extend(world.down().iter().map(Event::Restart));
    events.extend((!world.cuts().is_empty()).then_some(Event::Heal));
    let (rare, usual): (Vec<_>, Vec<_>) = events.into_iter().partition(|event| slow.delays(world, event));
    let is_rare = usual.is_empty() || (!rare.is_empty() && rng.up_to(15) == 0);
    rng.pick(if is_rare { &rare } else { &usual }).map(|event| world.with_unused_ballot(event.clone()))
}
