//! The scheduler settings, such as in-order delivery, a random seed or the duel.

use crate::ui::components::common::words::{button, leaf, localized};
use crate::ui::store::{Dispatch, use_dispatch, use_language};
use app::Playback;
use sim::{Latency, RandomSchedule, Schedule};
use text::Label as _;
use text::say;
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ScheduleProps {
    pub player: Schedule,
}

/// The form for the scheduler and its rates. It re-renders only when the scheduler changes, so that typed text is not
/// lost.
#[component]
pub fn ScheduleForm(ScheduleProps { player }: &ScheduleProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let choose = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: Event| {
            let select = event.target().and_then(|target| target.dyn_into::<HtmlSelectElement>().ok());
            let player = match select.map(|select| select.value()).as_deref() {
                Some("calm") => Schedule::Random(RandomSchedule::calm(new_seed())),
                Some("stormy") => Schedule::Random(RandomSchedule::stormy(new_seed())),
                Some("duel") => Schedule::Duel,
                Some("synchronous") => Schedule::Synchronous,
                Some("round-robin") => Schedule::RoundRobin,
                _ => Schedule::InOrder,
            };
            dispatch.dispatch(Playback::SetSchedule(player));
        })
    };
    let current = match player {
        Schedule::InOrder => "in-order",
        Schedule::Duel => "duel",
        Schedule::Synchronous => "synchronous",
        Schedule::RoundRobin => "round-robin",
        Schedule::Random(random) if random.crash == 0 && random.loss == 0 => "calm",
        Schedule::Random(_) => "stormy",
    };
    html! {
        <div class="schedule">
            { leaf("h3", "", localized("schedule-title")) }
            <label class="field">{ leaf("span", "", localized("schedule-player")) }
                <select onchange={choose}>
                    for option in ["in-order", "synchronous", "round-robin", "calm", "stormy", "duel"] {
                        <option value={option} selected={option == current}>{ say(&format!("schedule-{option}"), &[]) }</option>
                    }
                </select>
            </label>
            if let Schedule::Random(random) = player {
                { rates(dispatch, random) }
            }
        </div>
    }
}

/// An editable scheduler parameter: its key, value, maximum and setter.
type Rate = (&'static str, u32, u32, fn(&mut RandomSchedule, u32));

/// A function that applies a typed number to the scheduler.
type Apply = Box<dyn Fn(&mut RandomSchedule, u64)>;

fn rates(dispatch: &Dispatch, random: &RandomSchedule) -> Html {
    let change = move |shown: u64, max: u64, apply: Apply| {
        let dispatch = dispatch.clone();
        let random = random.clone();
        Callback::from(move |event: Event| {
            let input = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
            let Some(input) = input else { return };
            let Ok(value) = input.value().trim().parse::<u64>() else {
                // The input is not a number, so restore the current value.
                return input.set_value(&shown.to_string());
            };
            // Show the normalized value: "+2" becomes 2, and a value that is too large is clamped.
            let value = value.min(max);
            input.set_value(&value.to_string());
            let mut next = random.clone();
            apply(&mut next, value);
            dispatch.dispatch(Playback::SetSchedule(Schedule::Random(next)));
        })
    };
    let copies = RandomSchedule::DUPLICATION_MAX;
    let rates: [Rate; 11] = [
        ("shortest", random.latency_min, 200, |random, value| random.latency_min = value),
        ("latency", random.latency_max, 200, |random, value| random.latency_max = value),
        ("reordering", random.reordering, 1000, |random, value| random.reordering = value),
        ("loss", random.loss, 1000, |random, value| random.loss = value),
        ("duplication", random.duplication.min(copies), copies, |random, value| random.duplication = value),
        ("crash", random.crash, 1000, |random, value| random.crash = value),
        ("restart", random.restart, 1000, |random, value| random.restart = value),
        ("crashed", random.crashed_max, 17, |random, value| random.crashed_max = value),
        ("cut", random.cut, 1000, |random, value| random.cut = value),
        ("mend", random.mend, 1000, |random, value| random.mend = value),
        ("patience", random.patience, 1000, |random, value| random.patience = value),
    ];
    let renew = {
        let dispatch = dispatch.clone();
        let random = random.clone();
        Callback::from(move |_: MouseEvent| {
            let player = Schedule::Random(RandomSchedule { seed: new_seed(), ..random.clone() });
            dispatch.dispatch(Playback::SetSchedule(player));
        })
    };
    html! {
        <>
            <div class="field">
                <label for="seed">{ localized("schedule-seed") }</label>
                <span class="stepper">
                    { button("line small", localized("schedule-new-seed"), renew) }
                    <input id="seed" type="text" inputmode="numeric" value={random.seed.to_string()}
                        onchange={change(random.seed, u64::MAX, Box::new(|random, value| random.seed = value))} />
                </span>
            </div>
            { delays(dispatch, random) }
            for (key, value, max, set) in rates {
                <label class="field"><span>{ say(&format!("rate-{key}"), &[]) }</span>
                    <input type="number" min="0" max={max.to_string()} value={value.to_string()}
                        onchange={change(value.into(), max.into(), Box::new(move |random, value| set(random, u32::try_from(value).unwrap_or(max))))} />
                </label>
            }
        </>
    }
}

/// Renders the selector for the latency distribution.
fn delays(dispatch: &Dispatch, random: &RandomSchedule) -> Html {
    let current = random.latency;
    let onchange = {
        let dispatch = dispatch.clone();
        let random = random.clone();
        Callback::from(move |event: Event| {
            let select: HtmlSelectElement = event.target_unchecked_into();
            let chosen = Latency::ALL.into_iter().find(|latency| latency.key() == select.value());
            let latency = chosen.unwrap_or(random.latency);
            let player = Schedule::Random(RandomSchedule { latency, ..random.clone() });
            dispatch.dispatch(Playback::SetSchedule(player));
        })
    };
    html! {
        <label class="field">{ leaf("span", "", localized("rate-delay")) }
            <select {onchange}>
                for latency in Latency::ALL {
                    <option value={latency.key()} selected={latency == current}>{ latency.label() }</option>
                }
            </select>
        </label>
    }
}

/// Returns a random seed that is short enough to read aloud.
fn new_seed() -> u64 {
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "between 0 and 10,000")]
    let seed = (js_sys::Math::random() * 10_000.0) as u64;
    seed
}
