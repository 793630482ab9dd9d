//! Given votes in single-decree Paxos: their notation, and the run that leads to them.

use super::{Failure, assignments, spend};
use crate::LessonError;
use crate::script::pattern;
use crate::source::Span;
use check::{LastVote, Target, plan_within, witness};
use protocol::synod::{Adoption, Config};
use protocol::{Ballot, Cluster, FieldKey, NodeId, Numbering, Value};
use sim::History;
use text::{Notation, say};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Votes {
    config: Config,
    target: Target,
}

pub(super) fn parse<'a>(
    notation: &Notation<'_>,
    config: &Config,
    lists: impl IntoIterator<Item = Span<'a>>,
) -> Result<Votes, LessonError> {
    let mut target = Target::with_majorities(vec![None; config.acceptors.len()]);
    if let Some(quorums) = config.quorums() {
        (target.promise_quorum, target.accept_quorum) = (quorums.promise as usize, quorums.accept as usize);
    }
    for (index, key, value) in assignments(notation, lists, "lesson-bad-given")? {
        let invalid = || value.quoting_error("lesson-bad-given");
        let is_none = value.is("none") || value.is("-");
        match key {
            FieldKey::Accepted if is_none => {}
            FieldKey::Accepted => {
                let pair =
                    value.strip_prefix("(").and_then(|rest| rest.strip_suffix(")")).ok_or_else(invalid)?;
                let [ballot, value] = pair.split(',')[..] else { return Err(invalid()) };
                let value = Some(Value::new(value.text)).filter(Value::is_sound).ok_or_else(invalid)?;
                target.votes[index] = Some(LastVote { ballot: rank(notation, config, ballot)?, value });
            }
            FieldKey::Promised => {
                target.promises[index] =
                    Some(if is_none || value.is("0") { 0 } else { rank(notation, config, value)? });
            }
            _ => return Err(invalid()),
        }
    }
    Ok(Votes { config: config.clone(), target })
}

pub(super) fn is_standard(config: &Config) -> bool {
    config.adoption == Adoption::Highest
        && config.unusual_rules().all(|(key, _)| ["ties", "server-ballots"].contains(&key))
}

fn proposer_count(config: &Config) -> u32 {
    u32::try_from(config.proposers.len()).expect("at most 9 proposers")
}

/// Returns the position of a ballot among all ballots of the cluster, counted from 1.
fn rank(notation: &Notation<'_>, config: &Config, text: Span<'_>) -> Result<u32, LessonError> {
    if config.numbering == Numbering::Plain {
        return text.number();
    }
    match pattern::leading_ballot(notation, text)? {
        (Some(pattern::Number { round: round @ 1.., proposer: Some(owner) }), rest)
            if rest.text.is_empty() && config.owns_numbers(owner) =>
        {
            Ok((round - 1) * proposer_count(config) + u32::from(owner.0) + 1)
        }
        _ => Err(text.quoting_error("lesson-given-pair")),
    }
}

impl Votes {
    /// The inverse of [`rank`]. All plain ballots are assigned to the last proposer.
    fn ballot(&self, rank: u32) -> Ballot {
        let count = proposer_count(&self.config);
        let (round, owner) = if self.config.numbering == Numbering::Plain {
            (rank, count - 1)
        } else {
            ((rank - 1) / count + 1, (rank - 1) % count)
        };
        Ballot { round, proposer: NodeId(u8::try_from(owner).expect("at most 9 proposers")) }
    }

    pub(super) fn search(&self) -> Result<History, Failure> {
        let plan = spend(|budget| plan_within(&self.target, budget))?.map_err(|obstacle| {
            let node = self.config.acceptors[obstacle.acceptor].as_str();
            Failure::Unreachable(say("lesson-impossible-vote", &[("node", node.into())]))
        })?;
        let run = witness(&self.config, &self.target, &plan, |rank| self.ballot(rank));
        run.ok_or_else(|| Failure::Undecided(say("lesson-no-run-found", &[])))
    }
}
