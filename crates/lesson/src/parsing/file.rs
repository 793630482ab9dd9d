//! Parses a lesson's source text.

use super::markdown::{Findings, Piece};
use super::structure::{Fence, fence_id};
use super::{ask, comments, front, lint, markdown, task};
use crate::math::typeset;
use crate::playing::run;
use crate::prose::MathStyle;
use crate::references::survey;
use crate::script::earlier::{is_election_claim, readings as earlier_readings};
use crate::script::given::with_search_budget;
use crate::script::line;
use crate::source::Span;
use crate::{Catalogue, Deck, Item, Lesson, LessonError, Part, figure, lecture, prose, run_stored};
use protocol::Setup;
use protocol::errata::Corrections;
use std::rc::Rc;
use text::Label as _;
use text::Notation;

/// The maximum size of a lesson, in bytes. Lecture notes are about a tenth of this, so a larger file was probably
/// opened by mistake.
pub const LENGTH_MAX: usize = 100_000;

impl Catalogue {
    /// [Parses a lesson](crate::parse) that may show this site's pictures.
    pub fn parse(self, slug: &str, source: &str) -> Result<Lesson, LessonError> {
        read_stored(slug, source, self.for_lesson(slug), &mut Vec::new())
    }
}

/// Parses a lesson under the current rules, even if it holds only under earlier ones.
pub fn parse_current(slug: &str, source: &str) -> Result<Lesson, LessonError> {
    read(slug, source, Catalogue::default(), Setup::ranked, &mut Vec::new())
}

/// Returns warnings about the parts of a lesson that are ignored or ambiguous, such as unknown keys.
pub fn warnings(source: &str) -> Vec<LessonError> {
    const WARNINGS_MAX: usize = 20;
    let mut warnings = Vec::new();
    if let Ok(lesson) = read_stored("", source, Catalogue::default(), &mut warnings) {
        warnings.extend(run::warnings(&lesson));
    }
    warnings.extend(lecture::lint::warnings(source));
    if source.len() <= LENGTH_MAX {
        warnings.extend(unsupported_formulas(source).take(WARNINGS_MAX));
    }
    warnings.sort_by_cached_key(|warning| warning.line);
    warnings.truncate(WARNINGS_MAX);
    warnings
}

fn unsupported_formulas(source: &str) -> impl Iterator<Item = LessonError> {
    let formulas = survey(source).formulas.into_iter();
    formulas.filter(|(tex, _)| typeset(tex, MathStyle::Display).is_none()).map(|(tex, place)| {
        Span { text: tex.trim().lines().next().unwrap_or_default(), place }
            .quoting_error("lesson-unsupported-formula")
    })
}

/// Whether a file is meant to be a lesson, rather than a run or a trace.
pub fn is_lesson(text: &str) -> bool {
    let text = text.trim_start();
    let has_heading =
        || text.lines().any(|line| line.starts_with('#') && line.trim_start_matches('#').starts_with(' '));
    text.is_empty()
        || text.starts_with("---")
        || !text.starts_with('{') && (text.contains("\n```") || has_heading() && !text.contains("#/run/"))
}

/// Whether a text that fails as a lesson is worth opening in the editor: it has front matter and a body, and is not too long.
pub fn could_be_repaired(text: &str) -> bool {
    let rest = text.trim().strip_prefix("---");
    let has_body = |rest: &str| rest.split_once("\n---").is_none_or(|(_, body)| !body.is_empty());
    text.len() <= LENGTH_MAX && rest.is_some_and(has_body)
}

/// Parses a lesson outside any course. Any input yields either a lesson or an error with its position.
///
/// A lesson that holds only under a rule that has since been corrected gets that rule as a deliberate bug, and a
/// [warning](warnings).
pub fn parse(slug: &str, source: &str) -> Result<Lesson, LessonError> {
    Catalogue::default().parse(slug, source)
}

/// Parses a lesson. If it holds only as an earlier release played it, it is read that way, with a warning.
fn read_stored(
    slug: &str,
    source: &str,
    catalogue: Catalogue,
    warnings: &mut Vec<LessonError>,
) -> Result<Lesson, LessonError> {
    let mut released = Vec::new();
    let cluster = |listed: Setup| {
        released = listed.earlier_rules(Corrections::Unmarked);
        listed.ranked()
    };
    let current = read(slug, source, catalogue, cluster, warnings);
    let holds = |lesson: &Lesson| run_stored(lesson).is_ok();
    let mut readings = current.as_ref().map_or_default(earlier_readings);
    if released.is_empty() && readings.is_empty() {
        return current;
    }
    match current.as_ref().map(|lesson| (lesson, run_stored(lesson))) {
        Ok((_, Ok(_))) => return current,
        Ok((lesson, Err(failure))) if is_election_claim(lesson, &failure) => return current,
        _ => {}
    }
    for lesson in
        released.into_iter().flat_map(|setup| read(slug, source, catalogue, |_| setup, &mut Vec::new()))
    {
        let both = earlier_readings(&lesson);
        readings.push((lesson, Vec::new()));
        readings.extend(both);
    }
    let Some((lesson, remarks)) = readings.into_iter().find(|(lesson, _)| holds(lesson)) else {
        return current;
    };
    warnings.extend(remarks);
    for erratum in lesson.setup.errata() {
        let (key, option) = erratum.setting();
        let bug = erratum.label();
        let args = [("bug", bug.into()), ("setting", format!("{key}: {option}").into())];
        warnings.push(Span::within(source, 0..0).error("lesson-erratum", &args));
    }
    Ok(lesson)
}

