//! Helpers for reading Rhai's syntax tree. A chain such as `a.b[0].c` nests to the right.

use rhai::{AST, ASTNode, Array, Dynamic, Expr, Map, Position, Stmt};

pub fn line(position: Position) -> Option<u32> {
    u32::try_from(position.line()?).ok()
}

/// Visits every node, each as the last of the path that leads to it.
pub fn walk(ast: &AST, visit: &mut impl FnMut(&[ASTNode<'_>])) {
    ast.walk(&mut |path| enter(path, visit));
}

/// Returns `true`, which tells Rhai to continue the walk.
fn enter(path: &[ASTNode<'_>], visit: &mut dyn FnMut(&[ASTNode<'_>])) -> bool {
    visit(path);
    match path.last() {
        // Rhai's walk skips the value of a `break`.
        Some(ASTNode::Stmt(Stmt::BreakLoop(Some(value), ..))) => {
            value.walk(&mut path.to_vec(), &mut |path| enter(path, visit))
        }
        _ => true,
    }
}

/// Returns the constants in a map literal, with all that they contain. Rhai's parser evaluates them, so no walk sees them.
pub fn constants(literal: &Map) -> Vec<Dynamic> {
    let mut found: Vec<Dynamic> = literal.values().cloned().collect();
    let mut next = 0;
    while let Some(value) = found.get(next).cloned() {
        found.extend(value.clone().try_cast::<Map>().into_iter().flat_map(Map::into_values));
        found.extend(value.try_cast::<Array>().into_iter().flatten());
        next += 1;
    }
    found
}

/// Returns the `a` of `a.b.c` or `a[0]`.
pub fn first_link(expression: &Expr) -> &Expr {
    match expression {
        Expr::Dot(chain, ..) | Expr::Index(chain, ..) => first_link(&chain.lhs),
        _ => expression,
    }
}

/// Returns the `c` of `a.b.c`.
pub fn last_link(expression: &Expr) -> &Expr {
    match expression {
        Expr::Dot(chain, ..) => last_link(&chain.rhs),
        _ => expression,
    }
}

/// Returns the position and name of a field in a chain.
pub fn field(link: &Expr) -> Option<(Position, String)> {
    let Expr::Property(property, position) = link else { return None };
    Some((*position, property.2.to_string()))
}

/// Returns the name of a method in a chain.
pub fn method(link: &Expr) -> Option<&str> {
    if let Expr::MethodCall(call, _) = link { Some(&call.name) } else { None }
}

pub fn variable(expression: &Expr) -> Option<&str> {
    if let Expr::Variable(variable, ..) = expression { Some(&variable.1) } else { None }
}

pub fn starts_with_this(expression: &Expr) -> bool {
    matches!(first_link(expression), Expr::ThisPtr(_))
}
