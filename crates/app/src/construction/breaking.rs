//! *Break it yourself*: a stage's protocol in the sandbox, and what the next stage makes of the reader's run.

use super::beat::{is_fault, play};
use super::view::{Status, describe_failure};
use crate::{Context, Effect, Page, Sandbox, Session};
use check::continuation::{Orders, Retrial, RetrialVerdict, RuleChange, RunOutcome, applies};
use lesson::construction::{BeatKind, Construction, Script};
use protocol::{Message, MessageKind, Set, Setup};
use scene::diagram::{Glow, Plan, PlannedRun};
use scene::event_words;
use scene::stage::refusals::ground;
use sim::{History, Step, World};
use std::cell::RefCell;
use std::rc::Rc;
use text::{Terms, say};

#[derive(Clone, Debug)]
pub(crate) struct Attempt {
    construction: Rc<Construction>,
    pub stage: usize,
    setup: Rc<Setup>,
    /// The next stage's cluster, if that stage repairs a run of this one.
    next_setup: Option<Rc<Setup>>,
    /// Whether the stage's own problem is a duel.
    is_about_duels: bool,
    finding: Option<Finding>,
    /// The outcome of the state that was last shown. Finding it means playing the run to its end.
    outlook: RefCell<Option<(Rc<World>, RunOutcome)>>,
}

