//! The slides of one stop. Text that does not fit continues on another slide, which has the same step number and address.

use super::cards;
use super::layout::{LayoutCache, STEP, SlideLayout};
use super::narration::{Pacing, split_at_cue};
use super::pages::{self, paginate};
use crate::lecture::ItemView;
use crate::{
    AppState, Effect, Exhibit, Jump, LayoutChange, LessonPage, Playback, Request, TaskStatus, ViewChange,
};
use lesson::{Block, Inline};
use lesson::{Item, Question};
use protocol::Role;
use scene::{ProofStep, Size, invitation};
use sim::MomentId;

/// The font size of a slide without a stage, relative to the narration's, and its margins.
const TEXT_SCALE: f32 = 1.4;
const TEXT_MARGINS: Size = Size { width: 8.0, height: 2.0 };

/// The share of its height above which a slide of text is crowded.
const CROWDED_SHARE: f32 = 0.66;

/// The screen, and the place among the current stop's slides.
#[derive(Clone, Debug)]
pub(crate) struct Slides {
    pub screen: Size,
    index: usize,
    /// The stop that the index belongs to.
    place: SlidePlace,
    pub(super) layout: LayoutCache,
}

impl Default for Slides {
    fn default() -> Self {
        Slides {
            screen: Size { width: 1280.0, height: 720.0 },
            index: 0,
            place: SlidePlace::default(),
            layout: LayoutCache::default(),
        }
    }
}

/// What a slide shows besides its text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Backdrop {
    /// The stage or the diagram, with the text below.
    #[default]
    Picture,
    /// The ballot table or log grid, as the evidence for a conclusion.
    Grid,
    Nothing,
}

/// The question or task on a slide.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SlideCard {
    /// The index of the question in its part, and the number of columns for its answers.
    Question(usize, usize),
    Task,
    Prediction,
}

/// The content of a slide, from top to bottom.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Slide {
    pub backdrop: Backdrop,
    pub text: Vec<Block>,
    /// The factor by which to shrink a formula that is taller than the slide.
    pub formula_scale: Option<f32>,
    /// The description of the last step, if it fits below the author's text.
    pub step: String,
    pub card: Option<SlideCard>,
    pub feedback: Vec<Block>,
    /// The step of the proof that replaces the picture.
    pub proof: Option<ProofStep>,
}

/// Identifies a stop and the state of its question or task.
#[derive(Clone, Debug, Default, PartialEq)]
struct SlidePlace(Option<MomentId>, Option<(String, usize, bool)>, bool, Option<Exhibit>, Option<u32>);

/// Converts a lesson's blocks, without the pictures, which replace the stage.
pub(super) fn blocks<'a>(blocks: impl IntoIterator<Item = &'a Block>) -> Vec<Block> {
    blocks
        .into_iter()
        .filter(|&block| !block.is_picture() && *block != Block::Paragraph(Vec::new()))
        .cloned()
        .collect()
}

fn paragraph(text: &str) -> Block {
    Block::Paragraph(vec![Inline::Text(text.to_owned())])
}

fn text_slides(text: Vec<Block>, area: Size, backdrop: Backdrop) -> Vec<Slide> {
    let slide = |text: Vec<Block>| {
        let formula_scale = Some(area.height / pages::height(&text, area.width)).filter(|scale| *scale < 1.0);
        Slide { backdrop, text, formula_scale, ..Slide::default() }
    };
    // A crowded slide is divided at its subheadings.
    let is_crowded =
        backdrop == Backdrop::Nothing && pages::height(&text, area.width) > CROWDED_SHARE * area.height;
    if !is_crowded {
        return paginate(text, area, 0.0).into_iter().map(slide).collect();
    }
    let is_heading = |block: &Block| matches!(block, Block::Heading(..));
    let sections = text.chunk_by(|block, next| is_heading(block) || !is_heading(next));
    sections.flat_map(|section| paginate(section.to_vec(), area, 0.0)).map(slide).collect()
}

fn fits(text: &str, area: Size) -> bool {
    pages::height(&[paragraph(text)], area.width) <= area.height
}

impl AppState {
    /// Describes the last steps in two lines of this width, in em.
    pub fn caption(&self, width: f32) -> String {
        self.caption_within(Size { width, height: STEP })
    }

