//! Single-decree Paxos without the simulator: each test hands messages to nodes and reads their replies.
//!
//! The tests that need a network, for every protocol, are in the repository's `tests/protocol/`.

use protocol::{Act, Input, Message, MessageKind, Node, NodeId, Role, Setup, Value};

/// Three acceptors, and proposers that send nothing until a test tells them to.
struct Cluster {
    setup: Setup,
    nodes: Vec<Node>,
}

/// A message with its sender and receiver.
type Envelope = (NodeId, NodeId, Message);

impl Cluster {
    fn new() -> Self {
        let setup = Setup::usual("synod").expect("the protocol exists");
        let nodes = setup.start();
        Cluster { setup, nodes }
    }

    fn id(&self, role: Role, index: usize) -> NodeId {
        self.setup.with_role(role).nth(index).expect("the cluster has this node")
    }

    fn node(&self, role: Role, index: usize) -> &Node {
        &self.nodes[usize::from(self.id(role, index).0)]
    }

    /// Handles an input, and then takes the actions that follow from it. Returns what the node sends.
    fn handle(&mut self, me: NodeId, input: Input<'_>) -> Vec<Envelope> {
        let node = &mut self.nodes[usize::from(me.0)];
        let mut sent = node.handle(&self.setup, me, input, &mut Vec::new()).sends;
        while let Some(act) = node.eager_act(&self.setup, me) {
            sent.extend(node.handle(&self.setup, me, Input::Act(act), &mut Vec::new()).sends);
        }
        sent.into_iter().map(|(to, message)| (me, to, message)).collect()
    }

    fn deliver(&mut self, messages: &[Envelope]) -> Vec<Envelope> {
        messages
            .iter()
            .flat_map(|(from, to, message)| self.handle(*to, Input::Message(*from, message)))
            .collect()
    }

    /// Starts a ballot. Returns one prepare for each acceptor.
    fn prepare(&mut self, proposer: usize, round: u32, value: &str) -> Vec<Envelope> {
        let proposer = self.id(Role::Proposer, proposer);
        self.handle(proposer, Input::Request(Value::new(value)));
        self.handle(proposer, Input::Act(Act::Prepare { round }))
    }

    /// Delivers prepares and their promises. Returns the proposer's accepts.
    fn phase_one(&mut self, prepares: &[Envelope]) -> Vec<Envelope> {
        let promises = self.deliver(prepares);
        self.deliver(&promises)
    }

    fn vote(&self, acceptor: usize) -> Option<(u32, &str)> {
        self.node(Role::Acceptor, acceptor).accepted().map(|vote| (vote.ballot.round, vote.value.as_str()))
    }
}

fn count(kind: MessageKind, messages: &[Envelope]) -> usize {
    messages.iter().filter(|(_, _, message)| message.kind() == kind).count()
}

#[test]
fn acceptor_promises_only_a_higher_ballot() {
    let mut cluster = Cluster::new();
    let (low, high) = (cluster.prepare(0, 1, "x"), cluster.prepare(1, 2, "y"));
    assert_eq!(count(MessageKind::Promise, &cluster.deliver(&high)), 3);
    assert_eq!(count(MessageKind::Promise, &cluster.deliver(&low)), 0);
    assert_eq!(count(MessageKind::Promise, &cluster.deliver(&high)), 0);
}

#[test]
fn acceptor_keeps_its_promise() {
    let mut cluster = Cluster::new();
    let (low, high) = (cluster.prepare(0, 1, "x"), cluster.prepare(1, 2, "y"));
    let accepts = cluster.phase_one(&low);
    cluster.deliver(&high[..1]);
    cluster.deliver(&accepts);
    assert_eq!([cluster.vote(0), cluster.vote(1)], [None, Some((1, "x"))]);
}

#[test]
fn vote_also_raises_the_promise() {
    let mut cluster = Cluster::new();
    let (low, high) = (cluster.prepare(0, 1, "x"), cluster.prepare(1, 2, "y"));
    let (early, late) = (cluster.phase_one(&low), cluster.phase_one(&high[1..]));
    cluster.deliver(&late[..1]);
    cluster.deliver(&early[..1]);
    assert_eq!(cluster.vote(0), Some((2, "y")));
}

#[test]
fn acceptor_remembers_its_promise_and_vote_after_a_crash() {
    let mut cluster = Cluster::new();
    let prepares = cluster.prepare(0, 1, "x");
    let accepts = cluster.phase_one(&prepares);
    cluster.deliver(&accepts);
    let acceptor = cluster.id(Role::Acceptor, 0);
    cluster.handle(acceptor, Input::Crash);
    cluster.handle(acceptor, Input::Start);
    assert_eq!(cluster.vote(0), Some((1, "x")));
    assert_eq!(cluster.node(Role::Acceptor, 0).promised().map(|ballot| ballot.round), Some(1));
}

#[test]
fn proposer_waits_for_promises_from_a_majority() {
    let mut cluster = Cluster::new();
    let prepares = cluster.prepare(0, 1, "x");
    let promises = cluster.deliver(&prepares);
    assert_eq!(cluster.deliver(&[promises[0].clone(), promises[0].clone()]), []);
    assert_eq!(count(MessageKind::Accept, &cluster.deliver(&promises[1..2])), 3);
}

#[test]
fn proposer_adopts_the_reported_vote_with_the_highest_ballot() {
    let mut cluster = Cluster::new();
    for (proposer, round, value, promisers, voter) in
        [(0, 1, "x", 0..2, 0), (1, 2, "y", 1..3, 1), (0, 3, "z", 0..2, 2)]
    {
        let prepares = cluster.prepare(proposer, round, value);
        let accepts = cluster.phase_one(&prepares[promisers]);
        cluster.deliver(&accepts[voter..=voter]);
    }
    assert_eq!(
        [0, 1, 2].map(|acceptor| cluster.vote(acceptor)),
        [Some((1, "x")), Some((2, "y")), Some((3, "y"))]
    );
}
