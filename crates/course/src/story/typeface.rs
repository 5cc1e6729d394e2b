//! Estimates the width of texts, so that they can be placed without a browser.

/// Returns the width of a text in Inter at a semibold weight, in hundredths of an em. It errs on the wide side.
#[doc(hidden)] // internal
pub fn text_width(text: &str) -> u32 {
    let width = |letter: char| match letter {
        'i' | 'j' | 'l' | 'í' | 'I' | ' ' | '.' | ',' | ':' | ';' | '’' | '\'' | '!' | '|' => 29,
        'f' | 'r' | 't' | '(' | ')' | '/' => 41,
        'm' | 'w' | 'M' | 'W' | '…' | '→' | '%' | '@' => 94,
        'A'..='Z' => 72,
        '0'..='9' | '=' | '+' => 66,
        '\u{2e80}'.. => 102,
        _ => 60,
    };
    text.chars().map(width).sum()
}
