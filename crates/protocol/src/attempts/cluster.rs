//! The `Cluster` implementation: nodes, topology and textual settings.

use super::{Attempt, Config};
use crate::{
    Act, Cluster, ConfigError, ConfigWarning, Member, MessageKind, NodeId, Numbering, Quorums, Role,
    SettingError, Value,
};

/// The protocol key of each attempt.
const ATTEMPTS: [(&str, Attempt); 3] =
    [("attempt-1", Attempt::First), ("attempt-2", Attempt::Every), ("attempt-3", Attempt::Check)];

impl Config {
    /// Returns the default cluster, if `key` names an attempt.
    pub fn usual(key: &str) -> Option<Self> {
        let (_, attempt) = ATTEMPTS.into_iter().find(|(other, _)| *other == key)?;
        let initial_values = [Some("Withdraw $20"), None, Some("Deposit $10")];
        Some(Config { attempt, servers: Member::numbered('S', 3, &initial_values) })
    }

    /// The number of servers.
    pub(super) fn count(&self) -> u32 {
        u32::try_from(self.servers.len()).expect("at most 9 servers")
    }

    /// The size of a majority.
    pub(super) fn majority(&self) -> u32 {
        self.count() / 2 + 1
    }

    /// The ids of the servers.
    pub(super) fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..u8::try_from(self.servers.len()).expect("at most 9 servers")).map(NodeId)
    }
}

impl Cluster for Config {
    fn key(&self) -> &'static str {
        let (key, _) = ATTEMPTS
            .into_iter()
            .find(|(_, attempt)| *attempt == self.attempt)
            .expect("every attempt has a key");
        key
    }

    fn size(&self) -> usize {
        self.servers.len()
    }

    fn name(&self, node: NodeId) -> &str {
        &self.servers[node.index()].name
    }

    fn role(&self, _: NodeId) -> Role {
        Role::Server
    }

    fn roles(&self) -> Vec<Role> {
        vec![Role::Server]
    }

    fn talk(&self, _: NodeId, _: NodeId) -> bool {
        true
    }

    fn kinds(&self) -> Vec<MessageKind> {
        let checks = [MessageKind::Check, MessageKind::Found];
        let checks = checks.into_iter().filter(|_| self.attempt == Attempt::Check);
        checks.chain([MessageKind::Accept, MessageKind::Accepted]).collect()
    }

    fn numbering(&self) -> Numbering {
        Numbering::Unnumbered
    }

    fn quorums(&self) -> Option<Quorums> {
        Some(Quorums::majority(self.ids().collect()))
    }

    fn votes_once(&self) -> bool {
        self.attempt == Attempt::First
    }

    fn values(&self) -> Vec<&Value> {
        self.servers.iter().filter_map(|server| server.wants.as_ref()).collect()
    }

    fn validate(&self) -> Result<Vec<ConfigWarning>, ConfigError> {
        Member::check(&self.servers, 2..=9).map(|()| Vec::new())
    }

    fn settings(&self) -> Vec<(&'static str, String)> {
        vec![("servers", Member::write_list(&self.servers))]
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), SettingError> {
        match key {
            "servers" => self.servers = Member::parse_list(value)?,
            _ => return Err(SettingError::Unknown),
        }
        Ok(())
    }

    fn has_act(&self, _: Role, act: Act) -> bool {
        act == Act::SendAccept || act == Act::SendCheck && self.sends(MessageKind::Check)
    }
}
