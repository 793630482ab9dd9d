//! Protocol-independent queries and input handling for a node.

use super::{
    Act, Actor, Ballot, Bug, Context, Field, Message, Node, NodeId, NodeSet, Observation, Out, Phase,
    Proposal, Rule, Sequence, Setup, Standing, Timer, TimerChange, Value, ladder,
};

/// An input to a node.
#[derive(Clone, Debug)]
pub enum Input<'a> {
    /// A local action.
    Act(Act),
    /// A request to propose a value.
    Request(Value),
    /// A message and its sender.
    Message(NodeId, &'a Message),
    /// An expired timer.
    Timer(Timer),
    /// A crash.
    Crash,
    /// The initial start, or a restart after a crash.
    Start,
}

/// The effects of a handler, in protocol-independent types.
#[derive(Debug)]
pub struct Effects {
    /// Messages to send, one entry per receiver, in order.
    pub sends: Vec<(NodeId, Message)>,
    /// Timers set or cancelled, in order.
    pub timers: Vec<TimerChange>,
    /// Observations for the property checker.
    pub observations: Vec<Observation>,
    /// The number of synchronous writes to stable storage.
    pub writes: u32,
}

/// Where a handler's rules go.
pub struct Trace<'a> {
    pub rules: &'a mut Vec<(NodeId, Rule)>,
    /// `None` in a search, which needs no report.
    pub bugs: Option<&'a mut Vec<Bug>>,
}

impl Node {
    /// The node's enabled local actions.
    pub fn acts(&self, setup: &Setup, me: NodeId) -> Vec<Act> {
        with_context!(self, setup, me, |node, context| node.acts(context))
    }

    /// Whether the node's state allows this local action.
    pub fn allows(&self, setup: &Setup, me: NodeId, act: Act) -> bool {
        // A server that has granted a lease does not stand until the grant ends.
        let is_barred = matches!(act, Act::Prepare { .. }) && self.grant().is_some();
        !is_barred && with_context!(self, setup, me, |node, context| node.allows(context, act))
    }

    /// The action that eager mode takes immediately, if any.
    pub fn eager_act(&self, setup: &Setup, me: NodeId) -> Option<Act> {
        with_context!(self, setup, me, |node, context| node.eager_act(context))
    }

    /// The action that the node would take unprompted, if any: a follow-up action or its first prepare.
    pub fn next_action(&self, setup: &Setup, me: NodeId) -> Option<Act> {
        // This runs for every event, so avoid listing all actions when only one is a candidate.
        with_context!(self, setup, me, |node, context| match node.phase() {
            Phase::Idle => node.acts(context).first().copied(),
            _ => node.eager_act(context),
        })
    }

    /// Whether the node's failure detector would be right to fire, given the reachable nodes and the current leaders.
    pub fn suspects(&self, setup: &Setup, me: NodeId, reachable: NodeSet, leaders: NodeSet) -> bool {
        with_context!(self, setup, me, |node, context| node.suspects(context, reachable, leaders))
    }

    /// Whether the node may be asked to propose a value.
    pub fn takes_requests(&self) -> bool {
        with_node!(self, |node| node.takes_requests())
    }

    /// Whether a request for this value would add a second command with the same text.
    pub fn would_repeat(&self, setup: &Setup, value: &Value) -> bool {
        match (self, setup) {
            (Node::Pmmc(super::pmmc::Node::Replica(replica)), Setup::Pmmc(config)) => {
                replica.has_been_given(config, value)
            }
            _ => false,
        }
    }

    /// The request that a client is waiting for, if that keeps it from taking another.
    pub fn blocking_request(&self) -> Option<&Value> {
        with_node!(self, |node| node.blocking_request())
    }

    /// The request that a client has sent, if it has no answer yet.
    pub fn unanswered_request(&self) -> Option<&Value> {
        with_node!(self, |node| Actor::unanswered_request(node))
    }

    /// The value that a learner knows to be chosen.
    pub fn learned(&self) -> Option<&Value> {
        with_node!(self, |node| Actor::learned(node))
    }

    /// The nodes that vote on a slot, as far as this node's log tells; `None` if it does not track the members.
    pub fn voters_in(&self, setup: &Setup, me: NodeId, slot: u32) -> Option<NodeSet> {
        with_context!(self, setup, me, |node, context| node.voters_in(context, slot))
    }

