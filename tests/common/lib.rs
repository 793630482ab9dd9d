//! Test clusters, and a small script language that lets a test read like the paper.
//!
//! Each command is one event. `A prepares 8` starts phase 1, `A accepts?` sends accepts and `A tells` sends successes.
//! `C asks` requests votes, and `C commits` and `C aborts` send the decision. `A>top prepare` delivers a message. The
//! verbs `drop`, `twice`, `hold`, `release`, `ask`, `fire`, `suspect` (failure detection), `again` (retransmission),
//! `crash`, `restart`, `cut`, `mend`, `split` and `heal` precede their arguments.
#![doc(hidden)]

pub mod cases;
pub mod lab;
pub mod lessons;
pub mod local_histories;
pub mod stage;
pub mod student;
pub mod oracles;
pub mod parsers;
pub mod pmmc;
pub mod readers;
pub mod runs;
pub mod seeds;
pub mod source;
pub mod rungs;
pub mod search;
pub mod fault_profile;

use paxoscope::check::{Property, judge};
use paxoscope::protocol::synod::{
    Adoption, Config, Layout, Learning, Node as Synod, ProposerConfig, Rejections,
};
use paxoscope::protocol::{Act, Link, Node, NodeId, NodeSet, Numbering, Setup, Timer, Value};
use paxoscope::sim::{Event, MsgId, NotEnabled, Packet, Step, World};
use paxoscope::text::{Notation, Terms};
use std::rc::Rc;

/// Builds a cluster from proposers with their values, acceptors and learners. Other settings follow the paper.
pub fn cluster(proposers: &[(&str, &str)], acceptors: &[&str], learners: &[&str]) -> Config {
    let owned = |names: &[&str]| names.iter().map(|&name| name.to_owned()).collect();
    let proposer = |(first, &(name, wants)): (u32, &(&str, &str))| ProposerConfig {
        name: name.to_owned(),
        wants: (!wants.is_empty()).then(|| Value::new(wants)),
        first,
    };
    Config {
        layout: Layout::Apart,
        proposers: (1..).zip(proposers).map(proposer).collect(),
        acceptors: owned(acceptors),
        learners: owned(learners),
        numbering: Numbering::Pairs,
        rejections: Rejections::Silent,
        learning: Learning::ViaProposer,
        adoption: Adoption::Highest,
        promise_quorum: None,
        accept_quorum: None,
        switches: paxoscope::protocol::synod::Switches::default(),
        eager: false,
    }
}

/// Marshall's second cluster: A wants foo, B wants bar, and there are three acceptors. One learner is added.
pub fn two() -> Config {
    cluster(&[("A", "foo"), ("B", "bar")], &["top", "mid", "bot"], &["l1"])
}

/// The three acceptors of [`two`].
pub const ALL: &str = "top mid bot";

/// A run driven by script commands.
pub struct Run {
    /// The current state.
    pub world: World,
    /// The events applied so far.
    pub events: Vec<Event>,
    /// The effects of the last event.
    pub step: Option<Step>,
}

impl Run {
    /// Starts a run of a single-decree Paxos cluster.
    pub fn new(config: Config) -> Self {
        config.validate().expect("a valid cluster");
        Run::of(Setup::Synod(config))
    }

    /// Starts a run of a protocol with key–value settings, such as `drives=paxos`.
    pub fn with(key: &str, settings: &[(&str, &str)]) -> Self {
        let mut setup = Setup::usual(key).expect("a known protocol");
        for (name, value) in settings {
            setup.cluster_mut().set(name, value).unwrap_or_else(|error| panic!("{name}={value}: {error:?}"));
        }
        setup.cluster().validate().expect("a valid cluster");
        Run::of(setup)
    }

    /// Starts a run of any cluster.
    pub fn of(setup: Setup) -> Self {
        Run { world: World::new(Rc::new(setup)), events: Vec::new(), step: None }
    }

    /// Plays script commands. Only [`Run::chosen`] and [`Run::assert_safe`] check the properties.
    pub fn play(&mut self, commands: &[&str]) -> &mut Self {
        for command in commands {
            let event = self.event(command);
            self.apply(&event).unwrap_or_else(|error| panic!("{command}: {error:?}"));
        }
        self
    }

    /// Applies an event, and asserts that a rejected event leaves the state unchanged.
    pub fn apply(&mut self, event: &Event) -> Result<(), NotEnabled> {
        let before = self.world.clone();
        match self.world.apply(event) {
            Ok(step) => {
                self.step = Some(step);
                self.events.push(event.clone());
                Ok(())
            }
            Err(error) => {
                assert_eq!(self.world, before, "a rejected event changes nothing");
                Err(error)
            }
        }
    }

