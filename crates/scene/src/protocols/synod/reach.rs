//! Explains the answer to "Can this state happen?".

use crate::protocols::ladder::reach::log_view;
use check::logs::LogTarget;
use check::typed_table::fields::as_votes;
use check::typed_table::pairs::{Dotted, dotted};
use check::typed_table::{EMPTY, Layout, split_at_slashes, written};
use check::{Impossibility, LastVote, LogTable, Obstacle, ReachError, Reachability, VoteTable, reach};
use protocol::{Map, NodeId, Proposal};
use sim::History;
use text::{Notation, Terms, node_label, say};

/// A reachability verdict with its explanation.
pub struct ReachView {
    /// The run that leads to the table, if it is reachable.
    pub run: Option<History>,
    /// A sentence for each ballot of the run, or the reason why there is none.
    pub explanation: Vec<String>,
    /// For a reachable table, each majority and the value that a new proposer must send after its promises.
    pub quorums: Vec<(String, String)>,
    /// The table as it was read: each node's name and cells.
    pub table: Vec<(String, Vec<String>)>,
}

/// Checks whether a vote table such as `1:x - 3:y` is reachable, or a table of logs such as `1:x 1:y / 1:x - / - 2:z`. The
/// error is a message for the user.
pub fn reach_view(text: &str) -> Result<ReachView, String> {
    let Dotted { text, pairs } = dotted(&as_votes(text)).map_err(|[first, second]| {
        say("reach-tied-ballots", &[("first", first.into()), ("second", second.into())])
    })?;
    let text = &standard_form(&text)?;
    let answer = if LogTable::is_meant(text) {
        LogTable::parse(text).and_then(|(table, renumbered)| Ok((log_view(&table)?, renumbered)))
    } else {
        VoteTable::parse(text).and_then(|(table, renumbered)| Ok((vote_view(&table)?, renumbered)))
    };
    let (mut view, renumbered) = answer.map_err(|error| match error {
        ReachError::Cell(cell) if check::lacks_value(&cell) => {
            say("reach-no-value", &[("text", cell.into())])
        }
        ReachError::Cell(cell) if LogTable::is_meant(text) => say("logs-bad-cell", &[("text", cell.into())]),
        other => error_text(other),
    })?;
    if !renumbered.is_empty() {
        let equation = |(written, ballot): &(String, u32)| {
            format!("{} = {ballot}", pairs.get(written).unwrap_or(written))
        };
        let list: Vec<_> = renumbered.iter().map(equation).collect();
        view.explanation.insert(0, say("reach-renumbered", &[("list", list.join(", ").into())]));
    }
    Ok(view)
}

/// Rewrites a table as a list of votes, or as logs with slashes between them.
fn standard_form(text: &str) -> Result<String, String> {
    let layout = Layout::of(text).map_err(|error| {
        let (key, texts) = error.reason();
        say(key, &texts.into_iter().map(|(name, text)| (name, text.into())).collect::<Vec<_>>())
    })?;
    let is_vote = |row: &Vec<String>| {
        row.iter().skip(1).all(|cell| cell == EMPTY)
            && !row.iter().any(|cell| cell.contains('{') || cell.contains(")("))
    };
    Ok(match layout {
        Layout::List(cells) if text.trim_end().ends_with([',', ';']) && !cells.is_empty() => text.to_owned(),
        Layout::List(cells) if cells.iter().any(|cell| cell.starts_with('{')) => cells.join(" / "),
        Layout::List(cells) => cells.join(" "),
        Layout::Rows(rows) if rows.iter().all(is_vote) && split_at_slashes(text).len() == 1 => {
            rows.iter().map(|row| row.first().map_or(EMPTY, String::as_str)).collect::<Vec<_>>().join(" ")
        }
        Layout::Rows(rows) if rows.len() == 1 && !text.contains('{') => {
            return Err(say("table-one-log", &[]));
        }
        Layout::Rows(rows) => written(&rows),
    })
}

fn vote_view(table: &VoteTable) -> Result<ReachView, ReachError> {
    let cell = |vote: &Option<LastVote>| vec![vote.as_ref().map_or(EMPTY.to_owned(), LastVote::to_string)];
    let rows = ACCEPTORS.label(table.votes().iter().map(cell).collect());
    Ok(match reach(table)? {
        Reachability::Unreachable(obstacle) => ReachView {
            run: None,
            explanation: obstacle_text(ACCEPTORS, table, &obstacle),
            quorums: Vec::new(),
            table: rows,
        },
        Reachability::Reachable(run) => {
            let quorums = table.quorums().into_iter().map(|(members, highest)| {
                let value =
                    highest.map_or_else(|| say("reach-any-value", &[]), |vote| vote.value.to_string());
                (members.into_iter().map(|member| ACCEPTORS.of(member)).collect::<Vec<_>>().join(", "), value)
            });
            ReachView {
                explanation: ballots(table, &run),
                run: Some(*run),
                quorums: quorums.collect(),
                table: rows,
            }
        }
    })
}

/// The letter that the names of a table's nodes start with.
#[derive(Clone, Copy)]
pub(crate) struct Names(pub char);

const ACCEPTORS: Names = Names('A');

impl Names {
    pub fn label(self, rows: Vec<Vec<String>>) -> Vec<(String, Vec<String>)> {
        rows.into_iter().enumerate().map(|(index, cells)| (self.of(index), cells)).collect()
    }

