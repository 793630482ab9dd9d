//! Replays an imported run in slices, so that a long one shows progress instead of freezing the page.

use crate::{Effect, Problem, RequestQueue, Sandbox, Session};
use lesson::share::{Unpacker, ignored_settings};
use scene::erratum_notice;
use std::rc::Rc;
use text::say;

const EVENTS_PER_SLICE: usize = 5_000;

/// A run that is being replayed.
#[derive(Clone, Debug)]
pub(super) struct Import {
    source: Rc<str>,
    unpacker: Rc<Unpacker>,
}

impl Import {
    pub(super) fn status(&self) -> String {
        let (done, total) = self.unpacker.progress();
        // Round to multiples of ten, because screen readers announce every change.
        say("tools-replay", &[("percent", (done * 10 / total * 10).to_string().into())])
    }
}

impl RequestQueue {
    /// The number of events replayed so far, while an import waits for [`crate::Transfer::ContinueImport`].
    pub fn import_progress(&self) -> Option<usize> {
        self.import.as_ref().map(|import| import.unpacker.progress().0)
    }

    pub(super) fn begin_import(&mut self, source: Rc<str>, packed: &str) -> Vec<Effect> {
        let Ok(unpacker) = Unpacker::new(packed) else {
            return vec![Effect::Fail(Problem::OtherTools)];
        };
        self.import = Some(Import { source, unpacker: Rc::new(unpacker) });
        self.continue_import()
    }

    pub(crate) fn continue_import(&mut self) -> Vec<Effect> {
        let Some(mut import) = self.import.take() else { return Vec::new() };
        let has_more = Rc::make_mut(&mut import.unpacker).advance(EVENTS_PER_SLICE);
        if has_more == Ok(true) {
            self.import = Some(import);
            Vec::new()
        } else if let Ok((run, history)) =
            has_more.and_then(|_| Rc::unwrap_or_clone(import.unpacker).finish())
        {
            let mut effects = Effect::show_run(Sandbox::imported(Session::of_replayed(&run, history)));
            let mut warnings = ignored_settings(&import.source, &run);
            warnings.extend(erratum_notice(&run.setup));
            if !warnings.is_empty() {
                effects.push(Effect::Fail(Problem::Warning(warnings.join(" "))));
            }
            effects
        } else {
            vec![Effect::Fail(Problem::OtherTools)]
        }
    }
}
