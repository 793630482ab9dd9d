//! A thousand timed runs: their curves, their figures, and the settings to compare.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::timing::TimingForm;
use crate::ui::components::common::words::{button, flag, icon_button, localized, localized_attr};
use crate::ui::hooks::size::use_size;
use crate::ui::store::{Dispatch, send, slot_attribute, use_dispatch, use_language};
use app::{MeasurementAction, MeasurementPage, Measuring, PresentationAction, PresentationState, ViewChange};
use scene::measurement::{Chart, ChartPoint, Figure, Row, conditions, question, remarks, rows, time_text};
use scene::picture::inline::InlineSvg;
use scene::picture::number as px;
use scene::{Point, Size};
use sim::{Distribution, Measurement};
use std::rc::Rc;
use text::say;
use web_sys::Element;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct MeasurementProps {
    pub page: MeasurementPage,
    pub measuring: Measuring,
    pub size: Size,
    pub presentation: PresentationState,
    /// The item's title and the slide's number.
    pub in_lecture: Option<(String, String)>,
}

#[component]
pub fn MeasurementView(props: &MeasurementProps) -> Html {
    let MeasurementProps { page, measuring, presentation, in_lecture, .. } = props;
    use_language();
    let dispatch = &use_dispatch();

    let measurement = &page.measurement;
    let rows = rows(measurement, measuring.results(page));
    let title = in_lecture.as_ref().map_or_else(|| question(measurement), |(title, _)| title.clone());
    html! {
        <main class="measurement">
            <header>
                <h1>{ title }</h1>
                if let Some((_, counter)) = in_lecture { <span class="presentation-place">{ counter }</span> }
                if presentation.is_on {
                    { icon_button(localized_attr("command-present"), icon("close"), false, send(dispatch, PresentationAction::Present)) }
                }
            </header>
            <Curves ..props.clone() />
            { settings(dispatch, measuring, page, &rows) }
            <div class="measurement-figures" tabindex="0" role="group" aria-label={localized_attr("measure-table")}>
                { table(dispatch, &rows) }
                <p class="quiet">{ [vec![conditions(measurement)], remarks(measurement, measuring.results(page))].concat().join(" ") }</p>
            </div>
            if presentation.is_blank { { super::presentation::blank_screen(dispatch) } }
        </main>
    }
}

/// The chart. The pointer finds the nearest run, and a click plays it.
#[component]
fn Curves(props: &MeasurementProps) -> Html {
    let MeasurementProps { page, measuring, size, .. } = props;
    use_language();
    let dispatch = use_dispatch();
    let frame = use_size(|size| ViewChange::Resize(size).into());
    let pointer = use_state_eq(|| None::<Point>);

    let chart = Chart::new(&page.measurement, measuring.results(page), *size);
    let locate = {
        let frame = frame.clone();
        move |event: &MouseEvent| Some(position(&frame.cast::<Element>()?, event))
    };
    let onclick = {
        let MeasurementProps { page, measuring, size, .. } = props.clone();
        let locate = locate.clone();
        Callback::from(move |event: MouseEvent| {
            let chart = Chart::new(&page.measurement, measuring.results(&page), size);
            if let Some(ChartPoint { timing, sample, .. }) = locate(&event).and_then(|at| chart.nearest(at)) {
                dispatch.dispatch(MeasurementAction::Watch { timing, seed: sample.seed });
            }
        })
    };
    let setter = pointer.setter();
    let onmousemove = Callback::from(move |event: MouseEvent| setter.set(locate(&event)));
    let setter = pointer.setter();
    let onmouseleave = Callback::from(move |_| setter.set(None));
    html! {
        <div class="curves" ref={frame} data-run={flag(!measuring.results(page).is_empty())} {onclick} {onmousemove} {onmouseleave}>
            <div>{ Html::from_html_unchecked(InlineSvg::chart(&chart).markup().to_owned().into()) }</div>
            if let Some(ChartPoint { timing, sample, at }) = pointer.and_then(|at| chart.nearest(at)) {
                <div class="curve-point" aria-hidden="true" data-owner={slot_attribute(timing)} data-right={flag(at.x > size.width / 2.0)}
                    style={format!("left:{}px;top:{}px", px(at.x), px(at.y))}>
                    <span>{ say("measure-watch", &[("time", time_text(sample).into())]) }</span>
                </div>
            }
        </div>
    }
}

