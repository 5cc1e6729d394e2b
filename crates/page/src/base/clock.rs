//! Formats times with a fixed number of decimals, so that a running clock does not jitter.

use crate::raft::Time;

/// Formats a time with three decimals: `1.862 s`.
pub fn seconds(time: Time) -> String {
    format!("{}.{:03} s", time.0 / 1_000_000, time.0 / 1_000 % 1_000)
}

/// Returns the digits of [`seconds`] without the decimal point.
pub fn digits(time: Time) -> String {
    format!("{:04}", time.0 / 1_000)
}

/// Formats a time with one decimal: `12.4 s`.
pub fn seconds_with_one_decimal(time: Time) -> String {
    format!("{}.{} s", time.0 / 1_000_000, time.0 / 100_000 % 10)
}

/// Formats a time in script syntax, rounded down to milliseconds: `1862ms`.
pub fn milliseconds(time: Time) -> String {
    format!("{}ms", time.0 / 1_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_times_with_fixed_decimals() {
        assert_eq!(seconds(Time(1_862_007)), "1.862 s");
        assert_eq!(seconds(Time(0)), "0.000 s");
        assert_eq!(digits(Time(1_862_007)), "1862");
        assert_eq!(digits(Time(50_000)), "0050");
        assert_eq!(milliseconds(Time(450_999)), "450ms");
    }
}
