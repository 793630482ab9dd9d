//! Places the cards in a column per role, or in a stack of rows, or in a ring if they are peers. It picks the largest font size at
//! which no cards overlap. Lengths in constants are pixels at unit 1.

use super::card_size::{CardSize, card_size};
use super::frame::{Frame, Topology};
use super::node::Face;
use super::rows::NOTE_HEIGHT;
use super::style::{PHONE_WIDTH, Style, styles};
use super::tray::{SIDE_WIDTH, TrayPlace, Trays};
use crate::protocols::depiction;
use crate::typesetting::count;
use crate::{Column, Point, Rect, Size, View};
use protocol::{NodeId, Role, Setup};

/// The space above the column titles, which does not scale.
pub(super) const HEADER: f32 = 6.0;
const MARGIN: f32 = 8.0;
const COLUMN_TITLE: f32 = 20.0;
/// The least space between a tray and the next card.
const AFTER_TRAY: f32 = 7.0;
const BETWEEN_CARDS: f32 = 3.0;
/// The space above a ring for a card's tag, and for messages that a node sends to itself.
const TAG: f32 = 12.0;
const LOOP: f32 = 26.0;
/// The width of a short label, such as "accept (1, x)".
const LABEL_WIDTH: f32 = 110.0;
const FLAT_HEIGHT: f32 = 26.0;
/// The width by which rows grow if the stage has room to spare, and the most space between them.
const ROW_GROWTH_MAX: f32 = 140.0;
const LOG_GROWTH_MAX: f32 = 220.0;
const BETWEEN_ROWS_MAX: f32 = 36.0;
/// The additional space between the rows of different roles.
const BETWEEN_ROLES: f32 = 6.0;
/// The width of the gaps that messages keep before rows grow.
const WIDE_GAP: f32 = 150.0;
/// The room to the right of the rows for a note, such as "in both quorums".
const ASIDE: f32 = 110.0;
/// The width of the gutter for a stack's messages.
const GUTTER: std::ops::RangeInclusive<f32> = 84.0..=260.0;
/// The width that the gutter keeps before rows grow.
const ROOMY_GUTTER: f32 = 190.0;

/// The place where the stage is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Medium {
    /// The user's own screen. Messages get room before the text grows.
    Screen,
    /// Like a screen, but the cards have no buttons.
    Picture,
    /// A presentation. The text is as large as the back row needs, even if that crowds the messages.
    Projector,
    /// Like a projector, but the cards have no buttons.
    Slide,
}

impl Medium {
    pub(super) fn is_projected(self) -> bool {
        matches!(self, Medium::Projector | Medium::Slide)
    }

    pub(super) fn has_buttons(self) -> bool {
        matches!(self, Medium::Screen | Medium::Projector)
    }
}

/// The visible nodes of one role.
struct Group {
    role: Role,
    nodes: Vec<NodeId>,
    size: CardSize,
    face: Face,
    tray_place: TrayPlace,
}

impl Group {
    fn has_rows(&self) -> bool {
        self.face.is_row()
    }

    /// Whether a dense style puts a card's lines side by side.
    fn is_flattened(&self) -> bool {
        self.role == Role::Acceptor && !self.has_rows()
    }

    fn card(&self, style: Style) -> Size {
        let is_flat = style.is_dense && self.is_flattened();
        let (widths, height) =
            if is_flat { (self.size.flat, FLAT_HEIGHT) } else { (self.size.stacked, self.size.height) };
        let width = if style.is_narrow { widths.narrow } else { widths.wide };
        Size { width: width * style.unit, height: height * style.unit }
    }

    /// Returns a card's height plus the space below it.
    fn pitch(&self, style: Style) -> f32 {
        let tray = style.trays.height(self.role, style.unit, self.tray_place);
        let has_full_tray = tray > 0.0 && style.trays != Trays::Short && !self.has_rows();
        let gap = style.unit * if has_full_tray { AFTER_TRAY } else { BETWEEN_CARDS };
        let beside = style.trays.height_beside(self.role, style.unit, self.tray_place);
        (self.card(style).height + tray + gap).max(beside)
    }
}

/// The space that a stage offers its cards and messages.
pub struct Room {
    /// The font size of the cards, in pixels.
    pub font_size: f32,
    /// The least distance between columns, in pixels at unit 1.
    pub gap: f32,
    /// Whether a button must lie on its card's heading.
    pub has_short_trays: bool,
}

/// Returns the space on a stage of this size.
pub fn stage_room(view: &View<'_>, size: Size, medium: Medium) -> Room {
    let Style { unit, gap, trays, .. } =
        Arrangement::best(view.setup(), &groups(view, size), size, medium).style;
    Room { font_size: 13.0 * unit, gap, has_short_trays: trays == Trays::Short }
}

