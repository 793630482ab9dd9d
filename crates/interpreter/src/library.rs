//! The part of Rhai's standard library that scripts get.
//!
//! The limit on operations does not reach into a built-in function, and ending a worker or a process takes seconds and names no
//! line. So every function here must return quickly for any arguments within the size limits. Those that do not are
//! replaced, and the test below tries them all.

use super::convert::{SIZE_MAX, size};
use super::host::{Fallible, Tracer};
use protocol::script::{Cause, limits};
use rhai::packages::{self, Package};
use rhai::{Array, Dynamic, Engine, FnPtr, INT, ImmutableString, NativeCallContext};

/// Adds the standard library, except for `sleep`, `exit` and reflection, which are in the core package.
pub fn register(engine: &mut Engine, tracer: &Tracer) {
    packages::ArithmeticPackage::new().register_into_engine(engine);
    packages::LogicPackage::new().register_into_engine(engine);
    packages::BitFieldPackage::new().register_into_engine(engine);
    packages::BasicMathPackage::new().register_into_engine(engine);
    packages::BasicIteratorPackage::new().register_into_engine(engine);
    packages::BasicStringPackage::new().register_into_engine(engine);
    packages::MoreStringPackage::new().register_into_engine(engine);
    packages::BasicArrayPackage::new().register_into_engine(engine);
    packages::BasicMapPackage::new().register_into_engine(engine);
    // `curry` can double a value in a way that the size limits miss.
    engine.disable_symbol("eval").disable_symbol("curry");
    replace_padding(engine, tracer);
    replace_sorting(engine);
    engine.register_fn("dedup", dedup);
}

/// Replaces `pad`. Rhai's own never returns for empty padding, and its size check overflows for a huge length.
fn replace_padding(engine: &mut Engine, tracer: &Tracer) {
    let checked_length = |limit: usize| {
        let tracer = tracer.clone();
        move |length: INT| {
            usize::try_from(length.max(0))
                .ok()
                .filter(|&length| length <= limit)
                .ok_or_else(|| tracer.fail(Cause::Size))
        }
    };
    let text_length = checked_length(limits::TEXT);
    let pad_text = move |text: &mut ImmutableString, length: INT, padding: &str| -> Fallible<()> {
        let missing = text_length(length)?.saturating_sub(text.chars().count());
        text.make_mut().extend(padding.chars().cycle().take(missing));
        Ok(())
    };
    let array_length = checked_length(limits::ITEMS);
    let tracer = tracer.clone();
    engine.register_fn("pad", pad_text.clone());
    engine.register_fn("pad", move |text: &mut ImmutableString, length: INT, padding: char| {
        pad_text(text, length, &padding.to_string())
    });
    engine.register_fn("pad", move |items: &mut Array, length: INT, item: Dynamic| -> Fallible<()> {
        let missing = array_length(length)?.saturating_sub(items.len());
        size(&item).filter(|size| size * missing <= SIZE_MAX).ok_or_else(|| tracer.fail(Cause::Size))?;
        items.resize(items.len() + missing, item);
        Ok(())
    });
}

/// Replaces the functions that sort with a comparer. Rhai's own panic if it is not a total order, and hide its errors.
fn replace_sorting(engine: &mut Engine) {
    for name in ["sort", "sort_by"] {
        engine.register_fn(name, sort).register_fn(
            name,
            |context: NativeCallContext<'_>, items: &mut Array, comparer: &str| {
                sort(context, items, FnPtr::new(comparer)?)
            },
        );
    }
    for name in ["order", "order_by"] {
        engine.register_fn(name, |context: NativeCallContext<'_>, mut items: Array, comparer: FnPtr| {
            sort(context, &mut items, comparer).map(|()| items)
        });
    }
}

/// A stable insertion sort. The comparer returns a positive number or `false` if its arguments are out of order.
#[expect(clippy::needless_pass_by_value, reason = "Rhai passes arguments by value")]
fn sort(context: NativeCallContext<'_>, items: &mut Array, comparer: FnPtr) -> Fallible<()> {
    for end in 1..items.len() {
        for at in (1..=end).rev() {
            let order = comparer.call_raw(&context, None, [items[at - 1].clone(), items[at].clone()])?;
            if !order.as_int().map_or(order.as_bool() == Ok(false), |order| order > 0) {
                break;
            }
            items.swap(at - 1, at);
        }
    }
    Ok(())
}

