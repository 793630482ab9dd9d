//! The trait that every protocol's nodes implement, and the effects that a handler can produce.

use super::log_entry::Entry;
use super::{Act, Ballot, Bug, Field, NodeId, NodeSet, Outcome, Phase, Proposal, Sequence, Timer, Value};

/// A node's immutable context.
#[derive(Debug)]
pub struct Context<'a, C> {
    /// The cluster and its options.
    pub config: &'a C,
    /// The node's own id.
    pub me: NodeId,
}

impl<C> Clone for Context<'_, C> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<C> Copy for Context<'_, C> {}

/// One node of a protocol: a pure, deterministic state machine.
///
/// Handlers only modify `self` and write to [`Out`]. They use no clock and no randomness.
pub trait Actor {
    /// The protocol's cluster configuration.
    type Config;
    /// The protocol's messages.
    type Message;
    /// The protocol's rules. A handler reports each rule that it applies.
    type Rule;

    /// The local actions that are enabled, in a fixed order.
    fn acts(&self, context: Context<'_, Self::Config>) -> Vec<Act>;
    /// Whether the node's state allows this local action. Every action in [`Actor::acts`] must be allowed.
    fn allows(&self, context: Context<'_, Self::Config>, act: Act) -> bool {
        self.acts(context).contains(&act)
    }
    /// The action that eager mode takes immediately after a handler, if any.
    fn eager_act(&self, _context: Context<'_, Self::Config>) -> Option<Act> {
        None
    }
    /// Performs a local action. The caller has checked [`Actor::allows`].
    fn on_act(
        &mut self,
        context: Context<'_, Self::Config>,
        act: Act,
        out: &mut Out<Self::Message, Self::Rule>,
    );
    /// Whether the node currently accepts requests to propose a value.
    fn takes_requests(&self) -> bool {
        false
    }
    /// Whether this value is a valid request for the node.
    fn understands(&self, _value: &Value) -> bool {
        true
    }
    /// Handles a request from the user or a client to propose a value.
    fn on_request(
        &mut self,
        _context: Context<'_, Self::Config>,
        _value: Value,
        _out: &mut Out<Self::Message, Self::Rule>,
    ) {
    }
    /// Handles a message from another node or from the node itself.
    fn on_message(
        &mut self,
        context: Context<'_, Self::Config>,
        from: NodeId,
        message: &Self::Message,
        out: &mut Out<Self::Message, Self::Rule>,
    );
    /// Handles a timer that has fired.
    fn on_timer(
        &mut self,
        _context: Context<'_, Self::Config>,
        _timer: Timer,
        _out: &mut Out<Self::Message, Self::Rule>,
    ) {
    }
    /// Starts the node, at the beginning of a run or after a crash.
    fn on_start(&mut self, _context: Context<'_, Self::Config>, _out: &mut Out<Self::Message, Self::Rule>) {}
    /// Handles a crash by discarding all state that is not on stable storage.
    fn on_crash(&mut self, context: Context<'_, Self::Config>);
    /// The node's state as named fields, in the order shown on its card.
    fn fields(&self, context: Context<'_, Self::Config>) -> Vec<Field>;

    /// The node's options for reaching a commit decision; `None` if it has decided or the protocol has no commit.
    fn standing(&self, _context: Context<'_, Self::Config>) -> Option<Standing> {
        None
    }
    /// The phase of the current proposal.
    fn phase(&self) -> Phase {
        Phase::Idle
    }
    /// The round of the node's last prepare, if any.
    fn last_round(&self) -> Option<u32> {
        None
    }
    /// The highest ballot that the node has promised, if any.
    fn promised(&self) -> Option<Ballot> {
        None
    }
    /// The most recently accepted proposal, if any.
    fn accepted(&self) -> Option<&Proposal> {
        None
    }
    /// The most recently accepted proposal for a log slot, if it is still stored.
    fn accepted_in(&self, _slot: u32) -> Option<Proposal> {
        None
    }
    /// Whether the node's failure detector would be right to fire, given the reachable nodes and the current leaders.
    fn suspects(&self, _context: Context<'_, Self::Config>, _reachable: NodeSet, _leaders: NodeSet) -> bool {
        true
    }
    /// Whether the node considers itself leader.
    fn leads(&self) -> bool {
        false
    }
    /// The executed commands, in order; `None` if the node runs no state machine.
    fn executed(&self) -> Option<&Sequence> {
        None
    }
    /// The request that a local action applies to, if any.
    fn act_value(&self, _context: Context<'_, Self::Config>, _act: Act) -> Option<Value> {
        None
    }
    /// The node's entry in a slot of the log, if any.
    fn log_entry(&self, _context: Context<'_, Self::Config>, _slot: u32) -> Option<Entry> {
        None
    }
    /// The highest slot that the node uses; 0 if it uses none.
    fn last_slot(&self) -> u32 {
        0
    }
    /// The slot of the last executed command.
    fn last_executed_slot(&self) -> u32 {
        self.executed().map_or(0, Sequence::len)
    }
    /// Whether the node has finished with a slot and may have discarded it.
    fn has_passed(&self, _slot: u32) -> bool {
        false
    }

    /// The request that a client is waiting for, if that keeps it from taking another.
    fn blocking_request(&self) -> Option<&Value> {
        None
    }
    /// The deliberate bugs by which a crash would now erase state that must be on stable storage.
    fn bugs_in_crash(&self, _context: Context<'_, Self::Config>) -> Vec<Bug> {
        Vec::new()
    }
    /// The value that the node knows to be chosen, if the protocol chooses a single one and the node is a learner.
    fn learned(&self) -> Option<&Value> {
        None
    }
    /// The request that a client has sent, if it has no answer yet.
    fn unanswered_request(&self) -> Option<&Value> {
        None
    }
    /// The nodes that vote on a slot, as far as this node's log tells; `None` if it does not track the members.
    fn voters_in(&self, _context: Context<'_, Self::Config>, _slot: u32) -> Option<NodeSet> {
        None
    }
    /// Whether this node's heartbeat would tell another node about its ballot or log; `None` if it carries neither.
    fn heartbeat_informs(
        &self,
        _context: Context<'_, Self::Config>,
        _id: NodeId,
        _other: &super::Node,
    ) -> Option<bool> {
        None
    }
}

/// The effects of a handler, other than changes to its own node.
#[derive(Debug)]
pub struct Out<M, R> {
    /// Messages to send, one entry per receiver, in order.
    pub sends: Vec<(NodeId, M)>,
    /// Timers set or cancelled, in order.
    pub timers: Vec<TimerChange>,
    /// The rules applied, in order.
    pub rules: Vec<R>,
    /// The deliberate bugs that took effect.
    pub bugs: Vec<Bug>,
    /// Observations for the property checker.
    pub observations: Vec<Observation>,
    /// The number of synchronous writes to stable storage.
    pub writes: u32,
}

impl<M, R> Default for Out<M, R> {
    fn default() -> Self {
        Out {
            sends: Vec::new(),
            timers: Vec::new(),
            rules: Vec::new(),
            bugs: Vec::new(),
            observations: Vec::new(),
            writes: 0,
        }
    }
}

impl<M, R> Out<M, R> {
    /// Sends a message to one node.
    pub fn send(&mut self, to: NodeId, message: M) {
        self.sends.push((to, message));
    }

    /// Sends a copy of a message to each of the nodes.
    pub fn broadcast(&mut self, to: impl Iterator<Item = NodeId>, message: &M)
    where
        M: Clone,
    {
        self.sends.extend(to.map(|node| (node, message.clone())));
    }

    /// Sets a timer, restarting it if it is already running.
    pub fn set_timer(&mut self, timer: Timer) {
        self.timers.push(TimerChange::Set(timer));
    }

    /// Sets or cancels a timer when `is_needed` differs from `is_set`, and updates `is_set`.
    pub fn keep_timer(&mut self, timer: Timer, is_set: &mut bool, is_needed: bool) {
        if is_needed != std::mem::replace(is_set, is_needed) {
            if is_needed {
                self.set_timer(timer);
            } else {
                self.cancel_timer(timer);
            }
        }
    }

    /// Appends another handler's effects, converting its messages and rules.
    pub fn absorb<N: Into<M>, S: Into<R>>(&mut self, other: Out<N, S>) {
        self.sends.extend(other.sends.into_iter().map(|(to, message)| (to, message.into())));
        self.timers.extend(other.timers);
        self.rules.extend(other.rules.into_iter().map(Into::into));
        self.bugs.extend(other.bugs);
        self.observations.extend(other.observations);
        self.writes += other.writes;
    }

    /// Cancels a timer, if it is set.
    pub fn cancel_timer(&mut self, timer: Timer) {
        self.timers.push(TimerChange::Cancel(timer));
    }

    /// Records the rule that the handler applies.
    pub fn rule(&mut self, rule: R) {
        self.rules.push(rule);
    }

    /// Records that a deliberate bug has taken effect.
    pub(crate) fn bug(&mut self, bug: Bug) {
        self.bugs.push(bug);
    }

    /// Records a synchronous write to stable storage.
    pub fn write(&mut self) {
        self.writes += 1;
    }

    /// Reports an observation to the property checker.
    pub fn observe(&mut self, observation: Observation) {
        self.observations.push(observation);
    }
}

/// A change to a node's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TimerChange {
    /// Starts or restarts the timer.
    Set(Timer),
    /// Stops the timer.
    Cancel(Timer),
}

/// A protocol-independent fact about a step, used to check properties.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Observation {
    /// A proposer started trying to get this value chosen.
    Proposed(Value),
    /// A proposer has promises for this ballot from these nodes and starts phase 2.
    Led(Ballot, NodeSet),
    /// A proposer asked acceptors to accept this proposal, with its slot if the protocol has a log.
    Issued(Option<u32>, Proposal),
    /// The node promised to accept nothing below this ballot.
    Promised(Ballot),
    /// The node accepted this proposal.
    Accepted(Proposal),
    /// The node learned that this value is chosen.
    Learned(Value),
    /// The node voted on a transaction; `true` means yes.
    Voted(bool),
    /// The node decided the transaction's outcome, or learned it from another node.
    Decided(Outcome),
    /// A client received a server's state.
    Saw(Sequence),
    /// An acceptor accepted this proposal for this slot of a log.
    AcceptedIn(u32, Proposal),
    /// The node considers this command chosen for this slot.
    LearnedIn(u32, Value),
    /// This command was requested, and its result is not checked.
    Asked(Value),
    /// A client invoked a command.
    Called(Value),
    /// A client received the result of its pending command.
    Answered(Value, Value),
}

/// An undecided node's options for reaching a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Standing {
    /// The node can eventually decide on its own, possibly after a timeout.
    MayDecide,
    /// The node must learn the decision from another node and has not asked yet.
    MayAsk,
    /// The node must learn the decision from another node, and these nodes have replied that they are undecided.
    MustHear(NodeSet),
}
