//! Given Raft logs: their notation, and the run that leads to them.

use super::{Failure, assignments, spend};
use crate::LessonError;
use crate::source::{Place, Span};
use check::raft_reach::{TermTable, leave_in_office, prefer_as_last_leader, witness};
use protocol::raft::Config;
use protocol::{Cluster, FieldKey, NodeSet, Setup};
use sim::History;
use text::{Notation, Terms, say};

/// The terms in every server's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct RaftLogs {
    config: Config,
    table: TermTable,
    /// The servers that the lesson declares to be leaders.
    leaders: NodeSet,
}

/// Parses lists such as `S1: log = 1 1 2, state = leader; S2: log = none`.
pub(super) fn parse<'a>(
    notation: &Notation<'_>,
    config: &Config,
    place: Place,
    lists: impl IntoIterator<Item = Span<'a>>,
) -> Result<RaftLogs, LessonError> {
    // The commit rule does not affect the logs.
    let changed = config.rules().into_iter().find(|(key, value)| {
        *key != "commit" && config.options(key).first().is_some_and(|usual| value != usual)
    });
    if let Some(key) = changed.map(|(key, _)| key).or(config.begins_led.then_some("begins")) {
        return Err(place.error("lesson-given-setting", &[("key", key.into())]));
    }
    let mut logs = vec![Vec::new(); config.servers.into()];
    let mut leaders = NodeSet::default();
    for (index, key, value) in assignments(notation, lists, "lesson-bad-terms")? {
        if key == FieldKey::Phase && value.is("leader") {
            leaders.insert(config.server_ids().nth(index).expect("the index is that of a server"));
            continue;
        }
        if key == FieldKey::Phase && value.is("follower") {
            continue;
        }
        let terms = TermTable::parse_log(value.text).ok().filter(|_| key == FieldKey::Log);
        logs[index] = terms.ok_or_else(|| value.quoting_error("lesson-bad-terms"))?;
    }
    let table = TermTable::new(logs).map_err(|error| {
        let (key, facts) = error.reason();
        place.error("lesson-given-undecided", &[("why", notation.with_facts(key, &facts).into())])
    })?;
    Ok(RaftLogs { config: config.clone(), table, leaders })
}

impl RaftLogs {
    pub(super) fn search(&self) -> Result<History, Failure> {
        let mut plan = spend(|budget| self.table.plan(budget))?.map_err(|obstacle| {
            let notation = Notation { setup: &Setup::Raft(self.config.clone()), terms: Terms::Standard };
            let reasons = obstacle
                .reasons(&self.table)
                .into_iter()
                .map(|(key, facts)| notation.with_facts(key, &facts));
            Failure::Unreachable(reasons.collect::<Vec<_>>().join(" "))
        })?;
        if let [leader] = self.leaders.iter().collect::<Vec<_>>()[..] {
            prefer_as_last_leader(&mut plan, leader);
        }
        let run =
            witness(&self.config, &plan).ok_or_else(|| Failure::Undecided(say("lesson-needs-batch", &[])))?;
        leave_in_office(run, &self.config, self.leaders).map_err(|server| {
            Failure::Undecided(say("lesson-given-no-leader", &[("node", self.config.name(server).into())]))
        })
    }
}
