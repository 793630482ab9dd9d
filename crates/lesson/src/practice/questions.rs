//! Builds the question and answers for a situation. Each function returns `None` if the situation does not fit its
//! case.

use super::counterexample::{DISAGREEMENT, extended, find, mistake};
use super::situation::{Case, Situation};
use super::{Exercise, Judgement, PracticeAnswer};
use check::Goal;
use check::possible::possible_runs;
use protocol::{Act, FieldValue, MessageKind, NodeId, NodeSet, Role, Set, Value};
use sim::{Event, History, Knowledge, LocalHistory, MsgId, SeededRng};
use text::{Notation, Terms, say};

pub(super) fn ask(
    case: Case,
    Situation { history, subject }: &Situation,
    rng: &mut SeededRng,
) -> Option<Exercise> {
    let builder = ExerciseBuilder { case: Some(case), ..ExerciseBuilder::any(history) };
    match case {
        Case::HighPrepare | Case::LowPrepare | Case::HighAccept | Case::LowAccept => {
            builder.acceptor(rng.pick(history.world().in_flight())?.id)
        }
        Case::Quorum | Case::NoQuorum | Case::ConflictingReports => builder.proposer(*subject),
        Case::Chosen | Case::ScatteredVotes => builder.learner(),
    }
}

pub(super) struct ExerciseBuilder<'a> {
    history: &'a History,
    /// The case that the situation must fit. Without one, an unsafe answer need not have a counterexample.
    case: Option<Case>,
    notation: Notation<'a>,
}

impl<'a> ExerciseBuilder<'a> {
    pub fn any(history: &'a History) -> Self {
        let notation = Notation { setup: history.world().setup(), terms: Terms::Standard };
        ExerciseBuilder { history, case: None, notation }
    }

    pub fn acceptor(&self, request: MsgId) -> Option<Exercise> {
        let world = self.history.world();
        let notation = &self.notation;
        let packet = world.packet(request)?;
        let node = world.node(packet.to);
        let deliver = [Event::Deliver(packet.id)];
        let after = extended(self.history, &deliver)?;
        let is_refused = after.current().step.as_ref()?.sent.is_empty();
        let vote = notation.value(&FieldValue::Proposal(node.accepted().cloned()));
        let [accept, refuse, bare] =
            ["practice-accept", "practice-refuse", "practice-promise"].map(|key| say(key, &[]));
        let promise = node
            .accepted()
            .map_or(bare.clone(), |_| say("practice-promise-report", &[("vote", vote.as_str().into())]));
        let wrong = |text, remark, setting, events: &[Event]| {
            let harm = |run: &History| {
                // In another run, the request has another id.
                let is_actual = run.events().eq(self.history.events());
                self.find(&mistake(run, setting, events).filter(|_| is_actual)?, run, &DISAGREEMENT)
            };
            self.unsafe_answer(text, remark, self.history, packet.to, harm)
        };
        let case = self.case.unwrap_or(match (packet.message.kind(), is_refused) {
            (MessageKind::Prepare, false) => Case::HighPrepare,
            (MessageKind::Prepare, true) => Case::LowPrepare,
            (_, false) => Case::HighAccept,
            (_, true) => Case::LowAccept,
        });
        let changes_vote = || Some(node.accepted()?.value != packet.message.proposal()?.value);
        let answers = match (case, is_refused) {
            (Case::HighPrepare, false) if node.accepted().is_some() => {
                let forget = [Event::Crash(packet.to), Event::Restart(packet.to), Event::Deliver(packet.id)];
                let hide = wrong(bare, "practice-hidden-vote", ("keep-acceptance", "no"), &forget)?;
                vec![hide, correct(promise, &after), self.stalling(refuse, "practice-needless-refusal")]
            }
            (Case::HighPrepare, false) => {
                vec![correct(promise, &after), self.stalling(refuse, "practice-needless-refusal")]
            }
            (Case::HighAccept, false) if self.case.is_none() || changes_vote()? => {
                vec![correct(accept, &after), self.stalling(refuse, "practice-needless-refusal")]
            }
            (Case::LowPrepare, true) => vec![
                wrong(promise, "practice-lowered-promise", ("promises", "none"), &deliver)?,
                correct(refuse, &after),
            ],
            (Case::LowAccept, true) => vec![
                wrong(accept, "practice-broken-promise", ("promises", "prepare-only"), &deliver)?,
                correct(refuse, &after),
            ],
            _ => return None,
        };
        let args = [
            ("node", notation.node(packet.to).into()),
            ("promised", notation.value(&FieldValue::Ballot(node.promised())).into()),
            ("vote", vote.into()),
            ("message", notation.message(&packet.message).into()),
            ("from", notation.node(packet.from).into()),
        ];
        Some(self.exercise(packet.to, say("practice-ask-acceptor", &args), answers, self.last_rule(&after)?))
    }

