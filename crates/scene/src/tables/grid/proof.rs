//! The safety proof of Paxos, carried out on one run. It is the induction of *Paxos Made Simple* §2.2: from the lowest
//! ballot that chose a value, every higher one must propose that value too. In Multi-Paxos, the same argument
//! holds for each slot.
//!
//! Each step is checked against what happened, so with a rule turned off the proof stops where it needs that rule.

use super::ballots::{ballot_table, quorums};
use super::instance::most_contested_slot;
use super::records::{Record, records};
use super::{CellState, Emphasis, Grid, GridWindow, step_that_made};
use crate::panels::departures::is_within_model;
use crate::protocols::depiction;
use crate::{LineMark, SheetLine, View};
use protocol::{Ballot, NodeId, NodeSet, Observation, Premise, Value};
use sim::History;
use std::cmp::Ordering;
use strum::VariantArray as _;
use text::{Arg, say};

/// The ballots that fit a slide.
const ROWS_MAX: usize = 5;

/// The lines of the argument. Those between the first and the last are repeated for each higher ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, strum::IntoStaticStr, strum::VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Lemma {
    Chosen,
    Quorum,
    Intersection,
    Report,
    Adoption,
    Agreement,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ProofStep {
    /// `None` before the argument begins, or if there is nothing to prove.
    pub lemma: Option<Lemma>,
    pub fails: bool,
    pub text: String,
    /// The slot that the proof is about, in a protocol with a log.
    pub slot: Option<u32>,
    evidence: Vec<Evidence>,
}

/// Some cells in one row of the ballot table.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Evidence {
    record: usize,
    nodes: NodeSet,
    /// The key of the cells' label.
    label: &'static str,
}

impl Record {
    fn cells(&self, nodes: NodeSet, label: &'static str) -> Evidence {
        Evidence { record: self.id, nodes, label }
    }

    fn quorum(&self) -> NodeSet {
        self.reports.keys().copied().collect()
    }
}

/// Returns the steps of the proof for the run up to its cursor. Only the last one can fail. With a log, the proof is about
/// the slot that has the most to prove.
pub fn proof(history: &History, view: &View<'_>) -> Vec<ProofStep> {
    proof_of_slot(history, view, None)
}

/// Like [`proof`], for a given slot if the protocol has a log.
pub fn proof_of_slot(history: &History, view: &View<'_>, wanted: Option<u32>) -> Vec<ProofStep> {
    let slot = view.setup().first_slot().map(|_| wanted.unwrap_or_else(|| most_contested_slot(history)));
    let mut steps = steps(history, view, slot);
    for step in &mut steps {
        step.slot = slot;
    }
    if let Some(slot) = slot {
        let args = [("slot", slot.to_string().into()), ("text", steps[0].text.as_str().into())];
        steps[0].text = say("proof-of-slot", &args);
    }
    steps
}

fn steps(history: &History, view: &View<'_>, slot: Option<u32>) -> Vec<ProofStep> {
    let mut proposed = records(history, slot);
    proposed.retain(|record| record.value.is_some());
    let chosen: Vec<&Record> = proposed.iter().filter(|record| record.is_chosen(view.world)).collect();
    if let Some(step) = unfounded_result(history, slot, &chosen) {
        return vec![step];
    }
    let Some(&first) = chosen.first() else {
        let in_slot = || ProofStep { text: say("proof-nothing-in-slot", &[]), ..ProofStep::default() };
        return vec![if slot.is_some() { in_slot() } else { before_any_choice(view) }];
    };
    let prover = Prover { history, view, proposed: &proposed, chosen: first };
    let mut steps = vec![prover.base_case()];
    let higher = proposed.iter().filter(|record| prover.against_chosen(record.ballot).is_gt());
    for record in higher {
        steps.extend([
            prover.quorum(record),
            prover.intersection(record),
            prover.report(record),
            prover.adoption(record),
        ]);
    }
    steps.push(prover.conclusion(steps.len() > 1));
    if let Some(failure) = steps.iter().position(|step| step.fails) {
        steps.truncate(failure + 1);
    }
    steps
}

