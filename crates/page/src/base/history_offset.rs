//! The scroll position of the history.

/// The offsets of the playhead and the picture, in pixels from the history's left edge.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct HistoryOffset {
    pub playhead: f64,
    /// The offset of the picture.
    pub shift: f64,
}
