//! The `Cluster` implementation: nodes, topology and textual settings.

use super::{Config, Phases};
use crate::settings::option;
use crate::{
    Act, Cluster, ConfigError, ConfigWarning, Member, MessageKind, NodeId, Numbering, Quorums, Role,
    SettingError, Timer, Value,
};

/// The key of each protocol.
const PROTOCOLS: [(&str, Phases); 2] =
    [("two-phase-commit", Phases::Two), ("three-phase-commit", Phases::Three)];

/// The variants of three-phase commit, and their options for the setting `termination`.
const VARIANTS: &[Phases] = &[Phases::Three, Phases::ThreeWithTermination, Phases::ThreeWithStaleReports];
const TERMINATION: &[&str] = ["no", "yes", "stale-reports"].split_at(VARIANTS.len()).0;

impl Config {
    /// The coordinator's id.
    pub const COORDINATOR: NodeId = NodeId(0);

    /// Returns the default cluster, if `key` names two-phase or three-phase commit.
    pub fn usual(key: &str) -> Option<Self> {
        let (_, phases) = PROTOCOLS.into_iter().find(|(other, _)| *other == key)?;
        let participants = Member::numbered('P', 2, &[]);
        Some(Config { phases, coordinator: "C".to_owned(), participants })
    }

    /// Parses a participant's configured vote, which defaults to yes. Returns `None` if it is neither yes nor no.
    pub(super) fn vote(configured: Option<&Value>) -> Option<bool> {
        option(&["no", "yes"], configured.map_or("yes", Value::as_str)).ok().map(|index| index == 1)
    }

    /// Whether nodes run Skeen's termination and recovery protocols.
    pub fn has_termination(&self) -> bool {
        !matches!(self.phases, Phases::Two | Phases::Three)
    }

    /// Whether the termination protocol has its deliberate bug.
    pub(super) fn trusts_stale_reports(&self) -> bool {
        self.has_termination() && self.phases != Phases::ThreeWithTermination
    }

    /// The number of participants.
    pub(super) fn count(&self) -> u32 {
        u32::try_from(self.participants.len()).expect("at most 9 participants")
    }

    /// The ids of the participants.
    pub(super) fn participant_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=u8::try_from(self.participants.len()).expect("at most 9 participants")).map(NodeId)
    }

    /// The ids of all nodes except `me`.
    pub(super) fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        [Config::COORDINATOR].into_iter().chain(self.participant_ids()).filter(move |&node| node != me)
    }

    /// A participant's configuration.
    pub(super) fn member(&self, node: NodeId) -> &Member {
        &self.participants[node.index() - 1]
    }
}

impl Cluster for Config {
    fn key(&self) -> &'static str {
        PROTOCOLS[usize::from(self.phases != Phases::Two)].0
    }

    fn size(&self) -> usize {
        1 + self.participants.len()
    }

    fn name(&self, node: NodeId) -> &str {
        if node == Config::COORDINATOR { &self.coordinator } else { &self.member(node).name }
    }

    fn role(&self, node: NodeId) -> Role {
        if node == Config::COORDINATOR { Role::Coordinator } else { Role::Participant }
    }

    fn roles(&self) -> Vec<Role> {
        vec![Role::Coordinator, Role::Participant]
    }

    fn talk(&self, _: NodeId, _: NodeId) -> bool {
        true
    }

    fn kinds(&self) -> Vec<MessageKind> {
        use MessageKind::{Abort, Ack, CanCommit, Commit, Inquire, PreCommit, Prepare, State, Vote};
        let mut kinds = match self.phases {
            Phases::Two => vec![Prepare, Vote],
            _ => vec![CanCommit, Vote, PreCommit, Ack],
        };
        kinds.extend([Commit, Abort, Inquire, State]);
        kinds
    }

    fn numbering(&self) -> Numbering {
        Numbering::Unnumbered
    }

    /// Returns `None`: a commit must be unanimous, so the protocol has no quorums.
    fn quorums(&self) -> Option<Quorums> {
        None
    }

    fn validate(&self) -> Result<Vec<ConfigWarning>, ConfigError> {
        Member::check(&self.participants, 2..=9)?;
        let is_taken = self.participants.iter().any(|member| member.name == self.coordinator);
        if is_taken { Err(ConfigError::Names) } else { Ok(Vec::new()) }
    }

    fn settings(&self) -> Vec<(&'static str, String)> {
        let mut settings = vec![
            ("coordinator", self.coordinator.clone()),
            ("participants", Member::write_list(&self.participants)),
        ];
        if self.has_termination() {
            settings.extend(self.rules());
        }
        settings
    }

    fn rules(&self) -> Vec<(&'static str, String)> {
        let variant = VARIANTS.iter().position(|phases| *phases == self.phases);
        variant.map(|variant| ("termination", TERMINATION[variant].to_owned())).into_iter().collect()
    }

    fn options(&self, key: &str) -> &'static [&'static str] {
        if key == "termination" { TERMINATION } else { &[] }
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), SettingError> {
        let members = Member::parse_list(value);
        match (key, members) {
            ("coordinator", Ok(members)) => match &members[..] {
                [Member { name, wants: None }] => self.coordinator.clone_from(name),
                _ => return Err(SettingError::Bad),
            },
            ("participants", Ok(members))
                if members.iter().all(|member| Config::vote(member.wants.as_ref()).is_some()) =>
            {
                self.participants = members;
            }
            ("termination", _) if self.phases != Phases::Two => {
                self.phases = VARIANTS[option(TERMINATION, value)?];
            }
            ("coordinator" | "participants", _) => return Err(SettingError::Bad),
            _ => return Err(SettingError::Unknown),
        }
        Ok(())
    }

    fn has_act(&self, role: Role, act: Act) -> bool {
        role == Role::Coordinator && matches!(act, Act::Begin | Act::SendCommit | Act::SendAbort)
    }

    fn has_timer(&self, _: Role, timer: Timer) -> bool {
        timer == Timer::Timeout
    }
}
