//! The data types of a parsed lesson.

use super::prose::{Block, Inline};
use super::source::Place;
use super::{Deck, Expectation, Figure, Line, Trial};
use protocol::Setup;
use protocol::synod;
use std::rc::Rc;
use text::Terms;

/// A parsed lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lesson {
    /// The lesson's name in URLs.
    pub slug: String,
    /// The title from the front matter, the first heading or the name of the file.
    pub title: String,
    /// The slide deck that the lesson follows, if any.
    pub deck: Option<&'static Deck>,
    /// The chapter of the deck. The catalogue groups lessons by chapter.
    pub chapter: Option<String>,
    /// A one-line description for the list of lessons.
    pub summary: String,
    /// The cluster that the lesson runs on.
    pub setup: Rc<Setup>,
    /// The notation of its script. [`Lesson::shown_terms`] gives that of its pictures.
    pub terms: Terms,
    /// The key of the tab that the Space–time panel opens with. `None` selects the default tab.
    pub beside: Option<String>,
    /// The prose before the first part.
    pub intro: Vec<Block>,
    /// The parts. There is at least one.
    pub parts: Vec<Part>,
}

/// The view that a lesson opens beside the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::Display, strum::EnumString)]
#[strum(serialize_all = "kebab-case")]
pub enum Beside {
    Costs,
    Diagram,
    Grid,
    Log,
    Rules,
    Spec,
}

impl Lesson {
    /// Whether it is written in the notation of its own deck.
    pub fn has_deck_notation(&self) -> bool {
        self.deck.is_some_and(|deck| deck.key == self.terms.key())
    }

    /// A deck's notation appears only when the reader asks for it.
    pub fn shown_terms(&self) -> Terms {
        if self.has_deck_notation() { Terms::Standard } else { self.terms }
    }

    /// Whether the lesson is only text to read: it has no script and no question.
    pub fn is_note(&self) -> bool {
        self.parts
            .iter()
            .flat_map(|part| &part.items)
            .all(|item| matches!(item, Item::Prose(_) | Item::Figure(_)))
    }

    /// The `setup` of a lesson whose front matter describes no cluster.
    pub fn placeholder_setup() -> Setup {
        Setup::Synod(synod::Config::apart(1, 3, 0))
    }

    /// Whether there is a cluster to show. Otherwise the lesson has only text, pictures and questions.
    pub fn has_cluster(&self) -> bool {
        let is_played = |item: &Item| matches!(item, Item::Run(_)) || item.task().is_some();
        self.parts.iter().flat_map(|part| &part.items).any(is_played)
            || *self.setup != Self::placeholder_setup()
    }

    /// The view that the field `beside` names. `None` leaves the choice to the page.
    pub fn beside(&self) -> Option<Beside> {
        self.beside.as_ref()?.parse().ok()
    }
}

/// A section of a lesson, shown as one entry in the list of steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// The heading.
    pub title: String,
    /// The ids of the deck's scenes that this part covers.
    pub scenes: Vec<String>,
    /// The content, in source order.
    pub items: Vec<Item>,
    /// Speaker notes, one per line. The audience does not see them.
    pub notes: String,
}

/// An element of a part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Item {
    /// A block of prose.
    Prose(Block),
    /// A script of events and expectations.
    Run(Vec<Line>),
    /// A question that asks for a prediction.
    Ask(Question),
    /// An illustration.
    Figure(Figure),
    /// A goal for the reader to reach by hand.
    Task(super::Task),
}

impl Item {
    /// Whether the item is a figure or a paragraph that takes the stage's place. A node's view is on the stage.
    pub fn is_picture(&self) -> bool {
        match self {
            Item::Prose(block) => block.is_picture(),
            Item::Figure(figure) => !matches!(figure, Figure::View(_)),
            _ => false,
        }
    }

    /// The lines of the item's script. Only a `run` block has any.
    pub fn lines(&self) -> &[Line] {
        if let Item::Run(lines) = self { lines } else { &[] }
    }

    /// The number of stops that the item adds to its lesson.
    pub fn stop_count(&self) -> usize {
        self.lines().iter().map(Line::stop_count).sum()
    }
}

impl Part {
    /// Whether the stop at this distance from the part's first is in a `together` group that goes on after it.
    pub fn group_continues(&self, stop: usize) -> bool {
        let groups =
            self.items.iter().flat_map(|item| item.lines().chunk_by(|_, next| !next.order.starts_group()));
        let mut end = 0;
        groups.into_iter().any(|lines| {
            let start = end;
            end += lines.iter().map(Line::stop_count).sum::<usize>();
            lines[0].order.starts_group() && (start + 1..end).contains(&stop)
        })
    }
}

/// A multiple-choice question with one correct answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The position in the source.
    pub place: Place,
    /// The text of the question.
    pub text: Vec<Inline>,
    /// The choices. There are at least two.
    pub choices: Vec<Choice>,
    /// The explanation that is shown once the reader has answered.
    pub explanation: Vec<Inline>,
}

/// One possible answer to a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The text of the answer.
    pub text: Vec<Inline>,
    /// Whether the author marked this answer as correct.
    pub is_right: bool,
    /// The facts that hold after the step in question if this answer is correct. Empty if the author only marks the
    /// answer.
    pub facts: Vec<Expectation>,
    /// The consequence if this answer were correct, shown to a reader who picks it wrongly.
    pub consequence: Consequence,
}

/// The consequence that a wrong answer would have if it were correct.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Consequence {
    /// The description; empty if the author gives none.
    pub text: Vec<Inline>,
    /// A run that demonstrates the consequence.
    pub trial: Option<Trial>,
    /// The link to that run, starting at `#`. Empty until the lesson has been played for the page.
    pub address: String,
    /// The setting that differs in that run; see [`Trial::change`].
    pub change: String,
}

impl Question {
    /// Whether the simulator, rather than the author, determines the correct answer.
    pub fn is_computed(&self) -> bool {
        self.choices.iter().any(|choice| !choice.facts.is_empty())
    }
}
