//! The division of the screen in presentation mode. It follows from the content of a lesson's whole part, so
//! that nothing moves between its steps.
//!
//! The stage, a table and the band of text below them compete for room. There are few ways to divide it, so
//! every height of the band is tried with every place and format of the table, and the best `Score` wins.
//!
//! Lengths are in em of the narration's font size, and match `presentation.css`.

use super::cards;
use super::pages::{self, GAP, LINE};
use super::slides::Slides;
use crate::{LessonPage, Page, PlayedLesson, PresentationState, PresentationView};
use lesson::Block;
use lesson::Item;
use protocol::{NodeSet, Role};
use scene::typesetting::count;
use scene::{GridFormat, GridKind, Medium, Size, View, stage_room, unsafe_rules};
use sim::{History, MomentId, Step, World};
use std::cell::RefCell;
use std::rc::Rc;
use text::Label as _;
use text::Terms;

/// The height of the title.
const HEAD: f32 = 3.3;
/// The padding around the band's text.
const BAND_PADDING: Size = Size { width: 2.0, height: 0.8 };
/// A row of the round bar, and the row of the notice about unsafe rules.
const ROUND_ROW: f32 = 1.45;
const NOTICE: f32 = 1.4;
/// The rows of the cost counters.
const COSTS: f32 = 3.2;
/// The room for the description of a step.
pub(super) const STEP: f32 = 2.0 * LINE + GAP;
/// The largest share of the screen that text takes from the picture before it continues on another slide.
const BAND_SHARE_MAX: f32 = 0.3;
/// The stage's share of the width in `PresentationView::Both`.
const SPLIT_STAGE_SHARE: f32 = 0.6;

/// A card is legible at this share of the narration's font size, provided that makes this many pixels.
const LEGIBLE_FONT_SHARE: f32 = 0.8;
const LEGIBLE_FONT_PIXELS: f32 = 20.0;
/// The distance between the stage's columns that is enough for messages, in pixels.
const SUFFICIENT_GAP: f32 = 60.0;

/// A log grid with more full-sized slots leaves no room for legible cards.
const SLOTS_BESIDE_STAGE_MAX: usize = 6;
/// With more servers, even a long log of one-line cells is illegible beside their cards.
const SERVERS_BESIDE_STAGE_MAX: usize = 4;
/// The largest share of the height that logs take from the diagram above them.
const LOGS_SHARE_MAX: f32 = 0.4;

/// The place of the ballot table or log grid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum GridPlace {
    Beside,
    Below,
    /// Instead of the stage.
    Alone,
}

type PlacedGrid = (GridPlace, GridFormat);

/// The layout of a part's slides, or of the sandbox.
#[derive(Clone, Debug, PartialEq)]
pub struct SlideLayout {
    /// The screen below the title.
    pub body: Size,
    /// The room for text below the picture.
    pub band: Size,
    pub grid: Option<(GridPlace, GridFormat)>,
    /// The nodes that the stage leaves out, because the part never involves their role.
    pub idle: NodeSet,
    pub has_round_bar: bool,
}

/// Everything that a layout depends on.
#[derive(Clone, Debug, PartialEq)]
struct Inputs {
    subject: Subject,
    screen: Size,
    font_size: f32,
    view: PresentationView,
    wants_grid: bool,
    /// Whether a log grid goes below the diagram, as in a sandbox.
    has_logs_below: bool,
    terms: Terms,
    hidden: NodeSet,
    language: String,
}

#[derive(Clone, Debug)]
enum Subject {
    Part(Rc<PlayedLesson>, usize),
    /// A moment outside any script, and its state.
    Moment(MomentId, Rc<World>),
}

impl PartialEq for Subject {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Subject::Part(lesson, part), Subject::Part(other_lesson, other_part)) => {
                Rc::ptr_eq(lesson, other_lesson) && part == other_part
            }
            (Subject::Moment(moment, world), Subject::Moment(other_moment, other_world)) => {
                Rc::ptr_eq(world, other_world) && moment == other_moment
            }
            _ => false,
        }
    }
}

/// The latest layout. Copies of the state share it.
#[derive(Clone, Debug, Default)]
pub(crate) struct LayoutCache(Rc<RefCell<Option<(Inputs, SlideLayout)>>>);

