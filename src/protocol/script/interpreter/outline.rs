//! The functions and field names of a script, for errors and cards.

use super::explain::{line, similar};
use crate::protocol::script::{Handler, Misspelling};
use rhai::{AST, ASTNode, Expr, Position, Stmt};
use std::collections::BTreeSet;

pub struct Outline {
    /// The functions in source order.
    pub functions: Vec<Function>,
    /// The keys of map literals, and then the assigned fields, in source order.
    pub fields: Vec<String>,
    pub misspellings: Vec<Misspelling>,
}

pub struct Function {
    pub name: String,
    pub parameters: Vec<String>,
    pub line: Option<u32>,
}

impl Outline {
    pub fn of(ast: &AST) -> Self {
        // Rhai keeps functions in hash order, so everything is sorted by position.
        let mut functions: Vec<(Position, Function)> = Vec::new();
        for function in ast.iter_fn_def() {
            let position = function.body.start_position();
            let parameters = function.params.iter().map(ToString::to_string).collect();
            let name = function.name.to_string();
            functions.push((position, Function { name, parameters, line: line(position) }));
        }
        functions.sort_by_key(|(position, _)| *position);
        let [mut declared, mut assigned, mut mentioned] = [const { BTreeSet::new() }; 3];
        ast.walk(&mut |path: &[ASTNode<'_>]| {
            match path.last() {
                Some(ASTNode::Expr(Expr::Map(map, _))) => {
                    declared.extend(map.0.iter().map(|(key, _)| (key.pos, key.name.to_string())));
                }
                Some(ASTNode::Stmt(Stmt::Assignment(assignment))) => {
                    assigned.extend(last_field(&assignment.1.lhs));
                }
                Some(ASTNode::Expr(expression @ Expr::Property(..))) => {
                    mentioned.extend(last_field(expression));
                }
                _ => {}
            }
            true
        });
        let read = mentioned.difference(&assigned);
        let known: BTreeSet<&str> = declared.iter().chain(read).map(|(_, name)| name.as_str()).collect();
        let misspelling = |(position, name): &(Position, String)| {
            let similar = similar(name, known.iter().copied()).filter(|_| !known.contains(name.as_str()))?;
            Some(Misspelling { line: line(*position)?, name: name.clone(), similar: similar.to_owned() })
        };
        Outline {
            functions: functions.into_iter().map(|(_, function)| function).collect(),
            misspellings: assigned.iter().filter_map(misspelling).take(3).collect(),
            fields: declared.iter().chain(&assigned).map(|(_, name)| name.clone()).collect(),
        }
    }

    pub fn definition(&self, handler: Handler) -> Option<&Function> {
        self.functions
            .iter()
            .find(|it| it.name == handler.name() && it.parameters.len() == handler.parameters().len())
    }
}

/// Returns the `c` of `a.b.c`.
fn last_field(expression: &Expr) -> Option<(Position, String)> {
    match expression {
        Expr::Dot(chain, ..) => last_field(&chain.rhs),
        Expr::Property(property, position) => Some((*position, property.2.to_string())),
        _ => None,
    }
}