    /// Whether this node's heartbeat would tell another node about its ballot or log; `None` if it carries neither.
    pub fn heartbeat_informs(&self, setup: &Setup, me: NodeId, id: NodeId, other: &Node) -> Option<bool> {
        with_context!(self, setup, me, |node, context| node.heartbeat_informs(context, id, other))
    }

    /// The phase of the node's current proposal; idle if it has none.
    pub fn phase(&self) -> Phase {
        with_node!(self, |node| node.phase())
    }

    /// The ballot of the node's last prepare, if any.
    pub fn last_ballot(&self, me: NodeId) -> Option<Ballot> {
        with_node!(self, |node| node.last_round()).map(|round| Ballot { round, proposer: me })
    }

    /// The highest ballot that the node promised, if any.
    pub fn promised(&self) -> Option<Ballot> {
        with_node!(self, |node| node.promised())
    }

    /// The proposal that the node accepted last, if any.
    pub fn accepted(&self) -> Option<&Proposal> {
        with_node!(self, |node| node.accepted())
    }

    /// The proposal that the node accepted last for a slot of a log, if it is still stored.
    pub fn accepted_in(&self, slot: u32) -> Option<Proposal> {
        with_node!(self, |node| node.accepted_in(slot))
    }

    /// Whether the node considers itself leader.
    pub fn leads(&self) -> bool {
        with_node!(self, |node| node.leads())
    }

    /// The commands that the node has executed, in order; `None` if it runs no state machine.
    pub fn executed(&self) -> Option<&Sequence> {
        with_node!(self, |node| node.executed())
    }

    /// The request that a local action applies to, if the action selects one of several.
    pub fn act_value(&self, setup: &Setup, me: NodeId, act: Act) -> Option<Value> {
        with_context!(self, setup, me, |node, context| node.act_value(context, act))
    }

    /// The node as one that runs a student's code, if it is one.
    pub fn script(&self) -> Option<&super::script::Node> {
        if let Node::Script(node) = self { Some(node) } else { None }
    }

    /// The node as a server on the ladder, if it is one.
    pub fn server(&self) -> Option<&ladder::Server> {
        self.ladder()?.server()
    }

    /// The node's options for reaching a commit decision; `None` if it has decided or the protocol has no commit.
    pub fn standing(&self, setup: &Setup, me: NodeId) -> Option<Standing> {
        with_context!(self, setup, me, |node, context| node.standing(context))
    }

    /// Whether this value is a valid request for the node.
    pub fn understands(&self, value: &Value) -> bool {
        with_node!(self, |node| node.understands(value))
    }

    /// The node's state as named fields.
    pub fn fields(&self, setup: &Setup, me: NodeId) -> Vec<Field> {
        with_context!(self, setup, me, |node, context| node.fields(context))
    }

    /// Handles one input, appends the applied rules in order and returns the other effects.
    pub fn handle(
        &mut self,
        setup: &Setup,
        me: NodeId,
        input: Input<'_>,
        rules: &mut Vec<(NodeId, Rule)>,
    ) -> Effects {
        self.handle_reporting(setup, me, input, Trace { rules, bugs: None })
    }

    /// Like [`Node::handle`], but can also collect the deliberate bugs that take effect.
    pub fn handle_reporting(
        &mut self,
        setup: &Setup,
        me: NodeId,
        input: Input<'_>,
        trace: Trace<'_>,
    ) -> Effects {
        if let Setup::Ladder(config) = setup
            && config.has_extended_messages()
        {
            return effects(me, self.handle_extended(Context { config, me }, input), trace);
        }
        with_context!(self, setup, me, |node, context| drive(node, context, input, trace))
    }
}

/// Handles one input and converts the effects to protocol-independent types.
fn drive<R: Actor>(
    node: &mut R,
    context: Context<'_, R::Config>,
    input: Input<'_>,
    mut trace: Trace<'_>,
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
        Input::Crash => {
            if let Some(bugs) = &mut trace.bugs {
                bugs.extend(node.bugs_in_crash(context));
            }
            node.on_crash(context);
        }
        Input::Start => node.on_start(context, &mut out),
    }
    effects(context.me, out, trace)
}

fn effects(me: NodeId, out: Out<impl Into<Message>, impl Into<Rule>>, trace: Trace<'_>) -> Effects {
    if let Some(bugs) = trace.bugs {
        bugs.extend(out.bugs);
    }
    trace.rules.extend(out.rules.into_iter().map(|rule| (me, rule.into())));
    Effects {
        sends: out.sends.into_iter().map(|(to, message)| (to, message.into())).collect(),
        timers: out.timers,
        observations: out.observations,
        writes: out.writes,
    }
}
