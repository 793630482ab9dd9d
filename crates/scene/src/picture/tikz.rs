//! Writes a drawing as TikZ, for Beamer and plain `pdflatex`.

use super::number::{decimal, number};
use super::paint::{Face, Paint, paint};
use super::svg::corners;
use super::{Palette, Theme, latex};
use crate::{Anchor, Drawing, Ink, Part, Point, Rect, Shape};
use protocol::Set;

/// Whether the TikZ output is a fragment or a complete document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fit {
    /// A fragment for a document that already loads TikZ.
    Inline,
    /// A complete document that contains only the picture.
    Document,
}

/// The space below the title of a Beamer frame in either aspect ratio, in points (108 by 72 millimetres).
const FRAME: (f32, f32) = (307.0, 205.0);
/// The font size in points. All other sizes are scaled from it, so that LaTeX never requests an unavailable font size.
const FONT_SIZE: f32 = 10.0;
/// The margin of a document's page, in points.
const MARGIN: f32 = 6.0;

/// Writes a drawing as a `tikzpicture` that fills a Beamer frame. Use `\resizebox` to change its size.
pub(super) fn picture(drawing: &Drawing, palette: Palette, fit: Fit) -> String {
    let scale = (FRAME.0 / drawing.size.width).min(FRAME.1 / drawing.size.height);
    let mut pen = Pen { palette, scale, unit: drawing.unit, text: String::new(), colours: Set::default() };
    pen.background(drawing);
    drawing.parts.iter().for_each(|part| pen.part(part));
    let picture = format!("{HEAD}{}{}\\end{{tikzpicture}}\n", pen.definitions(), pen.text);
    match fit {
        Fit::Inline => format!(
            "% Needs \\usepackage{{tikz}}. To resize: \\resizebox{{\\textwidth}}{{!}}{{...}}\n{picture}"
        ),
        Fit::Document => document(&picture, drawing, scale),
    }
}

const HEAD: &str = "\\begin{tikzpicture}[x=1pt, y=-1pt, line cap=butt, line join=round,\n  \
     every node/.style={inner sep=0pt, outer sep=0pt},\n  \
     paxo prose/.style={font=\\fontsize{10}{12}\\selectfont\\sffamily},\n  \
     paxo bold/.style={font=\\fontsize{10}{12}\\selectfont\\sffamily\\bfseries}]\n";

fn document(picture: &str, drawing: &Drawing, scale: f32) -> String {
    let side = |length: f32| number((length * scale + 2.0 * MARGIN).ceil());
    format!(
        "\\documentclass{{article}}\n\\usepackage[paperwidth={}pt, paperheight={}pt, margin={}pt]{{geometry}}\n\
         \\usepackage{{tikz}}\n\\pagestyle{{empty}}\n\\setlength{{\\parindent}}{{0pt}}\n\
         \\setlength{{\\topskip}}{{0pt}}\n\\begin{{document}}\n{picture}\\end{{document}}\n",
        side(drawing.size.width),
        side(drawing.size.height),
        // Leave a point of slack, because LaTeX reports an exactly filled page as overfull.
        number(MARGIN - 1.0),
    )
}

struct Pen {
    palette: Palette,
    scale: f32,
    unit: f32,
    text: String,
    colours: Set<&'static str>,
}

impl Pen {
    fn line(&mut self, line: &str) {
        self.text.push_str(line);
        self.text.push('\n');
    }

    /// Draws the background. In the light theme it is white, to match slides.
    fn background(&mut self, drawing: &Drawing) {
        let size = drawing.size;
        let all = self.rectangle(Rect { x: 0.0, y: 0.0, width: size.width, height: size.height });
        self.line(&format!("\\useasboundingbox {all};"));
        let background = self.colour(self.background_token());
        self.line(&format!("\\fill[{background}] {all};"));
    }

