//! Compares what students have typed.

use unicode_normalization::UnicodeNormalization;

use crate::lesson::ACCENTS;

/// The distance from an ASCII character to the full-width form that Chinese keyboards type.
const FULL_WIDTH_OFFSET: u32 = 0xfee0;
/// The invisible characters that come along with a copied name, such as the marks of the writing direction.
const INVISIBLE: [char; 6] = ['\u{200b}', '\u{200e}', '\u{200f}', '\u{202a}', '\u{202c}', '\u{feff}'];

/// Returns a text without the differences that don't count: case, spaces, the spelling of accents and the width of letters.
pub(super) fn fold(text: &str) -> String {
    let visible = text.nfd().filter(|letter| !letter.is_whitespace() && !INVISIBLE.contains(letter));
    // Going through upper case also makes ß equal to SS, and ς to σ.
    visible.map(to_half_width).flat_map(char::to_uppercase).flat_map(char::to_lowercase).collect()
}

/// Returns a text's folded words, without accents, punctuation and leading zeros.
pub(super) fn list_plain_words(text: &str) -> Vec<String> {
    let mut words = Vec::new();
    for word in text.split([' ', ',', '-', '，']) {
        let plain =
            fold(word).replace(|letter: char| ACCENTS.contains(&letter) || !letter.is_alphanumeric(), "");
        words.push(plain.trim_start_matches('0').to_owned());
    }
    words
}

pub(super) fn to_half_width(letter: char) -> char {
    match letter {
        '！'..='～' => char::from_u32(u32::from(letter) - FULL_WIDTH_OFFSET).unwrap_or(letter),
        _ => letter,
    }
}
