//! Puts the time that a key has left into words.

use crate::facts::TimeLeft;
use crate::raft::{Micros, Time};
use crate::words;
use crate::words::language::{Phrase, phrase};

const SECOND: u64 = 1_000_000;
const MINUTE: u64 = 60 * SECOND;
const HOUR: u64 = 60 * MINUTE;

/// Says how much time is left at `now`, or why a key whose time is up is still there.
pub fn describe_countdown(countdown: TimeLeft, now: Time) -> Phrase {
    match countdown {
        TimeLeft::Until(due_at) => phrase!("data.left", time = round_up(due_at - now)),
        TimeLeft::Expiring => phrase!("data.expiring"),
        TimeLeft::AwaitsEntry => phrase!("data.overdue"),
        TimeLeft::AwaitsLeader => phrase!("data.awaits_leader"),
        TimeLeft::AwaitsMajority => phrase!("data.awaits_majority"),
    }
}

/// Prints a duration with about two digits. Rounding up keeps a key that still lives from having no time left.
pub(crate) fn round_up(Micros(left): Micros) -> String {
    let step = match left {
        _ if left > 2 * HOUR => return phrase!("data.hours", n = left.div_ceil(HOUR)).to_string(),
        _ if left > 2 * MINUTE => return phrase!("data.minutes", n = left.div_ceil(MINUTE)).to_string(),
        _ if left > 10 * SECOND => SECOND,
        _ if left > SECOND => SECOND / 10,
        _ => SECOND / 100,
    };
    words::span(Micros(left.next_multiple_of(step)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_unit_grows_with_the_time() {
        let printed = [1, 431_000, 1_640_000, 13_759_336, HOUR - 1, 24 * HOUR].map(Micros).map(round_up);
        assert_eq!(printed, ["10 ms", "440 ms", "1.7 s", "14 s", "60 min", "24 h"]);
    }
}
