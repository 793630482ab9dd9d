//! Configures Rhai: its limits, and the places where it must be stricter than usual.

use super::convert::{describe, size};
use super::host::{self, Fallible, Trace, Tracer};
use super::library;
use protocol::script::interpreter::ORDERINGS;
use protocol::script::interpreter::Payload;
use protocol::script::{Cause, limits};
use rhai::debugger::{DebuggerCommand, DebuggerEvent};
use rhai::{ASTNode, Array, Dynamic, Engine, EvalContext, Expr, FnPtr, INT, ImmutableString, Map, Stmt};
use std::any::TypeId;
use std::ops::{Range, RangeInclusive};

/// Rhai's parser counts up to three levels for one of nesting, so `outline.rs` enforces the actual limit.
const PARSER_DEPTH: usize = 3 * limits::EXPRESSION_DEPTH;

pub struct Interpreter {
    pub engine: Engine,
    tracer: Tracer,
}

impl Interpreter {
    pub fn new() -> Self {
        let mut engine = Engine::new_raw();
        let tracer = Tracer::default();
        library::register(&mut engine, &tracer);
        set_limits(&mut engine, &tracer);
        reject_unordered_comparisons(&mut engine, &tracer);
        trace_lines(&mut engine, &tracer);
        host::register(&mut engine, &tracer);
        engine.set_fail_on_invalid_map_property(true);
        Interpreter { engine, tracer }
    }

    /// Runs a script function, and returns its result with the trace of what it did.
    pub fn traced<T>(&self, trace: Trace, run: impl FnOnce(&Engine) -> T) -> (T, Trace) {
        self.tracer.begin(trace);
        (run(&self.engine), self.tracer.end())
    }
}

/// Sets every limit, because Rhai's defaults differ between debug and release builds.
fn set_limits(engine: &mut Engine, tracer: &Tracer) {
    engine
        .set_max_call_levels(limits::CALL_DEPTH)
        .set_max_expr_depths(PARSER_DEPTH, PARSER_DEPTH)
        .set_max_variables(limits::VARIABLES)
        .set_max_array_size(limits::ITEMS)
        .set_max_map_size(limits::ITEMS)
        .set_max_string_size(limits::TEXT);
    let tracer = tracer.clone();
    engine.on_progress(move |_| tracer.count_operation().err().map(|_| Dynamic::UNIT));
}

/// Makes `1 > ()` an error. Rhai evaluates it to `false`.
fn reject_unordered_comparisons(engine: &mut Engine, tracer: &Tracer) {
    let text = TypeId::of::<ImmutableString>();
    let character = TypeId::of::<char>();
    let ordered = [TypeId::of::<INT>(), TypeId::of::<bool>(), text, character];
    let unordered = [
        TypeId::of::<()>(),
        TypeId::of::<Array>(),
        TypeId::of::<Map>(),
        TypeId::of::<FnPtr>(),
        TypeId::of::<Payload>(),
        TypeId::of::<Range<INT>>(),
        TypeId::of::<RangeInclusive<INT>>(),
    ];
    let has_order = |pair: &[TypeId; 2]| {
        (pair[0] == pair[1] && ordered.contains(&pair[0]))
            || pair.iter().all(|operand| [text, character].contains(operand))
    };
    let types = || ordered.into_iter().chain(unordered);
    // Built-in operators would otherwise take precedence.
    engine.set_fast_operators(false);
    for pair in
        types().flat_map(|left| types().map(move |right| [left, right])).filter(|pair| !has_order(pair))
    {
        for operator in ORDERINGS {
            let tracer = tracer.clone();
            engine.register_raw_fn(operator, pair, move |_, operands| -> Fallible<bool> {
                Err(tracer.fail(Cause::Comparison {
                    left: describe(operands[0]),
                    operator,
                    right: describe(operands[1]),
                }))
            });
        }
    }
}

fn trace_lines(engine: &mut Engine, tracer: &Tracer) {
    let tracer = tracer.clone();
    engine.register_debugger(
        |_, debugger| debugger,
        move |context, event, node, _, position| {
            if matches!(event, DebuggerEvent::Start | DebuggerEvent::Step) {
                let work = data_work(&context, node);
                tracer.visit(position, work.unwrap_or(0));
                work.ok_or_else(|| tracer.fail(Cause::Size))?;
            }
            Ok(DebuggerCommand::StepInto)
        },
    );
}

/// Estimates the cost of the data that an expression handles. Rhai counts copying an array as one operation.
///
/// Returns `None` if the data is too large. Rhai's own limits miss some ways to grow, such as assigning to new keys, and no
/// built-in function may get such a value.
fn data_work(context: &EvalContext<'_, '_, '_, '_, '_, '_>, node: ASTNode<'_>) -> Option<usize> {
    match node {
        ASTNode::Expr(Expr::Variable(variable, ..)) => {
            Some(context.scope().get(&variable.1).map_or(Some(0), size)? / 4)
        }
        // Most uses of `this` read one field.
        ASTNode::Expr(Expr::ThisPtr(_)) => Some(context.this_ptr().map_or(Some(0), size)? / 16),
        ASTNode::Expr(Expr::MethodCall(call, _) | Expr::FnCall(call, _))
        | ASTNode::Stmt(Stmt::FnCall(call, _))
            if ["pad", "split", "split_rev", "to_chars", "replace"].contains(&call.name.as_str()) =>
        {
            Some(limits::ITEMS / 4)
        }
        _ => Some(0),
    }
}
