//! Test problems about single-decree Paxos.

use super::{Draft, numbers_around, play};
use check::{Reachability, VoteTable, problem_sheet, reach};
use lesson::{PracticeRole, exercise};
use protocol::{Ballot, NodeId, Numbering, Quorums, Set};
use scene::{quorum_reports, reach_view};
use sim::SeededRng;
use text::{node_label, say};

/// The range of the seeds that are passed on to other generators.
const SEED_MAX: u32 = 999_999;

pub(super) fn crashes_tolerated(rng: &mut SeededRng) -> Draft {
    let count = 4 + rng.up_to(7);
    let quorum = Quorums::majority((0..).map(NodeId).take(count as usize).collect()).accept;
    let args = [("count", count.into()), ("quorum", quorum.into()), ("crashes", (count - quorum).into())];
    Draft {
        question: say("test-crashes", &args),
        table: None,
        logs: None,
        correct: (count - quorum).to_string(),
        distractors: numbers_around(count - quorum, rng),
        solution: vec![say("test-crashes.solution", &args)],
    }
}

pub(super) fn role(role: PracticeRole, rng: &mut SeededRng) -> Draft {
    let exercise = exercise(role, rng.up_to(SEED_MAX));
    Draft {
        correct: exercise.answers[exercise.correct()].text.clone(),
        distractors: exercise.answers.iter().map(|answer| answer.text.clone()).collect(),
        question: exercise.question,
        table: None,
        logs: None,
        solution: vec![exercise.explanation, say(&format!("test-role-{}", role.key()), &[])],
    }
}

/// An acceptor restarts and receives a prepare, which may be above or below its promise.
pub(super) fn restart(rng: &mut SeededRng) -> Draft {
    let voted = 1 + rng.up_to(4);
    let [mut promised, mut asked] = [voted + 1 + rng.up_to(2), voted + 4 + rng.up_to(2)];
    if rng.up_to(2) == 0 {
        (promised, asked) = (asked, promised);
    }
    let script = format!(
        "P1 prepares {voted}; deliver every prepare; deliver every promise; P1 sends accept; deliver accept P1 -> A2; \
         P2 prepares {promised}; deliver every prepare; crash A2; restart A2; \
         P3 prepares {asked}; deliver prepare P3 -> A2"
    );
    let cluster = "proposers: P1 wants x; P2 wants y; P3 wants z\nacceptors: A1 A2 A3\nnumbers: plain";
    let history = play(cluster, &script.split(';').map(str::to_owned).collect::<Vec<_>>());
    let reply = history.current().step.as_ref().and_then(|step| step.sent.first());
    let report = |ballot: u32| say("practice-promise-report", &[("vote", format!("({ballot}, x)").into())]);
    let [bare, refuse] = ["practice-promise", "practice-refuse"].map(|key| say(key, &[]));
    let correct = match reply.map(|reply| reply.message.proposal()) {
        Some(Some(vote)) => report(vote.ballot.round),
        Some(None) => bare.clone(),
        None => refuse.clone(),
    };
    let args = [("voted", voted.into()), ("promised", promised.into()), ("asked", asked.into())];
    Draft {
        question: say("test-restart", &args),
        table: None,
        logs: None,
        correct,
        distractors: vec![report(voted), report(promised), bare, refuse],
        solution: vec![say(
            if reply.is_some() { "test-restart.promises" } else { "test-restart.refuses" },
            &args,
        )],
    }
}

/// A server must find its lowest ballot above another server's.
pub(super) fn outbid(rng: &mut SeededRng) -> Draft {
    let mut servers = [1, 2, 3, 4, 5];
    rng.shuffle(&mut servers);
    let [own, rival, ..] = servers;
    let round = 2 + rng.up_to(6);
    let ballot = |round, server| Ballot { round, proposer: NodeId(server) };
    let text = |ballot: Ballot| format!("{}.{}", ballot.round, ballot.proposer.0);
    let seen = ballot(round, rival);
    let is_tie_won = Numbering::Pairs.compare(ballot(round, own), seen).is_gt();
    let lowest = ballot(round + u32::from(!is_tie_won), own);
    let args = [
        ("node", node_label(&format!("S{own}")).into()),
        ("seen", text(seen).into()),
        ("tie", text(ballot(round, own)).into()),
        ("lowest", text(lowest).into()),
    ];
    let others = [ballot(round, own), ballot(round + 1, own), ballot(round + 1, rival), ballot(round, rival)];
    Draft {
        question: say("test-outbid", &args),
        table: None,
        logs: None,
        correct: text(lowest),
        distractors: others.map(text).into(),
        solution: vec![say(
            if is_tie_won { "test-outbid.same-round" } else { "test-outbid.next-round" },
            &args,
        )],
    }
}

/// The value that the new proposer wants, which no table contains.
const OWN: &str = "w";

/// Lists the values that a new proposer might send, depending on its quorum.
pub(super) fn possible_values(rng: &mut SeededRng) -> Draft {
    let table = table(true, rng);
    let mut possible = Set::default();
    let mut solution = vec![say("test-values.solution", &[])];
    for (members, highest) in table.quorums() {
        if possible.insert(highest.map_or(OWN, |vote| vote.value.as_str())) {
            solution.push(quorum_reports(&table, &members));
        }
    }
    let known: Set<&str> =
        table.votes().iter().flatten().map(|vote| vote.value.as_str()).chain([OWN]).collect();
    let list = |values: Vec<&str>| values.join(", ");
    let subset = |bits: u32| {
        list((0..).zip(known.iter()).filter(|(at, _)| bits >> at & 1 == 1).map(|(_, value)| *value).collect())
    };
    let mut distractors: Vec<String> = (1..1 << known.len()).map(subset).collect();
    rng.shuffle(&mut distractors);
    let correct = list(possible.iter().copied().collect());
    Draft {
        question: say("test-values", &[("own", OWN.into())]),
        table: Some(table),
        logs: None,
        correct,
        distractors,
        solution,
    }
}

pub(super) fn reachable(rng: &mut SeededRng) -> Draft {
    let table = table(rng.up_to(1) == 0, rng);
    let view = reach_view(&table.to_string()).expect("every table on a sheet is decidable");
    let [yes, no] = ["reach-yes", "reach-no"].map(|key| say(key, &[]));
    Draft {
        question: say("test-reachable", &[]),
        table: Some(table),
        logs: None,
        correct: if view.run.is_some() { yes.clone() } else { no.clone() },
        distractors: vec![yes, no],
        solution: view.explanation,
    }
}

/// Picks a table from a random problem sheet.
fn table(is_reachable: bool, rng: &mut SeededRng) -> VoteTable {
    let mut tables = problem_sheet(rng.up_to(SEED_MAX));
    tables.retain(|table| matches!(reach(table), Ok(Reachability::Reachable(_))) == is_reachable);
    rng.pick(&tables).expect("a sheet has tables of both kinds").clone()
}
