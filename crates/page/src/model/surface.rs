//! Where the page is shown. That stays the same from one activity to the next.

use crate::features::article::state::Article;

/// To find out what to do on a surface, ask one of its [behaviours](super::behaviour), and not its fields.
#[derive(Clone, Default)]
pub struct Surface {
    pub is_presenting: bool,
    /// Whether the page is a frame in an article.
    pub is_embedded: bool,
    pub article: Article,
    /// Whether the screen is so small that a tool takes the room of the picture's controls, the logs and the data.
    pub is_small: bool,
    /// Whether an embedded page has loaded the code for its strip of the whole run.
    pub has_strip: bool,
    /// Whether the system uses a dark theme.
    pub has_dark_system: bool,
    /// Whether the system asks for less motion.
    pub reduces_motion: bool,
    /// The width and height of the History, which reports only changes; `None` until it has been measured.
    pub history_size: Option<(f64, f64)>,
    /// A number that changes whenever the views around the ring must be drawn again.
    pub revision: u32,
}
