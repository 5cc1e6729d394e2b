//! Parses and prints durations such as `500ms` or `1.5s`, in whole microseconds and without floating point.

/// The units and their lengths in microseconds, largest first.
const UNITS: [(&str, u64); 3] = [("s", 1_000_000), ("ms", 1_000), ("us", 1)];

/// Parses a duration into microseconds. Returns `None` if it is invalid or has a fraction of a microsecond.
pub fn parse(text: &str) -> Option<u64> {
    let (digits, unit) = unit(text);
    decimal(digits, unit?)
}

/// Prints a duration in the largest unit that needs no fraction.
pub fn print(micros: u64) -> String {
    let (unit, size) = unit_for(&[micros]);
    format!("{}{unit}", micros / size)
}

/// Splits off the unit and returns it in microseconds. Without a known unit, returns the whole text and
/// `None`.
pub fn unit(text: &str) -> (&str, Option<u64>) {
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let suffix = &text[digits.len()..];
    let found = UNITS.iter().find(|(name, _)| suffix.eq_ignore_ascii_case(name));
    found.map_or((text, None), |(_, size)| (digits, Some(*size)))
}

/// Multiplies a decimal such as `1.5` by `unit`. Returns `None` unless the result is a whole number.
pub fn decimal(digits: &str, unit: u64) -> Option<u64> {
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let is_decimal = !whole.is_empty() && whole.bytes().chain(fraction.bytes()).all(|b| b.is_ascii_digit());
    if !is_decimal || digits.ends_with('.') || fraction.len() > 6 {
        return None;
    }
    let scale = 10u64.pow(fraction.len() as u32);
    let parts = format!("{whole}{fraction}").parse::<u64>().ok()?.checked_mul(unit)?;
    (parts % scale == 0).then_some(parts / scale)
}

/// Returns the name and length of the largest unit that divides all of `spans`.
pub fn unit_for(spans: &[u64]) -> (&'static str, u64) {
    if spans.iter().all(|span| *span == 0) {
        return ("ms", 1_000);
    }
    let fits = |size: u64| spans.iter().all(|span| span.is_multiple_of(size));
    UNITS.into_iter().find(|(_, size)| fits(*size)).unwrap_or(("us", 1))
}
