//! The live region for screen readers, shared by all pages, presentation mode and embedded frames.
//!
//! It announces only the new parts of `app::Announcement`, once per step. Anything that a step or a key reveals belongs
//! in that announcement, rather than in another live region.

use crate::ui::store::use_language;
use app::Announcement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct LiveRegionProps {
    pub announcements: Vec<Announcement>,
}

/// Announces the parts that are new since the last render.
#[component]
pub fn LiveRegion(LiveRegionProps { announcements }: &LiveRegionProps) -> Html {
    use_language();
    let last = use_mut_ref(|| (Vec::new(), String::new(), 0_u32));
    let (before, text, count) = &mut *last.borrow_mut();
    let added: Vec<&str> =
        announcements.iter().filter(|piece| !before.contains(*piece)).map(|(_, text)| &**text).collect();
    // Clear the text when a part is removed, so that a closed question is not read.
    if !added.is_empty() || announcements.len() < before.len() {
        (*text, *count) = (added.join(" "), *count + 1);
    }
    before.clone_from(announcements);
    // Use a new element each time. Otherwise the same sentence about a different step would not be announced.
    html! {
        <p class="visually-hidden" role="status" aria-live="polite"><span key={*count}>{ &*text }</span></p>
    }
}
