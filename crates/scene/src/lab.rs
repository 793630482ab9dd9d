//! The sentences for the verdicts on a student's code, and the lines that a step ran.

use super::View;
use check::lab::{Diagnosis, Exhaustive, LabReport, Mistake, Requirement, diagnose};
use protocol::saturating_u32;
use protocol::script::{Config, LostChange};
use protocol::{Ballot, Context, Input, NodeId, Proposal, Setup, Value};
use sim::{Event, History, Schedule, Step, World};
use text::Label as _;
use text::{Arg, Notation, Terms, lost_change, say, script_error};

/// A failed requirement, in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailureView {
    /// What the run shows, such as "Agreement: this run chooses both x and y".
    pub headline: String,
    /// The first step that went wrong, from 1. It is 0 if the code fails before the run begins.
    pub step: usize,
    /// What went wrong in that step. Code is set in backticks.
    pub sentence: String,
    /// The lines of the student's code that ran in that step, or the line of the error.
    pub lines: Vec<u32>,
}

/// States a requirement.
pub fn requirement_text(requirement: Requirement) -> String {
    requirement.label()
}

/// Describes a run that fails a requirement at the end of its current branch.
pub fn failure_view(requirement: Requirement, history: &History) -> FailureView {
    let diagnosis = diagnose(requirement, history);
    let at = |position: usize| View::at(history, history.line()[position], Terms::Standard);
    let end = at(history.line().len() - 1);
    let wrong = at(diagnosis.step);
    let lines = match &diagnosis.mistake {
        Mistake::Error(error) => error.line.into_iter().collect(),
        _ => wrong.before.zip(wrong.step).map_or_default(|(before, step)| lines_run(before, step)),
    };
    let headline = headline(requirement, end.world);
    let mut sentence = sentence(&diagnosis, &end.notation());
    if let Some(change) = probable_cause(history, &diagnosis) {
        sentence = format!("{sentence} {}", lost_change(change));
    }
    FailureView { headline, step: diagnosis.step, sentence, lines }
}

/// Returns the latest change to a copy that the blamed node has made, up to the first wrong step.
fn probable_cause<'a>(history: &'a History, diagnosis: &Diagnosis) -> Option<&'a LostChange> {
    let changes = history.world().setup().script()?.program().lost_changes();
    let moments = history.line()[..=diagnosis.step].windows(2).rev();
    moments.filter(|_| !matches!(diagnosis.mistake, Mistake::Error(_))).find_map(|pair| {
        let step =
            history.moment(pair[1]).step.as_deref().filter(|step| step.place() == Some(diagnosis.node))?;
        let lines = lines_run(&history.moment(pair[0]).world, step);
        changes.iter().find(|change| lines.contains(&change.line))
    })
}

/// Returns the lines of a student's code that a step ran.
pub fn lines_run(before: &World, step: &Step) -> Vec<u32> {
    let input = match (&step.event, &step.consumed) {
        (Event::Act(_, act), _) => Input::Act(*act),
        (Event::Deliver(_), Some(packet)) => Input::Message(packet.from, &packet.message),
        _ => return Vec::new(),
    };
    let lines =
        |me| Some(before.node(me).script()?.lines(Context { config: before.setup().script()?, me }, &input));
    step.place().and_then(lines).unwrap_or_default()
}

/// Returns the states of one ballot with one proposer and one acceptor.
pub fn sample_ballot(config: &Config) -> Vec<World> {
    const STEPS: usize = 5;
    let start = World::new(Setup::Script(config.resized(1, 1)).into());
    let next = |world: &World| Some(world.step(&Schedule::InOrder.next(world)?).ok()?.0);
    std::iter::successors(Some(start), next).take(STEPS + 1).collect()
}

fn acceptor_count(notation: &Notation<'_>) -> u32 {
    notation.setup.quorums().map_or(0, |quorums| quorums.voters.len())
}

fn headline(requirement: Requirement, end: &World) -> String {
    let ledger = end.ledger();
    let notation = Notation { setup: end.setup(), terms: Terms::Standard };
    let text = |value: Option<&Value>| Arg::from(value.map_or("", Value::as_str));
    let chosen = || ledger.chosen.iter().map(|choice| &choice.proposal.value);
    let unchosen = ledger.learned.iter().find(|learning| !learning.was_chosen);
    let args = [
        ("first", text(ledger.chosen_value())),
        ("second", text(chosen().find(|value| Some(*value) != ledger.chosen_value()))),
        ("stray", text(chosen().find(|value| !ledger.proposed.contains(value)))),
        ("node", unchosen.map_or_default(|decision| notation.node(decision.node)).into()),
        ("decided", text(unchosen.map(|decision| &decision.value))),
        ("down", end.down().len().into()),
        ("of", acceptor_count(&notation).into()),
    ];
    say(&format!("requirement-{}.failed", requirement.key()), &args)
}

