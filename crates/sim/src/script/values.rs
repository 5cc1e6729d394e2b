//! Parses and prints servers, clients, numbers and lists of terms.
//!
//! Each error says what was expected. Each value has one printed form.

use super::error::Error;
use super::problem::{Expected, Problem};
use super::text::Word;
use crate::raft::{ServerId, Term};
use crate::sim::setup::MAX_SERVERS;
use crate::sim::statement::{ClientId, Party};

/// The highest number that a client may have.
pub(crate) const MAX_CLIENT_ID: u32 = 9999;
/// The highest term, index or other number in a statement.
pub const MAX_NUMBER: u64 = 1_000_000_000_000;
/// Maximum length of a list of terms.
pub const MAX_ENTRIES: usize = 10_000;

/// Parses a server, such as `S3`.
pub(super) fn server(word: &Word) -> Result<ServerId, Error> {
    match parse_party(word, Expected::ServerName)? {
        Party::Server(id) => Ok(id),
        Party::Client(id) => Err(word.error(format!("{id} is a client; expected a server such as S1"))),
    }
}

/// Parses a server or a client, such as `S3` or `c1`.
pub(super) fn party(word: &Word) -> Result<Party, Error> {
    parse_party(word, Expected::PartyName)
}

fn parse_party(word: &Word, what: Expected) -> Result<Party, Error> {
    if word.is("leader") {
        return Ok(ServerId::LEADER.into());
    }
    let number = split_letter_and_number(word).filter(|(letter, _)| *letter != 'm').ok_or_else(|| {
        let is_number = number(word, 1, MAX_SERVERS.into()).is_ok();
        let guess = if is_number { format!(" (S{}?)", word.name()) } else { String::new() };
        word.error(Problem::Found { what, word: word.name(), guess })
    })?;
    match number {
        ('s', Some(n @ 1..)) if n <= MAX_SERVERS.into() => Ok(ServerId(n as u16).into()),
        ('s', _) => Err(word.error(Problem::ServerOutOfRange).of_content()),
        (_, Some(n @ 1..)) if n <= MAX_CLIENT_ID => Ok(ClientId(n).into()),
        _ => Err(word.error(format!("clients are c1 to c{MAX_CLIENT_ID}")).of_content()),
    }
}

/// Returns whether the word looks like a server or a client, of whatever number.
pub(super) fn is_party(word: &Word) -> bool {
    split_letter_and_number(word).is_some_and(|(letter, _)| letter != 'm')
}

/// Returns whether the word looks like an end of a link: a server, the leader or a client.
pub(super) fn is_link_end(word: &Word) -> bool {
    is_party(word) || word.is("leader")
}

/// Returns whether a word is `->` or `-`.
pub(super) fn is_arrow(word: &Word) -> bool {
    word.is("->") || word.is("-")
}

/// Parses a message number, such as `m17`.
pub(super) fn message_number(word: &Word) -> Option<u64> {
    split_letter_and_number(word).and_then(|(letter, number)| (letter == 'm').then_some(number?.into()))
}

/// Splits `S3`, `c1` or `m17` into a lower-case letter and a number, which is `None` on overflow.
fn split_letter_and_number(word: &Word) -> Option<(char, Option<u32>)> {
    let text = word.unquoted_text()?.to_ascii_lowercase();
    let digits = text.strip_prefix(['s', 'c', 'm'])?;
    let is_number = !digits.is_empty() && digits.bytes().all(|b| b.is_ascii_digit());
    is_number.then(|| (text.as_bytes()[0].into(), digits.parse().ok()))
}

/// Parses an integer from `min` to `max`.
pub(super) fn number(word: &Word, min: u64, max: u64) -> Result<u64, Error> {
    let text =
        word.unquoted_text().filter(|text| !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit()));
    let found = text.as_ref().and_then(|text| text.parse().ok()).filter(|n| (min..=max).contains(n));
    found.ok_or_else(|| {
        let error = word.instead_of(Expected::NumberBetween(min, max));
        if text.is_some() { error.of_content() } else { error }
    })
}

/// Parses `S1,S2,S3` or `none`.
pub(super) fn servers(word: &Word) -> Result<Vec<ServerId>, Error> {
    if word.is("none") {
        return Ok(Vec::new());
    }
    word.split(b',').iter().map(server).collect()
}

/// Parses `true` or `false`.
pub(super) fn boolean(word: &Word) -> Result<bool, Error> {
    match () {
        () if word.is("true") => Ok(true),
        () if word.is("false") => Ok(false),
        () => Err(word.instead_of("`true` or `false`")),
    }
}

/// Parses `1,1,2`, `1,2*99` or `none`.
pub(super) fn terms(word: &Word) -> Result<Vec<Term>, Error> {
    let mut terms = Vec::new();
    if word.is("none") {
        return Ok(terms);
    }
    for part in word.split(b',') {
        let (term, times) = repeated_term(&part)?;
        if terms.len() + times > MAX_ENTRIES {
            return Err(part.error(format!("at most {MAX_ENTRIES} entries are allowed")));
        }
        terms.extend(std::iter::repeat_n(term, times));
    }
    Ok(terms)
}

/// Parses a term with an optional count: `2` or `2*99`.
pub(super) fn repeated_term(word: &Word) -> Result<(Term, usize), Error> {
    let term = |word: &Word| {
        number(word, 1, MAX_NUMBER)
            .map(Term)
            .map_err(|_| word.instead_of("the terms of entries such as 1,1,2 or 2*99"))
    };
    match word.split_once(b'*') {
        None => Ok((term(word)?, 1)),
        Some((first, times)) => Ok((term(&first)?, number(&times, 1, MAX_ENTRIES as u64)? as usize)),
    }
}

/// Formats servers as `S1,S2`, or `none`.
pub(super) fn print_servers<'a>(servers: impl IntoIterator<Item = &'a ServerId>) -> String {
    list(servers.into_iter().map(ServerId::to_string).collect())
}

fn list(parts: Vec<String>) -> String {
    if parts.is_empty() { "none".into() } else { parts.join(",") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::message::print_terms;
    use crate::script::text::words;

    fn word(text: &str) -> Word {
        words(text).unwrap().remove(0)
    }

    #[test]
    fn repeated_terms_are_written_with_a_count() {
        let check = |text: &str, count: usize, printed: &str| {
            let terms = terms(&word(text)).unwrap();
            assert_eq!((terms.len(), print_terms(&terms).as_str()), (count, printed));
        };
        check("1,1,2", 3, "1,1,2");
        check("1*3,4,4", 5, "1*3,4,4");
        check("7*2", 2, "7,7");
        check("none", 0, "none");
        for wrong in ["1,,2", "0", "1*0", "2*10001", "1*9999,1*9999", "x", "1:SET"] {
            assert!(terms_error(wrong).column > 0, "{wrong}");
        }
    }

    fn terms_error(text: &str) -> Error {
        terms(&word(text)).unwrap_err()
    }

    #[test]
    fn servers_and_clients_have_numbers() {
        assert_eq!(party(&word("s3")), Ok(ServerId(3).into()));
        assert_eq!(party(&word("C12")), Ok(ClientId(12).into()));
        for wrong in ["S0", "S26", "c0", "c10000", "S", "S-1", "S99999999999", "m1", "x", "\"S1\""] {
            assert!(party(&word(wrong)).is_err(), "{wrong}");
        }
        assert_eq!(message_number(&word("m17")), Some(17));
    }
}
