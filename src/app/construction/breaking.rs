//! *Break it yourself*: a stage's protocol in the sandbox, and what the next stage makes of the reader's run.

use super::view::{Status, describe_failure};
use crate::app::{Context, Effect, Page, Sandbox, Session};
use crate::check::continuation::{Retrial, RetrialVerdict, RuleChange, RunOutcome};
use crate::lesson::construction::{Construction, Script};
use crate::protocol::Setup;
use crate::scene::event_words;
use crate::sim::{History, World};
use crate::text::{Terms, say};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub(crate) struct Attempt {
    construction: Rc<Construction>,
    stage: usize,
    setup: Rc<Setup>,
    /// The next stage's cluster, if it has another one.
    next_setup: Option<Rc<Setup>>,
    /// What *Carry* has found, with the state that this is about.
    finding: Option<(Status, Rc<World>)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct AttemptView {
    pub invitation: String,
    pub finding: Option<Status>,
    /// The label of the button that carries the run, if there is a next stage for it.
    pub carry: Option<String>,
    pub has_steps: bool,
}

fn setup_of(construction: &Construction, stage: usize) -> Option<Rc<Setup>> {
    let start = Script::on(construction.stages.get(stage)?.cluster).play().ok()?;
    Some(Rc::clone(start.history.world().setup()))
}

fn show(history: History) -> Effect {
    let session = Session::with_history(history, Terms::Standard);
    let link = (session.history.position() > 0).then(|| Box::new(session.run()));
    Effect::ShowItem(Box::new(Page::Sandbox(Sandbox { link, ..Sandbox::new(session, None) })))
}

impl Attempt {
    fn new(construction: &Rc<Construction>, stage: usize) -> Self {
        let setup = setup_of(construction, stage).expect("the tests play every stage");
        let next_setup = setup_of(construction, stage + 1).filter(|next| *next != setup);
        Attempt { construction: Rc::clone(construction), stage, setup, next_setup, finding: None }
    }

    pub(crate) fn begin(construction: &Rc<Construction>, stage: usize) -> (Self, Effect) {
        let attempt = Attempt::new(construction, stage);
        let effect = show(History::new(Rc::clone(&attempt.setup)));
        (attempt, effect)
    }

    fn name(&self, stage: usize) -> &'static str {
        self.construction.stages[stage].name
    }

    /// Replays the open run on the next stage, and shows that replay. The attempt then goes on there.
    pub(crate) fn carry(&mut self, context: Context<'_>) -> Option<Effect> {
        let open = &context.page.session()?.history;
        let run = open.until_cursor();
        let next_setup = Rc::clone(self.next_setup.as_ref()?);
        let stages = [("stage", self.name(self.stage).into()), ("next", self.name(self.stage + 1).into())];
        let words = |key, detail: String| {
            say(key, &[stages[0].clone(), stages[1].clone(), ("detail", detail.into())])
        };
        let obstacle = if *run.world().setup() != self.setup {
            Some("attempt-other-cluster")
        } else {
            (RunOutcome::of(&run) == RunOutcome::Completes).then_some("attempt-no-failure")
        };
        if let Some(key) = obstacle {
            self.finding = Some((Status::Neutral(words(key, String::new())), Rc::clone(open.world())));
            return None;
        }
        let change = RuleChange {
            faulty: &self.construction.stages[self.stage].faulty_keys(),
            new: &self.construction.new_keys(self.stage + 1),
        };
        let Retrial { verdict, history } = Retrial::new(&run, Setup::clone(&next_setup), change);
        let status = match verdict {
            RetrialVerdict::Repaired => Status::Good(words("attempt-repaired", String::new())),
            RetrialVerdict::StillFails(outcome) => {
                Status::Bad(words("attempt-still-fails", describe_failure(outcome, &next_setup)))
            }
            RetrialVerdict::RuleUnused => Status::Neutral(words("attempt-rule-unused", String::new())),
            RetrialVerdict::StepImpossible(position) => {
                let event = run.at(position).event().expect("a step leads there");
                let step = event_words(&run.at(position - 1).world, Terms::Standard, event);
                // What is left of the run is not worth showing.
                self.finding =
                    Some((Status::Neutral(words("attempt-step-impossible", step)), Rc::clone(open.world())));
                return None;
            }
        };
        let finding = Some((status, Rc::clone(history.world())));
        *self = Attempt { finding, ..Attempt::new(&self.construction, self.stage + 1) };
        Some(show(history))
    }

    pub(crate) fn view(&self, history: &History) -> AttemptView {
        // The reader may step back through a replay, but a move of their own makes it another run.
        let end = &history.at(history.line().len() - 1).world;
        let finding = self
            .finding
            .as_ref()
            .filter(|(_, world)| Rc::ptr_eq(world, end) || Rc::ptr_eq(world, history.world()));
        AttemptView {
            invitation: say("attempt-invitation", &[("stage", self.name(self.stage).into())]),
            finding: finding.map(|(status, _)| status.clone()),
            carry: self
                .next_setup
                .as_ref()
                .map(|_| say("attempt-carry", &[("next", self.name(self.stage + 1).into())])),
            has_steps: history.position() > 0,
        }
    }
}
