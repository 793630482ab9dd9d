//! Reads the output of `cargo test`.

use std::fmt;

/// Counts of tests. A stage without tests counts as one.
#[derive(Default, PartialEq)]
pub struct Tally {
    pub passed: usize,
    pub failed: usize,
    /// Checks that this machine cannot run. Ignored and filtered tests belong to another stage, and do not count.
    pub skipped: usize,
}

impl Tally {
    /// Adds the counts in `line`, if it is a summary line.
    pub fn read(&mut self, line: &str) {
        let Some(summary) = line.strip_prefix("test result: ") else { return };
        let count = |label| {
            let (before, _) = summary.split_once(label).unwrap_or_default();
            before.split_whitespace().last().and_then(|count| count.parse().ok()).unwrap_or(0)
        };
        self.passed += count("passed");
        self.failed += count("failed");
    }

    pub fn add(&mut self, other: &Tally) {
        self.passed += other.passed;
        self.failed += other.failed;
        self.skipped += other.skipped;
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} passed, {} failed, {} skipped", self.passed, self.failed, self.skipped)
    }
}

/// The first lines of each failed test's output. The summary repeats them, because CI logs are often cut in the middle.
#[derive(Default)]
pub struct Failures {
    pub text: String,
    lines_left: usize,
}

impl Failures {
    const LINES_PER_TEST: usize = 12;

    pub fn read(&mut self, line: &str) {
        if line.starts_with("---- ") && line.ends_with(" stdout ----") {
            self.lines_left = Self::LINES_PER_TEST;
        } else if line == "failures:" {
            self.lines_left = 0;
        }
        if self.lines_left > 0 && !line.is_empty() {
            self.lines_left -= 1;
            self.text.extend(line.chars().take(400).chain(['\n']));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tests_of_other_stages_do_not_count() {
        let mut tally = Tally::default();
        tally.read(
            "test result: FAILED. 12 passed; 1 failed; 2 ignored; 0 measured; 7 filtered out; finished in 1s",
        );
        tally.read("test 3 passed");
        assert_eq!(tally.to_string(), "12 passed, 1 failed, 0 skipped");
    }

    #[test]
    fn only_the_output_of_failed_tests_is_kept() {
        let output =
            "test a ... FAILED\nfailures:\n\n---- a stdout ----\nError: no button\n\nfailures:\n    a";
        let mut failures = Failures::default();
        output.lines().for_each(|line| failures.read(line));
        assert_eq!(failures.text, "---- a stdout ----\nError: no button\n");
    }
}
