//! Accessibility checks with axe-core.

use std::fmt;
use std::fs;

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;

use crate::{Browser, Scheme, Session};

/// A violation of an accessibility rule.
#[derive(Debug)]
pub struct Violation {
    /// axe's name for the rule, such as `button-name`.
    pub rule: String,
    /// The severity, from `minor` to `critical`.
    pub impact: String,
    /// A description of the violated rule.
    pub help: String,
    /// The selectors of the offending elements.
    pub elements: Vec<String>,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{} ({}): {} at {}", self.rule, self.impact, self.help, self.elements.join(", "))
    }
}

impl Session {
    /// Returns the accessibility violations in the current state of the page.
    pub async fn axe(&self) -> Result<Vec<Violation>> {
        const RUN: &str = "const done = arguments[0];
            axe.run(document, { resultTypes: ['violations'] })
               .then(result => done(result.violations), error => done(String(error)));";
        if self.evaluate("window.axe === undefined").await? == Value::Bool(true) {
            let path = std::env::var_os("PAXOSCOPE_AXE");
            let path =
                path.context("PAXOSCOPE_AXE is not set; run the browser tests with `cargo xtask ci`")?;
            let source =
                fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
            self.client.execute(&source, Vec::new()).await?;
        }
        let Value::Array(violations) = self.client.execute_async(RUN, Vec::new()).await? else {
            bail!("axe failed");
        };
        Ok(violations.iter().map(violation).collect())
    }

    /// Checks that the page has no accessibility violations. Waits for animations first, because contrast cannot be
    /// measured while colours fade.
    pub async fn check_accessibility(&self, label: &str) -> Result<()> {
        // The main journeys of `cargo xtask test` need no npm. CI repeats them with these checks.
        if std::env::var_os("PAXOSCOPE_AXE").is_some_and(|path| path == "none") {
            return Ok(());
        }
        self.wait_until("document.getAnimations().every(animation => animation.playState !== 'running')")
            .await?;
        let violations: Vec<String> = self.axe().await?.iter().map(ToString::to_string).collect();
        ensure!(violations.is_empty(), "{label}: {violations:#?}");
        Ok(())
    }

    /// Checks accessibility in both colour schemes, or only in the current one if the browser cannot emulate them.
    pub async fn check_light_and_dark(&self, label: &str) -> Result<()> {
        if self.browser == Browser::WebKit {
            return self.check_accessibility(label).await;
        }
        for scheme in [Scheme::Dark, Scheme::Light] {
            self.prefer_scheme(scheme).await?;
            self.check_accessibility(&format!("{label}, {}", scheme.name())).await?;
        }
        Ok(())
    }
}

fn violation(json: &Value) -> Violation {
    let text = |key: &str| json[key].as_str().unwrap_or_default().to_owned();
    let nodes = json["nodes"].as_array().map_or_default(Vec::as_slice);
    let elements = nodes.iter().map(|node| node["target"][0].as_str().unwrap_or("?").to_owned()).collect();
    Violation { rule: text("id"), impact: text("impact"), help: text("help"), elements }
}
