//! The scroll position of the history.

/// The offsets of the playhead and the picture, in pixels from the history's left edge.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct HistoryOffset {
    pub playhead: f64,
    /// The offset of the picture.
    pub shift: f64,
}

impl HistoryOffset {
    /// Returns `self + times * other`.
    pub fn plus(self, times: f64, other: HistoryOffset) -> HistoryOffset {
        HistoryOffset {
            playhead: self.playhead + times * other.playhead,
            shift: self.shift + times * other.shift,
        }
    }

    /// Returns the larger of the two absolute offsets.
    pub fn max_abs(self) -> f64 {
        self.playhead.abs().max(self.shift.abs())
    }

    /// Rounds to whole pixels, which keeps lines sharp.
    pub fn rounded(self) -> HistoryOffset {
        HistoryOffset { playhead: self.playhead.round(), shift: self.shift.round() }
    }
}