/// Parses a lesson. `cluster` turns the cluster that the front matter lists into the one to play on.
fn read(
    slug: &str,
    source: &str,
    catalogue: Catalogue,
    cluster: impl FnOnce(Setup) -> Setup,
    warnings: &mut Vec<LessonError>,
) -> Result<Lesson, LessonError> {
    with_search_budget(|| read_parts(slug, source, catalogue, cluster, warnings))
}

fn read_parts(
    slug: &str,
    source: &str,
    catalogue: Catalogue,
    cluster: impl FnOnce(Setup) -> Setup,
    warnings: &mut Vec<LessonError>,
) -> Result<Lesson, LessonError> {
    if source.len() > LENGTH_MAX {
        let kilobytes = |bytes: usize| bytes.div_ceil(1_000).to_string().into();
        let sizes = [("size", kilobytes(source.len())), ("max", kilobytes(LENGTH_MAX))];
        return Err(Span::within(source, 0..0).error("lesson-too-long", &sizes));
    }
    let source = &front::normalize(source);
    let front = front::parse(source, warnings)?;
    let setup = Rc::new(cluster(front.setup));
    let notation = Notation { setup: &setup, terms: front.terms };
    let title = front.title.unwrap_or_else(|| catalogue.default_title(slug));
    let untitled =
        || Part { title: title.clone(), scenes: Vec::new(), items: Vec::new(), notes: String::new() };
    let mut intro = Vec::new();
    let mut parts = Vec::new();
    let mut ids = Vec::new();
    let body = Span::within(source, front.end..source.len());
    let text = comments::remove(body, warnings);
    let mut found = Findings::default();
    let pieces = markdown::parse(Span { text: &text, ..body }, catalogue, &mut found);
    warnings.append(&mut found.warnings);
    for piece in pieces? {
        let piece = match piece {
            Piece::Fence(content, Fence::Task) if !task::has_goal(content) => {
                warnings.push(content.error("lesson-task-no-goal", &[]));
                Piece::Prose(prose::Block::Code(content.text.to_owned()))
            }
            piece => piece,
        };
        match piece {
            Piece::Heading(place, text) => {
                let (heading, scenes) = split_heading(place, &text, front.deck, warnings);
                parts.push(Part { title: heading.unwrap_or(&title).to_owned(), scenes, ..untitled() });
            }
            Piece::Prose(block) if parts.is_empty() && block.is_title(&title) => {}
            Piece::Prose(block) => match parts.last_mut() {
                Some(part) => part.items.push(Item::Prose(block)),
                None => intro.push(block),
            },
            Piece::Fence(content, fence) => {
                if let (Fence::Ask | Fence::Task, Some(id)) = (fence, fence_id(source, content)) {
                    if ids.contains(&id) {
                        warnings.push(content.error("lesson-repeated-id", &[("text", id.into())]));
                    }
                    ids.push(id);
                }
                let mut part = parts.pop().unwrap_or_else(untitled);
                match fence {
                    Fence::Run => {
                        part.items.push(Item::Run(line::parse(&notation, content)?));
                        warnings.extend(lint::script(&setup, content));
                    }
                    Fence::Ask => part.items.push(Item::Ask(ask::parse(&notation, content, catalogue)?)),
                    Fence::Task => part.items.push(Item::Task(task::parse(&notation, content, catalogue)?)),
                    Fence::Figure => part.items.push(Item::Figure(figure::parse(notation.setup, content)?)),
                    Fence::Notes => part.notes.extend([content.text.trim(), "\n"]),
                }
                parts.push(part);
            }
        }
    }
    if parts.is_empty() {
        parts.push(untitled());
    }
    super::timing::start_clock(&mut parts, &setup, &front.timing)?;
    let front::Front { deck, chapter, summary, terms, beside, .. } = front;
    let beside = beside.map(|view| view.to_string());
    Ok(Lesson { slug: slug.to_owned(), title, deck, chapter, summary, setup, terms, beside, intro, parts })
}

/// Returns a section's title, unless it is empty, and its scenes. Braces at the end hold scenes of the deck or an anchor;
/// otherwise they are text.
pub(super) fn split_heading<'a>(
    place: Span<'_>,
    mut text: &'a str,
    deck: Option<&Deck>,
    warnings: &mut Vec<LessonError>,
) -> (Option<&'a str>, Vec<String>) {
    let mut scenes = Vec::new();
    if let Some((title, braced)) = text.strip_suffix('}').and_then(|text| text.rsplit_once('{')) {
        let ids = braced.split(',').map(str::trim);
        match deck.map(|deck| ids.clone().find(|id| deck.scenes().all(|scene| scene != *id))) {
            _ if braced.starts_with(['#', '.']) => text = title,
            Some(None) => (text, scenes) = (title, ids.map(str::to_owned).collect()),
            Some(Some(stray)) => {
                warnings.push(place.error("lesson-unknown-scene", &[("text", stray.into())]));
            }
            None => {}
        }
    }
    (Some(text.trim()).filter(|text| !text.is_empty()), scenes)
}
