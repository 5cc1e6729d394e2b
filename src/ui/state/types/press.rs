//! A key that was pressed, and what had the focus.

/// A key that was pressed, as far as we care.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Press {
    /// The browser's name of it: `a`, `ArrowLeft`.
    pub key: String,
    /// Whether Shift was down.
    pub shift: bool,
    /// Whether Ctrl or ⌘ was down.
    pub command: bool,
    /// What had the focus.
    pub on: Focus,
    /// Whether single letters do something; they can be turned off.
    pub letters: bool,
}

/// What had the focus, as far as it takes keys for itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Focus {
    /// Nothing that takes keys.
    Page,
    /// A button or a link: takes Space and Enter.
    Button,
    /// A radio button, a check box, a tab: takes Space and the arrows.
    Choice,
    /// A slider: takes the arrows, Home and End.
    Slider,
    /// A table that scrolls sideways: takes the arrows.
    Wide,
    /// A line one types into: takes all but Escape.
    Text,
    /// Something in an open dialog: it is the dialog's.
    Dialog,
}
