//! The share dialog: a link with its QR code, run files, pictures and traces.

use super::downloads::DownloadNotice;
use super::problem::problem_html;
use crate::ui::components::common::dialog::{modal_dialog, use_modal};
use crate::ui::components::common::qr::qr_html;
use crate::ui::components::common::words::{button, flag, leaf, localized, localized_attr};
use crate::ui::platform::dropped::listed;
use crate::ui::platform::opening::{PictureUse, open_files};
use crate::ui::platform::{dom, system};
use crate::ui::store::{Dispatch, send, use_dispatch, use_language};
use app::lecture::{LectureAction, LectureDialog};
use app::{AuthorAction, ExportFormat, Problem, Request, Session, ToolsAction, Transfer};
use lesson::share::{LinkTooLong, Qr};
use scene::causes::Why;
use scene::picture::{Form, Motif, Theme, Wanted};
use scene::{GridKind, Stretch};
use std::rc::Rc;
use text::say;
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

#[derive(Properties)]
pub struct ShareProps {
    /// The run to share.
    pub session: Rc<Session>,
    /// The run's title.
    pub title: String,
    /// The full URL of the current branch, or an error if it is too long.
    pub link: Result<String, LinkTooLong>,
    /// The link's QR code, once it is ready.
    pub code: Option<Rc<Qr>>,
    /// A status message for the export in progress.
    pub preparing: Option<String>,
    /// The current error, if any.
    pub problem: Option<Problem>,
    pub can_add_to_lecture: bool,
    /// The question that a picture can answer.
    pub why: Option<Why>,
    /// Whether the diagram behind the dialog shows that answer.
    pub shows_answer: bool,
}

impl PartialEq for ShareProps {
    /// The run does not change while the dialog is open.
    fn eq(&self, other: &Self) -> bool {
        self.title == other.title
            && self.session.history.cursor() == other.session.history.cursor()
            && self.link == other.link
            && self.code == other.code
            && self.preparing == other.preparing
            && self.problem == other.problem
    }
}

/// The picture options selected in the dialog.
#[derive(Clone, Copy, PartialEq)]
struct Choice {
    picture: Picture,
    form: usize,
    theme: Theme,
    from: usize,
    to: usize,
}

#[derive(Clone, Copy, PartialEq)]
enum Picture {
    Stage,
    Diagram,
    Grid,
    Explanation(Why),
}

/// The key of the PNG format, which the page renders from the SVG.
const PNG: &str = "png";

/// The picture formats, as pairs of a key and the form that is exported.
const FORMS: [(&str, Form); 5] = [
    ("svg", Form::Svg),
    (PNG, Form::Svg),
    ("tikz", Form::Tikz),
    ("tikz-document", Form::TikzDocument),
    ("mermaid", Form::Mermaid),
];

