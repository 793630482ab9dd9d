//! Plays one item of a lecture.

use super::ItemView;
use super::address::{Cue, LectureKey, LectureRoute};
use super::excerpt::{Excerpt, Pace, cues};
use super::reference::{Cited, locate, step_range};
use crate::construction::PlayedBeat;
use crate::lesson::cache::Library;
use crate::{Page, PlayedLesson, Route, Sandbox, Section};
use lesson::construction::Construction;
use lesson::lecture::{LectureItem, Located, Setting, Show, Subject};
use lesson::pictures::mentions;
use lesson::{Block, Inline, Item, LessonError};
use protocol::{Map, NodeId, Setup, saturating_u32};
use scene::step_names;
use std::ops::RangeInclusive;
use std::rc::Rc;
use text::say;

/// The page on which an item is shown.
#[derive(Debug)]
pub enum Venue {
    Lesson(Rc<PlayedLesson>),
    Sandbox(Box<Sandbox>),
    /// A page without a run, such as a comparison.
    Section(Section),
    /// A beat of a construction. Each of its slides is a lesson with one stop, because a choice shows several runs.
    Beat(Rc<PlayedBeat>),
}

/// What an item is made from.
#[derive(Debug)]
pub enum Material {
    Title,
    Text,
    Question,
    Lesson(Cited, RangeInclusive<usize>),
    /// A picture without a title or any text.
    Picture,
    /// The proof for the run of an earlier item.
    Proof,
    /// The steps that are shown, and the names of all of them, from the start.
    Run(RangeInclusive<usize>, Vec<String>),
    /// The moves that are shown, and the number that there are.
    Comparison(RangeInclusive<usize>, usize),
    Measurement,
    /// *Play a role*, or the rules.
    Page,
    Sandbox,
    Beat,
    /// The item cannot be shown, so its one slide states the error.
    Missing,
}

impl Material {
    /// Whether the lecturer can add text and questions to it.
    pub fn has_room_for_text(&self) -> bool {
        !matches!(self, Self::Sandbox | Self::Comparison(..) | Self::Measurement | Self::Page | Self::Beat)
    }
}

#[derive(Debug)]
pub struct PlayedItem {
    pub title: String,
    pub material: Material,
    pub venue: Venue,
    pub pace: Pace,
    pub view: Option<ItemView>,
    /// The slot that its proof is about.
    pub slot: Option<u32>,
    /// The node whose view it shows.
    pub observer: Option<NodeId>,
    /// Its slides. There is at least one.
    pub cues: Vec<Cue>,
    pub errors: Vec<LessonError>,
}

impl PlayedItem {
    fn of_excerpt(excerpt: Excerpt, material: Material, pace: Pace) -> Self {
        let played = excerpt.play();
        PlayedItem {
            title: played.lesson.title.clone(),
            cues: cues(&played, pace),
            venue: Venue::Lesson(played),
            material,
            pace,
            view: None,
            slot: None,
            observer: None,
            errors: Vec::new(),
        }
    }

    /// A slide with one line of plain text.
    pub(super) fn plain(title: &str, text: &str, material: Material) -> Self {
        let mut excerpt = Excerpt::new(&title_or(title, &say("lecture-untitled", &[])));
        excerpt.add_part(paragraph(text));
        PlayedItem::of_excerpt(excerpt, material, Pace::Normal)
    }

    pub(super) fn of_beat(beat: PlayedBeat) -> Self {
        PlayedItem {
            title: beat.title(),
            material: Material::Beat,
            pace: Pace::Normal,
            view: Some(ItemView::Diagram),
            slot: None,
            observer: None,
            cues: (0..beat.beat().slide_count()).map(|step| Cue { step, is_answered: false }).collect(),
            errors: Vec::new(),
            venue: Venue::Beat(Rc::new(beat)),
        }
    }

    pub(crate) fn beat(&self) -> Option<&Rc<PlayedBeat>> {
        if let Venue::Beat(beat) = &self.venue { Some(beat) } else { None }
    }

    /// The cluster of the item's own run.
    pub fn setup(&self) -> Option<&Setup> {
        match &self.venue {
            _ if matches!(self.material, Material::Proof) => None,
            Venue::Lesson(played) => played.lesson.has_cluster().then_some(&played.lesson.setup),
            Venue::Sandbox(sandbox) => Some(sandbox.session.history.world().setup()),
            Venue::Section(_) | Venue::Beat(_) => None,
        }
    }

