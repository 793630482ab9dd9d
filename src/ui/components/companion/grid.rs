//! The log grid and the ballot table.

use super::exhibits::ProofList;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{button, flag, localized, nothing};
use crate::ui::components::stage::card::{dots, value_pill};
use crate::ui::store::{Dispatch, OpenRun, send, slot_attribute, use_dispatch, use_language};
use app::{LayoutChange, Playback};
use scene::picture::decimal;
use scene::{CellState, Emphasis, GridCell, GridFormat, GridKind, GridRow, GridWindow};
use std::rc::Rc;
use text::say;
use yew::prelude::*;

/// With more rows than this, a cell's text shares one line and empty columns shrink.
const ROOMY_ROWS_MAX: usize = 6;
/// With more columns than this, half a slide has no room for the words in the cells.
const ROOMY_COLUMNS_MAX: usize = 6;

#[derive(PartialEq, Properties)]
pub struct GridProps {
    pub run: OpenRun,
    /// The format on a slide.
    #[prop_or_default]
    pub format: Option<GridFormat>,
    /// The slot whose ballot table takes the place of the log grid.
    #[prop_or_default]
    pub slot: Option<u32>,
}

#[component]
pub fn GridView(GridProps { run, format, slot }: &GridProps) -> Html {
    let dispatch = use_dispatch();
    // A selection lasts as long as the run, and a page until the next step.
    let selected = use_state(|| None);
    let page = use_state(|| None);
    let session = run.session();
    let view = run.view();
    let proof = slot.map(|slot| html! { <ProofList key={slot} run={run.clone()} slot={Some(slot)} /> });
    let run = (Rc::as_ptr(view.world.setup()), *slot);
    let cursor = session.history.cursor();
    let window = GridWindow {
        selected: selected.and_then(|(of, ballot)| (of == run).then_some(ballot)),
        first: page.and_then(|(at, first)| (at == (run, cursor)).then_some(first)),
        slot: *slot,
        ..format.map_or_default(|fixed| fixed.window())
    };
    let grid = match format {
        Some(fixed) => fixed.table(&session.history, &view, window),
        None => scene::grid_beside_stage(&session.history, &view, window),
    };
    let Some(grid) = grid else { return nothing() };
    let mut style = format!("--rows:{};--columns:{}", grid.rows.len(), grid.columns.len());
    if let Some(GridFormat { scale, columns: [first, other], size, .. }) = *format {
        let lengths = [
            ("scale", scale),
            ("first", first),
            ("column", other),
            ("width", size.width / scale),
            ("height", size.height / scale),
        ];
        style.extend(lengths.map(|(name, length)| format!(";--{name}:{}", decimal(length, 2))));
    }
    let select = Callback::from(move |ballot| {
        selected.set((window.selected != Some(ballot)).then_some((run, ballot)));
    });
    let turn = |label: &str, first: Option<usize>| {
        let page = page.clone();
        let onclick = move |_| page.set(first.map(|first| ((run, cursor), first)));
        html! { <button type="button" class="line small" disabled={first.is_none()} {onclick}>{ localized(label) }</button> }
    };
    let can_select = window.selected.is_none() && grid.rows.iter().any(|row| row.ballot.is_some());
    html! {
        <div class="grid" tabindex="0" role="group" aria-label={grid.kind.title()} data-log={flag(grid.kind == GridKind::Log)} data-by-term={grid.is_by_term.then_some("true")}
            data-one-line={grid.is_one_line.then_some("true")} data-dense={flag(grid.rows.len() > ROOMY_ROWS_MAX)} data-second-line={format.map(|fixed| flag(fixed.has_second_line))} {style}>
            { table(&grid, window.selected, &select, Some(&dispatch)) }
            if format.is_none_or(|fixed| fixed.has_legend) { { legend(&grid) } }
            if grid.earlier.or(grid.later).is_some() {
                <p class="grid-pages">{ turn("grid-earlier", grid.earlier) }{ turn("grid-later", grid.later) }</p>
            }
            <p class="grid-notes" aria-live={window.selected.map(|_| "polite")}>{ grid.notes.join(" ") }</p>
            if can_select {
                <p class="quiet">{ localized("grid-explain") }</p>
            }
            if let Some(proof) = proof {
                <div class="instance">
                    { button("line small", localized("instance-close"), send(&dispatch, LayoutChange::OpenSlot(None))) }
                    <details><summary>{ localized("lecture-view-proof") }</summary>{ proof }</details>
                </div>
            }
        </div>
    }
}

/// Renders a grid without controls.
pub fn static_grid(mut grid: scene::Grid) -> Html {
    for row in &mut grid.rows {
        row.ballot = None;
        row.cells.iter_mut().for_each(|cell| cell.step = None);
    }
    html! {
        <div class="grid" tabindex="0" role="group" aria-label={grid.kind.title()} data-log={flag(grid.is_by_term)} data-by-term={grid.is_by_term.then_some("true")}
            data-crowded={flag(grid.columns.len() > ROOMY_COLUMNS_MAX)} style={format!("--rows:{};--columns:{}", grid.rows.len(), grid.columns.len())}>
            { table(&grid, None, &Callback::noop(), None) }
            { legend(&grid) }
        </div>
    }
}

