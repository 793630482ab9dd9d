//! A student's code, compiled on first use, with a cache of its handlers' results.

use super::call::{Call, Reaction, State, fingerprint};
use super::interpreter::{self, Analysis, Compiled, Script};
use super::node::DISK;
use super::{Data, LabStage, LostChange, Misspelling, ScriptError, remote};
use std::cell::{Cell, OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The cache is emptied when it holds about this many values, which take some tens of megabytes.
const CACHE_SIZE: usize = 1_500_000;
/// The overhead of a call, in values and in operations.
const CALL_COST: usize = 10;

/// The code of a stage. Two programs are equal if their sources and stages are.
pub struct Program {
    source: String,
    stage: LabStage,
    script: OnceCell<Compiled>,
    /// The page gets this from its worker, and never compiles the script.
    analysis: OnceCell<Result<Analysis, ScriptError>>,
    cache: RefCell<Cache>,
    /// The fields that are cleared after every step.
    forgotten: BTreeSet<String>,
    usage: Rc<Usage>,
}

/// The cost of the interpreter's calls so far.
#[derive(Default)]
struct Usage {
    calls: Cell<u64>,
    work: Cell<u64>,
}

/// Handlers are pure, so a search of a million states needs only a few thousand calls.
#[derive(Default)]
struct Cache {
    reactions: BTreeMap<u64, (Call, Rc<Reaction>)>,
    /// Equal states share their memory, which also makes them quick to compare.
    states: BTreeMap<u64, Rc<State>>,
    size: usize,
}

impl Program {
    pub(super) fn new(source: &str, stage: LabStage) -> Self {
        Program {
            source: source.replace("\r\n", "\n").replace('\r', "\n"),
            stage,
            script: OnceCell::new(),
            analysis: OnceCell::new(),
            cache: RefCell::default(),
            forgotten: BTreeSet::new(),
            usage: Rc::default(),
        }
    }

    /// The source, with Unix line ends.
    pub fn source(&self) -> &str {
        &self.source
    }

    /// The stage, which supplies the missing handlers.
    pub fn stage(&self) -> LabStage {
        self.stage
    }

    /// The error that keeps the code from running at all, if any.
    pub fn error(&self) -> Option<&ScriptError> {
        self.analyse()?.as_ref().err()
    }

    /// The fields that are probably misspelt where they are assigned.
    pub fn misspellings(&self) -> &[Misspelling] {
        self.analysis().map_or_default(|analysis| &analysis.misspellings[..])
    }

    /// The changes that go to a copy of the state.
    pub fn lost_changes(&self) -> &[LostChange] {
        self.analysis().map_or_default(|analysis| &analysis.lost_changes[..])
    }

    /// Returns a program that sends the same messages but has fewer states, because it clears the fields that only
    /// accumulate. Returns `None` if there are none. Its calls count as this program's.
    pub(super) fn without_history(&self) -> Option<Self> {
        let forgotten = self.script().ok()?.write_only_fields(self.stage);
        let usage = Rc::clone(&self.usage);
        (!forgotten.is_empty()).then(|| Program {
            forgotten,
            usage,
            ..Program::new(&self.source, self.stage)
        })
    }

    /// The number of times the interpreter has been called. Cached results do not count.
    pub fn calls(&self) -> u64 {
        self.usage.calls.get()
    }

    /// The work of those calls, in operations. It is a deterministic measure of their time.
    pub fn work(&self) -> u64 {
        self.usage.work.get()
    }

    /// Returns a map's fields in the order of the literal that resembles it most. Any others follow by name.
    pub(super) fn in_source_order<'a>(&self, map: &'a BTreeMap<String, Data>) -> Vec<(&'a String, &'a Data)> {
        let literals = self.analysis().map_or_default(|analysis| &analysis.literals[..]);
        let shared = |keys: &&Vec<String>| keys.iter().filter(|key| map.contains_key(*key)).count();
        let keys = literals.iter().rev().max_by_key(shared).map_or_default(Vec::as_slice);
        let mut fields: Vec<_> = map.iter().collect();
        fields.sort_by_cached_key(|(name, _)| keys.iter().position(|key| key == *name).unwrap_or(keys.len()));
        fields
    }

    fn script(&self) -> Result<&dyn Script, &ScriptError> {
        self.script.get_or_init(|| interpreter::compile(&self.source, self.stage)).as_deref()
    }

    /// Returns `None` if the worker has yet to compile the code.
    pub(super) fn analyse(&self) -> Option<&Result<Analysis, ScriptError>> {
        if self.analysis.get().is_none() {
            let compile = || self.script().map(Script::analysis).map_err(ScriptError::clone);
            let analysis = remote::analysis(self, compile)?;
            self.analysis.get_or_init(|| analysis);
        }
        self.analysis.get()
    }

    fn analysis(&self) -> Option<&Analysis> {
        self.analyse()?.as_ref().ok()
    }

    /// Returns the result of a call, from the cache if possible.
    pub(super) fn react(&self, call: Call) -> Rc<Reaction> {
        let key = fingerprint(&call);
        let mut cache = self.cache.borrow_mut();
        if let Some((_, reaction)) = cache.reactions.get(&key).filter(|(known, _)| *known == call) {
            return Rc::clone(reaction);
        }
        let failure = |error: &ScriptError| Reaction::failure(error.clone());
        let reaction = match self.error() {
            None => remote::reaction(self, &call, || {
                self.script().map_or_else(failure, |script| script.run(&call))
            }),
            Some(error) => Some(failure(error)),
        };
        // The attempt will be discarded, so its stand-in for the result must not be cached.
        let Some(mut reaction) = reaction else { return Rc::new(remote::stopped()) };
        let mut size = CALL_COST + reaction.effects.len();
        if let Ok(state) = &mut reaction.state {
            if !self.forgotten.is_empty() {
                *state = State::new(self.forget(state.fields.clone()));
            }
            size += state.fields.values().map(Data::size).sum::<usize>();
            let known = cache.states.entry(fingerprint(state)).or_insert_with(|| Rc::clone(state));
            if known == state {
                *state = Rc::clone(known);
            }
        }
        self.usage.calls.update(|calls| calls + 1);
        self.usage.work.update(|work| work + u64::from(reaction.work) + size as u64);
        if cache.size > CACHE_SIZE {
            *cache = Cache::default();
        }
        let reaction = Rc::new(reaction);
        cache.size += size;
        cache.reactions.insert(key, (call, Rc::clone(&reaction)));
        reaction
    }

    fn forget(&self, mut fields: BTreeMap<String, Data>) -> BTreeMap<String, Data> {
        for (name, value) in &mut fields {
            match value {
                Data::Map(disk) if name == DISK => *disk = self.forget(std::mem::take(disk)),
                _ if self.forgotten.contains(name) => value.clear(),
                _ => {}
            }
        }
        fields
    }
}

impl PartialEq for Program {
    fn eq(&self, other: &Self) -> bool {
        (self.stage, &self.source) == (other.stage, &other.source)
    }
}

impl Eq for Program {}

impl Hash for Program {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.stage, &self.source).hash(hasher);
    }
}

impl fmt::Debug for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Program")
            .field("stage", &self.stage)
            .field("source", &self.source)
            .finish_non_exhaustive()
    }
}
