//! A beat with its runs. They are played when the beat is first shown.

use check::continuation::{RunOutcome, applies};
use check::first_violation;
use lesson::construction::{
    Beat, BeatKind, Construction, ConstructionStage, Picture, Repair, Script, ScriptedRun,
};
use scene::diagram::{Glow, Note, Plan, PlannedRun};
use sim::{Event, History, Notice, Step};
use std::cell::OnceCell;
use std::rc::Rc;

#[derive(Debug)]
pub struct PlayedBeat {
    pub construction: Rc<Construction>,
    pub index: usize,
    slides: OnceCell<Vec<BeatSlide>>,
}

#[derive(Debug)]
pub struct BeatSlide {
    pub caption: &'static str,
    /// The run up to this slide.
    pub history: History,
    /// The position after which its steps are new.
    pub start: usize,
    pub plan: Rc<Plan>,
    /// The outcome, on the slide that ends a run or shows a violation.
    pub outcome: Option<RunOutcome>,
    /// The repair that the slide discusses.
    pub repair: Option<usize>,
    pub picture: Picture,
}

pub(super) fn play(script: &Script) -> ScriptedRun {
    script.play().expect("the tests play every beat")
}

fn planned(run: &ScriptedRun) -> PlannedRun {
    let notes =
        run.remarks.iter().map(|remark| Note { node: remark.node, after: remark.after, text: remark.text });
    PlannedRun { history: run.history.clone(), notes: notes.collect() }
}

pub(super) fn is_fault(step: &Step) -> bool {
    matches!(step.event, Event::Crash(_)) || step.notice == Some(Notice::Dropped) && !step.is_unsent()
}

impl PlayedBeat {
    pub fn new(construction: Rc<Construction>, index: usize) -> Self {
        PlayedBeat { construction, index, slides: OnceCell::new() }
    }

    pub fn beat(&self) -> &Beat {
        &self.construction.beats[self.index]
    }

    pub fn stage(&self) -> &ConstructionStage {
        &self.construction.stages[self.beat().stage]
    }

    pub fn slides(&self) -> &[BeatSlide] {
        self.slides.get_or_init(|| match self.beat().kind {
            BeatKind::Choice => self.choice_slides(),
            _ => self.run_slides(self.beat(), &self.beat().script),
        })
    }

    /// The beat in which the same run has other rules, or else the one in which it ends.
    fn twin(&self, beat: &Beat) -> Option<&Beat> {
        let sequels =
            self.construction.beats[self.index + 1..].iter().take_while(|next| next.kind == BeatKind::Sequel);
        let index = match beat.kind {
            BeatKind::Problem => self.construction.find(beat.stage + 1, BeatKind::Again),
            BeatKind::Again => self.construction.find(beat.stage.checked_sub(1)?, BeatKind::Problem),
            _ => None,
        };
        index.map(|index| &self.construction.beats[index]).or_else(|| sequels.last())
    }

    /// Plays a beat's own script, or that of one of its repairs.
    fn run_slides(&self, beat: &Beat, script: &Script) -> Vec<BeatSlide> {
        let run = play(script);
        let twin = self.twin(beat).map(|twin| planned(&play(&twin.script)));
        let slide = |(index, &position): (usize, &usize)| {
            let mut history = run.history.clone();
            history.seek(position);
            let history = history.until_cursor();
            let is_last = run.positions[index + 1..]
                .iter()
                .zip(&script.slides[index + 1..])
                .all(|(later, slide)| *later == position && matches!(slide.picture, Picture::SeenBy(_)));
            let outcome = match beat.kind {
                BeatKind::Problem | BeatKind::Choice | BeatKind::Again if is_last => {
                    Some(RunOutcome::of(&history))
                }
                _ => first_violation(history.world()).map(RunOutcome::Unsafe),
            };
            let start = index.checked_sub(1).map_or(run.start, |earlier| run.positions[earlier]);
            let plan = Plan {
                start,
                whole: planned(&run),
                twin: twin.clone(),
                follows_twin: beat.kind == BeatKind::Again,
                shown_notes: run.remarks.partition_point(|remark| remark.slide <= index),
                marked: self
                    .marked_steps(beat, &history, outcome)
                    .into_iter()
                    .filter(|&step| step > run.start)
                    .collect(),
                glow: if matches!(beat.kind, BeatKind::Problem | BeatKind::Choice) {
                    Glow::Violation
                } else {
                    Glow::Repair
                },
            };
            BeatSlide {
                caption: script.slides[index].caption,
                picture: script.slides[index].picture,
                start,
                history,
                plan: Rc::new(plan),
                outcome,
                repair: None,
            }
        };
        run.positions.iter().enumerate().map(slide).collect()
    }

    /// Marks where a new rule takes effect, or the faults and the faulty rule of a run that has failed.
    fn marked_steps(&self, beat: &Beat, history: &History, outcome: Option<RunOutcome>) -> Vec<usize> {
        let steps = |is_marked: &dyn Fn(&Step) -> bool| {
            history.steps().filter(|(_, step)| is_marked(step)).map(|(position, _)| position).collect()
        };
        match (beat.kind, outcome) {
            (BeatKind::Again, _) => {
                let keys = self.construction.new_keys(beat.stage);
                steps(&|step| applies(step, &keys))
            }
            (BeatKind::Problem, Some(_)) => {
                let keys = self.construction.stages[beat.stage].faulty_keys();
                steps(&|step| applies(step, &keys) || is_fault(step))
            }
            (_, None) => Vec::new(),
            (_, Some(_)) => steps(&is_fault),
        }
    }

    /// The question and the right repair keep the problem in the picture. A wrong repair has a run of its own.
    fn choice_slides(&self) -> Vec<BeatSlide> {
        let choice = self.beat();
        let problem =
            self.construction.find(choice.stage, BeatKind::Problem).expect("a choice follows a problem");
        let problem = &self.construction.beats[problem];
        let end = self.run_slides(problem, &problem.script).pop().expect("a problem has a slide");
        let with_problem = |script: &Script| BeatSlide {
            caption: script.slides[0].caption,
            history: end.history.clone(),
            plan: Rc::clone(&end.plan),
            start: end.history.position(),
            picture: if end.picture == Picture::Stage { Picture::Stage } else { Picture::Diagram },
            ..end
        };
        let discuss = |index: usize| {
            let Repair { script, .. } = &choice.repairs[index];
            let own = script.has_steps().then(|| self.run_slides(choice, script).pop()).flatten();
            BeatSlide { repair: Some(index), ..own.unwrap_or_else(|| with_problem(script)) }
        };
        [with_problem(&choice.script)]
            .into_iter()
            .chain(choice.repair_order().into_iter().map(discuss))
            .collect()
    }

    /// Whether a stage's problem is a wrong result, and not a lack of progress.
    pub(super) fn is_about_safety(&self, stage: usize) -> bool {
        let problem = self.construction.find(stage, BeatKind::Problem);
        problem.is_some_and(|index| {
            first_violation(play(&self.construction.beats[index].script).history.world()).is_some()
        })
    }
}
