//! The colour of a term.

use crate::raft::Term;

/// Returns the CSS class with a term's colour.
pub fn hue(term: Term) -> &'static str {
    ["hue-0", "hue-1", "hue-2", "hue-3", "hue-4", "hue-5"][(term.0 % 6) as usize]
}