    pub fn proposer(&self, proposer: NodeId) -> Option<Exercise> {
        let history = self.history;
        let notation = &self.notation;
        let received =
            history.line().iter().filter_map(|&id| history.moment(id).step.as_ref()?.consumed.as_ref());
        let mut promises: Vec<_> = received
            .filter(|packet| packet.to == proposer && packet.message.kind() == MessageKind::Promise)
            .collect();
        // The order of arrival would give the answer away: a wrong value has a counterexample only if it came first.
        promises.sort_by_cached_key(|promise| promise.from);
        let mut values: Set<&Value> =
            promises.iter().filter_map(|promise| Some(&promise.message.proposal()?.value)).collect();
        if self.case.is_some_and(|case| (case == Case::ConflictingReports) != (values.len() > 1)) {
            return None;
        }
        let own = notation.setup.cluster().values()[proposer.index()];
        values.insert(own);
        let send = [Event::Act(proposer, Act::SendAccept)];
        let wait = say("practice-wait", &[]);
        let mut answers = Vec::new();
        let explanation = if let Some(after) = extended(history, &send) {
            for value in values {
                let answer = if sent_value(&after)? == value {
                    correct(send_label(value), &after)
                } else {
                    self.wrong_value(proposer, value, &send)?
                };
                answers.push(answer);
            }
            answers.push(self.stalling(wait, "practice-needless-wait"));
            self.last_rule(&after)?
        } else {
            let hasty_run = mistake(history, ("waits", "no"), &send)?;
            let label = send_label(sent_value(&hasty_run)?);
            let harm = |run: &History| self.find(&mistake(run, ("waits", "no"), &send)?, run, &DISAGREEMENT);
            answers.push(self.unsafe_answer(label, "practice-too-early", history, proposer, harm)?);
            answers.push(correct(wait, history));
            say("practice-needs-quorum", &[])
        };
        let reports = promises.iter().map(|promise| {
            let vote = match promise.message.proposal() {
                Some(proposal) => notation.proposal(proposal),
                None => say("practice-no-vote", &[]),
            };
            say("practice-report", &[("node", notation.node(promise.from).into()), ("vote", vote.into())])
        });
        let args = [
            ("node", notation.node(proposer).into()),
            ("value", own.as_str().into()),
            ("count", notation.setup.quorums()?.voters.len().into()),
            ("reports", reports.collect::<Vec<_>>().join("; ").into()),
        ];
        Some(self.exercise(proposer, say("practice-ask-proposer", &args), answers, explanation))
    }

    /// Builds the answer that sends a wrong value. Its counterexample needs a faulty rule that picks the value.
    fn wrong_value(&self, proposer: NodeId, value: &Value, send: &[Event]) -> Option<PracticeAnswer> {
        let harm = |run: &History| {
            let faulty_rules = ["own", "most-frequent", "first"];
            let mut mistakes =
                faulty_rules.into_iter().filter_map(|rule| mistake(run, ("adoption", rule), send));
            self.find(&mistakes.find(|mistake| sent_value(mistake) == Some(value))?, run, &DISAGREEMENT)
        };
        self.unsafe_answer(send_label(value), "practice-wrong-value", self.history, proposer, harm)
    }

