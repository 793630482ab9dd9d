//! Writes a drawing as a self-contained SVG file that embeds the fonts in `static/fonts/`.

use super::number::number;
use super::paint::{Face, Paint, paint};
use super::{Palette, Theme};
use crate::diagram::Entrances;
use crate::{Anchor, Drawing, Ink, Part, Point, Rect, Shape};
use protocol::MessageKind;

/// The embedded fonts as CSS (`static/fonts/`). Missing glyphs fall back to the page's fonts.
pub const FONTS: &str = include_str!(concat!(env!("OUT_DIR"), "/fonts.css"));

/// Writes a drawing as a standalone SVG file.
pub fn svg(drawing: &Drawing, palette: Palette, title: &str) -> String {
    let width = number(drawing.size.width);
    let height = number(drawing.size.height);
    let (prose, _) = palette.fonts();
    let entrances = &Entrances::default();
    let mut pen = Pen { palette, unit: drawing.unit, text: String::new(), is_inline: false, entrances };
    pen.line(&format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
         viewBox=\"0 0 {width} {height}\" role=\"img\">"
    ));
    pen.line(&format!("<title>{}</title>", escaped(title)));
    pen.line(&format!("<desc>{}</desc>", escaped(&description(drawing))));
    // LibreOffice ignores embedded fonts and tries only a list's first name, but it also skips a rule with `:root`. Arial and
    // its substitutes are narrower than our font, so its labels fit.
    pen.line(&format!(
        "<style>{FONTS}text{{font-family:Arial,sans-serif;text-rendering:geometricPrecision}}.h{{stroke:{};stroke-width:3.5px;\
         stroke-linejoin:round;paint-order:stroke}}:root text{{font-family:paxo-sans,{prose}}}</style>",
        palette.colour("bg")
    ));
    let size = drawing.size;
    let background = Rect { x: 0.0, y: 0.0, width: size.width, height: size.height };
    pen.part(&Part::new(Shape::Rect(background, 0.0), Ink::Ground));
    pen.parts(drawing)
}

/// Writes a drawing for an HTML page, whose style sheet supplies the colours and fonts.
pub(super) fn inline(drawing: &Drawing, label: &str) -> String {
    animated(drawing, label, &Entrances::default())
}

pub(super) fn animated(drawing: &Drawing, label: &str, entrances: &Entrances) -> String {
    let width = number(drawing.size.width);
    let height = number(drawing.size.height);
    let palette = Palette::new(Theme::Light);
    let mut pen = Pen { palette, unit: drawing.unit, text: String::new(), is_inline: true, entrances };
    pen.line(&format!(
        "<svg class=\"inline-picture\" style=\"--width:{width}px\" viewBox=\"0 0 {width} {height}\" role=\"img\" aria-label=\"{}\">",
        escaped(label)
    ));
    pen.parts(drawing)
}

/// Builds the picture's text description from the distinct titles of its parts, in order.
fn description(drawing: &Drawing) -> String {
    let mut titles: Vec<&str> = Vec::new();
    for title in drawing.parts.iter().map(|part| part.title.as_str()) {
        if !title.is_empty() && !titles.contains(&title) && matches!(title.chars().count(), 4..) {
            titles.push(title);
        }
    }
    titles.join(". ")
}

/// Escapes text for XML. Characters that XML cannot represent, such as control characters, become U+FFFD.
fn escaped(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => safe.push_str("&amp;"),
            '<' => safe.push_str("&lt;"),
            '>' => safe.push_str("&gt;"),
            '"' => safe.push_str("&quot;"),
            '\t' | '\n' | '\r' => safe.push(' '),
            c if c.is_control() || matches!(c, '\u{fffe}' | '\u{ffff}') => safe.push('\u{fffd}'),
            c => safe.push(c),
        }
    }
    safe
}

fn rect(Rect { x, y, width, height }: Rect) -> String {
    let [x, y, width, height] = [x, y, width, height].map(number);
    format!("x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\"")
}

struct Pen<'a> {
    palette: Palette,
    unit: f32,
    text: String,
    is_inline: bool,
    entrances: &'a Entrances,
}