    fn caption_within(&self, area: Size) -> String {
        match self.view().filter(|view| view.step.is_some() && self.shows_cluster()).zip(self.step_group()) {
            Some((view, group)) => {
                let skipped = self.session().and_then(|session| self.what_if.skipped_at(&session.history));
                let limit = scene::SENTENCES_MAX - usize::from(skipped.is_some());
                let skipped = skipped.map_or_default(|text| format!(" {text}"));
                scene::caption(&view, &group, limit, &|text| fits(&format!("{text}{skipped}"), area))
                    + &skipped
            }
            None => self.describe_step(),
        }
    }

    pub fn slide_layout(&self) -> Option<SlideLayout> {
        let wants_grid = if self.exhibit().is_some() || self.observer().is_some() {
            Some(false)
        } else {
            self.layout().wants_grid
        };
        let mut layout = self.slides.layout(&self.page, self.presentation, wants_grid)?;
        // Beside its possible runs, a beat's stage has room only for the servers.
        if let Some(session) = self.session().filter(|_| self.beat().is_some() && self.observer().is_some()) {
            layout.idle = session.history.world().setup().with_role(Role::Client).collect();
        }
        if self.exhibit() == Some(Exhibit::Proof) {
            layout.band.height = STEP + pages::LINE;
        }
        Some(layout)
    }

    /// Returns the slide to show.
    pub fn slide(&self) -> Slide {
        let mut slides = self.slides();
        slides.truncate(self.slides.index + 1);
        slides.pop().unwrap_or_default()
    }

    /// Returns the index of the slide that is shown, and the number of slides at this stop.
    pub fn slide_and_count(&self) -> (usize, usize) {
        let count = if self.presentation.is_on { self.slides().len().max(1) } else { 1 };
        (self.slides.index.min(count - 1), count)
    }

    pub(crate) fn show_slide(&mut self, index: usize) {
        self.slides.index = index;
        self.slides.place = self.slide_place();
    }

    /// Whether this is the last slide with feedback on the stop's question.
    pub(crate) fn ends_feedback(&self) -> bool {
        self.slides().iter().rposition(|slide| !slide.feedback.is_empty()) == Some(self.slide_and_count().0)
    }

    /// Shows the stop's next or previous slide, if the request is a step and there is one.
    pub(crate) fn turn_slide(&self, request: &Request) -> Option<Vec<Effect>> {
        let is_ahead = match request {
            Request::Playback(Playback::Step) => true,
            Request::Playback(Playback::Tick) if self.page.shown_lesson().is_some() => true,
            Request::Jump(Jump::Back) => false,
            _ => return None,
        };
        let (index, count) = self.slide_and_count();
        let next = if is_ahead { Some(index + 1).filter(|&next| next < count) } else { index.checked_sub(1) };
        let show = Effect::ShowSlide(next.filter(|_| !self.presentation.is_blank)?);
        Some(if *request == Playback::Tick.into() { vec![show] } else { vec![show, Effect::Pause] })
    }

    /// A proof that the lecturer has opened ends with Escape, or with a step beyond its slides.
    pub(crate) fn close_proof(&self, request: &Request) -> Option<Vec<Effect>> {
        let is_item = self.layout().item_view == Some(ItemView::Proof) && !self.is_in_what_if();
        let leaves = [Playback::Step.into(), Jump::Back.into(), ViewChange::Close.into()].contains(request);
        (leaves && !is_item && self.exhibit() == Some(Exhibit::Proof))
            .then(|| vec![Effect::request(LayoutChange::ToggleExhibit(Exhibit::Proof))])
    }

    /// Returns a slide for each step of the proof, after those with the text of a lecture's item.
    fn proof_slides(&self, layout: &SlideLayout) -> Option<Vec<Slide>> {
        let view = self.view().filter(|_| self.exhibit() == Some(Exhibit::Proof))?;
        let steps = scene::proof_of_slot(&self.session()?.history, &view, self.open_slot());
        let opening = blocks(self.narration());
        let has_opening = self.layout().item_view == Some(ItemView::Proof) && !opening.is_empty();
        let before_proof = ProofStep::before(&steps);
        let texts = steps.into_iter().map(|step| (vec![paragraph(&step.text)], step));
        let slides = has_opening.then_some((opening, before_proof)).into_iter().chain(texts).flat_map(
            |(text, step)| {
                text_slides(text, layout.band, Backdrop::Picture)
                    .into_iter()
                    .map(move |slide| Slide { proof: Some(step.clone()), ..slide })
            },
        );
        Some(slides.collect())
    }

