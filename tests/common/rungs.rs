//! Helpers for the ladder of protocols from a single server to Multi-Paxos.

use super::Run;
use paxoscope::protocol::{Act, Node, NodeId, Role, Setup, ladder};
use paxoscope::sim::{Event, World};
use std::rc::Rc;

/// Builds a rung's default cluster with changed settings, such as `servers=3 promises=empty`.
pub fn cluster(rung: &str, settings: &str) -> World {
    let mut setup = Setup::usual(rung).expect("a rung");
    for setting in settings.split_whitespace() {
        let (key, value) = setting.split_once('=').expect("key=value");
        setup.cluster_mut().set(key, value).expect("a valid setting");
    }
    setup.cluster().validate().expect("a valid cluster");
    World::new(Rc::new(setup))
}

/// Builds a cluster in which every server has received each client's first request.
pub fn with_requests(rung: &str, settings: &str) -> World {
    let mut world = cluster(rung, settings);
    for client in nodes(&world, Role::Client) {
        world.apply(&Event::Act(client, Act::Ask)).expect("the client has a request");
    }
    while let Some(packet) = world.in_flight().first().cloned() {
        world.apply(&Event::Deliver(packet.id)).expect("the message is in flight");
    }
    world
}

/// Returns the nodes that have the given role.
pub fn nodes(world: &World, role: Role) -> Vec<NodeId> {
    let cluster = world.setup().cluster();
    world.setup().nodes().filter(|&node| cluster.role(node) == role).collect()
}

/// Returns the number of requests that each server has executed.
pub fn lengths(world: &World) -> Vec<u32> {
    let executed = |node| world.node(node).executed().expect("a server").len();
    nodes(world, Role::Server).into_iter().map(executed).collect()
}

/// Starts a scripted run in which both clients have sent their requests.
pub fn sent(rung: &str, settings: &str) -> Run {
    let mut run = Run::of(cluster(rung, settings).setup().as_ref().clone());
    run.play(&["C1 sends", "C2 sends"]);
    run
}

/// Starts a scripted run in which every server has received m1 and then m2.
pub fn received(rung: &str, settings: &str) -> Run {
    let mut run = sent(rung, settings);
    run.every("C1>* request").every("C2>* request");
    run
}

/// Returns a server's state, including details that its displayed fields omit.
pub fn server<'a>(run: &'a Run, name: &str) -> &'a ladder::Server {
    let Node::Ladder(node) = run.world.node(run.node(name)) else { panic!("the ladder") };
    node.server().expect("a server")
}

/// Lists the requests that a server has executed, in order: `m1 m2`.
pub fn executed(run: &Run, name: &str) -> String {
    let values = server(run, name).executed.values();
    values.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
}

/// Formats the request and round that a server accepted for a slot as `m1@4`. Returns an empty string if there is none.
pub fn accepted(run: &Run, name: &str, slot: u32) -> String {
    let entry = server(run, name).accepted.get(slot);
    entry.map_or_else(String::new, |entry| format!("{}@{}", entry.request.value, entry.round.round))
}

/// Counts a server's enabled actions.
pub fn enabled_acts(run: &Run, name: &str) -> usize {
    run.world.acts(run.node(name)).len()
}
