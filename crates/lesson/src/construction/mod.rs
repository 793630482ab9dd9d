//! Constructions: for each deck, a row of stages that leads from a naive protocol to Paxos.
//!
//! They are the files in `static/constructions/`, whose format `docs/reference/constructions.md` describes.
//! `app::construction` shows them through the lecture player.

mod read;
mod script;

pub use script::{Picture, Remark, Script, ScriptedRun};

use super::bilingual::Source;
use super::{Catalogue, Deck, decks};

/// Named by their decks, from the easiest to the hardest.
const FILES: [&str; 5] = ["javed", "marshall", "helwer", "meling", "krishnamurthy"];

#[derive(Debug)]
pub struct Construction {
    pub deck: &'static Deck,
    pub title: &'static str,
    pub summary: &'static str,
    pub stages: Vec<ConstructionStage>,
    /// The beats of all stages, in order.
    pub beats: Vec<Beat>,
}

/// One version of the protocol.
#[derive(Debug, Default)]
pub struct ConstructionStage {
    pub name: &'static str,
    /// The cluster, as a lesson's front matter.
    pub cluster: &'static str,
    pub rules: Vec<PlainRule>,
    /// The slugs of the deck's lessons that belong here.
    pub cases: Vec<&'static str>,
}

/// A line of *the protocol so far*.
#[derive(Clone, Debug)]
pub struct PlainRule {
    /// Who follows it.
    pub role: &'static str,
    pub text: &'static str,
    /// The keys of the rules that handlers report when they follow it.
    pub keys: Vec<&'static str>,
    /// Whether it causes the stage's problem.
    pub is_faulty: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum BeatKind {
    /// A run that shows how the stage works.
    Scene,
    /// A scene that goes on with the previous beat's run.
    Sequel,
    /// A run that fails.
    Problem,
    /// The choice among repairs.
    Choice,
    /// The previous stage's problem, under this stage's rules.
    Again,
    Ending,
}

impl BeatKind {
    pub fn continues_run(self) -> bool {
        matches!(self, BeatKind::Sequel | BeatKind::Ending)
    }
}

#[derive(Debug)]
pub struct Beat {
    /// Its name in addresses, lectures and stored places. It stays when beats are inserted.
    pub number: usize,
    pub stage: usize,
    pub kind: BeatKind,
    pub title: &'static str,
    pub script: Script,
    /// The options of a choice.
    pub repairs: Vec<Repair>,
}

#[derive(Debug)]
pub struct Repair {
    pub text: &'static str,
    pub verdict: Verdict,
    /// Its explanation, and for a wrong one the run that refutes it.
    pub script: Script,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString)]
#[strum(serialize_all = "lowercase")]
pub enum Verdict {
    Right,
    Wrong,
    /// Wrong, and no cluster has its rule. Its run stops where the rule would apply, and remarks say what would follow.
    Imagined,
}

impl Repair {
    pub fn is_right(&self) -> bool {
        self.verdict == Verdict::Right
    }
}

impl Deck {
    fn source(&self) -> Source {
        Source::new("constructions", self.key)
    }

    /// The title of the deck's page, its construction and its lecture. It is the first line of the construction.
    pub fn name(&self) -> &'static str {
        let (english, translation) = self.source().texts_so_far();
        translation.unwrap_or(english).lines().next().unwrap_or_default().trim_start_matches("# ")
    }
}

impl Catalogue {
    /// The decks of which the site offers any lesson.
    pub fn decks(self) -> impl Iterator<Item = &'static Deck> {
        Construction::decks().filter(move |deck| self.offered().any(|entry| entry.deck == deck.key))
    }
}

impl Construction {
    /// The decks, in the order in which their constructions are offered.
    pub fn decks() -> impl Iterator<Item = &'static Deck> {
        FILES.iter().filter_map(|name| decks().iter().find(|deck| deck.key == *name))
    }

    /// Returns a deck's construction, in the current language if it has been translated.
    pub fn of(deck: &'static Deck) -> Self {
        let (english, translation) = deck.source().texts_so_far();
        Construction::parse(deck, english, translation).expect("the tests read every construction")
    }

    /// The index of a stage's last beat of some kind.
    pub fn find(&self, stage: usize, kind: BeatKind) -> Option<usize> {
        self.beats.iter().rposition(|beat| beat.stage == stage && beat.kind == kind)
    }

    /// The index of the beat with a number.
    pub fn numbered(&self, number: usize) -> Option<usize> {
        self.beats.iter().position(|beat| beat.number == number)
    }

    /// The number of slides of the whole construction, and of its short route.
    pub fn slide_counts(&self) -> (usize, usize) {
        let short = self.beats.iter().filter(|beat| !beat.is_optional()).map(Beat::slide_count).sum();
        (self.beats.iter().map(Beat::slide_count).sum(), short)
    }

    /// The repair that leads from a stage to the next.
    pub fn right_repair(&self, stage: usize) -> Option<&Repair> {
        self.beats[self.find(stage, BeatKind::Choice)?].repairs.iter().find(|repair| repair.is_right())
    }

    pub fn first_beat(&self, stage: usize) -> usize {
        self.beats.partition_point(|beat| beat.stage < stage)
    }

    /// The stage whose *More cases* list a lesson.
    pub fn stage_of_case(&self, slug: &str) -> Option<usize> {
        self.stages.iter().position(|stage| stage.cases.contains(&slug))
    }

    /// The rules that a stage adds to the one before it.
    pub fn new_rules(&self, stage: usize) -> impl Iterator<Item = &PlainRule> {
        let earlier = stage.checked_sub(1).map_or(&[][..], |earlier| &self.stages[earlier].rules);
        let is_new = |rule: &&PlainRule| earlier.iter().all(|other| other.text != rule.text);
        self.stages[stage].rules.iter().filter(is_new)
    }

    pub fn new_keys(&self, stage: usize) -> Vec<&'static str> {
        self.new_rules(stage).flat_map(|rule| rule.keys.clone()).collect()
    }
}

impl ConstructionStage {
    pub fn faulty_keys(&self) -> Vec<&'static str> {
        self.rules.iter().filter(|rule| rule.is_faulty).flat_map(|rule| rule.keys.clone()).collect()
    }
}

impl Beat {
    /// Whether the short route skips it. The next beat then names the repair.
    pub fn is_optional(&self) -> bool {
        self.kind == BeatKind::Choice
    }

    pub fn slide_count(&self) -> usize {
        self.script.slides.len() + self.repairs.len()
    }

    /// The indices of the repairs in the order of their slides, which ends with the right one.
    pub fn repair_order(&self) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.repairs.len()).collect();
        order.sort_by_cached_key(|&repair| self.repairs[repair].is_right());
        order
    }
}
