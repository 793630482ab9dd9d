//! Scripted user actions that bring the page into a given state.

use std::time::Duration;

use anyhow::Result;

use crate::Session;

/// A user action.
#[derive(Clone, Copy, Debug)]
pub enum Step {
    /// Presses a key or chord; see [`Session::press`].
    Press(&'static str),
    /// Clicks the element with this role and accessible name.
    Click(&'static str, &'static str),
    /// Runs a script, for actions that would take too long through the interface.
    Script(&'static str),
    /// Waits for this many milliseconds.
    Wait(u64),
}

impl Session {
    /// Performs the steps in order, waiting for the page to render after each.
    pub async fn perform(&self, steps: &[Step]) -> Result<()> {
        for step in steps {
            match *step {
                Step::Press(chord) => self.press(chord).await?,
                Step::Click(role, name) => self.click(role, name).await?,
                Step::Script(script) => self.client.execute(script, Vec::new()).await.map(drop)?,
                Step::Wait(milliseconds) => tokio::time::sleep(Duration::from_millis(milliseconds)).await,
            }
            self.settle().await?;
        }
        Ok(())
    }
}
