//! Compares what students have typed.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use strsim::osa_distance;

use crate::lesson::ACCENTS;
use crate::lesson::pasted::{MAX_SHORT_CELL_CHARS, is_chinese, split_words};

/// Each plain letter, followed by its accented forms.
const ACCENTED: &str = "aáàâäãåą cçčć eéèêëěę iíìîï lł nñńň oóòôöõø rř sšśş uúùûüů yý zžźż";
/// The usual numbers of words in a name, or of characters in a Chinese name.
const NAME_LENGTHS: RangeInclusive<usize> = 2..=4;
/// The lengths at which one different letter is a typing error. Shorter texts, such as Wang and Yang, differ on purpose.
const MISTYPED_LENGTHS: RangeInclusive<usize> = 5..=MAX_SHORT_CELL_CHARS;
/// A number with fewer digits is more likely a rating or a duration.
const MIN_NUMBER_DIGITS: usize = 3;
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

/// Returns a name's words without accents, punctuation, addresses and student numbers, sorted. "García, José" and
/// "Jose Garcia" give the same text.
pub(super) fn blur(name: &str) -> String {
    let name = fold(&join_words(
        split_words(name).filter(|word| !word.contains('@') && !may_be_student_number(word)),
    ));
    let plain = remove_accents(&name);
    let mut words: Vec<&str> = plain.split(|letter: char| !letter.is_alphanumeric()).collect();
    words.sort_unstable();
    words.concat()
}

/// Returns whether a text has the form of a full name: a few capitalised words, or a few Chinese characters. A single
/// letter, as in "Group A", is no word.
pub(super) fn may_be_name(text: &str) -> bool {
    let is_capitalised = |word: &str| {
        word.starts_with(char::is_uppercase) && word.len() > 1 && !word.contains(char::is_numeric)
    };
    let capitalised = text.split_whitespace().filter(|word| is_capitalised(word)).count();
    let length = if text.chars().all(is_chinese) { text.chars().count() } else { capitalised };
    NAME_LENGTHS.contains(&length)
}

/// Returns whether a text has the form of a given name or a surname: it begins with a capital or a Chinese character, and is
/// no number or address.
pub(super) fn may_be_part_of_name(text: &str) -> bool {
    text.starts_with(|letter: char| letter.is_uppercase() || is_chinese(letter))
        && !text.contains(|letter: char| letter.is_numeric() || letter == '@')
}

/// Returns whether a text has the form of a student number or a login, such as 20270815 or alee2.
pub(super) fn may_be_student_number(text: &str) -> bool {
    let digits = text.chars().filter(char::is_ascii_digit).count();
    let is_login = digits > 0 && text.starts_with(char::is_alphabetic) && text.len() > MIN_NUMBER_DIGITS;
    text.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '-')
        && (digits >= MIN_NUMBER_DIGITS || is_login)
}

/// Returns whether two folded texts are the same but for accents, punctuation or one mistyped letter. Digits don't count as
/// mistyped, because they are what tells namesakes apart: 501 and 502, or `liwei@` and `liwei2@`.
pub(super) fn may_be_slip(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|text| remove_accents(text).replace(['.', '-', ' '], ""));
    let list_digits = |text: &str| text.replace(|letter: char| !letter.is_numeric(), "");
    let length = one.chars().count().max(other.chars().count());
    one == other
        || MISTYPED_LENGTHS.contains(&length)
            && list_digits(&one) == list_digits(&other)
            && osa_distance(&one, &other) == 1
}

/// Returns a blurred name, and that name without each of its letters in turn. Two names that differ by one mistyped letter
/// have one of these texts in common.
pub(super) fn list_near_spellings(name: &str) -> Vec<String> {
    let mut spellings = vec![name.to_owned()];
    if MISTYPED_LENGTHS.contains(&name.chars().count().saturating_sub(1)) {
        for (at, letter) in name.char_indices().filter(|(_, letter)| letter.is_alphabetic()) {
            spellings.push([&name[..at], &name[at + letter.len_utf8()..]].concat());
        }
    }
    spellings
}

/// Returns whether two folded texts are full names without a word, or a Chinese character, in common.
pub(super) fn are_strangers(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(remove_accents);
    let [one, other] = [&one, &other].map(|name| {
        name.split(' ').flat_map(|word| word.split_inclusive(is_chinese)).collect::<BTreeSet<&str>>()
    });
    NAME_LENGTHS.contains(&one.len()) && NAME_LENGTHS.contains(&other.len()) && one.is_disjoint(&other)
}

pub(super) fn remove_accents(text: &str) -> String {
    text.chars().filter(|it| !ACCENTS.contains(it)).map(remove_accent).collect()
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