    fn learner(&self) -> Option<Exercise> {
        let notation = &self.notation;
        let ledger = self.history.world().ledger();
        let learner = notation.setup.with_role(Role::Learner).next()?;
        // All votes but one have arrived. The last one completes the quorum, if there is one.
        let deliveries = self.vote_deliveries(learner);
        let (_, all_but_last) = deliveries.split_last()?;
        let before = extended(self.history, all_but_last)?;
        let after = extended(self.history, &deliveries)?;
        // Votes from different ballots do not add up, so a value can look chosen without being so.
        let looks_chosen = |value: &Value| notation.setup.chooses(self.supporters(value));
        let value =
            ledger.chosen_value().or_else(|| ledger.proposed.iter().find(|value| looks_chosen(value)))?;
        let other = ledger.proposed.iter().find(|proposed| *proposed != value)?;
        let yes = say("practice-chosen", &[]);
        let no = say("practice-not-chosen", &[]);
        let answers = match (self.case, ledger.chosen.len()) {
            (Some(Case::Chosen), 1) => {
                let miss =
                    PracticeAnswer { run: before.clone(), ..self.stalling(no, "practice-missed-choice") };
                vec![correct(yes, &after), miss]
            }
            (Some(Case::ScatteredVotes), 0) => {
                let harm = |run: &History| self.find(run, run, &Goal::Chosen(Some(other.clone())));
                vec![
                    self.unsafe_answer(yes, "practice-scattered-votes", &after, learner, harm)?,
                    correct(no, &after),
                ]
            }
            _ => return None,
        };
        let votes = ledger.acceptances.iter().map(|(proposal, nodes)| {
            let vote = notation.proposal(proposal);
            let voters = notation.nodes(nodes.iter());
            say("practice-votes", &[("vote", vote.into()), ("nodes", voters.into())])
        });
        let args = [
            ("node", notation.node(learner).into()),
            ("value", value.as_str().into()),
            ("count", notation.setup.quorums()?.voters.len().into()),
            ("votes", votes.collect::<Vec<_>>().join("; ").into()),
        ];
        let question = say("practice-ask-learner", &args);
        let rule = say("practice-chosen-rule", &[]);
        Some(Exercise { history: before, ..self.exercise(learner, question, answers, rule) })
    }

    /// Asks whether the votes that a node has heard of, with the one that is arriving, show that its value is chosen.
    pub fn count(&self, vote: MsgId) -> Option<Exercise> {
        let notation = &self.notation;
        let packet = self.history.world().packet(vote)?;
        let after = extended(self.history, &[Event::Deliver(vote)])?;
        let value = &packet.message.proposal()?.value;
        let [yes, no] = ["practice-chosen", "practice-not-chosen"].map(|key| say(key, &[]));
        let answers = if Knowledge::of(&after, packet.to, None).is_some_and(|known| known.value() == value) {
            vec![correct(yes, &after), self.stalling(no, "practice-missed-choice")]
        } else {
            let harm = |run: &History| {
                let chosen = run.world().ledger().chosen_value();
                let rival =
                    chosen.into_iter().chain(notation.setup.cluster().values()).find(|other| *other != value);
                self.find(run, run, &Goal::Chosen(Some(rival.filter(|_| chosen != Some(value))?.clone())))
            };
            let announcement =
                self.unsafe_answer(yes, "practice-early-announcement", &after, packet.to, harm)?;
            vec![announcement, correct(no, &after)]
        };
        let received = after
            .steps()
            .filter(|(_, step)| step.place() == Some(packet.to))
            .flat_map(|(_, step)| &step.consumed);
        let votes =
            received.filter(|heard| heard.message.kind() == MessageKind::Accepted).filter_map(|heard| {
                let vote = notation.proposal(heard.message.proposal()?);
                Some(say(
                    "practice-votes",
                    &[("vote", vote.into()), ("nodes", notation.node(heard.from).into())],
                ))
            });
        let args = [
            ("node", notation.node(packet.to).into()),
            ("value", value.as_str().into()),
            ("count", notation.setup.quorums()?.voters.len().into()),
            ("votes", votes.collect::<Vec<_>>().join("; ").into()),
        ];
        Some(self.exercise(
            packet.to,
            say("practice-ask-count", &args),
            answers,
            say("practice-chosen-rule", &[]),
        ))
    }

