//! Parses and prints durations and percentages as integers: microseconds and parts per million.

use super::error::Error;
use super::problem::{Expected, Problem};
use super::text::Word;
use crate::raft::Micros;
use crate::sim::settings::Share;
use crate::store::duration::{self, decimal, unit_for};
use crate::words::language::phrase;

/// Maximum duration in a statement or setting.
pub const MAX_DURATION: Micros = Micros::millis(3_600_000);

/// Parses a duration from `min` to `max`. `0` needs no unit.
pub(super) fn duration(word: &Word, min: Micros, max: Micros) -> Result<Micros, Error> {
    let text = word.unquoted_text().unwrap_or_default();
    let found = parse_duration_leniently(&text).or((text == "0").then_some(0));
    check_duration(word, found, min, max)
}

/// Unit names and their microseconds. `m` is missing, because it may be a typo for `ms`.
const UNITS: [(&[&str], u64); 5] = [
    (&["us", "µs", "μs", "usec", "usecs", "micros", "microsecond", "microseconds"], 1),
    (&["ms", "msec", "msecs", "milli", "millis", "millisecond", "milliseconds"], 1_000),
    (&["s", "sec", "secs", "second", "seconds"], 1_000_000),
    (&["min", "mins", "minute", "minutes"], 60_000_000),
    (&["h", "hour", "hours"], 3_600_000_000),
];

/// Parses `500ms`, `0,5s`, `.5s` or `500msec` to microseconds. Returns `None` if it is invalid or ambiguous.
pub(super) fn parse_duration_leniently(text: &str) -> Option<u64> {
    let text = text.to_lowercase();
    // As Go prints them: `1m30s`.
    if let Some((minutes, seconds)) = text.strip_suffix('s').and_then(|rest| rest.split_once('m'))
        && let (Some(minutes), Some(seconds)) = (decimal(minutes, 60_000_000), decimal(seconds, 1_000_000))
    {
        return minutes.checked_add(seconds);
    }
    let digits = text.trim_end_matches(char::is_alphabetic);
    let unit = &text[digits.len()..];
    let (_, size) = UNITS.iter().find(|(names, _)| names.contains(&unit))?;
    let digits = match digits.split_once(',') {
        // `1,500` is ambiguous: the comma may separate thousands or decimals.
        Some((whole, fraction)) if fraction.len() == 3 && whole != "0" => return None,
        Some((whole, fraction)) => format!("{whole}.{fraction}"),
        None if digits.starts_with('.') => format!("0{digits}"),
        None => digits.to_owned(),
    };
    decimal(&digits, *size)
}

/// Parses `1..3ms`, `500us..3ms`, or one duration for both ends. The ends may be in either order.
pub(super) fn range(word: &Word, min: Micros, max: Micros) -> Result<(Micros, Micros), Error> {
    let text = word.unquoted_text().unwrap_or_default();
    let Some((low, high)) = text.split_once("..").or_else(|| text.split_once(['-', '–', '—', '…']))
    else {
        let both = duration(word, min, max)?;
        return Ok((both, both));
    };
    let unit = high.trim_start_matches(|c: char| !c.is_alphabetic());
    let low = parse_duration_leniently(low).or_else(|| parse_duration_leniently(&format!("{low}{unit}")));
    let low = check_duration(word, low, min, max)?;
    let high = check_duration(word, parse_duration_leniently(high), min, max)?;
    Ok((low.min(high), low.max(high)))
}

fn check_duration(word: &Word, found: Option<u64>, min: Micros, max: Micros) -> Result<Micros, Error> {
    found.map(Micros).filter(|span| (min..=max).contains(span)).ok_or_else(|| {
        let text = word.unquoted_text().unwrap_or_default();
        let guess = match text.parse::<u64>() {
            Ok(number) => format!(" ({number}ms?)"),
            Err(_)
                if found.is_none()
                    && text.contains(',')
                    && parse_duration_leniently(&text.replace(',', "")).is_some() =>
            {
                offer_either(text.replace(',', ""), text.replace(',', "."))
            }
            Err(_) => text
                .strip_suffix('m')
                .filter(|number| number.parse::<u64>().is_ok())
                .map_or_else(String::new, |number| {
                    offer_either(format!("{number}ms"), format!("{number}min"))
                }),
        };
        word.error(Problem::Found { what: Expected::DurationBetween(min, max), word: word.name(), guess })
            .of_content()
    })
}

/// Returns a guess that offers two readings, in the current language.
fn offer_either(one: String, other: String) -> String {
    format!(" ({})", phrase!("mistake.either", one = one, other = other))
}

/// Formats a duration in the largest unit that needs no fraction.
pub fn print_span(span: Micros) -> String {
    duration::print(span.0)
}

