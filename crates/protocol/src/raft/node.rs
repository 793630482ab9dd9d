//! Connects servers and clients to the simulator, which knows a term as a ballot and an index as a slot.

use super::client::Client;
use super::server::{ELECTION_TIMER, Progress};
use super::{Bug, Config, Context, Message, Out, Rule, Server, State};
use crate::log_entry::{Entry, Status};
use crate::{
    Act, Actor, Ballot, Cluster, Count, Field, FieldKey, FieldValue, NodeId, NodeSet, Observation, Phase,
    Proposal, Sequence, SlotEntry, Timer, Value,
};

/// A node of a Raft cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// A server.
    Server(Server),
    /// A client.
    Client(Client),
}

impl Node {
    pub(crate) fn start(config: &Config) -> Vec<Node> {
        let server = |me: NodeId| {
            let mut server = Server::default();
            if config.begins_led {
                let leader = Some(NodeId(0));
                server = Server {
                    current_term: 1,
                    voted_for: leader,
                    state: State::Follower { leader },
                    ..server
                };
                if leader == Some(me) {
                    server.become_leader(Context { config, me });
                }
            }
            Node::Server(server)
        };
        config
            .server_ids()
            .map(server)
            .chain((0..config.clients).map(|_| Node::Client(Client::default())))
            .collect()
    }

    pub fn server(&self) -> Option<&Server> {
        if let Node::Server(server) = self { Some(server) } else { None }
    }

    /// The command that a client waits for.
    pub fn awaited(&self) -> Option<&Value> {
        if let Node::Client(client) = self { client.waits_for.as_ref() } else { None }
    }
}

impl Actor for Node {
    type Config = Config;
    type Message = Message;
    type Rule = Rule;

    fn acts(&self, ctx: Context<'_>) -> Vec<Act> {
        let can_ask = matches!(self, Node::Client(client)
            if client.waits_for.is_none() && client.sent < ctx.config.requests);
        can_ask.then_some(Act::Ask).into_iter().collect()
    }

    /// The user can make a client give up on its command and send the next one.
    fn allows(&self, ctx: Context<'_>, act: Act) -> bool {
        let has_receiver = act.addressee().is_none_or(|server| server.0 < ctx.config.servers);
        matches!(self, Node::Client(_)) && act.is_ask() && has_receiver
    }

    fn on_act(&mut self, ctx: Context<'_>, act: Act, out: &mut Out) {
        if let Node::Client(client) = self {
            client.submit(ctx.config.command(ctx.me, client.sent), act.addressee(), out);
            client.sent += 1;
        }
    }

    fn act_value(&self, ctx: Context<'_>, _: Act) -> Option<Value> {
        if let Node::Client(client) = self { Some(ctx.config.command(ctx.me, client.sent)) } else { None }
    }

    fn takes_requests(&self) -> bool {
        self.server().map_or(self.awaited().is_none(), Server::is_leader)
    }

    fn on_request(&mut self, ctx: Context<'_>, command: Value, out: &mut Out) {
        match self {
            Node::Server(server) => {
                out.observe(Observation::Asked(command.clone()));
                server.on_command(ctx, command, None, out);
            }
            Node::Client(client) => client.submit(command, None, out),
        }
    }

    fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        match (self, message) {
            (Node::Server(server), Message::Rpc(rpc)) => server.on_rpc(ctx, from, rpc, out),
            (Node::Server(server), Message::Request(command)) => {
                server.on_command(ctx, command.clone(), Some(from), out);
            }
            (Node::Server(_), _) => {}
            (Node::Client(client), _) => client.on_message(from, message, out),
        }
    }

    fn on_timer(&mut self, ctx: Context<'_>, timer: Timer, out: &mut Out) {
        match self {
            Node::Server(server) if timer == ELECTION_TIMER => server.start_election(ctx, out),
            Node::Server(server) => {
                out.rule(Rule::SendHeartbeats {});
                server.send_heartbeats(ctx, out);
            }
            Node::Client(client) => client.retry(ctx, out),
        }
    }

    fn on_start(&mut self, ctx: Context<'_>, out: &mut Out) {
        match self {
            Node::Server(server) if server.is_leader() => {
                out.observe(Observation::Led(server.ballot(ctx.me), ctx.config.server_ids().collect()));
                out.set_timer(Timer::Heartbeat);
            }
            Node::Server(_) => out.set_timer(ELECTION_TIMER),
            Node::Client(_) => {}
        }
    }

    fn on_crash(&mut self, ctx: Context<'_>) {
        match self {
            Node::Server(server) => server.on_crash(ctx),
            Node::Client(client) => client.waits_for = None,
        }
    }

    fn fields(&self, ctx: Context<'_>) -> Vec<Field> {
        let fields = match self {
            Node::Server(server) => server.fields(ctx, self.phase()),
            Node::Client(Client { waits_for, answered, .. }) => vec![
                (FieldKey::WaitsFor, FieldValue::Value(waits_for.clone()), false),
                (FieldKey::Results, FieldValue::Value(answered.clone().map(|(command, _)| command)), true),
            ],
        };
        fields.into_iter().map(|(key, value, stable)| Field { key, value, stable }).collect()
    }

    fn phase(&self) -> Phase {
        match self.server().map(|server| &server.state) {
            Some(State::Candidate { .. }) => Phase::Preparing,
            Some(State::Leader { .. }) => Phase::Accepting,
            Some(State::Follower { .. }) | None => Phase::Idle,
        }
    }

    fn promised(&self) -> Option<Ballot> {
        let server = self.server().filter(|server| server.current_term > 0)?;
        let leader = if let State::Follower { leader } = server.state { leader } else { None };
        Some(server.ballot(leader.or(server.voted_for).unwrap_or(NodeId(0))))
    }

    fn accepted_in(&self, index: u32) -> Option<Proposal> {
        let entry = self.server()?.log.get(index)?;
        Some(Proposal { ballot: term_ballot(entry.term), value: entry.command.clone() })
    }

    fn leads(&self) -> bool {
        self.server().is_some_and(Server::is_leader)
    }

    fn executed(&self) -> Option<&Sequence> {
        Some(&self.server()?.applied)
    }

    fn last_slot(&self) -> u32 {
        self.server().map_or(0, |server| server.log.last().index)
    }

    fn last_executed_slot(&self) -> u32 {
        self.server().map_or(0, |server| server.last_applied)
    }

    fn log_entry(&self, _: Context<'_>, index: u32) -> Option<Entry> {
        let Proposal { ballot, value } = self.accepted_in(index)?;
        let status = if index <= self.last_executed_slot() { Status::Executed } else { Status::Accepted };
        Some(Entry::new(status, &value).at(ballot))
    }

    fn bugs_in_crash(&self, ctx: Context<'_>) -> Vec<crate::Bug> {
        let has_voted = self.server().is_some_and(|server| server.voted_for.is_some());
        Vec::from_iter((has_voted && ctx.config.has(Bug::ForgetsVote)).then_some(crate::Bug::ForgetsVote))
    }

    fn unanswered_request(&self) -> Option<&Value> {
        self.awaited()
    }

    fn blocking_request(&self) -> Option<&Value> {
        self.awaited()
    }
}

/// An entry does not record its leader, and plain ballots are compared without one.
fn term_ballot(term: u32) -> Ballot {
    Ballot { round: term, ..Ballot::UNNUMBERED }
}

impl Server {
    /// Returns each field with whether it is on stable storage.
    fn fields(&self, ctx: Context<'_>, phase: Phase) -> Vec<(FieldKey, FieldValue, bool)> {
        let entry = |(slot, stored): (u32, &super::Entry)| SlotEntry {
            slot,
            round: term_ballot(stored.term),
            value: stored.command.clone(),
        };
        let need = ctx.config.majority();
        let have = match self.state {
            State::Follower { .. } => 0,
            State::Candidate { votes } => votes.len(),
            State::Leader { .. } => need,
        };
        let votes = Count { have, need, of: need };
        let of_followers = |index: fn(&Progress) -> u32| {
            let followers =
                if let State::Leader { followers } = &self.state { Some(followers.iter()) } else { None };
            let pair =
                |(&id, follower)| (Value::new(ctx.config.name(id)), Value::new(&index(follower).to_string()));
            FieldValue::Pairs(followers.into_iter().flatten().map(pair).collect())
        };
        let voted_for = FieldValue::Nodes(self.voted_for.map(|candidate| NodeSet::from_iter([candidate])));
        vec![
            (FieldKey::Phase, FieldValue::Phase(phase), false),
            (FieldKey::Round, FieldValue::Number(self.current_term), true),
            (FieldKey::Vote, voted_for, !ctx.config.has(Bug::ForgetsVote)),
            (
                FieldKey::Log,
                FieldValue::Slots((1..).zip(self.log.entries_from(1)).map(entry).collect()),
                true,
            ),
            (FieldKey::Commits, FieldValue::Number(self.commit_index), false),
            (FieldKey::Sigma, FieldValue::Sequence(self.applied.clone()), false),
            (FieldKey::Promises, FieldValue::Count(votes), false),
            (FieldKey::SlotIn, of_followers(|follower| follower.next_index), false),
            (FieldKey::Acceptances, of_followers(|follower| follower.match_index), false),
        ]
    }
}
