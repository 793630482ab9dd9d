//! Formats search results and statistics for display.

use super::random::{ballot_failure_words, random_failure_words};
use crate::{Checker, Finding, Session};
use check::{
    Bounds, Contention, Goal, Limit, NoLivelock, Property, Shortage, StandardCheck, Violation, checks,
    properties,
};
use protocol::{Numbering, Setup};
use scene::{changed_rules, clock_assumption, coverage_words, untried_faults};
use sim::World;
use text::{Label as _, Vocabulary};
use text::{grouped, say, tenths};
use tools::{Sample, SearchState};

/// The view model of a search result.
#[derive(Clone, Debug, PartialEq)]
pub struct FindingView {
    /// Whether the goal was found, or `None` while the search is running.
    pub is_found: Option<bool>,
    /// The verdict's heading.
    pub title: String,
    /// An explanation of the verdict, with one paragraph per line.
    pub note: String,
    /// The statistics, as pairs of a value and a caption.
    pub figures: Vec<(String, String)>,
    /// A description of the search bounds.
    pub within: String,
    /// Whether there is a run to play.
    pub can_play: bool,
}

/// Returns the search goals for a cluster, as pairs of a text form and a label. The first goal checks all properties.
pub fn goals(setup: &Setup) -> Vec<(String, String)> {
    let mut goals = vec![(String::new(), say("check-goal-all", &[]))];
    goals.extend(properties(setup).iter().map(|property| {
        let text = say("check-goal-property", &[("property", property.label().as_str().into())]);
        (Goal::Breaks(*property).write(), text)
    }));
    if setup.quorums().is_some() {
        goals.push((Goal::Chosen(None).write(), setup.say("check-goal-chosen", &[])));
    }
    // If the protocol chooses a single value, each value has a goal that asks whether it can still be chosen.
    for value in setup.cluster().values().into_iter().filter(|_| checks(setup).has_value_goals) {
        let text = say("check-goal-value", &[("value", value.as_str().into())]);
        let goal = (Goal::Chosen(Some(value.clone())).write(), text);
        if !goals.contains(&goal) {
            goals.push(goal);
        }
    }
    goals.push((Goal::Stuck.write(), say("check-goal-stuck", &[])));
    let livelock = Goal::Livelock(None);
    if livelock.fits(setup) {
        goals.push((livelock.write(), say("check-goal-livelock", &[])));
    }
    goals
}

/// Returns a warning if the bounds allow partitions but the cluster has too many nodes to enumerate them.
pub fn unsplit(bounds: &Bounds, setup: &Setup) -> Option<String> {
    let is_ignored = bounds.partitions > 0 && !Bounds::can_split(setup);
    is_ignored.then(|| say("check-unsplit", &[("most", Bounds::SPLIT_MAX.into())]))
}

/// Returns the reason why the livelock search does not apply to a cluster, or `None` if it applies.
pub fn loopless(setup: &Setup) -> Option<String> {
    checks(setup).livelock.err().map(|reason| match reason {
        NoLivelock::FixedOrder => say("check-no-livelock-bank", &[]),
        NoLivelock::OneCoordinator => say("check-no-livelock-commit", &[]),
        NoLivelock::DrivenByClocks => setup.say("check-no-livelock-election", &[]),
        NoLivelock::UnknownCode => say("check-no-livelock-script", &[]),
        NoLivelock::NoQuorums => {
            let rung = say("protocol-leader-names", &[]);
            say("check-no-livelock-ladder", &[("rung", rung.as_str().into())])
        }
    })
}

impl Checker {
    /// Returns the result of the last search, if it ran on the current cluster.
    pub fn finding_in(&self, session: &Session) -> Option<FindingView> {
        let finding = self.finding.as_ref()?;
        let world = session.history.world();
        (**world.setup() == *finding.setup).then(|| finding.view(self, world))
    }
}

