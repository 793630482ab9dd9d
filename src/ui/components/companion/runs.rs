//! The runs panel: branches and their actions, named moments, and the comparison of two runs.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{flag, leaf, localized, localized_attr};
use crate::ui::store::{Dispatch, send, use_dispatch, use_language};
use app::{Playback, Request, RunsAction, Session};
use protocol::saturating_u32;
use scene::{RunRow, SideBySide};
use sim::{MomentId, NAME_LENGTH_MAX};
use std::rc::Rc;
use text::say;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Renders the Runs region.
pub fn runs_panel(dispatch: &Dispatch, session: &Session) -> Html {
    let runs = scene::runs(&session.history, session.terms);
    let cursor = runs.cursor;
    let here = say("runs-name-here", &[]);
    let pair = session.compared().map(|(a, b)| scene::side_by_side(&session.history, session.terms, a, b));
    html! {
        <section class="block runs" aria-label={localized_attr("region-runs")}>
            { leaf("h3", "", localized("region-runs")) }
            <NameField moment={cursor} name={runs.cursor_name.clone()} label={here.clone()} hint={here.clone()} />
            <ul>
                { for runs.rows.iter().map(|row| item(dispatch, row, session.chosen_runs.contains(&row.leaf))) }
            </ul>
            if runs.hidden > 0 {
                { leaf("p", "quiet", say("runs-hidden", &[("count", saturating_u32(runs.hidden).into())])) }
            }
            if session.chosen_runs.len() == 1 {
                { leaf("p", "quiet", localized("runs-second")) }
            }
            { for pair.as_ref().map(side_by_side) }
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct NameFieldProps {
    pub moment: MomentId,
    pub name: AttrValue,
    pub label: AttrValue,
    pub hint: AttrValue,
}

/// A field for a moment's name. Its moment can change while the user types, because the page shows a step only once its
/// messages have arrived. The field therefore remembers the text, and the moment at which typing began.
#[component]
pub fn NameField(props: &NameFieldProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let NameFieldProps { moment, name, label, hint } = props.clone();
    let draft = use_mut_ref(|| None::<(MomentId, String)>);
    let value = draft.borrow().as_ref().map_or(name, |(_, text)| text.clone().into());
    let onfocus = send(&dispatch, Playback::Pause);
    let oninput = {
        let draft = Rc::clone(&draft);
        move |event: InputEvent| {
            let named = draft.take().map_or(moment, |(named, _)| named);
            draft.replace(Some((named, event.target_unchecked_into::<HtmlInputElement>().value())));
        }
    };
    let save = Callback::from(move |input: HtmlInputElement| {
        let Some((named, text)) = draft.take() else { return };
        // Surrounding whitespace is not part of the name.
        input.set_value(if named == moment { text.trim() } else { "" });
        dispatch.dispatch(Request::Runs(RunsAction::Name(named, text.trim().to_owned())));
    });
    let onchange = save.reform(|event: Event| event.target_unchecked_into());
    // A browser sends no change event for a text that a render has written again.
    let onblur = save.reform(|event: FocusEvent| event.target_unchecked_into());
    html! {
        <input type="text" class="run-name" maxlength={NAME_LENGTH_MAX.to_string()} {value} {onfocus} {oninput} {onchange} {onblur}
            aria-label={label} placeholder={hint} autocomplete="off" />
    }
}

fn item(dispatch: &Dispatch, row: &RunRow, is_chosen: bool) -> Html {
    let label = |key| say(key, &[("words", row.words.as_str().into())]);
    let button = |key, name, action, pressed: Option<bool>| {
        html! {
            <button type="button" class="icon" aria-label={label(key)} title={label(key)} aria-pressed={pressed.map(|is_pressed| is_pressed.to_string())}
                onclick={send(dispatch, Request::Runs(action))}>{ icon(name) }</button>
        }
    };
    let hint = say("runs-unnamed", &[]);
    html! {
        <li class="run" data-here={flag(row.is_here)} data-on-line={flag(row.is_on_line)} style={format!("--level:{}", row.level.min(6))} key={row.head.0}>
            <button type="button" class="run-go" aria-label={format!("{} ({})", label("runs-go"), row.extent)} onclick={send(dispatch, Playback::Travel(row.leaf))}>
                { &row.words }
            </button>
            <span class="run-tools">
                { button("runs-compare", "compare", RunsAction::Compare(row.leaf), Some(is_chosen)) }
                if row.can_delete {
                    { button("runs-delete", "close", RunsAction::Delete(row.head), None) }
                }
            </span>
            <span class="quiet run-end" data-broken={flag(row.is_broken)}>
                { &row.extent }
                for slot in &row.chosen {
                    <span class="value" data-value={slot.to_string()} aria-hidden="true"></span>
                }
                { " " }{ &row.ending }
                if row.is_here {
                    { leaf("b", "", localized("runs-here")) }
                }
            </span>
            <NameField moment={row.head} name={row.name.clone()} label={label("runs-name-of")} {hint} />
            for named in &row.named {
                <button type="button" class="small run-flag" onclick={send(dispatch, Playback::Travel(named.moment))}>
                    { icon("flag") }{ scene::flag_words(&named.name, named.step) }
                </button>
            }
        </li>
    }
}

/// Renders two runs side by side, step by step. Their common prefix is summarized rather than listed.
fn side_by_side(pair: &SideBySide) -> Html {
    html! {
        <table class="pair">
            <caption>{ localized("runs-side-by-side") }{ ": " }{ &pair.common }</caption>
            <thead><tr>
                <th scope="col">{ localized("runs-step") }</th>
                for title in &pair.titles {
                    <th scope="col">{ title }</th>
                }
            </tr></thead>
            <tbody>
                for row in &pair.rows {
                    <tr data-first={flag(row.is_first)}>
                        <th scope="row">{ row.step }
                            if row.is_first {
                                <span class="visually-hidden">{ " " }{ localized("runs-first-difference") }</span>
                            }
                        </th>
                        for side in &row.sides {
                            { leaf("td", "", side.as_ref().map_or("–", |(_, text)| text)) }
                        }
                    </tr>
                }
            </tbody>
            <tfoot><tr><td colspan="3">
                { &pair.agreement }
                if pair.hidden > 0 {
                    { " " }{ say("runs-pairs-hidden", &[("count", saturating_u32(pair.hidden).into())]) }
                }
            </td></tr></tfoot>
        </table>
    }
}
