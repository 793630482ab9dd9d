//! The lifecycle and availability of the search worker.
//!
//! Searches have their own worker, so that terminating it frees their memory after a cancelled or large search.

mod import;
pub(crate) mod requests;

/// A worker whose search has taken more bytes than this is ended with it, since what it holds is given back only then. A
/// smaller one stays: the next search, or hint, begins at once.
const LARGE: u64 = 64 << 20;

/// What the page knows of it.
#[derive(Clone, Debug, Default)]
pub(super) struct Worker {
    /// The number of worker restarts.
    pub calls: u32,
    /// Whether the search runs on the page's own thread, since no worker can be had.
    pub is_missing: bool,
    is_large: bool,
}

impl Worker {
    /// Ends the one that is there; another comes when something is asked of it.
    pub fn call_anew(&mut self) {
        self.calls += 1;
        self.is_large = false;
    }

    /// Its search takes so many bytes.
    pub fn takes(&mut self, bytes: u64) {
        self.is_large |= bytes > LARGE;
    }

    /// Its search has ended by itself.
    pub fn rest(&mut self) {
        if self.is_large && !self.is_missing {
            self.call_anew();
        }
    }

    /// None can be had.
    pub fn lose(&mut self) {
        self.is_missing = true;
        self.call_anew();
    }

    /// That one search had to do without a worker does not mean that the next one has to.
    pub fn try_again(&mut self) {
        if std::mem::take(&mut self.is_missing) {
            self.call_anew();
        }
    }
}
