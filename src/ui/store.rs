//! Holds the application state in Yew and lets components dispatch to the reducer.

pub use super::dispatch::Dispatch;

use app::{AppState, Request, Session};
use scene::{Target, View};
use sim::MsgId;
use std::ops::Deref;
use std::rc::Rc;
use yew::prelude::*;

/// A snapshot of the application state. Snapshots compare by identity, so they are cheap as props.
#[derive(Clone)]
pub struct Store(pub Rc<AppState>);

impl PartialEq for Store {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Deref for Store {
    type Target = AppState;

    fn deref(&self) -> &AppState {
        &self.0
    }
}

/// The open run, without the rest of the state.
#[derive(Clone, PartialEq)]
pub struct OpenRun(Store);

impl OpenRun {
    /// Returns `None` on a page without a run.
    pub fn of(state: &Store) -> Option<Self> {
        state.session().map(|_| OpenRun(state.clone()))
    }

    pub fn session(&self) -> &Session {
        self.0.session().expect("`of` has checked for a run")
    }

    pub fn view(&self) -> View<'_> {
        self.0.view().expect("`of` has checked for a run")
    }

    pub fn describe_step(&self) -> String {
        self.0.describe_step()
    }
}

/// The props of a component that shows only the open run.
#[derive(PartialEq, Properties)]
pub struct OpenRunProps {
    pub run: OpenRun,
}

/// The props of a page or region, which selects the props of the components in it.
#[derive(PartialEq, Properties)]
pub struct StateProps {
    pub state: Store,
}

#[hook]
pub fn use_dispatch() -> Dispatch {
    use_context::<Dispatch>().expect("the page provides the dispatcher")
}

/// The tag of the page's language, as a context.
#[derive(Clone, PartialEq)]
pub struct Language(pub &'static str);

/// Renders the component again when the language changes, even if its props do not.
#[hook]
pub fn use_language() {
    use_context::<Language>();
}

/// Returns a callback that dispatches this request.
pub fn send<E>(dispatch: &Dispatch, request: impl Into<Request>) -> Callback<E> {
    let dispatch = dispatch.clone();
    let request = request.into();
    Callback::from(move |_| dispatch.dispatch(request.clone()))
}

/// Formats a target as an attribute value, such as `m12`, `n3` or `l0-4`.
pub fn target_attribute(target: Target) -> AttrValue {
    let text = match target {
        Target::Message(id) => format!("m{}", id.0),
        Target::Node(node) => format!("n{}", node.0),
        Target::Link(link) => format!("l{}-{}", link.low.0, link.high.0),
    };
    text.into()
}

/// Formats the messages of a shared label as an attribute value. A single message needs none.
pub fn messages_attribute(messages: &[MsgId]) -> Option<String> {
    let ids: Vec<String> = messages.iter().map(|id| id.0.to_string()).collect();
    (ids.len() > 1).then(|| ids.join(" "))
}

/// Parses the output of [`messages_attribute`].
pub fn parse_messages(attribute: &str) -> Vec<MsgId> {
    attribute.split(' ').filter_map(|id| id.parse().ok()).map(MsgId).collect()
}

/// Formats a palette index as an attribute value.
pub fn slot_attribute(slot: usize) -> AttrValue {
    slot.to_string().into()
}

/// Parses the output of [`target_attribute`].
pub fn parse_target(attribute: &str) -> Option<Target> {
    use protocol::{Link, NodeId};
    let (kind, rest) = attribute.split_at_checked(1)?;
    match kind {
        "m" => rest.parse().ok().map(|id| Target::Message(MsgId(id))),
        "n" => rest.parse().ok().map(|id| Target::Node(NodeId(id))),
        "l" => {
            let (low, high) = rest.split_once('-')?;
            Some(Target::Link(Link { low: NodeId(low.parse().ok()?), high: NodeId(high.parse().ok()?) }))
        }
        _ => None,
    }
}
