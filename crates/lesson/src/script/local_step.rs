//! Finds the step that a line such as `S1 proposes x` means, or the condition that keeps the node from taking it.

use super::pattern;
use protocol::{Act, NodeId, Role, Timer};
use sim::{Event, World};
use text::{Notation, say};

/// A kind of local step that applies to one of a node's requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About {
    /// Proposes the request.
    Propose,
    /// Resends the request as a new leader.
    Resend,
    /// Executes the request.
    Execute,
    /// Replies to the request.
    Reply,
}

impl About {
    const VERBS: [&'static str; 4] = ["proposes", "resends", "executes", "replies"];

    pub(crate) fn named(verb: &str) -> Option<Self> {
        let about = [About::Propose, About::Resend, About::Execute, About::Reply];
        About::VERBS.iter().position(|other| *other == verb).map(|index| about[index])
    }

    /// A step of this kind.
    pub(crate) fn act(self) -> Act {
        match self {
            About::Propose => Act::Propose { place: 0 },
            About::Resend => Act::Resend { place: 0 },
            About::Execute => Act::Execute { place: 0 },
            About::Reply => Act::Reply { place: 0 },
        }
    }

    fn matches_act(self, act: Act) -> bool {
        std::mem::discriminant(&self.act()) == std::mem::discriminant(&act)
    }
}

/// Finds the step of a kind that a node can take for a request.
pub(super) fn find(
    notation: &Notation<'_>,
    world: &World,
    node: NodeId,
    about: About,
    request: &str,
) -> Result<Event, String> {
    let cluster = world.setup().cluster();
    let adopts = about == About::Propose && cluster.proposes_adopted_commands();
    let is_of_kind = |act: &Act| about.matches_act(*act) || adopts && About::Resend.matches_act(*act);
    let acts: Vec<Act> = world.acts(node).into_iter().filter(is_of_kind).collect();
    let text = |act| request_text(world, node, act);
    // A generated command such as `A` can also be named by its operation.
    let operation = |act| {
        let command = world.node(node).act_value(world.setup(), node, act)?;
        cluster.written_operation(&command).map(str::to_owned)
    };
    let mut args = vec![("node", notation.setup.name(node).into()), ("request", request.into())];
    match named(&acts, text).chain(named(&acts, operation)).find(|(_, name)| name == request) {
        Some((act, _)) => Ok(Event::Act(node, act)),
        None if world.is_down(node) => Err(say("refused-node-is-down", &[])),
        None if acts.is_empty() => Err(say(failed_condition(world, node, about, request), &args)),
        None => {
            let names: Vec<String> = named(&acts, text).map(|(_, name)| name).collect();
            args.push(("values", names.join(", ").into()));
            Err(say("lesson-no-such-step", &args))
        }
    }
}

/// Returns the key of the error message for a node that has no enabled step of a kind.
fn failed_condition(world: &World, node: NodeId, about: About, request: &str) -> &'static str {
    let setup = world.setup();
    let state = world.node(node);
    let is_pending = state.server().is_some_and(|server| {
        let mut pending = server.pending.iter().map(|pending| &pending.value);
        pending.any(|value| {
            value.as_str() == request || world.setup().cluster().written_operation(value) == Some(request)
        })
    });
    match about {
        _ if !setup.has_act(node, about.act()) => "unmet-protocol",
        About::Propose if !state.leads() && setup.role(node) != Role::Replica => {
            if setup.has_act(node, Act::Prepare { round: 0 }) {
                "unmet-leader"
            } else if setup.has_timer(node, Timer::Detector) {
                "unmet-detector"
            } else {
                "unmet-fixed-leader"
            }
        }
        About::Propose if world.acts(node).into_iter().any(|act| About::Resend.matches_act(act)) => {
            "unmet-recovery"
        }
        About::Propose if is_pending => "unmet-turn",
        About::Propose => "unmet-pending",
        About::Resend => "unmet-resend",
        About::Execute => "unmet-execute",
        About::Reply => "unmet-reply",
    }
}

/// Names the request of a local step.
pub(super) fn request_name(world: &World, node: NodeId, act: Act) -> Option<String> {
    let text = |act| request_text(world, node, act);
    let offered = named(&world.acts(node), text).find(|(other, _)| *other == act);
    offered.map(|(_, name)| name).or_else(|| text(act))
}

fn request_text(world: &World, node: NodeId, act: Act) -> Option<String> {
    Some(world.node(node).act_value(world.setup(), node, act)?.to_string())
}

/// Names each step by its text. Of several steps of a kind with the same text, the later ones get an ordinal.
fn named(acts: &[Act], text_of: impl Fn(Act) -> Option<String>) -> impl Iterator<Item = (Act, String)> {
    let mut seen = Vec::new();
    acts.iter().filter_map(move |&act| {
        let text = text_of(act)?;
        let likeness = (std::mem::discriminant(&act), text.clone());
        let earlier = seen.iter().filter(|other| **other == likeness).count();
        seen.push(likeness);
        let name =
            if earlier == 0 { text } else { format!("{} {text}", pattern::format_ordinal(earlier + 1)) };
        Some((act, name))
    })
}
