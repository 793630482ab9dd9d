//! The diagram on the page: the same picture as in an export, with controls on top.

pub mod bar;
mod answer;
mod drag;
mod handles;
mod menu;
mod scroll;

use crate::ui::hooks::size::use_size_callback;
use crate::ui::store::{use_dispatch, use_language};
use app::WhatIfAction;
use scene::causes::Why;
use scene::diagram::key::Mark;
use scene::diagram::{Diagram, Entrances, Form, Plan, Story, Window};
use scene::picture::inline::InlineSvg;
use scene::picture::number as px;
use scene::what_if::{Change, Past};
use scene::{Lanes, Marks, Rect, Size, StepGroup};
use sim::MsgId;
use std::rc::Rc;
use text::{current_language, say};
use yew::prelude::*;

/// What the controls can change.
#[derive(Clone, Copy, PartialEq)]
pub enum Reach {
    /// Only the present, as in the lab.
    Present,
    PresentAndPast,
    /// Only the past, inside *What if…*.
    Past,
    /// Nothing: the user can only ask *Why?*
    Nothing,
}

impl Reach {
    fn ask(self, change: Change) -> WhatIfAction {
        if self == Reach::Past { WhatIfAction::Ask(change) } else { WhatIfAction::OpenWith(change) }
    }
}

/// Everything that the picture depends on, except the window's size.
#[derive(Clone, PartialEq)]
pub struct Sight {
    pub past: Past,
    pub lanes: Lanes,
    pub is_secret: bool,
    pub form: Form,
    pub zoom: f32,
    /// The step that the user has scrolled back to.
    pub first: Option<usize>,
    /// The steps after this one are animated.
    pub settled: usize,
    pub is_playing: bool,
    pub why: Option<Why>,
    pub plan: Option<Rc<Plan>>,
    pub leftovers: Vec<MsgId>,
}

impl Sight {
    pub fn of(past: Past) -> Self {
        Sight {
            past,
            lanes: Lanes::default(),
            is_secret: false,
            form: Form::Full,
            zoom: 1.0,
            first: None,
            settled: usize::MAX,
            is_playing: false,
            why: None,
            plan: None,
            leftovers: Vec::new(),
        }
    }

    fn with_story<T>(&self, size: Size, read: impl Fn(&Story<'_>, Window) -> T) -> T {
        let ghosts = self.past.ghosts();
        let changes = self.past.changed_steps();
        let story = Story {
            ghosts: &ghosts,
            changes: &changes,
            leftovers: &self.leftovers,
            why: self.why,
            is_secret: self.is_secret,
            ..Story::new(self.past.shown(), self.past.terms, &self.lanes).with_plan(self.plan.as_deref())
        };
        read(
            &story,
            Window { size, form: self.form, zoom: self.zoom, first: self.first, is_playing: self.is_playing },
        )
    }

    fn draw(&self, size: Size) -> (Rc<Diagram>, Html) {
        let diagram = self.with_story(size, Diagram::new);
        let history = self.past.shown();
        let new_steps = (self.settled < history.position()).then(|| StepGroup::since(history, self.settled));
        let picture = animated(&diagram, &new_steps.map_or_default(|steps| Entrances::new(&diagram, &steps)));
        (Rc::new(diagram), picture)
    }
}

pub fn picture(diagram: &Diagram) -> Html {
    animated(diagram, &Entrances::default())
}

fn animated(diagram: &Diagram, entrances: &Entrances) -> Html {
    html! { <Picture svg={AttrValue::from(InlineSvg::animated_diagram(diagram, entrances).markup().to_owned())} /> }
}

#[derive(PartialEq, Properties)]
struct PictureProps {
    svg: AttrValue,
}

#[component]
fn Picture(PictureProps { svg }: &PictureProps) -> Html {
    html! { <div class="diagram-picture">{ Html::from_html_unchecked(svg.clone()) }</div> }
}

#[derive(PartialEq, Properties)]
pub struct DiagramProps {
    pub sight: Sight,
    pub reach: Reach,
    #[prop_or_default]
    pub marks: Marks,
    /// Beside the stage, the keyboard uses the stage and *What if…*. The diagram would only add dozens of tab stops.
    #[prop_or(true)]
    pub has_keyboard: bool,
    pub on_scroll: Callback<Option<usize>>,
    pub on_why: Callback<Option<Why>>,
    /// Whether a slide has asked the question, so that the user cannot end it.
    #[prop_or_default]
    pub is_why_fixed: bool,
}

#[component]
pub fn DiagramView(props: &DiagramProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let window_size = use_state_eq(|| Size { width: 780.0, height: 260.0 });
    let resize = window_size.setter();
    let window = use_size_callback(move |size| resize.set(size));
    let answer_height = use_state_eq(|| 0.0);
    let resize = answer_height.setter();
    let answer = use_size_callback(move |size| resize.set(size.height));
    let size = &Size { height: window_size.height - *answer_height, ..*window_size };
    let drawn =
        use_memo((props.sight.clone(), *size, current_language()), |(sight, size, _)| sight.draw(*size));
    let (diagram, picture) = &*drawn;
    let (spare_width, onscroll) =
        scroll::use_scroll(&window, diagram.scrollback, props.sight.first, &props.on_scroll);
    let on_turn = {
        let sight = props.sight.clone();
        let size = *size;
        props
            .on_scroll
            .reform(move |page| sight.with_story(size, |story, window| Diagram::turned(story, window, page)))
    };
    use_effect_with((props.sight.why, *answer_height), |(why, _)| {
        if why.is_some() {
            crate::ui::platform::dom::reveal(".diagram-answer");
        }
    });
    let menu = menu::use_menu(props);
    let drag = drag::use_drag(props, diagram, *size);
    let controls = handles::Controls { props, diagram, dispatch: &dispatch, menu: &menu, drag: &drag };
    let label = say("time-diagram-label", &[("at", props.sight.past.shown().position().to_string().into())]);
    let marks: Vec<&str> = diagram.marks().into_iter().map(Mark::key).collect();
    let style = format!(
        "width:{}px;height:{}px;font-size:{}px;margin-bottom:{}px",
        px(size.width),
        px(diagram.size().height.floor()),
        px(diagram.font_size()),
        px(*answer_height)
    );
    html! {
        <div class="time-window" ref={window} {onscroll} tabindex="0" role="group" aria-label={label}>
            <div class="diagram-track" style={format!("width:calc(100% + {spare_width}px)")}>
                <div class="diagram" {style} data-marks={marks.join(" ")}>
                    { drag.preview().unwrap_or(picture).clone() }
                    { controls.render() }
                    if diagram.explanation.is_none() { { scroll::pager(diagram.scrollback, props.sight.first, &on_turn) } }
                    { drag.guides() }
                    { menu.render(props, diagram, &dispatch) }
                    { answer::band(&answer, props, diagram, *window_size, menu.below(props, &dispatch)) }
                </div>
            </div>
        </div>
    }
}

pub fn placed(Rect { x, y, width, height }: Rect) -> String {
    format!("left:{}px;top:{}px;width:{}px;height:{}px", px(x), px(y), px(width), px(height))
}

/// Returns the pointer's x coordinate on the diagram. The style sheets magnify the diagram on very large screens.
fn pointer_x(event: &MouseEvent, diagram: &Diagram) -> f32 {
    let frame = crate::ui::platform::dom::find(".diagram")
        .map(|element| crate::ui::platform::geometry::rect_of(&element));
    #[expect(clippy::cast_precision_loss, reason = "screen coordinates are small")]
    frame.map_or(0.0, |frame| (event.client_x() as f32 - frame.x) * diagram.size().width / frame.width)
}
