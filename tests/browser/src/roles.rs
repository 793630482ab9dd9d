//! Finding elements the way assistive technology presents them: by role and accessible name.

use std::time::Duration;

use anyhow::{Context, Result, bail};
use fantoccini::elements::{Element, ElementRef};
use fantoccini::error::CmdError;
use serde_json::{Value, json};

use crate::{Browser, Session};

impl Session {
    /// Returns the visible elements with this role and their accessible names, in document order.
    pub async fn all_by_role(&self, role: &str) -> Result<Vec<(String, Element)>> {
        self.named(self.candidates(None, role, "").await?).await
    }

    /// Returns the only element with this role and accessible name.
    pub async fn by_role(&self, role: &str, name: &str) -> Result<Element> {
        self.one_by_role(None, role, name).await
    }

    /// Returns the only element inside `parent` with this role and accessible name.
    pub async fn by_role_in(&self, parent: &Element, role: &str, name: &str) -> Result<Element> {
        self.one_by_role(Some(parent), role, name).await
    }

    /// Clicks the only element with this role and accessible name.
    pub async fn click(&self, role: &str, name: &str) -> Result<()> {
        let element = self.by_role(role, name).await?;
        // Drivers scroll to elements outside the window, but not to those under a bar. WebKit's cannot click at the
        // window's edge.
        let block = if self.browser == Browser::WebKit { "center" } else { "nearest" };
        let script = "arguments[0].scrollIntoView({ block: arguments[1] })";
        self.client.execute(script, vec![serde_json::to_value(&element)?, json!(block)]).await?;
        element.click().await?;
        Ok(())
    }

    /// Returns an element's computed role.
    pub async fn role_of(&self, element: &Element) -> Result<String> {
        self.computed(element, "role").await
    }

    /// Returns an element's computed accessible name.
    pub async fn name_of(&self, element: &Element) -> Result<String> {
        self.computed(element, "label").await
    }

    async fn one_by_role(&self, parent: Option<&Element>, role: &str, name: &str) -> Result<Element> {
        // On a busy machine, the effect of the last key press or tap may be slightly delayed.
        const TRIES: usize = 60;
        // A candidate goes stale if the page changes during the search, which then starts again.
        let is_stale =
            |error: &anyhow::Error| error.downcast_ref().is_some_and(CmdError::is_stale_element_reference);
        let search = async || match self.all_named(parent, role, name).await {
            Err(error) if is_stale(&error) => Ok(Vec::new()),
            result => result,
        };
        let mut matching = search().await?;
        for _ in 0..TRIES {
            if !matching.is_empty() {
                break;
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
            matching = search().await?;
        }
        match matching.len() {
            0 => {
                let all = self.named(self.candidates(parent, role, "").await?).await?;
                let names: Vec<String> = all.into_iter().map(|(name, _)| name).collect();
                bail!("there is no {role} named `{name}`; there are {names:?}")
            }
            1 => Ok(matching.remove(0)),
            _ => bail!("more than one {role} is named `{name}`"),
        }
    }

    async fn all_named(&self, parent: Option<&Element>, role: &str, name: &str) -> Result<Vec<Element>> {
        let mut matching = Vec::new();
        for (found, element) in self.named(self.candidates(parent, role, name).await?).await? {
            if self.has_role_and_name(&element, &found, role, name).await? {
                matching.push(element);
            }
        }
        Ok(matching)
    }

    /// Whether an element, whose computed name is `found`, has this role and name. `WebKit` appends a field's value to
    /// its enclosing label, and reports different roles for some fields.
    async fn has_role_and_name(
        &self,
        element: &Element,
        found: &str,
        role: &str,
        name: &str,
    ) -> Result<bool> {
        // WebKit omits the space at which a line wraps.
        let is_wrapped = found.len() < name.len() && found.replace(' ', "") == name.replace(' ', "");
        let Some(rest) = found.strip_prefix(name).or(is_wrapped.then_some("")) else { return Ok(false) };
        let is_field = matches!(role, "combobox" | "spinbutton" | "textbox");
        if self.browser == Browser::WebKit && is_field {
            return Ok(rest.is_empty() || rest.starts_with(' '));
        }
        // Matching the selector is not enough: assistive technology sees only the computed role.
        Ok(rest.is_empty() && self.role_of(element).await? == role)
    }

    /// Returns the visible elements that might have this role and name. Computing a name takes one request per element
    /// and a page may have hundreds, so a script filters them first.
    async fn candidates(&self, parent: Option<&Element>, role: &str, name: &str) -> Result<Vec<Element>> {
        const SCRIPT: &str = "const [selector, name, parent] = arguments;
            const squeeze = text => (text ?? '').replace(/\\s+/g, '');
            const byId = (element, attribute) =>
                (element.getAttribute(attribute) ?? '').split(' ').map(id => document.getElementById(id)?.textContent);
            const hints = element => [element.getAttribute('aria-label'), element.title, element.textContent,
                element.placeholder, element.value, byId(element, 'aria-labelledby').join(''),
                ...[...(element.labels ?? [])].map(label => label.textContent)];
            return [...(parent ?? document).querySelectorAll(selector)]
                .filter(element => element.checkVisibility({ visibilityProperty: true }))
                .filter(element => hints(element).some(hint => squeeze(hint).includes(squeeze(name))));";
        let parent = parent.map_or(Ok(Value::Null), serde_json::to_value)?;
        let found = self.client.execute(SCRIPT, vec![json!(selector(role)), json!(name), parent]).await?;
        let Value::Array(found) = found else { bail!("the elements are not a list") };
        // An element is serialized as an object with one entry: its ID, under a key fixed by the standard.
        let element = |sent: &Value| {
            let id = sent.as_object().and_then(|entries| entries.values().next()).and_then(Value::as_str);
            let id = ElementRef::from(id.context("an element has no ID")?.to_owned());
            Ok(Element::from_element_id(self.client.clone(), id))
        };
        found.iter().map(element).collect()
    }

    async fn named(&self, elements: Vec<Element>) -> Result<Vec<(String, Element)>> {
        let mut named = Vec::new();
        for element in elements {
            named.push((self.name_of(&element).await?, element));
        }
        Ok(named)
    }

    async fn computed(&self, element: &Element, property: &str) -> Result<String> {
        let found = self.get(format!("element/{}/computed{property}", &*element.element_id())).await?;
        Ok(found.as_str().unwrap_or_default().trim().to_owned())
    }
}

/// Returns a selector for the elements that may have this role, implicitly or explicitly.
fn selector(role: &str) -> String {
    let implicit = match role {
        "banner" => "header",
        "button" => "button:not([role]), input[type=button], input[type=submit], summary",
        "link" => "a[href]:not([role])",
        "heading" => "h1, h2, h3, h4, h5, h6",
        "checkbox" => "input[type=checkbox]:not([role])",
        "radio" => "input[type=radio]",
        "region" => "section",
        "slider" => "input[type=range]",
        "spinbutton" => "input[type=number]",
        "textbox" => "input:not([type]), input[type=text], textarea",
        "combobox" => "select",
        "option" => "option",
        "dialog" => "dialog",
        "group" => "fieldset, details",
        "list" => "ul:not([role]), ol:not([role])",
        "listitem" => "li:not([role])",
        "img" => "img:not([role])",
        "main" => "main",
        "navigation" => "nav",
        "table" => "table",
        _ => "",
    };
    let explicit = format!("[role={role}]");
    if implicit.is_empty() { explicit } else { format!("{implicit}, {explicit}") }
}
