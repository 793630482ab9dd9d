//! Given logs: their notation, and the run that leads to them.

use super::{Failure, assignments, spend};
use crate::LessonError;
use crate::script::pattern::{self, Number};
use crate::source::{Place, Span};
use check::logs::{LogObstacle, LogTarget};
use check::{LastVote, ladder_witness, pmmc_witness};
use protocol::{Ballot, FieldKey, NodeId, Setup, Value};
use sim::History;
use text::{Notation, say};

/// The votes in every slot, and the promises.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Logs {
    setup: Setup,
    target: LogTarget,
}

/// Checks that the search applies to a cluster.
pub(super) fn check_support(setup: &Setup, place: Place) -> Result<(), LessonError> {
    let unsupported = match setup {
        Setup::Ladder(config) => ladder_witness::unsupported_setting(config),
        Setup::Pmmc(config) => pmmc_witness::unsupported_setting(config),
        _ => return Err(place.error("lesson-given-protocol", &[])),
    };
    unsupported.map_or(Ok(()), |key| Err(place.error("lesson-given-setting", &[("key", key.into())])))
}

/// Parses lists such as `S1: accepted = {1:(1,x), 2:(2,y)}, promised = 2` and `a1: accepted = [<0.0, 1, A>]`.
pub(super) fn parse<'a>(
    notation: &Notation<'_>,
    lists: impl IntoIterator<Item = Span<'a>>,
) -> Result<Logs, LessonError> {
    let setup = notation.setup;
    let quorums = setup.quorums().expect("a supported protocol has quorums");
    let is_complete = matches!(setup, Setup::Pmmc(config) if !config.keeps_latest);
    let mut target = LogTarget { is_complete, ..LogTarget::new(quorums) };
    for (index, key, value) in assignments(notation, lists, "lesson-bad-log")? {
        let is_none = value.is("none") || value.is("-");
        match key {
            FieldKey::Round | FieldKey::Promised => {
                target.promises[index] =
                    Some(if is_none || value.is("0") { 0 } else { rank(notation, value)? });
            }
            FieldKey::Slots | FieldKey::Pvalues if is_none => {}
            FieldKey::Slots | FieldKey::Pvalues => {
                for entry in entries(value)? {
                    let (slot, vote) = vote(notation, entry)?;
                    let known = target.slots.get(slot).map_or(&[][..], |votes| &votes[index]);
                    if known.iter().any(|other| !is_complete || other.ballot == vote.ballot) {
                        return Err(entry.quoting_error("lesson-given-slot-twice"));
                    }
                    target.add(slot, index, vote);
                }
            }
            _ => return Err(value.error("lesson-given-field", &[])),
        }
    }
    Ok(Logs { setup: setup.clone(), target })
}