impl Slides {
    /// The font size of the narration in pixels, as `presentation.css` sets `--slide-text`.
    fn font_size(&self, presentation: PresentationState) -> f32 {
        let screen = self.screen;
        let side = screen.width.min(screen.height);
        if presentation.is_on { (0.0278 * side).clamp(12.0, 60.0) } else { (0.0223 * side).clamp(12.0, 48.0) }
    }

    /// Returns the layout of the open run's slides.
    pub(super) fn layout(
        &self,
        page: &Page,
        presentation: PresentationState,
        wants_grid: Option<bool>,
    ) -> Option<SlideLayout> {
        let session = page.session()?;

        let history = &session.history;
        let lesson = page.shown_lesson().filter(|page| page.follows_script());
        let subject = match lesson {
            Some(page) => Subject::Part(Rc::clone(&page.played), page.at().part),
            None => Subject::Moment(history.cursor(), Rc::clone(&history.moment(history.cursor()).world)),
        };
        let is_log = GridKind::of(history.world().setup()) == Some(GridKind::Log);
        let inputs = Inputs {
            subject,
            screen: self.screen,
            font_size: self.font_size(presentation),
            view: presentation.view,
            wants_grid: presentation.view == PresentationView::Stage && wants_grid == Some(true),
            has_logs_below: presentation.view == PresentationView::Diagram
                && is_log
                && matches!(page, Page::Sandbox(_)),
            terms: session.terms,
            hidden: session.lanes.hidden(),
            language: text::current_language().to_string(),
        };
        let mut cache = self.layout.0.borrow_mut();
        if cache.as_ref().is_none_or(|(known, _)| *known != inputs) {
            let layout = match lesson {
                Some(page) => inputs.part_layout(page),
                None => inputs.layout(history, None, None),
            };
            *cache = Some((inputs, layout));
        }
        cache.as_ref().map(|(_, layout)| layout.clone())
    }
}

impl LessonPage {
    pub(crate) fn part_end(&self) -> MomentId {
        let last = self.played.run.stops.iter().rposition(|stop| stop.part == self.at().part);
        self.played.moment(last.unwrap_or(self.stop))
    }

    /// The part's last moment with the most slots. That is its end, unless a log is cut short.
    fn fullest_moment(&self) -> MomentId {
        let start = self.played.moment(self.first_stop(self.at().part));
        let slots = |&moment: &MomentId| scene::slots_used(&self.played.history.moment(moment).world);
        (start.0..=self.part_end().0).map(MomentId).max_by_key(slots).unwrap_or(start)
    }

    fn part_has_task(&self) -> bool {
        self.part().items.iter().any(|item| item.task().is_some())
    }

    /// The lesson's introduction, if this is the first part.
    fn part_intro(&self) -> &[Block] {
        if self.at().part == 0 { &self.played.lesson.intro } else { &[] }
    }

    /// Returns the nodes of the roles that neither the part's steps nor its text involve.
    fn idle_nodes(&self) -> NodeSet {
        let played = &self.played;
        let setup = &played.lesson.setup;
        // A lecture's own question keeps the stage of the steps before it.
        let is_added = played.is_excerpt() && played.is_own_question(self.at().part);
        let first_part = self.at().part.saturating_sub(is_added.into());
        let start = played.moment(self.first_stop(first_part));
        let end = self.part_end();
        // Without steps there is nothing to judge by, and a task may need any node.
        if start == end || self.part_has_task() {
            return NodeSet::default();
        }
        let busy = busy_nodes(&played.history, start, end);
        let text = self.part_text();
        let is_idle = |&role: &Role| {
            let is_mentioned = text.to_lowercase().contains(&role.label().to_lowercase());
            !is_mentioned
                && setup.with_role(role).all(|node| !busy.contains(node) && !text.contains(setup.name(node)))
        };
        let idle_roles = [Role::Client, Role::Learner, Role::Replica].into_iter().filter(is_idle);
        let idle: NodeSet = idle_roles.flat_map(|role| setup.with_role(role)).collect();
        let empties_stage = idle.len() as usize == setup.size();
        if empties_stage { NodeSet::default() } else { idle }
    }

