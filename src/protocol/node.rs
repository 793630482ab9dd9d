//! A node of whichever construction: what it is asked, and what happens to it.

use super::{
    Act, Actor, Ballot, Context, Field, Message, Node, NodeId, NodeSet, Observation, Out, Phase, Proposal,
    Rule, Sequence, Setup, Standing, Timer, TimerChange, Value, ladder,
};

/// What happens to one node.
#[derive(Clone, Debug)]
pub enum Input<'a> {
    /// It takes a step of its own.
    Act(Act),
    /// It is asked to propose a value.
    Request(Value),
    /// A message arrives from this node.
    Message(NodeId, &'a Message),
    /// One of its timers fires.
    Timer(Timer),
    /// It crashes.
    Crash,
    /// It starts, or starts again.
    Start,
}

/// What a handler did, for whichever construction.
#[derive(Debug)]
pub struct Effects {
    /// Messages to send, one entry per receiver, in order.
    pub sends: Vec<(NodeId, Message)>,
    /// Timers set or cancelled, in order.
    pub timers: Vec<TimerChange>,
    /// What the properties need to know of it.
    pub observations: Vec<Observation>,
    /// How often it had to wait for stable storage.
    pub writes: u32,
}

impl Node {
    /// What the node may do by itself now.
    pub fn acts(&self, setup: &Setup, me: NodeId) -> Vec<Act> {
        with_context!(self, setup, me, |node, context| node.acts(context))
    }

    /// Whether the node's state allows this step of its own.
    pub fn allows(&self, setup: &Setup, me: NodeId, act: Act) -> bool {
        with_context!(self, setup, me, |node, context| node.allows(context, act))
    }

    /// The step that eager mode takes at once, if there is one.
    pub fn eager_act(&self, setup: &Setup, me: NodeId) -> Option<Act> {
        with_context!(self, setup, me, |node, context| node.eager_act(context))
    }

    /// The step that the node takes of its own accord, if there is one: what its state calls for, or a first prepare.
    pub fn wish(&self, setup: &Setup, me: NodeId) -> Option<Act> {
        // Asked for every event of a run, so it does not list what a node may do when only one step is in question.
        with_context!(self, setup, me, |node, context| match node.phase() {
            Phase::Idle => node.acts(context).first().copied(),
            _ => node.eager_act(context),
        })
    }

    /// Whether a failure detector of the node would be right to speak, if it hears from these nodes and those lead.
    pub fn suspects(&self, setup: &Setup, me: NodeId, hears: NodeSet, leaders: NodeSet) -> bool {
        with_context!(self, setup, me, |node, context| node.suspects(context, hears, leaders))
    }

    /// Whether the node may be asked to propose a value.
    pub fn takes_requests(&self) -> bool {
        with_node!(self, |node| node.takes_requests())
    }

    /// How far the node is with a proposal; idle if it makes none.
    pub fn phase(&self) -> Phase {
        with_node!(self, |node| node.phase())
    }

    /// The last number that the node prepared with, if it ever did.
    pub fn last_ballot(&self, me: NodeId) -> Option<Ballot> {
        with_node!(self, |node| node.last_round()).map(|round| Ballot { round, proposer: me })
    }

    /// The highest number that the node promised, if it promises at all.
    pub fn promised(&self) -> Option<Ballot> {
        with_node!(self, |node| node.promised())
    }

    /// The proposal that the node accepted last, if it accepts at all.
    pub fn accepted(&self) -> Option<&Proposal> {
        with_node!(self, |node| node.accepted())
    }

    /// The proposal that the node accepted last for a slot of a log, if it still knows.
    pub fn accepted_in(&self, slot: u32) -> Option<Proposal> {
        with_node!(self, |node| node.accepted_in(slot))
    }

    /// Whether the node considers itself leader.
    pub fn leads(&self) -> bool {
        with_node!(self, |node| node.leads())
    }

    /// The commands that the node has executed, in the order in which it did, if it executes any.
    pub fn executed(&self) -> Option<&Sequence> {
        with_node!(self, |node| node.executed())
    }

    /// The request that a step of its own is about, if it is about one of several.
    pub fn act_value(&self, setup: &Setup, me: NodeId, act: Act) -> Option<Value> {
        match (self, setup) {
            (Node::Ladder(node), Setup::Ladder(config)) => node.act_value(Context { config, me }, act),
            (Node::Pmmc(node), Setup::Pmmc(config)) => node.act_value(Context { config, me }, act),
            (
                Node::Synod(_)
                | Node::Attempt(_)
                | Node::Commit(_)
                | Node::Election(_)
                | Node::Bank(_)
                | Node::Ladder(_)
                | Node::Pmmc(_),
                _,
            ) => None,
        }
    }

    /// The node as a server on the ladder, if it is one.
    pub fn server(&self) -> Option<&ladder::Server> {
        if let Node::Ladder(node) = self { node.server() } else { None }
    }

    /// Whether the node can take part in a decision by itself, or must hear of it; none if it has decided, or there is
    /// no such decision.
    pub fn standing(&self, setup: &Setup, me: NodeId) -> Option<Standing> {
        with_context!(self, setup, me, |node, context| node.standing(context))
    }

    /// Whether the node understands being asked for this value.
    pub fn understands(&self, value: &Value) -> bool {
        with_node!(self, |node| node.understands(value))
    }

    /// The node's state as named fields.
    pub fn fields(&self, setup: &Setup, me: NodeId) -> Vec<Field> {
        with_context!(self, setup, me, |node, context| node.fields(context))
    }

    /// Runs one input of the node, adds the rules that it applied, in order, and returns what else it did.
    pub fn handle(
        &mut self,
        setup: &Setup,
        me: NodeId,
        input: Input<'_>,
        rules: &mut Vec<(NodeId, Rule)>,
    ) -> Effects {
        with_context!(self, setup, me, |node, context| drive(node, context, input, rules))
    }
}

/// Runs one input of a node and puts what it did into the words of all constructions.
fn drive<R: Actor>(
    node: &mut R,
    context: Context<'_, R::Config>,
    input: Input<'_>,
    rules: &mut Vec<(NodeId, Rule)>,
) -> Effects
where
    for<'a> &'a R::Message: TryFrom<&'a Message>,
    Message: From<R::Message>,
    Rule: From<R::Rule>,
{
    let mut out = Out::default();
    match input {
        Input::Act(act) => node.on_act(context, act, &mut out),
        Input::Request(value) => node.on_request(context, value, &mut out),
        Input::Message(from, message) => {
            if let Ok(message) = message.try_into() {
                node.on_message(context, from, message, &mut out);
            }
        }
        Input::Timer(timer) => node.on_timer(context, timer, &mut out),
        Input::Crash => node.on_crash(context),
        Input::Start => node.on_start(context, &mut out),
    }
    rules.extend(out.rules.into_iter().map(|rule| (context.me, rule.into())));
    Effects {
        sends: out.sends.into_iter().map(|(to, message)| (to, message.into())).collect(),
        timers: out.timers,
        observations: out.observations,
        writes: out.writes,
    }
}