    /// Plays a command and returns the keys of the rules that it triggered.
    pub fn rules(&mut self, command: &str) -> String {
        self.play(&[command]);
        let step = self.step.as_ref().expect("a step");
        let keys: Vec<&str> = step.rules.iter().map(|(_, rule)| rule.key()).collect();
        keys.join(" ")
    }

    /// Delivers every message in flight that matches the pattern, such as `A>* prepare`, oldest first.
    pub fn every(&mut self, pattern: &str) -> &mut Self {
        let ids: Vec<MsgId> = self.flying(pattern).iter().map(|packet| packet.id).collect();
        assert!(!ids.is_empty(), "no {pattern} is in flight");
        for id in ids {
            self.apply(&Event::Deliver(id)).expect("the message is in flight");
        }
        self
    }

    /// Runs phase 1 with these acceptors, delivering the prepares and promises.
    pub fn phase1(&mut self, proposer: &str, round: u32, acceptors: &str) -> &mut Self {
        self.play(&[&format!("{proposer} prepares {round}")]);
        for acceptor in acceptors.split_whitespace() {
            self.play(&[
                &format!("{proposer}>{acceptor} prepare {round}"),
                &format!("{acceptor}>{proposer} promise {round}"),
            ]);
        }
        self
    }

    /// Runs phase 2 with these acceptors, delivering the accepts and their replies.
    pub fn phase2(&mut self, proposer: &str, acceptors: &str) -> &mut Self {
        self.play(&[&format!("{proposer} accepts?")]);
        let round = self.world.node(self.node(proposer)).last_ballot(self.node(proposer));
        let round = round.expect("the proposer has prepared").round;
        for acceptor in acceptors.split_whitespace() {
            self.play(&[
                &format!("{proposer}>{acceptor} accept {round}"),
                &format!("{acceptor}>{proposer} accepted {round}"),
            ]);
        }
        self
    }

    /// Returns the matching messages in flight, oldest first. Example patterns: `A>top`, `A>* prepare`, `*>A promise
    /// 8`.
    pub fn flying(&self, pattern: &str) -> Vec<&Rc<Packet>> {
        let mut parts = pattern.split_whitespace();
        let (from, to) = parts.next().and_then(|path| path.split_once('>')).expect("sender>receiver");
        let (kind, round) = (parts.next(), parts.next());
        let is_match = |packet: &&Rc<Packet>| {
            let is_named = |name: &str, node: NodeId| name == "*" || self.node(name) == node;
            is_named(from, packet.from)
                && is_named(to, packet.to)
                && kind.is_none_or(|kind| packet.message.kind().key() == kind)
                && round
                    .is_none_or(|round| packet.message.ballot().is_some_and(|b| b.round.to_string() == round))
        };
        self.world.in_flight().iter().filter(is_match).collect()
    }

    /// Counts the matching messages in flight.
    pub fn count(&self, pattern: &str) -> usize {
        self.flying(pattern).len()
    }

    /// Formats the oldest matching message in the page's notation.
    pub fn message_text(&self, pattern: &str) -> String {
        let packet = self.oldest(pattern);
        self.notation().message(&packet.message)
    }

    /// Returns the oldest matching message in flight.
    pub fn oldest(&self, pattern: &str) -> &Packet {
        self.flying(pattern).first().unwrap_or_else(|| panic!("no {pattern} is in flight"))
    }

    /// Parses a script command into an event.
    pub fn event(&self, command: &str) -> Event {
        let (first, rest) = command.split_once(' ').unwrap_or((command, ""));
        let message = || self.oldest(rest).id;
        let link = || {
            let (a, b) = rest.split_once(' ').expect("two nodes");
            Link::new(self.node(a), self.node(b))
        };
        match first {
            "drop" => Event::Drop(message()),
            "twice" => Event::Duplicate(message()),
            "hold" => Event::Hold(message()),
            "release" => Event::Release(message()),
            "fire" => Event::Fire(self.node(rest), self.timer(self.node(rest))),
            "tick" => Event::Fire(self.node(rest), Timer::Heartbeat),
            "crash" => Event::Crash(self.node(rest)),
            "restart" => Event::Restart(self.node(rest)),
            "cut" => Event::Cut(link()),
            "mend" => Event::Mend(link()),
            "heal" => Event::Heal,
            "split" => {
                let group = |names: &str| names.split(',').map(|name| self.node(name)).collect::<NodeSet>();
                Event::Partition(rest.split_whitespace().map(group).collect())
            }
            "ask" => {
                let (node, value) = rest.split_once(' ').expect("a node and a value");
                Event::Request(self.node(node), Value::new(value))
            }
            "suspect" => Event::Fire(self.node(rest), Timer::Detector),
            "again" => Event::Fire(self.node(rest), Timer::Retransmit),
            path if path.contains('>') => Event::Deliver(self.oldest(command).id),
            name => {
                let node = self.node(name);
                Event::Act(node, self.ladder_act(node, rest).unwrap_or_else(|| act(rest)))
            }
        }
    }

