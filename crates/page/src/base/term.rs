//! The colour of a term.

use crate::raft::Term;

/// The CSS classes for the colours of terms. The last digit of a term is the index: term 13 has `hue-3`.
pub const HUES: [&str; 10] =
    ["hue-0", "hue-1", "hue-2", "hue-3", "hue-4", "hue-5", "hue-6", "hue-7", "hue-8", "hue-9"];

/// Returns the CSS class with a term's colour. Term 0, before the first election, is grey.
pub fn hue(term: Term) -> &'static str {
    if term.0 == 0 { "hue-none" } else { HUES[(term.0 % 10) as usize] }
}
