//! Applies several events in one gesture: a round, the routine steps after an action, or a whole command. They are groups of
//! ordinary events, so links and step numbers do not depend on them.

use crate::{AppState, KeyHint, LessonPage, MessageAction, Page};
use lesson::Item;
use protocol::Setup;
use scene::{Target, Verb, offers, round_with};
use sim::{Event, MsgId, completion, routine_steps};
use text::say;

impl AppState {
    pub(crate) fn apply_to_messages(&mut self, action: MessageAction, messages: &[MsgId]) {
        if messages.is_empty() {
            return self.show_key_hint(KeyHint::NothingInFlight);
        }
        self.apply_together(messages.iter().map(|&id| action.event(id)).collect());
    }

    pub(crate) fn act_on_all(&mut self, verb: Verb, messages: &[MsgId]) {
        let Some(view) = self.view() else { return };
        let offers = messages.iter().flat_map(|&id| offers(&view, Target::Message(id)));
        let events: Vec<Event> = offers.filter(|offer| offer.verb == verb).map(|offer| offer.event).collect();
        if events.is_empty() {
            return self.show_key_hint(KeyHint::for_verb(verb, None));
        }
        self.apply_together(events);
    }

    /// Applies events of one kind as a single undo step.
    fn apply_together(&mut self, mut events: Vec<Event>) {
        if events.first().is_some_and(|event| self.refuses(event)) {
            return;
        }
        let mut problem = None;
        self.page.move_cursor(|session| {
            let from = session.history.cursor();
            while !events.is_empty() && problem.is_none() {
                // Keep to a lesson's own order if it has these events next.
                let next = session.next_event();
                let event = events.remove(
                    events
                        .iter()
                        .position(|event| Some(event) == next.as_ref().map(Event::bare))
                        .unwrap_or(0),
                );
                problem = session.act_by_hand(&event).err();
            }
            session.history.came_from(from);
        });
        self.layout.is_menu_closed = true;
        self.problem = problem.map(crate::Problem::NotEnabled);
    }

    /// Applies an event, if any, and then finishes the work in progress.
    pub(crate) fn finish(&mut self, first: Option<Event>) {
        if first.as_ref().is_some_and(|event| self.refuses(event)) {
            return;
        }
        let mut problem = None;
        let mut has_moved = false;
        let restrictions = self.restrictions();
        self.page.move_cursor(|session| {
            let from = session.history.cursor();
            problem = first.and_then(|event| session.act_by_hand(&event).err());
            if problem.is_none() {
                let events = completion(session.history.world());
                let mut allowed = events.iter().take_while(|event| !restrictions.forbid(event));
                problem = allowed.find_map(|event| session.act_by_hand(event).err());
            }
            has_moved = session.history.cursor() != from;
            session.history.came_from(from);
        });
        if !has_moved && problem.is_none() {
            self.show_key_hint(KeyHint::NothingToFinish);
        }
        self.problem = problem.map(crate::Problem::NotEnabled);
    }

    /// Whether the page is a sandbox of textbook Multi-Paxos that no lesson, scenario or challenge has set up.
    pub(crate) fn is_multi_paxos_sandbox(&self) -> bool {
        let Page::Sandbox(sandbox) = &self.page else { return false };
        let is_prepared =
            sandbox.origin.is_some() || sandbox.start.is_some() || self.active_challenge().is_some();
        !is_prepared
            && matches!(&**sandbox.session.history.world().setup(), Setup::Ladder(config) if config.has_commit_index())
    }

    pub fn has_automatic_steps(&self) -> bool {
        let preferences = self.layout().preferences;
        if self.is_multi_paxos_sandbox() {
            !preferences.manual_multi_paxos
        } else {
            preferences.automatic_steps
        }
    }

