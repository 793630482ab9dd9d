//! The controls that lie over the diagram's picture.

use super::drag::Drag;
use super::menu::Menu;
use super::{DiagramProps, Reach, placed};
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::moves::Move;
use crate::ui::store::{Dispatch, send, target_attribute};
use app::{MessageAction, Simulation, ViewChange};
use scene::Target;
use scene::diagram::{Diagram, Form, Handle, Pick, Subject, Trail};
use scene::picture::number as px;
use sim::{Event, MsgId};
use std::rc::Rc;
use text::say;
use yew::prelude::*;

pub struct Controls<'a> {
    pub props: &'a DiagramProps,
    pub diagram: &'a Rc<Diagram>,
    pub dispatch: &'a Dispatch,
    pub menu: &'a Menu,
    pub drag: &'a Drag,
}

fn message_of(handle: &Handle) -> Option<MsgId> {
    if let Subject::Tip(id) | Subject::Past(Pick::Message(id)) = handle.subject { Some(id) } else { None }
}

/// Keys keep the focus from passing to another control when the diagram changes.
fn key(index: usize, handle: &Handle) -> String {
    match &handle.subject {
        Subject::Tip(id) | Subject::Past(Pick::Message(id)) => format!("message {}", id.0),
        Subject::Round(ids) | Subject::Past(Pick::Round(ids)) if let Some(id) = ids.last() => {
            format!("round {}", id.0)
        }
        Subject::State(node) => format!("state {}", node.0),
        Subject::Name(node) => format!("name {}", node.0),
        Subject::Past(Pick::Step(step)) => format!("step {step}"),
        Subject::Button(_) => handle.name.clone(),
        Subject::Mark => format!("{:?} {}", handle.why, handle.name),
        Subject::Round(_) | Subject::Past(_) => index.to_string(),
    }
}

impl Controls<'_> {
    pub fn render(&self) -> Html {
        if self.props.reach == Reach::Nothing {
            let marks = self.diagram.handles.iter().filter(|handle| handle.why.is_some());
            let marks = marks.map(|handle| self.handle(&Handle { subject: Subject::Mark, ..handle.clone() }));
            // Pointing at a node's name in the caption highlights its lane's name.
            let names = self.diagram.handles.iter().filter_map(|handle| {
                let Subject::Name(node) = handle.subject else { return None };
                Some(html! { <span class="lane-mark" style={placed(handle.rect)} data-target={target_attribute(Target::Node(node))} /> })
            });
            return html! { <div class="diagram-handles">{ for marks }{ for names }</div> };
        }
        html! {
            <div class="diagram-handles">
                <svg aria-hidden="true">{ for self.diagram.trails.iter().filter_map(|trail| self.trail(trail)) }</svg>
                { self.diagram.handles.iter().enumerate().map(|(index, handle)| html! { <key={key(index, handle)}>{ self.handle(handle) }</> }).collect::<Html>() }
            </div>
        }
    }

    fn lit(&self, target: Target) -> Option<&'static str> {
        (self.props.marks.lights(target) || self.props.marks.selects(target)).then_some("true")
    }

    fn trail(&self, Trail { message, points }: &Trail) -> Option<Html> {
        let handle = self.diagram.handles.iter().find(|handle| message_of(handle) == Some(*message))?;
        let points: Vec<String> = points.iter().flat_map(|at| [px(at.x), px(at.y)]).collect();
        let target = Target::Message(*message);
        Some(html! {
            <polyline points={points.join(" ")} data-target={target_attribute(target)} data-lit={self.lit(target)} onclick={self.menu.opener(&Handle { why: None, ..handle.clone() }, self.diagram)} />
        })
    }

    fn handle(&self, handle: &Handle) -> Html {
        let is_live = self.props.reach != Reach::Past;
        let style = placed(handle.rect);
        let name = AttrValue::from(handle.name.clone());
        let open_menu = self.menu.opener(handle, self.diagram);
        let onpointerdown = message_of(handle).and_then(|id| self.drag.grip(id));
        let target = match handle.subject {
            Subject::Name(node) | Subject::State(node) => Some(Target::Node(node)),
            _ => message_of(handle).map(Target::Message),
        };
        let data_target = target.map(target_attribute);
        let has_keyboard = self.props.has_keyboard;
        match &handle.subject {
            Subject::Button(offer) => html! {
                <span class="diagram-button" {style}><Move class="" event={offer.event.clone()} label={name.clone()} title={name}>{ &offer.label }</Move></span>
            },
            &Subject::Tip(id) if is_live => html! {
                <span class="diagram-live" {style} data-target={data_target} {onpointerdown} oncontextmenu={open_menu}>{ self.fates(&[id], &name, has_keyboard) }</span>
            },
            Subject::Round(messages) if is_live => {
                html! { <span class="diagram-live" {style}>{ self.fates(messages, &name, has_keyboard) }</span> }
            }
            Subject::Name(_) if self.props.sight.form != Form::Strip => html! {
                <button type="button" class="diagram-handle lane-name" {style} aria-label={name.clone()} title={name} data-target={data_target}
                    data-lit={target.and_then(|target| self.lit(target))} onclick={if has_keyboard { open_menu } else { send(self.dispatch, ViewChange::Select(target)) }} />
            },
            Subject::Past(Pick::Lane(..)) => {
                html! { <span class="diagram-lane" {style} title={name} onclick={open_menu} /> }
            }
            Subject::Name(_) => {
                html! { <span class="diagram-handle" {style} title={name} onclick={open_menu} /> }
            }
            _ if has_keyboard => html! {
                <button type="button" class="diagram-handle" {style} aria-label={name.clone()} title={name} data-target={data_target} {onpointerdown} onclick={open_menu} />
            },
            _ => {
                html! { <span class="diagram-handle" {style} title={name} data-target={data_target} {onpointerdown} onclick={open_menu} /> }
            }
        }
    }

    /// A press delivers the messages. The cross that drops them appears on hover or focus.
    fn fates(&self, messages: &[MsgId], name: &str, has_keyboard: bool) -> Html {
        let control = |class: &'static str, key, fate, event: fn(MsgId) -> Event, content: Html| {
            let label = format!("{}: {name}", say(key, &[]));
            let request = Simulation::Messages(fate, messages.to_vec());
            if has_keyboard {
                html! { <Move {class} event={event(messages[0])} {request} label={label.clone()} title={label}>{ content }</Move> }
            } else {
                html! { <span {class} title={label} onclick={send(self.dispatch, request)}>{ content }</span> }
            }
        };
        Html::from_iter([
            control(
                "diagram-handle",
                "offer-deliver",
                MessageAction::Deliver,
                Event::Deliver,
                Html::default(),
            ),
            control("diagram-drop", "offer-drop", MessageAction::Drop, Event::Drop, icon("close")),
        ])
    }
}
