//! Names a command or an answer in little room, so that the name still says something.

use crate::store::{Bytes, Command, shown};
use crate::words::count_letters;
use crate::words::language::phrase;

/// The width of a lost write's name in a headline, and in a sentence under it, in characters. With a longer name, a phone
/// would cut off the end of the sentence.
const LOST_WRITE_LETTERS: [usize; 2] = [40, 56];

/// Prints a command with its value in `room` characters. A long key gives up its middle before the value loses its end, and
/// stays different from the keys in `others`.
pub(crate) fn fit_command(command: &Command, room: usize, others: &[Bytes]) -> String {
    let whole = shown::name(command);
    if count_letters(&whole) <= room {
        return whole;
    }
    let key = shown::whole(command.key());
    let rest = count_letters(&whole).saturating_sub(count_letters(&key));
    let key_room = room.saturating_sub(rest).max(room / 3);
    let short = whole.replacen(&key, &shown::key(command.key(), key_room, others), 1);
    cut_to(&short, room)
}

/// Names a lost write for a sentence. Its value matters, because the data may well have another value for the same key.
pub(crate) fn name_lost(command: &Command) -> String {
    fit_command(command, LOST_WRITE_LETTERS[1], &[])
}

/// Like [`name_lost`], for a headline.
pub(crate) fn name_lost_briefly(command: &Command) -> String {
    fit_command(command, LOST_WRITE_LETTERS[0], &[])
}

/// Cuts a text to a width in characters, even within a word. A Chinese character counts twice.
pub fn cut_to(text: &str, room: usize) -> String {
    let beginning = shown::cut(text, room + 1);
    shown::fit(room, &|room| shown::cut(&beginning, room), &|it| count_letters(it) <= room)
}

/// Returns as many words as fit `room` characters; `None` if that leaves no more than a verb, as in `writes …`.
pub fn keep_words(text: &str, room: usize) -> Option<String> {
    let kept = shown::abridge(text, &|words| count_letters(words) <= room)?;
    kept.strip_suffix(" …").is_none_or(|words| words.contains(' ')).then_some(kept)
}

/// Returns "a read" or "a write".
pub fn name_kind(command: &Command) -> &'static str {
    if command.reads_only() { phrase!("pill.a_read").text() } else { phrase!("pill.a_write").text() }
}

/// Returns the first words of a command, or else its kind.
pub fn name_request(command: &Command, room: usize) -> String {
    keep_words(&shown::command(command), room).unwrap_or_else(|| name_kind(command).into())
}

/// Returns the first words of a printed answer, or else "the answer".
pub fn name_answer(printed: &str, room: usize) -> String {
    shown::abridge(printed, &|words| count_letters(words) <= room)
        .unwrap_or_else(|| phrase!("pill.answer").to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_keeps_the_value_or_says_what_it_stands_for() {
        let write =
            Command::Set { key: b"/config/flags/checkout".into(), value: b"rollback".into(), ttl: None };
        assert_eq!(name_lost_briefly(&write), "/config/flags/checkout = rollback");
        let short = fit_command(&write, 24, &[]);
        assert!(short.ends_with("kout = rollback") && count_letters(&short) == 24, "{short}");
        assert_eq!(
            [12, 28].map(|room| name_request(&write, room)),
            ["a write", "SET /config/flags/checkout …"]
        );
        assert_eq!(["OK", "john@example.com"].map(|it| name_answer(it, 12)), ["OK", "the answer"]);
    }
}