    /// Takes the routine local steps that an action has enabled, if the user wants that. The action's undo covers them. A
    /// lesson's script and a prediction take them one by one.
    pub(crate) fn follow_routine(&mut self) {
        let is_scripted =
            matches!(&self.page, Page::Lesson(page) if page.follows_script() && self.task().is_none());
        if self.has_automatic_steps() && !is_scripted && self.guess.is_none() {
            let is_playing = self.is_playing();
            self.page.move_cursor(|session| {
                session.is_playing = is_playing;
                for event in routine_steps(session.history.world()) {
                    session.act(&event).expect("a routine step is enabled");
                }
            });
        }
    }

    pub(crate) fn round_at(&self, target: Option<Target>) -> Option<Vec<MsgId>> {
        let session = self.session()?;
        let view = session.view();
        let picked = match target.or(session.selection) {
            Some(Target::Message(id)) => view.world.packet(id),
            _ => None,
        };
        let member = picked.or_else(|| view.world.in_flight().iter().rfind(|packet| !packet.is_held));
        Some(round_with(&session.history, &view, member?).messages())
    }

    /// Whether a step passes over the current moment, because it takes a whole round or a presented lesson's group of
    /// steps. It stops for a lesson's text, questions and answers.
    pub(crate) fn is_inside_round(&self) -> bool {
        let is_grouped = || {
            self.layout().preferences.by_round && self.page.is_inside_round()
                || self.presentation.is_on
                    && self.page.shown_lesson().is_some_and(LessonPage::is_inside_group)
        };
        self.guess.is_none()
            && !self.checker.is_at_finding(&self.page)
            && self.is_between_slides().unwrap_or_else(is_grouped)
    }

    /// Describes the next step, if it is a round of several events.
    pub(crate) fn describe_next_round(&self) -> Option<String> {
        let session = self.session().filter(|_| {
            self.layout().preferences.by_round && !self.keeps_secret() && self.is_between_slides().is_none()
        })?;
        let mut after = self.page.clone();
        if !after.step() || !after.is_inside_round() {
            return None;
        }
        let packet = session.history.world().packet(session.next_event()?.message()?)?;
        Some(say(
            "next-round",
            &[("round", round_with(&session.history, &session.view(), packet).label.into())],
        ))
    }

    /// Whether a step passes over the current stop. Returns `None` outside a lecture's script.
    pub fn is_between_slides(&self) -> Option<bool> {
        let page = self.page.shown_lesson().filter(|page| page.is_on_path())?;
        Some(!self.shown_lecture()?.item().has_slide_at(page.stop))
    }
}

impl LessonPage {
    /// Whether the current stop is more than a step: it shows new text or an answer, or it begins or ends something.
    pub(crate) fn needs_attention(&self) -> bool {
        let is_news = |(at, item): (usize, &Item)| self.is_news(at) && !matches!(item, Item::Run(_));
        let has_news = self.visible().iter().enumerate().any(is_news);
        let ends_part =
            self.played.run.stops.get(self.stop + 1).is_none_or(|next| next.part != self.at().part);
        let ends_task = self.task().is_some_and(|task| task.end == self.stop);
        has_news || ends_part || ends_task || !self.has_stepped() || self.has_just_decided()
    }

    /// Whether a presentation passes over the current stop, because its `together` group goes on.
    pub(crate) fn is_inside_group(&self) -> bool {
        self.is_on_path()
            && self.part().group_continues(self.stop - self.first_stop(self.at().part))
            && !self.has_just_decided()
            && self.task().is_none()
    }

    /// Returns the number of events that a presentation takes with its next step.
    pub(crate) fn events_in_group(&self) -> usize {
        let mut after = self.clone();
        while after.step() && after.is_inside_group() {}
        after.at().events.saturating_sub(self.at().events)
    }
}

impl Page {
    fn is_inside_round(&self) -> bool {
        if self.shown_lesson().is_some_and(|page| page.is_on_path() && page.needs_attention()) {
            return false;
        }
        self.session().is_some_and(|session| {
            session.next_event().is_some_and(|next| session.history.continues_round(&next))
        })
    }
}
