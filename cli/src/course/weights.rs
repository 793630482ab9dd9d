//! The `[weights]` of `course.toml`: the points that each score is worth in a student's total.

use serde::Deserialize;
use std::str::FromStr;

/// Valid weights: none is negative, and one is positive.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(try_from = "Table")]
pub struct Weights(Table);

#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
struct Table {
    lessons: f64,
    #[serde(alias = "first_try")]
    first_try: f64,
    test: f64,
    lab: f64,
}

impl Default for Weights {
    fn default() -> Self {
        Weights(Table { lessons: 100.0, ..Table::default() })
    }
}

impl TryFrom<Table> for Weights {
    type Error = &'static str;

    fn try_from(table: Table) -> Result<Self, Self::Error> {
        let weights = Weights(table);
        let is_valid = weights.all().iter().all(|&weight| weight >= 0.0) && weights.sum().is_normal();
        is_valid.then_some(weights).ok_or("No weight may be negative, and one must be above 0")
    }
}

/// Reads `lessons=60,lab=40`.
impl FromStr for Weights {
    type Err = String;

    fn from_str(list: &str) -> Result<Self, String> {
        toml::from_str(&list.replace(',', "\n")).map_err(|error| error.message().to_owned())
    }
}

impl Weights {
    /// The weights of the lessons, the first tries, the test and the lab.
    pub fn all(self) -> [f64; 4] {
        let Table { lessons, first_try, test, lab } = self.0;
        [lessons, first_try, test, lab]
    }

    pub fn sum(self) -> f64 {
        self.all().iter().sum()
    }
}
