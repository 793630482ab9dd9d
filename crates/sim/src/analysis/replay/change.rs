//! The changes under which a run can be replayed, and their form in a link.

use super::Retiming;
use crate::{Event, History, MsgId};
use protocol::{NodeId, Numbering, Setup};
use std::fmt;

/// The key of the setting that stands for the number of acceptors or servers, in any protocol.
pub const SIZE: &str = "size";

const SAME_BALLOT: &str = "same-ballot";

/// What is different in a replay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// These messages are lost.
    Lose(Vec<MsgId>),
    /// The node crashes after this many steps.
    Crash(NodeId, usize),
    /// The node crashes after this many steps, and restarts at once.
    Reboot(NodeId, usize),
    /// Like a reboot, but the node also loses its disk.
    Wipe(NodeId, usize),
    /// The message arrives after this many steps, even if it was lost.
    Move(MsgId, usize),
    /// The same for the messages of a round, except those that have a change of their own.
    MoveRound(Vec<MsgId>, usize),
    /// A copy of the message arrives after this many steps.
    Duplicate(MsgId, usize),
    /// After this many steps, the node's links are cut, and what is on its way to the node is lost.
    Isolate(NodeId, usize),
    /// The step at this position does not happen.
    Omit(usize),
    /// All proposers start with the same plain number.
    SameBallot,
    /// The clock has other settings, from the moment when it is turned on.
    Timing(Retiming),
    /// The cluster has these settings.
    Settings(Vec<(String, String)>),
}

impl Change {
    /// Parses a change such as `lose=3,4`, `crash=2,5` or `size=5,adoption=own`.
    pub fn parse(text: &str) -> Option<Self> {
        if text == SAME_BALLOT {
            return Some(Change::SameBallot);
        }
        let (kind, numbers) = text.split_once('=')?;
        let arrival = |change: fn(MsgId, usize) -> Change| {
            let (message, after) = numbers.split_once(',')?;
            Some(change(MsgId(message.parse().ok()?), after.parse().ok()?))
        };
        let fault = |change: fn(NodeId, usize) -> Change| {
            let (node, after) = numbers.split_once(',')?;
            Some(change(NodeId(node.parse().ok()?), after.parse().ok()?))
        };
        let setting =
            |pair: &str| pair.split_once('=').map(|(key, value)| (key.to_owned(), value.to_owned()));
        let messages = |ids: &str| ids.split(',').map(|id| id.parse().ok().map(MsgId)).collect::<Option<_>>();
        match kind {
            "lose" => messages(numbers).map(Change::Lose),
            "move-round" => {
                let (ids, after) = numbers.rsplit_once(',')?;
                Some(Change::MoveRound(messages(ids)?, after.parse().ok()?))
            }
            "crash" => fault(Change::Crash),
            "reboot" => fault(Change::Reboot),
            "wipe" => fault(Change::Wipe),
            "timing" => numbers.parse().ok().map(Change::Timing),
            "isolate" => fault(Change::Isolate),
            "move" => arrival(Change::Move),
            "duplicate" => arrival(Change::Duplicate),
            "omit" => numbers.parse().ok().map(Change::Omit),
            _ => text.split(',').map(setting).collect::<Option<_>>().map(Change::Settings),
        }
    }

    /// The node that a fault hits, and the number of steps before it.
    pub(crate) fn victim(&self) -> Option<(NodeId, usize)> {
        use Change::{Crash, Isolate, Reboot, Wipe};
        match *self {
            Crash(node, after) | Reboot(node, after) | Wipe(node, after) | Isolate(node, after) => {
                Some((node, after))
            }
            _ => None,
        }
    }

    /// Whether this change concerns the same thing as an earlier one, and so takes its place.
    pub fn replaces(&self, earlier: &Change) -> bool {
        use Change::{Crash, Duplicate, Isolate, Lose, Move, MoveRound, Reboot, Settings, Timing, Wipe};
        match (self, earlier) {
            (MoveRound(messages, _), MoveRound(moved, _)) => moved.iter().any(|id| messages.contains(id)),
            (Lose(messages), Lose(lost) | MoveRound(lost, _)) => lost.iter().all(|id| messages.contains(id)),
            (Lose(messages) | MoveRound(messages, _), Move(id, _)) => messages.contains(id),
            (Move(id, _), Lose(lost)) => *lost == [*id],
            (Move(id, _), Move(other, _)) | (Duplicate(id, _), Duplicate(other, _)) => id == other,
            (Crash(node, _), Crash(other, _)) | (Isolate(node, _), Isolate(other, _)) => node == other,
            (Crash(..) | Reboot(..) | Wipe(..), Crash(..) | Reboot(..) | Wipe(..)) => {
                self.victim() == earlier.victim()
            }
            (Timing(new), Timing(old)) => new == old || new.sets_backoff() && old.sets_backoff(),
            (Settings(new), Settings(old)) => old.iter().all(|(old_key, _)| {
                // Another size starts with the run's own quorums again.
                new.iter().any(|(key, _)| key == old_key || key == SIZE && is_quorum(old_key))
            }),
            _ => self == earlier,
        }
    }

