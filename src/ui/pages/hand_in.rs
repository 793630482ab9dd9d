//! The page that sums up a student's work and writes the hand-in file.

use super::learn::{self, Record, score_text};
use crate::ui::components::common::words::{lang_attr, leaf, localized};
use crate::ui::components::lesson::task::review_button;
use crate::ui::hooks::saving::catch_up;
use crate::ui::platform::document::site_catalogue;
use crate::ui::store::{StateProps, use_dispatch, use_language};
use app::homework::Student;
use app::{CourseAction, Route, Score, Scores, Section};
use lesson::Entry;
use protocol::saturating_u32;
use text::say;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[component]
pub fn HandInPage(StateProps { state }: &StateProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    use_effect_with(dispatch.clone(), catch_up);
    let download = dispatch.clone();
    let on_submit = Callback::from(move |()| {
        catch_up(&download);
        download.dispatch(CourseAction::Download(js_sys::Date::new_0().to_iso_string().into()));
    });
    let catalogue = site_catalogue();
    let record = Record::of(state);
    let lessons: Vec<(Entry, Score)> = catalogue
        .homework()
        .map(|entry| (entry, record.scores.in_lesson(entry.slug, entry.graded_count())))
        .filter(|(_, score)| score.total > 0)
        .collect();
    let total: Score = lessons.iter().map(|(_, score)| *score).sum();
    html! {
        <div class="hand-in">
            <p class="lead">{ localized("hand-in-lead") }</p>
            { unrecorded(record.scores, &lessons) }
            <StudentForm student={record.scores.student().clone()} label="hand-in-download" {on_submit} />
            if record.scores.best_test().is_some() && learn::test_score(record.scores).is_none() {
                <div class="hand-in-warning" role="alert"><p>{ localized("hand-in-other-test") }</p></div>
            }
            <h2>{ localized("hand-in-contents") }</h2>
            <table class="plain-table">
                <tbody>
                    if total.total > 0 {
                        <tr><th scope="row">{ localized("hand-in-lessons") }</th><td>{ score_text("learn-points", total) }</td></tr>
                    }
                    if learn::has_test() {
                        <tr>
                            <th scope="row"><a href={Section::Test(record.scores.next_test()).address()}>{ localized("test-title") }</a></th>
                            <td>{ learn::test_score(record.scores).map_or_else(|| say("hand-in-no-test", &[]), |points| score_text("learn-points", points)) }</td>
                        </tr>
                    }
                </tbody>
            </table>
            { unfinished(&lessons) }
            { leaf("h2", "", localized("lab-title")) }
            { learn::lab_stages(record.lab) }
            <p class="starts">{ review_button(&dispatch, total) }{ back(&state.context().course_section()) }</p>
        </div>
    }
}

pub fn back(course: &Section) -> Html {
    html! { <a class="button line" href={course.address()}>{ localized("learn-back") }</a> }
}

fn lesson_link(entry: &Entry) -> Html {
    let href = Route::Lesson { slug: entry.slug.to_owned(), stop: 0 }.to_string();
    html! { <a {href} lang={lang_attr(entry.language)}>{ entry.title }</a> }
}

fn unfinished(lessons: &[(Entry, Score)]) -> Html {
    let open: Vec<_> = lessons.iter().filter(|(_, score)| !score.is_complete()).collect();
    html! {
        if !open.is_empty() {
            <details>
                <summary>{ say("hand-in-unfinished", &[("count", saturating_u32(open.len()).into())]) }</summary>
                <ul>
                    for (entry, score) in open {
                        <li>{ lesson_link(entry) }{ " " }{ leaf("span", "quiet", score_text("learn-points", *score)) }</li>
                    }
                </ul>
            </details>
        }
    }
}

/// Renders the warning about results that would not count, because an earlier release stored them without their answers.
fn unrecorded(scores: &Scores, lessons: &[(Entry, Score)]) -> Html {
    let affected: Vec<_> =
        lessons.iter().filter(|(entry, _)| scores.passes_without_answer(entry.slug) > 0).collect();
    html! {
        if !affected.is_empty() {
            <div class="hand-in-warning">
                <p>{ localized("hand-in-unrecorded") }</p>
                <ul>for (entry, _) in affected { { leaf("li", "", lesson_link(entry)) } }</ul>
            </div>
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct StudentProps {
    pub student: Student,
    /// The key of the button's label.
    pub label: &'static str,
    #[prop_or_default]
    pub on_submit: Callback<()>,
}

/// The fields for the student's name and number. They are stored when the form is submitted.
#[component]
pub fn StudentForm(StudentProps { student, label, on_submit }: &StudentProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let name = use_node_ref();
    let number = use_node_ref();
    use_effect_with((student.clone(), name.clone(), number.clone()), |(student, name, number)| {
        for (field, value) in [(name, &student.name), (number, &student.number)] {
            if let Some(input) = field.cast::<HtmlInputElement>() {
                input.set_value(value);
            }
        }
    });
    let onsubmit = {
        let fields = [name.clone(), number.clone()];
        let on_submit = on_submit.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            let [name, number] =
                fields.each_ref().map(|field| field.cast().as_ref().map_or_default(HtmlInputElement::value));
            dispatch.dispatch(CourseAction::Identify(Student::new(&name, &number)));
            on_submit.emit(());
        }
    };
    let field = |key, node: NodeRef, autocomplete: &'static str| {
        html! {
            <label>
                { localized(key) }
                <input type="text" ref={node} required=true pattern=r".*[\p{L}\p{N}].*" maxlength={Student::LENGTH_MAX.to_string()}
                    {autocomplete} spellcheck="false" />
            </label>
        }
    };
    html! {
        <form class="student" {onsubmit}>
            { field("hand-in-name", name, "name") }
            { field("hand-in-number", number, "off") }
            <button type="submit" class="solid">{ localized(label) }</button>
        </form>
    }
}