    /// The words of the proof's current slide.
    pub(crate) fn proof_text(&self) -> Option<String> {
        let is_shown = self.presentation.is_on && self.exhibit() == Some(Exhibit::Proof);
        is_shown.then(|| self.slide().text.iter().map(Block::plain).collect::<Vec<_>>().join("\n"))
    }

    fn slide_place(&self) -> SlidePlace {
        let lesson = self.page.shown_lesson().map(|page| {
            let is_revealed = self.current_question().is_some_and(|item| page.is_revealed(item));
            (page.played.lesson.slug.clone(), page.stop, is_revealed)
        });
        SlidePlace(
            self.session().map(|session| session.history.cursor()),
            lesson,
            self.guess.is_some(),
            self.exhibit(),
            self.open_slot(),
        )
    }

    /// Starts at a new stop's first slide, or at its last one after a step back.
    pub(crate) fn follow_slides(&mut self, is_back: bool) {
        if self.slide_place() != self.slides.place {
            self.show_slide(if is_back { self.slide_and_count().1 - 1 } else { 0 });
        }
    }

    fn slides(&self) -> Vec<Slide> {
        let Some(mut layout) = self.slide_layout() else { return Vec::new() };
        if let Some(beat) = self.beat() {
            return vec![Slide { text: vec![paragraph(beat.caption)], ..Slide::default() }];
        }
        if self.guess.is_some() {
            return vec![Slide { card: Some(SlideCard::Prediction), ..Slide::default() }];
        }
        // An embedding page expects every `next` to take a step, so a frame's text scrolls instead.
        if !self.presentation.is_on {
            (layout.band.height, layout.body.height) = (f32::INFINITY, f32::INFINITY);
        }
        if let Some(slides) = self.proof_slides(&layout) {
            return if self.presentation.is_on { slides } else { vec![merged(slides)] };
        }
        let has_card = self.current_question().is_some() || self.task().is_some();
        let Some(page) =
            self.page.shown_lesson().filter(|page| page.follows_script() && (has_card || !self.is_blind()))
        else {
            return self.step_slides(&layout);
        };
        let has_picture = page.has_picture() || self.exhibit().is_some();
        if !self.shows_cluster() && !has_picture {
            layout.band = layout.text_area(0.0);
        }
        let mut slides = match (self.current_question(), self.task()) {
            (Some(item), _) => self.question_slides(page, item, &layout),
            (None, Some(view)) => {
                let height = page.part().items[view.item]
                    .task()
                    .map_or(0.0, |task| cards::task(task, layout.band.width));
                let mut slides = self.card_slides(page, view.item, (SlideCard::Task, height), &layout);
                if matches!(view.status, TaskStatus::Solved | TaskStatus::Shown) {
                    slides.extend(self.conclusion_slides(page, view.item, &layout));
                }
                slides
            }
            (None, None) if page.has_only_text() && !has_picture => {
                text_slides(blocks(page.story().0), layout.text_area(0.0), Backdrop::Nothing)
            }
            (None, None) => self.story_slides(page, &layout),
        };
        if !self.shows_cluster() {
            let backdrop = if has_picture { Backdrop::Picture } else { Backdrop::Nothing };
            for slide in &mut slides {
                slide.backdrop = backdrop;
            }
        }
        if self.presentation.is_on { slides } else { vec![merged(slides)] }
    }

    fn step_slides(&self, layout: &SlideLayout) -> Vec<Slide> {
        text_slides(vec![paragraph(&self.caption(layout.band.width))], layout.band, Backdrop::Picture)
    }