    /// Returns the change that sets these settings back to a cluster's, or `None` for a fault.
    pub fn reverted(&self, original: &Setup) -> Option<Change> {
        let Change::Settings(settings) = self else { return None };
        let value = |key: &str| match key {
            SIZE => Some(original.with_role(original.replicated_role()).count().to_string()),
            "promise-quorum" => Some(original.quorums()?.promise.to_string()),
            "accept-quorum" => Some(original.quorums()?.accept.to_string()),
            _ => original.all_settings().into_iter().find(|(own, _)| *own == key).map(|(_, value)| value),
        };
        let reverted = settings.iter().map(|(key, _)| Some((key.clone(), value(key)?)));
        reverted.collect::<Option<_>>().map(Change::Settings)
    }

    /// Whether a fault can happen in a run that is replayed on this cluster.
    fn fits(&self, run: &History, cluster: &Setup) -> bool {
        let original = run.world().setup();
        match self {
            Change::Lose(messages) => messages.iter().all(|&id| run.journey(id).is_some()),
            &(Change::Move(id, after) | Change::Duplicate(id, after)) => run
                .journey(id)
                .is_some_and(|(packet, _)| (packet.sent_at as usize..=run.position()).contains(&after)),
            Change::MoveRound(messages, after) => {
                messages.iter().all(|&id| Change::Move(id, *after).fits(run, cluster))
            }
            &Change::Omit(position) => (1..=run.position()).contains(&position) && is_optional(run, position),
            Change::Timing(retiming) => retiming.affects(run),
            &(Change::Crash(node, after)
            | Change::Reboot(node, after)
            | Change::Wipe(node, after)
            | Change::Isolate(node, after)) => {
                let exists =
                    node.index() < original.size() && cluster.node_named(original.name(node)).is_some();
                exists && after <= run.position() && !run.at(after).world.is_down(node)
            }
            Change::Settings(_) | Change::SameBallot => true,
        }
    }
}

/// Whether a step was the user's choice, and concerns neither a message nor the clock.
fn is_optional(run: &History, position: usize) -> bool {
    let is_choice = |event: &Event| {
        event.message().is_none()
            && event.bare().as_clock().is_none()
            && !run.at(position - 1).world.is_due(event)
    };
    run.at(position).event().is_some_and(is_choice)
}

/// Returns `None` if the cluster has no rival proposers, or if they already share their ballots.
fn with_same_ballot(setup: &Setup) -> Option<Setup> {
    let mut config = setup.apart().filter(|config| config.proposers.len() > 1)?.clone();
    let first = config.proposers[0].first;
    config.numbering = Numbering::Plain;
    config.proposers.iter_mut().for_each(|proposer| proposer.first = first);
    Some(Setup::Synod(config)).filter(|changed| changed != setup)
}

fn is_quorum(key: &str) -> bool {
    key.ends_with("-quorum")
}

/// Changes that apply together. All refer to the steps, nodes and messages of the original run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Changes(Vec<Change>);

impl Changes {
    const SEPARATOR: &str = "+";

