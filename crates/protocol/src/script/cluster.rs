//! The cluster that runs a script, and its textual settings.

use super::{LabStage, Program, limits};
use crate::{
    Act, Ballot, Cluster, ConfigError, ConfigWarning, MessageKind, NodeId, Numbering, Quorums, Role,
    SettingError, Value,
};
use std::rc::Rc;

const PROPOSERS: [&str; 5] = ["P1", "P2", "P3", "P4", "P5"];
const ACCEPTORS: [&str; 9] = ["A1", "A2", "A3", "A4", "A5", "A6", "A7", "A8", "A9"];
const VALUES: [&str; PROPOSERS.len()] = ["x", "y", "z", "u", "v"];

/// A cluster of proposers and acceptors that run a student's code. Clones share the compiled program and its cache.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    program: Rc<Program>,
    size: Size,
    values: [Value; VALUES.len()],
}

/// The number of nodes in each role. Proposers have the lower ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
pub struct Size {
    pub proposers: u8,
    pub acceptors: u8,
}

impl Size {
    /// The ids of a role's nodes. Scripts number them from 1.
    pub fn nodes(self, role: Role) -> impl Iterator<Item = NodeId> + Clone {
        let ids = if role == Role::Proposer {
            0..self.proposers
        } else {
            self.proposers..self.proposers + self.acceptors
        };
        ids.map(NodeId)
    }

    /// The number by which scripts know a node.
    pub fn number(self, node: NodeId) -> u8 {
        node.0.checked_sub(self.proposers).unwrap_or(node.0) + 1
    }

    /// Ballots are dealt to the proposers in turn, starting with 1.
    pub fn ballot(self, round: u32) -> Ballot {
        let owner = round.checked_sub(1).map_or(0, |index| index % u32::from(self.proposers));
        Ballot { round, proposer: NodeId(u8::try_from(owner).expect("below the number of proposers")) }
    }
}

impl Config {
    /// The protocol's key.
    pub const KEY: &str = "script";
    /// The setting that holds the source.
    pub const CODE: &str = "code";
    /// The setting that names the stage.
    pub const STAGE: &str = "stage";

    /// Creates a cluster of two proposers and three acceptors. Code with errors is allowed; its nodes report them.
    pub fn new(source: &str, stage: LabStage) -> Self {
        let size = Size { proposers: 2, acceptors: 3 };
        Config { program: Rc::new(Program::new(source, stage)), size, values: VALUES.map(Value::new) }
    }

    /// The default cluster, which runs the reference solution, if `key` names this protocol.
    pub fn usual(key: &str) -> Option<Self> {
        (key == Self::KEY).then(|| Config::new(&LabStage::Whole.solution(), LabStage::Whole))
    }

    /// The code that the nodes run.
    pub fn program(&self) -> &Program {
        &self.program
    }

    /// Returns the cluster with other numbers of nodes.
    #[must_use]
    pub fn resized(&self, proposers: u8, acceptors: u8) -> Self {
        Config { size: Size { proposers, acceptors }, ..self.clone() }
    }

    /// Returns the cluster with another one's code.
    #[must_use]
    pub fn with_program_of(&self, other: &Config) -> Self {
        Config { size: self.size, ..other.clone() }
    }

    /// Returns the cluster with code that keeps no history, if this code does.
    pub fn without_history(&self) -> Option<Self> {
        Some(Config { program: Rc::new(self.program.without_history()?), ..self.clone() })
    }

    pub(super) fn counts(&self) -> Size {
        self.size
    }

    /// Returns a proposer's lowest ballot that is not below `lowest`.
    pub fn round_from(&self, proposer: NodeId, lowest: u32) -> u32 {
        let mut rounds = lowest..lowest + u32::from(self.size.proposers);
        rounds.find(|&round| self.size.ballot(round).proposer == proposer).expect("ballots are dealt in turn")
    }

    /// The value that a proposer is asked to propose.
    pub(crate) fn value_of(&self, proposer: NodeId) -> &Value {
        &self.values[proposer.index()]
    }
}

impl Cluster for Config {
    fn key(&self) -> &'static str {
        Self::KEY
    }

    fn size(&self) -> usize {
        usize::from(self.size.proposers + self.size.acceptors)
    }

    fn name(&self, node: NodeId) -> &str {
        let names: &[&str] = if self.role(node) == Role::Proposer { &PROPOSERS } else { &ACCEPTORS };
        names[usize::from(self.size.number(node) - 1)]
    }

    fn role(&self, node: NodeId) -> Role {
        if node.0 < self.size.proposers { Role::Proposer } else { Role::Acceptor }
    }

    fn roles(&self) -> Vec<Role> {
        vec![Role::Proposer, Role::Acceptor]
    }

    fn talk(&self, a: NodeId, b: NodeId) -> bool {
        self.role(a) != self.role(b)
    }

    fn kinds(&self) -> Vec<MessageKind> {
        use MessageKind::{Accept, Accepted, Prepare, Promise, Reject};
        let refusal = self.program.source().contains("reject").then_some(Reject);
        [Prepare, Promise, Accept, Accepted].into_iter().chain(refusal).collect()
    }

    fn numbering(&self) -> Numbering {
        Numbering::Plain
    }

    fn quorums(&self) -> Option<Quorums> {
        Some(Quorums::majority(self.size.nodes(Role::Acceptor).collect()))
    }

    fn values(&self) -> Vec<&Value> {
        self.values.iter().take(self.size.proposers.into()).collect()
    }

    fn validate(&self) -> Result<Vec<ConfigWarning>, ConfigError> {
        match self.size {
            Size { proposers: 0, .. } => Err(ConfigError::Proposers(0)),
            Size { acceptors: 0, .. } => Err(ConfigError::Acceptors(0)),
            _ => Ok(Vec::new()),
        }
    }

    fn settings(&self) -> Vec<(&'static str, String)> {
        vec![
            ("proposers", self.size.proposers.to_string()),
            ("acceptors", self.size.acceptors.to_string()),
            (Self::STAGE, self.program.stage().key().to_owned()),
            (Self::CODE, self.program.source().to_owned()),
        ]
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), SettingError> {
        let count = |most: usize| {
            value.parse::<u8>().ok().filter(|&parsed| usize::from(parsed) <= most).ok_or(SettingError::Bad)
        };
        match key {
            "proposers" => self.size.proposers = count(PROPOSERS.len())?,
            "acceptors" => self.size.acceptors = count(ACCEPTORS.len())?,
            Self::STAGE => {
                let stage = value.parse().map_err(|_| SettingError::Bad)?;
                self.program = Rc::new(Program::new(self.program.source(), stage));
            }
            Self::CODE if value.len() > limits::SOURCE => return Err(SettingError::Bad),
            Self::CODE => self.program = Rc::new(Program::new(value, self.program.stage())),
            _ => return Err(SettingError::Unknown),
        }
        Ok(())
    }

    fn has_act(&self, role: Role, act: Act) -> bool {
        role.proposes() && matches!(act, Act::Prepare { .. })
    }
}
