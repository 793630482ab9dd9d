//! Explains a ballot's value by applying the safety argument of Paxos to that ballot.

use super::records::Record;
use crate::View;
use protocol::{NodeId, NodeSet, Proposal};
use text::{Arg, say};

pub(super) struct Argument<'a> {
    record: &'a Record,
    /// The highest vote that the promise quorum reported, and the acceptor that reported it.
    highest: Option<(NodeId, &'a Proposal)>,
    earlier: Option<Intersection<'a>>,
}

/// The intersection of the promise quorum with an earlier ballot's quorum.
struct Intersection<'a> {
    record: &'a Record,
    /// Whether the earlier ballot chose a value. If not, the intersection is with its promise quorum.
    is_chosen: bool,
    shared: NodeSet,
}

impl<'a> Argument<'a> {
    pub fn new(view: &View<'_>, records: &'a [Record], record: &'a Record) -> Self {
        let highest = record.highest_report(view.world);
        let lower = records.iter().take_while(|other| other.id != record.id);
        let quorum = view.setup().quorums().map_or(0, |quorums| quorums.promise as usize);
        let earlier = lower
            .filter(|candidate| candidate.is_chosen(view.world) || candidate.reports.len() >= quorum)
            .max_by_key(|candidate| candidate.is_chosen(view.world));
        let earlier = earlier.filter(|_| record.value.is_some()).map(|earlier| {
            let is_chosen = earlier.is_chosen(view.world);
            let members = if is_chosen {
                earlier.voters(view.world)
            } else {
                earlier.reports.keys().copied().collect()
            };
            let shared = record.reports.keys().copied().filter(|&node| members.contains(node)).collect();
            Intersection { record: earlier, is_chosen, shared }
        });
        Argument { record, highest, earlier }
    }

    /// Returns the roles that a cell plays in the argument.
    pub fn roles(&self, record: &Record, node: NodeId) -> Vec<String> {
        let is_vote =
            |vote: &Proposal| vote.ballot == record.ballot && Some(&vote.value) == record.value.as_ref();
        let roles = [
            ("why-in-quorum", record.id == self.record.id && record.reports.get(&node).is_some()),
            (
                "why-highest-vote",
                self.highest.is_some_and(|(reporter, vote)| reporter == node && is_vote(vote)),
            ),
            (
                "card-meets-short",
                self.earlier
                    .as_ref()
                    .is_some_and(|earlier| earlier.record.id == record.id && earlier.shared.contains(node)),
            ),
        ];
        roles.into_iter().filter(|(_, applies)| *applies).map(|(key, _)| say(key, &[])).collect()
    }

    pub fn sentences(&self, view: &View<'_>) -> Vec<String> {
        let notation = view.notation();
        let record = self.record;
        let ballot = |ballot| ("ballot", Arg::from(notation.ballot(ballot)));
        let proposer = || ("proposer", Arg::from(notation.node(record.ballot.proposer)));
        let quorum = ("nodes", notation.nodes(record.reports.keys().copied()).into());
        let key = match (record.reports.is_empty(), record.slot) {
            (true, Some(_)) => "why-first-leader",
            (true, None) => "why-no-promises",
            (false, _) => "why-promises",
        };
        let mut sentences = vec![say(key, &[proposer(), ballot(record.ballot), quorum])];
        if let Some((node, vote)) = self.highest {
            sentences.push(say(
                "why-reported",
                &[
                    ("node", notation.node(node).into()),
                    ("value", vote.value.as_str().into()),
                    ballot(vote.ballot),
                ],
            ));
        }
        let key = match (&record.value, self.highest) {
            (None, _) => "why-no-value",
            (Some(_), None) if record.slot.is_some() => "why-free-slot",
            (Some(_), None) => "why-free",
            (Some(value), Some((_, vote))) if *value == vote.value => {
                if record.follows_adoption_rule {
                    "why-adopted"
                } else {
                    "why-same-by-chance"
                }
            }
            (Some(_), Some(_)) => "why-not-adopted",
        };
        sentences.push(say(
            key,
            &[proposer(), ("value", record.value.as_ref().map_or("", |value| value.as_str()).into())],
        ));
        sentences.extend(self.earlier.as_ref().map(|earlier| {
            let key = match (earlier.shared.is_empty(), earlier.is_chosen) {
                (true, _) => "why-disjoint",
                (false, true) => "why-meets-chosen",
                (false, false) => "why-meets-promised",
            };
            say(
                key,
                &[ballot(earlier.record.ballot), ("nodes", notation.nodes(earlier.shared.iter()).into())],
            )
        }));
        sentences
    }
}
