//! The live region for screen readers, shared by all pages, presentation mode and embedded frames.
//!
//! It speaks only the new parts of `app::Announcement`, once per step. Anything that a step or a key reveals belongs in
//! that announcement, rather than in another live region.

use crate::app::Announcement;
use crate::ui::store::use_language;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct LiveRegionProps {
    pub heard: Vec<Announcement>,
}

/// Speaks the new parts of the announcement.
#[component]
pub fn LiveRegion(LiveRegionProps { heard }: &LiveRegionProps) -> Html {
    use_language();
    let said = use_mut_ref(|| (Vec::new(), String::new(), 0_u32));
    let (before, words, count) = &mut *said.borrow_mut();
    let news: Vec<&str> =
        heard.iter().filter(|piece| !before.contains(*piece)).map(|(_, words)| &**words).collect();
    // What is taken away leaves silence, so that nobody reads a question that is no more.
    if !news.is_empty() || heard.len() < before.len() {
        (*words, *count) = (news.join(" "), *count + 1);
    }
    before.clone_from(heard);
    // A new element each time: the same sentence again, about another step, would else not be said.
    html! {
        <p class="visually-hidden" role="status" aria-live="polite"><span key={*count}>{ &*words }</span></p>
    }
}