fn groups(view: &View<'_>, stage: Size) -> Vec<Group> {
    let group = |role| {
        let nodes: Vec<NodeId> = view.shown().filter(|&node| view.setup().role(node) == role).collect();
        let face = Face::of(view.setup(), role);
        Group {
            role,
            size: card_size(view, role, &nodes),
            nodes,
            face,
            tray_place: TrayPlace::of(face, role, stage),
        }
    };
    view.setup().cluster().roles().into_iter().map(group).filter(|group| !group.nodes.is_empty()).collect()
}

impl Frame {
    pub(crate) fn new(view: &View<'_>, size: Size, medium: Medium) -> Self {
        let groups = groups(view, size);
        let Arrangement { style, rects, columns, topology, .. } =
            Arrangement::best(view.setup(), &groups, size, medium);
        Frame {
            size,
            medium,
            top: HEADER + if columns.is_empty() { 0.0 } else { COLUMN_TITLE * style.unit },
            unit: style.unit,
            trays: style.trays,
            is_narrow: style.is_narrow,
            is_flat: style.is_dense && groups.iter().any(Group::is_flattened),
            topology,
            rows: groups
                .iter()
                .filter(|group| group.has_rows())
                .flat_map(|group| group.nodes.clone())
                .collect(),
            columns: columns
                .into_iter()
                .map(|(role, x)| Column { title: text::plural_role(role), x })
                .collect(),
            rects,
            buttons: Vec::new(),
        }
    }
}

struct Arrangement {
    style: Style,
    rects: Vec<Rect>,
    columns: Vec<(Role, f32)>,
    topology: Topology,
    /// The width that each row gains beyond the least.
    row_growth: f32,
    fits: bool,
}

impl Arrangement {
    fn best(setup: &Setup, groups: &[Group], size: Size, medium: Medium) -> Self {
        let attempt = |style| Arrangement::new(setup, groups, size, style);
        let fitting = styles(size, medium).map(attempt).find(|arrangement| arrangement.fits);
        fitting.or_else(|| styles(size, medium).last().map(attempt)).expect("there is at least one style")
    }

    fn new(setup: &Setup, groups: &[Group], size: Size, style: Style) -> Self {
        let rects = vec![Rect { x: 0.0, y: 0.0, width: 0.0, height: 0.0 }; setup.size()];
        let mut this = Arrangement {
            style,
            rects,
            columns: Vec::new(),
            topology: Topology::Columns,
            row_growth: 0.0,
            fits: true,
        };
        let margin = MARGIN * style.unit;
        let area =
            Rect { x: margin, y: HEADER, width: size.width - 2.0 * margin, height: size.height - HEADER };
        match groups {
            [servers] if servers.face == Face::Row && servers.role == Role::Server => {
                this.stack(groups, area);
            }
            _ if groups.iter().any(|group| group.face == Face::Log) => this.stack(groups, area),
            [only] if depiction(setup).paxos().is_some() => this.columns(std::slice::from_ref(only), area),
            [servers] => {
                let has_loops = depiction(setup).style().has_self_messages && !style.is_dense;
                let top = style.unit * if has_loops { LOOP } else { TAG };
                this.ring(servers, Rect { y: area.y + top, height: area.height - top, ..area });
            }
            [proposers, acceptors, learner] | [learner, proposers, acceptors]
                if size.width < PHONE_WIDTH && learner.role == Role::Learner && learner.nodes.len() == 1 =>
            {
                this.columns_above_learner([proposers, acceptors, learner], area);
            }
            _ => this.columns(groups, area),
        }
        this
    }

    fn columns(&mut self, groups: &[Group], area: Rect) {
        let style = self.style;
        // Most messages go to or from the acceptors, so they get a wider gap.
        let weight = |group: &Group| {
            if group.role == Role::Acceptor && !style.is_narrow {
                if groups.len() == 3 { 1.25 } else { 1.7 }
            } else {
                1.0
            }
        };
        let weights: f32 = groups.iter().skip(1).map(weight).sum();
        let free = area.width - groups.iter().map(|group| group.card(style).width).sum::<f32>();
        let gaps = count(groups.len().saturating_sub(1));
        self.fits &= free >= gaps * style.gap * style.unit;
        let spare = (free - gaps * WIDE_GAP * style.unit).max(0.0);
        let is_last = groups.last().is_some_and(Group::has_rows) && !style.is_narrow;
        let aside = if is_last { (spare / 2.0).min(ASIDE * style.unit) } else { 0.0 };
        if let Some(rows) = groups.iter().find(|group| group.has_rows()) {
            self.grow_rows(rows, 0.6 * (spare - aside));
        }
        let free = free - self.row_growth - aside;
        let gap = (0.94 * free / weights.max(1.0)).min(260.0 * style.unit);
        let mut x = area.x + (free - gap * weights) / 2.0;
        for (index, group) in groups.iter().enumerate() {
            self.column(group, Rect { x, ..area });
            x += self.width(group) + gap * groups.get(index + 1).map_or(0.0, weight);
        }
    }