fn entries(list: Span<'_>) -> Result<Vec<Span<'_>>, LessonError> {
    let within = |open, close| list.strip_prefix(open)?.strip_suffix(close).map(Span::trim);
    let inner =
        within("{", "}").or_else(|| within("[", "]")).ok_or_else(|| list.quoting_error("lesson-bad-log"))?;
    if inner.text.starts_with('<') {
        let pvalues = inner.text.split_inclusive('>').map(|item| item.trim_start_matches([',', ' ']));
        return Ok(pvalues.map(|item| inner.part(item)).collect());
    }
    Ok(inner.split(',').into_iter().filter(|entry| !entry.text.is_empty()).collect())
}

/// Parses `SLOT:(BALLOT, VALUE)` or `<BALLOT, SLOT, VALUE>`. Returns the slot's index.
fn vote(notation: &Notation<'_>, entry: Span<'_>) -> Result<(usize, LastVote), LessonError> {
    let pvalue = || entry.strip_prefix("<")?.strip_suffix(">")?.split(',').try_into().ok();
    let numbered = || {
        let (slot, pair) = entry.split_once(":")?;
        let [ballot, value] = pair.strip_prefix("(")?.strip_suffix(")")?.split(',').try_into().ok()?;
        Some([ballot, slot, value])
    };
    let invalid = || entry.quoting_error("lesson-bad-log");
    let [ballot, slot, value]: [Span<'_>; 3] = pvalue().or_else(numbered).ok_or_else(invalid)?;
    let index = slot
        .text
        .parse::<u32>()
        .ok()
        .zip(notation.setup.first_slot())
        .and_then(|(number, first)| number.checked_sub(first));
    let index = index.ok_or_else(invalid)? as usize;
    let value = Some(Value::new(value.text)).filter(Value::is_sound).ok_or_else(invalid)?;
    if index >= LogTarget::SLOTS_MAX {
        return Err(too_large(slot));
    }
    Ok((index, LastVote { ballot: rank(notation, ballot)?, value }))
}

fn too_large(text: Span<'_>) -> LessonError {
    text.error(
        "reach-log-too-large",
        &[("slots", LogTarget::SLOTS_MAX.to_string().into()), ("max", LogTarget::BALLOT_MAX.into())],
    )
}

/// Returns the position of a ballot among all ballots of the cluster, counted from 1.
fn rank(notation: &Notation<'_>, text: Span<'_>) -> Result<u32, LessonError> {
    let rank = match (notation.setup, pattern::leading_ballot(notation, text)?) {
        (Setup::Pmmc(config), (Some(Number { round, proposer: Some(owner) }), rest))
            if rest.text.is_empty() =>
        {
            let position = (1..).zip(config.leader_ids(0)).find(|(_, leader)| *leader == owner);
            let (position, _) = position.ok_or_else(|| text.quoting_error("lesson-given-leader"))?;
            round.saturating_mul(config.leaders.into()).saturating_add(position)
        }
        (Setup::Pmmc(_), _) => return Err(text.quoting_error("lesson-given-leader")),
        _ => text.number()?,
    };
    if rank > LogTarget::BALLOT_MAX { Err(too_large(text)) } else { Ok(rank) }
}

impl Logs {
    /// The inverse of [`rank`].
    fn ballot(&self, rank: u32) -> Ballot {
        let leaders: Vec<NodeId> = self.setup.proposers().collect();
        let count = u32::try_from(leaders.len()).expect("at most 9 leaders");
        let round = if matches!(self.setup, Setup::Pmmc(_)) { (rank - 1) / count } else { rank };
        Ballot { round, proposer: leaders[((rank - 1) % count) as usize] }
    }

    pub(super) fn search(&self) -> Result<History, Failure> {
        let mut general = self.target.clone();
        // On the deck's rungs, a server stores a command that it has learned without promising its ballot.
        if self.setup.rung().is_some() {
            general.promises.fill(None);
        }
        let plan = spend(|budget| general.plan(budget))?
            .map_err(|obstacle| Failure::Unreachable(self.explain(&obstacle)))?;
        let run = match &self.setup {
            Setup::Pmmc(config) => {
                pmmc_witness::witness(config, &self.target, &plan, |rank| self.ballot(rank))
            }
            Setup::Ladder(config) => {
                self.check_own_votes()?;
                spend(|budget| ladder_witness::witness(config, &self.target, budget))?
                    .map(|witness| witness.run)
            }
            _ => None,
        };
        run.ok_or_else(|| Failure::Undecided(say("lesson-no-run-found", &[])))
    }

    /// Checks that each ballot's owner has voted for its own proposals.
    fn check_own_votes(&self) -> Result<(), Failure> {
        for (slot, votes) in (1_u32..).zip(&self.target.slots) {
            for vote in votes.iter().flatten() {
                let owner = self.ballot(vote.ballot).proposer;
                if votes[owner.index()].last().is_none_or(|own| own.ballot < vote.ballot) {
                    let args = [
                        ("node", self.setup.name(owner).into()),
                        ("ballot", vote.ballot.into()),
                        ("slot", slot.into()),
                    ];
                    return Err(Failure::Unreachable(say("lesson-impossible-own-vote", &args)));
                }
            }
        }
        Ok(())
    }

    fn explain(&self, obstacle: &LogObstacle) -> String {
        match obstacle {
            LogObstacle::Slot(slot, obstacle) => {
                let node =
                    self.setup.quorums().and_then(|quorums| quorums.voters.iter().nth(obstacle.acceptor));
                let slot = *slot + self.setup.first_slot().unwrap_or_default() as usize;
                let args = [
                    ("node", node.map_or("", |id| self.setup.name(id)).into()),
                    ("slot", slot.to_string().into()),
                ];
                say("lesson-impossible-slot", &args)
            }
            LogObstacle::Ballot(rank) => {
                let notation = Notation { setup: &self.setup, terms: text::Terms::Standard };
                say("lesson-impossible-ballot", &[("ballot", notation.ballot(self.ballot(*rank)).into())])
            }
        }
    }
}