    fn background_token(&self) -> &'static str {
        match self.palette.theme {
            Theme::Light => "panel",
            Theme::Dark => "bg",
        }
    }

    fn definitions(&self) -> String {
        let define = |token: &&'static str| {
            let digits = self.palette.colour(token).trim_start_matches('#').to_ascii_uppercase();
            format!("\\definecolor{{{}}}{{HTML}}{{{digits}}}\n", colour_name(token))
        };
        self.colours.iter().map(define).collect()
    }

    /// Returns a colour's LaTeX name, and records that it needs a definition.
    fn colour(&mut self, token: &'static str) -> String {
        self.colours.insert(token);
        colour_name(token)
    }

    fn length(&self, length: f32) -> String {
        number(length * self.scale)
    }

    /// Formats a stroke width or dash length, which scales with the drawing's unit.
    fn measure(&self, length: f32) -> String {
        number((length * self.scale * self.unit).max(0.1))
    }

    fn point(&self, Point { x, y }: Point) -> String {
        format!("({},{})", self.length(x), self.length(y))
    }

    fn rectangle(&self, Rect { x, y, width, height }: Rect) -> String {
        format!(
            "{} rectangle {}",
            self.point(Point { x, y }),
            self.point(Point { x: x + width, y: y + height })
        )
    }

    fn part(&mut self, part: &Part) {
        let paint = paint(part, self.palette);
        if let Shape::Text(at, anchor, text) = &part.shape {
            self.label(*at, *anchor, text, &paint);
            return;
        }
        let style = self.style(&paint);
        let path = match &part.shape {
            Shape::Line(from, to) => format!("{} -- {}", self.point(*from), self.point(*to)),
            Shape::Polygon(points) => format!("{} -- cycle", self.lines(points)),
            Shape::Circle(at, radius) => {
                format!("{} circle[radius={}pt]", self.point(*at), self.length(*radius))
            }
            Shape::Rect(rect, radius) => self.rounded(part.ink, *rect, *radius),
            Shape::Text(..) => return,
        };
        self.line(&format!("\\path[{style}] {path};"));
    }

    /// Formats a polyline through the points.
    fn lines(&self, points: &[Point]) -> String {
        points.iter().map(|point| self.point(*point)).collect::<Vec<_>>().join(" -- ")
    }

    fn rounded(&self, ink: Ink, rect: Rect, own: f32) -> String {
        let (left, right) = corners(ink, self.palette, self.unit, rect, own);
        if left.max(right) <= 0.0 {
            return self.rectangle(rect);
        }
        let Rect { x, y, width, height } = rect;
        let at = |x: f32, y: f32| self.point(Point { x, y });
        let middle = x + width / 2.0;
        let end = x + width;
        let bottom = y + height;
        // TikZ rounds a corner only if both adjacent lines are longer than the radius.
        let corner =
            |radius: f32| format!("[rounded corners={}pt]", number((radius * self.scale - 0.01).max(0.0)));
        format!(
            "{} {} -- {} -- {} {} -- {} -- {} [sharp corners] -- cycle",
            at(middle, y),
            corner(right),
            at(end, y),
            at(end, bottom),
            corner(left),
            at(x, bottom),
            at(x, y),
        )
    }

    fn label(&mut self, at: Point, anchor: Anchor, text: &str, paint: &Paint) {
        let Some(face) = paint.type_face else { return };
        let anchor = match anchor {
            Anchor::Start => "base west",
            Anchor::Middle => "base",
            Anchor::End => "base east",
        };
        let size = decimal(face.size * self.unit * self.scale / FONT_SIZE, 3);
        let mut style = vec![format!("{}, anchor={anchor}, scale={size}", face_name(face))];
        if let Some(fill) = paint.fill {
            style.push(format!(", text={}", self.colour(fill)));
        }
        if face.has_halo {
            style.push(format!(", fill={}, inner sep=1pt", self.colour(self.background_token())));
        }
        style.push(opacity(paint));
        self.line(&format!("\\node[{}] at {} {{{}}};", style.concat(), self.point(at), latex(text)));
    }

    fn style(&mut self, paint: &Paint) -> String {
        let mut style: Vec<String> = Vec::new();
        if let Some(fill) = paint.fill {
            style.push(format!("fill={}", self.colour(fill)));
        }
        if let Some(stroke) = paint.stroke {
            style.push(format!("draw={}, line width={}pt", self.colour(stroke), self.measure(paint.width)));
            let (dashes, _) = paint.dash.as_chunks();
            let pairs: Vec<String> = dashes
                .iter()
                .map(|&[on, off]| format!("on {}pt off {}pt", self.measure(on), self.measure(off)))
                .collect();
            if !pairs.is_empty() {
                style.push(format!("dash pattern={}", pairs.join(" ")));
            }
        }
        style.join(", ") + &opacity(paint)
    }
}

fn opacity(paint: &Paint) -> String {
    let opacity = paint.opacity;
    if opacity < 1.0 { format!(", opacity={}", number(opacity)) } else { String::new() }
}

fn face_name(face: Face) -> &'static str {
    if face.is_bold { "paxo bold" } else { "paxo prose" }
}

/// Converts a token name to a colour name. Hyphens are removed because `xcolor` reads them as the complement.
fn colour_name(token: &str) -> String {
    format!("paxo{}", token.replace('-', ""))
}
