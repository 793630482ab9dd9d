//! A message on the stage.

use super::card::value_pill;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::flag;
use crate::ui::store::{messages_attribute, slot_attribute, target_attribute};
use scene::picture::number as px;
use scene::{Marks, PhaseKind, Target, Token, TokenState};
use yew::prelude::*;

/// A token's animation. It is set together with the token's positions, or else it could start with the last step's.
#[derive(Clone, Copy, PartialEq)]
pub enum Movement {
    Step(PhaseKind),
    /// A frame of a timed run. Odd and even frames have different animations, so that each starts afresh.
    Flow {
        ms: u32,
        is_odd: bool,
    },
}

impl Movement {
    fn key(self) -> &'static str {
        match self {
            Movement::Step(phase) => phase.key(),
            Movement::Flow { is_odd: true, .. } => "odd",
            Movement::Flow { is_odd: false, .. } => "even",
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct TokenProps {
    pub movement: Option<Movement>,
    pub token: Token,
    pub marks: Marks,
}

#[component]
pub fn MessageToken(TokenProps { movement, token, marks }: &TokenProps) -> Html {
    let start = token.start.map_or_default(|at| format!("--x0:{}px;--y0:{}px;", px(at.x), px(at.y)));
    let duration = if let Some(Movement::Flow { ms, .. }) = movement {
        format!("--flow:{ms}ms;")
    } else {
        String::new()
    };
    let [x, y] = [token.at.x, token.at.y].map(px);
    let landing =
        token.landing.map(|to| format!("--x1:{x}px;--y1:{y}px;--x2:{}px;--y2:{}px;", px(to.x), px(to.y)));
    let style = format!("{start}{duration}{}translate:{x}px {y}px", landing.unwrap_or_default());
    let target = Target::Message(token.id);
    let is_gone = !token.state.is_in_flight();
    // The accessible name includes the visible label, because voice control users say what they read.
    let label = token.label.text();
    let mut name = token.description.clone();
    if !name.contains(&label) {
        name.extend([", ", &label]);
    }
    let mark = match token.state {
        TokenState::Held => Some(icon("hold")),
        TokenState::Lost => Some(html! { <span class="cross-out">{ icon("drop") }</span> }),
        TokenState::Flying | TokenState::Arrived | TokenState::Refused => None,
    };
    html! {
        <li>
            <button type="button" class={classes!("pill", motion_classes(token), token.landing.map(|_| "landing"))} {style} data-kind={token.kind.key()}
                data-movement={movement.map(Movement::key)} data-state={token.state.key()} data-copy={token.is_copy.then_some("×2")} data-owner={token.owner.map(slot_attribute)}
                data-reply={flag(token.is_reply())} data-messages={messages_attribute(&token.stands_for)} data-dot={flag(token.is_dot)}
                data-prominence={<&str>::from(token.prominence)} data-finger={token.fits_finger.then_some("true")}
                data-lit={flag(marks.lights(target))} data-target={target_attribute(target)} aria-pressed={flag(marks.selects(target))}
                disabled={is_gone} aria-hidden={is_gone.then_some("true")} aria-label={name} title={token.description.clone()}>
                <span class="pill-label">
                    for row in &token.label.rows {
                        <span>{ &row.text }{ " " }{ for row.value.iter().map(value_pill) }{ " " }</span>
                    }
                </span>
                { for mark }
            </button>
        </li>
    }
}

/// Returns the classes by which `motion.css` finds a token and its arrow.
pub fn motion_classes(token: &Token) -> Classes {
    classes!(token.start.map(|_| "moving"), (token.state == TokenState::Arrived).then_some("arriving"))
}
