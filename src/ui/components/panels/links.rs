//! The inspector's controls for cutting links and partitioning the network.

use crate::ui::components::common::moves::Move;
use crate::ui::components::common::words::{leaf, localized};
use crate::ui::store::use_language;
use protocol::{Map, NodeId, NodeSet, Role};
use scene::{View, event_words};
use sim::Event;
use text::say;
use yew::prelude::*;

/// The links and nodes of a cluster.
#[derive(Clone, PartialEq)]
pub struct LinkList {
    /// For each link: a label, the event that cuts or heals it, and whether it is cut.
    pub links: Vec<(String, Event, bool)>,
    /// The nodes that can be partitioned.
    pub nodes: Vec<Member>,
}

#[derive(Clone, PartialEq)]
pub struct Member {
    id: NodeId,
    name: String,
    /// Whether the node may stay outside all groups, as a client may.
    is_optional: bool,
}

const GROUPS: u8 = 3;

impl Member {
    /// The selected group, if any.
    fn group(&self, choices: &Choices) -> Option<u8> {
        choices.get(&self.id).copied().unwrap_or((!self.is_optional).then_some(0))
    }
}

/// The groups that the user has selected.
type Choices = Map<NodeId, Option<u8>>;

/// Collects the links and nodes of a view.
pub fn link_list(view: &View<'_>) -> LinkList {
    let link = |link| {
        let is_cut = view.world.cuts().contains(&link);
        let event = if is_cut { Event::Mend(link) } else { Event::Cut(link) };
        (event_words(view.world, view.terms, &event), event, is_cut)
    };
    let notation = view.notation();
    let member =
        |id| Member { id, name: notation.node(id), is_optional: view.setup().role(id) == Role::Client };
    LinkList {
        links: view.setup().links().into_iter().map(link).collect(),
        nodes: view.setup().nodes().map(member).collect(),
    }
}

#[derive(PartialEq, Properties)]
pub struct LinksProps {
    pub list: LinkList,
}

/// A collapsible list of links and nodes. Each node's partition group is local state until the user applies the
/// partition.
#[component]
pub fn Links(props: &LinksProps) -> Html {
    use_language();
    let groups = use_state(Choices::default);
    let cut = props.list.links.iter().filter(|(_, _, is_cut)| *is_cut).count();
    let summary = if cut == 0 {
        say("links-title", &[])
    } else {
        say("links-cut", &[("count", cut.to_string().into())])
    };
    html! {
        <details class="links">
            { leaf("summary", "", summary) }
            { leaf("p", "quiet", localized("links-hint")) }
            <table class="groups">
                { leaf("caption", "visually-hidden", localized("links-groups")) }
                for node in &props.list.nodes {
                    <tr>
                        <th scope="row">{ &node.name }</th>
                        for group in (0..GROUPS).map(Some).chain(node.is_optional.then_some(None)) {
                            <td><label><input type="radio" name={format!("group-{}", node.id.0)} checked={node.group(&groups) == group}
                                onchange={choose(&groups, node.id, group)} />
                                { group.map_or_else(|| localized("links-every-group"), |group| (group + 1).into()) }</label></td>
                        }
                    </tr>
                }
            </table>
            <p class="actions">
                <Move class="line small" event={partition(&props.list.nodes, &groups)}>{ localized("links-split") }</Move>
                <Move class="line small" disabled={cut == 0} event={Event::Heal}>{ localized("event-heal") }</Move>
            </p>
            <ul class="link-list">
                for (label, event, _) in &props.list.links {
                    <li><Move class="small plain" event={event.clone()}>{ label }</Move></li>
                }
            </ul>
        </details>
    }
}

fn choose(choices: &UseStateHandle<Choices>, node: NodeId, group: Option<u8>) -> Callback<web_sys::Event> {
    let choices = choices.clone();
    Callback::from(move |_| {
        let mut next = (*choices).clone();
        next.insert(node, group);
        choices.set(next);
    })
}

fn partition(nodes: &[Member], choices: &Choices) -> Event {
    let members =
        |group| nodes.iter().filter(|node| node.group(choices) == Some(group)).map(|node| node.id).collect();
    Event::Partition((0..GROUPS).map(members).filter(|group: &NodeSet| !group.is_empty()).collect())
}
