//! The key `view`, with which an item chooses how its run is shown.

use lesson::LessonError;
use lesson::lecture::{Setting, Show};
use protocol::Setup;
use scene::{GridKind, has_exhibits};

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr, strum::VariantArray)]
#[strum(serialize_all = "lowercase", ascii_case_insensitive)]
pub enum ItemView {
    Stage,
    /// The stage with the ballot table or the log grid.
    Table,
    Diagram,
    Algorithm,
    Proof,
    /// The diagram, with the answer to *Why?* on every slide.
    Why,
}

impl ItemView {
    pub(super) fn of(show: &Show) -> Result<Option<Self>, LessonError> {
        show.get(Setting::View)
            .map(|name| name.text.parse().map_err(|_| name.error("lecture-unknown-view")))
            .transpose()
    }

    /// Whether the view can show this cluster, or do without one.
    pub(crate) fn suits(self, setup: Option<&Setup>) -> bool {
        match self {
            ItemView::Stage | ItemView::Diagram | ItemView::Why => setup.is_some(),
            ItemView::Table => setup.and_then(GridKind::of).is_some(),
            ItemView::Algorithm | ItemView::Proof => setup.is_none_or(has_exhibits),
        }
    }
}
