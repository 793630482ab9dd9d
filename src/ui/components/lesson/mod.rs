//! The lesson panel: narration, the current question and the list of parts.

pub mod author;
pub mod narration;
pub mod quiz;
pub mod task;

use super::common::words::{button, lang_attr, leaf, localized, localized_attr};
use super::common::{drawing, prose};
use crate::ui::hooks::remote::print_lesson;
use crate::ui::platform::document::site_catalogue;
use crate::ui::platform::dom;
use crate::ui::store::{Dispatch, send, use_dispatch, use_language};
use app::article::lesson::illustration;
use app::{
    AppState, Author, DuelAnswer, Jump, LessonPage, Navigation, OptionOrder, Page, Playback, TaskView,
};
use author::author_bar;
use lesson::{Block, Figure, Item, Part};
use task::Standing;
use text::{Arg, Met, say};
use yew::prelude::*;

#[derive(Clone, Properties)]
pub struct LessonProps {
    /// The open lesson.
    pub page: LessonPage,
    pub heading: String,
    /// The editor's state, if this is a custom lesson.
    pub author: Option<Author>,
    /// The task at the current stop.
    pub task: Option<TaskView>,
    pub standing: Option<Standing>,
    pub order: OptionOrder,
}

impl PartialEq for LessonProps {
    /// The panel depends on the stop, the answers and the path, not on the whole history.
    fn eq(&self, other: &Self) -> bool {
        let a = &self.page;
        let b = &other.page;
        self.author == other.author
            && (self.task, &self.standing, self.order) == (other.task, &other.standing, other.order)
            && a.session.terms == b.session.terms
            && std::rc::Rc::ptr_eq(&a.played, &b.played)
            && (a.stop, a.is_told, a.follows_script(), &a.answers)
                == (b.stop, b.is_told, b.follows_script(), &b.answers)
    }
}

/// The lesson panel.
#[component]
pub fn LessonPanel(props: &LessonProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let page = &props.page;
    // New content may be out of view: below in a long part or on a phone, and above when a part begins.
    let is_start = page.stop == page.first_stop(page.at().part);
    let answered = (page.is_told, page.answers.len(), props.task);
    use_effect_with((page.at().part, page.visible().len(), answered, is_start), |(.., is_start)| {
        dom::reveal(if *is_start { ".lesson .eyebrow" } else { ".told > :last-child" });
        dom::reveal(".told > :last-child .explanation:last-child");
    });
    let lesson = &page.played.lesson;
    let at = [
        ("part", Arg::from((page.at().part + 1).to_string())),
        ("parts", Arg::from(lesson.parts.len().to_string())),
    ];
    let language = lang_attr(page.played.language);
    let by = lesson.deck.map_or_else(
        || page.played.title(site_catalogue()).to_owned(),
        |deck| say("lesson-by", &[("by", deck.by.into())]),
    );
    let met = Met::default();
    // Offer the duel in the parts that discuss it.
    let can_duel = page.part().scenes.iter().any(|scene| scene == "R-duel");
    let print = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| print_lesson(&dispatch))
    };
    html! {
        <section class="panel lesson" aria-label={localized_attr("region-lesson")}>
            <p class="eyebrow">{ by }{ " · " }{ say("lesson-place", &at) }</p>
            <h2 lang={language}>{ prose::title(&props.heading) }</h2>
            if let Some(author) = &props.author {
                { author_bar(&dispatch, author) }
            }
            if language.is_some() {
                { leaf("p", "quiet", localized("lesson-untranslated")) }
            }
            <div class="told" lang={language}>
                if page.at().part == 0 {
                    { prose::blocks(&lesson.intro, &met) }
                }
                // Keys preserve the items when others are added, so that an answer keeps the focus.
                for (index, item) in page.readable().iter().enumerate() {
                    <key={format!("{}-{index}", page.at().part)}>{ item_html(&dispatch, page, (index, item), (props.task, props.order), &met) }</>
                }
            </div>
            { for props.standing.clone().map(|standing| standing.render(&dispatch)) }
            if !page.follows_script() {
                { leaf("p", "aside-note", localized("lesson-off-path")) }
            }
            <p class="actions">
                <button type="button" class="line" onclick={send(&dispatch, Navigation::Explore)}>
                    { localized("command-explore") }<kbd aria-hidden="true">{ "E" }</kbd>
                </button>
                if can_duel {
                    { button("line", localized("keep-duelling"), send(&dispatch, Playback::Duel(DuelAnswer::KeepDuelling))) }
                }
                { button("line", localized("lesson-print"), print) }
            </p>
            { leaf("h3", "", localized("lesson-steps")) }
            <div lang={language}>{ parts(&dispatch, &lesson.parts, page.at().part) }</div>
        </section>
    }
}

fn item_html(
    dispatch: &Dispatch,
    page: &LessonPage,
    (index, item): (usize, &Item),
    (current, order): (Option<TaskView>, OptionOrder),
    met: &Met,
) -> Html {
    match item {
        Item::Prose(block) => prose::block(block, met),
        Item::Figure(figure) => figure_html(page, *figure).unwrap_or_default(),
        Item::Ask(question) => quiz::of_lesson(dispatch, page, (index, question), order, met),
        _ => {
            let view = current.filter(|view| view.item == index);
            item.task().map_or_default(|exercise| task::card(dispatch, page, exercise, view, met))
        }
    }
}

fn figure_html(page: &LessonPage, figure: Figure) -> Option<Html> {
    illustration(page, figure).as_ref().map(drawing::illustration)
}

/// Renders the list of parts.
fn parts(dispatch: &Dispatch, parts: &[Part], at: usize) -> Html {
    html! {
        <ol class="steps">
            for (index, part) in parts.iter().enumerate() {
                <li data-state={match index.cmp(&at) {
                    std::cmp::Ordering::Less => "done",
                    std::cmp::Ordering::Equal => "now",
                    std::cmp::Ordering::Greater => "next",
                }}>
                    <button type="button" aria-current={(index == at).then_some("step")}
                        onclick={send(dispatch, Jump::Part(index))}>{ prose::title(&part.title) }</button>
                </li>
            }
        </ol>
    }
}

/// Returns the narration of the current stop. Beside a cluster it has no pictures, because [`figure`] shows them.
pub fn text_of(state: &AppState) -> impl Iterator<Item = &Block> {
    state.narration().into_iter().filter(|block| !block.is_picture() || !state.shows_cluster())
}

/// Renders the figure or the pictures that the lesson has just shown. They replace a view until the next step.
pub fn figure(state: &AppState) -> Option<Html> {
    let Page::Lesson(page) = &state.page else { return None };
    let news = page.readable().iter().enumerate().filter_map(|(index, item)| match item {
        Item::Prose(block) if page.is_news(index) => Some(block),
        _ => None,
    });
    let intro = page.played.lesson.intro.iter().filter(|_| page.stop == 0);
    let pictures = intro.chain(news).filter(|block| block.is_picture());
    let content: Vec<Html> = new_figure(page)
        .into_iter()
        .chain(pictures.map(|picture| prose::block(picture, &Met::all())))
        .collect();
    (page.is_on_path() && !content.is_empty())
        .then(|| html! { <div class="presentation-figure">{ for content }</div> })
}

/// Renders the `figure` block that the lesson has just shown.
pub fn new_figure(page: &LessonPage) -> Option<Html> {
    page.visible().iter().enumerate().find_map(|(index, item)| match item {
        Item::Figure(figure) if page.is_news(index) => figure_html(page, *figure),
        _ => None,
    })
}
