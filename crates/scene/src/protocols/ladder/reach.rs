//! Explains the answer to "Can these logs occur?".

use crate::protocols::synod::reach::{Names, ReachView, obstacle_text};
use check::logs::search::PlannedBallot;
use check::logs::{LogObstacle, Witness, reach_logs};
use check::{LogTable, ReachError, VoteTable};
use protocol::{NodeId, NodeSet, Setup};
use text::say;

pub(crate) const SERVERS: Names = Names('S');

pub(crate) fn log_view(table: &LogTable) -> Result<ReachView, ReachError> {
    let (run, explanation) = match reach_logs(table)? {
        Ok(Witness { run, plan }) => {
            let config = if let Setup::Ladder(config) = &**run.world().setup() { Some(config) } else { None };
            let ballots = plan.iter().map(|planned| {
                ballot_text(planned, config.map(|config| config.round(planned.number).proposer))
            });
            let skips_slots =
                plan.iter().any(|planned| planned.slots[planned.executed..].iter().any(Option::is_none));
            let remarks = [(skips_slots, "logs-rest"), (config.is_none(), "logs-separate-leader")];
            let explanation = ballots
                .chain(remarks.into_iter().filter(|remark| remark.0).map(|(_, key)| say(key, &[])))
                .collect();
            (Some(run), explanation)
        }
        Err(LogObstacle::Slot(slot, obstacle)) => {
            let votes = VoteTable::of(table.target().slot(slot).votes);
            let heading = say("logs-impossible-slot", &[("slot", (slot + 1).to_string().into())]);
            (None, [heading].into_iter().chain(obstacle_text(SERVERS, &votes, &obstacle)).collect())
        }
        Err(LogObstacle::Ballot(ballot)) => {
            let verdict = say("logs-impossible-ballot", &[("ballot", ballot.to_string().into())]);
            (None, [verdict].into_iter().chain(objections(table, ballot)).collect())
        }
    };
    Ok(ReachView { run, explanation, quorums: Vec::new(), table: SERVERS.label(table.cells()) })
}

fn names(servers: NodeSet) -> String {
    servers.iter().map(|server| SERVERS.of(server.index())).collect::<Vec<_>>().join(", ")
}

fn ballot_text(ballot: &PlannedBallot, leader: Option<NodeId>) -> String {
    let node = ("node", names(leader.into_iter().collect()).into());
    let args = [node, ("ballot", ballot.number.to_string().into()), ("nodes", names(ballot.quorum).into())];
    let executed =
        (ballot.executed > 0).then(|| say("logs-executed", &[("slot", ballot.executed.to_string().into())]));
    let proposals = (1_u32..).zip(&ballot.slots).filter_map(|(slot, vote)| {
        let vote = vote.as_ref()?;
        let args = [
            ("slot", slot.into()),
            ("value", vote.value.as_str().into()),
            ("nodes", names(vote.voters).into()),
        ];
        Some(say(if vote.is_adopted { "logs-adopted" } else { "logs-free" }, &args))
    });
    [say(if leader.is_some() { "logs-led-ballot" } else { "logs-ballot" }, &args)]
        .into_iter()
        .chain(executed)
        .chain(proposals)
        .collect::<Vec<_>>()
        .join(" ")
}

/// Names, for each majority, a slot in which its lower votes would force another command on this ballot. Returns nothing
/// if that is not evident for every majority.
fn objections(table: &LogTable, ballot: u32) -> Vec<String> {
    const MAJORITIES_MAX: usize = 10;
    let target = table.target();
    let objection = |(members, _): (Vec<usize>, _)| {
        let nodes = members.iter().map(|&index| SERVERS.of(index)).collect::<Vec<_>>().join(", ");
        (1_u32..).zip(&target.slots).find_map(|(slot, votes)| {
            let proposed = votes.iter().flatten().find(|vote| vote.ballot == ballot)?;
            let highest =
                members.iter().flat_map(|&index| &votes[index]).filter(|vote| vote.ballot < ballot).max()?;
            let args = [
                ("nodes", nodes.as_str().into()),
                ("slot", slot.into()),
                ("vote", highest.to_string().into()),
            ];
            (highest.value != proposed.value).then(|| say("logs-objection", &args))
        })
    };
    let first = VoteTable::of(target.slot(0).votes);
    let all: Option<Vec<String>> = first.quorums().into_iter().map(objection).collect();
    all.filter(|all| all.len() <= MAJORITIES_MAX).unwrap_or_default()
}
