//! The right answers of final tests. Generating a test takes most of the time of marking a file, so threads can share the work.

use crate::exam;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock};

/// The index of each problem's right answer.
type TestKey = Vec<usize>;

/// The keys of the tests that have been generated, by their seeds.
#[derive(Default)]
pub struct TestKeys(Mutex<BTreeMap<u32, Arc<OnceLock<TestKey>>>>);

impl TestKeys {
    /// Returns a test's key. Each test is generated once.
    pub fn get_or_generate(&self, seed: u32) -> TestKey {
        let key = Arc::clone(self.0.lock().expect("nothing panics under this lock").entry(seed).or_default());
        key.get_or_init(|| exam(seed).iter().map(|problem| problem.correct).collect()).clone()
    }
}