/// Removes each item that the comparer finds equal to the one before it. Rhai's own hides the comparer's errors.
#[expect(clippy::needless_pass_by_value, reason = "Rhai passes arguments by value")]
fn dedup(context: NativeCallContext<'_>, items: &mut Array, comparer: FnPtr) -> Fallible<()> {
    let mut kept = Array::new();
    for item in items.clone() {
        let verdict = kept.last().map(|last| comparer.call_raw(&context, None, [last.clone(), item.clone()]));
        if verdict.transpose()?.is_none_or(|is_equal| is_equal.as_bool() != Ok(true)) {
            kept.push(item);
        }
    }
    *items = kept;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::super::INTERPRETER;
    use super::super::host::Trace;
    use protocol::Role;
    use protocol::script::interpreter::Size;
    use protocol::script::interpreter::{Call, Input};
    use rhai::{Array, FnPtr, INT, ImmutableString, Map};
    use std::any::TypeId;
    use std::ops::{Range, RangeInclusive};

    const LOWEST: &str = "(-9223372036854775807 - 1)";
    const HIGHEST: &str = "9223372036854775807";

    /// Values at the edges of a type.
    fn extremes(kind: TypeId) -> Vec<String> {
        let ranges = |dots: &str| {
            [(LOWEST, HIGHEST), ("0", HIGHEST), ("2", "-1")].map(|(from, to)| format!("({from}{dots}{to})"))
        };
        let values: &[&str] = match kind {
            _ if kind == TypeId::of::<Range<INT>>() => return ranges("..").into(),
            _ if kind == TypeId::of::<RangeInclusive<INT>>() => return ranges("..=").into(),
            _ if kind == TypeId::of::<INT>() => &[LOWEST, "-1", "0", "5", HIGHEST],
            _ if kind == TypeId::of::<ImmutableString>() => &[r#""""#, r#""aß€""#],
            _ if kind == TypeId::of::<char>() => &["'€'"],
            _ if kind == TypeId::of::<bool>() => &["true"],
            _ if kind == TypeId::of::<Array>() => &["[]", "[1, [2]]"],
            _ if kind == TypeId::of::<Map>() => &["#{}", "#{ a: [1] }"],
            _ if kind == TypeId::of::<FnPtr>() => &["|| captured", "|a, b| true"],
            _ => &["()", "[1]", "captured"],
        };
        values.iter().map(|&value| value.to_owned()).collect()
    }

    /// A function that hangs or panics fails this test, also after an update of Rhai.
    #[test]
    fn every_function_returns_for_extreme_arguments() {
        let functions = INTERPRETER.with(|interpreter| {
            let signature = |function: rhai::FuncInfo<'_>| {
                Some((function.metadata.name.to_string(), function.metadata.param_types.to_vec()))
            };
            interpreter.engine.collect_fn_metadata(None, signature, true)
        });
        let start = Call {
            size: Size { proposers: 1, acceptors: 1 },
            state: None,
            input: Input::Start(Role::Acceptor),
        };
        let mut calls = 0;
        for (name, parameters) in
            functions.iter().filter(|(name, types)| !name.contains('$') && !types.is_empty())
        {
            let mut lists = vec![Vec::new()];
            for &kind in parameters {
                let longer = |list: &Vec<String>| -> Vec<_> {
                    extremes(kind).into_iter().map(|value| [list.clone(), vec![value]].concat()).collect()
                };
                lists = lists.iter().flat_map(longer).collect();
            }
            for list in lists {
                let first = &list[0];
                let rest = list[1..].join(", ");
                let call = if name.starts_with(char::is_alphabetic) {
                    format!("x.{name}({rest})")
                } else {
                    format!("x {name} {rest}")
                };
                let code = format!("let captured = [1]; let x = {first}; {call};");
                let run =
                    |engine: &rhai::Engine| engine.compile(&code).map(|ast| engine.run_ast(&ast)).is_ok();
                let (compiles, _) =
                    INTERPRETER.with(|interpreter| interpreter.traced(Trace::new(&start), run));
                calls += usize::from(compiles);
            }
        }
        assert!(calls > 2_000, "{calls}");
    }
}