    /// Returns the events that deliver a learner's votes, with those for the chosen proposal last.
    fn vote_deliveries(&self, learner: NodeId) -> Vec<Event> {
        let world = self.history.world();
        let chosen = world.ledger().chosen.get(0).map(|choice| &choice.proposal);
        let mut votes: Vec<_> = world.in_flight().iter().filter(|packet| packet.to == learner).collect();
        votes.sort_by_cached_key(|vote| vote.message.proposal() == chosen);
        votes.iter().map(|vote| Event::Deliver(vote.id)).collect()
    }

    /// Returns the acceptors that have voted for a value in any ballot.
    fn supporters(&self, value: &Value) -> NodeSet {
        let acceptances = self.history.world().ledger().acceptances.iter();
        let for_value = acceptances.filter(|(proposal, _)| proposal.value == *value);
        for_value.flat_map(|(_, nodes)| nodes.iter()).collect()
    }

    fn exercise(
        &self,
        node: NodeId,
        question: String,
        answers: Vec<PracticeAnswer>,
        explanation: String,
    ) -> Exercise {
        Exercise { history: self.history.clone(), node, question, answers, explanation }
    }

    /// Builds an answer that does nothing. This is always safe, because other nodes cannot distinguish it from a lost
    /// message.
    fn stalling(&self, text: String, remark: &str) -> PracticeAnswer {
        PracticeAnswer {
            text,
            judgement: Judgement::Stalls,
            remark: say(remark, &[]),
            run: self.history.clone(),
            lookalike: None,
        }
    }

    /// Builds an answer with the run in which it does `harm`. If the student is lucky in the actual run, this is one that
    /// their node cannot tell from it.
    fn unsafe_answer(
        &self,
        text: String,
        remark: &str,
        actual: &History,
        node: NodeId,
        harm: impl Fn(&History) -> Option<History>,
    ) -> Option<PracticeAnswer> {
        let in_lookalike = || {
            let runs = possible_runs(&LocalHistory::of(actual, node)).runs;
            runs.iter().find_map(|(_, run)| Some((remark, harm(run)?, Some(run.position()))))
        };
        let (remark, run, lookalike) = match harm(actual) {
            Some(counterexample) => (remark, counterexample, None),
            None if self.case.is_some() => return None,
            None => in_lookalike().unwrap_or_else(|| ("practice-lucky", self.history.clone(), None)),
        };
        Some(PracticeAnswer { text, judgement: Judgement::Unsafe, remark: say(remark, &[]), run, lookalike })
    }

    /// A seed's own question must stay the same, so only the other turns' searches are limited. They run between two clicks.
    fn find(&self, run: &History, correct: &History, goal: &Goal) -> Option<History> {
        const STATES_MAX: u32 = 2_000;
        find(run, correct, goal, self.case.is_none().then_some(STATES_MAX))
    }

    fn last_rule(&self, run: &History) -> Option<String> {
        let (node, rule) = run.current().step.as_ref()?.rules.first()?;
        Some(format!("{}.", self.notation.rule(*node, rule)))
    }
}

fn correct(text: String, run: &History) -> PracticeAnswer {
    PracticeAnswer {
        text,
        judgement: Judgement::Correct,
        remark: String::new(),
        run: run.clone(),
        lookalike: None,
    }
}

fn send_label(value: &Value) -> String {
    say("practice-send", &[("value", value.as_str().into())])
}

fn sent_value(run: &History) -> Option<&Value> {
    Some(&run.current().step.as_ref()?.sent.first()?.message.proposal()?.value)
}
