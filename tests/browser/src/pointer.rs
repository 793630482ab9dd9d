//! Mouse and touch input.

use anyhow::{Context, Result};
use fantoccini::Locator;
use fantoccini::elements::Element;
use serde_json::{Value, json};

use crate::{Browser, Session};

/// A pointing device.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pointer {
    /// A mouse.
    Mouse,
    /// A finger on a touch screen.
    Finger,
}

impl Pointer {
    fn name(self) -> &'static str {
        match self {
            Self::Mouse => "mouse",
            Self::Finger => "touch",
        }
    }
}

impl Session {
    /// Clicks or taps the centre of an element at its current position. Fails if another element covers it.
    pub async fn press_on(&self, pointer: Pointer, element: &Element) -> Result<()> {
        // Some of a card's buttons appear only while the pointer is over the card.
        if element.attr("data-on-demand").await?.as_deref() == Some("true") {
            self.hover(&element.find(Locator::XPath("ancestor::li[1]/button")).await?).await?;
        }
        let (x, y) = self.centre_of(element).await?;
        self.press_at(pointer, x, y).await
    }

    /// Clicks or taps a point in the viewport, given in CSS pixels.
    pub async fn press_at(&self, pointer: Pointer, x: f64, y: f64) -> Result<()> {
        let press = json!([
            { "type": "pointerMove", "x": x, "y": y, "duration": 0 },
            { "type": "pointerDown", "button": 0 },
            { "type": "pointerUp", "button": 0 },
        ]);
        self.point(pointer, press).await
    }

    /// Moves the mouse over an element.
    pub async fn hover(&self, element: &Element) -> Result<()> {
        let (x, y) = self.centre_of(element).await?;
        self.point(Pointer::Mouse, json!([{ "type": "pointerMove", "x": x, "y": y, "duration": 0 }])).await
    }

    /// Presses the mouse on an element and moves it along to an x coordinate, without letting go.
    pub async fn drag(&self, element: &Element, to_x: f64) -> Result<()> {
        let (x, y) = self.centre_of(element).await?;
        let move_to = |x: f64| json!({ "type": "pointerMove", "x": x.round(), "y": y, "duration": 0 });
        self.point(Pointer::Mouse, json!([move_to(x), { "type": "pointerDown", "button": 0 }, move_to(to_x)]))
            .await
    }

    /// Presses at one point of the window, moves to another and lets go.
    pub async fn stroke(&self, pointer: Pointer, from: [f64; 2], to: [f64; 2]) -> Result<()> {
        let move_to = |[x, y]: [f64; 2]| json!({ "type": "pointerMove", "x": x.round(), "y": y.round(), "duration": 50 });
        let [down, up] = ["pointerDown", "pointerUp"].map(|kind| json!({ "type": kind, "button": 0 }));
        self.point(pointer, json!([move_to(from), down, move_to(to), up])).await
    }

    /// Ends a drag.
    pub async fn let_go(&self) -> Result<()> {
        self.point(Pointer::Mouse, json!([{ "type": "pointerUp", "button": 0 }])).await
    }

    async fn point(&self, pointer: Pointer, steps: Value) -> Result<()> {
        let actions = json!({ "actions": [{
            "type": "pointer", "id": pointer.name(), "parameters": { "pointerType": pointer.name() }, "actions": steps,
        }] });
        self.post("actions", actions).await?;
        self.settle().await
    }

    /// Scrolls an element into view, waits for its animations and returns its centre in whole pixels. If a bar at the
    /// window's edge covers the element, scrolls it to the middle of the window. Fails if it is still covered.
    async fn centre_of(&self, element: &Element) -> Result<(f64, f64)> {
        const SCRIPT: &str = "const [element, margin, done] = arguments;
            const places = ['nearest', 'center'];
            const show = () => element.scrollIntoView({ block: places.shift(), behavior: 'instant' });
            const moving = () => element.getAnimations().some(animation => animation.playState === 'running');
            const look = () => {
                if (moving()) return requestAnimationFrame(look);
                const box = element.getClientRects()[0] ?? element.getBoundingClientRect();
                const x = Math.min(box.x + box.width / 2, Math.max(box.x + 2, innerWidth - margin));
                const at = [Math.round(x), Math.round(box.y + box.height / 2)];
                const top = document.elementFromPoint(...at);
                if (element.contains(top)) return done(at);
                if (places.length === 0) return done(`it is covered by ${top?.outerHTML.slice(0, 200)}`);
                show();
                look();
            };
            show();
            look();";
        // WebKit's scroll bar overlays the last 21 px of the window and takes the clicks there, even while it is hidden.
        let margin = if self.browser == Browser::WebKit { 24 } else { 0 };
        let at =
            self.client.execute_async(SCRIPT, vec![serde_json::to_value(element)?, json!(margin)]).await?;
        let coordinate = |index: usize| at[index].as_f64();
        coordinate(0).zip(coordinate(1)).with_context(|| format!("cannot point at the element: {at}"))
    }
}