/// What *Carry* has found.
#[derive(Clone, Debug)]
struct Finding {
    status: Status,
    /// The state that this is about.
    world: Rc<World>,
    /// How the diagram shows the replay.
    plan: Option<Rc<Plan>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct AttemptView {
    pub invitation: String,
    pub finding: Option<Status>,
    pub plan: Option<Rc<Plan>>,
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

/// Keeps a replay's faults in view, with the steps that follow a new rule.
fn plan(history: &History, new_keys: &[&str], glow: Glow) -> Rc<Plan> {
    let is_marked = |step: &Step| is_fault(step) || applies(step, new_keys);
    Rc::new(Plan {
        start: history.position(),
        whole: PlannedRun { history: history.clone(), notes: Vec::new() },
        twin: None,
        follows_twin: false,
        shown_notes: 0,
        marked: history.steps().filter(|(_, step)| is_marked(step)).map(|(position, _)| position).collect(),
        glow,
    })
}

/// Whether acceptors have refused the accepts of several ballots, and nothing is chosen.
fn is_duel(run: &History) -> bool {
    let refusals = run.steps().filter(|(_, step)| ground(run.world().setup(), step).is_some());
    let refused = refusals.filter_map(|(_, step)| Some(&step.consumed.as_ref()?.message));
    let accepts = refused.filter(|message| message.kind() == MessageKind::Accept);
    let ballots: Set<_> = accepts.filter_map(Message::ballot).collect();
    ballots.len() > 1 && run.world().ledger().all_chosen().next().is_none()
}

impl Attempt {
    fn new(construction: &Rc<Construction>, stage: usize) -> Option<Self> {
        let setup = setup_of(construction, stage)?;
        let is_repaired = construction.find(stage + 1, BeatKind::Again).is_some();
        let problem = construction.find(stage, BeatKind::Problem).map(|beat| &construction.beats[beat]);
        Some(Attempt {
            construction: Rc::clone(construction),
            stage,
            next_setup: setup_of(construction, stage + 1).filter(|next| is_repaired && *next != setup),
            setup,
            is_about_duels: problem.is_some_and(|problem| is_duel(&play(&problem.script).history)),
            finding: None,
            outlook: RefCell::default(),
        })
    }

    /// Opens a stage in the sandbox, with the run that a reload has interrupted if there is one.
    pub(crate) fn begin(
        construction: &Rc<Construction>,
        stage: usize,
        run: Option<History>,
    ) -> Option<(Self, Effect)> {
        let attempt = Attempt::new(construction, stage)?;
        let effect = show(run.unwrap_or_else(|| History::new(Rc::clone(&attempt.setup))));
        Some((attempt, effect))
    }

    fn words(&self, key: &str, detail: &str) -> String {
        let name = |stage: usize| self.construction.stages.get(stage).map_or("", |stage| stage.name).into();
        say(key, &[("stage", name(self.stage)), ("next", name(self.stage + 1)), ("detail", detail.into())])
    }

    /// Leaves the open run where it is, and says why.
    fn decline(&mut self, open: &History, key: &str, detail: &str) -> Option<Effect> {
        let status = Status::Neutral(self.words(key, detail));
        self.finding = Some(Finding { status, world: Rc::clone(open.world()), plan: None });
        None
    }

    /// The name of the change that leads to the next stage. If a replay needs only a part of it, that part is named.
    fn change(&self, replay: &History) -> &'static str {
        let rules = || self.construction.new_rules(self.stage + 1).filter(|rule| !rule.keys.is_empty());
        let (used, unused): (Vec<_>, Vec<_>) =
            rules().partition(|rule| replay.steps().any(|(_, step)| applies(step, &rule.keys)));
        match (self.construction.right_repair(self.stage), used.first(), unused.is_empty()) {
            (Some(repair), None, _) | (Some(repair), _, true) => repair.text,
            (_, Some(rule), _) => rule.text,
            (None, None, _) => {
                self.construction.new_rules(self.stage + 1).next().map_or("", |rule| rule.text)
            }
        }
    }

    /// Replays the open run on the next stage, and shows that replay. The attempt then goes on there.
    pub(crate) fn carry(&mut self, context: Context<'_>) -> Option<Effect> {
        let open = &context.page.session()?.history;
        let run = open.until_cursor();
        let next_setup = Rc::clone(self.next_setup.as_ref()?);
        if *run.world().setup() != self.setup {
            return self.decline(open, "attempt-other-cluster", "");
        }
        let failure = self.outcome(&run);
        if failure == RunOutcome::Completes {
            return self.decline(open, "attempt-no-failure", "");
        }
        let new_keys = self.construction.new_keys(self.stage + 1);
        let change =
            RuleChange { faulty: &self.construction.stages[self.stage].faulty_keys(), new: &new_keys };
        let Retrial { verdict, history, orders } = Retrial::new(&run, Setup::clone(&next_setup), change);
        let status = match verdict {
            RetrialVerdict::Repaired if orders == Orders::NotAllTried => {
                Status::Neutral(self.words("attempt-not-all-orders", self.change(&history)))
            }
            RetrialVerdict::Repaired if history.world().in_flight().iter().any(|packet| packet.is_held) => {
                Status::Neutral(self.words("attempt-while-held", self.change(&history)))
            }
            RetrialVerdict::Repaired => Status::Good(self.words("attempt-repaired", self.change(&history))),
            RetrialVerdict::StillFails(outcome) if orders == Orders::Violating => {
                Status::Bad(self.words("attempt-fails-in-order", &describe_failure(outcome, &next_setup)))
            }
            RetrialVerdict::StillFails(outcome) => {
                let is_unsafe = |outcome| matches!(outcome, RunOutcome::Unsafe(_));
                let is_alike = is_unsafe(outcome) == is_unsafe(failure);
                let key = if is_alike { "attempt-still-fails" } else { "attempt-fails-anew" };
                Status::Bad(self.words(key, &describe_failure(outcome, &next_setup)))
            }
            RetrialVerdict::RuleUnused => Status::Neutral(self.words("attempt-rule-unused", "")),
            RetrialVerdict::StepImpossible(position) => {
                let event = run.at(position).event().expect("a step leads there");
                let step = event_words(&run.at(position - 1).world, Terms::Standard, event);
                // What is left of the run is not worth showing.
                return self.decline(open, "attempt-step-impossible", &step);
            }
        };
        let plan = match status {
            Status::Good(_) => plan(&history, &new_keys, Glow::Repair),
            _ => plan(&history, &[], Glow::Violation),
        };
        let finding = Some(Finding { status, world: Rc::clone(history.world()), plan: Some(plan) });
        *self = Attempt { finding, ..Attempt::new(&self.construction, self.stage + 1)? };
        Some(show(history))
    }

    fn outcome(&self, history: &History) -> RunOutcome {
        let mut outlook = self.outlook.borrow_mut();
        outlook.take_if(|(world, _)| !Rc::ptr_eq(world, history.world()));
        let judge = || match RunOutcome::of(&history.until_cursor()) {
            // Left alone, a duel ends at once. The reader has shown that it need not.
            RunOutcome::Completes if self.is_about_duels && is_duel(history) => RunOutcome::Undecided,
            outcome => outcome,
        };
        outlook.get_or_insert_with(|| (Rc::clone(history.world()), judge())).1
    }

    pub(crate) fn view(&self, session: &Session) -> AttemptView {
        let history = &session.history;
        // The reader may step back through a replay, but a move of their own makes it another run.
        let end = &history.at(history.line().len() - 1).world;
        let is_current =
            |finding: &&Finding| [end, history.world()].iter().any(|world| Rc::ptr_eq(world, &finding.world));
        let finding = self.finding.as_ref().filter(is_current);
        let has_steps = history.position() > 0;
        let broken = || {
            let is_judged = has_steps && !session.is_playing && *history.world().setup() == self.setup;
            let failure = is_judged
                .then(|| self.outcome(history))
                .filter(|&outcome| outcome != RunOutcome::Completes)?;
            Some(Status::Bad(self.words("attempt-broken", &describe_failure(failure, &self.setup))))
        };
        AttemptView {
            invitation: self.words("attempt-invitation", ""),
            finding: finding.map(|finding| finding.status.clone()).or_else(broken),
            plan: finding.and_then(|finding| finding.plan.clone()).filter(|plan| plan.ends_at(history)),
            carry: self.next_setup.as_ref().map(|_| self.words("attempt-carry", "")),
            has_steps,
        }
    }
}
