//! Shortens a line that names a long key, such as `writes /app/db/host = 1`, so that different keys stay different.
//!
//! A client's mark is made before its room is known. So the mark names the key with [`name_key`], and the code that
//! draws the mark calls [`shorten_line`]. Both get the same `keys`, from `facts::list_long_keys`.

use crate::store::{Bytes, shown};
use crate::words::count_letters;

/// The number of characters of a key in a line that isn't shortened yet.
pub(crate) const MAX_KEY_LETTERS: usize = 24;
/// The words around a key are left out before the key gets fewer letters than this.
const MIN_KEY_LETTERS: usize = 9;
/// The words after a key are left out before they get fewer letters than this, as in ` = ab…`.
const MIN_ENDING_LETTERS: usize = 6;
/// The number of letters of a command that a phone's answer always shows, and of a key's end that a split keeps.
const MAX_UNSPLIT_LETTERS: usize = 18;
const KEPT_LETTERS: usize = 7;
/// The number of equal letters at their beginnings from which two keys look alike.
const MIN_SHARED_LETTERS: usize = 2;

/// Prints a key for a line that [`shorten_line`] may shorten later.
pub(crate) fn name_key(key: &[u8], keys: &[Bytes]) -> String {
    shown::key(key, MAX_KEY_LETTERS, keys)
}

/// Shortens a line to `room` letters; `None` if the line fits, or if it names none of the `keys`.
pub(crate) fn shorten_line(line: &str, room: usize, keys: &[Bytes]) -> Option<String> {
    if keys.is_empty() || count_letters(line) <= room { None } else { shorten_around_key(line, room, keys) }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn shorten_around_key(line: &str, room: usize, keys: &[Bytes]) -> Option<String> {
    // One key can be a part of another, or of the value. The line is about the key that begins first and is longest.
    let mut named = Vec::new();
    for key in keys {
        let name = name_key(key, keys);
        named.extend(line.find(&name).map(|start| (start, name, key)));
    }
    let (start, name, key) =
        named.into_iter().max_by_key(|(start, name, _)| (line.len() - start, name.len()))?;
    let key_letters = count_letters(&name).min(MIN_KEY_LETTERS);

    let mut beginning = line[..start].trim_end_matches(['"', '\'']);
    if count_letters(beginning) + key_letters > room {
        beginning = "";
    }
    let room = room - count_letters(beginning);

    // The key's closing quote goes with its opening quote.
    let ending = line[start + name.len()..].trim_start_matches(['"', '\'']);
    let mut ending = shown::cut(ending, room.saturating_sub(count_letters(&name)).max(MIN_ENDING_LETTERS));
    if key_letters + count_letters(&ending) > room {
        ending.clear();
    }
    let room = room - count_letters(&ending);

    let name = shown::fit(room, &|room| shown::key(key, room, keys), &|name| count_letters(name) <= room);
    Some(format!("{beginning}{name}{ending}"))
}

/// Splits a command for a browser, which shows the beginning of each part. The second part begins where the key first
/// differs from the other `keys`, or else near the key's end. It is empty if the command needs no split.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn split_at_key(command: &str, key: &[u8], keys: &[Bytes]) -> (String, String) {
    let name = shown::whole(key);
    if name.contains(shown::is_isolate) {
        // A browser cuts right-to-left text off at its beginning, so the key is shortened here.
        return (
            command.replacen(&name, &shown::key(key, MAX_UNSPLIT_LETTERS / 2 + 2, keys), 1),
            String::new(),
        );
    }
    let letters: Vec<usize> = name.char_indices().map(|(at, _)| at).collect();
    let mut split = letters.len().saturating_sub(KEPT_LETTERS);
    for other in keys.iter().filter(|other| *other != key) {
        let shared = name.chars().zip(shown::whole(other).chars()).take_while(|(a, b)| a == b).count();
        // The first part shows where keys differ that have little in common.
        if shared >= MIN_SHARED_LETTERS {
            split = split.min(shared - 1);
        }
    }
    match command.find(&name).filter(|start| start + count_letters(&name) > MAX_UNSPLIT_LETTERS) {
        Some(start) => {
            let (first, second) = command.split_at(start + letters[split]);
            (first.into(), second.into())
        }
        None => (command.into(), String::new()),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use proptest::prelude::*;

    use super::*;

    #[test]
    fn the_value_goes_first_then_the_verb_and_the_key_last() {
        let keys = [b"/app/db/host".to_vec(), b"/app/db".to_vec()];
        let within = |room| shorten_line("writes /app/db/host = localhost", room, &keys);
        assert_eq!(within(31), None);
        assert_eq!(within(27).unwrap(), "writes /app/db/host = loca…");
        assert_eq!(within(20).unwrap(), "writes /app/db/host");
        assert_eq!(within(12).unwrap(), "/app/db/host");
        assert_eq!(within(10).unwrap(), "/ap…b/host");
        assert_eq!(shorten_line("unknown: still open", 12, &keys), None);
    }

    #[test]
    fn a_command_is_split_where_its_key_differs_from_the_other_answers() {
        let split = |key: &str, other: &str| {
            let (first, second) =
                split_at_key(&format!("SET {key} 1"), key.as_bytes(), &[key.into(), other.into()]);
            format!("{first}|{second}")
        };
        assert_eq!(
            split("/app/config/blue/db/host", "/app/config/pink/db/host"),
            "SET /app/config|/blue/db/host 1"
        );
        assert_eq!(split("/app/config/blue/db/host", "x"), "SET /app/config/blue/|db/host 1");
        assert_eq!(split("/app/db/host", "/app/db/port"), "SET /app/db/host 1|");
        let arabic = |last: &str| format!("{}{last}{}", "ع".repeat(12), "ب".repeat(12));
        assert_ne!(split(&arabic("ا"), &arabic("ل")), split(&arabic("ل"), &arabic("ا")));
    }

    proptest! {
        #[test]
        fn lines_about_different_keys_stay_different(
            names in prop::collection::btree_set("/app/[ab1 א]{1,2}/config/[a2你]{0,2}(/primary/host/name)?", 2..8),
            room in 8..30usize,
        ) {
            let keys: Vec<Bytes> = names.into_iter().map(String::into_bytes).collect();
            let mut seen = BTreeSet::new();
            for key in &keys {
                let line = format!("writes {} = 1", name_key(key, &keys));
                let short = shorten_line(&line, room, &keys).unwrap_or(line);
                prop_assert!(count_letters(&short) <= room, "{}", short);
                prop_assert!(seen.insert(short.replace(shown::is_isolate, "")), "{}", short);
            }
        }
    }
}