/// The share dialog.
#[component]
pub fn ShareDialog(props: &ShareProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let dialog = use_modal();
    let status = use_state(String::new);
    let is_large = use_state(|| false);
    let session = &props.session;
    let position = session.history.position();
    let last = session.history.line().len() - 1;
    let picture = props.why.filter(|_| props.shows_answer).map_or(Picture::Diagram, Picture::Explanation);
    let choice = use_state(|| Choice { picture, form: 0, theme: Theme::Light, from: 0, to: last });
    use_effect_with(props.link.clone(), {
        let dispatch = dispatch.clone();
        move |link: &Result<String, LinkTooLong>| {
            if let Ok(link) = link {
                dispatch.dispatch(Request::Tools(ToolsAction::Code(Rc::from(&**link))));
            }
        }
    });
    let title: Rc<str> = Rc::from(&*props.title);
    let export =
        |format: ExportFormat| send(&dispatch, Request::Tools(ToolsAction::Take(format, Rc::clone(&title))));
    let export_button = |key: &str, format: ExportFormat| button("line", localized(key), export(format));
    let download = |picture, format| match picture {
        Picture::Grid => button(
            "line",
            localized("share-download"),
            send(&dispatch, Transfer::ExportGrid(format, Rc::clone(&title))),
        ),
        Picture::Explanation(why) => button(
            "line",
            localized("share-download"),
            send(&dispatch, Transfer::ExportExplanation(format, Rc::clone(&title), why)),
        ),
        _ => export_button("share-download", format),
    };
    let body = html! {
        <div class="share-body" tabindex="0" data-large={flag(*is_large)}>
            <section aria-label={localized_attr("share-link")}>
                { leaf("h3", "", localized("share-link")) }
                {
                    match &props.link {
                        Ok(link) => link_html(link, props.code.as_deref(), props.problem.is_none(), &status, &is_large),
                        Err(error) => leaf("p", "quiet", error.words()),
                    }
                }
                <p role="status" class="quiet">{ &*status }</p>
            </section>
            <section aria-label={localized_attr("share-file")}>
                { leaf("h3", "", localized("share-file")) }
                { leaf("p", "quiet", localized("share-file-hint")) }
                <p class="actions">
                    { export_button("share-save", ExportFormat::Run) }
                    if props.session.history.world().setup().script().is_none() {
                        { button("line", localized("share-record"), send(&dispatch, Request::Author(AuthorAction::Record(Rc::clone(&title))))) }
                    }
                    if props.can_add_to_lecture {
                        { button("line", localized("lecture-add"), send(&dispatch, LectureAction::Toggle(LectureDialog::Add))) }
                    }
                    <label class="button line">{ localized("share-open") }
                        <input type="file" class="visually-hidden" accept=".json,.itf,.md,.rhai,application/json,text/markdown" onchange={open_file(dispatch.clone())} />
                    </label>
                </p>
                { leaf("h3", "", localized("share-picture")) }
                { leaf("p", "quiet", localized("share-picture-hint")) }
                { picture_form(&choice, position, last, GridKind::of(session.history.world().setup()), props.why, download) }
                { leaf("h3", "", localized("share-trace")) }
                <p class="actions">
                    { export_button("share-itf", ExportFormat::Itf) }
                    { export_button("share-shiviz", ExportFormat::ShiViz) }
                    { export_button("share-events", ExportFormat::Events) }
                </p>
                <p role="status" class="quiet preparing">{ props.preparing.as_deref().unwrap_or_default() }</p>
                <div role="alert" class="problem">{ props.problem.as_ref().map(|problem| problem_html(&dispatch, problem)) }</div>
                <DownloadNotice />
            </section>
        </div>
    };
    modal_dialog(&dispatch, &dialog, "share", &say("share-title", &[]), body)
}

/// Opens the files that are chosen in a file input.
pub fn open_file(dispatch: Dispatch) -> Callback<Event> {
    Callback::from(move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        open_files(listed(input.files()), PictureUse::Slide, &dispatch);
        // Reset the input, so that the same file can be chosen again.
        input.set_value("");
    })
}

/// Renders a link with the ways to pass it on. `status` says whether it has been copied.
pub fn link_field(link: &str, status: &UseStateHandle<String>) -> Html {
    let copy = {
        let link = link.to_owned();
        let status = status.clone();
        Callback::from(move |_: MouseEvent| {
            // Selecting the field shows what is copied, and lets the user copy it manually if the browser refuses.
            dom::select_field("#share-link");
            let status = status.clone();
            system::copy(&link, move |is_done| {
                status.set(say(if is_done { "share-copied" } else { "share-copy-by-hand" }, &[]));
            });
        })
    };
    let share_link = {
        let link = link.to_owned();
        Callback::from(move |_: MouseEvent| system::share_link(&link))
    };
    let fragment = &link[link.find('#').unwrap_or(0)..];
    html! {
        <>
            if link.starts_with("file:") {
                { leaf("p", "quiet", localized("share-link-file")) }
            }
            <p class="actions">
                <input id="share-link" type="text" readonly={true} value={link.to_owned()} aria-label={localized_attr("share-link-field")} />
                { button("solid", localized("share-copy"), copy) }
                if system::can_share() {
                    { button("line", localized("share-system"), share_link) }
                }
            </p>
            <p><a href={["?present", fragment].concat()} target="_blank" rel="noopener">{ localized("share-present") }</a></p>
        </>
    }
}

fn link_html(
    link: &str,
    code: Option<&Qr>,
    is_expected: bool,
    status: &UseStateHandle<String>,
    is_large: &UseStateHandle<bool>,
) -> Html {
    let size = {
        let is_large = is_large.clone();
        Callback::from(move |_: MouseEvent| is_large.set(!*is_large))
    };
    let is_own_lecture = link.contains("#/lecture/own.");
    html! {
        <>
            { leaf("p", "quiet", localized(if is_own_lecture { "lecture-students-link-hint" } else { "share-link-hint" })) }
            { link_field(link, status) }
            if code.is_none() && is_expected {
                <div class="qr qr-waiting"></div>
            }
            if let Some(qr) = code {
                { qr_html(qr) }
                if qr.size > Qr::COARSE_MAX {
                    { leaf("p", "quiet", localized("share-qr-fine")) }
                }
                <button type="button" class="line small" aria-pressed={flag(**is_large)} onclick={size}>
                    { say(if **is_large { "share-qr-small" } else { "share-qr-large" }, &[]) }
                </button>
            }
        </>
    }
}

