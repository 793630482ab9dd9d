//! Keeps the phones in step with the question on the screen, and feeds their votes into the show of hands.

use super::record::{AskedQuestion, Origin, Wording};
use super::{Class, Classroom};
use crate::feature::Claim;
use crate::lecture::player::Player;
use crate::lecture::question_link;
use crate::{Context, Effect, LessonPage, Locale, Session};
use lesson::share::OWN;
use lesson::{Inline, Item};
use sim::MomentId;
use text::say;

/// A longer link is left out, to keep within the relay's size limit.
const LINK_BYTES_MAX: usize = 8_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Progress {
    Waiting,
    /// The run is on its way to the step that decides the question.
    Playing,
    Revealed,
}

/// The slide on the screen.
pub(crate) struct ShownSlide {
    pub address: String,
    pub locale: Locale,
    /// The lecture that it belongs to.
    pub player: Option<Player>,
    /// Its place among the slides of its stop.
    pub index: usize,
    /// Whether it presents a question or task.
    pub has_card: bool,
    /// Whether it is the last one with feedback on the stop's question.
    pub ends_feedback: bool,
    /// The end of the wrong answer's run that is being watched.
    pub consequence_end: Option<MomentId>,
}

/// The question at the current stop.
struct Shown {
    origin: Origin,
    wording: Wording,
    progress: Progress,
}

/// Where this tab stands in a question. Only a move closes a vote or reveals an answer, so a tab that the lecturer has left
/// somewhere does not disturb the vote of another.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Place {
    origin: Origin,
    progress: Progress,
    is_on_slide: bool,
}

impl Class {
    fn find(&self, shown: &Shown) -> Option<usize> {
        let is_same = |asked: &AskedQuestion| {
            !asked.is_retired
                && asked.origin == shown.origin
                && asked.wording.options.len() == shown.wording.options.len()
        };
        match &shown.origin {
            // Every press of Q makes a new question.
            Origin::Prediction => {
                self.shown.map(|(index, _)| index).filter(|&index| is_same(&self.questions[index]))
            }
            // All imported lessons share one slug.
            Origin::Lesson { slug, .. } => self.questions.iter().rposition(|asked| {
                is_same(asked) && (slug != OWN || asked.wording.text == shown.wording.text)
            }),
        }
    }

    /// `link` is the step of a new question. `is_on_slide` is false while the slides still lead up to the question.
    fn follow(&mut self, shown: Option<Shown>, is_on_slide: bool, link: Option<String>) {
        let known = shown.as_ref().and_then(|shown| self.find(shown));
        let is_waiting = shown.as_ref().is_some_and(|shown| shown.progress == Progress::Waiting);
        let is_asked = is_waiting && is_on_slide;
        let place = shown.as_ref().map(|shown| Place {
            origin: shown.origin.clone(),
            progress: shown.progress,
            is_on_slide,
        });
        let has_moved = place != self.place;
        self.place = place;
        if has_moved {
            self.lead();
        } else if !self.is_leader() {
            self.shown = known.map(|index| (index, is_asked));
            return;
        }
        let was_at_vote = self.shown.is_some_and(|(index, _)| Some(index) == self.latest);
        let ends_vote = if known == self.latest { !is_waiting } else { was_at_vote };
        if has_moved && ends_vote {
            self.close_vote();
        }
        let was_asking = self.asking();
        self.shown = None;
        let Some(Shown { origin, wording, progress }) = shown.filter(|_| known.is_some() || is_asked) else {
            return;
        };
        let index = known.unwrap_or(self.questions.len());
        if let Some(question) = self.questions.get_mut(index) {
            question.wording = wording;
            question.is_revealed |= has_moved && progress == Progress::Revealed;
        } else {
            self.questions.push(AskedQuestion {
                origin,
                wording,
                link,
                rounds: Vec::new(),
                is_revealed: false,
                is_watched: false,
                is_retired: false,
            });
        }
        self.shown = Some((index, is_asked));
        // A question that has a result shows it again. One that the lecturer only leafed past is asked afresh.
        let question = &self.questions[index];
        if is_asked
            && was_asking != Some(index)
            && question.open_round().is_none()
            && question.results().next().is_none()
        {
            self.open_vote(index);
        }
    }

