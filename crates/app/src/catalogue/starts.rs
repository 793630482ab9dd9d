//! The sandbox's starting points: scenarios, challenges, experiments and fresh clusters.

use crate::{ChallengeView, ListEntry, Progress, Reading, Route};
use check::Experiment;
use lesson::{Catalogue, Entry};
use text::say;

/// Five servers that are each proposer and acceptor, with ballots written round.server.
pub const SERVERS: &str =
    "protocol=attempt-4-continued&servers=S1%20wants%20X;S2;S3;S4;S5%20wants%20Y&notation=round.server";

/// The clusters without a prepared run, as pairs of a key and a URL query.
const CLUSTERS: [(&str, &str); 6] = [
    ("two-proposers", "proposers=foo:1,bar:2&acceptors=3&learners=1"),
    ("five-acceptors", "proposers=foo:1,bar:2&acceptors=5&learners=2&rejections=answered"),
    ("told-by-proposer", "proposers=foo:8,bar:9&acceptors=3&learners=3&learning=proposer"),
    ("servers", SERVERS),
    ("crowd", "proposers=foo:1,bar:2,baz:3&acceptors=9&learners=1&eager=yes"),
    ("split-quorums", "proposers=foo:1,bar:2&acceptors=4&learners=1&quorums=2,2"),
];

/// The kinds of starting point, by the addresses that lead to them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum StartKind {
    Scenarios,
    Challenges,
    Experiments,
}

/// Related starting points.
#[derive(Clone, Debug, PartialEq)]
pub struct StartGroup {
    pub title: String,
    pub kind: StartKind,
    pub starts: Vec<ListEntry>,
}

impl Progress {
    pub fn starting_points(&self, catalogue: Catalogue) -> Vec<StartGroup> {
        let scenarios: Vec<Entry> = catalogue.scenarios().collect();
        let scenarios = scenarios.chunk_by(|a, b| a.chapter == b.chapter).map(|entries| StartGroup {
            title: say(&format!("starts-{}", entries[0].chapter), &[]),
            kind: StartKind::Scenarios,
            starts: entries.iter().copied().map(ListEntry::of).collect(),
        });
        let experiments: Vec<&Experiment> = Experiment::all().collect();
        let experiments = experiments.chunk_by(|a, b| a.construction == b.construction).map(experiment_group);
        scenarios.chain([clusters(), challenges(self)]).chain(experiments).collect()
    }
}

fn clusters() -> StartGroup {
    let cluster = |(key, query)| {
        let route = format!("sandbox?{query}").parse().expect("the cluster is valid");
        ListEntry::new(say(&format!("start-{key}"), &[]), say(&format!("start-{key}-summary"), &[]), route)
    };
    StartGroup {
        title: say("starts-by-hand", &[]),
        kind: StartKind::Scenarios,
        starts: CLUSTERS.map(cluster).into(),
    }
}

fn challenges(progress: &Progress) -> StartGroup {
    let challenge = |view: ChallengeView| {
        let is_solved = progress.solved.get(view.key).is_some();
        let summary = format!("{} {}", view.lead, if is_solved { view.status } else { view.par });
        ListEntry {
            reading: is_solved.then_some(Reading::Done),
            ..ListEntry::new(view.title, summary, Route::Challenge(view.key))
        }
    };
    StartGroup {
        title: say("starts-challenges", &[]),
        kind: StartKind::Challenges,
        starts: ChallengeView::all(None, progress).into_iter().map(challenge).collect(),
    }
}

fn experiment_group(experiments: &[&Experiment]) -> StartGroup {
    let entry = |experiment: &&Experiment| {
        let outcome = match experiment.breaks {
            Some(damage) if experiment.has_opening() => {
                say("experiment-breaks-after", &[("steps", damage.steps.into())])
            }
            Some(damage) => say("experiment-breaks", &[("steps", damage.steps.into())]),
            None => say("experiment-harmless", &[]),
        };
        ListEntry::new(say(&experiment.name_key(), &[]), outcome, Route::Experiment(experiment.key))
    };
    let protocol = say(&format!("protocol-{}", experiments[0].construction), &[]);
    StartGroup {
        title: say("starts-experiments", &[("protocol", protocol.into())]),
        kind: StartKind::Experiments,
        starts: experiments.iter().map(entry).collect(),
    }
}