impl Finding {
    fn view(&self, checker: &Checker, world: &World) -> FindingView {
        let sample = checker.sample();
        if let SearchState::Found(goal) = &self.state
            && let Some(sample) = sample
            && sample.has_found
        {
            return self.random_view(goal, sample);
        }
        let (title, explanation) = self
            .vacuous_verdict(checker, world)
            .unwrap_or_else(|| self.title_and_note(checker.sought.as_ref()));
        let note = self.full_note(checker, explanation);
        let has_runs_left = sample.is_some_and(|sampled| sampled.runs < StandardCheck::RUNS);
        let is_sampling = self.state == SearchState::Searching && has_runs_left;
        FindingView {
            is_found: match self.state {
                SearchState::Searching => None,
                SearchState::Found(_) => Some(true),
                SearchState::Complete | SearchState::Stopped(_) => Some(false),
            },
            title: if is_sampling { say("verdict-sampling", &[]) } else { title },
            note,
            figures: self.figures(sample),
            within: if is_sampling { String::new() } else { self.within() },
            can_play: self.end.is_some_and(|(_, steps)| steps > 0),
        }
    }

    /// Returns a title and a note if a complete search lacked the work or the bounds to reach a result.
    /// Finding no violation then says little about the protocol.
    fn vacuous_verdict(&self, checker: &Checker, world: &World) -> Option<(String, String)> {
        if self.state != SearchState::Complete || checker.sample().is_some() || self.is_loop {
            return None;
        }
        let shortage = checker.coverage()?.shortage(world, &self.bounds, checker.sought.as_slice())?;
        let note = match shortage {
            Shortage::Work => say("verdict-no-work", &[]),
            Shortage::Bound(bound) => {
                let label = say(&format!("bound-{bound}"), &[]);
                say("verdict-vacuous-note", &[("bound", label.into())])
            }
        };
        Some((say("verdict-vacuous", &[]), note))
    }

    /// Adds the search's coverage and any caveats to a verdict's explanation, with one paragraph per line.
    fn full_note(&self, checker: &Checker, mut explanation: String) -> String {
        let is_inaccurate = checker.report.as_ref().is_some_and(|report| report.is_inaccurate);
        let inaccuracy = if is_inaccurate { say("verdict-inaccurate", &[]) } else { String::new() };
        let caveats = [inaccuracy, changed_rules(&self.setup), clock_assumption(&self.setup)];
        let has_caveats = caveats.iter().any(|caveat| !caveat.is_empty());
        // A property's name is not a sentence, so it needs a full stop if more text follows.
        if has_caveats && !explanation.is_empty() && !explanation.ends_with('.') {
            explanation.push('.');
        }
        let found_nothing = matches!(self.state, SearchState::Complete | SearchState::Stopped(_));
        let mut paragraphs = if found_nothing && !self.is_loop {
            self.coverage_paragraphs(checker, explanation)
        } else {
            vec![explanation]
        };
        paragraphs.extend(caveats);
        paragraphs.retain(|paragraph| !paragraph.is_empty());
        paragraphs.join("\n")
    }

    /// Describes what each part of a check tried without finding its goal.
    fn coverage_paragraphs(&self, checker: &Checker, explanation: String) -> Vec<String> {
        let reached = checker.coverage().map(|coverage| coverage_words(&coverage, &self.setup));
        let mut exhaustive = vec![reached.unwrap_or_default(), untried_faults(&self.bounds), explanation];
        exhaustive.retain(|paragraph| !paragraph.is_empty());
        let Some(sample) = checker.sample() else { return exhaustive };
        let mut paragraphs = vec![
            say("verdict-two-parts", &[("runs", grouped(sample.runs).into())]),
            say("verdict-exhaustive-part", &[("text", exhaustive.join(" ").into())]),
        ];
        if sample.ballot_states > 0 {
            paragraphs.push(say("ballots-pass", &[("states", grouped(sample.ballot_states).into())]));
        }
        paragraphs
    }