    pub fn offers(&self, view: ItemView) -> bool {
        match self.venue {
            Venue::Section(_) | Venue::Beat(_) => false,
            // The proof would hide the controls. It can be the next item.
            Venue::Sandbox(_) if view == ItemView::Proof => false,
            _ => view.suits(self.setup()),
        }
    }

    /// The style sheets' name for a slide with a layout of its own.
    pub fn slide_class(&self) -> Option<&'static str> {
        match self.material {
            Material::Title => Some("title-slide"),
            Material::Picture => Some("picture-slide"),
            _ => None,
        }
    }

    pub(crate) fn has_slide_at(&self, step: usize) -> bool {
        self.cues.binary_search_by_key(&step, |cue| cue.step).is_ok()
    }

    /// The number of questions on which the class votes.
    pub(crate) fn votes(&self) -> usize {
        let Venue::Lesson(played) = &self.venue else { return 0 };
        let items = played.lesson.parts.iter().flat_map(|part| &part.items);
        items.filter(|item| matches!(item, Item::Ask(_))).count()
    }

    pub fn error(&self) -> Option<&LessonError> {
        self.errors.first()
    }

    /// The line below the title in an outline.
    pub fn description(&self) -> String {
        let number = |name: &'static str, value: usize| (name, saturating_u32(value).into());
        match &self.material {
            _ if let Some(error) = self.error() => error.message.clone(),
            Material::Title => say("lecture-kind-title", &[]),
            Material::Picture => say("lecture-kind-picture", &[]),
            Material::Proof => say("lecture-view-earlier-proof", &[]),
            Material::Text | Material::Missing => say("lecture-kind-slide", &[]),
            Material::Question => say("lecture-kind-question", &[]),
            Material::Sandbox => say("lecture-kind-sandbox", &[]),
            Material::Beat => self.beat().map_or_default(|beat| beat.stage().name.to_owned()),
            Material::Comparison(..) => say("compare-title", &[]),
            Material::Page => say("lecture-kind-page", &[]),
            Material::Measurement => say("lecture-kind-measurement", &[]),
            Material::Run(steps, _) => {
                say("lecture-kind-run", &[number("count", steps.end() - steps.start())])
            }
            Material::Lesson(cited, parts) => match parts.clone().count() {
                count if count == cited.whole.lesson.parts.len() => say("lecture-kind-lesson", &[]),
                count => say(
                    "lecture-kind-parts",
                    &[
                        number("count", count),
                        number("first", parts.start() + 1),
                        number("last", parts.end() + 1),
                    ],
                ),
            },
        }
    }
}

fn proof_slot(show: &Show, view: Option<ItemView>) -> Result<Option<u32>, LessonError> {
    let Some(slot) = show.get(Setting::Slot) else { return Ok(None) };
    match slot.text.parse() {
        Ok(number @ 1..) if view == Some(ItemView::Proof) => Ok(Some(number)),
        _ => Err(slot.error("lecture-bad-slot")),
    }
}

fn observer(show: &Show, setup: Option<&Setup>) -> Result<Option<NodeId>, LessonError> {
    let find = |name: Located| {
        let unknown = || name.line.error("view-unknown-node", &[("name", name.text.as_str().into())]);
        setup.and_then(|setup| setup.node_named(&name.text)).ok_or_else(unknown)
    };
    show.get(Setting::As).map(find).transpose()
}

fn paragraph(text: &str) -> Vec<Item> {
    vec![Item::Prose(Block::Paragraph(vec![Inline::Text(text.to_owned())]))]
}

fn title_or(title: &str, default: &str) -> String {
    if title.is_empty() { default } else { title }.to_owned()
}

