//! Hints for challenges, and certificates for the impossible ones.

use super::Ongoing;
use crate::{Challenge, Checker, Effect, Page, Session};
use lesson::share::parse_packed;
use protocol::saturating_u32;
use scene::{Target, event_words};
use sim::{Event, History};
use std::rc::Rc;
use text::say;
use tools::SearchState;

impl Checker {
    /// Searches for the challenge's goal within the remaining budget. A run that exceeds the bounds gets no hint.
    pub(super) fn search_for_hint(&mut self, session: &mut Session) -> Option<Effect> {
        if self.challenge_in(session)?.excess().is_some() {
            self.set_hint(Some(say("hint-nothing", &[])));
            return None;
        }
        self.begin(session, true, true);
        Some(Effect::DismissError)
    }

    /// Shows the first step of the found run as the hint, and selects its node or message.
    pub(super) fn handle_hint_report(
        &mut self,
        search: &Ongoing,
        state: &SearchState,
        run: &str,
        page: &mut Page,
    ) {
        // The user may have opened another run during the search.
        let is_same = |history: &History| {
            Rc::ptr_eq(history.world().setup(), &search.setup) && search.from.index() < history.len()
        };
        let Some(session) = page.session_mut().filter(|session| is_same(&session.history)) else { return };
        let moment = session.history.moment(search.from);
        let start_step = search.start_step;
        let run = parse_packed(run).ok();
        let events = run.as_ref().and_then(|run| run.line().ok()).unwrap_or_default();
        let hint = match (state, events.get(start_step)) {
            (SearchState::Found(_), Some(event)) => {
                let description = event_words(&moment.world, session.terms, event);
                let left = saturating_u32(events.len() - start_step - 1);
                session.selection = target_of(event);
                say("hint-next", &[("event", description.as_str().into()), ("left", left.into())])
            }
            (SearchState::Found(_), None) => say("hint-there", &[]),
            (SearchState::Stopped(_), _) => say("verdict-stopped-memory", &[]),
            _ => say("hint-nothing", &[]),
        };
        self.set_hint(Some(hint));
    }

    pub(super) fn set_hint(&mut self, hint: Option<String>) {
        if let Some(active) = &mut self.challenge {
            active.hint = hint;
        }
    }

    /// Completes a challenge whose goal was shown to be unreachable.
    pub(super) fn certify(&mut self, challenge: &'static Challenge) -> Effect {
        if self.challenge.as_ref().is_some_and(|active| active.challenge == challenge) {
            self.set_hint(Some(say("challenge-certificate", &[])));
        }
        Effect::RecordSolution { key: challenge.key, steps: 0 }
    }
}

/// Returns the node or message on the stage that an event refers to.
fn target_of(event: &Event) -> Option<Target> {
    event.node().map(Target::Node).or_else(|| event.message().map(Target::Message))
}