/// There is nothing to prove yet, but the run may already have broken a premise.
fn before_any_choice(view: &View<'_>) -> ProofStep {
    let ledger = view.world.ledger();
    let notation = view.notation();
    let (lemma, text) = match ledger.broken_promises.first() {
        Some(broken) => {
            let args = [
                ("node", notation.node(broken.node).into()),
                ("promised", notation.ballot(broken.promised).into()),
                ("accepted", notation.ballot(broken.accepted).into()),
            ];
            (Some(Lemma::Report), say("proof-early-broken-promise", &args))
        }
        None if ledger.issued.twins.is_some() => (Some(Lemma::Chosen), say("proof-early-twins", &[])),
        None => (None, say("proof-nothing", &[])),
    };
    ProofStep { lemma, fails: lemma.is_some(), text, ..ProofStep::default() }
}

/// Some bugs let a value pass for chosen although no ballot has a quorum for it.
fn unfounded_result(history: &History, slot: Option<u32>, chosen: &[&Record]) -> Option<ProofStep> {
    let ledger = history.world().ledger();
    let results: Vec<&Value> = match slot {
        None => {
            let learned = ledger.learned.iter().map(|learning| &learning.value);
            ledger.all_chosen().map(|proposal| &proposal.value).chain(learned).collect()
        }
        Some(slot) => {
            let observations = history.reports().flat_map(|(_, report)| &report.observations);
            let executed = observations.filter_map(|observation| match observation {
                Observation::LearnedIn(other, value) if *other == slot => Some(value),
                _ => None,
            });
            executed.collect()
        }
    };
    let value =
        results.into_iter().find(|value| chosen.iter().all(|record| record.value.as_ref() != Some(value)))?;
    let text = say("proof-unfounded", &[("value", value.as_str().into())]);
    Some(ProofStep { lemma: Some(Lemma::Chosen), fails: true, text, ..ProofStep::default() })
}

struct Prover<'a> {
    history: &'a History,
    view: &'a View<'a>,
    proposed: &'a [Record],
    /// The lowest ballot that chose a value.
    chosen: &'a Record,
}

/// The key of the sentence that confirms a lemma, or of the one that says why it fails.
type Finding = Result<&'static str, &'static str>;