impl Library<'_> {
    /// `slug` is the lecture's name in the site's course, if it has one.
    pub(super) fn play_item(&mut self, slug: &str, item: &LectureItem) -> Result<PlayedItem, LessonError> {
        let view = ItemView::of(&item.show)?;
        let played = self.play_subject(slug, item, view)?;
        match item.show.get(Setting::View) {
            Some(name) if view.is_some_and(|view| !played.offers(view)) => {
                Err(name.error("lecture-unsuitable-view"))
            }
            _ => Ok(PlayedItem {
                view,
                slot: proof_slot(&item.show, view)?,
                observer: observer(&item.show, played.setup())?,
                ..played
            }),
        }
    }

    /// A faulty question or rewording does not keep the rest of the item from being shown.
    fn questions(&self, slug: &str, item: &LectureItem, errors: &mut Vec<LessonError>) -> Vec<Vec<Item>> {
        let parse = |question| {
            let parsed =
                self.catalogue.parse_question(slug, question).inspect_err(|error| errors.push(error.clone()));
            parsed.unwrap_or_else(|error| paragraph(&describe(&error)))
        };
        item.questions.iter().map(parse).collect()
    }

    fn captions(
        &self,
        slug: &str,
        item: &LectureItem,
        last: usize,
    ) -> Result<Map<usize, Vec<Item>>, LessonError> {
        let mut captions = Map::default();
        for caption in &item.rewordings {
            let line = caption.target.line;
            let unknown = || line.error("lecture-unknown-step", &[("last", saturating_u32(last).into())]);
            let step = caption.step().filter(|step| *step <= last).ok_or_else(unknown)?;
            captions.insert(step, self.catalogue.parse_text(slug, &caption.text, line)?);
        }
        Ok(captions)
    }

    fn play_subject(
        &mut self,
        slug: &str,
        item: &LectureItem,
        view: Option<ItemView>,
    ) -> Result<PlayedItem, LessonError> {
        let subject = item.show.subject()?;
        let text = self.catalogue.parse_text(slug, &item.text, item.line)?;
        let mut errors = Vec::new();
        let questions = self.questions(slug, item, &mut errors);
        if let Some(stray) =
            item.rewordings.first().filter(|_| !matches!(subject, Some((Subject::Lesson | Subject::Run, _))))
        {
            return Err(stray.target.error("lecture-unknown-passage"));
        }
        let Some((subject, address)) = subject else {
            return Ok(PlayedItem { errors, ..own_slides(item, view, text, questions) });
        };
        let pace = match item.show.get(Setting::Pace) {
            Some(name) => name.text.parse().map_err(|_| name.error("lecture-unknown-pace"))?,
            None => Pace::Normal,
        };
        let (mut excerpt, material) = match (subject, locate(subject, &address)?) {
            (Subject::Lesson, route) => {
                let mut cited = self.cite(&route, &address)?;
                let parts = cited.parts(&item.show)?;
                let whole = self.reword(&mut cited, item, &mut errors);
                let title = title_or(&item.title, &whole.lesson.title);
                (Excerpt::of_parts(&title, &whole, &parts), Material::Lesson(cited, parts))
            }
            (Subject::Run, route) => {
                let session = self.sandbox_at(&route, &address)?.session;
                let count = session.history.line().len() - 1;
                let steps = step_range(&item.show, count)?;
                let title = title_or(&item.title, &say("picture-untitled", &[]));
                let excerpt =
                    Excerpt::of_steps(&title, &session, &steps, pace, &self.captions(slug, item, count)?);
                (excerpt, Material::Run(steps, step_names(&session.history, session.terms)))
            }
            (Subject::Sandbox | Subject::Compare | Subject::Simulate | Subject::Build | Subject::Page, _)
                if !text.is_empty() || !questions.is_empty() =>
            {
                return Err(item.line.error("lecture-no-room", &[]));
            }
            (Subject::Sandbox, route) => return self.live_sandbox(item, &route, &address),
            (Subject::Simulate, Route::Section(section @ Section::Measurement(_))) => {
                return Ok(PlayedItem {
                    material: Material::Measurement,
                    ..stepped_section(item, section, &address)?
                });
            }
            (Subject::Build, Route::Section(Section::Lectures(route))) => {
                return beat(item, &route, &address);
            }
            (Subject::Page, Route::Section(section @ (Section::Practice(..) | Section::Rules))) => {
                return Ok(section_item(item, section, Material::Page, 0..=0));
            }
            (Subject::Compare, Route::Section(section)) => {
                return stepped_section(item, section, &address);
            }
            _ => return Err(address.error("lecture-wrong-address")),
        };
        if view == Some(ItemView::Proof) {
            excerpt = excerpt.at_end();
        }
        excerpt.introduce(text);
        for question in questions {
            excerpt.add_part(question);
        }
        Ok(PlayedItem { errors, ..PlayedItem::of_excerpt(excerpt, material, pace) })
    }

    fn sandbox_at(&mut self, route: &Route, address: &Located) -> Result<Sandbox, LessonError> {
        match self.open(route).map_err(|problem| address.line.report(problem.words()))? {
            Page::Sandbox(sandbox) => Ok(sandbox),
            _ => Err(address.error("lecture-wrong-address")),
        }
    }

    fn live_sandbox(
        &mut self,
        item: &LectureItem,
        route: &Route,
        address: &Located,
    ) -> Result<PlayedItem, LessonError> {
        let mut session = self.sandbox_at(route, address)?.session;
        // Such a sandbox would be the lab.
        if session.history.world().setup().script().is_some() {
            return Err(address.error("lecture-wrong-address"));
        }
        session.history = session.history.until_cursor();
        let link = Some(Box::new(session.run()));
        Ok(PlayedItem {
            title: title_or(&item.title, &say("nav-sandbox", &[])),
            material: Material::Sandbox,
            venue: Venue::Sandbox(Box::new(Sandbox { link, ..Sandbox::new(session, None) })),
            pace: Pace::Normal,
            view: None,
            slot: None,
            observer: None,
            cues: vec![Cue::default()],
            errors: Vec::new(),
        })
    }
}

