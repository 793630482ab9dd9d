//! What a beat's slide shows.

use super::PlayedBeat;
use super::beat::BeatSlide;
use crate::lecture::Bookmark;
use check::continuation::RunOutcome;
use lesson::construction::{BeatKind, Picture, PlainRule, Repair, Verdict};
use protocol::Setup;
use scene::alignment::{Aligned, align};
use scene::diagram::Plan;
use std::rc::Rc;
use text::{Notation, Terms, say};

#[derive(Clone, Debug)]
pub struct BeatView {
    pub beat: Rc<PlayedBeat>,
    pub title: String,
    pub status: Option<Status>,
    pub caption: &'static str,
    /// On the short route, the words of the choice that has been skipped.
    pub repair_note: Option<&'static str>,
    pub plan: Rc<Plan>,
    /// The position after which the slide's steps are new.
    pub start: usize,
    pub picture: Picture,
    pub rules: Vec<RuleView>,
    pub choices: Vec<ChoiceView>,
    /// The ending lists these in place of a picture.
    pub recap: Vec<RecapRow>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Status {
    Bad(String),
    Good(String),
    Neutral(String),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum RuleMark {
    Faulty,
    Removed,
    Added,
    /// A wrong repair that is being tried.
    Tried,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RuleView {
    pub role: &'static str,
    pub text: &'static str,
    pub mark: Option<RuleMark>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ChoiceView {
    pub text: &'static str,
    /// The slide that discusses it.
    pub(crate) place: Bookmark,
    /// Whether it is right, if this slide says so.
    pub is_right: Option<bool>,
}

/// A failure, and the rule that it has forced.
#[derive(Clone, Debug, PartialEq)]
pub struct RecapRow {
    pub problem: &'static str,
    pub repair: &'static str,
    /// Safety or progress.
    pub property: String,
}

/// Says in a few words how a run has failed.
pub(super) fn describe_failure(outcome: RunOutcome, setup: &Setup) -> String {
    match outcome {
        RunOutcome::Unsafe(_) => say("beat-unsafe", &[]),
        RunOutcome::Blocked => say("beat-blocked", &[]),
        RunOutcome::Lagging(node) => {
            say("beat-lagging", &[("node", Notation { setup, terms: Terms::Standard }.node(node).into())])
        }
        // A duel that is left alone may well end, but it has not done so.
        RunOutcome::Undecided | RunOutcome::Completes => say("beat-no-progress", &[]),
    }
}

impl BeatView {
    /// `place` is where the beat stands in the lecture that shows it.
    pub(crate) fn new(beat: &Rc<PlayedBeat>, place: Bookmark) -> Self {
        let slide = &beat.slides()[place.cue.step];
        let is_ending = beat.beat().kind == BeatKind::Ending;
        BeatView {
            beat: Rc::clone(beat),
            title: beat.title(),
            status: beat.status(slide),
            caption: slide.caption,
            repair_note: None,
            plan: Rc::clone(&slide.plan),
            start: slide.start,
            picture: slide.picture,
            rules: beat.rules(slide),
            choices: beat.choices(slide, place.item),
            recap: if is_ending { beat.recap() } else { Vec::new() },
        }
    }

    /// The short route has no choices, so the repaired run bears the name and the explanation of its repair.
    pub(crate) fn on_short_route(self) -> Self {
        let beat = self.beat.beat();
        let repaired = (beat.kind == BeatKind::Again).then(|| beat.stage - 1);
        let Some(repair) = repaired.and_then(|stage| self.beat.construction.right_repair(stage)) else {
            return self;
        };
        let title = say("beat-new-rule", &[("repair", repair.text.into())]);
        BeatView { title, repair_note: Some(repair.script.slides[0].caption), ..self }
    }
}

impl PlayedBeat {
    pub(crate) fn title(&self) -> String {
        let beat = self.beat();
        say("beat-title", &[("kind", <&str>::from(beat.kind).into()), ("title", beat.title.into())])
    }

    /// Says what the next press shows, if that is in this beat.
    pub(crate) fn describe_next_slide(&self, step: usize) -> Option<String> {
        let next = self.slides().get(step + 1)?;
        let key = match next.repair {
            None => "beat-next-step",
            Some(_) if step == 0 => "beat-next-first-repair",
            Some(_) => "beat-next-repair",
        };
        Some(say(key, &[]))
    }

    /// Announces this beat on the slide before it.
    pub(crate) fn announcement(&self) -> String {
        let beat = self.beat();
        let is_first_problem =
            self.construction.beats[..self.index].iter().all(|earlier| earlier.kind != beat.kind);
        let kind = if is_first_problem && beat.kind == BeatKind::Problem {
            "first-problem"
        } else {
            beat.kind.into()
        };
        say("beat-next", &[("kind", kind.into()), ("title", beat.title.into())])
    }

    fn is_right(&self, slide: &BeatSlide) -> bool {
        slide.repair.is_some_and(|repair| self.beat().repairs[repair].is_right())
    }

    fn status(&self, slide: &BeatSlide) -> Option<Status> {
        let beat = self.beat();
        let failure = |outcome| describe_failure(outcome, slide.history.world().setup());
        let verdict = slide.repair.map(|repair| beat.repairs[repair].verdict);
        Some(match (beat.kind, slide.outcome?) {
            // The picture is still that of the problem.
            (_, outcome) if verdict == Some(Verdict::Right) => {
                Status::Bad(say("beat-before", &[("failure", failure(outcome).into())]))
            }
            _ if verdict == Some(Verdict::Imagined) => Status::Bad(say("beat-would-fail", &[])),
            (BeatKind::Again, RunOutcome::Completes) if self.is_about_safety(beat.stage - 1) => {
                Status::Good(say("beat-safe", &[]))
            }
            (BeatKind::Again, RunOutcome::Completes) => Status::Good(say("beat-completes", &[])),
            (_, outcome) => Status::Bad(failure(outcome)),
        })
    }

    fn rules(&self, slide: &BeatSlide) -> Vec<RuleView> {
        let beat = self.beat();
        let stages = &self.construction.stages;
        let opens_stage = beat.stage > 0 && self.construction.first_beat(beat.stage) == self.index;
        if self.is_right(slide) {
            return changes(&stages[beat.stage].rules, &stages[beat.stage + 1].rules);
        }
        if opens_stage && matches!(beat.kind, BeatKind::Again | BeatKind::Scene | BeatKind::Sequel) {
            return changes(&stages[beat.stage - 1].rules, &stages[beat.stage].rules);
        }
        // The faulty line would give the run's end away.
        let has_failed = slide.outcome.is_some() && matches!(beat.kind, BeatKind::Problem | BeatKind::Choice);
        let mark = |rule: &PlainRule| (rule.is_faulty && has_failed).then_some(RuleMark::Faulty);
        let tried = slide.repair.map(|repair| &beat.repairs[repair]);
        let tried = tried.map(|repair| RuleView { role: "", text: repair.text, mark: Some(RuleMark::Tried) });
        let mark = |rule| mark(rule).filter(|_| tried.is_none());
        let rules: Vec<RuleView> =
            self.stage().rules.iter().map(|rule| RuleView::new(rule, mark(rule))).collect();
        rules.into_iter().chain(tried).collect()
    }

    fn choices(&self, slide: &BeatSlide, item: usize) -> Vec<ChoiceView> {
        let choice = |(index, repair): (usize, &Repair)| {
            let step = self.slides().iter().position(|slide| slide.repair == Some(index)).unwrap_or(0);
            let is_told = slide.repair == Some(index) || self.is_right(slide);
            ChoiceView {
                text: repair.text,
                place: Bookmark::new(item, step),
                is_right: is_told.then_some(repair.is_right()),
            }
        };
        self.beat().repairs.iter().enumerate().map(choice).collect()
    }

    fn recap(&self) -> Vec<RecapRow> {
        let construction = &self.construction;
        let row = |stage| {
            let problem = construction.beats[construction.find(stage, BeatKind::Problem)?].title;
            Some(RecapRow {
                problem,
                repair: construction.right_repair(stage)?.text,
                property: say(if self.is_about_safety(stage) { "beat-safety" } else { "beat-progress" }, &[]),
            })
        };
        let rows: Vec<RecapRow> = (0..construction.stages.len()).filter_map(row).collect();
        // A single row is no summary, so the last picture stays.
        if rows.len() > 1 { rows } else { Vec::new() }
    }
}

impl RuleView {
    fn new(rule: &PlainRule, mark: Option<RuleMark>) -> Self {
        RuleView { role: rule.role, text: rule.text, mark }
    }
}

/// Lists a stage's rules with those that they replace. Where nothing stays, the new protocol stands alone.
fn changes(old: &[PlainRule], new: &[PlainRule]) -> Vec<RuleView> {
    let [before, after] = [old, new].map(|lines| lines.iter().map(|line| &line.text).collect::<Vec<_>>());
    let aligned = align(&before, &after);
    let keeps_any = aligned.iter().any(|row| matches!(row, Aligned::Both(..)));
    let row = |aligned| match aligned {
        Aligned::Old(index) => keeps_any.then(|| RuleView::new(&old[index], Some(RuleMark::Removed))),
        Aligned::New(index) => Some(RuleView::new(&new[index], keeps_any.then_some(RuleMark::Added))),
        Aligned::Both(_, index) => Some(RuleView::new(&new[index], None)),
    };
    let mut rows: Vec<RuleView> = aligned.into_iter().filter_map(row).collect();
    // Each role's lines stay together, in the new order of the roles.
    rows.sort_by_cached_key(|row| new.iter().position(|rule| rule.role == row.role));
    rows
}
