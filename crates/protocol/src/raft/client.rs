//! Clients, and how servers handle their commands (§8). Commands are equal only if they are the same request,
//! because each has a sequence number or a unique name.

use super::{Context, Entry, Message, Out, Rule, Server, State};
use crate::{NodeId, Observation, Timer, Value};

/// A client with at most one pending command.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client {
    /// The number of generated commands sent so far.
    pub(super) sent: u32,
    pub(super) waits_for: Option<Value>,
    /// The last command that was answered, and the server that answered it.
    pub(super) answered: Option<(Value, NodeId)>,
}

impl Client {
    /// Sends a command to the server that answered last (§8).
    pub(super) fn submit(&mut self, command: Value, addressee: Option<NodeId>, out: &mut Out) {
        let answered_last = self.answered.as_ref().map(|(_, server)| *server);
        let to = addressee.or(answered_last).unwrap_or(NodeId(0));
        out.rule(Rule::SendCommand { value: command.clone(), to });
        out.observe(Observation::Asked(command.clone()));
        out.send(to, Message::Request(command.clone()));
        out.set_timer(Timer::Retry);
        self.waits_for = Some(command);
    }

    /// §8: retries after a timeout. This client asks all servers at once.
    pub(super) fn retry(&self, ctx: Context<'_>, out: &mut Out) {
        let Some(command) = &self.waits_for else { return };
        out.rule(Rule::RetryCommand { value: command.clone() });
        out.broadcast(ctx.config.server_ids(), &Message::Request(command.clone()));
        out.set_timer(Timer::Retry);
    }

    /// §8: takes the reply to the pending command, or follows a redirection to the leader.
    pub(super) fn on_message(&mut self, from: NodeId, message: &Message, out: &mut Out) {
        match message {
            Message::Reply(command) if self.waits_for.as_ref() == Some(command) => {
                out.rule(Rule::TakeReply { value: command.clone(), from });
                out.cancel_timer(Timer::Retry);
                (self.waits_for, self.answered) = (None, Some((command.clone(), from)));
            }
            Message::Redirect(command, leader) if self.waits_for.as_ref() == Some(command) => {
                out.rule(Rule::SendCommand { value: command.clone(), to: *leader });
                out.send(*leader, Message::Request(command.clone()));
            }
            _ => out.rule(Rule::IgnoreLateReply { from }),
        }
    }
}

impl Server {
    /// §8: a leader appends a new command and answers an applied one again. A follower redirects the client.
    pub(super) fn on_command(
        &mut self,
        ctx: Context<'_>,
        command: Value,
        client: Option<NodeId>,
        out: &mut Out,
    ) {
        // A copy from an earlier term is not enough, because it commits only with a later entry.
        let is_pending = |entry: &Entry| entry.command == command && entry.term == self.current_term;
        match self.state {
            State::Leader { .. } if self.applied.contains(&command) => Self::answer(command, client, out),
            State::Leader { .. } if self.log.entries_from(self.last_applied + 1).any(is_pending) => {
                out.rule(Rule::KnowCommand { value: command });
            }
            State::Leader { .. } => {
                self.append_command(ctx, Entry { term: self.current_term, command, client }, out);
                self.apply_committed(out);
            }
            State::Follower { leader: Some(leader) } if let Some(client) = client => {
                out.rule(Rule::Redirect { leader });
                out.send(client, Message::Redirect(command, leader));
            }
            _ => out.rule(Rule::KnowNoLeader { value: command }),
        }
    }

    /// Applies the committed entries in order (§5.3, §8). A retried command can be in the log twice, and is
    /// applied once.
    pub(super) fn apply_committed(&mut self, out: &mut Out) {
        while self.last_applied < self.commit_index
            && let Some(Entry { command, client, .. }) = self.log.get(self.last_applied + 1).cloned()
        {
            self.last_applied += 1;
            out.observe(Observation::LearnedIn(self.last_applied, command.clone()));
            if self.applied.contains(&command) {
                out.rule(Rule::SkipDuplicate { value: command });
                continue;
            }
            out.rule(Rule::Apply { value: command.clone() });
            self.applied = self.applied.then(command.clone());
            if self.is_leader() && client.is_some() {
                Self::answer(command, client, out);
            }
        }
    }

    fn answer(command: Value, client: Option<NodeId>, out: &mut Out) {
        let Some(client) = client else { return out.rule(Rule::KnowCommand { value: command }) };
        out.rule(Rule::Answer { value: command.clone(), client });
        out.send(client, Message::Reply(command));
    }
}
