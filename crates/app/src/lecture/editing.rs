//! The outline's changes to a saved lecture. Each one rewrites the source, which is all that is stored.

use super::address::LectureKey;
use super::edit::{LectureEdit, NewItem, NewPicture, Revision};
use super::excerpt::Pace;
use super::item::Material;
use super::played::PlayedLecture;
use super::typing::{Field, with_typed_text};
use super::{LectureAction, LectureDialog, Lectures};
use crate::{Context, Effect, Problem};
use lesson::lecture::{Lecture, LectureItem, OwnChoice, OwnQuestion, Setting, Show, Subject};
use lesson::{Catalogue, LENGTH_MAX};
use protocol::saturating_u32;
use std::rc::Rc;
use text::say;

const UNDO_MAX: usize = 100;

fn blank_question() -> OwnQuestion {
    let choices = vec![OwnChoice { is_right: true, ..OwnChoice::default() }, OwnChoice::default()];
    OwnQuestion { choices, ..OwnQuestion::default() }
}

impl Lectures {
    pub(super) fn edit(
        &mut self,
        lecture: &PlayedLecture,
        edit: LectureEdit,
        context: Context<'_>,
    ) -> Option<Effect> {
        let LectureKey::Saved(id) = &lecture.key else { return None };
        let mut selected = self.selected(context);
        let mut file = lecture.file.clone();
        let places = 1..=file.items.len();
        let field = if let LectureEdit::Type(field, _) = edit { Some(field) } else { None };
        let mut notice = None;
        match edit {
            LectureEdit::Type(Field::Source, source) => return self.replace_source(id, &source, context),
            // Writing the outline of a file that cannot be read would erase it.
            _ if lecture.items[0].error().is_some() => return None,
            LectureEdit::Type(field, text) => file = with_typed_text(lecture, selected, field, &text),
            LectureEdit::Insert(kind) => {
                file.items.insert(selected, Self::new_item(kind, context.catalogue));
                selected += 1;
                self.dialog = None;
            }
            LectureEdit::Move { from, to } if places.contains(&from) && places.contains(&to) => {
                let item = file.items.remove(from - 1);
                file.items.insert(to - 1, item);
                selected = to;
            }
            _ if !places.contains(&selected) => return None,
            LectureEdit::Remove => {
                file.items.remove(selected - 1);
                notice = Some(self.confirm_removal(&lecture.items[selected].title));
            }
            edit => edit_item(&mut file.items[selected - 1], lecture, selected, edit),
        }
        if let Err(refusal) = self.save(id, &file, field, context) {
            return Some(Effect::Fail(Problem::Warning(refusal)));
        }
        self.selected = selected;
        notice
    }

    pub(super) fn add_pictures(
        &mut self,
        mut pictures: Vec<NewPicture>,
        mut refusals: Vec<String>,
        context: Context<'_>,
    ) -> Vec<Effect> {
        pictures.sort_by(|a, b| {
            alphanumeric_sort::compare_str(a.file_name.to_lowercase(), b.file_name.to_lowercase())
        });
        let count = pictures.len();
        let mut effects = self.fill_places(&mut pictures, context);
        // Whoever drops a folder for its missing pictures wants no slides of the others.
        let has_filled = pictures.len() < count;
        if has_filled && !pictures.is_empty() {
            refusals.push(say("pictures-unplaced", &[("count", saturating_u32(pictures.len()).into())]));
        } else if !pictures.is_empty() {
            match self.insert_slides(pictures.into_iter().map(NewPicture::slide).collect(), context) {
                Ok(opening) => effects = opening,
                Err(refusal) => refusals.push(refusal),
            }
        }
        self.dialog = None;
        // The dialog would cover a refusal. The outline asks for the descriptions too.
        if !refusals.is_empty() {
            effects.push(Effect::Fail(Problem::Warning(refusals.join(" "))));
        } else if !has_filled {
            effects.push(Effect::request(LectureAction::Toggle(LectureDialog::Pictures)));
        }
        effects
    }

    /// Inserts slides after the selected item. Without a lecture to edit, they begin a new one.
    fn insert_slides(
        &mut self,
        slides: Vec<LectureItem>,
        context: Context<'_>,
    ) -> Result<Vec<Effect>, String> {
        let open = self.open(context).filter(|lecture| lecture.items[0].error().is_none()).cloned();
        let Some(PlayedLecture { key: LectureKey::Saved(id), file, .. }) = open.as_deref() else {
            let source =
                Lecture { title: say("lecture-new-title", &[]), items: slides, ..Lecture::default() }
                    .to_string();
            Lecture::parse(&source).map_err(|error| error.message)?;
            return Ok(self.save_and_outline(&source));
        };
        let selected = self.selected(context);
        let last = selected + slides.len();
        let mut file = file.clone();
        file.items.splice(selected..selected, slides);
        self.save(id, &file, None, context)?;
        self.selected = last;
        Ok(Vec::new())
    }