impl Prover<'_> {
    fn against_chosen(&self, ballot: Ballot) -> Ordering {
        self.view.setup().numbering().compare(ballot, self.chosen.ballot)
    }

    fn voters(&self) -> NodeSet {
        self.chosen.voters(self.view.world)
    }

    fn shared(&self, record: &Record) -> NodeSet {
        record.quorum().iter().filter(|&node| self.voters().contains(node)).collect()
    }

    /// The sentence is about `record`, and about the nodes of the first evidence.
    fn step(&self, lemma: Lemma, record: &Record, finding: Finding, evidence: Vec<Evidence>) -> ProofStep {
        let notation = self.view.notation();
        let value = |record: &Record| Arg::from(record.value.as_ref().map_or("", Value::as_str));
        let nodes = evidence.first().map_or_default(|cells| cells.nodes);
        let mut args = vec![
            ("chosen", notation.ballot(self.chosen.ballot).into()),
            ("value", value(self.chosen)),
            ("ballot", notation.ballot(record.ballot).into()),
            ("proposed", value(record)),
            ("proposer", notation.node(record.ballot.proposer).into()),
            ("nodes", notation.nodes(nodes.iter()).into()),
            ("count", nodes.len().into()),
        ];
        if let Some((reporter, vote)) = record.highest_report(self.view.world) {
            args.push(("reporter", notation.node(reporter).into()));
            args.push(("vote", notation.proposal(vote).into()));
            args.push(("reported", notation.ballot(vote.ballot).into()));
        }
        let (Ok(key) | Err(key)) = finding;
        ProofStep { lemma: Some(lemma), fails: finding.is_err(), text: say(key, &args), slot: None, evidence }
    }

    fn base_case(&self) -> ProofStep {
        let mut evidence = vec![self.chosen.cells(self.voters(), "why-in-quorum")];
        let is_twin =
            |other: &&Record| self.against_chosen(other.ballot).is_eq() && other.value != self.chosen.value;
        let Some(twin) = self.proposed.iter().find(is_twin) else {
            return self.step(Lemma::Chosen, self.chosen, Ok("proof-chosen"), evidence);
        };
        evidence.push(twin.cells(twin.voters(self.view.world), "proof-same-ballot"));
        self.step(Lemma::Chosen, twin, Err("proof-twins"), evidence)
    }

    fn quorum(&self, record: &Record) -> ProofStep {
        let needed = self.view.setup().quorums().map_or(0, |quorums| quorums.promise);
        let finding =
            if record.quorum().len() >= needed { Ok("proof-quorum") } else { Err("proof-no-quorum") };
        self.step(Lemma::Quorum, record, finding, vec![record.cells(record.quorum(), "why-in-quorum")])
    }

    fn intersection(&self, record: &Record) -> ProofStep {
        let shared = self.shared(record);
        if shared.is_empty() {
            let quorums = vec![
                record.cells(record.quorum(), "why-in-quorum"),
                self.chosen.cells(self.voters(), "why-in-quorum"),
            ];
            return self.step(Lemma::Intersection, record, Err("proof-disjoint"), quorums);
        }
        let evidence = [record, self.chosen].map(|row| row.cells(shared, "card-meets-short"));
        self.step(Lemma::Intersection, record, Ok("proof-intersection"), evidence.into())
    }

    fn report(&self, record: &Record) -> ProofStep {
        let shared = self.shared(record);
        let reports_vote = |node: &NodeId| {
            let report = record.reports.get(node).and_then(Option::as_ref);
            report.is_some_and(|vote| self.against_chosen(vote.ballot).is_ge())
        };
        let voted_late = |node: &NodeId| {
            let voted = step_that_made(self.history, |world| self.chosen.voters(world).contains(*node));
            record.promises.get(node).is_some_and(|&promised| promised < voted)
        };
        let highest = record.highest_report(self.view.world);
        let witnesses = shared.iter().filter(|node| reports_vote(node) && !voted_late(node));
        if let Some(witness) =
            witnesses.min_by_key(|&node| Some(node) != highest.map(|(reporter, _)| reporter))
        {
            let mut evidence = vec![record.cells([witness].into_iter().collect(), "card-meets-short")];
            evidence.extend(self.highest_vote(record));
            let numbering = self.view.setup().numbering();
            let is_below =
                highest.is_some_and(|(_, vote)| numbering.compare(vote.ballot, record.ballot).is_lt());
            let finding = match (is_below, self.view.setup().cluster().upholds(Premise::KeptPromises)) {
                (false, _) => Err("proof-not-below"),
                (true, true) => Ok("proof-report"),
                (true, false) => Ok("proof-report-in-this-run"),
            };
            return self.step(Lemma::Report, record, finding, evidence);
        }
        let late = shared.iter().find(voted_late);
        let culprit: NodeSet = late.or(shared.iter().next()).into_iter().collect();
        let key = if late.is_some() { "proof-broken-promise" } else { "proof-unreported" };
        let evidence = [record, self.chosen].map(|row| row.cells(culprit, "card-meets-short"));
        self.step(Lemma::Report, record, Err(key), evidence.into())
    }

    fn highest_vote(&self, record: &Record) -> Option<Evidence> {
        let (reporter, vote) = record.highest_report(self.view.world)?;
        let is_its_row = |row: &&Record| row.ballot == vote.ballot && row.value.as_ref() == Some(&vote.value);
        Some(
            self.proposed
                .iter()
                .find(is_its_row)?
                .cells([reporter].into_iter().collect(), "why-highest-vote"),
        )
    }

    fn adoption(&self, record: &Record) -> ProofStep {
        let finding = match record.highest_report(self.view.world) {
            None => Err("proof-unreported"),
            Some(_) if record.value != self.chosen.value => Err("proof-not-adopted"),
            Some(_) if !record.follows_adoption_rule => Err("proof-same-by-chance"),
            Some((_, vote)) if self.against_chosen(vote.ballot).is_eq() => Ok("proof-adoption"),
            Some(_) => Ok("proof-induction"),
        };
        let row = record.cells(NodeSet::default(), "why-in-quorum");
        self.step(
            Lemma::Adoption,
            record,
            finding,
            [row].into_iter().chain(self.highest_vote(record)).collect(),
        )
    }

    fn conclusion(&self, has_higher_ballot: bool) -> ProofStep {
        let raises_promise = self.view.setup().cluster().accepting_promises();
        // A rule for reads or retries is no premise of the argument.
        let has_premises = match self.chosen.slot {
            Some(_) => {
                depiction(self.view.setup()).runs_paxos_in_each_slot() && !self.view.world.has_lost_disk()
            }
            None => is_within_model(self.history),
        };
        let key = if !has_premises {
            "proof-lucky"
        } else if !raises_promise {
            "proof-other-argument"
        } else if has_higher_ballot {
            "proof-agreement"
        } else {
            "proof-no-higher"
        };
        self.step(Lemma::Agreement, self.chosen, Ok(key), Vec::new())
    }
}

