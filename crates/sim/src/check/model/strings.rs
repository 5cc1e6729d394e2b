//! The model's string commands.

use super::{ExpectedAnswer, State, StoredKey, store_value};
use crate::store::{Bytes, Code, Command, Comparison, Contents, Lifetime};

/// The maximum length of a value, in bytes.
const MAX_VALUE_BYTES: usize = 4096;

/// Runs a string command, or returns `None` for any other.
pub(super) fn step(keys: &mut State, command: &Command) -> Option<ExpectedAnswer> {
    Some(match command {
        Command::Get { key } => match keys.value(key) {
            None => ExpectedAnswer::Found(None),
            Some(Contents::String(text)) => ExpectedAnswer::Found(Some(text.clone())),
            Some(_) => ExpectedAnswer::Refused(Code::WrongType),
        },
        Command::SetIf { key, exists: true, .. } if keys.value(key).is_none() => ExpectedAnswer::Found(None),
        Command::SetIf { key, exists: false, .. } if matches!(keys.value(key), Some(Contents::String(_))) => {
            ExpectedAnswer::Found(None)
        }
        Command::Set { key, value, ttl } | Command::SetIf { key, value, ttl, .. } => match keys.value(key) {
            None | Some(Contents::String(_)) => {
                let kept = StoredKey { held: Contents::String(value.clone()), mortal: ttl.is_some() };
                keys.set(key, Some(kept));
                ExpectedAnswer::Done
            }
            Some(_) => ExpectedAnswer::Refused(Code::WrongType),
        },
        Command::SetIfValue { key, value, lifetime, comparison } => {
            let answer = modify_string(keys, key, |text| {
                if !fits(text.as_ref(), comparison) {
                    return Ok(ExpectedAnswer::Found(None));
                }
                *text = Some(value.clone());
                Ok(ExpectedAnswer::Done)
            });
            if answer == ExpectedAnswer::Done && *lifetime != Lifetime::Kept {
                let kept = StoredKey {
                    held: Contents::String(value.clone()),
                    mortal: *lifetime != Lifetime::Unlimited,
                };
                keys.set(key, Some(kept));
            }
            answer
        }
        Command::DelEx { key, comparison } => modify_string(keys, key, |text| {
            let removed = text.take_if(|held| fits(Some(held), comparison));
            Ok(ExpectedAnswer::Many(removed.is_some().into()))
        }),
        Command::Incr { key, by } => modify_string(keys, key, |text| {
            let held = match text {
                None => 0,
                Some(digits) => parse_integer(digits).ok_or(Code::NotANumber)?,
            };
            let sum = held.checked_add(*by).ok_or(Code::Overflow)?;
            *text = Some(sum.to_string().into_bytes());
            Ok(ExpectedAnswer::Many(sum))
        }),
        Command::Append { key, value } => modify_string(keys, key, |text| {
            let both = [text.as_deref().unwrap_or_default(), value].concat();
            if both.len() > MAX_VALUE_BYTES {
                return Err(Code::TooLong);
            }
            let answer = ExpectedAnswer::Many(both.len() as i64);
            *text = Some(both);
            Ok(answer)
        }),
        Command::Cas { key, expected, new } => modify_string(keys, key, |text| {
            let fits = text == expected;
            if fits {
                *text = Some(new.clone());
            }
            Ok(ExpectedAnswer::Is(fits))
        }),
        Command::GetDel { key } => modify_string(keys, key, |text| Ok(ExpectedAnswer::Found(text.take()))),
        Command::StrLen { key } => modify_string(keys, key, |text| {
            Ok(ExpectedAnswer::Many(text.as_ref().map_or(0, |text| text.len() as i64)))
        }),
        _ => return None,
    })
}

/// Returns whether a string, which is `None` if the key is missing, meets `IFEQ` or `IFNE`.
fn fits(text: Option<&Bytes>, comparison: &Comparison) -> bool {
    match comparison {
        Comparison::Equal(value) => text.is_some_and(|text| text == value),
        Comparison::NotEqual(value) => text.is_none_or(|text| text != value),
    }
}

/// Modifies a string, which is `None` if the key is missing.
fn modify_string(
    keys: &mut State,
    key: &Bytes,
    work: impl FnOnce(&mut Option<Bytes>) -> Result<ExpectedAnswer, Code>,
) -> ExpectedAnswer {
    let mut text = match keys.value(key) {
        None => None,
        Some(Contents::String(text)) => Some(text.clone()),
        Some(_) => return ExpectedAnswer::Refused(Code::WrongType),
    };
    let before = text.clone();
    let answer = work(&mut text);
    if text != before {
        let empty = text.is_none();
        store_value(keys, key, empty, Contents::String(text.unwrap_or_default()));
    }
    answer.unwrap_or_else(ExpectedAnswer::Refused)
}

/// Parses an integer without a plus sign or leading zeros.
fn parse_integer(text: &[u8]) -> Option<i64> {
    let digits = text.strip_prefix(b"-").unwrap_or(text);
    let is_plain = match digits {
        [] => false,
        [b'0'] => text == b"0",
        [first, ..] => *first != b'0' && digits.iter().all(u8::is_ascii_digit),
    };
    is_plain.then(|| std::str::from_utf8(text).ok()?.parse().ok()).flatten()
}
