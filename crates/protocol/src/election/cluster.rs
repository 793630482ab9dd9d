//! The `Cluster` implementation: nodes, topology and textual settings.

use super::{Config, Drives};
use crate::settings::option;
use crate::{
    Act, Cluster, ConfigError, ConfigWarning, Member, MessageKind, NodeId, Numbering, Quorums, Role,
    SettingError, Timer, Value, synod,
};

/// The options of the `drives` setting.
const DRIVES: [&str; 2] = ["nothing", "paxos"];

impl Config {
    /// The default cluster, if `key` names this protocol.
    pub fn usual(key: &str) -> Option<Self> {
        let initial_values = [None, None, Some("Withdraw $20"), None, Some("Deposit $50")];
        let servers = Member::numbered('S', 5, &initial_values);
        let paxos = || synod::Config::servers(&servers, synod::Adoption::Highest);
        (key == "election").then(|| Config { drives: Drives::Nothing, paxos: paxos() })
    }
}

impl Cluster for Config {
    fn key(&self) -> &'static str {
        "election"
    }

    fn size(&self) -> usize {
        self.paxos.size()
    }

    fn name(&self, node: NodeId) -> &str {
        self.paxos.name(node)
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
        let paxos_kinds = if self.drives == Drives::Paxos { self.paxos.kinds() } else { Vec::new() };
        [MessageKind::Heartbeat].into_iter().chain(paxos_kinds).collect()
    }

    fn numbering(&self) -> Numbering {
        self.paxos.numbering
    }

    fn quorums(&self) -> Option<Quorums> {
        self.paxos.quorums().filter(|_| self.drives == Drives::Paxos)
    }

    fn elects(&self) -> bool {
        true
    }

    fn values(&self) -> Vec<&Value> {
        self.paxos.values()
    }

    fn validate(&self) -> Result<Vec<ConfigWarning>, ConfigError> {
        Member::check(&self.paxos.members(), 2..=9).map(|()| Vec::new())
    }

    fn settings(&self) -> Vec<(&'static str, String)> {
        let drives = DRIVES[usize::from(self.drives == Drives::Paxos)];
        let servers = Member::write_list(&self.paxos.members());
        [("servers", servers), ("drives", drives.to_owned())].into_iter().chain(self.rules()).collect()
    }

    fn rules(&self) -> Vec<(&'static str, String)> {
        self.paxos.unusual_rules().filter(|(key, _)| *key == "ties").collect()
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), SettingError> {
        match key {
            "servers" => self.paxos.set_servers(&Member::parse_list(value)?),
            "drives" if option(&DRIVES, value)? == 0 => self.drives = Drives::Nothing,
            "drives" => self.drives = Drives::Paxos,
            "ties" => self.paxos.set_rule(key, value)?,
            _ => return Err(SettingError::Unknown),
        }
        Ok(())
    }

    fn options(&self, key: &str) -> &'static [&'static str] {
        match key {
            "drives" => &DRIVES,
            "ties" => self.paxos.options(key),
            _ => &[],
        }
    }

    fn has_act(&self, role: Role, act: Act) -> bool {
        self.sends(MessageKind::Prepare) && self.paxos.has_act(role, act)
    }

    fn has_timer(&self, role: Role, timer: Timer) -> bool {
        timer == Timer::Heartbeat || self.sends(MessageKind::Prepare) && self.paxos.has_timer(role, timer)
    }
}
