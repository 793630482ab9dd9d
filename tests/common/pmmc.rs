//! Helpers for Paxos Made Moderately Complex clusters.

use paxoscope::check::{Property, judge};
use paxoscope::protocol::{Node, Role, Setup, pmmc};
use paxoscope::sim::{Event, Schedule, World};
use std::rc::Rc;

/// Builds the default cluster with space-separated `key=value` settings. A `%` in a value stands for a space.
pub fn cluster(settings: &str) -> World {
    let mut setup = Setup::usual("pmmc").expect("a known protocol");
    for setting in settings.split_whitespace() {
        let (key, value) = setting.split_once('=').expect("a key and a value");
        setup
            .cluster_mut()
            .set(key, &value.replace('%', " "))
            .unwrap_or_else(|error| panic!("{setting}: {error:?}"));
    }
    setup.cluster().validate().unwrap_or_else(|error| panic!("{settings}: {error:?}"));
    World::new(Rc::new(setup))
}

/// Whether a property holds.
pub fn holds(property: Property, world: &World) -> bool {
    judge(property, world).holds()
}

/// Runs a schedule for at most `steps` steps, stopping before any restart. Returns whether it stopped before the limit.
pub fn advance(world: &mut World, schedule: &Schedule, steps: u32) -> bool {
    advance_until(world, schedule, steps, |_| false)
}

/// Runs a schedule until every client is served, for at most `steps` steps. Returns whether every client was served.
pub fn serve(world: &mut World, schedule: &Schedule, steps: u32) -> bool {
    advance_until(world, schedule, steps, is_served);
    is_served(world)
}

fn advance_until(world: &mut World, schedule: &Schedule, steps: u32, is_over: fn(&World) -> bool) -> bool {
    for _ in 0..steps {
        if is_over(world) {
            return true;
        }
        match schedule.next(world) {
            None | Some(Event::Restart(_)) => return true,
            Some(event) => world.apply(&event).map(|_| ()).expect("scheduled events are enabled"),
        }
    }
    false
}

/// Whether every request has been answered and no client has another to send.
pub fn is_served(world: &World) -> bool {
    let mut clients = world.setup().with_role(Role::Client);
    clients.all(|client| {
        let Node::Pmmc(pmmc::Node::Client(state)) = world.node(client) else { panic!("a client") };
        state.waits_for.is_none() && world.acts(client).is_empty()
    })
}
