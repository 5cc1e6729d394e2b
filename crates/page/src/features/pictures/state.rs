//! Which view is saved as a picture, and in which format.

/// A view that can be saved as a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum View {
    /// Servers, links and messages.
    Ring,
    Logs,
    /// The History of the chosen range, or else of the part that is in sight.
    History,
    WholeHistory,
    /// The clients' chart of the chosen range.
    Chart,
    /// The ring beside the logs and the data.
    Stage,
}

/// A picture's file format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    Svg,
    /// Rendered at twice the size on the screen.
    Png,
    /// The PNG, on the clipboard instead of in a file.
    Clipboard,
}

impl View {
    /// Returns the view's name for use in a file name.
    pub fn word(self) -> &'static str {
        match self {
            View::Stage => "stage",
            View::Ring => "ring",
            View::Logs => "logs",
            View::History => "history",
            View::WholeHistory => "whole-history",
            View::Chart => "clients",
        }
    }
}