    /// Parses changes such as `keep-promise=no+reboot=3,15`.
    pub fn parse(text: &str) -> Option<Self> {
        let add = |changes: Changes, text| Some(changes.with(&Change::parse(text)?));
        text.split(Self::SEPARATOR).try_fold(Changes::default(), add)
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Change> {
        self.0.iter()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds a change. Each setting becomes a change of its own, so that it can be removed alone.
    #[must_use]
    pub fn with(&self, change: &Change) -> Changes {
        let kept = self.iter().filter(|earlier| !change.replaces(earlier)).cloned();
        let added = match change {
            Change::Settings(settings) => {
                settings.chunks(1).map(|one| Change::Settings(one.to_vec())).collect()
            }
            fault => vec![fault.clone()],
        };
        let all = Changes(kept.chain(added).collect());
        Changes(all.iter().filter(|change| !all.is_overridden(change)).cloned().collect())
    }

    /// Whether every message of a change has a change of its own.
    fn is_overridden(&self, change: &Change) -> bool {
        match change {
            Change::Lose(messages) => !messages.is_empty() && messages.iter().all(|&id| self.moves(id)),
            _ => self.moved_by(change).is_some_and(|(messages, _)| messages.is_empty()),
        }
    }

    /// The messages whose arrival a change decides, and the number of steps before it.
    pub(super) fn moved_by(&self, change: &Change) -> Option<(Vec<MsgId>, usize)> {
        match change {
            &(Change::Move(id, after) | Change::Duplicate(id, after)) => Some((vec![id], after)),
            Change::MoveRound(messages, after) => {
                let together = messages.iter().filter(|&&id| !self.moves(id) && !self.loses(id));
                Some((together.copied().collect(), *after))
            }
            _ => None,
        }
    }

    /// Removes a change. The quorums that were chosen for a size go with it.
    #[must_use]
    pub fn without(&self, change: &Change) -> Changes {
        Changes(self.iter().filter(|other| !change.replaces(other)).cloned().collect())
    }

    /// Removes a change, and no other.
    #[must_use]
    pub fn except(&self, change: &Change) -> Changes {
        Changes(self.iter().filter(|other| *other != change).cloned().collect())
    }

    pub(crate) fn settings(&self) -> impl Iterator<Item = &(String, String)> {
        self.iter()
            .flat_map(|change| if let Change::Settings(settings) = change { &settings[..] } else { &[] })
    }

    pub fn has(&self, change: &Change) -> bool {
        self.0.contains(change)
    }

    pub fn alter_cluster(&self) -> bool {
        self.settings().next().is_some() || self.has(&Change::SameBallot)
    }

    pub(super) fn retimed(&self, event: Event) -> Event {
        self.iter().fold(event, |event, change| match change {
            Change::Timing(retiming) => retiming.applied_to(&event).unwrap_or(event),
            _ => event,
        })
    }

    pub(crate) fn moves(&self, id: MsgId) -> bool {
        self.iter().any(|change| matches!(*change, Change::Move(moved, _) if moved == id))
    }

    pub fn loses(&self, id: MsgId) -> bool {
        !self.moves(id)
            && self.iter().any(|change| matches!(change, Change::Lose(messages) if messages.contains(&id)))
    }

    /// Returns the cluster for the replay of a run, or `None` if a change does not apply to that run.
    pub fn cluster(&self, run: &History) -> Option<Setup> {
        let mut setup = Setup::clone(run.world().setup());
        for (key, value) in self.settings() {
            if key == SIZE {
                setup = setup.resized(value.parse().ok().filter(|size| (1..=9).contains(size))?)?;
            } else if is_quorum(key) || setup.cluster().options(key).contains(&value.as_str()) {
                setup.cluster_mut().set(key, value).ok()?;
            } else {
                return None;
            }
        }
        if self.has(&Change::SameBallot) {
            setup = with_same_ballot(&setup)?;
        }
        let is_valid = !self.alter_cluster() || setup.cluster().validate().is_ok();
        (is_valid && self.iter().all(|change| change.fits(run, &setup))).then_some(setup)
    }
}

impl fmt::Display for Changes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.iter().map(Change::to_string).collect::<Vec<_>>().join(Self::SEPARATOR))
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ids =
            |messages: &[MsgId]| messages.iter().map(|id| id.0.to_string()).collect::<Vec<_>>().join(",");
        match self {
            Change::Lose(messages) => write!(f, "lose={}", ids(messages)),
            Change::MoveRound(messages, after) => write!(f, "move-round={},{after}", ids(messages)),
            Change::Crash(node, after) => write!(f, "crash={},{after}", node.0),
            Change::Reboot(node, after) => write!(f, "reboot={},{after}", node.0),
            Change::Wipe(node, after) => write!(f, "wipe={},{after}", node.0),
            Change::Timing(retiming) => write!(f, "timing={}", <&str>::from(retiming)),
            Change::Isolate(node, after) => write!(f, "isolate={},{after}", node.0),
            Change::Move(message, after) => write!(f, "move={},{after}", message.0),
            Change::Duplicate(message, after) => write!(f, "duplicate={},{after}", message.0),
            Change::Omit(position) => write!(f, "omit={position}"),
            Change::SameBallot => f.write_str(SAME_BALLOT),
            Change::Settings(settings) => {
                let pairs: Vec<String> =
                    settings.iter().map(|(key, value)| format!("{key}={value}")).collect();
                f.write_str(&pairs.join(","))
            }
        }
    }
}