/// The text shares its slide with the first question.
fn own_slides(
    item: &LectureItem,
    view: Option<ItemView>,
    mut text: Vec<Item>,
    questions: Vec<Vec<Item>>,
) -> PlayedItem {
    let is_bare_picture = item.title.is_empty() && matches!(&text[..], [only] if only.is_picture());
    let (material, name) = match (view, mentions(&item.text).pop()) {
        (Some(ItemView::Proof), _) => (Material::Proof, say("lecture-view-proof", &[])),
        _ if !questions.is_empty() => (Material::Question, say("lecture-kind-question", &[])),
        (None, Some(picture)) if is_bare_picture => {
            (Material::Picture, title_or(&picture.title, &say("lecture-kind-picture", &[])))
        }
        _ => (Material::Text, say("lecture-kind-slide", &[])),
    };
    let mut excerpt = Excerpt::new(&title_or(&item.title, &name));
    let mut questions = questions.into_iter();
    if view == Some(ItemView::Proof) {
        excerpt = excerpt.at_end();
        excerpt.introduce(text);
    } else {
        text.extend(questions.next().unwrap_or_default());
        excerpt.add_part(text);
    }
    questions.for_each(|question| excerpt.add_part(question));
    PlayedItem::of_excerpt(excerpt, material, Pace::Normal)
}

fn beat(item: &LectureItem, route: &LectureRoute, address: &Located) -> Result<PlayedItem, LessonError> {
    let &LectureRoute::Slide(LectureKey::Construction(deck), place) = route else {
        return Err(address.error("lecture-wrong-address"));
    };
    let construction = Construction::of(deck);
    let last = saturating_u32(construction.beats.len() - 1);
    let unknown = || address.line.error("lecture-unknown-beat", &[("last", last.into())]);
    let index = construction.numbered(place.item).ok_or_else(unknown)?;
    let played = PlayedItem::of_beat(PlayedBeat::new(Rc::new(construction), index));
    Ok(PlayedItem { title: title_or(&item.title, &played.title), ..played })
}

fn stepped_section(
    item: &LectureItem,
    section: Section,
    address: &Located,
) -> Result<PlayedItem, LessonError> {
    let count = section.at_step(usize::MAX).step().ok_or_else(|| address.error("lecture-wrong-address"))?;
    let moves = step_range(&item.show, count)?;
    Ok(section_item(item, section, Material::Comparison(moves.clone(), count), moves))
}

fn section_item(
    item: &LectureItem,
    section: Section,
    material: Material,
    steps: RangeInclusive<usize>,
) -> PlayedItem {
    PlayedItem {
        title: title_or(&item.title, &section.title()),
        cues: steps.map(|step| Cue { step, is_answered: false }).collect(),
        material,
        venue: Venue::Section(section),
        view: None,
        slot: None,
        observer: None,
        errors: Vec::new(),
        pace: Pace::Normal,
    }
}

pub fn describe(error: &LessonError) -> String {
    say(
        "lecture-error",
        &[("line", error.line.to_string().into()), ("message", error.message.as_str().into())],
    )
}
