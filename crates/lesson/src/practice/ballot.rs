//! A whole ballot as the student's node sees it. Each decision is a turn, and the seed's exercise is one of them.

use super::counterexample::extended;
use super::questions::ExerciseBuilder;
use super::{Exercise, PracticeRole, exercise};
use protocol::{Act, Ballot, MessageKind, NodeId, Phase};
use sim::{Event, History, Knowledge, MsgId};
use std::rc::Rc;

pub struct BlindBallot {
    /// The node that the student plays.
    pub node: NodeId,
    turns: Vec<Turn>,
    /// The run after the last turn, if every answer is correct.
    pub end: History,
}

enum Turn {
    Drawn(Rc<Exercise>),
    /// This request is about to reach the acceptor.
    Request(History, MsgId),
    /// The proposer has just received a promise.
    Promise(History),
    /// This vote is about to reach the proposer or the learner.
    Vote(History, MsgId),
}

impl BlindBallot {
    pub fn new(role: PracticeRole, seed: u32) -> Self {
        let drawn = Rc::new(exercise(role, seed));
        let end = drawn.answers[drawn.correct()].run.clone();
        let mut this = BlindBallot { node: drawn.node, turns: Vec::new(), end };
        let ballot = match role {
            PracticeRole::Acceptor => {
                this.end.current().step.as_ref().and_then(|step| step.consumed.as_ref()?.message.ballot())
            }
            PracticeRole::Proposer => this.end.world().node(this.node).last_ballot(this.node),
            PracticeRole::Learner => None,
        };
        this.add_earlier_turns(role, &drawn.history, ballot);
        this.turns.push(Turn::Drawn(drawn));
        while let Some(ballot) = ballot
            && this.continue_ballot(ballot).is_some()
        {}
        this
    }

    pub fn turn_count(&self) -> usize {
        self.turns.len()
    }

    /// Builds a turn's question. This may search for counterexamples.
    pub fn turn(&self, index: usize) -> Rc<Exercise> {
        let built = match &self.turns[index] {
            Turn::Drawn(exercise) => return Rc::clone(exercise),
            Turn::Request(history, id) => ExerciseBuilder::any(history).acceptor(*id),
            Turn::Promise(history) => ExerciseBuilder::any(history).proposer(self.node),
            Turn::Vote(history, id) => ExerciseBuilder::any(history).count(*id),
        };
        let mut exercise = built.expect("a turn has a question");
        // The order must not depend on which answer is correct.
        exercise.answers.sort_by_cached_key(|answer| answer.text.clone());
        Rc::new(exercise)
    }

    /// Adds the node's decisions since the ballot began.
    fn add_earlier_turns(&mut self, role: PracticeRole, history: &History, ballot: Option<Ballot>) {
        let starts = |event: &Event| {
            ballot.is_none_or(|Ballot { round, proposer }| {
                *event == Event::Act(proposer, Act::Prepare { round })
            })
        };
        let steps = history.steps().skip_while(|(_, step)| !starts(&step.event));
        for (position, step) in steps.filter(|(_, step)| step.place() == Some(self.node)) {
            let Some(packet) = &step.consumed else { continue };
            let until = |position| {
                let mut earlier = history.clone();
                earlier.seek(position);
                earlier.until_cursor()
            };
            self.turns.extend(match role {
                PracticeRole::Acceptor => Some(Turn::Request(until(position - 1), packet.id)),
                PracticeRole::Proposer => {
                    (position < history.position()).then(|| Turn::Promise(until(position)))
                }
                PracticeRole::Learner => Some(Turn::Vote(until(position - 1), packet.id)),
            });
        }
    }

    /// Takes the ballot's next step, which may be a turn. Returns `None` once the ballot is over.
    fn continue_ballot(&mut self, ballot: Ballot) -> Option<()> {
        let world = self.end.world();
        let send = [Event::Act(ballot.proposer, Act::SendAccept)];
        if let Some(sent) = extended(&self.end, &send) {
            self.end = sent;
            return Some(());
        }
        let is_open = Knowledge::of(&self.end, self.node, None).is_none();
        let packet =
            world.in_flight().iter().find(|packet| is_open && packet.message.ballot() == Some(ballot))?;
        let after = extended(&self.end, &[Event::Deliver(packet.id)])?;
        self.turns.extend(match packet.message.kind() {
            _ if packet.to != self.node => None,
            MessageKind::Prepare | MessageKind::Accept => Some(Turn::Request(self.end.clone(), packet.id)),
            MessageKind::Promise => {
                (world.node(self.node).phase() == Phase::Preparing).then(|| Turn::Promise(after.clone()))
            }
            _ => Some(Turn::Vote(self.end.clone(), packet.id)),
        });
        self.end = after;
        Some(())
    }
}
