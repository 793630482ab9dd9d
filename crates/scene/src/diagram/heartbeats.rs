//! Finds the heartbeats that changed nothing, so that one mark can stand for them.

use super::plot::{Arrow, Delivery, Plot, Topic};
use protocol::Map;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fold {
    Open,
    /// The column stands for this many heartbeats of its sender.
    Mark(u32),
    Hidden,
}

/// Returns the fold of each column.
pub(super) fn folds(plot: &Plot<'_>) -> Vec<Fold> {
    let mut is_idle: Vec<bool> = (0..plot.columns.len()).map(|column| is_quiet(plot, column)).collect();
    // A heartbeat with a new ballot or commit index is news.
    let mut last_said = Map::default();
    for (column, is_idle) in plot.columns.iter().zip(&mut is_idle) {
        if let Topic::Round(packet) = column.topic {
            *is_idle &= last_said.insert(packet.from, &packet.message) == Some(&packet.message);
        }
    }
    // A late arrival that matters keeps the round that sent it.
    for (index, column) in plot.columns.iter().enumerate().rev() {
        if let Topic::Late(arrow) = column.topic
            && let Some(home) = plot.home_column(&arrow)
        {
            is_idle[home] &= is_idle[index];
        }
    }
    let mut folds = vec![Fold::Open; is_idle.len()];
    // For each sender in a stretch of idle heartbeats, the column of its mark and the count so far.
    let mut marks = Map::default();
    for (index, column) in plot.columns.iter().enumerate() {
        match column.topic {
            Topic::Late(arrow) if plot.home_column(&arrow).is_some_and(|home| folds[home] != Fold::Open) => {
                folds[index] = Fold::Hidden;
            }
            Topic::Round(packet) if is_idle[index] => {
                let (first, count) = marks.get_or_insert(packet.from, (index, 0));
                *count += 1;
                folds[index] = Fold::Hidden;
                folds[*first] = Fold::Mark(*count);
            }
            _ => marks = Map::default(),
        }
    }
    folds
}

fn is_quiet(plot: &Plot<'_>, column: usize) -> bool {
    let may_fold = match plot.columns[column].topic {
        // The class is still looking at the last one.
        Topic::Round(packet) => packet.message.is_heartbeat() && column + 1 < plot.columns.len(),
        Topic::Late(_) => true,
        Topic::Local | Topic::Network | Topic::Skipped => false,
    };
    // A crash or a partition is marked on the lane, but a drop only on its arrow.
    let is_routine = |arrow: &Arrow<'_>| match arrow.delivery {
        Delivery::InFlight => false,
        Delivery::Lost { step } => step == arrow.packet.sent_at as usize,
        Delivery::Arrived { .. } | Delivery::Missed { .. } => true,
    };
    may_fold
        && plot.stops_in(column).all(|stop| stop.activity.is_none())
        && plot.sent_in(column).all(is_routine)
}