    fn new_item(kind: NewItem, catalogue: Catalogue) -> LectureItem {
        let titled = |key| LectureItem { title: say(key, &[]), ..LectureItem::default() };
        match kind {
            NewItem::Slide => titled("lecture-kind-slide"),
            NewItem::Question => {
                LectureItem { questions: vec![blank_question()], ..titled("lecture-kind-question") }
            }
            NewItem::Sandbox => {
                LectureItem { show: Show::new(Subject::Sandbox, "#/sandbox"), ..titled("nav-sandbox") }
            }
            NewItem::Lesson(slug) => LectureItem {
                title: catalogue.find(slug).map_or(slug, |entry| entry.title).to_owned(),
                show: Show::new(Subject::Lesson, slug),
                ..LectureItem::default()
            },
        }
    }

    /// The source is kept with any errors, because the user is in the middle of typing it.
    fn replace_source(&mut self, id: &str, source: &str, context: Context<'_>) -> Option<Effect> {
        if source.len() > LENGTH_MAX
            && let Err(error) = Lecture::parse(source)
        {
            return Some(Effect::Fail(Problem::Warning(error.message)));
        }
        self.revise(id, Some(source), Some(Field::Source), context);
        None
    }

    /// Saves a lecture, unless its file would read back differently.
    pub(super) fn save(
        &mut self,
        id: &str,
        file: &Lecture,
        field: Option<Field>,
        context: Context<'_>,
    ) -> Result<(), String> {
        let source = file.to_string();
        if Lecture::parse(&source).map_err(|error| error.message)? != *file {
            return Err(say("lecture-unwritable", &[]));
        }
        self.revise(id, Some(&source), field, context);
        Ok(())
    }

    /// Replaces or removes a saved lecture, in a way that can be undone.
    pub(super) fn revise(
        &mut self,
        id: &str,
        source: Option<&str>,
        field: Option<Field>,
        context: Context<'_>,
    ) {
        let selected = self.selected(context);

        let before = self.saved.get(id).map(Rc::from);
        if before.as_deref() == source {
            return;
        }
        let revisions = Rc::make_mut(&mut self.revisions);
        let continues = |last: &Revision| {
            field.is_some() && last.field == field && last.id == id && last.selected == selected
        };
        if !revisions.last().is_some_and(continues) {
            revisions.push(Revision { id: id.to_owned(), source: before, selected, field });
        }
        if revisions.len() > UNDO_MAX {
            revisions.remove(0);
        }
        self.saved.set(id, source);
    }

    pub(super) fn confirm_removal(&mut self, title: &str) -> Effect {
        self.notify(say("lecture-removed", &[("title", title.into())]), super::Offer::Undo)
    }

    /// The latest change that the page shows: one to the open outline, or a removal from the list.
    pub fn undoable_revision(&self, context: Context<'_>) -> Option<usize> {
        let crate::Section::Lectures(route) = context.page.section()? else { return None };
        self.revisions.iter().rposition(|revision| match route.key() {
            Some(key) => *key == LectureKey::Saved(revision.id.clone()),
            None => self.saved.get(&revision.id).is_none(),
        })
    }

    pub(crate) fn undo(&mut self, context: Context<'_>) {
        let Some(index) = self.undoable_revision(context) else { return };

        let revision = Rc::make_mut(&mut self.revisions).remove(index);
        self.saved.set(&revision.id, revision.source.as_deref());
        self.selected = revision.selected;
    }
}

fn edit_item(item: &mut LectureItem, lecture: &PlayedLecture, index: usize, edit: LectureEdit) {
    match edit {
        LectureEdit::Trim(range) if !range.is_empty() => {
            let ends = [*range.start(), *range.end()];
            let [from, to] = match &lecture.items[index].material {
                Material::Lesson(cited, _) if *range.end() < cited.whole.lesson.parts.len() => {
                    ends.map(|part| cited.whole.part_name(part))
                }
                Material::Run(_, names) if *range.end() < names.len() => ends.map(|step| step.to_string()),
                Material::Comparison(_, count) if range.end() <= count => ends.map(|step| step.to_string()),
                _ => return,
            };
            item.show.set(Setting::From, Some(&from));
            item.show.set(Setting::To, Some(&to));
        }
        LectureEdit::Pace(pace) => {
            item.show.set(Setting::Pace, (pace != Pace::Normal).then_some(pace.into()));
        }
        LectureEdit::View(view) => {
            item.show.set(Setting::View, view.map(Into::into));
            item.show.set(Setting::Slot, None);
        }
        LectureEdit::ToggleOptional => item.is_optional ^= true,
        LectureEdit::AddQuestion => item.questions.push(blank_question()),
        LectureEdit::RemoveQuestion(question) if question < item.questions.len() => {
            _ = item.questions.remove(question);
        }
        LectureEdit::MarkRight { question, choice } if question < item.questions.len() => {
            for (index, answer) in item.questions[question].choices.iter_mut().enumerate() {
                answer.is_right = index == choice;
            }
        }
        _ => {}
    }
}
