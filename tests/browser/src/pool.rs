//! A pool of browsers. Starting a browser takes longer than most tests, so each one is reset and reused.
//!
//! Each test gets a new tab, default settings, empty logs and its own origin, which isolates its storage. A
//! panic closes the browser.

use std::ops::{Deref, DerefMut};
use std::sync::{Mutex, MutexGuard};
use std::thread;

use crate::driver::{Browser, Driver};

/// The idle browsers. They exit with this process (see [`Driver`]).
static FREE: Mutex<Vec<(Browser, Driver)>> = Mutex::new(Vec::new());

fn free() -> MutexGuard<'static, Vec<(Browser, Driver)>> {
    FREE.lock().expect("the lock is not poisoned")
}

/// A driver and its browser, borrowed for the duration of a session.
pub(crate) struct Loan {
    browser: Browser,
    /// Always `Some` until the loan is dropped.
    driver: Option<Driver>,
    /// Whether the driver returns to the pool afterwards.
    pub is_shared: bool,
}

impl Loan {
    /// Wraps a driver, which by default does not return to the pool.
    pub(crate) fn new(browser: Browser, driver: Driver) -> Self {
        Self { browser, driver: Some(driver), is_shared: false }
    }

    /// Takes an idle driver for this browser from the pool, if there is one.
    pub(crate) fn take(browser: Browser) -> Option<Self> {
        let mut free = free();
        let at = free.iter().position(|(other, _)| *other == browser)?;
        let (browser, driver) = free.swap_remove(at);
        Some(Self::new(browser, driver))
    }
}

impl Drop for Loan {
    /// Returns a shared driver to the pool. After a panic the browser's state is unknown, so it is closed instead.
    fn drop(&mut self) {
        if let Some(driver) = self.driver.take()
            && self.is_shared
            && !thread::panicking()
        {
            free().push((self.browser, driver));
        }
    }
}

impl Deref for Loan {
    type Target = Driver;

    fn deref(&self) -> &Driver {
        self.driver.as_ref().expect("a loan has its driver until it is dropped")
    }
}

impl DerefMut for Loan {
    fn deref_mut(&mut self) -> &mut Driver {
        self.driver.as_mut().expect("a loan has its driver until it is dropped")
    }
}
