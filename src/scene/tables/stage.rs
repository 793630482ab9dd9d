//! An accessible table view of the stage, with the same nodes, messages and actions as the picture.

use crate::protocol::{MessageKind, NodeId, Role};
use crate::scene::controls::offers::{Offer, Target, offers};
use crate::scene::narration::message_spoken;
use crate::scene::panels::node_panel;
use crate::scene::{FieldRow, View};
use crate::sim::MsgId;
use crate::text::say;

/// The stage as a table.
#[derive(Clone, Debug, PartialEq)]
pub struct Table {
    /// The nodes, those of one role together.
    pub groups: Vec<NodeGroup>,
    /// The messages in flight, the oldest first.
    pub messages: Vec<MessageLine>,
    /// How many more are in flight than are listed.
    pub hidden: usize,
}

/// Nodes of one role: they have the same fields.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeGroup {
    /// The role.
    pub role: Role,
    /// What they are called together.
    pub title: String,
    /// The names of their fields, in the deck's terms.
    pub fields: Vec<String>,
    /// The nodes.
    pub nodes: Vec<NodeLine>,
}

/// A node.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeLine {
    /// The node.
    pub node: NodeId,
    /// Its name.
    pub name: String,
    /// Whether it is down.
    pub is_down: bool,
    /// What its fields hold, and whether the last step changed that.
    pub cells: Vec<(String, bool)>,
    /// What can be done with it.
    pub offers: Vec<Offer>,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageLine {
    /// The message.
    pub id: MsgId,
    /// Its kind.
    pub kind: MessageKind,
    /// What it says.
    pub label: String,
    /// From whom.
    pub from: String,
    /// To whom.
    pub to: String,
    /// Whether it is held back.
    pub is_held: bool,
    /// Whether it was made by duplication.
    pub is_copy: bool,
    /// Everything in one sentence, to tell its buttons from those of others.
    pub spoken: String,
    /// What can be done with it.
    pub offers: Vec<Offer>,
}

/// More messages than this are counted, not listed: each line has four buttons.
const MESSAGES_MAX: usize = 60;

/// The stage of a view as a table.
pub fn table(view: &View<'_>) -> Table {
    let mut groups: Vec<NodeGroup> = Vec::new();
    for node in view.shown() {
        let role = view.setup().role(node);
        let panel = node_panel(view, node);
        let (fields, cells): (Vec<String>, Vec<_>) = panel.fields.into_iter().map(named).unzip();
        let line = NodeLine {
            node,
            name: view.notation().node(node),
            is_down: panel.is_down,
            cells,
            offers: offers(view, Target::Node(node)),
        };
        if let Some(group) = groups.iter_mut().find(|group| group.role == role && group.fields == fields) {
            group.nodes.push(line);
        } else {
            let title = say(&format!("role-{}", role.plural()), &[]);
            groups.push(NodeGroup { role, title, fields, nodes: vec![line] });
        }
    }
    let in_flight = || view.world.in_flight().iter().filter(|packet| view.shows(packet.from, packet.to));
    let messages: Vec<MessageLine> =
        in_flight().take(MESSAGES_MAX).map(|packet| line(view, packet)).collect();
    let hidden = in_flight().count() - messages.len();
    Table { groups, messages, hidden }
}

fn named(field: FieldRow) -> (String, (String, bool)) {
    (field.label, (field.value, field.is_changed))
}

fn line(view: &View<'_>, packet: &crate::sim::Packet) -> MessageLine {
    let notation = view.notation();
    MessageLine {
        id: packet.id,
        kind: packet.message.kind(),
        label: notation.message(&packet.message),
        from: notation.node(packet.from),
        to: notation.node(packet.to),
        is_held: packet.is_held,
        is_copy: packet.copy_of.is_some(),
        spoken: message_spoken(&notation, packet),
        offers: offers(view, Target::Message(packet.id)),
    }
}
