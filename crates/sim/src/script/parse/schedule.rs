//! Parses the faults that come and go: `flap`, `rolling-restart` and `random-faults`.

use crate::raft::Micros;
use crate::script::cursor::Cursor;
use crate::script::error::Error;
use crate::script::line::Line;
use crate::script::measures::{self, MAX_DURATION};
use crate::sim::schedule::{FaultKinds, RandomFaults, Rhythm, RollingRestart};
use crate::sim::statement::Statement;

/// The shortest time in an option. It keeps the faults from drowning the cluster's own events.
const MIN_PERIOD: Micros = Micros::millis(10);

/// `flap S1 - S2 down=2s up=2s`, `flap S1 - S2 off`, `flap off`
pub fn flap(words: &mut Cursor) -> Result<Line, Error> {
    if words.keyword("off") {
        return Ok(Line::Act(Statement::FlapOff(None)));
    }
    let ends = words.ends()?;
    if words.keyword("off") {
        return Ok(Line::Act(Statement::FlapOff(Some(ends))));
    }
    let ([], [down, up]) = options(words, [], ["down", "up"])?;
    Ok(Line::Act(Statement::Flap(ends, fill_rhythm(down, up, Rhythm::FLAP))))
}

/// `rolling-restart handover down=1s up=1s`, `rolling-restart off`
pub fn rolling_restart(words: &mut Cursor) -> Result<Line, Error> {
    if words.keyword("off") {
        return Ok(Line::Act(Statement::RollingRestart(None)));
    }
    let ([hands_over], [down, up]) = options(words, ["handover"], ["down", "up"])?;
    let rhythm = fill_rhythm(down, up, RollingRestart::default().rhythm);
    Ok(Line::Act(Statement::RollingRestart(Some(RollingRestart { rhythm, hands_over }))))
}

/// `random-faults crash split every=4s`, `random-faults off`
pub fn random_faults(words: &mut Cursor) -> Result<Line, Error> {
    if words.keyword("off") {
        return Ok(Line::Act(Statement::RandomFaults(None)));
    }
    let (named, [every]) = options(words, ["crash", "split"], ["every"])?;
    let kinds = match named {
        [true, false] => FaultKinds::Crashes,
        [false, true] => FaultKinds::Splits,
        [true, true] | [false, false] => FaultKinds::Both,
    };
    let every = every.unwrap_or(RandomFaults::default().every);
    Ok(Line::Act(Statement::RandomFaults(Some(RandomFaults { kinds, every }))))
}

fn fill_rhythm(down: Option<Micros>, up: Option<Micros>, default: Rhythm) -> Rhythm {
    Rhythm { down: down.unwrap_or(default.down), up: up.unwrap_or(default.up) }
}

/// Parses the remaining words, in any order. Each is one of the `keywords`, or gives a duration to one of the `names`.
fn options<const K: usize, const N: usize>(
    words: &mut Cursor,
    keywords: [&str; K],
    names: [&str; N],
) -> Result<([bool; K], [Option<Micros>; N]), Error> {
    let mut found = [false; K];
    let mut durations = [None; N];
    for word in words.rest() {
        if let Some(position) = keywords.iter().position(|keyword| word.is(keyword)) {
            found[position] = true;
            continue;
        }
        let (name, value) = word.split_once(b'=').ok_or_else(|| words.unexpected(word))?;
        let position = names.iter().position(|it| name.is(it)).filter(|it| durations[*it].is_none());
        let position = position.ok_or_else(|| words.unexpected(word))?;
        let duration = measures::duration(&value, MIN_PERIOD, MAX_DURATION);
        durations[position] = Some(duration.map_err(|error| words.with_usage(error))?);
    }
    Ok((found, durations))
}

#[cfg(test)]
mod tests {
    use crate::script::parse_line;

    #[test]
    fn other_spellings_print_with_all_their_options() {
        for (typed, printed) in [
            ("flap S1 S2", "flap S1 - S2 down=2s up=2s"),
            ("flap link s1 → s2 up = 300 ms", "flap S1 -> S2 down=2s up=300ms"),
            ("flap S1-S2 off", "flap S1 - S2 off"),
            ("rolling restart", "rolling-restart down=1s up=1s"),
            ("Rolling restart down=3s handover", "rolling-restart handover down=3s up=1s"),
            ("random faults", "random-faults crash split every=4s"),
            ("random faults on", "random-faults crash split every=4s"),
            ("random-faults splits every 2 s", "random-faults split every=2s"),
            ("chaos off", "random-faults off"),
        ] {
            assert_eq!(parse_line(typed).unwrap().unwrap().to_string(), printed);
        }
    }

    #[test]
    fn a_wrong_option_gets_the_usage() {
        for line in ["flap S1 - S2 down=0", "flap S1 - S2 up=1s up=2s", "flap S1 - S2 often", "flap S1"] {
            let message = parse_line(line).unwrap_err().message();
            assert!(message.contains("[down=2s] [up=2s]"), "{line}: {message}");
        }
    }
}