impl Pen<'_> {
    fn line(&mut self, line: &str) {
        self.text.push_str(line);
        self.text.push('\n');
    }

    /// Writes the parts and ends the picture.
    fn parts(mut self, drawing: &Drawing) -> String {
        drawing.parts.iter().for_each(|part| self.part(part));
        self.line("</svg>");
        self.text
    }

    fn colour(&self, token: &str) -> String {
        if self.is_inline { ["var(--", token, ")"].concat() } else { self.palette.colour(token).to_owned() }
    }

    fn part(&mut self, part: &Part) {
        let paint = paint(part, self.palette);
        let style = self.style(part, &paint);
        let name = match &part.shape {
            Shape::Line(..) => "line",
            Shape::Polygon(_) if matches!(part.ink, Ink::Curve(_)) => "polyline",
            Shape::Polygon(_) => "polygon",
            Shape::Rect(..) if self.asymmetric_path(part).is_some() => "path",
            Shape::Rect(..) => "rect",
            Shape::Circle(..) => "circle",
            Shape::Text(at, anchor, text) => return self.label(*at, *anchor, text, &paint, &style),
        };
        let geometry = self.geometry(part);
        if part.title.is_empty() {
            self.line(&format!("<{name} {geometry}{style}/>"));
        } else {
            let title = escaped(&part.title);
            self.line(&format!("<{name} {geometry}{style}><title>{title}</title></{name}>"));
        }
    }

    fn geometry(&self, part: &Part) -> String {
        match &part.shape {
            Shape::Line(from, to) => {
                let [x1, y1, x2, y2] = [from.x, from.y, to.x, to.y].map(number);
                format!("x1=\"{x1}\" y1=\"{y1}\" x2=\"{x2}\" y2=\"{y2}\"")
            }
            Shape::Polygon(points) => corner_points(points),
            Shape::Circle(centre, radius) => {
                let [x, y, radius] = [centre.x, centre.y, *radius].map(number);
                format!("cx=\"{x}\" cy=\"{y}\" r=\"{radius}\"")
            }
            Shape::Rect(place, radius) => self.asymmetric_path(part).unwrap_or_else(|| {
                let radius = self.radius(part, *place, *radius).0;
                format!("{} rx=\"{}\"", rect(*place), number(radius))
            }),
            Shape::Text(..) => String::new(),
        }
    }

    /// Returns a rectangle's left and right corner radii. For a message label, they depend on the message kind.
    fn radius(&self, part: &Part, place: Rect, own: f32) -> (f32, f32) {
        corners(part.ink, self.palette, self.unit, place, own)
    }

    /// Returns the path for a rectangle whose left and right corner radii differ, or `None` if they are equal.
    fn asymmetric_path(&self, part: &Part) -> Option<String> {
        let Shape::Rect(place, own) = part.shape else { return None };
        let (left, right) = self.radius(part, place, own);
        if (left - right).abs() < 0.01 {
            return None;
        }
        let Rect { x, y, width, height } = place;
        let arc = |radius: f32, x: f32, y: f32| {
            let [radius, x, y] = [radius, x, y].map(number);
            format!("A{radius} {radius} 0 0 1 {x} {y}")
        };
        let end = x + width;
        let bottom = y + height;
        Some(format!(
            "d=\"M{} {}H{}{}V{}{}H{}{}V{}{}z\"",
            number(x + left),
            number(y),
            number(end - right),
            arc(right, end, y + right),
            number(bottom - right),
            arc(right, end - right, bottom),
            number(x + left),
            arc(left, x, bottom - left),
            number(y + left),
            arc(left, x + left, y),
        ))
    }

    fn label(&mut self, at: Point, anchor: Anchor, text: &str, paint: &Paint, style: &str) {
        let anchor = match anchor {
            Anchor::Start => "",
            Anchor::Middle => " text-anchor=\"middle\"",
            Anchor::End => " text-anchor=\"end\"",
        };
        let face = paint.type_face.map_or_default(|face| self.face(face));
        let (x, y) = (number(at.x), number(at.y));
        self.line(&format!("<text x=\"{x}\" y=\"{y}\"{anchor}{face}{style}>{}</text>", escaped(text)));
    }

    fn face(&self, face: Face) -> String {
        let weight = if face.is_bold { " font-weight=\"700\"" } else { "" };
        let classes = if face.has_halo { " class=\"h\"" } else { "" };
        format!("{classes} font-size=\"{}\"{weight}", number(face.size * self.unit))
    }

    fn style(&self, part: &Part, paint: &Paint) -> String {
        let mut style = Vec::new();
        let is_line = matches!(part.shape, Shape::Line(..));
        match paint.fill {
            Some(fill) => style.push(attribute("fill", &self.colour(fill))),
            None if is_line => (),
            None => style.push(attribute("fill", "none")),
        }
        if let Some(stroke) = paint.stroke {
            style.push(attribute("stroke", &self.colour(stroke)));
            style.push(attribute("stroke-width", &number(paint.width * self.unit)));
            if !paint.dash.is_empty() {
                let dash: Vec<String> = paint.dash.iter().map(|&length| number(length * self.unit)).collect();
                style.push(attribute("stroke-dasharray", &dash.join(" ")));
            }
        }
        let opacity = paint.opacity;
        if opacity < 1.0 {
            style.push(attribute("opacity", &number(opacity)));
        }
        if let (Ink::Diagram(ink), true) = (part.ink, self.is_inline) {
            style.push(attribute("data-ink", ink.into()));
            if let Some(delay) = part.entrance.and_then(|entrance| self.entrances.delay(entrance)) {
                style.push(attribute("class", "new"));
                style.push(attribute("style", &format!("--delay:{}", super::decimal(delay, 2))));
                style.extend((is_line && paint.dash.is_empty()).then(|| attribute("pathLength", "1")));
            }
        }
        style.concat()
    }
}

fn corner_points(points: &[Point]) -> String {
    let points: Vec<String> =
        points.iter().map(|point| format!("{},{}", number(point.x), number(point.y))).collect();
    format!("points=\"{}\"", points.join(" "))
}

fn attribute(name: &str, value: &str) -> String {
    format!(" {name}=\"{value}\"")
}

/// Returns a rectangle's left and right corner radii. For a message label, they depend on the message kind.
pub(super) fn corners(ink: Ink, palette: Palette, unit: f32, place: Rect, own: f32) -> (f32, f32) {
    let most = (place.height / 2.0).min(place.width / 2.0);
    let (left, right) = if ink == Ink::TokenOutline(None) {
        let (left, right) = palette.corners(MessageKind::Request);
        (left * unit, right * unit)
    } else {
        (own, own)
    };
    (left.min(most), right.min(most))
}
