//! The scroll position of the history.

/// The offsets of the playhead and the picture, in pixels from the history's left edge.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Seen {
    pub playhead: f64,
    /// The offset of the picture.
    pub shift: f64,
}

impl Seen {
    /// Returns `self + times * other`.
    pub fn plus(self, times: f64, other: Seen) -> Seen {
        Seen { playhead: self.playhead + times * other.playhead, shift: self.shift + times * other.shift }
    }

    /// Returns the larger of the two absolute offsets.
    pub fn most(self) -> f64 {
        self.playhead.abs().max(self.shift.abs())
    }

    /// Rounds to whole pixels, which keeps lines sharp.
    pub fn whole(self) -> Seen {
        Seen { playhead: self.playhead.round(), shift: self.shift.round() }
    }
}
