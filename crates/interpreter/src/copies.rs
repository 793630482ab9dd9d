//! Finds changes that are lost because they go to a copy. Unlike Python, Rhai copies a map or an array on assignment.

use super::syntax_tree::{first_link, last_link, line, method, starts_with_this, variable, walk};
use protocol::script::{Handler, LostChange};
use rhai::{AST, ASTNode, Expr, Position, Stmt};
use std::collections::{BTreeMap, BTreeSet};

/// The methods that add to a collection.
const ADDING: [&str; 5] = ["push", "append", "insert", "set", "mixin"];

/// An occurrence of a variable.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Use {
    /// It is declared as a copy of part of `this`.
    Copied,
    Parameter,
    /// A part of it is changed.
    Changed,
    /// It gets a new value, outside any loop.
    Replaced,
    /// Its value may end up in `this`.
    Stored,
    Read,
}

/// The occurrences of one variable in one function, in source order.
type Uses = BTreeSet<(Position, Use)>;

/// Returns the first lost change of each variable, in source order.
pub fn lost_changes(ast: &AST) -> Vec<LostChange> {
    let named = || ast.iter_fn_def().filter(|function| !function.name.contains('$'));
    let starts: BTreeSet<Position> = named().map(|function| function.body.start_position()).collect();
    let mut variables: BTreeMap<(Option<Position>, String), Uses> = BTreeMap::new();
    let mut add = |name: &str, position: Position, kind: Use| {
        let function = starts.range(..=position).next_back().copied();
        variables.entry((function, name.to_owned())).or_default().insert((position, kind));
    };
    for helper in named().filter(|function| Handler::all().all(|handler| function.name != handler.name())) {
        helper.params.iter().for_each(|name| add(name, helper.body.start_position(), Use::Parameter));
    }
    walk(ast, &mut |path| {
        if let Some((name, position, kind)) = use_at(path) {
            add(name, position, kind);
        }
    });
    let mut lost: Vec<LostChange> = variables
        .into_iter()
        .filter_map(|((_, name), uses)| Some(LostChange { line: line(lost_change(&uses)?)?, name }))
        .collect();
    lost.sort_by_cached_key(|change| change.line);
    lost
}

fn lost_change(uses: &Uses) -> Option<Position> {
    let (&(_, origin), &(last, last_use)) = uses.first().zip(uses.last())?;
    let after_store = uses.iter().rev().take_while(|(_, kind)| *kind != Use::Stored);
    let changed = after_store.filter(|(_, kind)| *kind == Use::Changed).last().map(|(position, _)| *position);
    match origin {
        Use::Copied => changed.or((last_use == Use::Replaced).then_some(last)),
        Use::Parameter => changed,
        _ => None,
    }
}

/// Classifies the last node of a path, if it declares or mentions a variable.
fn use_at<'a>(path: &[ASTNode<'a>]) -> Option<(&'a str, Position, Use)> {
    let is_state = |source: &Expr| starts_with_this(source) && method(last_link(source)).is_none();
    match *path.last()? {
        ASTNode::Stmt(Stmt::Var(declaration, ..)) if is_state(&declaration.1) => {
            Some((&declaration.0.name, declaration.0.pos, Use::Copied))
        }
        ASTNode::Stmt(Stmt::For(for_loop, _)) if is_state(&for_loop.2.expr) => {
            Some((&for_loop.0.name, for_loop.0.pos, Use::Copied))
        }
        ASTNode::Expr(mention) => {
            Some((variable(mention)?, mention.position(), classify(mention, &path[..path.len() - 1])))
        }
        _ => None,
    }
}

fn classify(mention: &Expr, ancestors: &[ASTNode<'_>]) -> Use {
    let starts = |chain: &Expr| std::ptr::eq(first_link(chain), mention);
    let is_in_loop = ancestors
        .iter()
        .any(|ancestor| matches!(ancestor, ASTNode::Stmt(Stmt::For(..) | Stmt::While(..) | Stmt::Do(..))));
    // In `a[i].push(x)`, the tree joins `i` to the call.
    if ancestors
        .iter()
        .any(|ancestor| matches!(ancestor, ASTNode::Expr(Expr::Index(chain, ..)) if starts(&chain.rhs)))
    {
        return Use::Read;
    }
    let enclosing = ancestors.iter().rev().find_map(|node| match node {
        ASTNode::Stmt(Stmt::Assignment(assignment)) if std::ptr::eq(&raw const assignment.1.lhs, mention) => {
            Some(if is_in_loop { Use::Read } else { Use::Replaced })
        }
        ASTNode::Stmt(Stmt::Assignment(assignment)) if starts(&assignment.1.lhs) => Some(Use::Changed),
        ASTNode::Stmt(Stmt::Assignment(assignment)) if starts_with_this(&assignment.1.lhs) => {
            Some(Use::Stored)
        }
        ASTNode::Expr(chain @ Expr::Dot(..)) => match method(last_link(chain))? {
            name if starts(chain) && ADDING.contains(&name) => Some(Use::Changed),
            _ => (!starts(chain)).then_some(Use::Stored),
        },
        _ => None,
    });
    enclosing.unwrap_or(match ancestors.last() {
        Some(
            ASTNode::Stmt(Stmt::Expr(_) | Stmt::Return(..) | Stmt::Var(..) | Stmt::Assignment(_))
            | ASTNode::Expr(Expr::Map(..) | Expr::Array(..)),
        ) => Use::Stored,
        _ => Use::Read,
    })
}
