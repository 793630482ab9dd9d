//! The form for a timing: presets, sliders, and the exact settings as text.

use super::words::{button, leaf, localized, localized_attr};
use crate::ui::store::use_language;
use lesson::share::timing_error_words;
use protocol::Setup;
use scene::Slider;
use scene::measurement::{preset_text, retry_text};
use sim::{NetworkPreset, RetryPolicy, ShortLease, Timing, TimingKey};
use std::rc::Rc;
use strum::VariantArray as _;
use text::say;
use web_sys::{HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct TimingProps {
    pub setup: Rc<Setup>,
    pub timing: Rc<Timing>,
    pub on_change: Callback<Timing>,
}

#[component]
pub fn TimingForm(props: &TimingProps) -> Html {
    use_language();
    let preset = |&preset: &NetworkPreset| {
        let timing = props.timing.on(preset, &props.setup);
        let label = preset_text(preset);
        button("line small", label, props.on_change.reform(move |_| timing.clone()))
    };
    html! {
        <div class="timing">
            <p class="timing-presets" role="group" aria-label={localized_attr("network-preset")}>
                { for NetworkPreset::VARIANTS.iter().map(preset) }
            </p>
            for slider in Slider::all(&props.setup, &props.timing) {
                <SliderField key={slider as usize} {slider} form={props.clone()} />
            }
            if props.setup.first_slot().is_none() { <RetryMenu ..props.clone() /> }
            <div role="status">
                if let Some(short) = props.timing.short_lease(&props.setup) {
                    { leaf("p", "timing-error", say(ShortLease::KEY, &short.arguments())) }
                }
            </div>
            <ExactSettings ..props.clone() />
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct SliderProps {
    slider: Slider,
    form: TimingProps,
}

/// A slider shows its value while it is dragged, and changes the timing when it is released.
#[component]
fn SliderField(&SliderProps { slider, ref form }: &SliderProps) -> Html {
    use_language();
    let dragged = use_state_eq(|| None);
    let stops = slider.stops();
    let value = dragged.unwrap_or(slider.value(&form.timing));
    let position = stops.partition_point(|&stop| stop < value).min(stops.len() - 1);
    let stop_of = move |event: &Event| {
        let position: usize = event.target_unchecked_into::<HtmlInputElement>().value().parse().ok()?;
        slider.stops().get(position).copied()
    };
    let setter = dragged.setter();
    let oninput = Callback::from(move |event: InputEvent| setter.set(stop_of(&event)));
    let changed = form.clone();
    let onchange = Callback::from(move |event: Event| {
        dragged.set(None);
        if let Some(value) = stop_of(&event) {
            changed.on_change.emit(slider.moved(&changed.timing, value));
        }
    });
    let label = slider.label(&form.setup, &form.timing);
    html! {
        <label class="slider">
            <span>{ &label }{ " " }<b>{ slider.format(value) }</b></span>
            <input type="range" min="0" max={(stops.len() - 1).to_string()} value={position.to_string()}
                aria-label={label} aria-valuetext={slider.format(value)} {oninput} {onchange} />
        </label>
    }
}

#[component]
fn RetryMenu(props: &TimingProps) -> Html {
    use_language();
    let timing = Rc::clone(&props.timing);
    let onchange = props.on_change.reform(move |event: Event| {
        let chosen = event.target_unchecked_into::<HtmlSelectElement>().value().parse();
        Timing { retry: chosen.unwrap_or(timing.retry), ..Timing::clone(&timing) }
    });
    // A menu that the user has touched ignores `selected`, but the backoff's slider can change the policy too.
    let menu = use_node_ref();
    use_effect_with((props.timing.retry, menu.clone()), |(policy, menu)| {
        if let Some(menu) = menu.cast::<HtmlSelectElement>() {
            menu.set_value(policy.into());
        }
    });
    html! {
        <select ref={menu} aria-label={localized_attr("retry-policy")} {onchange}>
            for &policy in RetryPolicy::VARIANTS {
                <option value={<&str>::from(policy)} selected={policy == props.timing.retry}>{ retry_text(policy) }</option>
            }
        </select>
    }
}

/// Text that could not replace a timing, and the reason.
struct Refused {
    timing: Rc<Timing>,
    text: String,
    message: String,
}

/// All settings as text, as a lesson's front matter has them.
#[component]
fn ExactSettings(props: &TimingProps) -> Html {
    use_language();
    // Text with an error stays as typed, until the timing changes in another way.
    let refused = use_state(|| None::<Refused>);
    let line = |key: TimingKey| format!("{}: {}", key.name(), props.timing.get(&props.setup, key));
    let (text, error) = match &*refused {
        Some(refused) if refused.timing == props.timing => (refused.text.clone(), refused.message.clone()),
        _ => {
            let keys = TimingKey::all().filter(|key| key.applies_to(&props.setup));
            (keys.map(line).collect::<Vec<_>>().join("\n"), String::new())
        }
    };
    let field = use_node_ref();
    let apply = {
        let form = props.clone();
        let field = field.clone();
        Callback::from(move |_: MouseEvent| {
            let Some(text) = field.cast::<HtmlTextAreaElement>().map(|field| field.value()) else { return };
            match Timing::plain(&form.setup).changed(&form.setup, &text) {
                Ok(timing) => {
                    refused.set(None);
                    form.on_change.emit(timing);
                }
                Err(error) => {
                    let message = timing_error_words(&error);
                    refused.set(Some(Refused { timing: Rc::clone(&form.timing), text, message }));
                }
            }
        })
    };
    html! {
        <details class="timing-exact">
            <summary>{ localized("timing-exact") }</summary>
            <textarea ref={field} rows="9" spellcheck="false" aria-label={localized_attr("timing-exact")} value={text} />
            <div role="alert">if !error.is_empty() { { leaf("p", "timing-error", error) } }</div>
            { button("line small", localized("timing-apply"), apply) }
            { leaf("p", "quiet", localized("timing-defaults")) }
        </details>
    }
}
