//! The size of a role's cards at unit 1.
//!
//! A card has room for the longest lines that its cluster usually leads to, and keeps that size for the whole run. Longer
//! content is shortened.

use super::card::{Dots, Line, ValuePill};
use super::fit::{Brevity, Fitter, GAP, LINE_HEIGHT, PADDING_X, PADDING_Y, head_width, line_width};
use crate::protocols::depiction;
use crate::typesetting::{Font, ShortForms};
use crate::{Face, View};
use protocol::{Ballot, NodeId, Role, Setup};
use text::say;

/// A typical command of a client.
const COMMAND: &str = "m4";

/// The longest content to expect on a role's cards.
#[derive(Default)]
pub struct Template {
    pub headlines: Vec<String>,
    /// In a log's row, the first line is the one below the name.
    pub lines: Vec<Line>,
    /// The number of lines that a card shows at once. A row does not need it.
    pub rows: u8,
}

/// Builds the lines of a [`Template`] from the cluster's widest ballot and value. Labels are given by their catalogue keys.
pub struct Samples<'a> {
    view: &'a View<'a>,
    ballot: String,
    value: String,
}

fn widest(texts: impl Iterator<Item = String>) -> Option<String> {
    texts.max_by(|a, b| Font::EM_BOLD.width(a).total_cmp(&Font::EM_BOLD.width(b)))
}

impl<'a> Samples<'a> {
    pub(super) fn new(view: &'a View<'a>) -> Self {
        let cluster = view.setup().cluster();
        let owners = view.setup().nodes().filter(|&node| cluster.owns_numbers(node));
        let ballots = owners.map(|proposer| view.notation().ballot(Ballot { round: 40, proposer }));
        let values = cluster.values().into_iter().map(ToString::to_string).chain([COMMAND.to_owned()]);
        Samples {
            view,
            ballot: widest(ballots).unwrap_or_default(),
            value: widest(values).unwrap_or_default(),
        }
    }

    pub fn setup(&self) -> &Setup {
        self.view.setup()
    }

    pub fn word(&self, key: &str) -> String {
        self.view.notation().say(key, &[("value", self.value.as_str().into())])
    }

    pub fn text(&self, label: &str, text: &str) -> Line {
        Line::plain(self.word(label), text.to_owned())
    }

    pub fn ballot(&self, label: &str) -> Line {
        self.text(label, &self.ballot)
    }

    pub fn value(&self, label: &str) -> Line {
        Line { value: Some(ValuePill { text: self.value.clone(), slot: 0 }), ..self.text(label, "") }
    }

    /// Adds a count of replies to a line.
    pub fn counted(&self, line: Line) -> Line {
        // A larger quorum is written as a number if its dots do not fit.
        let need = self.view.setup().quorums().map_or(2, |quorums| quorums.accept.min(3));
        Line { dots: Some(Dots { have: 0, need, of: need }), ..line }
    }

    pub fn count(&self, label: &str) -> Line {
        self.counted(self.text(label, ""))
    }
}

/// The widths of a card with whole labels, and with the shortest ones.
#[derive(Clone, Copy)]
pub(super) struct Widths {
    pub wide: f32,
    pub narrow: f32,
}

pub(super) struct CardSize {
    pub height: f32,
    /// With the lines below each other.
    pub stacked: Widths,
    /// With the lines side by side.
    pub flat: Widths,
}

pub(super) fn card_size(view: &View<'_>, role: Role, nodes: &[NodeId]) -> CardSize {
    if let Some(size) = super::ballots::measures::card_size(view, role) {
        return size;
    }
    if Face::of(view.setup(), role) == Face::Log {
        return super::logs::measures::card_size(view, role);
    }
    let mut template = depiction(view.setup()).template(&Samples::new(view), role);
    template.headlines.push(say("card-down", &[]));
    let widths = |is_narrow: bool| {
        let forms = ShortForms::with_values(view, [COMMAND.to_owned()].into_iter());
        let fitter = Fitter::with_forms(view, forms, is_narrow);
        let name =
            widest(nodes.iter().map(|&node| fitter.name(&view.notation().node(node)))).unwrap_or_default();
        let brevity = if is_narrow { Brevity::Label } else { Brevity::Value };
        let heads = template.headlines.iter().map(|text| head_width(&name, &fitter.headline(text, brevity)));
        let lines = template.lines.iter().map(|line| line_width(&fitter.line(line, brevity)));
        let stacked = heads.chain(lines).fold(0.0, f32::max);
        let row: f32 = template.lines.iter().map(|line| GAP + line_width(&fitter.flat_line(line))).sum();
        let down = GAP + Font::STAGE_BOLD.width(&say("card-down", &[]));
        [stacked, head_width(&name, "") + row.max(down)].map(|text| (text + PADDING_X).ceil() + 1.0)
    };
    let [wide, flat_wide] = widths(false);
    let [narrow, flat_narrow] = widths(true);
    CardSize {
        height: PADDING_Y + LINE_HEIGHT * f32::from(template.rows + 1),
        stacked: Widths { wide, narrow },
        flat: Widths { wide: flat_wide, narrow: flat_narrow },
    }
}
