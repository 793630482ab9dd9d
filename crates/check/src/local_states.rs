//! The states that each node can still reach, taken one node at a time.
//!
//! Every message that could ever be sent counts as deliverable at any time, and any number of times. That admits more than
//! real runs do, so a state that is missing here is certainly unreachable. It also avoids all interleavings, which makes it
//! quick enough to run after every move of a task.

use protocol::{
    Act, Input, Message, MessageKind, Node, NodeId, NodeSet, Role, Set, Timer, TimerChange, Value,
};
use sim::{Event, Restrictions, World};

/// The number of handler calls after which the analysis gives up.
const CALLS_MAX: usize = 1_500;

pub struct LocalStates {
    states: Vec<LocalState>,
    /// Each message with its sender and receiver.
    messages: Vec<(NodeId, NodeId, Message)>,
    rules: Set<(NodeId, &'static str)>,
    calls: usize,
}

#[derive(Clone, PartialEq)]
struct LocalState {
    id: NodeId,
    is_down: bool,
    timers: Set<Timer>,
    node: Node,
}

impl LocalStates {
    /// Returns `None` if there are too many, as there are whenever a node may start a new ballot or request.
    pub fn reachable(world: &World, restrictions: &Restrictions) -> Option<Self> {
        let initial = |id| LocalState {
            id,
            is_down: world.is_down(id),
            timers: world.timers_of(id).into_iter().collect(),
            node: world.node(id).clone(),
        };
        let mut all = LocalStates {
            states: world.setup().nodes().map(initial).collect(),
            messages: world
                .in_flight()
                .iter()
                .map(|packet| (packet.from, packet.to, packet.message.clone()))
                .collect(),
            rules: Set::default(),
            calls: 0,
        };
        // Each of the first `states` states has received each of the first `messages` messages.
        let mut states = 0;
        let mut messages = 0;
        loop {
            if messages < all.messages.len() {
                (0..states).try_for_each(|state| all.deliver(world, state, messages))?;
                messages += 1;
            } else if states < all.states.len() {
                for input in all.states[states].local_inputs(world, restrictions)? {
                    all.take(world, states, input)?;
                }
                (0..messages).try_for_each(|message| all.deliver(world, states, message))?;
                states += 1;
            } else {
                return Some(all);
            }
        }
    }

    pub fn of(&self, node: NodeId) -> impl Iterator<Item = &Node> {
        self.states.iter().filter(move |state| state.id == node).map(|state| &state.node)
    }

    pub fn may_apply(&self, node: NodeId, rule: &str) -> bool {
        self.rules.iter().any(|&(id, key)| id == node && key == rule)
    }

    /// Whether enough nodes have voted for a command in a slot, or may yet.
    pub fn may_choose(&self, world: &World, slot: u32, is_command: impl Fn(&Value) -> bool) -> bool {
        let votes = world.ledger().slots.page(slot).into_iter().flat_map(|page| &page.votes);
        let past = votes.filter(|(vote, _)| is_command(&vote.value)).flat_map(|(_, voters)| voters.iter());
        let holds =
            |state: &&LocalState| state.node.accepted_in(slot).is_some_and(|vote| is_command(&vote.value));
        let nodes: NodeSet = self.states.iter().filter(holds).map(|state| state.id).chain(past).collect();
        world.setup().quorums().is_none_or(|quorums| nodes.len() >= quorums.accept)
    }

    fn deliver(&mut self, world: &World, state: usize, message: usize) -> Option<()> {
        let (from, to, ref message) = self.messages[message];
        if self.states[state].id != to || self.states[state].is_down {
            return Some(());
        }
        self.take(world, state, Input::Message(from, &message.clone()))
    }

    /// Adds the state and the messages that an input leads to. Returns `None` to give up.
    fn take(&mut self, world: &World, state: usize, input: Input<'_>) -> Option<()> {
        let mut next = self.states[state].clone();
        next.is_down = matches!(input, Input::Crash);
        let mut rules = Vec::new();
        // A timer that has fired stays in the set, which only admits more.
        let effects = next.node.handle(world.setup(), next.id, input, &mut rules);
        for (id, rule) in rules {
            self.rules.insert((id, rule.key()));
        }
        for change in effects.timers {
            match change {
                TimerChange::Set(timer) => {
                    next.timers.insert(timer);
                }
                TimerChange::Cancel(timer) => {
                    next.timers.remove(&timer);
                }
            }
        }
        if next.is_down {
            next.timers = Set::default();
        }
        let starts_ballot = effects.sends.iter().any(|(_, message)| message.kind() == MessageKind::Prepare);
        for (to, message) in effects.sends {
            push_if_new(&mut self.messages, (next.id, to, message));
        }
        push_if_new(&mut self.states, next);
        self.calls += 1;
        (!starts_ballot && self.calls < CALLS_MAX).then_some(())
    }
}

fn push_if_new<T: PartialEq>(list: &mut Vec<T>, item: T) {
    if !list.contains(&item) {
        list.push(item);
    }
}

impl LocalState {
    /// Returns the allowed inputs other than messages, or `None` if the user may start a ballot or request here.
    fn local_inputs(&self, world: &World, restrictions: &Restrictions) -> Option<Vec<Input<'static>>> {
        let LocalState { id, ref node, .. } = *self;
        let setup = world.setup();
        let allows = |event: Event| !restrictions.forbid(&event);
        if self.is_down {
            return Some(allows(Event::Restart(id)).then_some(Input::Start).into_iter().collect());
        }
        let start = if setup.role(id) == Role::Client { Act::Ask } else { Act::Prepare { round: 1 } };
        if setup.has_act(id, start) && allows(Event::Act(id, start)) {
            return None;
        }
        let on_request =
            [Act::SendAccept, Act::SendSuccess].into_iter().filter(|&act| node.allows(setup, id, act));
        let acts =
            node.acts(setup, id).into_iter().chain(on_request).filter(|&act| allows(Event::Act(id, act)));
        let timers = self.timers.iter().copied().filter(|&timer| allows(Event::Fire(id, timer)));
        let crash = allows(Event::Crash(id)).then_some(Input::Crash);
        Some(acts.map(Input::Act).chain(timers.map(Input::Timer)).chain(crash).collect())
    }
}
