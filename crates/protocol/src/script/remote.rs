//! Lets the page take a step without the interpreter. The student's code runs in a worker, where it can be stopped.
//!
//! The simulator calls handlers synchronously, so it cannot wait for a worker. Instead, the page *attempts* a change.
//! A call whose result is not known yet is noted and fails, and the whole attempt is discarded. A worker answers the noted
//! calls, and the page tries again. Handlers are pure, so the attempt that succeeds equals a direct run.

use super::call::{Call, Reaction, fingerprint};
use super::interpreter::{self, Analysis};
use super::wire::{EncodedCall, EncodedProgram, EncodedReaction};
use super::{Cause, Program, ScriptError};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::collections::BTreeMap;

thread_local! {
    static MODE: RefCell<Mode> = RefCell::default();
}

/// What happens to a call that is not in its program's cache.
#[derive(Default)]
enum Mode {
    #[default]
    Run,
    /// The page renders. It repeats only calls that an attempt has cached.
    Render,
    /// The page looks the result up, or notes that it is missing.
    Attempt(Results, Missing),
    /// The worker runs the call and keeps the result for the page.
    Record(Results),
}

/// The results of calls that a worker has made.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Results {
    /// The key is a fingerprint of the program and the call.
    reactions: BTreeMap<u64, EncodedReaction>,
    /// The key is a fingerprint of the program.
    analyses: BTreeMap<u64, Result<Analysis, ScriptError>>,
    is_stopped: bool,
}

/// The calls that an attempt had no result for.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Missing {
    calls: Vec<EncodedCall>,
    programs: Vec<EncodedProgram>,
    /// The encoded runs that needed some of these calls. An attempt notes only the next call of each node, so a long
    /// run would take thousands of attempts. The worker replays it instead.
    pub runs: Vec<String>,
}

impl Results {
    /// Runs `change` without the interpreter. Its value is returned only if every call had a result.
    pub fn attempt<T>(&mut self, change: impl FnOnce() -> T) -> Result<T, Missing> {
        MODE.set(Mode::Attempt(std::mem::take(self), Missing::default()));
        let value = change();
        let afterwards = if interpreter::is_linked() { Mode::Run } else { Mode::Render };
        let Mode::Attempt(results, missing) = MODE.replace(afterwards) else {
            unreachable!("modes are not nested")
        };
        *self = results;
        if missing.calls.is_empty() && missing.programs.is_empty() { Ok(value) } else { Err(missing) }
    }

    pub fn extend(&mut self, more: Results) {
        self.reactions.extend(more.reactions);
        self.analyses.extend(more.analyses);
    }

    /// Makes every call without a result fail, because the worker had to be stopped.
    pub fn stop(&mut self) {
        self.is_stopped = true;
    }

    pub fn is_stopped(&self) -> bool {
        self.is_stopped
    }
}

impl Missing {
    /// Makes the calls, and those of `replay` for each run.
    pub fn answer(self, replay: impl Fn(&str)) -> Results {
        MODE.set(Mode::Record(Results::default()));
        for program in self.programs.iter().filter_map(EncodedProgram::decode) {
            program.analyse();
        }
        let mut compiled: Option<Program> = None;
        for (program, call) in self.calls.into_iter().filter_map(EncodedCall::decode) {
            let program = compiled.take().filter(|previous| *previous == program).unwrap_or(program);
            compiled.insert(program).react(call);
        }
        self.runs.iter().for_each(|run| replay(run));
        let Mode::Record(results) = MODE.take() else { unreachable!("modes are not nested") };
        results
    }
}

/// Returns the result of a call, or `None` if an attempt lacks it. `run` makes the call on this thread.
pub(super) fn reaction(program: &Program, call: &Call, run: impl FnOnce() -> Reaction) -> Option<Reaction> {
    let key = || fingerprint(&(program, call));
    MODE.with_borrow_mut(|mode| match mode {
        Mode::Run => Some(run()),
        Mode::Render => None,
        Mode::Record(results) => {
            let reaction = run();
            results.reactions.insert(key(), EncodedReaction::new(&reaction));
            Some(reaction)
        }
        Mode::Attempt(results, missing) => match results.reactions.get(&key()) {
            Some(reaction) => Some(reaction.decode(call.size)),
            None if results.is_stopped => Some(stopped()),
            None => {
                missing.calls.push(EncodedCall::new(program, call));
                None
            }
        },
    })
}

/// Like [`reaction`], for compiling a program.
pub(super) fn analysis(
    program: &Program,
    compile: impl FnOnce() -> Result<Analysis, ScriptError>,
) -> Option<Result<Analysis, ScriptError>> {
    let key = fingerprint(program);
    MODE.with_borrow_mut(|mode| match mode {
        Mode::Run => Some(compile()),
        Mode::Render => None,
        Mode::Record(results) => Some(results.analyses.entry(key).or_insert_with(compile).clone()),
        Mode::Attempt(results, missing) => {
            let analysis = results.analyses.get(&key).cloned();
            let encoded = EncodedProgram::new(program);
            if analysis.is_none() && !results.is_stopped && !missing.programs.contains(&encoded) {
                missing.programs.push(encoded);
            }
            analysis
        }
    })
}

/// The result of a call that did not finish.
pub(super) fn stopped() -> Reaction {
    Reaction::failure(ScriptError::at(None, Cause::Stopped))
}

/// Calls `decode`, which replays the encoded `run`, and notes the run if that lacked a result.
pub fn replaying<T>(run: impl FnOnce() -> String, decode: impl FnOnce() -> T) -> T {
    let missing_calls = |mode: &Mode| match mode {
        Mode::Attempt(_, missing) => missing.calls.len(),
        Mode::Run | Mode::Render | Mode::Record(_) => 0,
    };
    let before = MODE.with_borrow(missing_calls);
    let value = decode();
    MODE.with_borrow_mut(|mode| {
        if let Mode::Attempt(_, missing) = mode
            && missing.calls.len() > before
        {
            missing.runs.push(run());
        }
    });
    value
}
