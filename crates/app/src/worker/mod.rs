//! The lifecycle and availability of the search worker.
//!
//! Searches have their own worker, so that terminating it frees their memory after a cancelled or large search.

mod import;
pub(crate) mod requests;

/// A worker whose search used more bytes than this is terminated afterwards, which is the only way to free its memory.
/// A smaller worker is reused, so that the next search or hint starts immediately.
const LARGE_BYTES: u64 = 64 << 20;

/// The state of the search worker.
#[derive(Clone, Debug, Default)]
pub(super) struct Worker {
    /// The number of worker restarts.
    pub calls: u32,
    /// Whether the search runs on the page's thread because no worker is available.
    pub is_missing: bool,
    is_large: bool,
}

impl Worker {
    /// Terminates the current worker. The next request starts a new one.
    pub fn restart(&mut self) {
        self.calls += 1;
        self.is_large = false;
    }

    /// Records the search's memory use.
    pub fn takes(&mut self, bytes: u64) {
        self.is_large |= bytes > LARGE_BYTES;
    }

    /// Handles the end of a search, terminating the worker if it used too much memory.
    pub fn rest(&mut self) {
        if self.is_large && !self.is_missing {
            self.restart();
        }
    }

    /// Records that no worker is available.
    pub fn lose(&mut self) {
        self.is_missing = true;
        self.restart();
    }

    /// Clears an earlier failure, so that the next search tries to start a worker again.
    pub fn try_again(&mut self) {
        if std::mem::take(&mut self.is_missing) {
            self.restart();
        }
    }
}