#[expect(clippy::too_many_lines, reason = "one arm per mistake")]
fn sentence(Diagnosis { node, mistake, .. }: &Diagnosis, notation: &Notation<'_>) -> String {
    let ballot = |name, ballot: &Ballot| (name, Arg::from(notation.ballot(*ballot)));
    let value = |name, value: &Value| (name, Arg::from(value.as_str()));
    let proposal =
        |proposed: &Proposal| vec![ballot("ballot", &proposed.ballot), value("value", &proposed.value)];
    let from = |node: &NodeId| ("from", Arg::from(notation.node(*node)));
    let kind = |kind: &protocol::MessageKind| ("kind", Arg::from(kind.key()));
    let have = |have: &u32| ("have", Arg::from(*have));
    let vote = |name, vote: Option<&Proposal>| {
        (
            name,
            vote.map_or_else(|| say("mistake-no-vote", &[]), |cast| say("mistake-vote", &proposal(cast)))
                .into(),
        )
    };
    let (key, mut args, crash) = match mistake {
        Mistake::Error(error) => return script_error(error),
        Mistake::PromisesLower { ballot: n, promised } => {
            ("mistake-promises-lower", vec![ballot("ballot", n), ballot("other", promised)], None)
        }
        Mistake::BreaksPromise { ballot: n, promised, crash } => {
            ("mistake-breaks-promise", vec![ballot("ballot", n), ballot("other", promised)], *crash)
        }
        Mistake::AcceptsLower { ballot: n, voted, crash } => {
            ("mistake-accepts-lower", vec![ballot("ballot", n), ballot("other", voted)], *crash)
        }
        Mistake::Misreports { ballot: n, reported, vote: last, crash } => {
            let key = if last.is_some() { "mistake-misreports" } else { "mistake-invents-vote" };
            (
                key,
                vec![ballot("ballot", n), vote("reported", reported.as_ref()), vote("vote", last.as_ref())],
                *crash,
            )
        }
        Mistake::PromisesOther { ballot: n, asked } => {
            ("mistake-promises-other", vec![ballot("ballot", n), ballot("other", asked)], None)
        }
        Mistake::AcceptsOther(proposed) => ("mistake-accepts-other", proposal(proposed), None),
        Mistake::FakesRefusal(proposed) => ("mistake-fakes-refusal", proposal(proposed), None),
        Mistake::CountsRefusal { from: sender } => ("mistake-counts-refusal", vec![from(sender)], None),
        Mistake::Refuses { kind: message, ballot: n } => {
            ("mistake-refuses", vec![kind(message), ballot("ballot", n)], None)
        }
        Mistake::ForeignBallot(n) => ("mistake-foreign-ballot", vec![ballot("ballot", n)], None),
        Mistake::CountsTwice { kind: message, from: sender } => {
            ("mistake-counts-twice", vec![kind(message), from(sender)], None)
        }
        Mistake::CountsStale { kind: message, from: sender, stale, ballot: n } => (
            "mistake-counts-stale",
            vec![kind(message), from(sender), ballot("other", stale), ballot("ballot", n)],
            None,
        ),
        Mistake::AcceptsEarly { ballot: n, have: count } => {
            ("mistake-accepts-early", vec![ballot("ballot", n), have(count)], None)
        }
        Mistake::IgnoresVote { proposal: proposed, vote: highest, from: sender } => (
            "mistake-ignores-vote",
            [proposal(proposed), vec![vote("vote", Some(highest)), from(sender)]].concat(),
            None,
        ),
        Mistake::InventsValue(proposed) => ("mistake-invents-value", proposal(proposed), None),
        Mistake::SecondValue { proposal: proposed, first } => {
            ("mistake-second-value", [proposal(proposed), vec![value("other", first)]].concat(), None)
        }
        Mistake::DecidesEarly { value: decided, have: count } => {
            ("mistake-decides-early", vec![value("value", decided), have(count)], None)
        }
        Mistake::DecidesOther { value: decided, chosen } => {
            ("mistake-decides-other", vec![value("value", decided), value("other", chosen)], None)
        }
        Mistake::TooFewRequests { kind: message, have: count } => {
            ("mistake-too-few-requests", vec![kind(message), have(count)], None)
        }
        Mistake::Silent { kind: message, ballot: n } => {
            ("mistake-silent", vec![kind(message), ballot("ballot", n)], None)
        }
        Mistake::Waits { kind: message, have: count } => {
            ("mistake-waits", vec![kind(message), have(count)], None)
        }
        Mistake::Unsent => ("mistake-unsent", Vec::new(), None),
        Mistake::ForgetsPromise { promised, ballot: n } => {
            ("mistake-forgets-promise", vec![ballot("ballot", promised), ballot("other", n)], None)
        }
        Mistake::ForgetsVote(forgotten) => ("mistake-forgets-vote", proposal(forgotten), None),
        Mistake::Endless => ("mistake-endless", Vec::new(), None),
        Mistake::Unknown => ("mistake-unknown", Vec::new(), None),
    };
    args.extend([("node", notation.node(*node).into()), ("of", acceptor_count(notation).into())]);
    let sentence = say(key, &args);
    match crash {
        Some(step) => {
            say("mistake-after-crash", &[("mistake", sentence.into()), ("step", step.to_string().into())])
        }
        None => sentence + ".",
    }
}

/// Says what a finished check has covered, one sentence per part.
pub fn coverage<R>(report: &LabReport<R>) -> Vec<String> {
    let number = |count: u64| Arg::from(saturating_u32(count));
    let exhaustive = match report.exhaustive {
        Exhaustive::Unfinished => None,
        Exhaustive::Abandoned => Some(say("covered-abandoned", &[("steps", report.exhaustive_steps.into())])),
        Exhaustive::Complete { states } => Some(say("covered-exhaustive", &[("states", number(states))])),
    };
    let ballots = report.ballots.map(|covered| {
        let key = match covered {
            _ if covered.is_abandoned => "covered-ballots-abandoned",
            _ if covered.is_sampled => "covered-ballots-sampled",
            _ => "covered-ballots",
        };
        say(key, &[("states", number(covered.states))])
    });
    let counts = [("covered-random", report.runs), ("covered-progress", report.scenarios.into())];
    let counts = counts.into_iter().filter(|(_, count)| *count > 0);
    exhaustive
        .into_iter()
        .chain(ballots)
        .chain(counts.map(|(key, count)| say(key, &[("count", number(count))])))
        .collect()
}
