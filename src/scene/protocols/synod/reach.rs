//! Explains the answer to "Can this state happen?".

use crate::check::{Impossibility, Obstacle, ReachError, Reachability, VoteTable, reach};
use crate::sim::History;
use crate::text::{Notation, Terms, node_label, say};

/// A reachability verdict with its explanation.
#[non_exhaustive]
pub struct ReachView {
    /// The run that leads to the table, if it is reachable.
    pub run: Option<History>,
    /// A sentence for each ballot of the run, or the reason why there is none.
    pub explanation: Vec<String>,
    /// For a reachable table, each majority and the value that a new proposer must send after its promises.
    pub quorums: Vec<(String, String)>,
}

/// Checks whether a vote table such as `1:x - 3:y` is reachable. The error is a message for the user.
pub fn reach_view(text: &str) -> Result<ReachView, String> {
    let table: VoteTable = text.parse().map_err(error_text)?;
    Ok(match reach(&table).map_err(error_text)? {
        Reachability::Unreachable(obstacle) => {
            ReachView { run: None, explanation: vec![obstacle_text(&table, &obstacle)], quorums: Vec::new() }
        }
        Reachability::Reachable(run) => {
            let quorums = table.quorums().into_iter().map(|(members, highest)| {
                let value =
                    highest.map_or_else(|| say("reach-any-value", &[]), |vote| vote.value.to_string());
                (members.into_iter().map(acceptor).collect::<Vec<_>>().join(", "), value)
            });
            ReachView { explanation: ballots(&table, &run), run: Some(*run), quorums: quorums.collect() }
        }
    })
}

fn acceptor(index: usize) -> String {
    node_label(&format!("A{}", index + 1))
}

fn ballots(table: &VoteTable, run: &History) -> Vec<String> {
    let (ledger, notation) =
        (run.world().ledger(), Notation { setup: run.world().setup(), terms: Terms::Standard });
    let sentences = ledger.acceptances.iter().zip(ledger.led.values()).map(|((proposal, voters), quorum)| {
        let is_visible = table.votes().iter().flatten().any(|vote| vote.ballot == proposal.ballot.round);
        let args = [
            ("ballot", notation.ballot(proposal.ballot).into()),
            ("quorum", notation.nodes(quorum.iter()).into()),
            ("value", proposal.value.as_str().into()),
            ("voters", notation.nodes(voters.iter()).into()),
        ];
        say(if is_visible { "reach-ballot" } else { "reach-hidden-ballot" }, &args)
    });
    sentences.collect()
}

fn obstacle_text(table: &VoteTable, obstacle: &Obstacle) -> String {
    let vote = table.votes()[obstacle.acceptor].as_ref().expect("an obstacle is a vote");
    let cause = match &obstacle.cause {
        Impossibility::SameBallot(other) => say("reach-same-ballot", &[("node", acceptor(*other).into())]),
        Impossibility::AlreadyChosen(it) => say(
            "reach-already-chosen",
            &[("vote", it.to_string().into()), ("value", it.value.as_str().into())],
        ),
        Impossibility::NoQuorum => say(
            "reach-no-quorum",
            &[("ballot", vote.ballot.to_string().into()), ("value", vote.value.as_str().into())],
        ),
    };
    say(
        "reach-impossible",
        &[
            ("node", acceptor(obstacle.acceptor).into()),
            ("vote", vote.to_string().into()),
            ("cause", cause.into()),
        ],
    )
}

fn error_text(error: ReachError) -> String {
    match error {
        ReachError::Cell(text) => {
            say("reach-bad-cell", &[("text", text.into()), ("max", VoteTable::BALLOT_MAX.into())])
        }
        ReachError::Acceptors(count) => say("reach-bad-size", &[("count", count.to_string().into())]),
        ReachError::TooHard => say("reach-too-hard", &[("max", VoteTable::STATES_MAX.into())]),
    }
}
