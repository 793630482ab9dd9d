//! The changes under which a run can be replayed, and their form in a link.

use crate::protocol::{NodeId, Setup};
use crate::sim::{History, MsgId};
use std::fmt;

/// The key of the setting that stands for the number of acceptors or servers, in any protocol.
pub(crate) const SIZE: &str = "size";

/// What is different in a replay.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum Change {
    /// These messages are lost.
    Lose(Vec<MsgId>),
    /// The node crashes after this many steps.
    Crash(NodeId, usize),
    /// The node crashes after this many steps, and restarts at once.
    Reboot(NodeId, usize),
    /// The cluster has these settings.
    Settings(Vec<(String, String)>),
}

impl Change {
    /// Parses a change such as `lose=3,4`, `crash=2,5` or `size=5,adoption=own`.
    pub fn parse(text: &str) -> Option<Self> {
        let (kind, numbers) = text.split_once('=')?;
        let fault = |change: fn(NodeId, usize) -> Change| {
            let (node, after) = numbers.split_once(',')?;
            Some(change(NodeId(node.parse().ok()?), after.parse().ok()?))
        };
        let setting =
            |pair: &str| pair.split_once('=').map(|(key, value)| (key.to_owned(), value.to_owned()));
        match kind {
            "lose" => numbers
                .split(',')
                .map(|id| id.parse().ok().map(MsgId))
                .collect::<Option<_>>()
                .map(Change::Lose),
            "crash" => fault(Change::Crash),
            "reboot" => fault(Change::Reboot),
            _ => text.split(',').map(setting).collect::<Option<_>>().map(Change::Settings),
        }
    }

    /// Returns the cluster for the replay of a run, or `None` if the change does not apply to that run.
    pub(crate) fn cluster(&self, run: &History) -> Option<Setup> {
        let mut setup = Setup::clone(run.world().setup());
        let applies = match self {
            Change::Lose(messages) => {
                let is_consumed = |id| run.steps().any(|(_, step)| step.event.message() == Some(id));
                messages.iter().all(|&id| run.world().packet(id).is_some() || is_consumed(id))
            }
            &(Change::Crash(node, after) | Change::Reboot(node, after)) => {
                node.index() < setup.size() && after <= run.position() && !run.at(after).world.is_down(node)
            }
            Change::Settings(settings) => {
                for (key, value) in settings {
                    if key == SIZE {
                        setup = setup.resized(value.parse().ok().filter(|size| (1..=9).contains(size))?)?;
                    } else if key.ends_with("-quorum")
                        || setup.cluster().options(key).contains(&value.as_str())
                    {
                        setup.cluster_mut().set(key, value).ok()?;
                    } else {
                        return None;
                    }
                }
                setup.cluster().validate().is_ok()
            }
        };
        applies.then_some(setup)
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Change::Lose(messages) => {
                let ids: Vec<String> = messages.iter().map(|id| id.0.to_string()).collect();
                write!(f, "lose={}", ids.join(","))
            }
            Change::Crash(node, after) => write!(f, "crash={},{after}", node.0),
            Change::Reboot(node, after) => write!(f, "reboot={},{after}", node.0),
            Change::Settings(settings) => {
                let pairs: Vec<String> =
                    settings.iter().map(|(key, value)| format!("{key}={value}")).collect();
                f.write_str(&pairs.join(","))
            }
        }
    }
}