/// A selector of the picture form: its label key, options, selected index and setter.
type Options<'a> = (&'a str, &'a [(&'a str, String)], usize, Rc<dyn Fn(&mut Choice, usize)>);

fn picture_form(
    choice: &UseStateHandle<Choice>,
    position: usize,
    last: usize,
    grid: Option<GridKind>,
    why: Option<Why>,
    download: impl Fn(Picture, ExportFormat) -> Html,
) -> Html {
    let chosen = **choice;
    let (key, form) = FORMS[chosen.form];
    // A sequence diagram cannot show a single moment.
    let picture = if form == Form::Mermaid { Picture::Diagram } else { chosen.picture };
    let is_stage = picture != Picture::Diagram;
    let motif = if is_stage {
        Motif::Stage(position)
    } else {
        Motif::Diagram(Stretch { from: chosen.from.min(chosen.to), to: chosen.to })
    };
    let wanted = Wanted { motif, form, theme: chosen.theme };
    let format = if key == PNG { ExportFormat::Png(wanted) } else { ExportFormat::Picture(wanted) };
    let mut motifs = vec![
        (Picture::Stage, say("share-motif-stage", &[])),
        (Picture::Diagram, say("share-motif-diagram", &[])),
    ];
    motifs.extend(grid.map(|kind| (Picture::Grid, kind.title())));
    motifs.extend(why.map(|why| (Picture::Explanation(why), say("share-motif-why", &[]))));
    let (pictures, motifs): (Vec<Picture>, Vec<_>) =
        motifs.into_iter().map(|(picture, label)| (picture, ("", label))).unzip();
    let shown = pictures.iter().position(|&other| other == picture).unwrap_or(0);
    let forms = FORMS.map(|(key, _)| (key, say(&format!("share-form-{key}"), &[])));
    let themes = [("light", say("theme-light", &[])), ("dark", say("theme-dark", &[]))];
    let selects: [Options<'_>; 3] = [
        ("share-motif", &motifs, shown, Rc::new(move |choice, at| choice.picture = pictures[at])),
        ("share-form", &forms, chosen.form, Rc::new(|choice, at| choice.form = at)),
        (
            "share-theme",
            &themes,
            usize::from(chosen.theme == Theme::Dark),
            Rc::new(|choice, at| {
                choice.theme = if at == 1 { Theme::Dark } else { Theme::Light };
            }),
        ),
    ];
    html! {
        <div class="picture-form">
            { for selects.into_iter().map(|options| select_html(choice, options)) }
            if !is_stage {
                { step_field(choice, "share-from", chosen.from, last, |choice, at| choice.from = at) }
                { step_field(choice, "share-to", chosen.to, last, |choice, at| choice.to = at) }
            }
            { download(picture, format) }
        </div>
    }
}

fn select_html(choice: &UseStateHandle<Choice>, (key, options, at, set): Options<'_>) -> Html {
    let choice = choice.clone();
    let onchange = Callback::from(move |event: Event| {
        let select = event.target().and_then(|target| target.dyn_into::<HtmlSelectElement>().ok());
        let Some(index) = select.and_then(|select| usize::try_from(select.selected_index()).ok()) else {
            return;
        };
        let mut next = *choice;
        set(&mut next, index);
        choice.set(next);
    });
    html! {
        <label class="field">{ leaf("span", "", say(key, &[])) }
            <select {onchange}>
                for (index, (_, label)) in options.iter().enumerate() {
                    <option selected={index == at}>{ label }</option>
                }
            </select>
        </label>
    }
}

fn step_field(
    choice: &UseStateHandle<Choice>,
    key: &str,
    at: usize,
    last: usize,
    set: fn(&mut Choice, usize),
) -> Html {
    let choice = choice.clone();
    // Update on every key, because a worker response may render the dialog again at any time.
    let oninput = Callback::from(move |event: InputEvent| {
        let input: HtmlInputElement = event.target_unchecked_into();
        if let Ok(typed) = input.value().trim().parse::<usize>() {
            let mut next = *choice;
            set(&mut next, typed.min(last));
            choice.set(next);
        }
    });
    html! {
        <label class="field">{ leaf("span", "", say(key, &[])) }
            <input type="number" min="0" max={last.to_string()} value={at.to_string()} {oninput} />
        </label>
    }
}