/// Returns the pointer's position within an element, which the style sheets may have magnified.
#[expect(clippy::cast_possible_truncation, reason = "screen coordinates are small")]
fn position(element: &Element, event: &MouseEvent) -> Point {
    let place = element.get_bounding_client_rect();
    let scale = f64::from(element.client_width()) / place.width();
    Point {
        x: ((f64::from(event.client_x()) - place.left()) * scale) as f32,
        y: ((f64::from(event.client_y()) - place.top()) * scale) as f32,
    }
}

fn table(dispatch: &Dispatch, rows: &[Row]) -> Html {
    let watch = |timing: usize, figure: &Figure| match figure.seed {
        Some(seed) => {
            let name = say("measure-watch", &[("time", figure.text.as_str().into())]);
            html! {
                <td><button type="button" class="watch" aria-label={name.clone()} title={name}
                    onclick={send(dispatch, MeasurementAction::Watch { timing, seed })}>{ &figure.text }</button></td>
            }
        }
        None => html! { <td>{ &figure.text }</td> },
    };
    html! {
        <table>
            <thead><tr>for title in Row::titles() { <th scope="col">{ title }</th> }</tr></thead>
            <tbody>
                for (index, row) in rows.iter().enumerate() {
                    <tr>
                        <th scope="row" data-owner={slot_attribute(index)}>{ &row.label }</th>
                        { for [&row.median, &row.percentile_99, &row.slowest].map(|figure| watch(index, figure)) }
                        for cell in [&row.mean, &row.unfinished, &row.messages] { <td>{ cell }</td> }
                    </tr>
                }
            </tbody>
        </table>
    }
}

fn settings(dispatch: &Dispatch, measuring: &Measuring, page: &MeasurementPage, rows: &[Row]) -> Html {
    let measurement = &*page.measurement;
    let selected = measuring.selected(page);
    let tab = |(index, row): (usize, &Row)| {
        let name = format!("{}: {}", index + 1, row.label);
        html! {
            <button type="button" class="line small" data-owner={slot_attribute(index)} aria-pressed={flag(index == selected)}
                aria-label={name.clone()} title={name} onclick={send(dispatch, MeasurementAction::Select(index))}>{ index + 1 }</button>
        }
    };
    let on_change = {
        let dispatch = dispatch.clone();
        Callback::from(move |timing| dispatch.dispatch(MeasurementAction::Set(Rc::new(timing))))
    };
    let is_running = measuring.request().is_some();
    let (label, action) = if is_running {
        ("measure-cancel", MeasurementAction::Cancel)
    } else {
        ("measure-run", MeasurementAction::Run)
    };
    let runs = measuring.results(page).first().map_or(0, Distribution::runs);
    let status = match runs {
        _ if is_running => say("measure-running", &[]),
        0 => String::new(),
        Measurement::RUNS => say("measure-done", &[]),
        _ => say("measure-cancelled", &[("count", runs.into())]),
    };
    html! {
        <section class="measurement-settings" aria-label={localized_attr("clock-panel")}>
            <p class="timing-tabs" role="group" aria-label={localized_attr("measure-settings")}>
                { for rows.iter().enumerate().map(tab) }
                { icon_button(localized_attr("measure-add"), "+".into(), rows.len() == Measurement::TIMINGS_MAX, send(dispatch, MeasurementAction::Add)) }
                { icon_button(localized_attr("measure-remove"), "−".into(), rows.len() == 1, send(dispatch, MeasurementAction::Remove)) }
            </p>
            <TimingForm setup={Rc::clone(measurement.setup())} timing={Rc::new(measurement.timings[selected].clone())} {on_change} />
            <p class="actions">
                { button("solid", localized(label), send(dispatch, action)) }
                if is_running { <progress max={Measurement::RUNS.to_string()} value={runs.to_string()} aria-label={localized_attr("measure-running")} /> }
            </p>
            <p class="quiet" role="status">{ status }</p>
            if measuring.omits_moves(page) { <p class="warning">{ localized("measure-left-out") }</p> }
        </section>
    }
}