/// Explains the closed cells of a ballot table. A slide keeps room for it, so that the table does not move.
fn legend(grid: &scene::Grid) -> Html {
    let mut cells = grid.rows.iter().flat_map(|row| &row.cells);
    let has_closed = cells.any(|cell| cell.state == scene::CellState::Closed);
    html! {
        if grid.kind == GridKind::Ballots {
            <p class="grid-legend">if has_closed { { localized("grid-closed-meaning") } }</p>
        } else if grid.is_one_line {
            <p class="grid-key">{ grid.key() }</p>
        }
    }
}

/// With a dispatcher, a slot's header opens that slot.
fn table(
    grid: &scene::Grid,
    selected: Option<usize>,
    select: &Callback<usize>,
    dispatch: Option<&Dispatch>,
) -> Html {
    let header = |(column, name): (usize, &String)| {
        let slot = column.checked_sub(1).and_then(|index| grid.instances.get(index));
        let Some((&slot, dispatch)) = slot.zip(dispatch) else {
            return html! { <th scope="col">{ name }</th> };
        };
        let title = say("instance-open", &[("slot", slot.to_string().into())]);
        let onclick = send(dispatch, LayoutChange::OpenSlot(Some(slot)));
        html! { <th scope="col"><button type="button" class="open-slot" {title} {onclick}>{ name }</button></th> }
    };
    html! {
        <table aria-label={grid.kind.title()}>
            <thead>
                <tr>{ for grid.columns.iter().enumerate().map(header) }</tr>
            </thead>
            <tbody>
                for row in &grid.rows {
                    <tr data-owner={row.owner.map(slot_attribute)} data-counted={row.is_counted.map(flag)}>
                        <th scope="row">{ row_header(row, selected, select) }</th>
                        for cell in &row.cells { <Cell cell={cell.clone()} is_one_line={grid.is_one_line} /> }
                    </tr>
                }
            </tbody>
        </table>
    }
}

fn row_header(row: &GridRow, selected: Option<usize>, select: &Callback<usize>) -> Html {
    let content = html! {
        <>
            <b>{ &row.name }</b>{ " " }
            { for row.value.iter().map(value_pill) }{ " " }
            <small>{ &row.status }</small>
        </>
    };
    match row.ballot {
        Some(ballot) => html! {
            <button type="button" class="line" aria-pressed={flag(selected == Some(ballot))} onclick={select.reform(move |_| ballot)}>{ content }</button>
        },
        None => html! { <span>{ content }</span> },
    }
}

#[derive(PartialEq, Properties)]
pub struct CellProps {
    pub cell: GridCell,
    pub is_one_line: bool,
}

#[component]
fn Cell(CellProps { cell, is_one_line }: &CellProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let (emphasis, remark) = match cell.emphasis {
        Some(Emphasis::Latest) => {
            ("latest", html! { <span class="visually-hidden">{ localized("grid-latest") }</span> })
        }
        Some(Emphasis::Conflict) => {
            ("conflict", html! { <small class="conflict">{ localized("grid-conflict") }</small> })
        }
        Some(Emphasis::Stale) => {
            ("stale", html! { <small class="stale">{ localized("grid-stale") }</small> })
        }
        Some(Emphasis::Evidence) => ("evidence", Html::default()),
        None => ("none", Html::default()),
    };
    // Without lines, only the check mark would give the state.
    let is_marked = cell.state == CellState::Executed && cell.lines.is_empty();
    let content = html! {
        <>
            if let Some(value) = &cell.value {
                <b>{ &value.text } if cell.state == CellState::Executed { { icon("check") } }</b>
            }
            if let Some(votes) = cell.votes {
                <span role="img" aria-label={cell.tally()}>{ dots(votes) }</span>
            }
            if *is_one_line && !cell.note.is_empty() { <i aria-hidden="true">{ &cell.note }</i> }
            for line in &cell.lines { <small>{ " " }{ line }{ " " }</small> }
            if is_marked { <span class="visually-hidden">{ localized("cell-committed") }</span> }
            { remark }
        </>
    };
    // A cell of one line shows its words on hover.
    let words = Some(cell.lines.join(", ")).filter(|words| *is_one_line && !words.is_empty());
    let title = words.into_iter().chain([say("grid-go", &[])]).collect::<Vec<_>>().join("\n");
    html! {
        <td data-state={cell.state.key()} data-emphasis={emphasis} data-value={cell.value.as_ref().map(|value| slot_attribute(value.slot))}>
            if let Some(step) = cell.step {
                <button type="button" {title} onclick={send(&dispatch, Playback::TravelTo(step))}>{ content }</button>
            } else {
                <span>{ content }</span>
            }
        </td>
    }
}
