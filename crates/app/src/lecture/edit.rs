//! The changes that an outline can make to a lecture.

use super::excerpt::Pace;
use super::typing::Field;
use super::views::ItemView;
use lesson::lecture::LectureItem;
use lesson::pictures::Mention;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// A change to the selected item, unless it names another.
#[derive(Clone, Debug, PartialEq)]
pub enum LectureEdit {
    Type(Field, String),
    /// Adds an item after the selected one.
    Insert(NewItem),
    Move {
        from: usize,
        to: usize,
    },
    Remove,
    /// Shows these parts or steps, counted from 0.
    Trim(RangeInclusive<usize>),
    Pace(Pace),
    View(Option<ItemView>),
    ToggleOptional,
    AddQuestion,
    RemoveQuestion(usize),
    MarkRight {
        question: usize,
        choice: usize,
    },
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum NewItem {
    Lesson(&'static str),
    Slide,
    Question,
    Sandbox,
}

/// A picture that the page has stored under this name.
#[derive(Clone, Debug, PartialEq)]
pub struct NewPicture {
    pub name: String,
    /// The file's name, after its folders if a folder was dropped.
    pub file_name: String,
    /// Whether the browser did not have it before.
    pub is_new: bool,
}

impl NewPicture {
    pub(super) fn slide(self) -> LectureItem {
        let title = self.file_name.rsplit('/').next().unwrap_or_default().to_owned();
        let picture = Mention { address: self.name, title, description: String::new(), range: 0..0 };
        LectureItem { text: picture.markdown(), ..LectureItem::default() }
    }
}

/// A lecture as it was before a change.
#[derive(Clone, Debug)]
pub(super) struct Revision {
    pub id: String,
    pub(super) source: Option<Rc<str>>,
    pub(super) selected: usize,
    /// Keystrokes in one field are undone together.
    pub(super) field: Option<Field>,
}
