//! A lecture's pictures in its outline: adding them, describing them, and reporting those that are missing.

use super::field::text_field;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::stored_picture::{StoredPicture, look_up};
use crate::ui::components::common::words::localized;
use crate::ui::components::shell::share::open_file;
use crate::ui::platform::pictures::Lookup;
use crate::ui::store::Dispatch;
use app::lecture::Field;
use app::lecture::played::PlayedLecture;
use lesson::pictures::{Mention, media_type, mentions};
use text::say;
use yew::prelude::*;

fn of_item(lecture: &PlayedLecture, item: usize) -> Vec<Mention> {
    lecture.written(item).map_or_default(|written| mentions(&written.text))
}

pub fn add_button(dispatch: &Dispatch) -> Html {
    let onchange = open_file(dispatch.clone());
    html! {
        <label class="button line choose-file">
            { icon("plus") }{ localized("lecture-add-pictures") }
            <input type="file" class="visually-hidden" accept="image/*" multiple=true {onchange} />
        </label>
    }
}

pub fn lacks_description(lecture: &PlayedLecture, item: usize) -> bool {
    of_item(lecture, item).iter().any(|picture| picture.description.is_empty())
}

/// Renders each picture of an item beside the field for its alternative text.
pub fn descriptions(lecture: &PlayedLecture, item: usize) -> Html {
    html! {
        for (picture, Mention { address, title, description, .. }) in of_item(lecture, item).into_iter().enumerate() {
            <div class="own-picture">
                <StoredPicture name={address} description={title} />
                { text_field(Field::Description { item, picture }, say("lecture-field-description", &[]), &description) }
            </div>
        }
    }
}

pub fn thumbnail(lecture: &PlayedLecture, item: usize) -> Option<Html> {
    let name = of_item(lecture, item)
        .into_iter()
        .map(|picture| picture.address)
        .find(|name| media_type(name).is_some())?;
    Some(
        html! { <span class="item-thumbnail" aria-hidden="true"><StoredPicture {name} description="" /></span> },
    )
}

/// Says what an item's pictures still need. The command has already checked those of a course.
pub fn fault(lecture: &PlayedLecture, item: usize) -> Option<String> {
    if matches!(lecture.key, app::lecture::LectureKey::Named(_)) {
        return None;
    }
    if of_item(lecture, item).iter().any(|picture| look_up(&picture.address) == Lookup::Missing) {
        return Some(say("lecture-picture-missing", &[]));
    }
    lacks_description(lecture, item).then(|| say("lecture-picture-undescribed", &[]))
}
