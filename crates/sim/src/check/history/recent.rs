//! Remembers where the latest steps of one line are in the history, so that a violation is described from those alone.
//!
//! Each step links to the previous one of its line. The *recent* steps reach back to the second latest *mark*, a
//! moment at which the line had only one possible state.

use std::sync::Arc;

use crate::check::linearize::Line;
use crate::check::model::StoreModel;

/// The minimum number of steps between two marks. A call usually has two, so 12 to 24 calls are recent. The search for the
/// calls to blame grows exponentially with that number, and with more calls it would end before it has found the fewest.
const MIN_MARK_INTERVAL: u32 = 24;

#[derive(Clone, Debug, Default)]
pub(super) struct RecentSteps {
    /// The line's latest step; `None` if it has none.
    last: Option<u64>,
    /// The last steps of the lines that have been joined with this one; `None` if there are none.
    joined: Option<Arc<Vec<u64>>>,
    /// Where the recent steps begin; `None` if all steps of the line are recent.
    start: Option<Arc<Mark>>,
    latest_mark: Option<Arc<Mark>>,
    steps_since_mark: u32,
}

/// A copy of a line that is [certain](Line::certain).
#[derive(Debug)]
pub(super) struct Mark {
    /// The last step that the copy includes.
    pub step: u64,
    pub line: Line<StoreModel>,
}

impl RecentSteps {
    /// Adds a step, which `line` already includes. Returns the previous step, if any.
    pub fn add(&mut self, step: u64, line: &Line<StoreModel>) -> Option<u64> {
        self.steps_since_mark += 1;
        if self.steps_since_mark >= MIN_MARK_INTERVAL && line.certain().is_some() {
            self.start = self.latest_mark.replace(Arc::new(Mark { step, line: line.clone() }));
            self.steps_since_mark = 0;
        }
        self.last.replace(step)
    }

    /// Adds the steps of another line. No mark describes both lines, so all their steps become recent.
    pub fn join(&mut self, other: RecentSteps) {
        Arc::make_mut(self.joined.get_or_insert_default()).extend(other.ends());
        (self.start, self.latest_mark) = (None, None);
    }

    pub fn start(&self) -> Option<&Mark> {
        self.start.as_deref()
    }

    /// Returns the steps from which the links lead to all recent ones.
    pub fn ends(&self) -> impl Iterator<Item = u64> {
        self.joined.iter().flat_map(|ends| ends.iter().copied()).chain(self.last)
    }
}
