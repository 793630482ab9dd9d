//! Decides which tokens get which form of their label, and which share one.

use super::Size;
use super::emphasis::Prominence;
use super::frame::Frame;
use super::label::{Form, Labels};
use super::place::Point;
use super::route::Curve;
use super::spots::{Draft, Spot, Stop, dot_size};
use super::tokens::{Token, hue};
use crate::View;
use crate::narration::describe_message;
use crate::typesetting::Placer;
use protocol::Role;
use sim::Packet;

/// The reach of a dot that finds no room on its route.
const FAR_REACH: f32 = 2.6;
/// The forms of a label, from the fullest to the shortest.
const FORMS: [Form; 4] = [Form::Full, Form::Stacked, Form::Short, Form::Kind];
/// More equal messages than this always share a label.
const SEPARATE_LABELS_MAX: usize = 3;
/// The largest fraction of a dot's touch target that may cover something else.
const DOT_COVERS_MAX: f32 = 0.17;

/// On a phone a label strays less from its arrow, because the next arrow is never far.
const PHONE_REACH: f32 = 0.5;

/// A loop is too small to hold its label, which lies beside it.
const LOOP_REACH: f32 = 1.4;

/// How much room labels may take.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Thrift {
    /// On the user's own screen, a few equal messages have a label each.
    Generous,
    /// Equal messages share a label.
    Shared,
    /// A shared label is short, and does not say whose messages it stands for.
    Terse,
}

#[derive(Clone)]
pub(super) struct Labeller<'a> {
    view: &'a View<'a>,
    placer: Placer,
    unit: f32,
    is_projected: bool,
    is_narrow: bool,
    is_phone: bool,
    /// The routes of all messages. A new label avoids those of the others if it can.
    pub arrows: Vec<Curve>,
    /// The arrowheads, which a label avoids if it has another free spot.
    pub arrowheads: Vec<Point>,
}

impl<'a> Labeller<'a> {
    pub fn new(view: &'a View<'a>, frame: &Frame, placer: Placer) -> Self {
        let is_projected = frame.medium.is_projected();
        Labeller {
            view,
            placer,
            unit: frame.unit,
            is_narrow: frame.is_narrow,
            is_projected,
            is_phone: frame.is_phone(),
            arrows: Vec::new(),
            arrowheads: Vec::new(),
        }
    }