    /// The author's text stays for as long as the description of a step has room beside it.
    fn story_slides(&self, page: &LessonPage, layout: &SlideLayout) -> Vec<Slide> {
        let (story, is_new) = page.slide_story(self.context().pacing());
        let text = if !is_new && page.has_passed_question() { Vec::new() } else { story };
        // In a lecture, words that come with their steps need no second description of them.
        let is_narrated =
            is_new && page.played.is_excerpt() && page.is_on_path() && !self.narration().is_empty();
        let step = if is_narrated {
            String::new()
        } else {
            self.fitting_step(page, layout, pages::height(&text, layout.band.width))
        };
        if !step.is_empty() && !text.is_empty() {
            vec![Slide { text, step, ..Slide::default() }]
        } else if text.is_empty() && !self.shows_cluster() {
            vec![Slide::default()]
        } else if text.is_empty() || (!is_new && page.has_stepped()) {
            self.step_slides(layout)
        } else {
            text_slides(text, layout.band, Backdrop::Picture)
        }
    }

    /// Returns the part of the last step's description that fits into the band beside content of this height.
    fn fitting_step(&self, page: &LessonPage, layout: &SlideLayout, used: f32) -> String {
        if !page.has_stepped() && page.is_on_path() {
            return String::new();
        }
        let area = Size { height: (layout.band.height - used).min(STEP), ..layout.band };
        Some(self.caption_within(area)).filter(|text| fits(text, area)).unwrap_or_default()
    }

    /// Returns the slide with an open question or a task, after those with the text that leads up to it.
    fn card_slides(
        &self,
        page: &LessonPage,
        item: usize,
        (card, height): (SlideCard, f32),
        layout: &SlideLayout,
    ) -> Vec<Slide> {
        let is_over = card == SlideCard::Task && self.task().is_some_and(|task| task.status.is_reached());
        let (mut text, is_new) = page.slide_story(self.context().pacing());
        if is_over {
            text.truncate(text.len().saturating_sub(page.news_after(item, self.context().pacing()).len()));
        }
        let used = pages::height(&text, layout.band.width) + height;
        let mut slides = Vec::new();
        if used > layout.band.height {
            let text = std::mem::take(&mut text);
            if is_new && page.is_on_path() && !text.is_empty() {
                slides = text_slides(text, layout.band, Backdrop::Picture);
            }
        }
        // Once the question's steps have begun, they matter more than its introduction.
        if !is_new && !page.is_news(item) {
            text.clear();
        }
        let step = self.fitting_step(page, layout, pages::height(&text, layout.band.width) + height);
        slides.push(Slide { text, step, card: Some(card), ..Slide::default() });
        slides
    }

    fn question_slides(&self, page: &LessonPage, item: usize, layout: &SlideLayout) -> Vec<Slide> {
        let Item::Ask(question) = &page.part().items[item] else { return Vec::new() };
        let width = layout.band.width;
        if !page.is_revealed(item) {
            let (columns, height) = cards::open_question(question, width);
            let earlier = page.displaced_answer(item).filter(|_| self.presentation.is_on);
            let pages = earlier.map_or_default(|answer| paginate(vec![answer], layout.band, 0.0));
            let answer = pages.into_iter().map(|feedback| Slide { feedback, ..Slide::default() });
            return answer
                .chain(self.card_slides(page, item, (SlideCard::Question(item, columns), height), layout))
                .collect();
        }
        let pages = paginate(
            page.feedback_blocks(item, question),
            layout.band,
            cards::answered_question(question, width),
        );
        let mut slides: Vec<Slide> =
            pages.into_iter().map(|feedback| Slide { feedback, ..Slide::default() }).collect();
        slides[0].card = Some(SlideCard::Question(item, 1));
        slides.extend(self.conclusion_slides(page, item, layout));
        slides
    }

    /// Returns the slides with the text after a question or task. At the end of a part, the table takes the stage's place.
    fn conclusion_slides(&self, page: &LessonPage, item: usize, layout: &SlideLayout) -> Vec<Slide> {
        let text = page.news_after(item, self.context().pacing());
        let ends_part =
            page.played.run.stops.get(page.stop + 1).is_none_or(|next| next.part != page.at().part);
        let has_picture = page.readable()[item..].iter().any(Item::is_picture);
        let area = layout
            .grid
            .filter(|_| self.shows_cluster())
            .map(|(_, format)| layout.text_area(format.enlarged().size.height));
        match area.filter(|area| area.height >= 4.0 * pages::LINE) {
            _ if text.is_empty() => Vec::new(),
            Some(area) if ends_part && !has_picture && self.presentation.is_on => {
                text_slides(text, area, Backdrop::Grid)
            }
            _ => text_slides(text, layout.band, Backdrop::Picture),
        }
    }
}

