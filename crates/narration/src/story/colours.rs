//! The colours of terms in exported pictures. A test of `raftarium_page::features::pictures::palette` keeps them equal to the page's.

use crate::raft::Term;

/// The fill and text colour for each last digit of a term.
const TERM_COLOURS: [(&str, &str); 10] = [
    ("#776600", "#ffffff"),
    ("#0072b2", "#ffffff"),
    ("#e69f00", "#15181d"),
    ("#aa4466", "#ffffff"),
    ("#55cccc", "#15181d"),
    ("#dd7733", "#15181d"),
    ("#aa77ee", "#15181d"),
    ("#007755", "#ffffff"),
    ("#bbbb77", "#15181d"),
    ("#99bbff", "#15181d"),
];

/// Returns the fill and text colour of a term. Term 0, before the first election, is grey.
pub fn term_colours(term: Term) -> (&'static str, &'static str) {
    if term.0 == 0 { ("#82878f", "#15181d") } else { TERM_COLOURS[(term.0 % 10) as usize] }
}
