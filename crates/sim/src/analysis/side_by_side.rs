//! Scripts of requests, failures and takeovers that Raft and Multi-Paxos can both play.
//!
//! After each move, every message is delivered in order and every routine step is taken. No timer fires unless a move
//! says so, so a follower may lag until the next request or heartbeat.

use crate::{Event, History, World, routine_steps};
use protocol::store::command_name;
use protocol::{Link, NodeId, NodeSet, Setup, Timer, Value};
use std::fmt;
use std::rc::Rc;

pub const SERVERS: u8 = 5;

/// One step of a script. A move that does not apply to a run, such as a request to a follower, changes nothing there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// The server times out until its term or ballot is above that of every server that it reaches.
    Lead(NodeId),
    /// A new command arrives.
    Request(NodeId),
    /// A leader sends a heartbeat, and again whatever is unacknowledged.
    Heartbeat(NodeId),
    Crash(NodeId),
    Restart(NodeId),
    /// These servers are cut off from the others.
    Split(NodeSet),
    Heal,
}

impl Move {
    /// Parses `lead-1`, `split-12` and so on, as [`fmt::Display`] writes them.
    pub fn parse(text: &str) -> Option<Self> {
        let (verb, digits) = text.split_once('-').unwrap_or((text, ""));
        let server = |digit: u8| digit.checked_sub(b'1').filter(|&id| id < SERVERS).map(NodeId);
        let servers: Vec<NodeId> = digits.bytes().map(server).collect::<Option<_>>()?;
        Some(match (verb, &servers[..]) {
            ("lead", &[server]) => Move::Lead(server),
            ("request", &[server]) => Move::Request(server),
            ("heartbeat", &[server]) => Move::Heartbeat(server),
            ("crash", &[server]) => Move::Crash(server),
            ("restart", &[server]) => Move::Restart(server),
            ("split", _) => Move::split(servers.into_iter().collect()),
            ("heal", []) => Move::Heal,
            _ => return None,
        })
    }

    /// Returns the move after which exactly these servers are apart from the others.
    pub fn split(apart: NodeSet) -> Self {
        if apart.len().is_multiple_of(SERVERS.into()) { Move::Heal } else { Move::Split(apart) }
    }

    /// The move's word in addresses and in the text catalogue.
    pub fn verb(self) -> &'static str {
        match self {
            Move::Lead(_) => "lead",
            Move::Request(_) => "request",
            Move::Heartbeat(_) => "heartbeat",
            Move::Crash(_) => "crash",
            Move::Restart(_) => "restart",
            Move::Split(_) => "split",
            Move::Heal => "heal",
        }
    }

    pub fn servers(self) -> NodeSet {
        match self {
            Move::Lead(server)
            | Move::Request(server)
            | Move::Heartbeat(server)
            | Move::Crash(server)
            | Move::Restart(server) => NodeSet::from_iter([server]),
            Move::Split(servers) => servers,
            Move::Heal => NodeSet::default(),
        }
    }
}

impl fmt::Display for Move {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let digits: String = self.servers().iter().map(|id| char::from(b'1' + id.0)).collect();
        write!(f, "{}{}{digits}", self.verb(), if digits.is_empty() { "" } else { "-" })
    }
}

/// Returns the command of the request that follows these moves.
pub fn next_command(moves: &[Move]) -> Value {
    let requests = moves.iter().map(|action| u32::from(matches!(action, Move::Request(_)))).sum();
    Value::new(&command_name(requests).as_str().to_lowercase())
}

/// One protocol's run of a script.
pub struct Side {
    pub history: History,
    /// The position in the run before each move.
    starts: Vec<usize>,
}

impl Side {
    /// Plays a script on Raft and on Multi-Paxos.
    pub fn both(moves: &[Move]) -> [Side; 2] {
        Setup::COMPARED_KEYS.map(|key| {
            let mut setup = Setup::usual(key).expect("the protocol exists");
            for (key, value) in [("servers", &*SERVERS.to_string()), ("clients", "0"), ("begins", "nobody")] {
                setup.cluster_mut().set(key, value).expect("the setting is valid");
            }
            let mut side = Side { history: History::new(Rc::new(setup)), starts: Vec::new() };
            for (at, &next) in moves.iter().enumerate() {
                side.starts.push(side.history.position());
                side.play(next, next_command(&moves[..at]));
            }
            side
        })
    }

    pub fn world(&self) -> &World {
        self.history.world()
    }

    /// Returns the state before the move with this index, or the last state if there is no such move.
    pub fn before(&self, index: usize) -> &World {
        self.starts.get(index).map_or(self.world(), |&start| &self.history.at(start).world)
    }

    /// The steps of the last move.
    pub fn last_steps(&self) -> impl Iterator<Item = &crate::Step> {
        let moments = self.history.line().iter().skip(self.starts.last().map_or(0, |start| start + 1));
        moments.filter_map(|&id| self.history.moment(id).step.as_deref())
    }

    fn play(&mut self, next: Move, command: Value) {
        match next {
            Move::Lead(server) => self.take_over(server),
            Move::Request(server) if self.world().node(server).leads() => {
                self.act(&Event::Request(server, command));
            }
            Move::Request(_) => {}
            Move::Heartbeat(server) => {
                self.act(&Event::Fire(server, Timer::Retransmit));
                self.act(&Event::Fire(server, Timer::Heartbeat));
            }
            Move::Crash(server) => self.act(&Event::Crash(server)),
            Move::Restart(server) => self.act(&Event::Restart(server)),
            Move::Split(apart) => {
                let others = self.world().setup().nodes().filter(|&id| !apart.contains(id)).collect();
                self.act(&Event::Partition(vec![apart, others]));
            }
            Move::Heal => self.act(&Event::Heal),
        }
    }

    fn take_over(&mut self, server: NodeId) {
        let round = |world: &World, id| world.node(id).promised().map_or(0, |ballot| ballot.round);
        let world = self.world();
        let is_reached = |&id: &NodeId| {
            id != server && !world.is_down(id) && !world.cuts().contains(&Link::new(server, id))
        };
        let highest = world.setup().nodes().filter(is_reached).map(|id| round(world, id)).max().unwrap_or(0);
        if world.is_down(server) || world.node(server).leads() && round(world, server) >= highest {
            return;
        }
        // A deposed leader has no election timer. In Raft, the replies to its heartbeat make it a follower.
        self.act(&Event::Fire(server, Timer::Heartbeat));
        loop {
            let prepare = self.world().optional_acts(server).first().map(|&act| Event::Act(server, act));
            let timeout = Event::Fire(server, Timer::Detector);
            let event = prepare.filter(|_| self.world().check(&timeout).is_err()).unwrap_or(timeout);
            let Ok((after, _)) = self.world().step(&event) else { return };
            self.act(&event);
            if round(&after, server) > highest {
                return;
            }
        }
    }

    /// Applies an event, if it is enabled, and everything that follows from it.
    fn act(&mut self, event: &Event) {
        let mut due = vec![event.clone()];
        while !due.is_empty() && due.iter().all(|event| self.history.act(event).is_ok()) {
            let oldest = self.world().in_flight().first();
            due =
                oldest.map_or_else(|| routine_steps(self.world()), |packet| vec![Event::Deliver(packet.id)]);
        }
    }
}
