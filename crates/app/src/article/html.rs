//! A tree of HTML elements. Names are constants and all text is escaped, so a lesson cannot supply markup.

use scene::picture::inline::InlineSvg;
use std::fmt::{self, Write as _};

#[derive(Clone, Debug, PartialEq, derive_more::From)]
pub enum Node {
    #[from]
    Element(Element),
    #[from(String, &str)]
    Text(String),
    #[from]
    Svg(InlineSvg),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Element {
    pub name: &'static str,
    pub attributes: Vec<(&'static str, String)>,
    pub children: Vec<Node>,
}

pub(super) fn element(name: &'static str) -> Element {
    Element { name, attributes: Vec::new(), children: Vec::new() }
}

pub(super) fn link(href: &str, label: &str) -> Element {
    element("a").attribute("href", href).child(label)
}

impl Element {
    #[must_use]
    pub fn attribute(mut self, name: &'static str, value: &str) -> Self {
        self.attributes.push((name, value.to_owned()));
        self
    }

    /// Adds an attribute unless its value is empty.
    #[must_use]
    pub fn optional(self, name: &'static str, value: &str) -> Self {
        if value.is_empty() { self } else { self.attribute(name, value) }
    }

    #[must_use]
    pub fn class(self, class: &str) -> Self {
        self.optional("class", class)
    }

    #[must_use]
    pub fn child(mut self, child: impl Into<Node>) -> Self {
        self.children.push(child.into());
        self
    }

    #[must_use]
    pub fn children(mut self, children: impl IntoIterator<Item: Into<Node>>) -> Self {
        self.children.extend(children.into_iter().map(Into::into));
        self
    }
}

impl fmt::Display for Element {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "<{}", self.name)?;
        for (name, value) in &self.attributes {
            write!(f, " {name}=\"{}\"", Escaped(value))?;
        }
        f.write_char('>')?;
        for child in &self.children {
            match child {
                Node::Element(element) => element.fmt(f)?,
                Node::Text(text) => Escaped(text).fmt(f)?,
                Node::Svg(svg) => f.write_str(svg.markup())?,
            }
        }
        if ["br", "hr", "img", "link", "meta"].contains(&self.name) {
            Ok(())
        } else {
            write!(f, "</{}>", self.name)
        }
    }
}

struct Escaped<'a>(&'a str);

impl fmt::Display for Escaped<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.chars().try_for_each(|c| match c {
            '&' => f.write_str("&amp;"),
            '<' => f.write_str("&lt;"),
            '>' => f.write_str("&gt;"),
            '"' => f.write_str("&quot;"),
            c => f.write_char(c),
        })
    }
}
