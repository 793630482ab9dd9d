//! Explains the answer to "Can these Raft logs occur?".

use crate::ReachView;
use crate::protocols::ladder::reach::SERVERS;
use check::VoteTable;
use check::raft_reach::{Reign, TermTable, TooHard, witness};
use check::typed_table::fields::as_terms;
use protocol::raft::Config;
use protocol::{Map, NodeId, Setup, saturating_u32};
use text::{Notation, Terms, say};

/// Checks whether Raft can reach logs such as `111 1222 1113`. The error is a message for the user.
pub fn raft_reach_view(text: &str) -> Result<ReachView, String> {
    let mut config = Config::default();
    (config.servers, config.clients) = (u8::try_from(Config::SERVERS_MAX).expect("it is 7"), 0);
    let notation = Notation { setup: &Setup::Raft(config.clone()), terms: Terms::Standard };
    let word = |(key, facts): (&str, Vec<_>)| notation.with_facts(key, &facts);
    let text = as_terms(text).map_err(|[first, second]| {
        say("terms-two-commands", &[("first", first.into()), ("second", second.into())])
    })?;
    let table = TermTable::parse(&text).map_err(|error| word(error.reason()))?;
    let rows = SERVERS.label(table.cells());
    let too_hard = |TooHard| say("terms-too-hard", &[("max", VoteTable::STATES_MAX.into())]);
    let plan = match table.plan(&mut { VoteTable::STATES_MAX }).map_err(too_hard)? {
        Ok(plan) => plan,
        Err(obstacle) => {
            let explanation = obstacle.reasons(&table).into_iter().map(word).collect();
            return Ok(ReachView { run: None, explanation, quorums: Vec::new(), table: rows });
        }
    };
    config.servers = u8::try_from(table.logs.len()).expect("at most 7 servers");
    let run = witness(&config, &plan).or_else(|| {
        config.batch = 1;
        witness(&config, &plan)
    });
    let mut explanation: Vec<String> = plan.iter().map(|reign| reign_text(&notation, reign)).collect();
    explanation.push(say("terms-electable", &[("nodes", notation.nodes(table.electable().iter()).into())]));
    explanation.push(match table.safe_entries(&mut { VoteTable::STATES_MAX }) {
        Ok(safe) => say(
            "terms-safe",
            &[("count", saturating_u32(safe.len()).into()), ("log", TermTable::write_log(&safe).into())],
        ),
        Err(TooHard) => say("terms-safe-undecided", &[]),
    });
    Ok(ReachView {
        run: Some(run.expect("a plan can be played one entry at a time")),
        explanation,
        quorums: Vec::new(),
        table: rows,
    })
}

fn reign_text(notation: &Notation<'_>, reign: &Reign) -> String {
    let log = |server: NodeId| TermTable::write_log(&reign.logs[server.index()]);
    let appended = reign.logs[reign.leader.index()].iter().filter(|&&term| term == reign.term).count();
    let args = [
        ("node", notation.node(reign.leader).into()),
        ("term", reign.term.into()),
        ("voters", notation.nodes(reign.voters.iter()).into()),
        ("count", saturating_u32(appended).into()),
        ("log", log(reign.leader).into()),
    ];
    let mut holders: Map<String, Vec<NodeId>> = Map::default();
    reign
        .followers
        .iter()
        .for_each(|follower| holders.get_or_insert(log(follower), Vec::new()).push(follower));
    let copy = |(log, nodes): (&String, &Vec<NodeId>)| {
        say(
            "terms-copy",
            &[("log", log.as_str().into()), ("nodes", notation.nodes(nodes.iter().copied()).into())],
        )
    };
    let copies: Vec<String> = holders.iter().map(copy).collect();
    let copies = (!copies.is_empty()).then(|| say("terms-copies", &[("copies", copies.join("; ").into())]));
    [say("terms-reign", &args)].into_iter().chain(copies).collect::<Vec<_>>().join(" ")
}
