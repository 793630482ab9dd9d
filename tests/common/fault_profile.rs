//! Generates random runs with exactly the faults that a cluster claims to tolerate.
//!
//! The page's random scheduler takes only each node's first enabled step, and cannot distinguish accurate from
//! inaccurate failure detectors. This one can take any step and enables each kind of fault separately.

use super::rungs::nodes;
use paxoscope::protocol::{Link, NodeId, Role, Timer};
use paxoscope::sim::{Event, World};

/// The kinds and rates of faults. Rates are per thousand steps unless stated otherwise.
#[derive(Clone, Copy, Debug)]
pub struct FaultProfile {
    /// Losses per thousand messages.
    pub lost: u64,
    /// Duplications per thousand messages.
    pub duplicated: u64,
    /// The rate of server crashes.
    pub crash: u64,
    /// The maximum number of crashes in one run.
    pub crashes_max: u32,
    /// The maximum number of servers that are down at once.
    pub down_max: u32,
    /// The rate at which crashed servers restart.
    pub restart: u64,
    /// The rate at which failure detectors fire.
    pub detect: u64,
    /// Whether a failure detector fires only if every other server is down.
    pub is_accurate: bool,
    /// The rate at which links are cut or healed.
    pub cut: u64,
    /// The rate at which retransmission and client retry timers fire.
    pub retry: u64,
}

impl FaultProfile {
    /// No faults, although messages may be reordered.
    pub const CALM: FaultProfile = FaultProfile {
        lost: 0,
        duplicated: 0,
        crash: 0,
        crashes_max: 0,
        down_max: 0,
        restart: 0,
        detect: 0,
        is_accurate: false,
        cut: 0,
        retry: 20,
    };
}

/// A splitmix64 random number generator, which needs no crate and is fast without optimisation.
pub struct Rng(u64);

impl Rng {
    /// Creates a generator from a seed.
    pub fn new(seed: u64) -> Self {
        Rng(seed.wrapping_mul(0xd134_2543_de82_ef95))
    }

    /// Returns a random number below `bound`.
    pub fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (((z ^ (z >> 31)) >> 32) * bound) >> 32
    }

    fn pick<T: Clone>(&mut self, choices: &[T]) -> Option<T> {
        let bound = u64::try_from(choices.len()).expect("the value fits");
        (bound > 0).then(|| choices[usize::try_from(self.below(bound)).expect("the value fits")].clone())
    }
}

/// Plays `steps` random steps, some of which do nothing. Appends the events to `log`, if given.
pub fn play(
    world: &mut World,
    fault_profile: &FaultProfile,
    seed: u64,
    steps: u32,
    mut log: Option<&mut Vec<Event>>,
) {
    let mut rng = Rng::new(seed);
    let mut crashes = 0;
    for _ in 0..steps {
        let event = fault(world, fault_profile, &mut rng, crashes)
            .or_else(|| progress(world, fault_profile, &mut rng));
        let Some(event) = event else { continue };
        crashes += u32::from(matches!(event, Event::Crash(_)));
        if let Some(log) = &mut log {
            log.push(event.clone());
        }
        world.apply(&event).expect("the event is enabled");
    }
}

fn fault(world: &World, fault_profile: &FaultProfile, rng: &mut Rng, crashes: u32) -> Option<Event> {
    let rates = [
        fault_profile.crash,
        fault_profile.restart,
        fault_profile.detect,
        fault_profile.cut,
        fault_profile.retry,
    ];
    let mut roll = rng.below(1000);
    let kind = rates.iter().position(|&rate| {
        let is_hit = roll < rate;
        roll = roll.saturating_sub(rate);
        is_hit
    })?;
    let down = world.down();
    match kind {
        0 => {
            let may_crash = crashes < fault_profile.crashes_max && down.len() < fault_profile.down_max;
            let server =
                rng.pick(&nodes(world, Role::Server)).filter(|&node| may_crash && !world.is_down(node));
            server.map(Event::Crash)
        }
        1 => rng.pick(&down.iter().collect::<Vec<_>>()).map(Event::Restart),
        2 => {
            let others = u32::try_from(nodes(world, Role::Server).len()).expect("the value fits") - 1;
            let may_fire = !fault_profile.is_accurate || down.len() == others;
            random_timeout(world, rng, |timer| may_fire && timer == Timer::Detector)
        }
        3 => {
            let cluster = world.setup().cluster();
            let is_server = |node| cluster.role(node) == Role::Server;
            let links: Vec<Link> = world.setup().links();
            let link = rng.pick(&links).filter(|link| is_server(link.low) && is_server(link.high))?;
            Some(if world.cuts().contains(&link) { Event::Mend(link) } else { Event::Cut(link) })
        }
        _ => random_timeout(world, rng, |timer| timer != Timer::Detector),
    }
}

fn random_timeout(world: &World, rng: &mut Rng, is_eligible: impl Fn(Timer) -> bool) -> Option<Event> {
    let timers: Vec<_> = world.timers().iter().filter(|pending| is_eligible(pending.timer)).collect();
    rng.pick(&timers).map(|pending| Event::Fire(pending.node, pending.timer))
}

/// Picks a random message to deliver, drop or duplicate, or a random action of a node.
fn progress(world: &World, fault_profile: &FaultProfile, rng: &mut Rng) -> Option<Event> {
    let acts = |rng: &mut Rng| {
        let nodes = world.setup().size();
        let first = rng.below(u64::try_from(nodes).expect("the value fits"));
        let mut turns =
            (0..nodes).map(|turn| (usize::try_from(first).expect("the value fits") + turn) % nodes);
        turns.find_map(|index| {
            let node = NodeId(u8::try_from(index).expect("the value fits"));
            rng.pick(&world.acts(node)).map(|act| Event::Act(node, act))
        })
    };
    let arrives = |rng: &mut Rng| {
        let packet = rng.pick(world.in_flight())?;
        let roll = rng.below(1000);
        Some(match roll.checked_sub(fault_profile.lost) {
            None => Event::Drop(packet.id),
            Some(roll) if roll < fault_profile.duplicated && packet.copy_of.is_none() => {
                Event::Duplicate(packet.id)
            }
            Some(_) => Event::Deliver(packet.id),
        })
    };
    if rng.below(2) == 0 { acts(rng).or_else(|| arrives(rng)) } else { arrives(rng).or_else(|| acts(rng)) }
}
