//! One of a lecture's own pictures, or the notice that it is missing.

use crate::ui::components::common::words::{leaf, nothing};
use crate::ui::platform::document::site_catalogue;
use crate::ui::platform::pictures::{self, Lookup};
use lesson::pictures::media_type;
use protocol::script::shortened;
use text::say;
use yew::prelude::*;

const NAME_LENGTH_MAX: usize = 80;

/// Renders the component again whenever the stored pictures change.
#[hook]
pub fn use_stored_pictures() {
    let render = use_force_update();
    use_memo((), |()| pictures::on_change(move || render.force_update()));
}

pub fn look_up(name: &str) -> Lookup {
    site_catalogue()
        .address(name)
        .map_or_else(|| pictures::look_up(name), |address| Lookup::Found(address.into()))
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub name: String,
    pub description: String,
}

#[component]
pub fn StoredPicture(Props { name, description }: &Props) -> Html {
    use_stored_pictures();
    let is_stored = media_type(name).is_some();
    let alt =
        if description == name && is_stored { say("picture-undescribed", &[]) } else { description.clone() };
    let missing = |key, name: &str| {
        leaf("span", "missing-picture", say(key, &[("name", shortened(name, NAME_LENGTH_MAX).into())]))
    };
    match look_up(name) {
        Lookup::Found(src) => html! { <img class="picture" {src} {alt} /> },
        Lookup::Pending => nothing(),
        Lookup::Missing if is_stored => missing("picture-elsewhere", &alt),
        Lookup::Missing => missing("picture-missing", name),
    }
}