    /// Returns the part's prose, questions and title as plain text.
    fn part_text(&self) -> String {
        let part = self.part();
        let prose = part.items.iter().filter_map(super::prose);
        let mut text: String = self.part_intro().iter().chain(prose).map(Block::plain).collect();
        for item in &part.items {
            let Item::Ask(question) = item else { continue };
            for choice in &question.choices {
                text += &lesson::Inline::plain(&choice.text);
            }
            text += &lesson::Inline::plain(&question.text);
            text += &lesson::Inline::plain(&question.explanation);
        }
        text + &part.title
    }
}

/// Returns the nodes that take a step between two moments, or are at either end of a message.
fn busy_nodes(history: &History, start: MomentId, end: MomentId) -> NodeSet {
    let waiting = history.moment(start).world.in_flight().iter();
    let steps = (start.0 + 1..=end.0).filter_map(|id| history.moment(MomentId(id)).step.as_deref());
    let sent = steps.clone().flat_map(|step| step.sent.iter().chain(&step.lost));
    let endpoints = sent.chain(waiting).flat_map(|packet| [packet.from, packet.to]);
    endpoints.chain(steps.filter_map(Step::place)).collect()
}

impl Inputs {
    fn part_layout(&self, page: &LessonPage) -> SlideLayout {
        let mut history = page.played.history.clone();
        // All parts aim for the table of the lesson's end, so that it seldom moves between them.
        history.travel(page.played.moment(page.played.last_stop()));
        let usual_grid = self.layout(&history, None, None).grid;
        history.travel(page.fullest_moment());
        self.layout(&history, Some(page), usual_grid)
    }

    /// Lays out the slides that lead up to a history's cursor.
    fn layout(
        &self,
        history: &History,
        lesson: Option<&LessonPage>,
        usual_grid: Option<PlacedGrid>,
    ) -> SlideLayout {
        let body = self.body();
        let band_width = body.width - BAND_PADDING.width;
        let band_heights =
            lesson.map_or(BandHeights::ONE_STEP, |page| BandHeights::of_part(page, band_width));
        let idle = lesson.map_or_default(LessonPage::idle_nodes);
        let view = View { hidden: self.hidden, ..View::of(history, self.terms) };
        let has_round_bar = lesson.is_none_or(LessonPage::part_has_task);
        let has_notice = !unsafe_rules(view.setup()).is_empty();
        let has_costs = lesson.is_some_and(|page| page.played.lesson.beside() == Some(lesson::Beside::Costs));
        let stage_share = if self.view == PresentationView::Both { SPLIT_STAGE_SHARE } else { 1.0 };
        let scorer = Scorer {
            stage_view: View { hidden: self.hidden.iter().chain(idle.iter()).collect(), ..view },
            em: self.font_size,
            body,
            picture_width: stage_share * body.width,
            round_bar: if has_round_bar { ROUND_ROW * count(scene::row_count(view.setup())) } else { 0.0 },
            notice: if has_notice { NOTICE } else { 0.0 },
            around_band: BAND_PADDING.height + if has_costs { COSTS } else { 0.0 },
            usual_grid,
        };

        let grids = self.grid_candidates(history, &view, lesson);
        let mut best: Option<(Score, SlideLayout)> = None;
        for band_height in band_heights.candidates(body.height + HEAD) {
            let band = Size { width: band_width, height: band_height };
            for &grid in &grids {
                let score = scorer.score(grid, band_height);
                if best.as_ref().is_none_or(|(best_score, _)| score > *best_score) {
                    best = Some((score, SlideLayout { body, band, grid, idle, has_round_bar }));
                }
            }
        }
        let (_, mut layout) = best.expect("there is at least one layout");
        if let Some((GridPlace::Alone, format)) = &mut layout.grid {
            *format = format.filling(scorer.picture(layout.band.height));
        }
        layout
    }

    /// The screen below the title.
    fn body(&self) -> Size {
        Size { width: self.screen.width / self.font_size, height: self.screen.height / self.font_size - HEAD }
    }

