//! Compares what students have typed.

use std::ops::RangeInclusive;

use crate::lesson::ACCENTS;
use crate::lesson::pasted::{is_chinese, split_words};

/// Each plain letter, followed by its accented forms.
const ACCENTED: &str = "aáàâäãåą cçčć eéèêëěę iíìîï lł nñńň oóòôöõø rř sšśş uúùûüů yý zžźż";
/// The usual numbers of words in a name, or of characters in a Chinese name.
const NAME_LENGTHS: RangeInclusive<usize> = 2..=4;
/// The distance from an ASCII character to the full-width form that Chinese keyboards type.
const FULL_WIDTH_OFFSET: u32 = 0xfee0;

/// Returns a text without the differences that don't count: case, extra spaces, separators and the width of letters.
pub(super) fn fold(text: &str) -> String {
    let narrow: String = text.chars().map(to_half_width).collect();
    let mut folded = String::new();
    for word in split_words(&narrow.to_lowercase()) {
        let is_one_word = folded.ends_with(is_chinese) && word.starts_with(is_chinese);
        if !folded.is_empty() && !is_one_word {
            folded.push(' ');
        }
        folded += word;
    }
    folded
}

/// Returns a name's words without accents, punctuation and addresses, sorted. "García, José" and "Jose Garcia" give the same
/// text.
pub(super) fn blur(name: &str) -> String {
    let name = fold(&join_words(split_words(name).filter(|word| !word.contains('@'))));
    let plain: String = name.chars().filter(|it| !ACCENTS.contains(it)).map(remove_accent).collect();
    let mut words: Vec<&str> = plain.split(|letter: char| !letter.is_alphanumeric()).collect();
    words.sort_unstable();
    words.concat()
}

/// Returns whether a text has the form of a full name: a few capitalised words, or a few Chinese characters.
pub(super) fn may_be_name(text: &str) -> bool {
    let is_capitalised =
        |word: &str| word.starts_with(char::is_uppercase) && !word.contains(char::is_numeric);
    let capitalised = text.split_whitespace().filter(|word| is_capitalised(word)).count();
    let length = if text.chars().all(is_chinese) { text.chars().count() } else { capitalised };
    NAME_LENGTHS.contains(&length)
}

/// Returns whether a text has the form of a given name: it begins with a capital or a Chinese character, and is no number
/// or address.
pub(super) fn may_be_given_name(text: &str) -> bool {
    text.starts_with(|letter: char| letter.is_uppercase() || is_chinese(letter))
        && !text.contains(|letter: char| letter.is_numeric() || letter == '@')
}

/// Joins the words of several texts with single spaces.
pub(super) fn join_words<'a>(texts: impl IntoIterator<Item = &'a str>) -> String {
    texts.into_iter().flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
}

pub(super) fn to_half_width(letter: char) -> char {
    match letter {
        '！'..='～' => char::from_u32(u32::from(letter) - FULL_WIDTH_OFFSET).unwrap_or(letter),
        _ => letter,
    }
}

fn remove_accent(letter: char) -> char {
    let forms = ACCENTED.split(' ').find(|forms| forms.contains(letter));
    forms.and_then(|forms| forms.chars().next()).unwrap_or(letter)
}
