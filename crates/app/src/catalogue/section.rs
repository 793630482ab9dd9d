//! The pages without a run, and their addresses.

use crate::lecture::LectureRoute;
use crate::{Jump, MeasurementPage, Playback, Request, StartKind};
use lesson::share::{escaped, repaired, unescaped};
use lesson::{Answer, Deck, PracticeRole, decks};
use text::say;

/// A page without a run.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Section {
    /// The home page itself.
    #[default]
    Front,
    /// The list of common questions.
    Questions,
    /// The answer with this slug.
    Answer(&'static str),
    /// The rules of Paxos on one page.
    Rules,
    /// The glossary, with the selected term's key or an empty string.
    Glossary(String),
    /// The course, the decks and the exercises, scrolled to one part.
    Learn(LearnPart),
    /// The course's optional part on Raft.
    Raft,
    /// The course's final test, with its seed.
    Test(u32),
    /// A deck's construction, lecture and lessons.
    Deck(&'static Deck),
    /// The sandbox's starting points, scrolled to those of one kind.
    Starts(StartKind),
    /// "Play a role", with the seed of the situation.
    Practice(PracticeRole, u32),
    /// "Can this state happen?", with the cells of the table as typed.
    Reach(Vec<String>),
    /// "Can these logs occur?", with each server's log as typed.
    Logs(Vec<String>),
    /// A sheet of "Can this state happen?" problems, with its seed.
    Problems(u32),
    /// The form that writes the student's hand-in file.
    HandIn,
    /// The list of lectures, an outline, or a lecture that has yet to arrive.
    Lectures(LectureRoute),
    /// A thousand timed runs.
    Measurement(MeasurementPage),
    /// "Can these Raft logs occur?", with each server's log as typed.
    RaftLogs(Vec<String>),
    /// A sheet of those problems, with its seed.
    RaftProblems(u32),
    /// Raft beside Multi-Paxos.
    Compare(super::comparison::ComparedScript),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum LearnPart {
    Top,
    Decks,
    OtherLessons,
}

/// The maximum number of cells parsed, which is enough to report that a table is too large.
const CELLS_MAX: usize = 20;

pub(crate) fn segments(hash: &str) -> Vec<&str> {
    hash.split('?').next().unwrap_or_default().trim_matches(['#', '/']).split('/').collect()
}

fn table_segment(cells: &str) -> String {
    escaped(cells).replace("%3A", ":").replace("%2C", ",").replace('.', "%2E")
}

/// Splits a row into cells. A vote such as `((2,A), x)` stays whole.
fn split_cells(row: &str, separator: char) -> Vec<&str> {
    let mut depth = 0_usize;
    let ends_cell = |c: char| {
        depth = (depth + usize::from(c == '(')).saturating_sub(usize::from(c == ')'));
        depth == 0 && c == separator
    };
    row.split(ends_cell).collect()
}

fn parse_rows(rows: &[&str]) -> Option<Vec<String>> {
    rows.iter().take(CELLS_MAX).map(|row| Some(split_cells(&unescaped(row)?, ',').join(" "))).collect()
}

fn with_rows(page: &str, rows: &[String]) -> String {
    let segment = |row: &str| table_segment(&split_cells(row, ' ').join(","));
    rows.iter().fold(page.to_owned(), |path, row| format!("{path}/{}", segment(row)))
}

impl Section {
    pub const LEARN: Section = Section::Learn(LearnPart::Top);

    /// Parses a URL fragment into a section.
    pub fn parse(hash: &str) -> Option<Self> {
        Some(match segments(&repaired(hash))[..] {
            [""] => Section::Front,
            ["questions"] => Section::Questions,
            ["questions", slug] => Section::Answer(Answer::find(slug)?.slug),
            ["rules"] => Section::Rules,
            ["glossary"] => Section::Glossary(String::new()),
            ["glossary", term] => Section::Glossary(term.to_owned()),
            ["learn"] => Section::LEARN,
            ["learn", "raft"] => Section::Raft,
            ["learn", "test"] => Section::Test(1),
            ["learn", "test", seed] => Section::Test(seed.parse().ok()?),
            ["hand-in"] => Section::HandIn,
            ["simulate", ref rest @ ..] => Section::Measurement(MeasurementPage::parse(rest)?),
            ["constructions"] => Section::Learn(LearnPart::Decks),
            ["deck", "none"] => Section::Learn(LearnPart::OtherLessons),
            ["deck", key] => Section::Deck(decks().iter().find(|deck| deck.key == key)?),
            ["ladder"] => return Section::parse("deck/meling"),
            [page] if let Ok(kind) = page.parse() => Section::Starts(kind),
            ["reach"] => Section::Reach(Vec::new()),
            ["reach", cells] => Section::Reach(
                split_cells(&unescaped(cells)?, ',')
                    .into_iter()
                    .flat_map(|field| field.split_whitespace().chain(field.trim().is_empty().then_some("-")))
                    .take(CELLS_MAX)
                    .map(str::to_owned)
                    .collect(),
            ),
            ["logs", ref rows @ ..] => Section::Logs(parse_rows(rows)?),
            ["raft-logs", ref rows @ ..] => Section::RaftLogs(parse_rows(rows)?),
            ["raft-problems", ref seed @ ..] => {
                Section::RaftProblems(seed.first().unwrap_or(&"1").parse().ok()?)
            }
            ["compare", ref rest @ ..] => Section::Compare(super::comparison::ComparedScript::parse(rest)?),
            ["problems"] => Section::Problems(1),
            ["problems", seed] => Section::Problems(seed.parse().ok()?),
            ["practice"] => Section::Practice(PracticeRole::Acceptor, 1),
            ["practice", role] => Section::Practice(role.parse().ok()?, 1),
            ["practice", role, seed] => Section::Practice(role.parse().ok()?, seed.parse().ok()?),
            ref other => Section::Lectures(LectureRoute::parse(other)?),
        })
    }

    /// Returns the section's URL fragment.
    pub fn address(&self) -> String {
        match self {
            Section::Front => "#/".to_owned(),
            Section::Questions => "#/questions".to_owned(),
            Section::Answer(slug) => format!("#/questions/{slug}"),
            Section::Rules => "#/rules".to_owned(),
            Section::Glossary(term) if term.is_empty() => "#/glossary".to_owned(),
            Section::Glossary(term) => format!("#/glossary/{term}"),
            Section::Learn(LearnPart::Top) => "#/learn".to_owned(),
            Section::Learn(LearnPart::Decks) => "#/constructions".to_owned(),
            Section::Learn(LearnPart::OtherLessons) => "#/deck/none".to_owned(),
            Section::Raft => "#/learn/raft".to_owned(),
            Section::Test(seed) => format!("#/learn/test/{seed}"),
            Section::Deck(deck) => format!("#/deck/{}", deck.key),
            Section::Lectures(route) => route.to_string(),
            Section::Measurement(page) => page.address(),
            Section::HandIn => "#/hand-in".to_owned(),
            Section::Starts(kind) => format!("#/{}", <&str>::from(kind)),
            Section::Reach(cells) if cells.is_empty() => "#/reach".to_owned(),
            Section::Reach(cells) => format!("#/reach/{}", table_segment(&cells.join(","))),
            Section::Logs(rows) => with_rows("#/logs", rows),
            Section::RaftLogs(rows) => with_rows("#/raft-logs", rows),
            Section::RaftProblems(seed) => format!("#/raft-problems/{seed}"),
            Section::Compare(script) => script.address(),
            Section::Problems(seed) => format!("#/problems/{seed}"),
            Section::Practice(role, seed) => format!("#/practice/{}/{seed}", role.key()),
        }
    }

    /// The id of the element that the page scrolls to.
    pub fn anchor(&self) -> Option<&'static str> {
        match self {
            Section::Learn(part) if *part != LearnPart::Top => Some(part.into()),
            Section::Starts(kind) if *kind != StartKind::Scenarios => Some(kind.into()),
            _ => None,
        }
    }

    /// Whether the section has steps, which the stepping keys move through.
    pub fn has_steps(&self) -> bool {
        self.step().is_some()
    }

    pub(crate) fn step(&self) -> Option<usize> {
        match self {
            Section::Compare(script) => Some(script.position),
            Section::Measurement(page) => Some(page.is_run.into()),
            _ => None,
        }
    }

    /// Returns the section at a step, or at its last one.
    pub(crate) fn at_step(&self, step: usize) -> Self {
        match (self, step) {
            (Section::Compare(script), _) => Section::Compare(script.at(step)),
            (Section::Measurement(page), _) => Section::Measurement(page.at(step)),
            _ => self.clone(),
        }
    }

    /// The address without a step. A change of step is no new page.
    pub fn page_address(&self) -> String {
        match self {
            Section::Glossary(_) => "#/glossary".to_owned(),
            Section::Compare(_) => "#/compare".to_owned(),
            Section::Measurement(_) => "#/simulate".to_owned(),
            _ => self.address(),
        }
    }

    /// The section's heading.
    pub fn title(&self) -> String {
        let key = match self {
            Section::Front => "home-title",
            Section::Questions => "questions-title",
            Section::Answer(slug) => return Answer::find(slug).map_or("", |it| it.question).to_owned(),
            Section::Rules => "command-rules",
            Section::Glossary(_) => "glossary-title",
            Section::Learn(_) => "learn-title",
            Section::Raft => "raft-title",
            Section::Test(_) => "test-title",
            Section::Deck(deck) => return deck.name().to_owned(),
            Section::Lectures(_) => "lectures-title",
            Section::Measurement(page) => return scene::measurement::question(&page.measurement),
            Section::HandIn => "hand-in-title",
            Section::Starts(_) => "starts-title",
            Section::Reach(_) => "reach-title",
            Section::Logs(_) => "logs-title",
            Section::Problems(_) => "problems-title",
            Section::RaftLogs(_) => "terms-title",
            Section::RaftProblems(_) => "problems-raft-title",
            Section::Compare(_) => "compare-title",
            Section::Practice(..) => "practice-title",
        };
        say(key, &[])
    }

    /// Returns the section after a request, if it has steps and the request is one.
    pub(crate) fn after(&self, request: &Request, is_presented: bool) -> Option<Section> {
        let current = self.step()?;
        let step = match request {
            Request::Playback(Playback::Step) => current + 1,
            Request::Jump(Jump::Back) => current.saturating_sub(1),
            Request::Jump(Jump::First) => 0,
            Request::Jump(Jump::Last) => usize::MAX,
            _ => return None,
        };
        // A remote has no other way to the next script.
        let neighbour = match self {
            Section::Compare(script) if is_presented => script.neighbour(request),
            _ => None,
        };
        Some(neighbour.map_or_else(|| self.at_step(step), Section::Compare))
    }
}
