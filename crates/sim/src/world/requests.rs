//! Tells new requests from retries.
//!
//! A client numbers the commands that it is given. The number is part of the event, so a stored run says which of its
//! requests are retries. Generated commands need none: the name `m3` already stands for a client and its sequence number.

use crate::{Event, World};
use protocol::store::Operation;
use protocol::{Field, FieldKey, FieldValue, NodeId, Role, Setup, Timer, Value};

/// Why a reconfiguration would be an ordinary command without any effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Futility {
    NoNewServers,
    AlreadyChosen,
    NoConfigurations,
}

impl Futility {
    /// The key of the explanation in the text catalogue.
    pub fn key(self) -> &'static str {
        match self {
            Futility::NoNewServers => "reconfig-no-new-servers",
            Futility::AlreadyChosen => "reconfig-again",
            Futility::NoConfigurations => "reconfig-no-configuration",
        }
    }
}

impl World {
    /// Returns `None` unless the event asks for a reconfiguration that cannot take effect. It stays enabled, because
    /// stored runs may have one.
    pub fn futility(&self, event: &Event) -> Option<Futility> {
        let Event::Request(_, command) = event else { return None };
        let cluster = self.setup().cluster();
        if matches!(Operation::parse(command.as_str()), Operation::Reconfigure(_)) {
            let is_plain = cluster.first_slot().is_some() && !cluster.has_configurations();
            return is_plain.then_some(Futility::NoConfigurations);
        }
        if cluster.servers_added_by(command)? == 0 {
            return Some(Futility::NoNewServers);
        }
        let mut chosen = self.ledger().choices().iter().map(|choice| &choice.proposal.value);
        chosen
            .any(|other| cluster.servers_added_by(other).is_some() && other != command)
            .then_some(Futility::AlreadyChosen)
    }

    /// Returns the event that gives a node a new request, even if an earlier one had the same text.
    pub fn new_request(&self, node: NodeId, text: &str) -> Event {
        let last = self.numbered_by(node).filter_map(Value::sequence_number).max().unwrap_or(0);
        let number = self.needs_number(node, text).then(|| last.saturating_add(1));
        Event::Request(node, Value::issued_by(node, number, text))
    }

    /// Returns the event that repeats the latest request with this text, or `None` if there has been none. A node's own
    /// requests come first.
    pub fn retried_request(&self, node: NodeId, text: &str) -> Option<Event> {
        if self.retries_only_by_timer() {
            let is_awaited = |field: &Field| {
                field.key == FieldKey::WaitsFor
                    && matches!(&field.value, FieldValue::Value(Some(request)) if request.as_str() == text)
            };
            return self.fields(node).iter().any(is_awaited).then_some(Event::Fire(node, Timer::Retry));
        }
        let unnumbered = self.ledger().slots.asked.iter().filter(|command| command.request_id().is_none());
        let mut requests = self.numbered_by(node).chain(self.retryable_at(node)).chain(unnumbered);
        let request = requests.find(|command| command.as_str() == text)?;
        Some(self.submission(node, request.clone()))
    }

    /// PMMC's client would give any request a new number.
    pub fn retries_only_by_timer(&self) -> bool {
        matches!(**self.setup(), Setup::Pmmc(_))
    }

    /// Returns the event that gives a node exactly this command. A client that is blocked on it sends it again.
    pub fn submission(&self, node: NodeId, command: Value) -> Event {
        if self.node(node).blocking_request().is_some_and(|request| request.as_str() == command.as_str()) {
            return Event::Fire(node, Timer::Retry);
        }
        Event::Request(node, command)
    }

    /// The numbered commands that may be retried at a node whoever issued them, latest first. Only a server has any.
    pub(super) fn retryable_at(&self, node: NodeId) -> impl Iterator<Item = &Value> {
        self.numbered.latest_first().filter(move |_| self.setup().role(node) == Role::Server)
    }

    /// Returns a command that has not been requested in this run: n1, n2 and so on.
    pub fn unused_command(&self) -> Value {
        let is_unused = |command: &Value| self.ledger().slots.asked.iter().all(|asked| asked != command);
        (1..u32::MAX)
            .map(|number| Value::new(&format!("n{number}")))
            .find(is_unused)
            .expect("a run is finite")
    }

    /// A node's numbered commands, latest first.
    fn numbered_by(&self, node: NodeId) -> impl Iterator<Item = &Value> {
        let is_own = move |command: &&Value| command.request_id().is_some_and(|(client, _)| client == node);
        self.numbered.latest_first().filter(is_own)
    }

    /// A server acts as the client of a command that it is given directly. But a name that is new to it stands for the
    /// same request at every server, which is how a lesson without clients hands one request to several.
    fn needs_number(&self, node: NodeId, text: &str) -> bool {
        let setup = self.setup();
        if !setup.cluster().numbers_requests() || node.index() >= setup.size() {
            return false;
        }
        let is_filler = setup.cluster().is_filler(&Value::new(text));
        // PMMC's nodes number their commands themselves, so only a client's `no-op` could be mistaken.
        if matches!(**setup, Setup::Pmmc(_)) {
            return is_filler && setup.role(node) == Role::Client;
        }
        let is_operation = Operation::parse(text) != Operation::Plain;
        setup.role(node) == Role::Client || !is_filler && (is_operation || self.holds(node, text))
    }

    /// Whether a server has a command with this text, in its log or waiting for a slot.
    fn holds(&self, id: NodeId, text: &str) -> bool {
        let node = self.node(id);
        let mut log = (1..=node.last_slot()).filter_map(|slot| node.log_entry(self.setup(), id, slot));
        let mut pending = node.server().into_iter().flat_map(|server| &server.pending);
        log.any(|entry| entry.command.as_str() == text)
            || pending.any(|request| request.value.as_str() == text)
    }
}
