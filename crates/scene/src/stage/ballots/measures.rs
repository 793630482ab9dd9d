//! The sizes of rows, desks and their pieces at unit 1. They follow from the cluster alone, so no step moves a card.

use crate::View;
use crate::protocols::depiction;
use crate::stage::card_size::{CardSize, Widths};
use crate::stage::fit::{Fitter, SHORT_LENGTH};
use crate::stage::piece::{DISC_PADDING, STAR_WIDTH};
use crate::typesetting::{Font, ShortForms, count};
use protocol::synod::{Config, Layout, Learning};
use protocol::{Ballot, NodeId, Role};

pub(super) const PADDING: f32 = 8.0;
pub(super) const GAP: f32 = 4.0;
pub(super) const DISC: f32 = 28.0;
pub(super) const VALUE_FONT_SIZE: u8 = 15;
/// The heights of a desk's lines, from the top.
pub(in crate::stage) const HEAD: f32 = 22.0;
pub(super) const VALUE_LINE: f32 = 34.0;
pub(super) const SEAT_LINE: f32 = 19.0;
pub(super) const REPORT_LINE: f32 = 18.0;
const FOOT: f32 = 3.0;
/// The width of a seat that is too small for a name.
pub(super) const SMALL_SEAT: f32 = 13.0;
pub(super) const ABANDONED_MIN: f32 = 18.0;
/// With more proposers, each has one line below its name.
const FULL_DESKS_MAX: usize = 3;

/// The catalogue keys of the words before a proposer's value and seats.
const CAPTIONS: [&str; 6] =
    ["desk-wants", "desk-adopts", "desk-proposes", "field-learned", "field-promises", "desk-votes"];

pub(in crate::stage) struct Measures {
    /// The width of the longest value's disc, and of a ballot's column.
    pub(super) value: f32,
    pub(super) column: f32,
    /// The width of a row's name.
    pub(super) name: f32,
    /// The width of a desk's captions, with the gap after them. A narrow desk has none.
    pub(super) caption: f32,
    /// The width of all seats of a proposer.
    pub(super) seats: f32,
    /// The width of a report with its star.
    report: f32,
    pub(super) has_small_desks: bool,
    has_servers: bool,
    pub(super) is_narrow: bool,
}

/// Returns a ballot in full, and without the parentheses of a pair.
pub(crate) fn ballot_forms(view: &View<'_>, short: &ShortForms, ballot: Ballot) -> [String; 2] {
    let text = view.notation().ballot(ballot);
    [short.within(&text, SHORT_LENGTH), short.within(&text, 3).replace(['(', ')'], "")]
}

/// Writes a vote. A pair needs no second pair of parentheses.
pub(super) fn vote_text(ballot: &str, value: &str) -> String {
    if ballot.starts_with('(') { format!("{ballot} {value}") } else { format!("({ballot}, {value})") }
}

fn widest(font: Font, texts: impl IntoIterator<Item = String>) -> f32 {
    texts.into_iter().map(|text| font.width(&text)).fold(0.0, f32::max)
}

fn widest_name(view: &View<'_>, nodes: impl Iterator<Item = NodeId>, is_narrow: bool) -> f32 {
    let fitter = Fitter::with_forms(view, ShortForms::with_values(view, std::iter::empty()), is_narrow);
    widest(Font::STAGE_BOLD, nodes.map(|node| fitter.name(&view.notation().node(node))))
}

impl Measures {
    pub fn new(view: &View<'_>, config: &Config, is_narrow: bool) -> Self {
        let setup = view.setup();
        let short = ShortForms::with_values(view, std::iter::empty());
        let length = if is_narrow { 5 } else { SHORT_LENGTH };
        let values = || setup.cluster().values().into_iter().map(|value| short.value(value.as_str(), length));
        let ballots =
            setup.proposers().map(|proposer| ballot_forms(view, &short, Ballot { round: 4, proposer }));
        let ballot = widest(Font::STAGE_BOLD, ballots.map(|[whole, _]| whole));
        let value = (widest(Font::bold(VALUE_FONT_SIZE.into()), values()) + DISC_PADDING).max(DISC);
        let vote = ballot + widest(Font::STAGE_BOLD, values()) + Font::STAGE_BOLD.width("(, )");
        let captions = CAPTIONS.map(|key| view.notation().say(key, &[]));
        let has_servers = config.layout == Layout::Together;
        let has_small_desks = !has_servers && config.proposers.len() > FULL_DESKS_MAX;
        let names = widest_name(view, config.acceptor_ids(), is_narrow);
        let seats = count(config.promise_quorum().max(config.accept_quorum()) as usize);
        let named_seats = count(config.acceptor_ids().count().min(3)) * (names.min(40.0) + 10.0);
        let has_small_seats = has_small_desks || has_servers && is_narrow;
        Measures {
            value,
            column: (value + 12.0).max(ballot + 14.0),
            name: names.max(if has_servers { status_width(view, is_narrow) } else { 0.0 }) + 2.0 * PADDING,
            caption: if is_narrow || has_small_desks {
                0.0
            } else {
                widest(Font::STAGE, captions) + 1.5 * GAP
            },
            seats: if has_small_seats { seats * SMALL_SEAT } else { named_seats.max(seats * SMALL_SEAT) },
            report: vote + 2.0 * GAP + STAR_WIDTH,
            has_small_desks,
            has_servers,
            is_narrow,
        }
    }