    /// Returns the ways to show the table, or only `None` if there are none.
    fn grid_candidates(
        &self,
        history: &History,
        view: &View<'_>,
        lesson: Option<&LessonPage>,
    ) -> Vec<Option<PlacedGrid>> {
        if self.has_logs_below {
            let body = self.body();
            let fits = |format: &GridFormat| {
                format.size.width <= body.width && format.size.height <= LOGS_SHARE_MAX * body.height
            };
            let formats = GridFormat::all(history, view, true);
            let roomy = formats.first().map(|format| format.roomy());
            let format = roomy.into_iter().chain(formats).find(fits);
            return vec![format.map(|format| (GridPlace::Below, format))];
        }
        if !self.wants_grid {
            return vec![None];
        }
        let formats = GridFormat::all(history, view, lesson.is_none());
        let mut grids = Vec::new();
        if let Some(page) = lesson {
            for format in formats {
                let is_long = view.setup().first_slot().is_some() && format.length > SLOTS_BESIDE_STAGE_MAX;
                let has_many_rows = view.setup().with_role(Role::Server).count() > SERVERS_BESIDE_STAGE_MAX;
                let is_wide = is_long && (!format.is_one_line() || has_many_rows);
                let places = grid_places(is_wide, page.part_has_task());
                grids.extend(places.iter().map(|&place| Some((place, format))));
            }
        } else {
            grids.extend(formats.into_iter().map(|format| Some(with_room_to_grow(format, self.body()))));
        }
        if grids.is_empty() { vec![None] } else { grids }
    }
}

/// The merit of a layout. Fields are compared in order, so each only breaks the ties of those above it.
/// A capped measure ties once it is good enough, which lets the later fields decide.
#[derive(PartialEq, PartialOrd)]
#[expect(clippy::struct_excessive_bools, reason = "the criteria are independent")]
struct Score {
    grid_fits: bool,
    /// The cards' font size, capped where it is legible.
    legible_font_size: f32,
    has_full_trays: bool,
    /// The number of slots or ballots in the table.
    grid_length: usize,
    is_grid_usual: bool,
    band_height: f32,
    /// The room for messages, capped at `SUFFICIENT_GAP`.
    sufficient_gap: f32,
    has_second_line: bool,
    /// Once the cards are legible and the messages have room, the table may grow.
    grid_scale: f32,
    /// The cards' font size, capped at the narration's.
    font_size: f32,
    has_legend: bool,
    gap: f32,
}

/// The measures that all candidate layouts share.
struct Scorer<'a> {
    stage_view: View<'a>,
    /// The narration's font size in pixels.
    em: f32,
    body: Size,
    /// The width for the stage and the table together.
    picture_width: f32,
    /// The heights of the stage's two bars, or 0 for one that is absent.
    round_bar: f32,
    notice: f32,
    /// The height of the band's padding and the cost counters.
    around_band: f32,
    usual_grid: Option<PlacedGrid>,
}

impl Scorer<'_> {
    /// The room for the stage and the table together.
    fn picture(&self, band_height: f32) -> Size {
        Size { width: self.picture_width, height: self.body.height - band_height - self.around_band }
    }

    fn score(&self, grid: Option<PlacedGrid>, band_height: f32) -> Score {
        let picture = self.picture(band_height);
        let fits = |size: Size| size.width <= picture.width && size.height <= picture.height - self.round_bar;
        let medium = if self.round_bar > 0.0 { Medium::Projector } else { Medium::Slide };
        let room = stage_room(&self.stage_view, self.stage_pixels(picture, grid), medium);
        let legible = self.em.min((LEGIBLE_FONT_SHARE * self.em).max(LEGIBLE_FONT_PIXELS));
        Score {
            grid_fits: grid.is_none_or(|(_, format)| fits(format.size)),
            legible_font_size: room.font_size.min(legible),
            has_full_trays: !room.has_short_trays,
            grid_length: grid.map_or(0, |(_, format)| format.length),
            is_grid_usual: grid.is_none_or(|grid| self.is_usual(grid)),
            band_height,
            sufficient_gap: room.gap.min(SUFFICIENT_GAP),
            has_second_line: grid.is_none_or(|(_, format)| format.has_second_line),
            grid_scale: grid.map_or(0.0, |(_, format)| format.scale),
            font_size: room.font_size.min(self.em),
            has_legend: grid.is_none_or(|(_, format)| format.has_legend),
            gap: room.gap,
        }
    }

    /// Returns the size that the table and the bars leave for the stage, in pixels.
    fn stage_pixels(&self, picture: Size, grid: Option<PlacedGrid>) -> Size {
        let stage = match grid {
            Some((GridPlace::Beside, format)) => Size { width: picture.width - format.size.width, ..picture },
            Some((GridPlace::Below, format)) => {
                Size { height: picture.height - format.size.height, ..picture }
            }
            // The stage is not shown. A constant size keeps it from affecting the choice.
            Some((GridPlace::Alone, _)) => self.body,
            None => picture,
        };
        let bars = self.round_bar + self.notice;
        Size { width: stage.width * self.em, height: (stage.height - bars) * self.em }
    }

    /// Whether a table has its usual place, and a ballot table also its usual font size.
    fn is_usual(&self, (place, format): PlacedGrid) -> bool {
        let Some((usual_place, usual_format)) = self.usual_grid else { return true };
        let is_log = self.stage_view.setup().first_slot().is_some();
        place == usual_place && (is_log || format.scale.total_cmp(&usual_format.scale).is_eq())
    }
}