    /// Builds the verdict for a run that a later part of the standard check found.
    fn random_view(&self, goal: &Goal, sample: Sample) -> FindingView {
        let violation = match sample.invariant {
            Some(invariant) => Violation::Invariant(invariant),
            None if *goal == Goal::Stuck && sample.is_by_ballot => Violation::Stall,
            None if *goal == Goal::Stuck => Violation::NoProgress,
            None => Violation::Goal(goal.clone()),
        };
        let (title, failure) = match violation {
            Violation::Stall => ("verdict-found-stall", ballot_failure_words(&violation, &self.setup)),
            Violation::NoProgress => {
                ("verdict-found-no-progress", random_failure_words(&violation, &self.setup))
            }
            _ if sample.is_by_ballot => {
                ("verdict-found-ballots", ballot_failure_words(&violation, &self.setup))
            }
            _ => ("verdict-found-random", random_failure_words(&violation, &self.setup)),
        };
        let steps = self.end.and_then(|(_, steps)| u32::try_from(steps).ok()).unwrap_or(0);
        let exhaustive =
            say(if sample.is_exhausted { "random-after-complete" } else { "random-after-partial" }, &[]);
        let parts = [failure, exhaustive, changed_rules(&self.setup)];
        FindingView {
            is_found: Some(true),
            title: say(title, &[("steps", steps.into())]),
            note: parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("\n"),
            figures: self.figures(Some(sample)),
            within: String::new(),
            can_play: steps > 0,
        }
    }

    /// Describes the bounds that applied. A livelock search ignores event bounds, because it has no faults and its runs
    /// are infinite.
    fn within(&self) -> String {
        let counts = |key: &str| !self.is_loop || !Bounds::of_events().any(|other| other == key);
        let label = |(key, _): &(&str, u32)| {
            let number = self.bounds.get(key).unwrap_or(0);
            counts(key).then(|| format!("{} {number}", say(&format!("bound-{key}"), &[])))
        };
        let bounds = Bounds::KEYS.iter().filter_map(label).collect::<Vec<_>>().join(", ");
        let within = say("verdict-within", &[("bounds", bounds.as_str().into())]);
        let unsplit = unsplit(&self.bounds, &self.setup).filter(|_| !self.is_loop);
        [Some(within), unsplit].into_iter().flatten().collect::<Vec<_>>().join(" ")
    }

    fn title_and_note(&self, goal: Option<&Goal>) -> (String, String) {
        let plain = |key: &str| say(key, &[]);
        match &self.state {
            SearchState::Searching => (plain("verdict-searching"), String::new()),
            SearchState::Found(goal) => {
                let note = match goal {
                    Goal::Breaks(property) => self.violation_note(*property),
                    Goal::Livelock(_) => self.livelock_note(),
                    _ => String::new(),
                };
                (self.found_title(goal), note)
            }
            SearchState::Complete => {
                let probability = collision_probability(self.progress.states);
                let args = [("chance", probability.as_str().into())];
                if self.is_loop {
                    return (plain("verdict-no-loop"), say("verdict-no-loop-note", &args));
                }
                let note = say("verdict-complete-note", &args);
                let reduction = if self.is_brief { plain("verdict-brief") } else { String::new() };
                let title = match goal {
                    Some(Goal::Chosen(_)) => plain("verdict-unreachable"),
                    Some(Goal::Stuck) => plain("verdict-no-deadlock"),
                    _ => plain("verdict-complete"),
                };
                (title, [note, reduction].join(" ").trim_end().to_owned())
            }
            SearchState::Stopped(Limit::Depth) => {
                (plain("verdict-stopped-depth"), plain("verdict-stopped-note"))
            }
            SearchState::Stopped(Limit::Memory) => {
                (plain("verdict-stopped-memory"), plain("verdict-stopped-note"))
            }
        }
    }

    fn violation_note(&self, property: Property) -> String {
        let violation =
            say("random-property", &[("property", property.label().trim_end_matches('.').into())]);
        let start = (self.from.index() > 0).then(|| say("verdict-after-opening", &[]));
        [violation].into_iter().chain(start).collect::<Vec<_>>().join(" ")
    }

