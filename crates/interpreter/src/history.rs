//! Finds the fields that only accumulate, such as a log for debugging. They make every state new, but decide nothing.

use super::syntax_tree::{constants, field, first_link, last_link, method, walk};
use rhai::{AST, ASTNode, Expr, Position, Stmt};
use std::collections::BTreeSet;

#[derive(Default)]
struct Uses {
    /// Every `.name`.
    mentioned: BTreeSet<(Position, String)>,
    /// Those of them that are assigned to, or followed by `push`.
    written: BTreeSet<(Position, String)>,
    grown: BTreeSet<String>,
    /// A string can name a field too.
    strings: BTreeSet<String>,
    /// Whether the code may read fields of `this` or its disk without naming them.
    is_reflective: bool,
}

/// Returns the names of the fields that grow by `push` or `+=`, and that none of these scripts reads.
pub fn write_only_fields(scripts: &[&AST]) -> BTreeSet<String> {
    let mut grown = BTreeSet::new();
    let mut read = BTreeSet::new();
    for ast in scripts {
        let mut uses = Uses::default();
        walk(ast, &mut |path| path.last().into_iter().for_each(|node| uses.add(node)));
        if uses.is_reflective {
            return BTreeSet::new();
        }
        read.extend(
            uses.mentioned.difference(&uses.written).map(|(_, name)| name.clone()).chain(uses.strings),
        );
        grown.extend(uses.grown);
    }
    &grown - &read
}

impl Uses {
    fn add(&mut self, node: &ASTNode<'_>) {
        let is_state = |expression: &Expr| {
            matches!(expression, Expr::ThisPtr(_))
                || field(expression).is_some_and(|access| access.1 == "disk")
        };
        match node {
            ASTNode::Stmt(Stmt::Assignment(assignment)) => {
                self.write(last_link(&assignment.1.lhs), assignment.0.is_op_assignment());
            }
            ASTNode::Expr(Expr::Dot(chain, ..)) if method(&chain.rhs) == Some("push") => {
                self.write(&chain.lhs, true);
            }
            ASTNode::Expr(Expr::Index(chain, ..)) => self.is_reflective |= is_state(&chain.lhs),
            ASTNode::Expr(Expr::Dot(chain, ..)) => {
                let reads_all = matches!(method(first_link(&chain.rhs)), Some("values" | "get"));
                self.is_reflective |= is_state(&chain.lhs) && reads_all;
            }
            ASTNode::Expr(Expr::StringConstant(text, _)) => self.strings.extend([text.to_string()]),
            ASTNode::Expr(Expr::Map(map, _)) => {
                self.strings
                    .extend(constants(&map.1).into_iter().filter_map(|value| value.into_string().ok()));
            }
            ASTNode::Expr(link) => self.mentioned.extend(field(link)),
            _ => {}
        }
    }

    fn write(&mut self, link: &Expr, grows: bool) {
        self.grown.extend(field(link).filter(|_| grows).map(|(_, name)| name));
        self.written.extend(field(link));
    }
}
