//! Compiles and runs a student's code with Rhai, for the protocol `script`.
//!
//! The crate exports only [`COMPILER`], so no Rhai type leaves it. The worker and the library's feature `full` register
//! that. The page does not, which keeps Rhai out of its download.

mod convert;
mod copies;
mod engine;
mod explain;
mod history;
mod host;
mod library;
mod outline;
mod python;
mod syntax_tree;

use engine::Interpreter;
use host::Trace;
use outline::Outline;
use protocol::script::interpreter::{self, Analysis, Call, Compiler, Reaction, State};
use protocol::script::{Cause, Data, Handler, LabStage, LostChange, ScriptError, shortened};
use rhai::{AST, CallFnOptions, Dynamic, Scope, Stmt};
use std::collections::BTreeSet;
use std::rc::Rc;

const SUPPLIED_CODE: &str = include_str!("../../../static/lab/supplied.rhai");

/// Scripts run in a program that passes this to `inventory::submit!`.
pub const COMPILER: Compiler = Compiler(|source, stage| Ok(Box::new(Script::compile(source, stage)?)));

thread_local! {
    static INTERPRETER: Interpreter = Interpreter::new();
    static SUPPLIED: Script = Script::compile(SUPPLIED_CODE, LabStage::Whole).expect("the supplied code compiles");
}

struct Script {
    ast: AST,
    outline: Outline,
    lost_changes: Vec<LostChange>,
}

impl Script {
    fn compile(source: &str, stage: LabStage) -> Result<Self, ScriptError> {
        // Code that is copied from slides often has non-breaking spaces.
        let source = &source.replace('\u{a0}', " ");
        let ast = INTERPRETER
            .with(|interpreter| interpreter.engine.compile(source))
            .map_err(|error| explain::syntax(&error, source))?;
        if let Some(stray) = ast.statements().iter().find(|statement| !matches!(statement, Stmt::Noop(_))) {
            return Err(ScriptError::at(syntax_tree::line(stray.position()), Cause::TopLevel));
        }
        let mut outline = Outline::of(&ast, source)?;
        for handler in
            Handler::all().filter(|&handler| !handler.is_optional() && outline.definition(handler).is_none())
        {
            if let Some(error) = explain::parameters(handler, &outline) {
                return Err(error);
            } else if !stage.supplies(handler) {
                return Err(explain::missing(handler, &outline));
            }
        }
        if stage != LabStage::Whole {
            SUPPLIED.with(|supplied| outline.literals.extend_from_slice(&supplied.outline.literals));
        }
        Ok(Script { lost_changes: copies::lost_changes(&ast), ast, outline })
    }
}

impl interpreter::Script for Script {
    fn analysis(&self) -> Analysis {
        Analysis {
            literals: self.outline.literals.clone(),
            misspellings: self.outline.misspellings.clone(),
            lost_changes: self.lost_changes.clone(),
        }
    }

    fn write_only_fields(&self, stage: LabStage) -> BTreeSet<String> {
        SUPPLIED.with(|supplied| {
            history::write_only_fields(&[&self.ast, &supplied.ast][..=usize::from(stage != LabStage::Whole)])
        })
    }

    fn run(&self, call: &Call) -> Reaction {
        let handler = call.handler();
        let Some(function) = self.outline.definition(handler) else {
            // Code that never rejects may have a helper with the name of the optional handler.
            return explain::parameters(handler, &self.outline)
                .map_or_else(|| run_supplied(call), Reaction::failure);
        };
        let mut this = call.state.as_ref().map_or(Dynamic::UNIT, |state| convert::to_map(&state.fields));
        let arguments: Vec<Dynamic> = call.arguments().iter().map(convert::to_dynamic).collect();
        let options = CallFnOptions::new().eval_ast(false);
        let options = if call.state.is_some() { options.bind_this_ptr(&mut this) } else { options };
        let (result, trace) = INTERPRETER.with(|interpreter| {
            interpreter.traced(Trace::new(call), |engine| {
                engine.call_fn_with_options::<Dynamic>(
                    options,
                    &mut Scope::new(),
                    &self.ast,
                    handler.name(),
                    arguments,
                )
            })
        });
        let last_line = trace.line.or(function.line);
        let state = match (trace.failure, result) {
            (Some(error), _) => Err(error),
            (None, Err(error)) => Err(explain::runtime(error.unwrap_inner(), last_line, &self.outline, call)),
            (None, Ok(returned)) => {
                match convert::to_data(if call.state.is_some() { &this } else { &returned }) {
                    Ok(Data::Map(fields)) => Ok(State::new(fields)),
                    Ok(_) => {
                        Err(ScriptError::at(last_line, Cause::NotAMap(Handler::constructor(handler.role()))))
                    }
                    Err(cause) => Err(ScriptError::at(last_line, cause)),
                }
            }
        };
        let has_unsent = trace.has_built && trace.effects.is_empty();
        // An empty handler is marked by its first line.
        let lines = if trace.lines.is_empty() {
            function.line.into_iter().collect()
        } else {
            trace.lines.into_iter().collect()
        };
        Reaction {
            state: state.map_err(Rc::new),
            effects: trace.effects,
            prints: trace.prints,
            lines,
            work: trace.operations + trace.data_work,
            has_unsent,
        }
    }
}

/// Runs a supplied handler, whose lines the student does not see.
fn run_supplied(call: &Call) -> Reaction {
    let reaction = SUPPLIED.with(|supplied| interpreter::Script::run(supplied, call));
    let cause = |error: &ScriptError| match (call.handler(), call.arguments().get(2)) {
        (Handler::OnPromise, Some(voted)) if !matches!(voted, Data::Int(_)) => {
            Cause::NotAVote(shortened(&voted.to_string(), 30))
        }
        _ => error.cause.clone(),
    };
    let blame = |error: Rc<ScriptError>| {
        Rc::new(ScriptError { line: None, supplied: Some(call.handler()), cause: cause(&error) })
    };
    Reaction { state: reaction.state.map_err(blame), lines: Vec::new(), ..reaction }
}