    fn grow_rows(&mut self, group: &Group, spare: f32) {
        let most = if group.face == Face::Log { LOG_GROWTH_MAX } else { ROW_GROWTH_MAX };
        self.row_growth = spare.clamp(0.0, most * self.style.unit);
    }

    fn width(&self, group: &Group) -> f32 {
        group.card(self.style).width + if group.has_rows() { self.row_growth } else { 0.0 }
    }

    /// Places rows below each other, between the gutter for their messages and their buttons. Clients are on the left.
    fn stack(&mut self, groups: &[Group], area: Rect) {
        let Style { unit, gap, trays, .. } = self.style;
        let (rows, clients): (Vec<&Group>, Vec<&Group>) = groups.iter().partition(|group| group.has_rows());
        let before: f32 = clients.iter().map(|group| group.card(self.style).width).sum();
        let has_side_tray =
            rows.iter().any(|group| group.tray_place == TrayPlace::Beside) && trays != Trays::None;
        let side = if has_side_tray { SIDE_WIDTH * unit } else { 0.0 };
        let free = area.width - before - rows[0].card(self.style).width - side;
        let least = (1.3 * gap).max(*GUTTER.start()) * unit;
        self.fits &= free >= least;
        // On a phone, the slots need every pixel.
        let is_phone = area.width < PHONE_WIDTH;
        let spare = if is_phone { free - least } else { 0.7 * (free - least.max(ROOMY_GUTTER * unit)) };
        self.grow_rows(rows[0], spare);
        let free = free - self.row_growth;
        let gutter = free.min(GUTTER.end() * unit);
        self.topology = Topology::Stack { gutter };
        let left = area.x + (free - gutter) / 2.0;
        for group in clients {
            self.column(group, Rect { x: left, ..area });
        }
        self.rows(&rows, Rect { x: left + before + gutter, ..area });
    }

    /// A phone has no room for messages between three columns, so the learner goes below the gap between the other two.
    fn columns_above_learner(&mut self, [proposers, acceptors, learner]: [&Group; 3], area: Rect) {
        let style = self.style;
        let gap_start = area.x + proposers.card(style).width;
        if acceptors.has_rows() {
            self.grow_rows(
                acceptors,
                area.right() - acceptors.card(style).width - gap_start - WIDE_GAP * style.unit,
            );
        }
        let gap_end = area.right() - self.width(acceptors);
        let Size { width, height } = learner.card(style);
        let x = (gap_start.midpoint(gap_end) - width / 2.0).max(gap_start + MARGIN * style.unit);
        let y = area.bottom() - learner.pitch(style);
        self.fits &= gap_end - gap_start >= LABEL_WIDTH * style.unit && x + width <= area.right();
        self.column(proposers, area);
        self.column(acceptors, Rect { x: gap_end, height: y - area.y, ..area });
        self.rects[learner.nodes[0].index()] = Rect { x, y, width, height };
    }

    /// Stacks a group at the left of an area.
    fn column(&mut self, group: &Group, area: Rect) {
        if group.has_rows() {
            return self.rows(&[group], area);
        }
        let unit = self.style.unit;
        let Size { width, height } = group.card(self.style);
        let least = group.pitch(self.style);
        let title = COLUMN_TITLE * unit;
        let room = area.height - title;
        let cards = count(group.nodes.len());
        let pitch = (room / cards).min(190.0 * unit);
        self.fits &= pitch >= least;
        let top = area.y + title + (room - pitch * (cards - 1.0) - least) / 2.0;
        for (index, node) in group.nodes.iter().enumerate() {
            self.rects[node.index()] = Rect { x: area.x, y: top + pitch * count(index), width, height };
        }
        self.columns.push((group.role, area.x + width / 2.0));
    }

