//! A lesson as an article: a note on the screen, or any lesson on paper.

use crate::ui::components::common::prose;
use crate::ui::components::lesson::author::author_bar;
use crate::ui::platform::document::site_catalogue;
use crate::ui::platform::{dom, url, window};
use crate::ui::store::{StateProps, use_dispatch};
use app::article::lesson::Article;
use app::{LessonPage, Route};
use gloo_events::EventListener;
use lesson::share::{OWN, heading_of};
use std::rc::Rc;
use text::current_language;
use yew::prelude::*;

#[component]
pub fn NotePage(StateProps { state }: &StateProps) -> Html {
    let dispatch = use_dispatch();
    let page = state.page.lesson().expect("a note is open");
    let identity = Rc::as_ptr(&page.played);
    let content = use_memo((identity, current_language()), |_| render(page, false));
    let stop = page.stop;
    use_effect_with(identity, move |_| {
        scroll_to(stop);
        dom::report_initial_scroll();
        let listener = EventListener::new(&window(), "hashchange", |_| follow_address());
        move || {
            drop(listener);
            window().scroll_to_with_x_and_y(0.0, 0.0);
        }
    });
    // A link to the current address causes no `hashchange`.
    let onclick = |event: MouseEvent| {
        if dom::is_within(&event, &format!("a[href={:?}]", url::hash())) {
            follow_address();
        }
    };
    html! {
        <main class="reading" {onclick}>
            if page.played.lesson.slug == OWN { { author_bar(&dispatch, &state.author) } }
            { Html::clone(&content) }
        </main>
    }
}

fn follow_address() {
    if let Ok(Route::Lesson { stop, .. }) = url::hash().parse::<Route>() {
        scroll_to(stop);
    }
}

/// Scrolls to the heading that the address names, or else to the part at a stop.
fn scroll_to(stop: usize) {
    let heading = heading_of(&url::hash()).and_then(|anchor| dom::find(&format!(".article [id={anchor:?}]")));
    match heading.or_else(|| dom::find(&format!(".article [data-stop='{stop}']")).filter(|_| stop > 0)) {
        Some(target) => target.scroll_into_view(),
        None => window().scroll_to_with_x_and_y(0.0, 0.0),
    }
}

/// Renders the printable lesson. Only the questions that the reader has answered show their answers.
pub fn printable_lesson(page: &LessonPage) -> Html {
    html! { <div class="paper">{ render(page, true) }</div> }
}

fn render(page: &LessonPage, shows_every_step: bool) -> Html {
    prose::node(Article { page, catalogue: site_catalogue(), shows_every_step }.render().into(), None)
}