    /// The width of a proposer's own value and of an adopted one.
    pub(super) fn values(&self) -> f32 {
        2.0 * self.value + GAP
    }

    /// The width of a server's value, below its caption.
    pub(super) fn server_value(&self) -> f32 {
        // On a phone, an abandoned value has room for one letter.
        if self.is_narrow {
            self.value + ABANDONED_MIN + 2.0 * GAP
        } else {
            self.values().max(self.caption) + GAP
        }
    }

    /// The width of a server's seats, above their reports.
    pub(super) fn server_seats(&self) -> f32 {
        if self.is_narrow { self.seats } else { self.seats.max(self.report) }
    }

    /// Returns the part of a row that holds its columns.
    pub(super) fn track(&self, row_width: f32) -> std::ops::Range<f32> {
        self.before_track()..row_width - GAP
    }

    fn before_track(&self) -> f32 {
        self.name + if self.has_servers { self.server_value() + self.server_seats() + PADDING } else { 0.0 }
    }

    fn width(&self, view: &View<'_>, config: &Config, role: Role) -> f32 {
        let name = widest_name(view, view.setup().with_role(role), self.is_narrow);
        let content = match role {
            Role::Proposer if self.has_small_desks => self.values() + GAP + self.seats,
            Role::Proposer => {
                let reports = if self.is_narrow { self.report } else { 2.0 * self.report - STAR_WIDTH };
                (self.caption + self.values().max(self.seats)).max(reports.min(190.0))
            }
            Role::Learner if config.learning == Learning::Direct => {
                self.report.max(self.seats.min(if self.is_narrow { 64.0 } else { 80.0 }))
            }
            Role::Learner => self.value + 2.0 * GAP,
            _ => {
                let (usual, columns) = if self.is_narrow {
                    (96.0, self.column + 44.0)
                } else {
                    (150.0, 2.0 * self.column + 20.0)
                };
                return self.before_track() + columns.max(usual) + GAP;
            }
        };
        let label = Font::STAGE_BOLD.width(&view.notation().say("card-number", &[]));
        let status = if role == Role::Proposer { label + GAP + ballot_width(view) } else { 0.0 };
        content.max(name + GAP + status + GAP) + 2.0 * PADDING
    }
}

/// The width of a high ballot.
fn ballot_width(view: &View<'_>) -> f32 {
    let short = ShortForms::with_values(view, std::iter::empty());
    let ballots =
        view.setup().proposers().map(|proposer| ballot_forms(view, &short, Ballot { round: 40, proposer }));
    widest(Font::STAGE_BOLD, ballots.map(|[whole, _]| whole))
}

/// The width of the words beside and below a server's name: its ballot, or its part in an election.
fn status_width(view: &View<'_>, is_narrow: bool) -> f32 {
    match (view.setup().cluster().elects(), is_narrow) {
        (true, false) => 96.0,
        (true, true) => 54.0,
        (false, _) => ballot_width(view),
    }
}

/// Returns the size of a role's cards, if the protocol is single-decree Paxos.
pub(in crate::stage) fn card_size(view: &View<'_>, role: Role) -> Option<CardSize> {
    let config = depiction(view.setup()).paxos()?;
    let [wide, narrow] = [false, true].map(|is_narrow| Measures::new(view, config, is_narrow));
    let full_desk = HEAD + VALUE_LINE + SEAT_LINE + REPORT_LINE + FOOT;
    let height = match (role, config.acceptor_count()) {
        (Role::Proposer, _) if !wide.has_small_desks => full_desk,
        (Role::Learner, _) if config.learning == Learning::Direct && config.learners.len() <= 3 => full_desk,
        (Role::Proposer | Role::Learner, _) => HEAD + VALUE_LINE,
        (Role::Acceptor, ..=4) => 48.0,
        (Role::Acceptor, 5..=6) => 38.0,
        (Role::Acceptor, _) => 30.0,
        _ => 46.0,
    };
    let [wide, narrow] = [wide, narrow].map(|measures| measures.width(view, config, role).ceil());
    Some(CardSize { height, stacked: Widths { wide, narrow }, flat: Widths { wide, narrow } })
}
