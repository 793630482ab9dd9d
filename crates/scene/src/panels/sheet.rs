//! A few lines for a slide, in which the current ones are marked: the algorithm, or the outline of its proof.

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SheetLine {
    pub text: String,
    /// The level of indentation. A heading has none.
    pub depth: usize,
    pub mark: Option<LineMark>,
    /// The line with this run's values, such as "1 < 2, so refuse".
    pub remark: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum LineMark {
    Current,
    /// The run departs from this line.
    Broken,
}