    /// Whether the class is still voting on the question on the screen, although this tab is not presenting.
    pub(crate) fn is_beside_open_vote(&self, context: Context<'_>) -> bool {
        let shown = shown_question(context).filter(|_| !context.presentation.is_on);
        shown
            .and_then(|shown| self.find(&shown))
            .is_some_and(|index| self.questions[index].open_round().is_some())
    }
}

impl Classroom {
    /// Returns the votes as a show of hands, which the feedback and the speaker window read.
    pub(crate) fn follow(&mut self, slide: &ShownSlide, context: Context<'_>) -> Option<Effect> {
        let class = self.class()?;
        // A lecturer who looks up the answer in another tab must not reveal it.
        let shown = shown_question(context).filter(|_| context.presentation.is_on || class.shown.is_some());
        let is_on_slide = shown.is_some() && slide.has_card;
        let is_new = is_on_slide && shown.as_ref().is_some_and(|shown| class.find(shown).is_none());
        let link = is_new.then(|| public_link(slide, context)).flatten();
        self.change(|class| {
            class.follow(shown, is_on_slide, link.filter(|link| link.len() <= LINK_BYTES_MAX));
            class.detour.take_if(|_| slide.consequence_end.is_none());
        });
        let class = self.class()?;
        class.shown.map(|(index, _)| Effect::CountHands(class.questions[index].public_counts()))
    }

    /// Counts a raised hand towards the vote, if the question has one.
    pub(super) fn count_hands(&mut self, option: usize, by: i16) -> Claim {
        let Some((index, _)) = self.class().and_then(|class| class.shown) else {
            return Claim::NONE;
        };
        self.change(|class| {
            class.lead();
            if let Some(count) =
                class.questions[index].current_round_mut().and_then(|round| round.hands.get_mut(option))
            {
                *count = count.saturating_add_signed(by);
            }
        });
        Claim::DONE
    }
}

fn shown_question(context: Context<'_>) -> Option<Shown> {
    let lesson = context.page.shown_lesson();
    let title = lesson
        .map_or_else(|| say("nav-sandbox", &[]), |page| page.played.title(context.catalogue).to_owned());
    if let Some(guess) = context.guess {
        let options = guess.prediction.answers.iter().map(|answer| answer.words.clone()).collect();
        return Some(Shown {
            origin: Origin::Prediction,
            wording: Wording {
                title,
                text: guess.prediction.question.clone(),
                options,
                right: Some(guess.prediction.right),
            },
            progress: if guess.is_told { Progress::Revealed } else { Progress::Waiting },
        });
    }
    let page = lesson?;
    let item = page.current_question()?;
    let Item::Ask(question) = page.visible().get(item)? else { return None };
    let options = question.choices.iter().map(|choice| Inline::plain(&choice.text)).collect();
    Some(Shown {
        origin: Origin::Lesson { slug: page.played.lesson.slug.clone(), part: page.at().part, item },
        wording: Wording {
            title,
            text: Inline::plain(&question.text),
            options,
            right: page.right_answer(item),
        },
        progress: match (page.is_revealed(item), page.waits_for_answer()) {
            (true, _) => Progress::Revealed,
            (false, true) => Progress::Waiting,
            (false, false) => Progress::Playing,
        },
    })
}

/// The URL fragment that opens this step in another browser. It contains nothing that the class has yet to see.
fn public_link(slide: &ShownSlide, context: Context<'_>) -> Option<String> {
    let page = context.page.shown_lesson().filter(|page| page.is_on_path());
    let player = slide.player.as_ref();
    let is_public = |page: &LessonPage| {
        player.map_or(page.played.is_in_catalogue(), |player| player.is_built_in(context.catalogue))
    };
    let link = match page {
        Some(page) if is_public(page) => return Some(slide.address.clone()),
        Some(page) if context.guess.is_none() => question_link(page, player, context.catalogue)?,
        _ => {
            let session = context.page.session()?;
            Session::with_history(session.history.until_cursor(), session.terms).link().ok()?
        }
    };
    Some(slide.locale.added_to(link))
}