    /// Finds the ladder action for `sends`, `orders m1`, `resends`, `executes`, `executes m1` or `replies`.
    fn ladder_act(&self, node: NodeId, command: &str) -> Option<Act> {
        let (verb, value) = command.split_once(' ').unwrap_or((command, ""));
        let is_match = |act: &Act| match verb {
            "sends" => *act == Act::Ask,
            "orders" => matches!(act, Act::Propose { .. }),
            "resends" => matches!(act, Act::Resend { .. }),
            "executes" => matches!(act, Act::Execute { .. }),
            "replies" => matches!(act, Act::Reply { .. }),
            _ => false,
        };
        let has_value = |act: &Act| {
            let found = self.world.node(node).act_value(self.world.setup(), node, *act);
            value.is_empty() || found.is_some_and(|found| found.as_str() == value)
        };
        self.world.acts(node).into_iter().find(|act| is_match(act) && has_value(act))
    }

    /// Returns the node's pending timer, or `Timer::Retry` if there is none, so that firing it is rejected.
    fn timer(&self, node: NodeId) -> Timer {
        let pending = self.world.timers().iter().find(|pending| pending.node == node);
        pending.map_or(Timer::Retry, |pending| pending.timer)
    }

    /// Looks up a node by name.
    pub fn node(&self, name: &str) -> NodeId {
        self.world.setup().node_named(name).unwrap_or_else(|| panic!("no node {name}"))
    }

    /// Returns a node's state, including details that its displayed fields omit.
    pub fn synod(&self, name: &str) -> &Synod {
        let Node::Synod(node) = self.world.node(self.node(name)) else { panic!("single-decree Paxos") };
        node
    }

    /// Asserts a node's displayed fields, such as `number=(8,A); phase=preparing; promises=0/3`.
    pub fn is(&self, name: &str, fields: &str) -> &Self {
        let notation = self.notation();
        let state = self.world.fields(self.node(name));
        for expected in fields.split("; ") {
            let (key, value) = expected.split_once('=').expect("key=value");
            let field = state.iter().find(|field| field.key.key() == key).expect("a field");
            let events = &self.events;
            assert_eq!(notation.value(&field.value), value, "{key} of {name} after {events:?}");
        }
        self
    }

    /// Returns the chosen value, or an empty string if there is none. Panics if a property is violated.
    pub fn chosen(&self) -> String {
        self.assert_safe();
        let value = self.world.ledger().chosen_value();
        value.map_or_else(String::new, ToString::to_string)
    }

    /// Asserts that all properties hold.
    pub fn assert_safe(&self) {
        for property in Property::ALL {
            let verdict = judge(property, &self.world);
            assert!(verdict.holds(), "{property:?}: {verdict:?} after {:?}", self.events);
        }
    }

    fn notation(&self) -> Notation<'_> {
        Notation { setup: self.world.setup(), terms: Terms::Standard }
    }
}

fn act(command: &str) -> Act {
    match command {
        "accepts?" => Act::SendAccept,
        "asks" => Act::Begin,
        "commits" => Act::SendCommit,
        "aborts" => Act::SendAbort,
        "tells" => Act::SendSuccess,
        _ => {
            let round = command.strip_prefix("prepares ").expect("a known command");
            Act::Prepare { round: round.parse().expect("a number") }
        }
    }
}

/// Lists the kinds of the messages that a step sent, in order: `prepare prepare`.
pub fn kinds(step: &Step) -> String {
    let kind = |packet: &Rc<Packet>| packet.message.kind().key();
    step.sent.iter().map(kind).collect::<Vec<_>>().join(" ")
}

/// The key and options of each rule of single-decree Paxos that can be switched off.
pub fn synod_rules() -> impl Iterator<Item = (&'static str, &'static [&'static str])> {
    let config = paxoscope::protocol::synod::Config::apart(2, 3, 1);
    paxoscope::protocol::Cluster::rules(&config)
        .into_iter()
        .map(|(key, _)| (key, paxoscope::protocol::synod::Config::rule_options(key)))
}
