//! The browsers, their `WebDriver`s and the npm packages that the browser tests load.

use crate::workspace::Workspace;
use crate::{system, tools};
use anyhow::Result;
use std::ffi::OsString;

/// Environment variables for the programs of `tests/browser`.
pub type Environment = Vec<(&'static str, OsString)>;

/// A browser in which the page is tested.
#[derive(Clone, Copy)]
pub enum Browser {
    Chromium,
    Firefox,
    WebKit,
}

impl Browser {
    /// Finds or installs the browser and its driver, and returns the variables that select them.
    pub fn environment(self, workspace: &Workspace) -> Result<Environment> {
        Ok(match self {
            Browser::Chromium => {
                system::CHROMIUM.require()?;
                let driver = system::CHROMEDRIVER.require()?;
                vec![("PAXOSCOPE_BROWSER", "chromium".into()), ("PAXOSCOPE_CHROMEDRIVER", driver.into())]
            }
            Browser::Firefox => vec![
                ("PAXOSCOPE_BROWSER", "firefox".into()),
                ("PAXOSCOPE_FIREFOX", system::FIREFOX.require()?.into()),
                ("PAXOSCOPE_GECKODRIVER", tools::geckodriver(workspace)?.into()),
            ],
            Browser::WebKit => {
                system::WEBKIT.require()?;
                system::XVFB.require()?;
                vec![("PAXOSCOPE_BROWSER", "webkit".into())]
            }
        })
    }
}

/// Installs axe-core and reveal.js, and returns the variables that locate them.
pub fn npm_packages(workspace: &Workspace) -> Result<Environment> {
    Ok(vec![
        ("PAXOSCOPE_AXE", tools::npm_file(workspace, &tools::AXE)?.into()),
        ("PAXOSCOPE_REVEAL", tools::npm_file(workspace, &tools::REVEAL)?.with_file_name("").into()),
    ])
}