    /// Explains a livelock. If the search was incomplete, a shorter one may exist.
    fn livelock_note(&self) -> String {
        let depth = self.bounds.depth;
        let rest = if self.progress.frontier > 0 {
            say("verdict-loop-memory", &[])
        } else if self.progress.depth >= depth {
            say("verdict-loop-cut", &[("depth", depth.into())])
        } else {
            say("verdict-loop-shortest", &[])
        };
        // The attempts have no ballots that could increase.
        let has_ballots = self.setup.numbering() != Numbering::Unnumbered;
        let what = say(if has_ballots { "verdict-loop" } else { "verdict-loop-same" }, &[]);
        let needs_suspicion = checks(&self.setup).livelock.is_ok_and(Contention::needs_false_suspicion);
        let detectors = needs_suspicion.then(|| say("verdict-loop-detectors", &[]));
        [Some(what), detectors, Some(rest)].into_iter().flatten().collect::<Vec<_>>().join(" ")
    }

    fn found_title(&self, goal: &Goal) -> String {
        let what = match goal {
            Goal::Breaks(_) => say("verdict-broken", &[]),
            Goal::Chosen(_) => say("verdict-chosen", &[]),
            Goal::Stuck => say("verdict-stuck", &[]),
            Goal::Livelock(_) => say("verdict-livelock", &[]),
        };
        let steps = self.end.and_then(|(_, steps)| u32::try_from(steps).ok());
        if let (Goal::Livelock(Some(begin)), Some(steps)) = (goal, steps) {
            let facts = [("begin", (*begin).into()), ("steps", steps.saturating_sub(*begin).into())];
            return say("verdict-found-loop", &facts);
        }
        match steps {
            Some(0) | None => say("verdict-found-now", &[("what", what.as_str().into())]),
            Some(steps) => say("verdict-found", &[("what", what.as_str().into()), ("steps", steps.into())]),
        }
    }

    fn figures(&self, sample: Option<Sample>) -> Vec<(String, String)> {
        let progress = self.progress;
        let ms = u64::from(self.ms).max(1);
        let seconds = tenths(ms / 100);
        let figures = [
            ("states", grouped(progress.states)),
            // The time covers both parts, so it gives no rate for either.
            sample.map_or_else(
                || ("rate", grouped(progress.states * 1_000 / ms)),
                |sampled| ("runs", grouped(sampled.runs)),
            ),
            ("seconds", seconds),
            ("depth", progress.depth.to_string()),
            ("frontier", grouped(progress.frontier)),
            ("memory", grouped(progress.bytes >> 20)),
        ];
        figures.into_iter().map(|(key, number)| (number, say(&format!("figure-{key}"), &[]))).collect()
    }
}

/// Formats the probability of a fingerprint collision among n states, n² / 2⁶⁵, as a power of ten.
fn collision_probability(states: u64) -> String {
    let mut pairs = u128::from(states.max(2)).pow(2);
    let mut power = 0;
    // Count how often the probability can be multiplied by ten without exceeding one.
    while pairs <= (1 << 65) / 10 {
        pairs *= 10;
        power += 1;
    }
    format!("10⁻{}", superscript(power))
}

fn superscript(number: u32) -> String {
    const DIGITS: [char; 10] = ['⁰', '¹', '²', '³', '⁴', '⁵', '⁶', '⁷', '⁸', '⁹'];
    number.to_string().bytes().map(|digit| DIGITS[usize::from(digit - b'0')]).collect()
}

#[cfg(test)]
mod tests {
    use super::collision_probability;

    #[test]
    fn collision_probability_grows_quadratically() {
        let probabilities = [0, 1_000, 1_000_000, 2_000_000_000, u64::MAX].map(collision_probability);
        assert_eq!(probabilities, ["10⁻¹⁸", "10⁻¹³", "10⁻⁷", "10⁻⁰", "10⁻⁰"]);
    }
}