/// Combines a stop's slides into one.
fn merged(slides: Vec<Slide>) -> Slide {
    let merge = |mut all: Slide, next: Slide| {
        let text = if all.card.is_some() { &mut all.feedback } else { &mut all.text };
        text.extend(next.text);
        all.feedback.extend(next.feedback);
        Slide { card: all.card.or(next.card), ..all }
    };
    slides.into_iter().reduce(merge).unwrap_or_default()
}

impl SlideLayout {
    /// Returns the table's format on a slide. Above a conclusion, it takes the room that the text leaves.
    pub fn grid_format(&self, slide: &Slide) -> Option<scene::GridFormat> {
        let (_, format) = self.grid?;
        Some(match slide.backdrop {
            Backdrop::Picture => format,
            Backdrop::Grid => {
                let area = self.text_area(0.0);
                let spare = area.height - pages::height(&slide.text, area.width) - pages::LINE;
                format.enlarged().filling(Size { width: TEXT_SCALE * area.width, height: TEXT_SCALE * spare })
            }
            Backdrop::Nothing => return None,
        })
    }

    /// Returns the room for large text below something of this height, in em of that text.
    fn text_area(&self, used: f32) -> Size {
        Size {
            width: (self.body.width - TEXT_MARGINS.width) / TEXT_SCALE,
            height: (self.body.height - TEXT_MARGINS.height - used) / TEXT_SCALE,
        }
    }
}

impl LessonPage {
    /// Whether this stop reveals a figure or a picture.
    fn has_picture(&self) -> bool {
        let is_new = |(index, item): (usize, &Item)| self.is_news(index) && item.is_picture();
        self.readable().iter().enumerate().any(is_new)
            || self.stop == 0 && self.played.lesson.intro.iter().any(Block::is_picture)
    }

    fn has_only_text(&self) -> bool {
        let prose: Option<Vec<_>> = self.part().items.iter().map(super::prose).collect();
        let story = self.story().0;
        self.is_on_path()
            && prose.is_some()
            && !story.is_empty()
            && blocks(story.iter().copied()).len() == story.len()
    }

    /// Returns the answer to a question that is decided at the very stop at which the question `next` takes its place.
    fn displaced_answer(&self, next: usize) -> Option<Block> {
        let is_decided_here = |item| {
            self.played
                .run
                .verdict(self.at().part, item)
                .is_some_and(|verdict| verdict.events == self.at().events)
        };
        let item = (0..next).rfind(|&item| is_decided_here(item))?;
        let Item::Ask(question) = &self.part().items[item] else { return None };
        let solution = Inline::Strong(vec![Inline::Text(self.feedback(item, question).solution)]);
        Some(Block::Paragraph(
            [vec![solution, Inline::Text(" ".to_owned())], question.explanation.clone()].concat(),
        ))
    }

    /// Returns the text after an item that this stop reveals.
    fn news_after(&self, item: usize, pacing: Pacing) -> Vec<Block> {
        let later = self.readable().iter().enumerate().skip(item + 1);
        let news = later.filter_map(|(index, item)| {
            let block = blocks(super::prose(item)).pop()?;
            match (self.is_news(index), self.due(index, pacing) == self.stop) {
                (true, true) => Some(block),
                (true, false) => split_at_cue(block).1,
                (false, true) => Some(split_at_cue(block).0),
                (false, false) => None,
            }
        });
        news.collect()
    }

