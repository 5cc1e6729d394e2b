//! What a view of the cluster needs to know about the rest of the picture.

use std::rc::Rc;

use crate::story::pointing::Pointing;

/// What the caption points at, and which parts of the picture are shown. Each fact is drawn in only one of those parts.
#[derive(Clone, Debug, PartialEq)]
pub struct Emphasis {
    pub pointing: Rc<Pointing>,
    /// Whether this is a stop in the presenter view, and not free play, a "what if" or a lesson on a laptop.
    pub is_slide: bool,
    pub shows_ring: bool,
    pub shows_logs: bool,
}

/// The default is the picture of free play.
impl Default for Emphasis {
    fn default() -> Emphasis {
        Emphasis { pointing: Rc::default(), is_slide: false, shows_ring: true, shows_logs: true }
    }
}