    /// Stacks rows at the left of an area, below their legend and their headings.
    fn rows(&mut self, groups: &[&Group], area: Rect) {
        let Style { unit, is_dense, .. } = self.style;
        let note = (NOTE_HEIGHT + BETWEEN_CARDS) * unit;
        // Ballots have the counts of quorums at both ends, and logs have what is chosen below them.
        let (above, below) = match groups[0].face {
            Face::Log => (note, note),
            _ if is_dense => (note, 0.0),
            _ => (2.0 * note, note),
        };
        let title = COLUMN_TITLE * unit + above;
        let rows = count(groups.iter().map(|group| group.nodes.len()).sum());
        let heights = groups.iter().map(|group| count(group.nodes.len()) * group.pitch(self.style));
        let least = heights.sum::<f32>() + count(groups.len() - 1) * BETWEEN_ROLES * unit;
        let spare = area.height - title - below - least;
        self.fits &= spare >= 0.0;
        let between = (spare / rows).min(BETWEEN_ROWS_MAX * unit);
        let mut y = area.y + title + (spare - between * (rows - 1.0)) / 2.0;
        for group in groups {
            let width = self.width(group);
            let height = group.card(self.style).height;
            for node in &group.nodes {
                self.rects[node.index()] = Rect { x: area.x, y, width, height };
                y += group.pitch(self.style) + between;
            }
            y += BETWEEN_ROLES * unit;
        }
    }

    /// Places a group clockwise from the top, stretched to fill an area. If the ring is too low, its upper cards move up.
    fn ring(&mut self, group: &Group, area: Rect) {
        self.topology = Topology::Ring;
        let fitted = self.fits;
        self.warped_ring(group, area, |down| down);
        if fitted && !self.fits {
            self.fits = true;
            self.warped_ring(group, area, |down| down * down.sqrt());
        }
    }

    /// `warp` maps a card's depth in a regular ring, from 0 to 1, to its actual depth.
    fn warped_ring(&mut self, group: &Group, area: Rect, warp: fn(f32) -> f32) {
        let Style { unit, gap, is_dense, .. } = self.style;
        let nodes = group.nodes.len();
        let Size { width, height } = group.card(self.style);
        let pitch = group.pitch(self.style);
        let on_circle = |index: usize| {
            let (sin, cos) = sin_cos(f64::from(count(index)) / f64::from(count(nodes)));
            let side = if sin.abs() < 0.01 { 0.0 } else { sin.signum() };
            if is_dense {
                Point { x: side, y: count(index.min(nodes - index)) }
            } else {
                Point { x: sin, y: 1.0 - cos }
            }
        };
        let points: Vec<Point> = (0..nodes).map(on_circle).collect();
        let (right, bottom) = points.iter().fold((0.5_f32, 0.0_f32), |(x, y), at| (x.max(at.x), y.max(at.y)));
        let depth = area.height - pitch;
        let reach = ((area.width - width) / 2.0).min(0.7 * depth + 1.3 * width);
        self.fits &= depth >= 0.0 && reach >= 0.0;
        let mut taken: Vec<Rect> = Vec::new();
        for (node, at) in group.nodes.iter().zip(points) {
            let down = if nodes == 1 { 0.5 } else { warp(at.y / bottom) };
            let centre =
                Point { x: area.centre().x + reach * at.x / right, y: area.y + height / 2.0 + depth * down };
            let space = Rect::around(centre, width + 0.6 * gap * unit, pitch + 0.2 * gap * unit);
            self.fits &= taken.iter().all(|other| space.overlap(other) <= 0.0);
            taken.push(space);
            self.rects[node.index()] = Rect::around(centre, width, height);
        }
    }
}

/// Returns the sine and cosine of a fraction of a turn. A Taylor series gives the same result on every platform.
#[expect(clippy::cast_possible_truncation, reason = "between -1 and 1")]
pub(super) fn sin_cos(turn: f64) -> (f32, f32) {
    // The series converges slowly beyond half a turn.
    let turn = if turn > 0.5 { turn - 1.0 } else { turn };
    let x = std::f64::consts::TAU * turn;
    let mut sin = 0.0;
    let mut cos = 0.0;
    let mut term = 1.0;
    for n in 0_u32..24 {
        match n % 4 {
            0 => cos += term,
            1 => sin += term,
            2 => cos -= term,
            _ => sin -= term,
        }
        term *= x / f64::from(n + 1);
    }
    (sin as f32, cos as f32)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sin_cos_matches_std() {
        for part in -24..=72 {
            let turn = f64::from(part) / 96.0;
            let (sin, cos) = sin_cos(turn);
            let (std_sin, std_cos) = (std::f64::consts::TAU * turn).sin_cos();
            let is_near = |a: f32, b: f64| (f64::from(a) - b).abs() < 1e-7;
            assert!(is_near(sin, std_sin) && is_near(cos, std_cos), "{turn}: {sin}, {cos}");
        }
    }
}
