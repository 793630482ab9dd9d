//! An accessible table view of the stage, with the same nodes, messages and actions as the picture.

use crate::narration::describe_message;
use crate::node_view::hearsay;
use crate::offers::{Offer, Target, offers};
use crate::panels::node_panel;
use crate::{FieldRow, View};
use protocol::{MessageKind, NodeId, Role};
use sim::MsgId;
use text::say;

/// The stage as a table.
#[derive(Clone, Debug, PartialEq)]
pub struct Table {
    /// The nodes, grouped by role.
    pub groups: Vec<NodeGroup>,
    /// The messages in flight, oldest first.
    pub messages: Vec<MessageLine>,
    /// The number of in-flight messages omitted from `messages`.
    pub hidden: usize,
    /// No node can see the messages in flight.
    pub has_network: bool,
}

/// Nodes with the same role and the same fields.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeGroup {
    /// The role that the nodes share.
    pub role: Role,
    /// The group's title.
    pub title: String,
    /// The field names, in the deck's terms.
    pub fields: Vec<String>,
    /// One row per node.
    pub nodes: Vec<NodeLine>,
}

/// A node's row.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeLine {
    /// The node's ID.
    pub node: NodeId,
    /// The node's display name.
    pub name: String,
    /// Whether the node is down.
    pub is_down: bool,
    /// Each field's value, and whether the last step changed it.
    pub cells: Vec<(String, bool)>,
    /// The actions available on the node.
    pub offers: Vec<Offer>,
}

/// The row for an in-flight message.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageLine {
    /// The message's ID.
    pub id: MsgId,
    /// The message's kind.
    pub kind: MessageKind,
    /// The message's label.
    pub label: String,
    /// The sender's name.
    pub from: String,
    /// The receiver's name.
    pub to: String,
    /// Whether the message is held.
    pub is_held: bool,
    /// Whether the message is a duplicate.
    pub is_copy: bool,
    /// A full description, which lets screen reader users tell this row's buttons from the others.
    pub description: String,
    /// The actions available on the message.
    pub offers: Vec<Offer>,
}

/// The maximum number of messages to list, since each row has four buttons. The rest are only counted.
const MESSAGES_MAX: usize = 60;

/// Builds the table form of the stage for a view.
pub fn table(view: &View<'_>) -> Table {
    let mut groups: Vec<NodeGroup> = Vec::new();
    for node in view.shown() {
        let role = view.setup().role(node);
        let panel = node_panel(view, node);
        let (fields, cells): (Vec<String>, Vec<_>) = if view.world.hides(node) {
            (vec![say("view-heard", &[])], vec![(hearsay(view, node), false)])
        } else {
            panel.fields.into_iter().map(named).unzip()
        };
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
            let title = text::plural_role(role);
            groups.push(NodeGroup { role, title, fields, nodes: vec![line] });
        }
    }
    let in_flight = || view.world.in_flight().iter().filter(|packet| view.shows(packet.from, packet.to));
    let messages: Vec<MessageLine> =
        in_flight().take(MESSAGES_MAX).map(|packet| line(view, packet)).collect();
    let hidden = in_flight().count() - messages.len();
    Table { groups, messages, hidden, has_network: view.world.observer().is_none() }
}

fn named(field: FieldRow) -> (String, (String, bool)) {
    (field.label, (field.value, field.is_changed))
}

fn line(view: &View<'_>, packet: &sim::Packet) -> MessageLine {
    let notation = view.notation();
    MessageLine {
        id: packet.id,
        kind: packet.message.kind(),
        label: notation.describe(&packet.message),
        from: notation.node(packet.from),
        to: notation.node(packet.to),
        is_held: packet.is_held,
        is_copy: packet.copy_of.is_some(),
        description: describe_message(&notation, packet),
        offers: offers(view, Target::Message(packet.id)),
    }
}
