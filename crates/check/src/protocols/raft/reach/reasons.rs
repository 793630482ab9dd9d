//! The reasons for a verdict, as keys and arguments for the text catalogue.

use super::obstacle::Obstacle;
use super::table::{TableError, TermTable};
use protocol::raft::Term;
use protocol::{Fact, Value, saturating_u32};

type Sentence = (&'static str, Vec<(&'static str, Fact)>);

fn count(count: usize) -> Fact {
    Fact::Count(saturating_u32(count))
}

fn text(text: &str) -> Fact {
    Fact::Value(Value::new(text))
}

fn log(terms: &[Term]) -> Fact {
    Fact::Value(Value::new(&TermTable::write_log(terms)))
}

impl TableError {
    pub fn reason(&self) -> Sentence {
        match self {
            TableError::Log(log) => ("terms-bad-log", vec![("text", text(log))]),
            TableError::Layout(error) => {
                let (key, texts) = error.reason();
                (key, texts.into_iter().map(|(name, argument)| (name, text(argument))).collect())
            }
            TableError::LogOrServers(cells) => (
                "terms-log-or-servers",
                vec![
                    ("log", text(&format!("[{}]", cells.join(",")))),
                    ("logs", text(&cells.join(" / "))),
                    ("count", count(cells.len())),
                ],
            ),
            TableError::TooLarge => {
                let servers = count(TermTable::SERVERS_MAX);
                let length = count(TermTable::LENGTH_MAX);
                (
                    "terms-too-large",
                    vec![
                        ("servers", servers),
                        ("length", length),
                        ("term", Fact::Count(TermTable::TERM_MAX)),
                    ],
                )
            }
        }
    }
}

impl Obstacle {
    pub fn reasons(&self, table: &TermTable) -> Vec<Sentence> {
        match *self {
            Obstacle::Decreasing(server, index) => {
                vec![("terms-decreasing", vec![("node", Fact::Node(server)), ("index", Fact::Count(index))])]
            }
            Obstacle::TwoBeginnings(a, b, term) => {
                vec![(
                    "terms-two-beginnings",
                    vec![("a", Fact::Node(a)), ("b", Fact::Node(b)), ("term", Fact::Count(term))],
                )]
            }
            Obstacle::Election(last) => {
                let need = vec![("need", count(table.majority()))];
                if !table.has_majority_without(table.objectors(last)) {
                    return objections(table, last).chain([("terms-no-election", need)]).collect();
                }
                let contested = table
                    .terms()
                    .into_iter()
                    .filter(|&term| term == last || term < last && !table.objectors(term).is_empty());
                contested.flat_map(|term| objections(table, term)).chain([("terms-no-order", need)]).collect()
            }
        }
    }
}

/// Describes the log of a term's leader, and the servers that would refuse it.
fn objections(table: &TermTable, term: Term) -> impl Iterator<Item = Sentence> + use<> {
    let own = table.leader_log(term);
    let earlier = table.up_to(term - 1);
    let leader = vec![("term", Fact::Count(term)), ("length", count(own.len())), ("log", log(&own))];
    let refusals = table.objectors(term).iter().map(move |server| {
        ("terms-ahead", vec![("node", Fact::Node(server)), ("log", log(&earlier.logs[server.index()]))])
    });
    [("terms-leader-log", leader)].into_iter().chain(refusals)
}