impl ProofStep {
    /// A step that marks nothing yet, for the slide before these.
    pub fn before(steps: &[ProofStep]) -> Self {
        ProofStep { slot: steps.first().and_then(|first| first.slot), ..ProofStep::default() }
    }

    /// The argument in general, with this step marked.
    pub fn outline(&self) -> Vec<SheetLine> {
        let mark = if self.fails { LineMark::Broken } else { LineMark::Current };
        let line = |&lemma: &Lemma| SheetLine {
            text: say(&format!("lemma-{}", <&str>::from(lemma)), &[]),
            depth: usize::from(!matches!(lemma, Lemma::Chosen | Lemma::Agreement)),
            mark: (self.lemma == Some(lemma)).then_some(mark),
            remark: if self.fails && self.lemma == Some(lemma) {
                say("proof-fails", &[])
            } else {
                String::new()
            },
        };
        let is_reached = |lemma: &&Lemma| !self.fails || Some(**lemma) <= self.lemma;
        Lemma::VARIANTS.iter().filter(is_reached).map(line).collect()
    }

    /// The ballot table, with this step's evidence marked.
    pub fn table(&self, history: &History, view: &View<'_>) -> Option<Grid> {
        let window =
            GridWindow { first: Some(0), length: Some(usize::MAX), slot: self.slot, ..GridWindow::default() };
        let mut grid = ballot_table(history, view, window)?;
        let acceptors = quorums(view.world, self.slot)?.voters;
        for row in &mut grid.rows {
            for (node, cell) in acceptors.iter().zip(&mut row.cells) {
                if cell.state == CellState::Closed {
                    cell.state = CellState::Empty;
                    cell.lines.clear();
                }
                let cites_it =
                    |cells: &&Evidence| row.ballot == Some(cells.record) && cells.nodes.contains(node);
                if let Some(cells) = self.evidence.iter().find(cites_it) {
                    cell.emphasis = Some(Emphasis::Evidence);
                    cell.lines = vec![say(cells.label, &[])];
                }
            }
        }
        let chosen = grid.rows.iter().position(|row| !row.status.is_empty()).unwrap_or(0);
        let mut shown: Vec<usize> = (0..grid.rows.len()).collect();
        shown.sort_by_cached_key(|&index| {
            let row = &grid.rows[index];
            let is_cited = self.evidence.iter().any(|cells| row.ballot == Some(cells.record));
            (!is_cited, index < chosen, row.value.is_none(), index.abs_diff(chosen))
        });
        shown.truncate(ROWS_MAX);
        shown.sort_unstable();
        Some(Grid {
            rows: shown.into_iter().map(|index| grid.rows[index].clone()).collect(),
            notes: Vec::new(),
            ..grid
        })
    }
}