    pub fn of(self, index: usize) -> String {
        node_label(&format!("{}{}", self.0, index + 1))
    }
}

fn ballots(table: &VoteTable, run: &History) -> Vec<String> {
    let ledger = run.world().ledger();
    let notation = Notation { setup: run.world().setup(), terms: Terms::Standard };
    let mut votes: Map<NodeId, &Proposal> = Map::default();
    let sentences = ledger.acceptances.iter().zip(ledger.led.values()).map(|((proposal, voters), quorum)| {
        let vote = |node| {
            votes
                .get(&node)
                .map(|proposal| LastVote { ballot: proposal.ballot.round, value: proposal.value.clone() })
        };
        let reports = reports(quorum.iter().map(|node| (notation.node(node), vote(node))));
        for voter in voters.iter() {
            votes.insert(voter, proposal);
        }
        let is_visible = table.votes().iter().flatten().any(|vote| vote.ballot == proposal.ballot.round);
        let args = [
            ("ballot", notation.ballot(proposal.ballot).into()),
            ("reports", reports.into()),
            ("value", proposal.value.as_str().into()),
            ("voters", notation.nodes(voters.iter()).into()),
        ];
        say(if is_visible { "reach-ballot" } else { "reach-hidden-ballot" }, &args)
    });
    sentences.collect()
}

/// Works through the promises of these acceptors for a new ballot.
pub fn quorum_reports(table: &VoteTable, members: &[usize]) -> String {
    reports(members.iter().map(|&index| (ACCEPTORS.of(index), table.votes()[index].clone())))
}

/// Says what each member of a quorum reports, and which value a proposer must then send.
fn reports(members: impl Iterator<Item = (String, Option<LastVote>)>) -> String {
    let members: Vec<_> = members.collect();
    let report = |(node, vote): &(String, Option<LastVote>)| {
        let vote = vote.as_ref().map_or_else(|| say("practice-no-vote", &[]), LastVote::to_string);
        say("practice-report", &[("node", node.as_str().into()), ("vote", vote.into())])
    };
    let list = ("reports", members.iter().map(report).collect::<Vec<_>>().join(", ").into());
    match members.iter().filter_map(|(_, vote)| vote.as_ref()).max() {
        Some(highest) => say("reach-reports-bound", &[list, ("value", highest.value.as_str().into())]),
        None => say("reach-reports-free", &[list]),
    }
}

/// Works through the majority that is most favourable to an impossible vote. A member reports the table's vote if that
/// is lower. Otherwise the table does not show its vote at the time, and it is assumed to have none.
fn best_quorum(names: Names, table: &VoteTable, vote: &LastVote) -> String {
    let earlier = |index: usize| table.votes()[index].clone().filter(|cast| cast.ballot < vote.ballot);
    let highest = |members: &[usize]| members.iter().filter_map(|&index| earlier(index)).max();
    let rank = |members: &Vec<usize>| highest(members).filter(|cast| cast.value != vote.value);
    let members =
        table.quorums().into_iter().map(|(members, _)| members).min_by_key(rank).unwrap_or_default();
    let reports = reports(members.iter().map(|&index| (names.of(index), earlier(index))));
    let args = [("ballot", vote.ballot.to_string().into()), ("reports", reports.into())];
    say(if rank(&members).is_some() { "reach-best-quorum" } else { "reach-apparent-quorum" }, &args)
}

pub(crate) fn obstacle_text(names: Names, table: &VoteTable, obstacle: &Obstacle) -> Vec<String> {
    let vote = table.votes()[obstacle.acceptor].as_ref().expect("an obstacle is a vote");
    let cause = match &obstacle.cause {
        Impossibility::SameBallot(other) => say("reach-same-ballot", &[("node", names.of(*other).into())]),
        Impossibility::AlreadyChosen(chosen) => say(
            "reach-already-chosen",
            &[("vote", chosen.to_string().into()), ("value", chosen.value.as_str().into())],
        ),
        Impossibility::NoQuorum => say(
            "reach-no-quorum",
            &[("ballot", vote.ballot.to_string().into()), ("value", vote.value.as_str().into())],
        ),
    };
    let verdict = say(
        "reach-impossible",
        &[
            ("node", names.of(obstacle.acceptor).into()),
            ("vote", vote.to_string().into()),
            ("cause", cause.into()),
        ],
    );
    let example = match obstacle.cause {
        Impossibility::SameBallot(_) => {
            say("reach-one-quorum", &[("ballot", vote.ballot.to_string().into())])
        }
        Impossibility::AlreadyChosen(_) | Impossibility::NoQuorum => best_quorum(names, table, vote),
    };
    vec![verdict, example]
}

fn error_text(error: ReachError) -> String {
    match error {
        ReachError::Cell(text) => {
            say("reach-bad-cell", &[("text", text.into()), ("max", VoteTable::BALLOT_MAX.into())])
        }
        ReachError::Acceptors(count) => say("reach-bad-size", &[("count", count.to_string().into())]),
        ReachError::TrailingSeparator => say("reach-trailing", &[]),
        ReachError::MixedBallots => say("reach-mixed", &[]),
        ReachError::LogTooLarge => say(
            "reach-log-too-large",
            &[("slots", LogTarget::SLOTS_MAX.to_string().into()), ("max", LogTarget::BALLOT_MAX.into())],
        ),
        ReachError::TooHard => say("reach-too-hard", &[("max", VoteTable::STATES_MAX.into())]),
    }
}
