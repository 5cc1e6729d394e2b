//! The side effects of lessons.

/// Something that only the browser can do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonEffect {
    /// Load a file of the lessons.
    Fetch(String),
    /// Save this progress, merged with what other tabs have saved.
    SaveProgress(String),
}
