//! Splits an answer's command at its long key, so that different keys stay different when the browser shortens them.

use crate::store::{Bytes, shown};
use crate::words::count_letters;

/// The number of letters of a command that a phone's answer always shows, and of a key's end that a split keeps.
const MAX_UNSPLIT_LETTERS: usize = 18;
const KEPT_LETTERS: usize = 7;
/// The number of equal letters at their beginnings from which two keys look alike.
const MIN_SHARED_LETTERS: usize = 2;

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
    use super::*;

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
}