    /// Returns the explanation and the wrong answer under discussion, which comes first if it was given. The slide already
    /// shows the correct one.
    fn feedback_blocks(&self, item: usize, question: &Question) -> Vec<Block> {
        let feedback = self.feedback(item, question);
        let bold =
            |text: String| vec![Inline::Strong(vec![Inline::Text(text)]), Inline::Text(" ".to_owned())];
        let is_right = self.answer(item).is_some() && self.answer(item) == self.right_answer(item);
        let praise = if is_right { bold(feedback.solution) } else { Vec::new() };
        let mistake = feedback.mistake.map(|introduction| {
            // A page can end only in plain text, and the first one may have room for just the verdict.
            let (verdict, rest) =
                introduction.split_at(introduction.find(". ").unwrap_or(introduction.len()));
            let mut content = vec![
                Inline::Strong(vec![Inline::Text(verdict.to_owned())]),
                Inline::Text(format!("{rest} ")),
            ];
            if let Some((_, consequence)) = self.consequence(item) {
                content.extend(consequence.text.clone());
                if !consequence.address.is_empty() {
                    let text = vec![Inline::Text(invitation(&self.played.lesson.setup, &consequence.change))];
                    content.extend([
                        Inline::Text(" ".to_owned()),
                        Inline::Link { to: consequence.address.clone(), text },
                    ]);
                }
            }
            content
        });
        let explanation = [praise, question.explanation.clone()].concat();
        let mut blocks: Vec<Block> = [explanation].into_iter().chain(mistake).map(Block::Paragraph).collect();
        if self.answer(item).is_some() {
            blocks.reverse();
        }
        blocks
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Navigation, PresentationAction, Progress, Simulation};
    use lesson::Catalogue;

    fn presented(address: &str) -> AppState {
        let mut state = AppState::new(Progress::default());
        state.handle(Navigation::Arrive(address.to_owned()));
        state.handle(Request::Presentation(PresentationAction::Present));
        state
    }

    /// Returns the letters and digits of some blocks, which do not depend on where a page ends.
    fn words<'a>(blocks: impl IntoIterator<Item = &'a Block>) -> String {
        let text: String = blocks.into_iter().map(Block::plain).collect();
        text.chars().filter(|c| c.is_alphanumeric()).collect()
    }

    #[test]
    fn every_paragraph_of_a_lesson_is_on_a_slide() {
        for slug in Catalogue::default().lessons().map(|entry| entry.slug) {
            let mut state = presented(&format!("#/lesson/{slug}/0"));
            let played = std::rc::Rc::clone(&state.page.lesson().expect("a lesson").played);
            let mut shown = String::new();
            while state.page.lesson().is_some_and(|page| page.played.lesson.slug == slug) {
                let before = (state.address(), state.slide_and_count(), state.slides());
                shown += &words(&before.2[before.1.0].text);
                state.handle(Playback::Step);
                if (state.address(), state.slide_and_count(), state.slides()) == before {
                    break;
                }
            }
            let prose =
                played.lesson.parts.iter().flat_map(|part| &part.items).filter_map(super::super::prose);
            for block in blocks(played.lesson.intro.iter().chain(prose)) {
                let (statement, cue) = split_at_cue(block);
                assert!(
                    shown.contains(&words([&statement])) && shown.contains(&words(&cue)),
                    "{slug}: {statement:?}"
                );
            }
        }
    }

    #[test]
    fn answer_is_shown_although_the_next_question_follows_at_once() {
        let mut state = presented("#/lesson/bank/0");
        let mut shown = String::new();
        let played = std::rc::Rc::clone(&state.page.lesson().expect("a lesson").played);
        while state.address().contains("/bank/") {
            shown += &words(&state.slide().feedback);
            state.handle(Playback::Step);
        }
        for item in played.lesson.parts.iter().flat_map(|part| &part.items) {
            if let Item::Ask(question) = item {
                assert!(shown.contains(&words([&Block::Paragraph(question.explanation.clone())])));
            }
        }
    }

    #[test]
    fn frame_shows_a_conclusion_after_the_feedback() {
        let mut state = presented("#/lesson/duel/47");
        state.handle(Playback::Step);
        let slide = merged(state.slides());
        assert!(slide.text.is_empty() && words(slide.feedback.last()).starts_with("Thisislivelock"));
    }

    #[test]
    fn wrong_answer_is_named_first_and_plays_the_whole_group() {
        let mut state = presented("#/lesson/duel/17");
        state.handle(Simulation::Choose(3));
        assert_eq!(state.step_group().map(|group| group.end() - group.start()), Some(3));
        assert!(words(&state.slides()[0].feedback).starts_with("Notquite"));
    }
}