/// Places the table of a run whose future is unknown. It takes its share at once, so that a new slot moves no card.
fn with_room_to_grow(mut format: GridFormat, body: Size) -> PlacedGrid {
    const SHARE: f32 = 0.24;
    if body.width < body.height {
        return (GridPlace::Below, format);
    }
    format.size.width = format.size.width.max(SHARE * body.width);
    (GridPlace::Beside, format)
}

/// Returns the places to try for a table. In a lesson, a wide one replaces the stage, unless a task needs the stage.
fn grid_places(is_wide: bool, has_task: bool) -> &'static [GridPlace] {
    match (is_wide, has_task) {
        (false, _) => &[GridPlace::Beside, GridPlace::Below],
        (true, false) => &[GridPlace::Alone],
        (true, true) => &[],
    }
}

/// The range of useful heights for the band.
#[derive(Clone, Copy)]
struct BandHeights {
    /// The height that holds any one step, question or task.
    least: f32,
    /// The height at which no text continues on another slide.
    wanted: f32,
}

impl BandHeights {
    const ONE_STEP: Self = BandHeights { least: STEP, wanted: STEP };

    fn of_part(page: &LessonPage, width: f32) -> Self {
        let items = &page.part().items;
        let step_height = if items.iter().any(|item| item.stop_count() > 0) { STEP } else { 0.0 };
        let mut text_height = pages::height(&super::slides::blocks(page.part_intro()), width);
        let mut least = STEP;
        let mut wanted = STEP;
        // The height of a paragraph that appears only after its script.
        let mut delayed_height = 0.0;
        for (index, item) in items.iter().enumerate() {
            let card_height = if let Item::Ask(question) = item {
                let explanation = Block::Paragraph(question.explanation.clone());
                let answered_height =
                    cards::answered_question(question, width) + pages::height(&[explanation], width);
                wanted = wanted.max(answered_height);
                let (_, open_height) = cards::open_question(question, width);
                Some(open_height)
            } else {
                item.task().map(|task| cards::task(task, width))
            };
            let height = pages::height(&super::slides::blocks(super::prose(item)), width);
            if super::narration::delay(page.part(), index) > 0 {
                delayed_height = height;
                wanted = wanted.max(height + step_height);
            } else {
                text_height += height;
            }
            least = least.max(card_height.unwrap_or(0.0));
            wanted = wanted.max(text_height + card_height.unwrap_or(step_height));
            let ends_slide = card_height.is_some() || item.stop_count() > 0;
            if ends_slide {
                text_height = std::mem::take(&mut delayed_height);
            }
        }
        BandHeights { least, wanted }
    }

    /// Returns the heights to try, from the tallest down, a line apart.
    fn candidates(self, screen_height: f32) -> impl Iterator<Item = f32> {
        let BandHeights { least, wanted } = self;
        let tallest = wanted.min(BAND_SHARE_MAX * screen_height).max(least);
        let one_line_less = move |&height: &f32| (height > least).then(|| (height - LINE).max(least));
        std::iter::successors(Some(tallest), one_line_less)
    }
}