/// Formats a range in one unit, or as one duration if the ends are equal.
pub(super) fn print_range(low: Micros, high: Micros) -> String {
    if low == high {
        return print_span(low);
    }
    let (unit, size) = unit_for(&[low.0, high.0]);
    format!("{}..{}{unit}", low.0 / size, high.0 / size)
}

/// Parses a percentage from `min` to `max`, such as `0.5%`.
pub(super) fn parse_percentage(word: &Word, min: Share, max: Share) -> Result<Share, Error> {
    let text = word.unquoted_text().unwrap_or_default().replace(',', ".");
    let parts =
        text.strip_suffix('%').and_then(|digits| decimal(digits, 10_000)).filter(|p| *p <= max.0.into());
    parts.map(|parts| Share(parts as u32)).filter(|share| *share >= min).ok_or_else(|| {
        let guess = match decimal(&text, 1_000_000) {
            Some(parts @ 1..1_000_000) => offer_either(print_share(Share(parts as u32)), format!("{text}%")),
            Some(..=255_000_000) => format!(" ({text}%?)"),
            _ => String::new(),
        };
        word.error(Problem::Found { what: Expected::PercentageBetween(min, max), word: word.name(), guess })
            .of_content()
    })
}

/// Formats a share as a percentage.
pub(crate) fn print_share(share: Share) -> String {
    let fraction = format!("{:04}", share.0 % 10_000);
    match fraction.trim_end_matches('0') {
        "" => format!("{}%", share.0 / 10_000),
        fraction => format!("{}.{fraction}%", share.0 / 10_000),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::text::words;

    fn word(text: &str) -> Word {
        words(text).unwrap().remove(0)
    }

    #[test]
    fn durations_are_whole_microseconds_and_print_short() {
        let check = |text: &str, micros: u64, printed: &str| {
            let span = duration(&word(text), Micros(0), MAX_DURATION).unwrap();
            assert_eq!((span, print_span(span).as_str()), (Micros(micros), printed));
        };
        check("500ms", 500_000, "500ms");
        check("0", 0, "0ms");
        check("0s", 0, "0ms");
        check("1.5s", 1_500_000, "1500ms");
        check("2000MS", 2_000_000, "2s");
        check("0.25ms", 250, "250us");
        check("0,5s", 500_000, "500ms");
        check("0,500s", 500_000, "500ms");
        check(".5s", 500_000, "500ms");
        check("500msec", 500_000, "500ms");
        check("2Minutes", 120_000_000, "120s");
        for wrong in [
            "5",
            "ms",
            "-1ms",
            "1.0000001s",
            "0.1us",
            "1m",
            "1,500ms",
            "3601s",
            "1.ms",
            "1e3ms",
            "99999999999999999999s",
            "\"1s\"",
        ] {
            assert!(duration(&word(wrong), Micros(0), MAX_DURATION).is_err(), "{wrong}");
        }
    }

    #[test]
    fn ranges_share_their_unit() {
        let check = |text: &str, low: u64, high: u64, printed: &str| {
            let (from, to) = range(&word(text), Micros(0), MAX_DURATION).unwrap();
            assert_eq!((from.0, to.0, print_range(from, to).as_str()), (low, high, printed));
        };
        check("1..3ms", 1_000, 3_000, "1..3ms");
        check("500us..3ms", 500, 3_000, "500..3000us");
        check("0..1s", 0, 1_000_000, "0..1s");
        check("0ms", 0, 0, "0ms");
        check("5..5ms", 5_000, 5_000, "5ms");
        check("3..1ms", 1_000, 3_000, "1..3ms");
        check("1-3ms", 1_000, 3_000, "1..3ms");
        check("1ms–3msec", 1_000, 3_000, "1..3ms");
        for wrong in ["1..3", "..3ms", "1..ms", "1ms..3601s"] {
            assert!(range(&word(wrong), Micros(0), MAX_DURATION).is_err(), "{wrong}");
        }
    }

    #[test]
    fn shares_are_percents() {
        let check = |text: &str, parts: u32, printed: &str| {
            let share = parse_percentage(&word(text), Share(0), Share(1_000_000)).unwrap();
            assert_eq!((share, print_share(share).as_str()), (Share(parts), printed));
        };
        check("20%", 200_000, "20%");
        check("0.5%", 5_000, "0.5%");
        check("0.0001%", 1, "0.0001%");
        check("100.0%", 1_000_000, "100%");
        for wrong in ["101%", "20", "-1%", "0.00001%", "%"] {
            assert!(parse_percentage(&word(wrong), Share(0), Share(1_000_000)).is_err(), "{wrong}");
        }
    }
}