    /// A duplicate keeps its own label, which has a mark. Messages to learners go the other way, so they need one too.
    fn can_share_label(&self, one: &Draft<'_>, other: &Draft<'_>) -> bool {
        let fate = |draft: &Draft<'_>| {
            (draft.state, draft.stop, self.view.setup().role(draft.packet.to) == Role::Learner)
        };
        one.packet.message == other.packet.message
            && fate(one) == fate(other)
            && one.packet.copy_of.or(other.packet.copy_of).is_none()
    }

    /// Places the labels of one round, and returns the tokens that have one.
    pub fn place_labels(&mut self, drafts: &[&Draft<'_>], thrift: Thrift) -> Vec<Token> {
        let mut groups: Vec<Vec<&Draft<'_>>> = Vec::new();
        for &draft in drafts {
            match groups.iter_mut().find(|group| self.can_share_label(group[0], draft)) {
                Some(group) => group.push(draft),
                None => groups.push(vec![draft]),
            }
        }
        let is_few = groups.iter().all(|group| group.len() <= SEPARATE_LABELS_MAX);
        let usual: Vec<_> = drafts.iter().filter(|draft| draft.prominence == Prominence::Usual).collect();
        if thrift == Thrift::Generous && !self.is_projected && is_few && !usual.is_empty() {
            let mut trial = self.clone();
            if let Some(tokens) = usual.iter().map(|draft| trial.place_label(draft, Form::Full)).collect() {
                *self = trial;
                return tokens;
            }
        }
        groups.iter().filter_map(|group| self.place_shared(group, thrift)).collect()
    }

    /// Places the label of equal messages on the first whose route has room for the fullest form.
    fn place_shared(&mut self, group: &[&Draft<'_>], thrift: Thrift) -> Option<Token> {
        let packets: Vec<&Packet> = group.iter().map(|draft| draft.packet).collect();
        let is_quiet = |draft: &Draft<'_>| draft.prominence == Prominence::Quiet;
        let are_all_quiet = group.iter().all(|draft| is_quiet(draft));
        let mut members: Vec<_> = group.iter().filter(|member| are_all_quiet || !is_quiet(member)).collect();
        // The label stays with the token that had it.
        members.sort_by_cached_key(|member| member.earlier.is_none_or(|token| token.is_dot));
        let bare = &members[0].labels;
        let shared = &bare.shared_by(self.view, &packets);
        let forms: &[(&Labels, Form)] = match thrift {
            Thrift::Terse if bare.get(Form::Full).rows.len() > 1 => {
                &[(bare, Form::Short), (bare, Form::Kind)]
            }
            _ if thrift == Thrift::Terse || are_all_quiet => &FORMS.map(|form| (bare, form)),
            _ => &[
                (shared, Form::Full),
                (shared, Form::Stacked),
                (shared, Form::Short),
                (bare, Form::Full),
                (bare, Form::Short),
                (bare, Form::Kind),
            ],
        };
        let mut place = |is_afresh: bool| {
            forms.iter().find_map(|&(labels, form)| {
                members.iter().find_map(|&&member| {
                    let earlier = member.earlier.filter(|token| !(is_afresh && token.is_dot));
                    self.place_label(&Draft { labels: labels.clone(), earlier, ..*member }, form)
                })
            })
        };
        // A dot that has been pushed close to its receiver has no room ahead. Its label then appears behind it.
        let is_waiting = |member: &&&Draft<'_>| member.stop == Stop::Midway && member.earlier.is_some();
        let may_start_afresh = thrift != Thrift::Generous && members.iter().any(is_waiting);
        let token = place(false).or_else(|| may_start_afresh.then(|| place(true))?)?;
        Some(Token { stands_for: packets.iter().map(|packet| packet.id).collect(), ..token })
    }

    /// Places arrived or lost tokens. One that gets no label becomes a dot.
    pub fn place_finished(&mut self, drafts: &[Draft<'_>]) -> Vec<Token> {
        let mut tokens = self.place_labels(&drafts.iter().collect::<Vec<_>>(), Thrift::Generous);
        for draft in drafts {
            let id = draft.packet.id;
            if tokens.iter().all(|token| token.id != id) {
                let shares_label = tokens.iter().any(|token| token.stands_for.contains(&id));
                tokens.push(Token { shares_label, ..self.force_dot(draft) });
            }
        }
        tokens
    }

    /// Places a token with the fullest label that fits.
    pub fn place_alone(&mut self, draft: &Draft<'_>) -> Option<Token> {
        FORMS.into_iter().find_map(|form| self.place_label(draft, form))
    }

    pub fn label_size(&self, draft: &Draft<'_>, form: Form) -> Size {
        let Size { width, height } = draft.labels.get(form).size(self.unit);
        let margin = if self.is_projected { 5.0 * self.unit } else { 2.0 };
        Size { width: width + margin, height: height + 2.0 }
    }

    fn place_label(&mut self, draft: &Draft<'_>, form: Form) -> Option<Token> {
        let reach = match (draft.packet.from == draft.packet.to, self.is_phone) {
            (true, _) => LOOP_REACH,
            (false, true) => PHONE_REACH,
            (false, false) => 1.0,
        };
        let spots = draft.spots(Some(form), self.label_size(draft, form), reach);
        let free: Vec<&Spot> = spots.iter().filter(|spot| self.placer.is_free(spot.rect)).collect();
        let shows_heads = |spot: &&&Spot| !self.arrowheads.iter().any(|&head| spot.rect.contains(head));
        let other_arrows = || self.arrows.iter().filter(|&&arrow| arrow != draft.route);
        // A label that has been seen keeps its place.
        let is_unambiguous = |spot: &&&Spot| {
            draft.earlier.is_some()
                || draft.stop != Stop::Midway
                || !other_arrows().any(|arrow| arrow.crosses(&spot.rect))
        };
        let tidy = || free.iter().filter(shows_heads);
        let spot = **tidy().find(is_unambiguous).or_else(|| tidy().next()).or(free.first())?;
        self.placer.occupy([spot.rect]);
        Some(self.token(draft, spot))
    }

    /// Places a token as a dot, if there is room.
    pub fn place_dot(&mut self, draft: &Draft<'_>) -> Option<Token> {
        // Slides and phones show no list of the messages in flight, so a dot may leave a route that is full.
        let reaches = [1.0].into_iter().chain((self.is_projected || self.is_narrow).then_some(FAR_REACH));
        let mut spots = reaches.map(|reach| self.least_covered(draft, reach));
        let spot = spots.find(|spot| self.placer.conflict(spot.rect) <= DOT_COVERS_MAX * spot.rect.area())?;
        self.placer.occupy([spot.rect]);
        Some(self.token(draft, spot))
    }

    /// Places a token as a dot, even if it covers something.
    pub fn force_dot(&mut self, draft: &Draft<'_>) -> Token {
        let spot = match draft.stop {
            // A moving dot would wobble if it gave way.
            Stop::Timed(_) => draft.spots(None, dot_size(self.unit), 0.0)[0],
            _ => self.least_covered(draft, 1.0),
        };
        self.placer.occupy([spot.rect]);
        self.token(draft, spot)
    }

    fn least_covered(&self, draft: &Draft<'_>, reach: f32) -> Spot {
        let side = dot_size(self.unit).width + 2.0;
        let spots = draft.spots(None, Size { width: side, height: side }, reach);
        let free = spots.iter().find(|spot| self.placer.is_free(spot.rect));
        let conflict = |spot: &Spot| self.placer.conflict(spot.rect);
        let least = || spots.iter().min_by(|a, b| conflict(a).total_cmp(&conflict(b)));
        *free.or_else(least).expect("a token has at least one spot")
    }

    fn token(&self, draft: &Draft<'_>, spot: Spot) -> Token {
        let Draft { packet, state, stop, route, .. } = *draft;
        Token {
            id: packet.id,
            kind: packet.message.kind(),
            from: packet.from,
            to: packet.to,
            landing: None,
            label: draft.labels.get(spot.form.unwrap_or(Form::Full)).clone(),
            description: describe_message(&self.view.notation(), packet),
            route: if stop == Stop::Short { route.until(spot.share) } else { route },
            at: spot.rect.centre(),
            start: None,
            state,
            owner: hue(self.view.setup(), packet),
            is_dot: spot.form.is_none(),
            is_copy: packet.copy_of.is_some(),
            shares_label: false,
            prominence: draft.prominence,
            fits_finger: false,
            stands_for: vec![packet.id],
        }
    }
}
