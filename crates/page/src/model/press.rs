//! A key that was pressed, and what had the focus.

/// The parts of a keyboard event that shortcuts depend on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyPress {
    /// The DOM key name, such as `a` or `ArrowLeft`.
    pub key: String,
    /// Whether Shift was down.
    pub shift: bool,
    /// Whether Ctrl or ⌘ was down.
    pub command: bool,
    /// What had the focus.
    pub on: Focus,
    /// Whether single-letter shortcuts are enabled.
    pub letters: bool,
}

/// The kind of the focused element, which determines the keys that it handles itself.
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
    /// A text field: takes all keys but Escape.
    Text,
    /// An open dialog: takes all keys.
    Dialog,
}
