//! The figure of a replicated state machine: clients, and servers that each feed a log into a state machine. It shows the
//! logs and states of a run.

use super::drawing::{Anchor, Ink, Shape};
use super::illustration::{Illustration, Pen};
use super::stage::place::{Point, Rect};
use super::typesetting::{Font, count};
use super::{View, node_slot, value_slot};
use protocol::{MessageKind, NodeId, Role};
use text::say;

const SLOTS_SHOWN: u32 = 4;
/// The top of the first server, the distance between servers, and their height.
const TOP: f32 = 20.0;
const PITCH: f32 = 38.0;
const HEIGHT: f32 = 32.0;
/// The left edges and widths of the parts.
const CLIENT: (f32, f32) = (1.0, 30.0);
const SERVER: (f32, f32) = (56.0, 243.0);
const SLOT: (f32, f32) = (84.0, 28.0);
const MACHINE: (f32, f32) = (220.0, 74.0);
const CELL_HEIGHT: f32 = 22.0;

/// Draws the clients, logs and state machines as they are in a view.
pub fn state_machines(view: &View<'_>) -> Illustration {
    let setup = view.setup();
    let is_client = |node: &NodeId| setup.role(*node) == Role::Client;
    let servers: Vec<NodeId> =
        setup.nodes().filter(|&node| view.world.node(node).executed().is_some()).collect();
    let clients: Vec<NodeId> = setup.nodes().filter(is_client).collect();
    let mut pen = Pen::default();
    let log_middle = SLOT.0 + SLOT.1 * count(SLOTS_SHOWN as usize) / 2.0;
    pen.text(Point { x: log_middle, y: 13.0 }, Anchor::Middle, say("figure-log", &[]), Ink::Quiet);
    pen.text(Point { x: SERVER.0 + SERVER.1, y: 13.0 }, Anchor::End, say("figure-machine", &[]), Ink::Quiet);
    let middle = |row: usize| TOP + PITCH * count(row) + HEIGHT / 2.0;
    for (row, &server) in servers.iter().enumerate() {
        draw_server(&mut pen, view, server, middle(row));
    }
    let leader_row = servers.iter().position(|&server| view.world.node(server).leads()).unwrap_or(0);
    if !clients.is_empty() {
        pen.text(Point { x: CLIENT.0, y: 13.0 }, Anchor::Start, say("role-clients", &[]), Ink::Quiet);
    }
    for (row, &client) in clients.iter().enumerate() {
        let centre = Point { x: CLIENT.0 + CLIENT.1 / 2.0, y: middle(row) };
        pen.add(Shape::Rect(Rect::around(centre, CLIENT.1, CELL_HEIGHT), 6.0), Ink::Card(None));
        label(&mut pen, centre, view.notation().node(client), Ink::CardName);
        let tip = Point { x: SERVER.0 - 1.0, y: middle(leader_row) + 4.0 * count(row) };
        arrow(&mut pen, Point { x: CLIENT.0 + CLIENT.1, ..centre }, tip);
    }
    let describe = |&server: &NodeId| {
        let args = [("node", view.notation().node(server).into()), ("state", state(view, server).into())];
        say("figure-machine-description", &args)
    };
    let description: Vec<String> =
        [say("figure-machines-description", &[])].into_iter().chain(servers.iter().map(describe)).collect();
    let rows = servers.len().max(clients.len());
    Illustration { drawing: pen.finish(TOP + PITCH * count(rows)), description: description.join(" ") }
}

fn draw_server(pen: &mut Pen, view: &View<'_>, server: NodeId, y: f32) {
    let setup = view.setup();
    let card = Rect { x: SERVER.0, y: y - HEIGHT / 2.0, width: SERVER.1, height: HEIGHT };
    pen.add(Shape::Rect(card, 6.0), Ink::Card(node_slot(setup, server)));
    label(pen, Point { x: f32::midpoint(SERVER.0, SLOT.0), y }, view.notation().node(server), Ink::CardName);
    let slots = (setup.first_slot().unwrap_or(1)..).take(SLOTS_SHOWN as usize);
    for (column, slot) in slots.enumerate() {
        let centre = Point { x: SLOT.0 + SLOT.1 * (count(column) + 0.5), y };
        let cell = Shape::Rect(Rect::around(centre, SLOT.1 - 2.0, CELL_HEIGHT), 3.0);
        let Some(entry) = view.world.node(server).log_entry(setup, server, slot) else {
            pen.add(cell, Ink::Card(None));
            continue;
        };
        pen.add(cell, Ink::Value(value_slot(view.world, &entry.command)));
        label(pen, centre, Font::STAGE_BOLD.truncated(entry.command.as_str(), SLOT.1 - 4.0), Ink::ValueText);
    }
    let log_end = SLOT.0 + SLOT.1 * count(SLOTS_SHOWN as usize);
    arrow(pen, Point { x: log_end + 2.0, y }, Point { x: MACHINE.0 - 1.0, y });
    let machine = Point { x: MACHINE.0 + MACHINE.1 / 2.0, y };
    pen.add(Shape::Rect(Rect::around(machine, MACHINE.1, CELL_HEIGHT), CELL_HEIGHT / 2.0), Ink::Card(None));
    label(pen, machine, Font::STAGE_BOLD.truncated(&state(view, server), MACHINE.1 - 8.0), Ink::CardName);
}

/// A server's state, such as a balance, or else the commands that it has executed.
fn state(view: &View<'_>, server: NodeId) -> String {
    let Some(executed) = view.world.node(server).executed() else { return String::new() };
    let commands = || executed.values().iter().map(|command| command.as_str()).collect::<Vec<_>>().join(", ");
    let state = view.setup().cluster().application_state(executed).unwrap_or_else(commands);
    if state.is_empty() { "–".to_owned() } else { state }
}

fn label(pen: &mut Pen, centre: Point, text: String, ink: Ink) {
    pen.text(Point { y: centre.y + 4.5, ..centre }, Anchor::Middle, text, ink);
}

fn arrow(pen: &mut Pen, from: Point, tip: Point) {
    const HEAD: f32 = 7.0;
    let (run, rise) = (tip.x - from.x, tip.y - from.y);
    let length = (run * run + rise * rise).sqrt();
    let base = tip.towards(from, HEAD / length);
    let (dx, dy) = ((tip.y - base.y) / 2.0, (base.x - tip.x) / 2.0);
    let head = vec![tip, Point { x: base.x + dx, y: base.y + dy }, Point { x: base.x - dx, y: base.y - dy }];
    pen.add(Shape::Line(from, base), Ink::Lane);
    pen.add(Shape::Polygon(head), Ink::Head(MessageKind::Request));
}
